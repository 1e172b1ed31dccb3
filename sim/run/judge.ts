/**
 * Decides whether a run passes: all expectations are met, no safety invariant is violated, clients were served before
 * the first fault (`clientsServed.ts`), some node is serving at the end, and every plan step took effect. A scenario
 * that demonstrates a failure must declare it in `expects`.
 *
 * Invariant: the same rules apply to simulated and real servers, and to the command line, campaigns, searches and
 * the library.
 */
import type { CheckResult } from '../verify/check.ts';
import { failuresOf } from './failures.ts';
import { findKind } from '../fault/kinds.ts';
import { METRICS, type MetricSource } from '../analysis/outcome/metrics.ts';
import { downtimeLengths } from '../analysis/outcome/availability.ts';
import { LATE_MS } from '../analysis/outcome/spans.ts';
import { unresumedIn } from '../analysis/outcome/severity.ts';
import { type RunOutcome, notMeasured } from '../model/results/outcome.ts';
import { describeMeasurement, downtimePhrase } from '../model/results/outcomeText.ts';
import { type Phrase, type Wording, phrase, renderMessage } from '../base/text/phrase.ts';
import type { BoundReport, ClientReport, LedgerReport, RunReport, StrikeReport } from '../model/report.ts';
import type { Bounds, Expectations, LogExpectation, Verdict } from '../model/scenario.ts';

/** The result of a check with its name. */
export interface JudgedCheck extends Pick<CheckResult, 'verdict' | 'detail' | 'phrase'> {
  readonly name: string;
  readonly isSafety: boolean;
  /** The proof that an outage was unavoidable, if there is one. */
  readonly excuse?: Wording;
}

type WriteCounts = Pick<LedgerReport, 'acknowledged' | 'unknown'>;

/** The check that clients were served before the first fault. */
export const SERVED_CHECK = 'clients-served';
/** The check that some node serves at the end. */
export const SERVICE_CHECK = 'service-restored';
/**
 * The name of the invariant that a scenario lists in its expectations to accept outages that are proven to be
 * unavoidable.
 */
export const EXCUSE_CHECK = 'stall-is-excusable';

/**
 * The expectations for a plan that was not written for the deployment it runs on. Only safety invariants can fail the
 * run; a lack of service cannot.
 */
export const SAFETY_ONLY: Expectations = { verdicts: { [SERVED_CHECK]: 'any', [SERVICE_CHECK]: 'any' } };

/** Returns one message for each invariant whose verdict fails the run. */
export const judge = (
  results: readonly JudgedCheck[],
  expected: Expectations['verdicts'],
  ledger: WriteCounts,
): readonly Phrase[] =>
  results.flatMap((result) => {
    const { name: check, isSafety, verdict } = result;
    const detail = result.phrase ?? result.detail;
    const wanted = expected[check];
    // Fail if the server does not know a command that the scenario's clients send. This applies even if the scenario
    // accepts any verdict, as the scenarios of saved failures do.
    if (wanted === 'any' && result.phrase?.code === 'service.unknownCommand')
      return [phrase('failure.violated', { check, detail })];
    if (wanted === 'any' || verdict === 'not observable') return [];
    if (wanted !== undefined)
      return wanted === verdict
        ? []
        : [
            phrase('failure.unexpected', {
              check,
              verdict: phrase(`verdict.${verdict}`),
              expected: phrase(`verdict.${wanted}`),
              detail,
            }),
          ];
    if (verdict !== 'violated') return [];
    if (isSafety) return [phrase('failure.violated', { check, detail })];
    return check === SERVICE_CHECK && expected[EXCUSE_CHECK] === undefined ? unserved(result, ledger) : [];
  });

/**
 * Returns the failure for a run that ends without a serving primary. An outage that is proven to be unavoidable is
 * accepted, unless not a single acknowledged write could be verified as kept or lost.
 */
const unserved = (
  { name, detail, phrase: own, excuse }: JudgedCheck,
  { acknowledged, unknown }: WriteCounts,
): readonly Phrase[] => {
  const isAllUnknown = acknowledged > 0 && unknown === acknowledged;
  if (excuse !== undefined && !isAllUnknown) return [];
  const said = own ?? detail;
  const because = excuse === undefined ? said : phrase('failure.because', { detail: said, why: excuse });
  return [
    phrase('failure.unserved', {
      check: name,
      detail: isAllUnknown ? phrase('failure.fatesUnknown', { detail: because, count: acknowledged }) : because,
    }),
  ];
};

