/**
 * The metrics of an application, one row each. Reports, campaigns, comparisons and requirements all use this table.
 *
 * Invariant: a metric that could not be counted is `UNKNOWN`, and so is any total that includes it.
 */
import type { AppJobsReport, AppReport } from '../../model/report.ts';
import { type Phrase, type PhraseCode, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';

/** The value of a metric that applies but was not measured. */
export const UNKNOWN = 'not measured';

/** The value of an application metric, or null if the metric does not apply. */
export type AppValue = number | typeof UNKNOWN | null;

export const HARM_NAMES = [
  'lost-jobs',
  'unprocessed-jobs',
  'duplicate-jobs',
  'pending-entries',
  'lock-conflicts',
  'missed-messages',
  'disconnected-subscribers',
  'duplicates',
  'failed-calls',
  'crashes',
] as const;

/** The name that requirements use for a harm: a count that should be zero, such as lost jobs. */
export type AppHarmName = (typeof HARM_NAMES)[number];

/**
 * Counts of harm to applications, such as lost jobs. A count is absent if it does not apply, and `null` if unmeasured.
 */
export type AppHarms = Readonly<Partial<Record<AppHarmName, number | null>>>;

export interface AppMetric {
  /** The metric's key in JSON and CSV. */
  readonly key: string;
  /** The metric's title in tables. */
  readonly title: Phrase;
  readonly isMs: boolean;
  /** The metric's normal value. A table omits the metric's row if none of the row's values exceeds this one. */
  readonly usual: number;
  of(app: AppReport): AppValue;
}

type MetricKey<Code = PhraseCode> = Code extends `app.${infer Key}` ? Key : never;

const ALWAYS_SHOWN = -1;

const figure = (
  key: MetricKey,
  of: (app: AppReport) => AppValue | undefined,
  usual: number = ALWAYS_SHOWN,
): AppMetric => ({
  key,
  title: { code: `app.${key}`, values: {} },
  isMs: key.endsWith('Ms'),
  usual,
  of: (app) => of(app) ?? null,
});

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/**
 * Returns the number of an application's failed calls. For a custom workload, these are the errors that it reported.
 */
const failedCalls = ({ calls, errors, writes, isOutside }: AppReport): AppValue =>
  isOutside === true
    ? null
    : calls === undefined && writes !== undefined
      ? UNKNOWN
      : sum(Object.values(calls?.errors ?? errors));

const executedTwice = (app: AppReport): AppValue => app.executedTwice ?? (app.writes === undefined ? null : UNKNOWN);

const lockMetric = ({ locks }: AppReport, key: 'conflicts' | 'conflictMs'): AppValue | undefined =>
  locks?.atLeast === undefined || locks.atLeast[key] === locks[key] ? locks?.[key] : UNKNOWN;

const missedMessages = ({ messages }: AppReport): AppValue | undefined =>
  messages?.isMissedUnmeasured === true ? UNKNOWN : messages?.missed;

/** Returns a count of jobs, or `UNKNOWN` if any of the application's queues could not be measured. */
const jobMetric = ({ jobs, unmeasuredQueues }: AppReport, key: keyof AppJobsReport): AppValue | undefined =>
  unmeasuredQueues === undefined ? jobs?.[key] : UNKNOWN;

/** Returns a job count for tables, or undefined if all jobs are stream entries, which have their own rows. */
const jobRow = (app: AppReport, key: keyof AppJobsReport): AppValue | undefined => {
  const { jobs, streams } = app;
  const isOfStreams = streams !== undefined && jobs?.added === streams.added && jobs.run === streams.processed;
  return isOfStreams && app.unmeasuredQueues === undefined ? undefined : jobMetric(app, key);
};

export const APP_METRICS: readonly AppMetric[] = [
  figure('outageMs', ({ outageMs, isOutageUnmeasured, answered, messages }) =>
    answered + (messages?.received ?? 0) === 0 ? null : isOutageUnmeasured === true ? UNKNOWN : outageMs,
  ),
  // An outage that never ends is infinite, which is null in JSON.
  figure('beyondDelayMs', ({ beyondDelayMs: ms }) => (Number.isFinite(ms) ? ms : undefined)),
  figure('longestCallMs', ({ calls }) => calls?.longestMs),
  figure('callsFailed', failedCalls),
  figure('callsNeverSettled', ({ calls }) => calls?.neverSettled),
  figure('commands', ({ commands }) => commands),
  figure('unanswered', ({ unanswered }) => unanswered),
  figure('sentAgain', ({ sentAgain }) => sentAgain, 0),
  figure('executedTwice', executedTwice),
  figure('writesAcknowledged', ({ writes }) => writes?.acknowledged),
  figure('writesLost', ({ writes }) => writes?.lost),
  figure('jobsAdded', (app) => jobRow(app, 'added')),
  figure('jobsNeverRun', (app) => jobRow(app, 'neverRun')),
  figure('jobsLost', (app) => jobRow(app, 'lost')),
  figure('jobsRun', (app) => jobRow(app, 'run')),
  figure('jobsRunTwice', (app) => jobRow(app, 'runTwice')),
  figure('jobsRetried', ({ jobs }) => jobs?.retried, 0),
  figure('jobsUnacknowledged', ({ jobs }) => jobs?.unacknowledged, 0),
  figure('entriesAdded', ({ streams }) => streams?.added),
  figure('entriesNeverProcessed', ({ streams }) => streams?.neverProcessed),
  figure('entriesLost', ({ streams }) => streams?.lost),
  figure('entriesProcessed', ({ streams }) => streams?.processed),
  figure('entriesProcessedTwice', ({ streams }) => streams?.processedTwice),
  figure('entriesPending', ({ streams }) => streams?.pending),
  figure('messagesPublished', ({ messages }) =>
    messages?.isMissedUnmeasured === true ? UNKNOWN : messages?.published,
  ),
  figure('messagesReceived', ({ messages }) => messages?.received),
  figure('messagesMissed', missedMessages),
  figure('subscribersDisconnected', ({ messages }) => messages?.disconnected),
  figure('locksAcquired', ({ locks }) => locks?.acquired),
  figure('lockConflicts', (app) => lockMetric(app, 'conflicts')),
  figure('lockConflictsMin', ({ locks }) => locks?.atLeast?.conflicts),
  figure('lockConflictsMax', ({ locks }) => locks?.atLeast && locks.conflicts),
  figure('lockConflictMs', (app) => lockMetric(app, 'conflictMs')),
  figure('restarts', ({ starts }) => Math.max(0, starts - 1), 0),
];

/** The value of each metric in one column of a table. */
export type Column = (figure: AppMetric) => AppValue;

/**
 * Returns the metrics to show in a table with these columns, and their values. A metric is shown if one of its values
 * is unmeasured or exceeds the metric's `usual` value.
 */
export const visibleAppMetrics = (
  columns: readonly Column[],
): readonly { readonly figure: AppMetric; readonly values: readonly AppValue[] }[] =>
  APP_METRICS.map((metric) => ({ figure: metric, values: columns.map((column) => column(metric)) })).filter(
    ({ figure: { usual }, values }) => values.some((value) => value === UNKNOWN || (value !== null && value > usual)),
  );

/** Combines several values of a metric: the sum for counts, or the maximum for durations. */
export const combineValues = (values: readonly AppValue[], isMs: boolean): AppValue => {
  const numbers = values.filter((value) => typeof value === 'number');
  if (values.includes(UNKNOWN)) return UNKNOWN;
  return numbers.length === 0 ? null : isMs ? Math.max(...numbers) : sum(numbers);
};

const HARMS: Readonly<Record<AppHarmName, (app: AppReport) => AppValue | undefined>> = {
  'lost-jobs': (app) => jobMetric(app, 'lost'),
  'unprocessed-jobs': (app) => jobMetric(app, 'neverRun'),
  'duplicate-jobs': (app) => jobMetric(app, 'runTwice'),
  'pending-entries': ({ streams }) => streams?.pending,
  'lock-conflicts': (app) => lockMetric(app, 'conflicts'),
  'missed-messages': missedMessages,
  'disconnected-subscribers': ({ messages }) => messages?.disconnected,
  duplicates: executedTwice,
  'failed-calls': failedCalls,
  crashes: ({ crashes = [], isOutside, writes }) =>
    isOutside === true || writes === undefined ? null : sum(crashes.map(({ count }) => count)),
};

const harmsBy = (valueOf: (name: AppHarmName) => AppValue): AppHarms =>
  Object.fromEntries(
    HARM_NAMES.flatMap((name) => {
      const value = valueOf(name);
      return value === null ? [] : [[name, value === UNKNOWN ? null : value]];
    }),
  );

/** Returns each harm count, such as lost jobs, summed over all application instances of one run. */
export const harmsOf = (apps: readonly AppReport[]): AppHarms =>
  harmsBy((name) =>
    combineValues(
      apps.map((app) => HARMS[name](app) ?? null),
      false,
    ),
  );

/** Returns the maximum of each count of application damage, such as lost jobs, over several runs. */
export const worstHarms = (runs: readonly AppHarms[]): AppHarms =>
  harmsBy((name) =>
    combineValues(
      runs.map((run) => (run[name] === null ? UNKNOWN : (run[name] ?? null))),
      true,
    ),
  );

/** Returns a message for each kind of application damage, such as lost jobs, whose count is above zero. */
export const harmPhrases = (harms: AppHarms): readonly Phrase[] =>
  HARM_NAMES.flatMap((name) => {
    const count = harms[name] ?? 0;
    return count === 0 ? [] : [phrase(`harm.${name}`, { count })];
  });

/** Returns a message that lists the damage to applications, such as lost jobs, and the kinds that were not measured. */
export const describeHarms = (harms: AppHarms): Wording => {
  const unknown = HARM_NAMES.filter((name) => harms[name] === null);
  const parts = [
    ...harmPhrases(harms),
    ...(unknown.length === 0 ? [] : [phrase('harm.unknown', { names: unknown.join(', ') })]),
  ];
  return parts.length === 0 ? phrase('harm.none') : joinMessages(parts, 'list');
};
