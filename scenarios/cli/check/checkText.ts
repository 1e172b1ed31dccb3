/** What `faultline check` prints: the summary, a row for each fault, the findings, and the rows that fixes changed. */
import { compareSeverity, downtimeSeverity, lossSeverity } from '../../../sim/outcome/severity.ts';
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import { gistOf } from '../../check/checkOutcome.ts';
import type { Finding } from '../../check/findings/finding.ts';
import {
  NOTHING,
  SHOWN_VERDICTS,
  downtimeLabel,
  lossLabel,
  redundancyLabel,
  shownVerdict,
  verdictLabel,
} from '../../check/rowLabels.ts';
import type { CheckReport, CheckRow } from '../../check/table.ts';
import { inTheirWords, say, worded } from '../../node/io/language.ts';
import { type Colours, type Style, indent, plural, table, toned, wrap } from '../output/tables.ts';
import { PER_CENT } from '../../../engine/core/units.ts';

export interface Printed extends DeploymentCheck {
  /** The files that `--fix` wrote. */
  readonly written: readonly string[];
  /** The command that shows one run of a fault, without its seed. */
  readonly show: (cell: string) => string;
}

export const checkJson = ({ report, findings, fixed, written, required, ok, show }: Printed): string => {
  const faults = report.faults.map((row) => ({ ...row, replay: `${show(row.cell)} --seed ${row.seed}` }));
  const gist = report.unserved === undefined ? gistOf(report.outcome) : [];
  return JSON.stringify(
    {
      ...report,
      gist,
      faults,
      findings,
      required,
      ...(fixed === null ? {} : { fixed: { report: fixed.report, written } }),
      ok,
    },
    null,
    2,
  );
};

export const verdictText = (colours: Colours, row: Pick<CheckRow, 'verdict' | 'outcome'>): string => {
  const verdict = shownVerdict(row);
  const paint = {
    'serves on': colours.green,
    recovers: colours.cyan,
    'not measured': colours.yellow,
    'needs a hand': colours.yellow,
    'loses data': colours.red,
  };
  return paint[verdict](worded(verdictLabel(verdict)));
};

export const lossText = ({ outcome }: Pick<CheckRow, 'outcome'>): string => worded(lossLabel(outcome.data));
export const downtimeText = ({ outcome }: Pick<CheckRow, 'outcome'>): string => worded(downtimeLabel(outcome.downtime));

/** `quiet`: only what qualifies the result, and the verdict lines. */
export const checkText = (style: Style, result: Printed, quiet: boolean): string => {
  const { report, findings, fixed, written, show } = result;
  const { faults } = report;
  const singles = faults.filter(({ kinds }) => kinds.length === 1);
  const pairs = faults.filter(({ kinds }) => kinds.length > 1);
  const details = quiet
    ? []
    : [
        assumptions(style, report),
        singles.length === 0
          ? ''
          : section(style, say`Single faults, ${plural(report.seeds.singles, 'seed')} each`, singles),
        pairs.length === 0
          ? ''
          : section(style, say`Pairs of faults, ${plural(report.seeds.pairs, 'seed')} each`, pairs),
        faults.length === 0 ? '' : legend(style, report),
        worst(style, faults, show),
        notRunText(style, report),
        findings.length === 0 ? '' : findingsText(style, findings),
        fixed === null ? '' : fixedText(style, report, fixed.report, written),
      ];
  return [head(style, report, quiet), ...details, lastLines(style, result)]
    .filter((part) => part !== '')
    .join(quiet ? '\n' : '\n\n');
};

const head = (style: Style, { topology, outcome: { summary }, unserved }: CheckReport, quiet: boolean): string =>
  [
    ...(quiet ? [] : [style.colours.bold(topology)]),
    ...summary
      .filter(({ topic }) => !quiet || unserved !== undefined || topic === 'coverage' || topic === 'omissions')
      .map(({ tone, phrase }) => toned(style, tone, wrap(style, worded(phrase), 2))),
  ].join('\n');

const assumptions = (style: Style, { warnings, notes, phrases = {} }: CheckReport): string =>
  [
    ...warnings.map((warning) => indent(wrap(style, `! ${inTheirWords(warning, phrases)}`, 2))),
    ...notes.map((note) => indent(style.colours.dim(wrap(style, `- ${inTheirWords(note, phrases)}`, 2)))),
  ].join('\n');

const NAMED_MAX = 5;

const notRunText = (style: Style, { leftOut = [] }: CheckReport): string =>
  leftOut.length === 0
    ? ''
    : style.colours.yellow(
        wrap(
          style,
          say`NOT RUN (out of time): ${plural(leftOut.length, 'fault')}, starting with ${leftOut.slice(0, NAMED_MAX).join(', ')}; increase --budget, or select faults with --only`,
        ),
      );

