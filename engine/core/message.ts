/**
 * The type and the renderer for all human-readable text. A message is a code with values, and a language is a table of
 * templates by code.
 *
 * | in a template | becomes |
 * |---|---|
 * | `{name}` | the value |
 * | `{name,}` | the number, with commas between thousands |
 * | `{name|write|writes}` | the first form if the value is 1, or a message whose `count` is 1; otherwise the second, also if a stored message lacks the value |
 * | `{name:은}` | the value, and the Korean particle that fits its last sound |
 * | `{:은}` | the particle that fits the text before it |
 */
import { particleFor } from './particle.ts';

/** A localisable message. It is plain data, so it can be stored in reports and files. */
export interface Phrase {
  readonly code: string;
  readonly values: Readonly<Record<string, string | number | Phrase>>;
}

/**
 * A localisable message, or text that is the same in every language, such as a server reply, a path or the text of a
 * custom invariant.
 */
export type Wording = Phrase | string;

/** A language: its template for each code. */
export type PhraseTable = Readonly<Record<string, string | undefined>>;

const PLACEHOLDERS = /\{(\w*)(,?)(?::([가-힣]+)|\|([^{}|]*)\|([^{}|]*))?\}/g;
const THOUSANDS = /(?<=\d)(?=(?:\d{3})+$)/g;

/** Renders a message with the first table that has its code. Otherwise the code is the template: see `said.ts`. */
export const render = (message: Wording, ...tables: readonly PhraseTable[]): string => {
  if (typeof message === 'string') return message;
  const { code, values } = message;
  const template = tables.find((table) => Object.hasOwn(table, code) && table[code] !== undefined)?.[code] ?? code;
  let text = '';
  let from = 0;
  for (const match of template.matchAll(PLACEHOLDERS)) {
    const { 0: placeholder, 1: name = '', 2: comma, 3: particle, 4: singular, 5: plural, index } = match;
    text += template.slice(from, index);
    from = index + placeholder.length;
    const value = name === '' && particle !== undefined ? '' : Object.hasOwn(values, name) ? values[name] : undefined;
    if (value === undefined) {
      text += plural ?? placeholder;
      continue;
    }
    const formatted = typeof value === 'object' ? render(value, ...tables) : String(value);
    const isOne = formatted === '1' || (typeof value === 'object' && value.values['count'] === 1);
    if (singular !== undefined) text += isOne ? singular : plural;
    else if (comma === ',') text += formatted.replace(/^-?\d+/, (whole) => whole.replace(THOUSANDS, ','));
    else text += formatted;
    if (particle !== undefined) text += particleFor(text, particle);
  }
  return text + template.slice(from);
};

/** Returns a copy of the table with `prefix` and a dot prepended to every code. */
export const prefixed = (prefix: string, table: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(table).map(([name, template]) => [`${prefix}.${name}`, template]));
