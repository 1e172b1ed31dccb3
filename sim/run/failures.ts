/**
 * Classifies a report's failures by subject: an invariant, a metric out of bounds, a plan step or a user's property.
 * The message code identifies the subject. Version 1 reports have only English text, which is parsed instead.
 */
import { type MetricName, RELEASED_METRIC_NAMES } from '../model/results/metricName.ts';
import { METRICS } from '../analysis/outcome/metrics.ts';
import { PROPERTY_CHECK } from './property.ts';
import { type Phrase, type Wording, phrase } from '../base/text/phrase.ts';
import { CHECKS } from '../verify/checkRows.ts';
import { isConsequence } from '../verify/evidence/failedVerdicts.ts';
import { findingsIn, partOf, plainFinding } from '../verify/evidence/findings.ts';
import type { RunReport } from '../model/report.ts';

export interface ClassifiedFailure {
  /** The failure's text, as it appears in the report. */
  readonly text: string;
  readonly kind: 'check' | 'figure' | 'entry' | 'property' | 'other';
  /**
   * What failed, depending on `kind`: the invariant's name, the metric's label, the plan step's kind or the property's
   * message. For the kind `other`, it is the whole text.
   */
  readonly about: string;
  /** For a metric failure, whether the value is below its bounds rather than above. */
  readonly isBelow?: boolean;
  /** For a metric failure, the name of the metric. */
  readonly figure?: MetricName;
  /** For a failure of kind `other`, the text as a message code with values. */
  readonly message?: Phrase;
}

type Failed = Pick<RunReport, 'failures' | 'failurePhrases' | 'verdicts'>;

export const failuresOf = (report: Failed): readonly ClassifiedFailure[] =>
  report.failures.map((text, index) => {
    const said = report.failurePhrases?.[index];
    return {
      text,
      ...(said === undefined
        ? subjectFromVersion1(report, text)
        : typeof said === 'string'
          ? other(text)
          : subjectFromPhrase(said, text)),
    };
  });

/**
 * Rewords a failure for display. A violated built-in invariant becomes one line per finding, describing what happened.
 * Other failures are unchanged, so that the author of a custom invariant can find its name in the output.
 */
export const plainFailure = (failure: Wording): readonly Wording[] => {
  if (typeof failure === 'string') return [failure];
  const [check, detail, verdict] = [partOf(failure, 'check'), partOf(failure, 'detail'), partOf(failure, 'verdict')];
  if (!CHECKS.some(({ name }) => name === check)) return [failure];
  if (failure.code === 'failure.unserved') return [phrase('failure.unlessIntended', { check, detail })];
  const isViolated =
    failure.code === 'failure.violated' || (typeof verdict !== 'string' && verdict.code === 'verdict.violated');
  if (!isViolated) return [failure];
  // Keep the original values, so that programs can still read the invariant and its verdict.
  return findingsIn(detail).map((finding) => {
    const values = { ...failure.values, detail: finding, sentence: plainFinding(finding) };
    return phrase('failure.plain', values);
  });
};

/** Returns a run's failures for display, omitting those that are only consequences of another failure. */
export const plainFailures = (report: Failed & Pick<RunReport, 'ledger'>): readonly Wording[] =>
  failuresOf(report).flatMap(({ kind, about, text }, index) =>
    kind === 'check' && isConsequence(report, about) ? [] : plainFailure(report.failurePhrases?.[index] ?? text),
  );

type Subject = Omit<ClassifiedFailure, 'text'>;

const other = (text: string): Subject => ({ kind: 'other', about: text });

/** Identifies a metric by its label. Stored reports may use the label of an earlier release. */
const metricSubject = (about: string, isBelow: boolean): Subject => {
  const figure =
    METRICS.find(({ what }) => what === about) ?? METRICS.find(({ name }) => RELEASED_METRIC_NAMES[name] === about);
  return { kind: 'figure', about, isBelow, ...(figure === undefined ? {} : { figure: figure.name }) };
};

const subjectFromPhrase = (message: Phrase, text: string): Subject => {
  const { code, values } = message;
  const value = (name: string): string => String(values[name]);
  switch (code) {
    case 'failure.unexpected':
    case 'failure.violated':
    case 'failure.unserved':
      return { kind: 'check', about: value('check') };
    case 'failure.bound':
      return metricSubject(value('what'), Number(values['value']) < Number(values['min']));
    case 'failure.notExercised':
    case 'failure.refused':
    case 'failure.interrupted':
    case 'failure.notDone':
      return { kind: 'entry', about: value('entry') };
    case 'failure.noFailover':
      return { kind: 'entry', about: 'kill' };
    case 'failure.property':
      return { kind: 'property', about: value('wrong') };
    default:
      return { ...other(text), message };
  }
};

const subjectFromVersion1 = ({ verdicts }: Failed, text: string): Subject => {
  const check = verdicts.find(({ name, verdict }) => text.startsWith(`${name}: ${verdict}`));
  if (check !== undefined) return { kind: 'check', about: check.name };
  if (text.startsWith(`${PROPERTY_CHECK}: `)) return { kind: 'property', about: text.slice(PROPERTY_CHECK.length + 2) };
  const [, figure, value, min] = /^([^:]+): (\d+), expected (\d+) to /.exec(text) ?? [];
  if (figure !== undefined) return metricSubject(figure, Number(value) < Number(min));
  const entry = /^plan entry '([^']+)'/.exec(text)?.[1];
  return entry === undefined ? other(text) : { kind: 'entry', about: entry };
};