const lastLines = (style: Style, { report: { faults }, findings, required }: Printed): string =>
  [
    ...(faults.length === 0 ? [] : [counts(faults)]),
    ...(findings.length === 0
      ? []
      : [`${plural(findings.length, 'finding')}: ${findings.map(({ id }) => id).join(', ')}`]),
    ...(required === null
      ? []
      : [
          toned(style, required.ok ? 'good' : 'bad', worded(required.phrase)),
          ...required.reasons.map(({ phrase }) => indent(wrap(style, worded(phrase), 2))),
        ]),
    ...faults.flatMap((row) =>
      row.problems.map((problem, index) => say`PROBLEM  ${row.cell}: ${worded(row.problemPhrases?.[index], problem)}`),
    ),
  ].join('\n');

const counts = (rows: readonly CheckRow[]): string =>
  `${plural(rows.length, 'fault')}: ${SHOWN_VERDICTS.flatMap((verdict) => {
    const count = rows.filter((row) => shownVerdict(row) === verdict).length;
    return count === 0 && verdict === 'not measured' ? [] : [`${worded(verdictLabel(verdict))} ${count}`];
  }).join(', ')}`;

/** Fewer uneventful rows than this are shown one by one. */
const FOLDED_MIN = 4;

const section = (style: Style, title: string, rows: readonly CheckRow[]): string => {
  const { colours } = style;
  const uneventful = rows.filter(isUneventful);
  const folded = uneventful.length < FOLDED_MIN ? [] : uneventful;
  const hasApps = rows.some(({ app }) => app !== undefined);
  const body = rows
    .filter((row) => !folded.includes(row))
    .map((row) => [
      row.component,
      faultText(row.fault),
      verdictText(colours, row),
      `${row.recovered}/${row.runs}`,
      lossText(row),
      downtimeText(row),
      worded(redundancyLabel(row.outcome.redundancy)),
      ...(hasApps ? appTexts(row) : []),
      String(row.seed),
    ]);
  const [first] = folded;
  if (first !== undefined)
    body.push([
      say`${folded.length} others`,
      faultsOf(folded),
      verdictText(colours, first),
      '',
      NOTHING,
      NOTHING,
      '',
      ...(hasApps ? [NOTHING, NOTHING, NOTHING] : []),
      '',
    ]);
  return `${colours.bold(title)}\n${table(
    style,
    [
      'component',
      'fault',
      'verdict',
      'recovered',
      'data loss',
      'downtime',
      'in sync',
      ...(hasApps ? ['app: downtime', 'app: lost', 'app: duplicates'] : []),
      'seed',
    ],
    body,
  )}`;
};

const appTexts = ({ app }: Pick<CheckRow, 'app'>): readonly string[] => {
  if (app === undefined) return ['', '', ''];
  const { downtime, lostShare, executedTwice } = app;
  return [
    worded(downtimeLabel(downtime)),
    lostShare.max === 0 ? NOTHING : say`${(lostShare.max * PER_CENT).toFixed(2)} %`,
    executedTwice.max === 0 ? NOTHING : String(executedTwice.max),
  ];
};

/** A fault of links, or a pair, that clients do not notice and that leaves no replica behind. */
const isUneventful = (row: CheckRow): boolean => {
  const {
    kinds,
    readOutageMs,
    app,
    outcome: { redundancy },
  } = row;
  return (
    shownVerdict(row) === 'serves on' &&
    downtimeLabel(row.outcome.downtime) === NOTHING &&
    readOutageMs.max === 0 &&
    (app?.executedTwice.max ?? 0) === 0 &&
    (kinds.length > 1 || (kinds.includes('links') && redundancy.measured && redundancy.value.state !== 'degraded'))
  );
};

const faultsOf = (rows: readonly CheckRow[]): string => {
  const faults = [...new Set(rows.map(({ fault }) => fault))];
  return faults.length === 1 ? faultText(faults[0] ?? '') : say`various`;
};

/** `kill`, or `kill + power` of a pair. */
const faultText = (fault: string): string =>
  fault
    .split(' + ')
    .map((one) => worded(undefined, one))
    .join(' + ');

const legend = (style: Style, { faults }: CheckReport): string =>
  indent(
    wrap(
      style,
      [
        say`Each column shows its worst run. recovered: runs in which writes continued or recovered during the fault. downtime: time during which writes failed or were later discarded. in sync: time until all replicas are in sync again. seed: the seed of the worst run.`,
        say`available: no write got an error reply, and writes never failed for more than a second.`,
        ...(faults.every(({ app }) => app === undefined)
          ? []
          : [
              say`app: the downtime of the most affected instance, the percentage of its acknowledged writes that were lost in this run, and the commands that were executed twice because its client library retried them.`,
            ]),
      ].join(' '),
    ),
  );

