/**
 * What would have helped: settings that fit what went wrong are each run with the same seed and plan.
 *
 * Always holds: a remedy is offered only after its run has shown a clear gain and no serious harm.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { lossClass } from '../../sim/verify/ledger/lossExplanation.ts';
import { anomaliesOf } from '../../sim/explain/dataSteps.ts';
import { downtimeMsOf } from '../../sim/outcome/figures.ts';
import { downtimeSeverity } from '../../sim/outcome/severity.ts';
import type { RunReport } from '../../sim/report.ts';
import { runInSteps } from '../../sim/run/run.ts';
import type { ExpandedScenario } from '../../sim/scenario.ts';
import { presetsFor, withSetting } from './settings.ts';
import { replicasBesidePrimary } from './sides.ts';
import type { ForkChange } from './runStore.ts';

/** Its texts are `remedy.CODE` and `remedy.CODE.cost`. */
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

export interface Candidate {
  readonly code: RemedyCode;
  readonly directive: string;
  readonly value: string;
  readonly change: Extract<ForkChange, { readonly kind: 'setting' }>;
}

/** The metrics by which remedies are judged. `downtimeMs` is null if it was not measured. */
export interface Harm {
  readonly acknowledged: number;
  readonly lost: number;
  readonly downtimeMs: number | null;
  readonly isDownAtEnd: boolean;
}

export interface Remedy extends Candidate {
  /** `anomaly`: clients no longer see a broken guarantee, such as a lock with two holders. */
  readonly helps: 'loss' | 'anomaly' | 'downtime';
  readonly before: Harm;
  readonly after: Harm;
}

export interface Advice {
  /** The best of the candidates that helped, or null. */
  readonly remedy: Remedy | null;
  /** Every candidate that was run. */
  readonly tried: readonly Candidate[];
}

/** Causes of losses that only the disk could have prevented. */
const UNSAVED: readonly string[] = ['cause.diedAlone', 'cause.discarded'];
/** Downtime worth reducing, and the smallest difference that is not chance. */
const DOWNTIME_MS_MIN = 3000;
const NOTICEABLE_MS = 1000;
/** A change of timing alone can move a metric a little. A remedy must save half the writes, or a quarter of many. */
const MANY_WRITES = 80;
const DOWNTIME_LEFT_MAX = 0.8;
const TIMEOUT_MS_MIN = 1000;

export const harmOf = (report: RunReport): Harm => {
  const downtime = report.outcome?.availability.downtime;
  return {
    acknowledged: report.ledger.acknowledged,
    lost: report.ledger.lost,
    downtimeMs: downtimeMsOf(report),
    isDownAtEnd: downtime?.measured === true && downtime.value.recovery === 'never',
  };
};

/** Settings that address the causes in the run's explanation. */
const candidatesFor = (scenario: ExpandedScenario, report: RunReport): readonly Candidate[] => {
  const presets = presetsFor(scenario);
  const set = (
    applies: boolean,
    code: RemedyCode,
    name: string,
    to: (now: number) => number | string,
  ): readonly Candidate[] => {
    const found = presets.find(({ label }) => label === name || label.startsWith(`${name} (`));
    const value = String(to(Number(found?.value)));
    if (!applies || found === undefined || found.value === value) return [];
    const { process, directive, lead } = found;
    return [
      { code, directive: name, value, change: { kind: 'setting', process, directive, value: `${lead}${value}` } },
    ];
  };
  const valueOf = (name: string): string | undefined => presets.find(({ label }) => label === name)?.value;
  const has = (code: RegExp): boolean => report.explanation?.steps.some((step) => code.test(step.code)) === true;
  const causes = report.ledger.lostWrites.map(({ phrase }) => (phrase === undefined ? '' : lossClass(phrase).code));
  const isUnsaved = causes.some((code) => UNSAVED.includes(code));
  const isUnreplicated =
    causes.some((code) => !UNSAVED.includes(code)) || (anomaliesOf(report.verdicts).length > 0 && has(/^promoted/));
  const isSlow = (downtimeMsOf(report) ?? 0) >= DOWNTIME_MS_MIN;
  const needed = Number(valueOf('min-replicas-to-write'));
  const shorter = (now: number): number => Math.min(now, Math.max(TIMEOUT_MS_MIN, Math.round(now / 3 / 500) * 500));
  return [
    ...set(isUnreplicated, 'minReplicas', 'min-replicas-to-write', (now) =>
      Math.max(now, replicasBesidePrimary(report) + 1),
    ),
    ...set(isUnreplicated && needed > 0, 'maxLag', 'min-replicas-max-lag', (now) => Math.min(now, 2)),
    ...set(isUnsaved && valueOf('appendonly') === 'yes', 'always', 'appendfsync', () => 'always'),
    ...set(isUnsaved, 'appendOnly', 'appendonly', () => 'yes'),
    ...set(
      isUnreplicated && has(/^promoted\.(?:rival|paused)/) && has(/^(?:pause|command\.slow)$/),
      'patience',
      'down-after-milliseconds',
      (now) => now * 5,
    ),
    ...set(isSlow && has(/^noQuorum$/), 'quorum', 'quorum', (now) => Math.max(1, now - 1)),
    ...set(isSlow && has(/^(?:leaderLost|notElected$|timedOut)/), 'retry', 'failover-timeout', shorter),
    ...set(isSlow && has(/^tooOld/), 'validity', 'cluster-replica-validity-factor', () => 0),
    ...set(isSlow && has(/^agreed/), 'downAfter', 'down-after-milliseconds', shorter),
    ...set((isSlow || isUnreplicated) && has(/^failed/), 'nodeTimeout', 'cluster-node-timeout', shorter),
  ];
};

