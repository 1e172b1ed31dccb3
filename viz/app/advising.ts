/** Has the worker try remedies for the run that is shown, between other questions, and shows what it finds. */
import type { Remedy } from '../model/remedy.ts';
import type { RunView } from '../model/runStore.ts';
import { type AdviceState, incidentSources, remedyBox } from '../panels/remedyBox.ts';
import type { Session } from './session.ts';
import type { Stage } from './stage.ts';

export interface AdvisingParts {
  readonly stage: Stage;
  readonly session: Session;
  compare(remedy: Remedy): void;
  inject(): void;
}

/** Repeating a longer run several times would keep the computer busy for too long. */
const RECORDS_MAX = 300_000;

export const showAdvice = async (run: RunView, { stage, session, compare, inject }: AdvisingParts): Promise<void> => {
  // The stage copies the run when it shows another slot's owners.
  const isShown = (): boolean => stage.current()?.report === run.report;
  const sources = session.source?.kind === 'named' ? incidentSources(run.report.scenario) : [];
  const show = (state: AdviceState): void => {
    if (isShown())
      stage.storyPanel.follow([...sources, remedyBox(state, { compare, inject, search: () => void search() })]);
  };
  const search = async (): Promise<void> => {
    for (let turn = 0; isShown(); turn++) {
      const advice = await session
        .ask((id) => stage.client.ask('advice', { run: id }))
        .catch(() => ({ remedy: null, tried: [] }));
      if (advice !== null) return show(advice);
      if (turn === 0) show('searching');
    }
  };
  // The search would run without the injected bugs, and take their absence for a remedy.
  if (run.origin.kind === 'traceAlone' || run.planted.length > 0) return;
  if (run.records > RECORDS_MAX) show('onRequest');
  else await search();
};
