/**
 * Decides whether a run is OK: all expectations are met, no safety check is violated, clients were served before the
 * first fault (`check/evidence/clientsServed.ts`), some node serves at the end, and every entry of the plan had its
 * effect. A scenario that shows the opposite must say so in `expects`.
 *
 * Always holds: the same rules apply to simulated and real servers, and to the command line, campaigns, searches and
 * the library.
 */
import type { CheckResult } from '../verify/check.ts';
import { failuresOf } from './failures.ts';
import { findKind } from '../fault/kinds.ts';
import { FIGURES, type Measured } from '../outcome/figures.ts';
import { downtimeLengths } from '../outcome/availability.ts';
import { LATE_MS } from '../outcome/spans.ts';
import type { RunOutcome } from '../outcome/outcome.ts';
import { described, downtimePhrase } from '../text/wording.ts';
import { type Phrase, type Wording, inWords, phrase } from '../text/phrase.ts';
import type { BoundReport, ClientReport, LedgerReport, RunReport, StrikeReport } from '../report.ts';
import type { Bounds, Expectations, LogExpectation, Verdict } from '../scenario.ts';

/** The result of a check with its name. */
export interface Judged extends Pick<CheckResult, 'verdict' | 'detail' | 'phrase'> {
  readonly name: string;
  readonly isSafety: boolean;
  /** For a stall: the proof that it was unavoidable. */
  readonly excuse?: Wording;
}

type Fates = Pick<LedgerReport, 'acknowledged' | 'unknown'>;

/** The check that clients were served before the first fault. */
export const SERVED_CHECK = 'clients-served';
/** The check that some node serves at the end. */
export const SERVICE_CHECK = 'service-restored';
/** If a scenario names this check, stalls are allowed if they are proven to be unavoidable. */
export const EXCUSE_CHECK = 'stall-is-excusable';

/** Expectations for a plan that nobody wrote for this deployment: only safety is judged. */
export const SAFETY_ONLY: Expectations = { verdicts: { [SERVED_CHECK]: 'any', [SERVICE_CHECK]: 'any' } };

/** The failed checks, a phrase each. */
export const judge = (
  results: readonly Judged[],
  expected: Expectations['verdicts'],
  ledger: Fates,
): readonly Phrase[] =>
  results.flatMap((result) => {
    const { name: check, isSafety, verdict } = result;
    const detail = result.phrase ?? result.detail;
    const wanted = expected[check];
    // Saved failures accept any verdict here. They must still not pass on a server that lacks their commands.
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

/** Without service the fates of writes are unknown. */
const unserved = (
  { name, detail, phrase: own, excuse }: Judged,
  { acknowledged, unknown }: Fates,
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

/** The figures that the scenario sets bounds for. */
export const boundsOf = (run: Measured, expects: Expectations): readonly BoundReport[] =>
  FIGURES.flatMap(({ name, what, of }) => {
    const bounds = expects[name];
    return bounds === undefined
      ? []
      : [{ name, what, value: of(run) ?? 0, min: bounds.min ?? null, max: bounds.max ?? null }];
  });

export const isWithin = ({ value, min, max }: BoundReport): boolean =>
  value >= (min ?? -Infinity) && value <= (max ?? Infinity);

/** The figures out of their bounds, a phrase each. */
export const boundFailures = (bounds: readonly BoundReport[]): readonly Phrase[] =>
  bounds
    .filter((bound) => !isWithin(bound))
    .map(({ what, value, min, max }) =>
      phrase('failure.bound', { what, value, min: min ?? 0, max: max ?? phrase('failure.any') }),
    );

/** A run whose declared dataset was incomplete has not tested that size. */
export const outcomeFailures = (outcome: RunOutcome, expects: Expectations): readonly Phrase[] => [
  ...(outcome.size?.unfilled === undefined ? [] : [outcome.size.unfilled.phrase]),
  ...downtimeFailures(outcome, expects),
];

/** A downtime that was not measured, or that never ended, is below no bound. */
const downtimeFailures = (
  { availability: { downtime } }: RunOutcome,
  { downtimeMs }: Expectations,
): readonly Phrase[] =>
  downtimeMs?.max === undefined || (downtime.measured && downtime.value.recovery !== 'never')
    ? []
    : [phrase('failure.downtimeUnbounded', { downtime: described(downtime, downtimePhrase) })];

/** What can be expected of the end of a run beside its figures. */
export interface Ending {
  /** The processes that take writes. */
  readonly primaries: readonly string[];
  /** By process: whose replica it is, by that one's name if it has one. */
  readonly follows: ReadonlyMap<string, string | null>;
  readonly clients: readonly ClientReport[];
  /** What is wrong with the order of events; null: nothing. */
  readonly order: Phrase | null;
  /** How many lines were logged that an expectation is about. */
  logged(expected: LogExpectation): number;
}

/** What is otherwise than expected of the primary, its replicas, single clients, and logs. */
export const endingFailures = (
  { primaries, follows, clients, order, logged }: Ending,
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
      const client = clients.find((one) => one.name === name);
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

/** Whether an action that failed may have been kept from its end by another step: it got no error reply of a server. */
const isInterrupted = (action: StrikeReport, strikes: readonly StrikeReport[]): boolean =>
  action.phrase !== undefined && strikes.some((other) => other !== action && other.resolved !== null);

/** Entries without a target, and actions without an effect, a phrase each. */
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
            step.outcome === inWords(phrase('strike.noTarget'))
              ? phrase('failure.noTarget')
              : (step.phrase ?? step.outcome),
        }),
      ),
    // If the scenario sets bounds for refused actions, the figure is judged instead.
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
 * What a failed run did not test, a line each, for the head of the report. Empty if the failure is about something that
 * was tested.
 */
export const untestedOf = (
  report: Pick<RunReport, 'failures' | 'failurePhrases' | 'verdicts' | 'outcome'> & { readonly ledger?: Fates },
): readonly string[] => untestedPhrases(report).map((line) => inWords(line));

/** The same text in localisable form. */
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

/** The expected verdict of a check; null: the scenario does not name it, or does not judge it. */
export const expectedOf = (expected: Expectations['verdicts'], name: string): Verdict | null => {
  const wanted = expected[name];
  return wanted === undefined || wanted === 'any' ? null : wanted;
};

export const firedKinds = (strikes: readonly StrikeReport[]): Readonly<Record<string, number>> => {
  const fired: Record<string, number> = {};
  for (const { entry, resolved } of strikes) if (resolved !== null) fired[entry.do] = (fired[entry.do] ?? 0) + 1;
  return fired;
};

/** When the first fault took effect, in virtual ms; Infinity: there was none. Actions do not count. */
export const firstFaultMs = (strikes: readonly StrikeReport[]): number =>
  Math.min(
    Infinity,
    ...strikes.flatMap(({ entry, atMs, resolved }) =>
      atMs === null || resolved === null || findKind(entry.do)?.isFault !== true ? [] : [atMs],
    ),
  );
