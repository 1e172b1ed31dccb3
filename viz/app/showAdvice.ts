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
 * The largest run, in trace records, that is automatically rerun with changes to find a fix. Larger runs take too long.
 */
const RECORDS_MAX = 300_000;

export const showAdvice = async (
  run: RunView,
  { stage, session, compare, inject }: AdviceDependencies,
): Promise<void> => {
  // Identify the run by its report, because `Stage` copies the run object when the user selects another cluster slot.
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
  // Skip runs with injected bugs: the reruns would lack the bugs, so any change would seem to fix the problem.
  if (run.origin.kind === 'traceAlone' || run.planted.length > 0) return;
  // The page cannot tell whether a change would let a test pass.
  if (run.test?.failure !== undefined) return;
  if (run.records > RECORDS_MAX) show('onRequest');
  else await search();
};
