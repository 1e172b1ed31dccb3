/** `--why`: reruns a scenario with changes to find out what caused its outcome, and shows the progress. */
import type { RunReport } from '../../../sim/model/report.ts';
import { searchCauses } from '../../../sim/search/why/causes.ts';
import type { Causes } from '../../../sim/model/results/experiments.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import { runTrials } from '../../node/runner/trials.ts';
import type { Input } from '../options/inputs.ts';
import type { RunOptions } from '../options/options.ts';
import { type Progress, progressBar } from '../output/progress.ts';

/**
 * The number of events that this thread can simulate in the time that a new worker needs to reach full speed
 * (measured). Batches of reruns with fewer events run on this thread.
 */
const WARM_UP_EVENTS = 400_000;

export const causesOf = async (
  { scenario, planted, own = NO_CUSTOM_MODULES, files = [] }: Pick<Input, 'scenario' | 'planted' | 'own' | 'files'>,
  report: RunReport,
  { workers, isWorkersGiven, quiet, usesStore }: RunOptions,
  untried: readonly string[] = [],
): Promise<Causes> => {
  let bar: Progress | undefined;
  const onBudget = (runsMax: number): void => {
    bar = progressBar(runsMax, quiet, 'experiments at most');
  };
  const trials = searchCauses({ ...scenario, plan: report.plan }, report, { files, onBudget, untried });
  const runsHereMax = isWorkersGiven ? 0 : WARM_UP_EVENTS / report.events;
  return runTrials(trials, { planted, own, workers, usesStore, runsHereMax }, (runs) => bar?.update(runs)).finally(() =>
    bar?.stop(),
  );
};
