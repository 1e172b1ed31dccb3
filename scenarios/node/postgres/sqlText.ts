/** The little that is read from SQL: where its statements end, and which parts are values. */
import { startOf } from '../../../sim/base/text/bytesText.ts';

/** Matches the start of a comment, a string or a quoted name, or a semicolon. */
const OPENING = /--|\/\*|(?<![\w$])(?:[eE]'|\$(?:[\p{L}_][\p{L}\d_]*)?\$)|['";]/gu;
const TEXT_LENGTH_MAX = 70;

interface Part {
  readonly kind: 'code' | 'comment' | 'string' | 'name' | 'end';
  readonly text: string;
}

/** Returns the end of the first match of `closing` from `start` on that `closes` accepts, or else the end of the text. */
const endOf = (sql: string, start: number, closing: RegExp, closes: (found: string) => boolean): number => {
  closing.lastIndex = start;
  for (let found = closing.exec(sql); found !== null; found = closing.exec(sql))
    if (closes(found[0])) return closing.lastIndex;
  return sql.length;
};

/** Returns the kind and the end of the part whose `opening` ends at `start`. */
const partAfter = (sql: string, opening: string, start: number): readonly [Part['kind'], number] => {
  let depth = 1;
  if (opening === ';') return ['end', start];
  if (opening === '--') return ['comment', endOf(sql, start, /\n/g, () => true)];
  if (opening === '/*')
    return ['comment', endOf(sql, start, /\/\*|\*\//g, (found) => (depth += found === '/*' ? 1 : -1) === 0)];
  if (opening === '"') return ['name', endOf(sql, start, /""?/g, (found) => found === '"')];
  if (opening.endsWith("'"))
    return ['string', endOf(sql, start, opening === "'" ? /''?/g : /\\[^]|''?/g, (found) => found === "'")];
  const closing = sql.indexOf(opening, start);
  return ['string', closing < 0 ? sql.length : closing + opening.length];
};

function* partsOf(sql: string): Generator<Part> {
  const opening = new RegExp(OPENING);
  for (let start = 0; start < sql.length; start = opening.lastIndex) {
    const found = opening.exec(sql);
    yield { kind: 'code', text: sql.slice(start, found?.index) };
    if (found === null) return;
    const [kind, end] = partAfter(sql, found[0], opening.lastIndex);
    yield { kind, text: sql.slice(found.index, end) };
    opening.lastIndex = end;
  }
}

/** Returns the statements of a text, without comments. */
export const statementsIn = (sql: string): readonly string[] => {
  const statements = [''];
  for (const { kind, text } of partsOf(sql))
    if (kind === 'end') statements.push('');
    else statements[statements.length - 1] += kind === 'comment' ? ' ' : text;
  return statements.map((text) => text.trim()).filter(Boolean);
};

/** Returns SQL on one line, without its comments and the contents of its strings. */
export const withoutValues = (sql: string): string =>
  Array.from(partsOf(sql), ({ kind, text }) => (kind === 'string' ? "'…'" : kind === 'comment' ? ' ' : text))
    .join('')
    .replace(/[\s\p{C}]+/gu, ' ')
    .trim();

/** Shortens the result of `withoutValues`. A list of columns goes first, since the table and the condition say more. */
export const shortSql = (sql: string): string => {
  const short = (text: string, shorter: () => string): string => (text.length > TEXT_LENGTH_MAX ? shorter() : text);
  const brief = short(sql, () =>
    sql.replace(/^(select) .*? (from) /i, '$1 … $2 ').replace(/^(insert into [^\s(]+) ?\([^)]*\)/i, '$1 (…)'),
  );
  return short(brief, () => `${startOf(brief, TEXT_LENGTH_MAX)}…`);
};

/** Returns the name that an identifier of SQL stands for. */
export const nameOf = (identifier: string): string =>
  identifier.startsWith('"')
    ? identifier.slice(1, -1).replaceAll('""', '"')
    : identifier.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

export const quoteName = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** The result does not depend on `standard_conforming_strings`. */
export const quoteString = (text: string): string => `E'${text.replace(/['\\]/g, '$&$&')}'`;