/** Returns the value and bounds of each metric that the scenario bounds. */
export const boundsOf = (run: MetricSource, expects: Expectations): readonly BoundReport[] =>
  METRICS.flatMap(({ name, what, of }) => {
    const bounds = expects[name];
    return bounds === undefined
      ? []
      : [{ name, what, value: of(run) ?? 0, min: bounds.min ?? null, max: bounds.max ?? null }];
  });

export const isWithin = ({ value, min, max }: BoundReport): boolean =>
  value >= (min ?? -Infinity) && value <= (max ?? Infinity);

/** Returns one message for each metric that is out of bounds. */
export const boundFailures = (bounds: readonly BoundReport[]): readonly Phrase[] =>
  bounds
    .filter((bound) => !isWithin(bound))
    .map(({ what, value, min, max }) =>
      phrase('failure.bound', { what, value, min: min ?? 0, max: max ?? phrase('failure.any') }),
    );

/**
 * Returns the failures in a run's measured outcome. One is downtime that has an upper bound but was not measured or
 * never ended. The other is a declared dataset size that was never reached, and so was not tested.
 */
export const outcomeFailures = (outcome: RunOutcome, expects: Expectations): readonly Phrase[] => [
  ...(outcome.size?.unfilled === undefined ? [] : [outcome.size.unfilled.phrase]),
  ...downtimeFailures(outcome, expects),
];

/** Returns a failure if downtime has an upper bound, but was not measured or never ended. */
const downtimeFailures = (
  { availability: { downtime } }: RunOutcome,
  { downtimeMs }: Expectations,
): readonly Phrase[] => {
  const unresumed = unresumedIn(downtime);
  const bounded = unresumed === undefined ? downtime : notMeasured(unresumed.phrase);
  return downtimeMs?.max === undefined || (bounded.measured && bounded.value.recovery !== 'never')
    ? []
    : [phrase('failure.downtimeUnbounded', { downtime: describeMeasurement(bounded, downtimePhrase) })];
};

/** The final state of a run, for checking the expectations that are not metrics. */
export interface RunEnding {
  /** The names of the processes that accept writes. */
  readonly primaries: readonly string[];
  /** The primary that each process replicates from, given by name if it has one. */
  readonly follows: ReadonlyMap<string, string | null>;
  readonly clients: readonly ClientReport[];
  /** How the order of events differs from the expected order, or null if it matches. */
  readonly order: Phrase | null;
  /** Returns the number of log lines that match the expectation. */
  logged(expected: LogExpectation): number;
}

/** Returns the unmet expectations about the primary, replicas, individual clients, logs and event order. */
export const endingFailures = (
  { primaries, follows, clients, order, logged }: RunEnding,
  { primary, follows: leaders = {}, clients: expected = {}, logs = [] }: Expectations,
): readonly Wording[] => {
  const outside = (value: number, { min = 0, max }: Bounds): boolean => value < min || value > (max ?? Infinity);
  const limits = ({ min = 0, max }: Bounds): { readonly min: number; readonly max: number | Phrase } => ({
    min,
    max: max ?? phrase('failure.any'),
  });
  const wanted = primary === undefined ? null : [primary].flat().sort().join(', ');
  const found = [...primaries].sort().join(', ');
  return [
    ...(wanted === null || wanted === found
      ? []
      : [phrase('failure.primary', { found: found === '' ? phrase('failure.nobody') : found, expected: wanted })]),
    ...Object.entries(leaders).flatMap(([node, leader]) => {
      const followed = follows.get(node) ?? null;
      return followed === leader
        ? []
        : [phrase('failure.follows', { node, found: followed ?? phrase('failure.nobody'), expected: leader })];
    }),
    ...Object.entries(expected).flatMap(([name, { outageMs, errors = {} }]): readonly Wording[] => {
      const client = clients.find((candidate) => candidate.name === name);
      return client === undefined
        ? []
        : [
            ...(outageMs === undefined || !outside(client.outageMs, outageMs)
              ? []
              : [phrase('failure.clientOutage', { client: name, value: client.outageMs, ...limits(outageMs) })]),
            ...Object.entries(errors)
              .filter(([error, bounds]) => outside(client.errors[error] ?? 0, bounds))
              .map(([error, bounds]) =>
                phrase('failure.clientErrors', {
                  client: name,
                  error,
                  value: client.errors[error] ?? 0,
                  ...limits(bounds),
                }),
              ),
          ];
    }),
    ...logs.flatMap((log) => {
      const { text, times = { min: 1 } } = log;
      return outside(logged(log), times)
        ? [phrase('failure.logged', { text, value: logged(log), ...limits(times) })]
        : [];
    }),
    ...(order === null ? [] : [order]),
  ];
};

