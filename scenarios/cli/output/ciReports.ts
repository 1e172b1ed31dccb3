/**
 * CI output for `explore`: GitHub Actions annotations, and a JUnit file with a suite for each scenario and a test case
 * for each kind of failure.
 *
 * Source: "Workflow commands for GitHub Actions" (escaping of messages and properties).
 */
import builderOf, { type Builder, type TestCase } from 'junit-report-builder';
import type { ExploreReport, FailedRow } from '../documents/exploreDocument.ts';

/** The JUnit package exports the builder directly, although its types declare it as a `default` property. */
const module = builderOf as unknown as Builder;

/** An empty JUnit document. */
export const junitBuilder = (): Builder => module.newBuilder();

/** Joins lines for a CDATA section. Breaks up every `]]>`, because the builder escapes only the first. */
const junitBody = (lines: readonly string[]): string => lines.join('\n').replaceAll(']]>', ']] >');

/**
 * Marks a test case as failed. Sets both the message (the first line) and the body, as CI systems may show only one.
 */
export const failWith = (testCase: TestCase, type: string, lines: readonly string[]): TestCase =>
  testCase.failure(lines[0]?.split('\n', 1)[0], type).stacktrace(junitBody(lines));

/** Adds text to a case without failing it. */
export const withOutput = (testCase: TestCase, lines: readonly string[]): TestCase =>
  testCase.standardOutput(junitBody(lines));

const comparisonLines = (comparison: FailedRow['comparison']): readonly string[] =>
  comparison === undefined ? [] : [`${comparison.result}: ${comparison.reason}`];

/** Renders search reports as JUnit XML. A search without failures becomes one passing test case. */
export const junitText = (results: readonly ExploreReport[]): string => {
  const builder = junitBuilder();
  for (const { scenario, runs, failed, neverTrue = [], alreadyInBase = [] } of results) {
    const suite = builder.testSuite().name(scenario);
    const add = (name: string): TestCase => suite.testCase().className(scenario).name(name);
    for (const name of neverTrue) failWith(add(`sometimes: ${name}`), 'sometimes', [`never true in ${runs} runs`]);
    if (failed.length + neverTrue.length === 0)
      add(`no ${alreadyInBase.length > 0 ? 'new ' : ''}failures in ${runs} runs`);
    for (const { check, cause, detail } of alreadyInBase)
      withOutput(add(`already in the base: ${check}: ${cause}`), [detail]).skipped();
    for (const { check, cause, detail, seed, replay, shrunk, entries, comparison } of failed) {
      failWith(add(`${comparison === undefined ? '' : `${comparison.result}: `}${check}: ${cause}`), check, [
        `seed ${seed}: ${detail}`,
        ...comparisonLines(comparison),
        `plan with ${entries} steps${shrunk === null ? '' : ' (shrunk)'}`,
        `reproduce: ${replay}`,
      ]);
    }
  }
  return builder.build();
};

/** Returns a GitHub annotation for each kind of failure, and for each `sometimes` assertion that was never true. */
export const githubLines = (results: readonly ExploreReport[]): readonly string[] =>
  results.flatMap(({ scenario, runs: all, failed, neverTrue = [] }) => [
    ...neverTrue.map((name) => annotation('error', { title: `${scenario}: ${name}` }, `never true in ${all} runs`)),
    ...failed.map(({ check, detail, seed, runs, replay, comparison }) =>
      annotation(
        'error',
        { title: `${scenario}: ${check}` },
        [
          `seed ${seed}: ${detail} (${runs} ${runs === 1 ? 'run' : 'runs'})`,
          ...comparisonLines(comparison),
          `reproduce: ${replay}`,
        ].join('\n'),
      ),
    ),
  ]);

/** Formats a one-line GitHub Actions workflow command that creates an annotation. */
export const annotation = (
  level: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string>>,
  message: string,
): string => {
  const pairs = Object.entries(properties).map(([name, value]) => `${name}=${escapeProperty(value)}`);
  return `::${level} ${pairs.join(',')}::${escapeMessage(message)}`;
};

const escapeMessage = (text: string): string =>
  text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');

const escapeProperty = (text: string): string => escapeMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
