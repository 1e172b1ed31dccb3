/** Asks the worker to try remedies for the displayed run, in between other requests, and shows the result. */
import type { Remedy } from '../model/remedy.ts';
import type { RunView } from '../model/runStore.ts';
import { type AdviceState, incidentSources, remedyBox } from '../panels/remedyBox.ts';
import type { Session } from './session.ts';
import type { Stage } from './stage.ts';

export interface AdviceDependencies {
  readonly stage: Stage;
  readonly session: Session;
  compare(remedy: Remedy): void;
  inject(): void;
}

/**
 * The largest run, in trace records, for which remedies are tried automatically. Larger runs take too long to repeat.
 */
const RECORDS_MAX = 300_000;

export const showAdvice = async (
  run: RunView,
  { stage, session, compare, inject }: AdviceDependencies,
): Promise<void> => {
  // Compare reports rather than runs, because the stage copies the run when it shows another slot's owners.
  const isShown = (): boolean => stage.current()?.report === run.report;
  const sources = session.source?.kind === 'named' ? incidentSources(run.report.scenario) : [];
  const show = (state: AdviceState): void => {
    if (isShown())
      stage.storyPanel.showBelow([...sources, remedyBox(state, { compare, inject, search: () => void search() })]);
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
  // Skip runs with injected bugs: the search would run without the bugs, and mistake their absence for a remedy.
  if (run.origin.kind === 'traceAlone' || run.planted.length > 0) return;
  if (run.records > RECORDS_MAX) show('onRequest');
  else await search();
};
