/**
 * Compares Faultline's reports with what the independent test oracle observed. Each exported comparison returns the
 * disagreements as sentences.
 */
import type { RowOutcome } from '../../scenarios/check/caseRun.ts';
import type { DataLoss, Downtime, Measurement, Redundancy, RunOutcome } from '../../sim/model/results/outcome.ts';
import type { ObservedCheck } from './observedRuns.ts';
import { POLL_MS, TIMEOUT_MS, WRITE_MS } from './observers.ts';
import type { Loss, ObservedAvailability, OracleOutcome, Replicas } from './oracle.ts';

/** The tolerance for sync times. The oracle may need two polls and a new connection to see a replica change. */
const SYNC_TOLERANCE_MS = 2 * POLL_MS + TIMEOUT_MS;
/**
 * The tolerance for the time span of lost writes. Two clients can see each end of it one write apart, and a built-in
 * cluster client sends only every few writes to a given shard.
 */
export const LOSS_TOLERANCE_MS = 6 * WRITE_MS;
/** Summaries round to tenths of a second. */
const ROUNDING_MS = 100;

const EXTENTS: Readonly<Record<Loss['kind'], readonly DataLoss['extent'][]>> = {
  none: ['none'],
  tail: ['recent', 'snapshot'],
  discarded: ['isolated', 'recent'],
  shard: ['shard'],
  dataset: ['dataset'],
};

const shown = (value: unknown): string =>
  JSON.stringify(value, (key, part: unknown) => (key === 'phrase' ? undefined : part));

const unless = (agrees: boolean, what: string, reported: unknown, truth: unknown): readonly string[] =>
  agrees ? [] : [`${what}: Faultline reports ${shown(reported)}, the oracle saw ${shown(truth)}`];

const isNear = (left: number, right: number, toleranceMs: number): boolean => Math.abs(left - right) <= toleranceMs;

/** Returns whether the loss spans less than one write interval, so that some clients may have lost no write. */
export const isSlight = ({ kind, spanMs }: Loss): boolean =>
  kind === 'none' || ((kind === 'tail' || kind === 'discarded') && spanMs < WRITE_MS);

const agreesOnLoss = (data: Measurement<DataLoss>, loss: Loss | null): boolean => {
  if (!data.measured || loss === null) return !data.measured && loss === null;
  const { extent, spanMs, rpoMs, writes } = data.value;
  if ((extent === 'none') !== (writes === 0)) return false;
  if (isSlight(loss) && rpoMs !== null && rpoMs < 2 * WRITE_MS) return true;
  if (!EXTENTS[loss.kind].includes(extent)) return false;
  if (loss.kind === 'dataset' || loss.kind === 'shard' || loss.isOngoing) return rpoMs === null;
  // With RDB snapshots, the RPO is the save interval, which can be longer than the loss in a single run.
  return (
    isNear(spanMs, loss.spanMs, LOSS_TOLERANCE_MS) &&
    rpoMs !== null &&
    rpoMs >= loss.spanMs - WRITE_MS &&
    (extent === 'snapshot' || rpoMs <= loss.spanMs + LOSS_TOLERANCE_MS)
  );
};

const agreesOnDowntime = (
  downtime: Measurement<Downtime>,
  { recovery, totalMs, sinceMs, toleranceMs }: ObservedAvailability,
): boolean => {
  if (!downtime.measured) return false;
  const { value } = downtime;
  return 'totalMs' in value
    ? recovery === 'recovered' && isNear(value.totalMs, totalMs, toleranceMs)
    : recovery === value.recovery && isNear(value.sinceMs, sinceMs, toleranceMs);
};

const agreesOnRedundancy = (redundancy: Measurement<Redundancy>, replicas: Replicas): boolean => {
  if (!redundancy.measured) return false;
  const { value } = redundancy;
  if (value.state !== 'restored') return value.state === replicas.state;
  return replicas.state === 'restored'
    ? isNear(value.atMs, replicas.atMs, SYNC_TOLERANCE_MS)
    : replicas.state === 'kept' && value.afterMs <= SYNC_TOLERANCE_MS;
};

