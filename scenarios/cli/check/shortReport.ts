/**
 * The default report of `faultline check`: the outcome, a short table of faults, the findings with their locations,
 * cautions about deploying the fixes, the assumptions, and the commands to run next.
 */
import { isRoutine } from '../../../sim/inputs/importers/warnings.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { unmodelledPhrases } from '../../../sim/model/results/outcomeText.ts';
import { type Finding, inReadingOrder } from '../../check/findings/finding.ts';
import { cautionText, decisionText, instructionText, isUsable } from '../../check/findings/fixText.ts';
import { rankedRows } from '../../check/summary/harms.ts';
import { type CheckReport, shownNameOf } from '../../check/table.ts';
import { localize, localizeLine, translate } from '../../node/io/language.ts';
import { type Style, indent, toned, wrap } from '../../node/io/tables.ts';
import type { PrintableCheck } from '../ci/printableCheck.ts';
import { faultsText } from './faultsText.ts';
import { locationsText, severityText } from './findingsText.ts';
import { shortTable } from './shortTable.ts';

const WIDTH = 100;
/**
 * The target length of the report, in lines. If the report is longer, findings are shortened to one paragraph each,
 * starting with the last.
 */
const LINES_MAX = 40;
/**
 * The maximum number of warnings shown; the rest are counted. A warning that a part of the deployment is not simulated
 * is always shown.
 */
const WARNINGS_MAX = 3;
const LOCATIONS_MAX = 4;

/**
 * Returns the sections of the default report. `more` holds extra sections, such as the requirements, which do not count
 * towards `LINES_MAX`.
 */
export const shortReport = (given: Style, result: PrintableCheck, more: readonly string[]): readonly string[] => {
  const style = { ...given, width: Math.min(given.width, WIDTH) };
  const { report, findings, opening, topology } = result;
  const hasApps = report.faults.some(({ app }) => app !== undefined);
  const before = [
    opening
      .filter(({ topic }) => topic !== 'loss' && topic !== 'downtime')
      .map(({ tone, phrase }) => toned(style, tone, wrap(style, localize(phrase), 2)))
      .join('\n'),
    ...(hasApps ? faultsText(given, report, false) : [shortTable(style, report, topology)]),
  ];
  const notes = [...cautionLines(style, findings), ...warningLines(style, report)].join('\n');
  const ordered = inReadingOrder(findings);
  const partsWith = (count: number): readonly string[] =>
    [
      ...before,
      ordered.map((finding, index) => findingText(style, finding, result, index < count)).join('\n'),
      notes,
    ].filter((part) => part !== '');
  const commands = nextLines(style, result);
  const status =
    result.isGated || opening[0]?.tone !== 'bad'
      ? []
      : [style.colours.dim(translate`The exit status is 0, since neither --require nor --fail-on was given.`)];
  // Candidate layouts, from longest to shortest. The first that fits is used.
  const forms = [
    ...ordered.map((_, index) => [partsWith(ordered.length - index), [...status, ...commands]] as const),
    [partsWith(0), [...status, ...commands]] as const,
    [partsWith(0), commands] as const,
  ];
  const [parts = [], last = []] =
    forms.find(([some, end]) => [...some, end.join('\n')].join('\n\n').split('\n').length <= LINES_MAX) ??
    forms.at(-1) ??
    [];
  return [...parts, ...more, last.join('\n')];
};

const findingText = (
  style: Style,
  finding: Finding,
  { locate, findings }: PrintableCheck,
  isWhole: boolean,
): string => {
  const { id, says, severity = 'medium', isAdvisory, mend, phrases = {} } = finding;
  const label = `${severityText(style.colours, severity)}${isAdvisory === true ? ` ${translate`(advisory)`}` : ''}`;
  const places = locationsText(locate(finding), LOCATIONS_MAX);
  const reason = finding.first === undefined ? decisionText(finding) : null;
  const same = inReadingOrder(findings).find((other) => mend !== null && other.mend?.change === mend.change) ?? finding;
  const own = [localize(instructionText(finding)), ...(reason === null ? [] : [localize(reason)])].join(' ');
  const fix = same === finding ? own : translate`the same as for ${same.id}`;
  const title = isUsable(mend)
    ? translate`fix: ${fix}`
    : mend !== null
      ? translate`tried: ${fix}`
      : translate`suggestion: ${fix}`;
  const problem = `${label}: ${localizeLine(says, phrases)} ${style.colours.bold(`[${id}]`)}`;
  if (!isWhole) return wrap(style, `${problem} --> ${places}; ${title}`, 2);
  return [
    wrap(style, problem, 2),
    indent(style.colours.dim(wrap(style, `--> ${places}`, 4))),
    indent(wrap(style, title, 2)),
  ].join('\n');
};

const cautionLines = (style: Style, findings: readonly Finding[]): readonly string[] => {
  const usable = findings.filter(({ mend }) => isUsable(mend));
  const cautions = usable.flatMap(({ id, mend }) => {
    const caution = cautionText(mend?.rollout);
    return caution === null ? [] : [{ id, text: localize(caution) }];
  });
  return groupBy(cautions, ({ text }) => text).map((same) => {
    const ids = same.map(({ id }) => id);
    const others = usable.map(({ id }) => id).filter((id) => !ids.includes(id));
    const which =
      ids.length > 1 && others.length === 0
        ? translate`all of these fixes`
        : ids.length > 2 && others.length === 1
          ? translate`all fixes but ${others.join()}`
          : ids.join(', ');
    return style.colours.yellow(wrap(style, translate`CAUTION for ${which}: ${same[0].text}`, 2));
  });
};

const warningLines = (style: Style, { warnings, outcome: { scope }, phrases = {} }: CheckReport): readonly string[] => {
  const omissions = scope.omissions.map(({ text }) => text);
  const others = warnings.filter((warning) => !omissions.includes(warning));
  const shown = others
    .filter((text) => !isRoutine(Object.hasOwn(phrases, text) ? phrases[text] : undefined))
    .slice(0, WARNINGS_MAX);
  const left = others.length - shown.length + unmodelledPhrases(scope).length;
  return [
    // All pods of a Kubernetes workload have the same warnings, so show each warning once.
    ...groupBy([...omissions, ...shown], (text) => text.replace(/: pod \S+:/, '')).map(([text]) =>
      localizeLine(text, phrases),
    ),
    ...(left > 0 ? [translate`--verbose has ${left} more {0|note|notes} on what is assumed or not modelled`] : []),
  ].map((line) => wrap(style, `! ${line}`, 2));
};

const nextLines = (style: Style, { report, findings, again }: PrintableCheck): readonly string[] => {
  const first =
    findings.find(({ first: own, mend }) => own !== undefined && isUsable(mend)) ??
    findings.find(({ mend }) => isUsable(mend));
  const [row] = rankedRows(report);
  const command = (purpose: string, flags: string): string => {
    const line = `${purpose} ${again} ${flags}`;
    if (line.length <= style.width) return line;
    return `${again} ${flags}`.length + 2 <= style.width
      ? `${purpose}\n  ${again} ${flags}`
      : `${purpose} ${again} \\\n  ${flags}`;
  };
  return [
    ...(first === undefined
      ? []
      : [
          command(
            first.mend?.isManual ? translate`Cost and rollout:` : translate`Diff and rollout:`,
            `--finding ${first.id}`,
          ),
        ]),
    ...(row === undefined
      ? []
      : [command(translate`Worst run:`, `--show ${quoteArgument(shownNameOf(row))} --seed ${row.seed}`)]),
  ];
};
