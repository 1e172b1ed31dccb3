/** Writes the report of `faultline sweep` for people, and as JUnit XML. */
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { escapeControls } from '../../node/io/language.ts';
import { outageLines } from '../../node/sweep/outageTable.ts';
import { notJudged, notTried, remarkLines } from '../../node/sweep/remarks.ts';
import { counted, listText } from '../../node/sweep/sweepText.ts';
import type { SweepFailure, SweepReport } from '../documents/sweepDocument.ts';
import { failWith, junitBuilder, withOutput } from '../output/ciReports.ts';
import { entryLine } from './acceptFile.ts';

const LABEL_WIDTH = 11;
const NAMES_SHOWN = 12;

/** What a user can do about each verdict, beyond fixing the service. */
const HINTS: Readonly<Partial<Record<SweepFailure['verdict'], string>>> = {
  twice: 'If Redis is only a cache here, pass --optional. Otherwise stop the retry, or make the write safe to repeat.',
  unwritten: 'If Redis is only a cache here, pass --optional. Otherwise fail the request when its write fails.',
  slow: '--within sets the limit while Redis is down or frozen. Under the other faults, it can only raise it.',
  unrecovered: 'If the service only needs longer, as behind a circuit breaker, raise --recover.',
};

/** Time cures none of these errors. */
const LASTING_HINTS: Readonly<Record<string, string>> = {
  READONLY: 'The client has kept its connection to the former primary. Close its connections when it gets READONLY.',
  NOSCRIPT: 'The servers have lost the script. Send its source again when EVALSHA gets NOSCRIPT.',
  NOGROUP: 'The servers have lost the consumer group. Create it again when a command gets NOGROUP.',
};

const hintFor = ({ verdict, message }: SweepFailure): string | undefined =>
  Object.entries(LASTING_HINTS).find(([code]) => message.includes(`got ${code} `))?.[1] ?? HINTS[verdict];

const rows = (label: string, texts: readonly string[]): readonly string[] =>
  texts.map((text, index) => `${(index === 0 ? `${label}:` : '').padEnd(LABEL_WIDTH)} ${text}`);

const namesText = (names: readonly string[]): string =>
  names.length > NAMES_SHOWN
    ? `${names.slice(0, NAMES_SHOWN).join('; ')}; and ${names.length - NAMES_SHOWN} more`
    : names.join('; ');

const failureLines = (failure: SweepFailure, request: string): readonly string[] => {
  const { faults, story, answer, recording, whyUnsaved, verdict } = failure;
  const [[first = '', ...others], hint] = [faults, hintFor(failure)];
  return [
    ...rows('Fault', [first, ...story]),
    ...rows('Request', answer.length === 0 ? [] : [request]),
    ...rows('Answer', answer),
    ...rows('Commands', failure.commands.length === 0 && answer.length > 0 ? ['none reached Redis'] : failure.commands),
    ...rows('Afterwards', verdict === 'unrecovered' ? failure.laterCommands : []),
    ...rows('Log', failure.log),
    ...rows('Also with', others.length === 0 ? [] : [namesText(others)]),
    ...rows('Repeat', [`add --only ${quoteArgument(first)}`]),
    ...rows('Recording', [
      recording === null
        ? `not saved${whyUnsaved === undefined ? '' : `, since ${whyUnsaved}`}`
        : `${FAULTLINE} view ${quoteArgument(recording)}`,
    ]),
    ...rows('To accept', failure.isSteady ? failure.accept.map(entryLine) : []),
    ...(hint === undefined ? [] : [hint]),
  ];
};

const staleLines = (entry: SweepReport['stale'][number]): readonly string[] => [
  `An entry of --accept matches no failure: ${entryLine(entry).slice(2)}`,
  entry.isTried
    ? '  The service no longer fails in this way. If the bug is fixed, remove the entry.'
    : '  The sweep has tried no such fault. Check the entry.',
];