/** Returns the disagreements between the oracle and a row of `check` that is based on a single run. */
const rowDisagreements = (
  { data, downtime, redundancy, restarted }: Omit<RowOutcome, 'application' | 'stranded'>,
  truth: OracleOutcome,
): readonly string[] => [
  ...unless(agreesOnLoss(data, truth.loss), 'data', data, truth.loss),
  ...unless(agreesOnDowntime(downtime, truth.service), 'downtime', downtime, truth.service),
  ...unless(agreesOnRedundancy(redundancy, truth.replicas), 'redundancy', redundancy, truth.replicas),
  ...unless(restarted.length === 0 || truth.needsRestart, 'restarted', restarted, 'all keys without a restart'),
];

/** Returns the disagreements between the oracle and a run's outcome, including each partitioned client group. */
export const runDisagreements = (outcome: RunOutcome, truth: OracleOutcome): readonly string[] => [
  ...rowDisagreements({ ...outcome, downtime: outcome.availability.downtime }, truth),
  ...truth.writers
    .filter(({ isCutOff }) => isCutOff)
    .flatMap((writer) => {
      const group = outcome.availability.groups.find(({ members }) => members.includes(writer.twins[0] ?? ''));
      const agrees =
        group !== undefined &&
        (agreesOnDowntime(group.downtime, writer) || (!group.downtime.measured && writer.recovery !== 'recovered'));
      return unless(agrees, `downtime of ${writer.twins.join(', ')}`, group?.downtime, writer);
    }),
];

/**
 * Returns the duration that `pattern` matches in milliseconds, or NaN. Group 1 is the amount, and the optional group 2
 * the unit (default: seconds).
 */
const msIn = (text: string, pattern: RegExp): number => {
  const [, amount, unit] = pattern.exec(text) ?? [];
  return Number(amount) * (unit === 'ms' ? 1 : 1000);
};