/**
 * Whether another step may have interrupted a failed action. An action that got an error reply from a server counts as
 * refused, not as interrupted.
 */
const isInterrupted = (action: StrikeReport, strikes: readonly StrikeReport[]): boolean =>
  action.phrase !== undefined && strikes.some((other) => other !== action && other.resolved !== null);

/** Returns one message for each plan step that found no target, and for each action that had no effect. */
export const planFailures = (strikes: readonly StrikeReport[], { refused }: Expectations): readonly Phrase[] => {
  const judged = strikes.filter(({ entry }) => entry.mayMiss !== true);
  const refusals = judged.filter((step) => step.refused === true);
  return [
    ...judged
      .filter(({ resolved }) => resolved === null)
      .map((step) =>
        phrase('failure.notExercised', {
          entry: step.entry.do,
          outcome:
            step.outcome === renderMessage(phrase('strike.noTarget'))
              ? phrase('failure.noTarget')
              : (step.phrase ?? step.outcome),
        }),
      ),
    // If the scenario bounds the number of refused actions, that metric is checked instead.
    ...(refused !== undefined
      ? []
      : refusals.map((step) =>
          phrase(isInterrupted(step, strikes) ? 'failure.interrupted' : 'failure.refused', {
            entry: step.entry.do,
            node: step.resolved ?? '',
            outcome: step.phrase ?? step.outcome,
          }),
        )),
  ];
};

/**
 * Returns one line for each thing that a failed run did not test, such as a plan step that found no target. These lines
 * go at the top of the report. The list is empty if all failures concern things that were tested.
 */
export const untestedOf = (
  report: Pick<RunReport, 'failures' | 'failurePhrases' | 'verdicts' | 'outcome'> & { readonly ledger?: WriteCounts },
): readonly string[] => untestedPhrases(report).map((line) => renderMessage(line));

/** Like `untestedOf`, but returns localisable messages. */
export const untestedPhrases = (report: Parameters<typeof untestedOf>[0]): readonly Phrase[] =>
  failuresOf(report).flatMap(({ kind, about, text }, index) => {
    const { verdicts, outcome, failurePhrases = [] } = report;
    const said = failurePhrases[index] ?? text;
    // A kill that caused no failover has still tested something, if it cost data or service.
    if (kind === 'entry')
      return typeof said === 'object' && said.code === 'failure.noFailover' && isHarmed(outcome)
        ? []
        : [phrase('untested.part', { what: said })];
    return kind !== 'check' || about !== SERVED_CHECK
      ? []
      : verdicts
          .filter(({ name }) => name === SERVED_CHECK)
          .map((verdict) => phrase('untested.all', { what: verdict.phrase ?? verdict.detail }));
  });

const isHarmed = (outcome: RunOutcome | undefined): boolean =>
  outcome !== undefined &&
  ((outcome.data.measured && outcome.data.value.writes > 0) ||
    (downtimeLengths(outcome.availability).downtimeMs ?? 0) >= LATE_MS);

/** Returns the expected verdict of an invariant, or null if the scenario omits it or accepts any verdict. */
export const expectedOf = (expected: Expectations['verdicts'], name: string): Verdict | null => {
  const wanted = expected[name];
  return wanted === undefined || wanted === 'any' ? null : wanted;
};

export const firedKinds = (strikes: readonly StrikeReport[]): Readonly<Record<string, number>> => {
  const fired: Record<string, number> = {};
  for (const { entry, resolved } of strikes) if (resolved !== null) fired[entry.do] = (fired[entry.do] ?? 0) + 1;
  return fired;
};

/** Returns when the first fault took effect, in simulated ms, or Infinity if none did. Actions do not count. */
export const firstFaultMs = (strikes: readonly StrikeReport[]): number =>
  Math.min(
    Infinity,
    ...strikes.flatMap(({ entry, atMs, resolved }) =>
      atMs === null || resolved === null || findKind(entry.do)?.isFault !== true ? [] : [atMs],
    ),
  );
