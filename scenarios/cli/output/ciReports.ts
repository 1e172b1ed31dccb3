/**
 * What continuous integration reads: a JUnit file, with a suite for each scenario and a case for each way of failing,
 * and annotations of GitHub Actions.
 *
 * Source: "Workflow commands for GitHub Actions" (escaping of messages and properties).
 */
import builderOf, { type Builder } from 'junit-report-builder';
import { described, downtimePhrase, extentPhrase } from '../../../sim/text/wording.ts';
import { inWords, phrase } from '../../../sim/text/phrase.ts';
import type { Printed } from '../check/checkText.ts';
import type { ExploreReport } from '../explore/exploreReport.ts';

/** The package's module is a builder itself; its types say that it had one as `default`. */
const module = builderOf as unknown as Builder;

/** The text of a JUnit file. A search that found nothing is one case that passed. */
export const junitText = (results: readonly ExploreReport[]): string => {
  const builder = module.newBuilder();
  for (const { scenario, runs, failed, neverTrue = [] } of results) {
    const suite = builder.testSuite().name(scenario);
    for (const name of neverTrue)
      suite
        .testCase()
        .className(scenario)
        .name(`sometimes: ${name}`)
        .failure(`never true in ${runs} runs`, 'sometimes');
    if (failed.length + neverTrue.length === 0)
      suite.testCase().className(scenario).name(`no failures in ${runs} runs`);
    for (const { check, cause, detail, seed, replay, shrunk, entries } of failed) {
      suite
        .testCase()
        .className(scenario)
        .name(`${check}: ${cause}`)
        .failure(
          [
            `seed ${seed}: ${detail}`,
            `plan with ${entries} steps${shrunk === null ? '' : ' (shrunk)'}`,
            `reproduce: ${replay}`,
          ].join('\n'),
          check,
        );
    }
  }
  return builder.build();
};

/** The JUnit file of a check: a case for the requirements, and one for each fault. What was not run is skipped. */
export const checkJunitText = ({
  report: {
    topology,
    outcome: { summary },
    faults,
    leftOut = [],
    unserved,
  },
  required,
  show,
}: Printed): string => {
  const builder = module.newBuilder();
  const suite = builder.testSuite().name(topology);
  const add = (name: string): ReturnType<typeof suite.testCase> => suite.testCase().className(topology).name(name);
  const whole = add(required === null ? 'summary' : 'requirements').standardOutput(
    summary.map(({ text }) => text).join('\n'),
  );
  if (required?.ok === false)
    whole.failure([required.line, ...required.reasons.map(({ text }) => text)].join('\n'), 'requirement');
  else if (unserved !== undefined) whole.failure(unserved, 'unserved');
  for (const {
    cell,
    seed,
    outcome: { data, downtime },
    problems,
  } of faults) {
    const lines = [
      inWords(phrase('summary.data', { loss: described(data, extentPhrase) })),
      inWords(phrase('summary.downtime', { downtime: described(downtime, downtimePhrase) })),
      ...problems,
      `reproduce: ${show(cell)} --seed ${seed}`,
    ].join('\n');
    if (problems.length > 0 || required?.broken.includes(cell) === true)
      add(cell).failure(lines, problems.length > 0 ? 'invariant' : 'requirement');
    else add(cell).standardOutput(lines);
  }
  for (const cell of leftOut) add(cell).skipped();
  return builder.build();
};

/** One line for each way of failing, and for what should have been true in some run. */
export const githubLines = (results: readonly ExploreReport[]): readonly string[] =>
  results.flatMap(({ scenario, runs: all, failed, neverTrue = [] }) => [
    ...neverTrue.map(
      (name) =>
        `::error title=${escapeProperty(`${scenario}: ${name}`)}::${escapeMessage(`never true in ${all} runs`)}`,
    ),
    ...failed.map(
      ({ check, detail, seed, runs, replay }) =>
        `::error title=${escapeProperty(`${scenario}: ${check}`)}::${escapeMessage(
          `seed ${seed}: ${detail} (${runs} ${runs === 1 ? 'run' : 'runs'})\nreproduce: ${replay}`,
        )}`,
    ),
  ]);

const escapeMessage = (text: string): string =>
  text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');

const escapeProperty = (text: string): string => escapeMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
