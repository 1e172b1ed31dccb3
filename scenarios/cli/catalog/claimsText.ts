/** Formats claim results for a terminal: the statement, verdict, evidence and the command that reproduces it. */
import stringWidth from 'string-width';
import type { ClaimResult, ClaimVerdict } from '../../catalog/claims/claim.ts';
import { localize, localizeLine, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, wrap } from '../../node/io/tables.ts';

/** The hanging indent of wrapped text. */
const HANGING = 2;

export const claimsText = (style: Style, results: readonly ClaimResult[], isQuiet: boolean): string =>
  [
    ...(isQuiet ? results.map((result) => line(style, result)) : results.map((result) => block(style, result))),
    summary(results),
  ].join(isQuiet ? '\n' : '\n\n');

const VERDICTS: readonly ClaimVerdict[] = ['holds', 'holds if', 'refuted'];

const coloured = ({ colours }: Style, verdict: ClaimVerdict, text: string): string => {
  if (verdict === 'holds') return colours.green(text);
  return verdict === 'refuted' ? colours.red(text) : colours.yellow(text);
};

const line = (style: Style, result: ClaimResult): string => {
  const word = localize(undefined, result.verdict);
  const room = Math.max(...VERDICTS.map((verdict) => stringWidth(localize(undefined, verdict)))) - stringWidth(word);
  return `${String(result.n).padStart(2)}  ${coloured(style, result.verdict, word)}${' '.repeat(room)}  ${localizeLine(result.statement, result.phrases)}${unexpected(result)}`;
};

const unexpected = ({ verdict, expected }: ClaimResult): string =>
  verdict === expected ? '' : ` ${translate`(expected: ${localize(undefined, expected)})`}`;

const block = (style: Style, result: ClaimResult): string => {
  const { verdict, condition, phrases } = result;
  const judged =
    condition === undefined ? localize(undefined, verdict) : translate`holds if ${localizeLine(condition, phrases)}`;
  return [
    style.colours.bold(wrap(style, `${result.n}. ${localizeLine(result.statement, phrases)}`, HANGING)),
    indent(wrap(style, `${coloured(style, verdict, judged)}${unexpected(result)}`, HANGING)),
    ...result.cases.map(({ evidence }) => indent(wrap(style, `- ${localizeLine(evidence, phrases)}`, HANGING))),
    indent(style.colours.dim(translate`reproduce: ${result.replay}`)),
  ].join('\n');
};

const summary = (results: readonly ClaimResult[]): string => {
  const count = (verdict: ClaimVerdict): number => results.filter((result) => result.verdict === verdict).length;
  const wrong = results.filter(({ verdict, expected }) => verdict !== expected).map(({ n }) => n);
  const counts = translate`${plural(results.length, 'claim')}: ${count('holds')} {1|holds|hold}, ${count('holds if')} {2|holds|hold} conditionally, ${count('refuted')} refuted`;
  return wrong.length === 0
    ? translate`OK: ${counts}`
    : translate`FAILED: ${counts}; unexpected verdicts: ${wrong.join(', ')}`;
};