const describesLoss = (text: string, loss: Loss): boolean => {
  const hasSpan = (pattern: RegExp): boolean =>
    isNear(msIn(text, pattern), loss.spanMs, LOSS_TOLERANCE_MS + ROUNDING_MS);
  if (loss.kind === 'dataset') return text.includes('the whole dataset');
  if (loss.kind === 'shard') return text.includes('all data that');
  if (loss.isOngoing) return text.includes('until the partition ended');
  return (
    hasSpan(/([\d.]+) (m?s) of writes on/) ||
    (loss.kind === 'discarded'
      ? hasSpan(/wrote to \S+ for ([\d.]+) s/)
      : msIn(text, /last RDB snapshot \(up to ([\d.]+) s/) >= loss.spanMs - WRITE_MS)
  );
};

/** Returns the disagreements between the oracle and the printed English summary of a run. */
export const runTextDisagreements = (
  text: string,
  { loss, service, writers, replicas }: OracleOutcome,
): readonly string[] => {
  const [data = '', downtime = '', redundancy = ''] = ['Data loss', 'Downtime', 'Redundancy'].map((topic) =>
    new RegExp(`^${topic}: (.*(?:\\n  \\S.*)*)`, 'm').exec(text)?.[1]?.replaceAll('\n ', ''),
  );
  const describesData =
    loss === null
      ? data.includes('not measured')
      : (isSlight(loss) && data.startsWith('none of')) || describesLoss(data, loss);
  // The downtime line has one part for each group of clients.
  const describesDowntime = downtime
    .split('; ')
    .filter((part) => !writers.some(({ isCutOff, twins }) => isCutOff && part.endsWith(`(${twins.join(', ')})`)))
    .some(
      (part) =>
        ({
          recovered: isNear(
            part.startsWith('none') ? 0 : msIn(part, /^([\d.]+) s/),
            service.totalMs,
            service.toleranceMs + ROUNDING_MS,
          ),
          afterRepair: part.includes('into the recovery phase'),
          never: part.includes('never recovered'),
        })[service.recovery],
    );
  const describesReplicas = {
    none: /no replicas/,
    kept: /stayed in sync|in sync again/,
    restored: /in sync again/,
    degraded: /never restored/,
  }[replicas.state].test(redundancy);
  return [
    ...unless(describesData, 'summary of data', data, loss),
    ...unless(describesDowntime, 'summary of downtime', downtime, service),
    ...unless(describesReplicas, 'summary of redundancy', redundancy, replicas),
  ];
};

/** Returns the disagreements between the oracle and a check's English summary. `truths` is keyed by fault case. */
const checkTextDisagreements = (printed: string, truths: ReadonlyMap<string, OracleOutcome>): readonly string[] => {
  const text = printed.replaceAll(/\s+/g, ' ');
  const all = [...truths.values()];
  const count = (pattern: RegExp): number => Number(pattern.exec(text)?.[1] ?? 0);
  const survived = all.filter(({ service }) => service.recovery === 'recovered').map(({ service }) => service);
  const longestMs = Math.max(0, ...survived.map(({ totalMs }) => totalMs));
  const toleranceMs = Math.max(0, ...survived.map((service) => service.toleranceMs)) + ROUNDING_MS;
  const losses = all.flatMap(({ loss }) => (loss === null ? [] : [loss]));
  const losing = count(/Acknowledged writes are lost in (\d+) of/);
  const examples = [
    ...(/Acknowledged writes are lost in [^:]*: (.*?)\.(?: [A-Z\d]|$)/
      .exec(text)?.[1]
      ?.matchAll(/after (\S+), ([^;]*)/g) ?? []),
  ];
  const claims: readonly (readonly [what: string, agrees: boolean, truth: unknown])[] = [
    [
      'faults that writes recover from',
      text.includes(`Writes continue or recover in ${survived.length} of ${all.length} `),
      survived.length,
    ],
    [
      'longest downtime',
      isNear(count(/with at most ([\d.]+) s of downtime/) * 1000, longestMs, toleranceMs),
      longestMs,
    ],
    [
      'faults without recovery',
      text.includes('Writes do not recover') === survived.length < all.length,
      all.length - survived.length,
    ],
    // A loss shorter than the write interval may or may not affect a write, so it need not be counted.
    [
      'faults that lose writes',
      losing >= losses.filter((loss) => !isSlight(loss)).length && losing > 0 === examples.length > 0,
      losses,
    ],
    [
      'claim that nothing is lost',
      text.includes('No acknowledged write was lost in the') === (losing === 0 && losses.length > 0),
      losses,
    ],
    [
      'loss of the dataset',
      text.includes('the whole dataset') === losses.some(({ kind }) => kind === 'dataset'),
      losses,
    ],
    [
      'unverified writes',
      text.includes('Data loss is not measured') === losses.length < all.length,
      all.length - losses.length,
    ],
    [
      'redundancy',
      text.includes('Redundancy is never restored') === all.some(({ replicas }) => replicas.state === 'degraded'),
      all.map(({ replicas }) => replicas),
    ],
    ...examples.map(([, fault = '', extent = '']) => {
      const loss = truths.get(fault)?.loss ?? null;
      return [`loss after ${fault}`, loss !== null && describesLoss(extent, loss), loss] as const;
    }),
  ];
  return claims.flatMap(([what, agrees, truth]) => unless(agrees, `summary, ${what}`, text, truth));
};

export const textOf = ({ summary }: { readonly summary: readonly { readonly text: string }[] }): string =>
  summary.map(({ text }) => text).join('\n');

/** Returns the disagreements between the oracle and the rows and summary of a check. */
export const checkDisagreements = ({ report, truths }: ObservedCheck): readonly string[] => [
  ...report.faults.flatMap(({ cell, outcome }) =>
    rowDisagreements(outcome, truths.get(cell) as OracleOutcome).map((sentence) => `${cell}: ${sentence}`),
  ),
  ...checkTextDisagreements(textOf(report.outcome), truths),
];
