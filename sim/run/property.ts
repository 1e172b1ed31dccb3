/**
 * A user's property: a function that judges the report of a finished run.
 *
 * Invariant: a property that throws, rejects or returns `false` fails the run, and the report keeps everything else.
 * Only `ScenarioError` and `ConfigError` pass through, because they mean that the test itself is invalid.
 */
import { said } from '../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { ConfigError, NO_CAUSE, ScenarioError } from '../../engine/index.ts';
import { AssertionRecorder, type Statements } from '../verify/assertionRecorder.ts';
import type { RunReport, VerdictReport } from '../model/report.ts';
import { formatValue } from '../base/schema/readField.ts';
import { phrase, renderMessage } from '../base/text/phrase.ts';
import { withoutAnsi } from '../base/text/withoutAnsi.ts';
import { isThenable } from '../world/client/synchronous.ts';

/** What a property returns: `true` or nothing if the run passes; `false` or a description of what is wrong if it fails. */
export type PropertyResult = string | boolean | null | undefined | void;

interface Properties<Result> {
  judge(report: RunReport, statements?: Statements): Result;
}

/**
 * A synchronous property that returns what is wrong with a run, or nothing if it passes. Campaigns (runs over many
 * seeds) also pass the assertions `always` and `sometimes`, which you may omit when you call the property directly.
 * `AnyProperty` also allows boolean and asynchronous results.
 */
export type Property = Properties<string | null | undefined>['judge'];

/**
 * Inspects the report of one run. The run fails if it throws, returns `false`, or returns a description of what is
 * wrong. It may be asynchronous.
 */
export type AnyProperty = (report: RunReport, statements: Statements) => PropertyResult | PromiseLike<PropertyResult>;

/** The invariant name under which property failures are reported. */
export const PROPERTY_CHECK = 'property';

/** The maximum length of a failure message, since an assertion error may contain a whole report. */
const MESSAGE_LENGTH_MAX = 2000;

/**
 * Returns the report with the property's failures added. If the property returns a promise, so does this function.
 * `describe` formats an error that the property throws.
 */
export function withProperty(
  property: ((report: RunReport, statements: Statements) => PropertyResult) | null,
  report: RunReport,
): RunReport;
export function withProperty(
  property: AnyProperty | null,
  report: RunReport,
  describe?: (error: unknown) => string,
): RunReport | PromiseLike<RunReport>;
export function withProperty(
  property: AnyProperty | null,
  report: RunReport,
  describe: (error: unknown) => string = thrownText,
): RunReport | PromiseLike<RunReport> {
  if (property === null) return report;
  const book = new AssertionRecorder({ now: report.virtualMs * MICROS_PER_MS, cause: () => NO_CAUSE });
  const returned = (value: unknown): RunReport => judged(report, book, returnedText(value));
  const thrown = (error: unknown): RunReport => {
    if (error instanceof ScenarioError || error instanceof ConfigError) throw error;
    return judged(report, book, describe(error));
  };
  let result: ReturnType<AnyProperty>;
  try {
    result = property(report, book);
  } catch (error) {
    return thrown(error);
  }
  return isThenable(result) ? result.then(returned, thrown) : returned(result);
}

/**
 * Returns an error's message on one line. It does not use `instanceof Error`, because test runners may create errors in
 * another JavaScript realm.
 */
export const thrownText = (error: unknown): string => {
  const { name = 'Error', message = error } = Object(error) as { readonly name?: unknown; readonly message?: unknown };
  const text = withoutAnsi(String(message)).replace(/\s+/g, ' ').trim().slice(0, MESSAGE_LENGTH_MAX);
  if (text === '') return String(name);
  return /^Error$|Assertion/.test(String(name)) ? text : `${String(name)}: ${text}`;
};

/** Converts a property's return value to a failure message, or to null if the property passed. */
const returnedText = (value: unknown): string | null => {
  if (value === undefined || value === null || value === true) return null;
  if (value === false) return 'returned false';
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  if (typeof value === 'object') {
    // `() => expect(…).toBe(…)` returns Chai's assertion object under Vitest.
    if ('__flags' in value) return null;
    if ('message' in value) return thrownText(value);
  }
  throw new ScenarioError(
    said`property: must return a boolean, a description of what is wrong, or nothing, not ${formatValue(value)}`,
  );
};

const judged = (report: RunReport, book: AssertionRecorder, wrong: string | null): RunReport => {
  const stated = book.results(report.verdicts.map(({ name }) => name));
  const failures = [
    ...stated
      .filter(({ verdict }) => verdict === 'violated')
      .map((result) => phrase('failure.violated', { check: result.name, detail: result.phrase ?? result.detail })),
    ...(wrong === null ? [] : [phrase('failure.property', { check: PROPERTY_CHECK, wrong })]),
  ];
  return {
    ...report,
    ok: report.ok && failures.length === 0,
    verdicts: [
      ...report.verdicts,
      ...stated.map(({ name, verdict, detail, phrase: wording, comparisons = 0, isSometimes }): VerdictReport => ({
        name,
        verdict,
        expected: null,
        detail,
        ...(wording === undefined ? {} : { phrase: wording }),
        comparisons,
        ...(isSometimes === undefined ? {} : { isSometimes }),
      })),
    ],
    failures: [...report.failures, ...failures.map((failure) => renderMessage(failure))],
    failurePhrases: [...(report.failurePhrases ?? report.failures), ...failures],
  };
};