const headingOf = ({ message, isSteady }: SweepFailure): string =>
  isSteady ? `${message}.` : `Unsteady, in one of two rounds: ${message}.`;

const verdictLine = ({ ok, faults, failures, stale, accepted }: SweepReport): string => {
  const count = (wanted: string): number => faults.filter(({ result }) => result === wanted).length;
  const [tried, ways] = [
    counted(faults.length - count('untried'), 'fault'),
    failures.filter(({ isSteady }) => isSteady),
  ];
  const problems = [
    ...(ways.length === 0
      ? []
      : [`the service fails with ${count('failed')} of ${tried}, in ${counted(ways.length, 'way')}`]),
    ...(stale.length === 0 ? [] : [`--accept has ${stale.length} stale ${stale.length === 1 ? 'entry' : 'entries'}`]),
  ];
  const unsteady = failures.length - ways.length;
  return [
    ok ? `PASSED with ${tried}.` : `FAILED: ${listText(problems, 'and')}.`,
    ...(unsteady === 0 ? [] : [`${counted(unsteady, 'unsteady failure')} did not repeat.`]),
    ...(accepted.length === 0 ? [] : [`Accepted: ${accepted.join('; ').replace(/\.?$/, '.')}`]),
  ].join(' ');
};

/** The table shows the same for the outages. */
const allowedLines = ({ faults, outages }: SweepReport): readonly string[] => {
  const failed = faults.filter(
    ({ name, result, answer }) =>
      result === 'passed' && answer?.got === 'error' && outages.every((row) => row.name !== name),
  );
  return [...Map.groupBy(failed, ({ answer }) => answer?.status)].map(
    ([status, same]) =>
      `The request failed with ${status}, which is allowed, under: ${namesText(same.map(({ name }) => name))}.`,
  );
};

const remarksOf = (report: SweepReport): readonly string[] =>
  remarkLines([...report.notTried.map(notTried), ...report.notJudged.map(notJudged)]);

export const sweepReportText = (report: SweepReport): string => {
  const { outages, failures, request, stale, advice } = report;
  const paragraphs = [
    outageLines(outages),
    allowedLines(report),
    ...failures.map((failure, index) => {
      const mark = `${index + 1}. `;
      return [
        mark + headingOf(failure),
        ...failureLines(failure, request).map((line) => ' '.repeat(mark.length) + line),
      ];
    }),
    advice,
    failures.some(({ isSteady }) => isSteady)
      ? ['To keep a known failure, put its entries in a file with the reason, and pass --accept FILE.']
      : [],
    stale.flatMap(staleLines),
    [...remarksOf(report), verdictLine(report)],
  ];
  return escapeControls(paragraphs.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n'));
};

/** Each fault is a test case, and so is each stale entry. */
export const sweepJunitText = (report: SweepReport): string => {
  const [builder, request] = [junitBuilder(), escapeControls(report.request)];
  const suite = builder.testSuite().name(`faultline sweep: ${request}`);
  const add = (name: string): ReturnType<typeof suite.testCase> =>
    suite.testCase().className(request).name(escapeControls(name));
  for (const { name, result, verdicts } of report.faults) {
    const own = report.failures.filter(({ faults }) => faults.includes(name));
    const lines = own
      .flatMap((one) => [
        headingOf(one),
        ...failureLines(one, request),
        ...(one.verdict === 'slow' ? report.advice : []),
      ])
      .map(escapeControls);
    if (result === 'failed') failWith(add(name), verdicts.join(', '), lines);
    else if (result === 'untried') withOutput(add(name), remarksOf(report).map(escapeControls)).skipped();
    else if (result === 'passed') add(name);
    else withOutput(add(name), result === 'accepted' ? [`Accepted: ${verdicts.join(', ')}`] : lines);
  }
  for (const entry of report.stale)
    failWith(add(`stale: ${entry.reason}`), 'stale', staleLines(entry).map(escapeControls));
  return builder.build();
};