/** The commands that show the worst of each verdict. */
const worst = (style: Style, rows: readonly CheckRow[], show: (cell: string) => string): string => {
  const shown = (['loses data', 'needs a hand', 'not measured'] as const).flatMap((verdict) =>
    rows
      .filter((row) => shownVerdict(row) === verdict)
      .sort(byHarm)
      .slice(0, 1),
  );
  if (shown.length === 0) return '';
  return [
    style.colours.bold(say`Details of the worst run`),
    ...shown.map(({ cell, seed }) => `  ${show(cell)} --seed ${seed}`),
  ].join('\n');
};

const byHarm = ({ outcome: left }: CheckRow, { outcome: right }: CheckRow): number =>
  compareSeverity(lossSeverity(right.data), lossSeverity(left.data)) ||
  compareSeverity(downtimeSeverity(right.downtime), downtimeSeverity(left.downtime));

const findingsText = (style: Style, findings: readonly Finding[]): string => {
  const { colours } = style;
  const paragraphs = findings.map((finding) => {
    const { id, says, where, afterMends, proof, mend, phrases = {} } = finding;
    const words = (line: string): string => inTheirWords(line, phrases);
    const edits =
      mend?.verified === true
        ? mend.edits.map(({ file, line, text, indent: columns = 0 }) => ({
            place: `${file}:${line}:`,
            text: ' '.repeat(columns) + text,
          }))
        : [];
    const width = Math.max(0, ...edits.map(({ place }) => place.length));
    return [
      `  ${colours.bold(id)}${afterMends === true ? colours.dim(`  ${say`appears after the other fixes`}`) : ''}`,
      ...[
        words(says),
        say`Location: ${where.join('; ')}`,
        say`Evidence: ${words(proof.failure)}, seed ${proof.seed}: ${words(proof.evidence)} (${proof.bad} of ${proof.runs} {4|run|runs})`,
        fixText(finding, words),
      ].map((line) => indent(indent(wrap(style, line, 2)))),
      ...edits.map(({ place, text }) => colours.green(`      ${place.padEnd(width)} ${text}`)),
    ].join('\n');
  });
  return [colours.bold(say`Findings (each reproduced in a run)`), ...paragraphs].join('\n');
};

const fixText = ({ mend, advice }: Finding, words: (line: string) => string): string => {
  if (mend !== null) {
    return mend.verified
      ? say`Fix: ${words(mend.change)}. Result: ${words(mend.evidence)}`
      : say`Attempted fix (not effective): ${words(mend.change)}. Result: ${words(mend.evidence)}`;
  }
  return advice === undefined
    ? say`Fix: none verified for these files`
    : say`Fix: none verified for these files. Suggestion: ${words(advice)}`;
};

/**
 * Both tables side by side: only rows that changed, and those that are new; of pairs, which are many, only how many.
 */
const fixedText = (style: Style, before: CheckReport, report: CheckReport, written: readonly string[]): string => {
  const { colours } = style;
  const words = (row: CheckRow | undefined): readonly string[] =>
    row === undefined ? [NOTHING, '', ''] : [verdictText(colours, row), lossText(row), downtimeText(row)];
  const oldOf = ({ cell }: CheckRow): CheckRow | undefined => before.faults.find((row) => row.cell === cell);
  const rows = report.faults.flatMap((after) =>
    after.kinds.length > 1 || words(oldOf(after)).join() === words(after).join()
      ? []
      : [[after.cell, ...words(oldOf(after)), '->', ...words(after)]],
  );
  const rank = (row: CheckRow): number => SHOWN_VERDICTS.indexOf(shownVerdict(row));
  const moved = (sign: number): readonly CheckRow[] =>
    report.faults.filter((after) => after.kinds.length > 1 && (rank(after) - rank(oldOf(after) ?? after)) * sign > 0);
  const [worse] = moved(1);
  const pairs = say`fault pairs: ${moved(-1).length} improved, ${moved(1).length} got worse`;
  return [
    colours.bold(say`Fixed: ${written.join(', ')}`),
    ...report.outcome.summary
      .filter(({ topic }) => topic === 'coverage')
      .map(({ phrase }) => indent(colours.yellow(wrap(style, worded(phrase))))),
    rows.length === 0
      ? indent(say`no results changed`)
      : table(style, ['fault', 'before', 'data loss', 'downtime', '', 'after', 'data loss', 'downtime'], rows),
    ...(report.seeds.pairs === 0
      ? []
      : [
          indent(
            worse === undefined
              ? pairs
              : say`${pairs}, for example ${worse.cell}: ${worded(verdictLabel(shownVerdict(worse)))}`,
          ),
        ]),
    indent(say`before  ${counts(before.faults)}`),
    indent(say`after   ${counts(report.faults)}`),
  ].join('\n');
};
