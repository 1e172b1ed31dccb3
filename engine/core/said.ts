/**
 * Localisable messages that are written inline. A message's code is its English template, such as `'{0}' is not a
 * name`, so a stored message can always be rendered. Use them for errors, warnings and labels. A message that programs
 * compare needs a named code: see `sim/base/text/phrase.ts`.
 */
import { type Phrase, render } from './message.ts';

export type SaidValue = string | number | Phrase;

/** A localisable message: an English template and its values. */
export class Said implements Phrase {
  /** The English template, with numbered placeholders for the values. */
  readonly code: string;
  readonly values: Readonly<Record<string, SaidValue>>;

  constructor(code: string, values: Readonly<Record<string, SaidValue>>) {
    this.code = code;
    this.values = values;
  }

  /** Returns the English text. */
  toString(): string {
    return render(this);
  }
}

/** A localisable sentence, or text that is the same in every language, such as a server reply or a path. */
export type Sentence = Said | string;

/** Template tag that creates a localisable sentence: ``said`'${name}' is not a name` ``. */
export const said = (parts: TemplateStringsArray, ...values: readonly SaidValue[]): Said =>
  new Said(
    parts.reduce((code, part, index) => `${code}{${index - 1}}${part}`),
    Object.fromEntries(values.entries()),
  );

/** Joins alternatives, as in `kill or pause`. */
export const oneOf = (names: readonly string[]): Sentence =>
  names.reduce<Sentence>((others, name) => (others === '' ? name : said`${others} or ${name}`), '');

/** Joins items, as in `seed 7 and seed 8`. */
export const allOf = (names: readonly Sentence[]): Sentence =>
  names.reduce<Sentence>((others, name) => (others === '' ? name : said`${others} and ${name}`), '');