/** A run in which a fault missed, writes went unverified or a recorded application fell silent proves nothing. */
const isComparable = (before: RunReport, after: RunReport): boolean => {
  const hits = ({ strikes }: RunReport): number => strikes.filter(({ resolved }) => resolved !== null).length;
  const silent = ({ apps = [] }: RunReport): number => apps.filter((app) => app.silentFromMs !== undefined).length;
  const violated = ({ verdicts }: RunReport): readonly string[] =>
    verdicts.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
  const rankOf = ({ outcome }: RunReport): number =>
    outcome === undefined ? 0 : downtimeSeverity(outcome.availability.downtime)[0];
  return (
    hits(after) >= hits(before) &&
    silent(after) <= silent(before) &&
    after.ledger.unknown <= before.ledger.unknown &&
    rankOf(after) <= rankOf(before) &&
    violated(after).every((name) => violated(before).includes(name))
  );
};

/** What the second run improves, or null if it is no clear improvement. */
export const gainOf = (before: RunReport, after: RunReport): Remedy['helps'] | null => {
  if (!isComparable(before, after)) return null;
  const [was, is] = [harmOf(before), harmOf(after)];
  const [wasMs, isMs] = [was.downtimeMs ?? 0, is.downtimeMs ?? 0];
  const saved = was.lost === 0 ? 0 : 1 - is.lost / was.lost;
  if (saved >= (was.lost < MANY_WRITES ? 0.5 : 0.25)) {
    // Rejecting writes is better than losing them, but not for longer than the saved writes took.
    const data = before.outcome?.data;
    const savedMs = data?.measured === true ? data.value.spanMs * saved : 0;
    return isMs - wasMs <= Math.max(savedMs, NOTICEABLE_MS) ? 'loss' : null;
  }
  // A faster failover can make an anomaly worse, and no metric would show it.
  if (anomaliesOf(before.verdicts).length > 0)
    return anomaliesOf(after.verdicts).length === 0 && is.lost <= was.lost ? 'anomaly' : null;
  const isShorter = is.downtimeMs !== null && isMs <= Math.min(wasMs * DOWNTIME_LEFT_MAX, wasMs - NOTICEABLE_MS);
  return isShorter && is.lost <= was.lost ? 'downtime' : null;
};

/** Runs each candidate, in steps of about one simulated second. Keeping data comes before keeping service. */
export function* advise(scenario: ExpandedScenario, report: RunReport): Generator<number, Advice> {
  const tried: Candidate[] = [];
  const remedies: Remedy[] = [];
  for (const candidate of candidatesFor(scenario, report)) {
    if (remedies.some(({ helps }) => helps !== 'downtime')) break;
    try {
      const after = yield* runInSteps({ ...scenario, topology: withSetting(scenario, candidate.change) }, report.seed);
      const helps = gainOf(report, after);
      tried.push(candidate);
      if (helps !== null) remedies.push({ ...candidate, helps, before: harmOf(report), after: harmOf(after) });
    } catch (error) {
      // This deployment does not accept the setting.
      if (!(error instanceof ScenarioError)) throw error;
    }
  }
  const [remedy = null] = remedies.sort(
    (left, right) => left.after.lost - right.after.lost || (left.after.downtimeMs ?? 0) - (right.after.downtimeMs ?? 0),
  );
  return { remedy, tried };
}
