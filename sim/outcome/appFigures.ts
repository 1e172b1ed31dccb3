/**
 * The metrics of an application, one row each. Reports, campaigns, comparisons and requirements all use this table.
 *
 * Always holds: what could not be counted is `UNKNOWN`, and so is any total that it is a part of.
 */
import type { AppJobsReport, AppReport } from '../report.ts';
import { type Phrase, type PhraseCode, type Wording, allOf, phrase } from '../text/phrase.ts';

/** Stands for a metric that applies but was not measured. */
export const UNKNOWN = 'not measured';

/** Null: it does not apply. */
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

/** A count that should be zero, by its name in requirements. */
export type HarmName = (typeof HARM_NAMES)[number];

/** The harms of applications. One that applies to none of them is absent; `null` means that it was not measured. */
export type Harms = Readonly<Partial<Record<HarmName, number | null>>>;

export interface AppFigure {
  /** In JSON and CSV. */
  readonly key: string;
  /** In tables. */
  readonly title: Phrase;
  readonly isMs: boolean;
  /** It gets no row where it is no more than this everywhere. */
  readonly usual: number;
  of(app: AppReport): AppValue;
}

type FigureKey<Code = PhraseCode> = Code extends `app.${infer Key}` ? Key : never;

const ALWAYS_SHOWN = -1;

const figure = (
  key: FigureKey,
  of: (app: AppReport) => AppValue | undefined,
  usual: number = ALWAYS_SHOWN,
): AppFigure => ({
  key,
  title: { code: `app.${key}`, values: {} },
  isMs: key.endsWith('Ms'),
  usual,
  of: (app) => of(app) ?? null,
});

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** A custom workload reports the errors that it got itself. */
const failedCalls = ({ calls, errors, writes, isOutside }: AppReport): AppValue =>
  isOutside === true
    ? null
    : calls === undefined && writes !== undefined
      ? UNKNOWN
      : sum(Object.values(calls?.errors ?? errors));

const executedTwice = (app: AppReport): AppValue => app.executedTwice ?? (app.writes === undefined ? null : UNKNOWN);

const ofLocks = ({ locks }: AppReport, key: 'conflicts' | 'conflictMs'): AppValue | undefined =>
  locks?.atLeast === undefined || locks.atLeast[key] === locks[key] ? locks?.[key] : UNKNOWN;

const missedMessages = ({ messages }: AppReport): AppValue | undefined =>
  messages?.isMissedUnmeasured === true ? UNKNOWN : messages?.missed;

/** A count of jobs is not known if any of the application's queues is not understood. */
const ofJobs = ({ jobs, unmeasuredQueues }: AppReport, key: keyof AppJobsReport): AppValue | undefined =>
  unmeasuredQueues === undefined ? jobs?.[key] : UNKNOWN;

/** Undefined if all of its jobs are entries of streams, which have rows of their own. */
const jobRow = (app: AppReport, key: keyof AppJobsReport): AppValue | undefined => {
  const { jobs, streams } = app;
  const isOfStreams = streams !== undefined && jobs?.added === streams.added && jobs.run === streams.processed;
  return isOfStreams && app.unmeasuredQueues === undefined ? undefined : ofJobs(app, key);
};

export const APP_FIGURES: readonly AppFigure[] = [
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
  figure('lockConflicts', (app) => ofLocks(app, 'conflicts')),
  figure('lockConflictsMin', ({ locks }) => locks?.atLeast?.conflicts),
  figure('lockConflictsMax', ({ locks }) => locks?.atLeast && locks.conflicts),
  figure('lockConflictMs', (app) => ofLocks(app, 'conflictMs')),
  figure('restarts', ({ starts }) => Math.max(0, starts - 1), 0),
];

/** The value of each metric in one column of a table. */
export type Column = (figure: AppFigure) => AppValue;

/** The metrics that say something in these columns, with their values. */
export const shownFigures = (
  columns: readonly Column[],
): readonly { readonly figure: AppFigure; readonly values: readonly AppValue[] }[] =>
  APP_FIGURES.map((one) => ({ figure: one, values: columns.map((column) => column(one)) })).filter(
    ({ figure: { usual }, values }) => values.some((value) => value === UNKNOWN || (value !== null && value > usual)),
  );

/** Of several values: the sum of counts, or the longest time. */
export const together = (values: readonly AppValue[], isMs: boolean): AppValue => {
  const numbers = values.filter((value) => typeof value === 'number');
  if (values.includes(UNKNOWN)) return UNKNOWN;
  return numbers.length === 0 ? null : isMs ? Math.max(...numbers) : sum(numbers);
};

const HARMS: Readonly<Record<HarmName, (app: AppReport) => AppValue | undefined>> = {
  'lost-jobs': (app) => ofJobs(app, 'lost'),
  'unprocessed-jobs': (app) => ofJobs(app, 'neverRun'),
  'duplicate-jobs': (app) => ofJobs(app, 'runTwice'),
  'pending-entries': ({ streams }) => streams?.pending,
  'lock-conflicts': (app) => ofLocks(app, 'conflicts'),
  'missed-messages': missedMessages,
  'disconnected-subscribers': ({ messages }) => messages?.disconnected,
  duplicates: executedTwice,
  'failed-calls': failedCalls,
  crashes: ({ crashes = [], isOutside, writes }) =>
    isOutside === true || writes === undefined ? null : sum(crashes.map(({ count }) => count)),
};

const harmsBy = (valueOf: (name: HarmName) => AppValue): Harms =>
  Object.fromEntries(
    HARM_NAMES.flatMap((name) => {
      const value = valueOf(name);
      return value === null ? [] : [[name, value === UNKNOWN ? null : value]];
    }),
  );

/** The totals of all instances in one run. */
export const harmsOf = (apps: readonly AppReport[]): Harms =>
  harmsBy((name) =>
    together(
      apps.map((app) => HARMS[name](app) ?? null),
      false,
    ),
  );

/** The worst of several runs. */
export const worstHarms = (runs: readonly Harms[]): Harms =>
  harmsBy((name) =>
    together(
      runs.map((run) => (run[name] === null ? UNKNOWN : (run[name] ?? null))),
      true,
    ),
  );

/** Each harm that occurred, in words. */
export const harmPhrases = (harms: Harms): readonly Phrase[] =>
  HARM_NAMES.flatMap((name) => {
    const count = harms[name] ?? 0;
    return count === 0 ? [] : [phrase(`harm.${name}`, { count })];
  });

/** What occurred, and what was not measured. */
export const describeHarms = (harms: Harms): Wording => {
  const unknown = HARM_NAMES.filter((name) => harms[name] === null);
  const parts = [
    ...harmPhrases(harms),
    ...(unknown.length === 0 ? [] : [phrase('harm.unknown', { names: unknown.join(', ') })]),
  ];
  return parts.length === 0 ? phrase('harm.none') : allOf(parts, 'list');
};
