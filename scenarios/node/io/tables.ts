/**
 * Terminal formatting: colours where supported, tables that fit the terminal's width, and readable numbers and times.
 */
import Table from 'cli-table3';
import pico from 'picocolors';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import type { SummaryLine } from '../../../sim/model/results/outcome.ts';
import { localize, translate } from './language.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';

export type Colours = ReturnType<typeof pico.createColors>;

export interface Style {
  readonly colours: Colours;
  /** The output width, in columns. */
  readonly width: number;
  /** Set if the text goes to a file or a pipe, which has no width of its own. */
  readonly isUnbounded?: true;
}

const WIDTH_DEFAULT = 100;
const WIDTH_MIN = 60;
const WIDTH_MAX = 140;
const INDENT = 2;
const GAP = 2;
/** The minimum width of a table's last column. It widens to fit its longest word, up to `LAST_WORD_MAX`. */
const LAST_WIDTH_MIN = 16;
const LAST_WORD_MAX = 40;

/** The style for a stream; https://no-color.org is honoured. */
export const styleFor = (stream: { readonly isTTY?: boolean; readonly columns?: number }): Style => {
  const plain = (process.env['NO_COLOR'] ?? '') !== '' || process.env['TERM'] === 'dumb';
  const width = Math.min(WIDTH_MAX, Math.max(WIDTH_MIN, stream.columns ?? WIDTH_DEFAULT));
  return {
    colours: pico.createColors(stream.isTTY === true && !plain),
    width,
    ...(stream.columns === undefined ? { isUnbounded: true } : {}),
  };
};

/**
 * Formats an indented, borderless table. The last column takes the remaining width and wraps; the first wraps at
 * `firstMax`. The titles in `head` are English, and are translated here.
 */
export const table = (
  style: Style,
  head: readonly string[],
  rows: readonly (readonly string[])[],
  firstMax: number = Infinity,
): string => {
  const titles = head.map((title) => localize(undefined, title));
  const widths = columnWidths(style, titles, rows, firstMax);
  const none = Object.fromEntries(
    [
      'top',
      'top-mid',
      'top-left',
      'top-right',
      'bottom',
      'bottom-mid',
      'bottom-left',
      'bottom-right',
      'left',
      'left-mid',
      'mid',
      'mid-mid',
      'right',
      'right-mid',
    ].map((name) => [name, '']),
  );
  const drawn = new Table({
    head: titles.map((title) => style.colours.dim(title)),
    colWidths: widths,
    wordWrap: true,
    chars: { ...none, middle: ' '.repeat(GAP) },
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0, compact: true },
  });
  drawn.push(...rows.map((row) => [...row]));
  return indent(drawn.toString());
};

const columnWidths = (
  style: Style,
  head: readonly string[],
  rows: readonly (readonly string[])[],
  firstMax: number,
): number[] => {
  const natural = head.map((title, column) =>
    Math.max(stringWidth(title), ...rows.map((row) => stringWidth(row[column] ?? '')), 1),
  );
  // A column must fit its longest word, or the table library would truncate that word.
  const longestIn = (column: number): number =>
    Math.max(...rows.flatMap((row) => (row[column] ?? '').split(' ').map((word) => stringWidth(word))));
  natural[0] = Math.min(natural[0] ?? 1, Math.max(firstMax, longestIn(0)));
  const room = style.width - INDENT - GAP * (head.length - 1);
  const fixed = natural.slice(0, -1).reduce((sum, width) => sum + width, 0);
  const last = natural.length - 1;
  const longest = Math.max(longestIn(last), LAST_WIDTH_MIN);
  natural[last] = Math.max(Math.min(longest, LAST_WORD_MAX), Math.min(natural[last] ?? 1, room - fixed));
  return natural;
};

/** Colours a line of a summary. */
export const toned = ({ colours }: Style, tone: SummaryLine<string>['tone'], text: string): string =>
  tone === 'neutral' ? text : { good: colours.green, warning: colours.yellow, bad: colours.red }[tone](text);

export const indent = (text: string): string =>
  text
    .split('\n')
    .map((line) => (' '.repeat(INDENT) + line).trimEnd())
    .join('\n');

const SPACE_BEFORE_UNIT = / (?=(?:m?s|%)(?![\w'-]))/g;
/** A one-column private-use character that replaces the space before a unit, so that wrapping cannot break there. */
const GLUE = '\ue000';

/**
 * Breaks a text at spaces to fit the style's width, and indents the later lines by `hanging`. A unit stays with its
 * number.
 */
export const wrap = (style: Style, text: string, hanging: number = 0): string => {
  if (stringWidth(text) <= style.width - INDENT) return text;
  return wrapAnsi(text.replace(SPACE_BEFORE_UNIT, GLUE), style.width - INDENT - hanging)
    .replaceAll(GLUE, ' ')
    .replaceAll('\n', `\n${' '.repeat(hanging)}`);
};

/** Wraps text for a terminal, but keeps it on one line for a file or pipe. */
export const fitted = (style: Style, text: string, hanging: number): string =>
  style.isUnbounded === true ? text : wrap(style, text, hanging);

/** Formats 1234567 as 1,234,567, regardless of the locale. */
export const grouped = (value: number): string => String(value).replace(/\B(?=(\d{3})+$)/g, ',');

/** Formats milliseconds as seconds: `20.000 s`. */
export const seconds = (ms: number): string => translate`${msAsSeconds(ms, 3)} s`;

/** Formats a count with its singular or plural noun in the output language, as in `3 writes`. */
export const plural = (count: number, noun: string, nouns: string = `${noun}s`): string =>
  localize({ code: `{0,} {0|${noun}|${nouns}}`, values: { 0: count } });
