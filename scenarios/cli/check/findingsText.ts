/** Formats findings for the terminal, each with its severity, its evidence, and its fix as a diff. */
import type { Finding, FindingSeverity } from '../../check/findings/finding.ts';
import { type FixText, fixWords, severityLabel } from '../../check/findings/fixText.ts';
import { localize, localizeLine, translate } from '../../node/io/language.ts';
import { type Colours, type Style, wrap } from '../../node/io/tables.ts';
import type { Location } from '../ci/locations.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import type { FindingLocator } from '../ci/printableCheck.ts';

const FAULTS_MAX = 8;

export const findingsText = (style: Style, findings: readonly Finding[], locate: FindingLocator): string =>
  `${style.colours.bold(translate`Findings (each reproduced in a run)`)}\n${findings.map((finding) => findingText(style, finding, locate)).join('\n\n')}`;

/**
 * Returns a line for each fix that `--fix` does not write, because the check rejected the fix or the user must make it
 * manually.
 */
export const unwrittenLines = (findings: readonly Finding[]): readonly string[] =>
  findings.flatMap(({ id, mend, phrases = {} }) =>
    mend?.decision?.kind === 'rejected'
      ? [translate`The fix for ${id} is rejected, because ${localize(mend.decision.phrase)}`]
      : mend?.isManual === true
        ? [translate`The fix for ${id} must be made by hand: ${localizeLine(mend.instruction ?? mend.change, phrases)}`]
        : [],
  );

/** Formats up to `max` distinct locations without repeating the file name, as in `compose.yaml:3, :13`. */
export const locationsText = (places: readonly Location[], max: number = Infinity): string => {
  const distinct = [...new Map(places.map((place) => [`${place.file}:${place.line}`, place])).values()];
  return [
    ...distinct
      .slice(0, max)
      .map(({ file, line }, index) => `${file === distinct[index - 1]?.file ? '' : file}:${line}`),
    ...(distinct.length > max ? ['…'] : []),
  ].join(', ');
};

const titleText = ({ colours }: Style, { id, severity, isAdvisory }: Finding): string =>
  `  ${colours.bold(id)}${severity === undefined ? '' : `  ${severityText(colours, severity)}`}${isAdvisory === true ? `  ${translate`(advisory: fails no check)`}` : ''}`;

export const findingText = (style: Style, finding: Finding, locate: FindingLocator): string => {
  const { says, proof, mend, phrases = {} } = finding;
  const { colours } = style;
  const words = (line: string): string => localizeLine(line, phrases);
  const diff = mend?.verified === true && !mend.isManual ? (mend.diff ?? '').replace(/\n$/, '').split('\n') : [];
  return [
    titleText(style, finding),
    ...[
      words(says),
      translate`Location: ${locationsText(locate(finding))}`,
      translate`Evidence: ${words(proof.failure)}, seed ${proof.seed}: ${words(proof.evidence)} (${proof.bad} of ${proof.runs} {4|run|runs})`,
      ...(finding.covers === undefined ? [] : [translate`Faults: ${localize(listPhrase(finding.covers, FAULTS_MAX))}`]),
    ].map((line) => indented(style, line, 4)),
    fixText(style, fixWords(finding), 4),
    ...diff.map((line) => `      ${diffLine(colours, line)}`.trimEnd()),
  ].join('\n');
};

/** Formats the paragraphs and numbered steps of a fix, indented by `columns` spaces. */
export const fixText = (style: Style, { paragraphs, steps }: FixText, columns: number): string =>
  [
    ...paragraphs.map((paragraph) => indented(style, localize(paragraph), columns)),
    ...steps.map((step, index) => indented(style, `${index + 1}. ${localize(step)}`, columns + 2, 3)),
  ].join('\n');

const indented = (style: Style, text: string, columns: number, hanging = 2): string =>
  wrap({ ...style, width: style.width - columns + 2 }, text, hanging).replace(/^/gm, ' '.repeat(columns));

export const severityText = ({ red, yellow, dim }: Colours, severity: FindingSeverity): string =>
  ({ critical: red, high: red, medium: yellow, low: dim })[severity](localize(severityLabel(severity)));

const diffLine = ({ red, green, dim }: Colours, line: string): string => {
  // Replace control characters: the user's file may contain escape sequences that a terminal would interpret.
  const text = line.replace(/[^\P{Cc}\t]/gu, '?');
  if (/^(?:---|\+\+\+|@@) /.test(text)) return dim(text);
  return text.startsWith('+') ? green(text) : text.startsWith('-') ? red(text) : text;
};
