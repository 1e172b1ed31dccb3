/**
 * Finds a remedy: a Redis setting that would have reduced a run's data loss, downtime or broken guarantees. It uses the
 * search behind `--why`, which reruns the scenario with one change at a time. Only settings that the web UI can change
 * are tried.
 *
 * Invariant: a remedy is offered only if it improved the run with several seeds, and its side effects, such as added
 * downtime, are acceptable (`isAffordable` in `sim/search/why`).
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { anomaliesOf } from '../../sim/analysis/story/dataSteps.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { runInSteps } from '../../sim/run/run.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import { searchCauses } from '../../sim/search/why/causes.ts';
import type { ChangeReport, RunObservation } from '../../sim/model/results/experiments.ts';
import type { Change } from '../../sim/search/why/change.ts';
import { changesOf } from '../../sim/search/why/changes.ts';
import type { ExperimentRun } from '../../sim/search/why/experimentRunner.ts';
import { observe } from '../../sim/search/why/observation.ts';
import { type DowntimePair, compareDowntime } from './comparison.ts';
import type { ForkChange } from './runStore.ts';

/** The identifier of a remedy. Its texts have the keys `remedy.CODE` and `remedy.CODE.cost`. */
export type RemedyCode =
  | 'minReplicas'
  | 'maxLag'
  | 'always'
  | 'appendOnly'
  | 'downAfter'
  | 'patience'
  | 'nodeTimeout'
  | 'quorum'
  | 'retry'
  | 'validity';

/** For each remedy, the pattern that matches the IDs of its `--why` changes. */
const CODES: Readonly<Record<RemedyCode, RegExp>> = {
  minReplicas: /^min-replicas-to-write=/,
  maxLag: /^min-replicas-max-lag=/,
  always: /^appendfsync=/,
  appendOnly: /^appendonly=/,
  downAfter: /^down-after-milliseconds=\d{1,4}$/,
  patience: /^down-after-milliseconds=/,
  nodeTimeout: /^cluster-node-timeout=/,
  quorum: /^quorum=/,
  retry: /^failover-timeout=/,
  validity: /^cluster-replica-validity-factor=/,
};

export interface Candidate {
  readonly code: RemedyCode;
  readonly directive: string;
  readonly value: string;
  readonly change: Extract<ForkChange, { readonly kind: 'setting' }>;
}

export interface Remedy extends Candidate {
  /**
   * The problem that the suggested setting reduces. `anomaly` is a broken guarantee that clients see, such as a lock
   * with two holders.
   */
  readonly helps: 'loss' | 'anomaly' | 'downtime';
  readonly before: RunObservation;
  readonly after: RunObservation;
  readonly downtimes: readonly DowntimePair[];
}

export interface Advice {
  /** The best of the setting changes that improved the run, or null if none did. */
  readonly remedy: Remedy | null;
  /** The setting changes that were simulated and did not improve the run. */
  readonly tried: readonly Candidate[];
}

const HARMS = ['loss', 'invariant', 'downtime'] as const;

const candidateOf = ({ id, setting }: Change): Candidate | null => {
  const code = (Object.keys(CODES) as RemedyCode[]).find((name) => CODES[name].test(id));
  if (code === undefined || setting === undefined) return null;
  return { code, directive: id.split('=')[0] ?? id, value: setting.value, change: { kind: 'setting', ...setting } };
};

function* reportOf({ scenario, seed }: ExperimentRun): Generator<number, RunReport | null> {
  try {
    return yield* runInSteps(scenario, seed);
  } catch (error) {
    // This deployment does not accept the setting.
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/** Searches for a remedy, yielding after about each simulated second of its trial runs. */
export function* advise(scenario: ExpandedScenario, report: RunReport): Generator<number, Advice> {
  // Suggest nothing if the run lost redundancy but no data. None of these settings resyncs a replica, and advice on a
  // faster failover would distract from that problem.
  if (report.ledger.lost === 0 && report.explanation?.accounts?.redundancy !== undefined)
    return { remedy: null, tried: [] };
  const trials = searchCauses(scenario, report, { replay: null, only: (change) => candidateOf(change) !== null });
  const downtimesByHash = new Map<string, readonly DowntimePair[]>();
  let step = trials.next();
  while (step.done !== true) {
    const results: (RunObservation | null)[] = [];
    for (const trial of step.value) {
      const run = yield* reportOf(trial);
      if (run !== null) downtimesByHash.set(run.traceHash, compareDowntime(report, run));
      results.push(run && observe(run));
    }
    step = trials.next(results);
  }
  const { original, experiments, tried } = step.value;
  const all = changesOf(scenario);
  const candidates = (changes: readonly ChangeReport[]): readonly Candidate[] =>
    all.filter(({ id }) => changes.some((change) => change.id === id)).flatMap((change) => candidateOf(change) ?? []);
  // If clients saw a broken guarantee, such as a lock with two holders, ignore remedies that only reduce downtime. They
  // would distract from the more serious problem.
  const harms = anomaliesOf(report.verdicts).length > 0 ? HARMS.slice(0, -1) : HARMS;
  const [remedy = null] = harms.flatMap((harm) =>
    experiments
      .filter(({ reduces }) => reduces.some(({ kind }) => kind === harm))
      .flatMap(({ changes, result }) =>
        candidates(changes).map((candidate): Remedy => ({
          ...candidate,
          helps: harm === 'invariant' ? 'anomaly' : harm,
          before: original,
          after: result,
          downtimes: downtimesByHash.get(result.traceHash) ?? [],
        })),
      ),
  );
  return { remedy, tried: candidates(tried) };
}
