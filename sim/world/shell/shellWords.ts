/**
 * Splits a shell line into words, handling quotes and backslashes.
 *
 * Source: POSIX shell command language, "Quoting".
 */
import type { ShellWord } from './shellTree.ts';

/** Splits text into words at unquoted blanks. Returns null if a quote is not closed. */
export const splitShellWords = (text: string): readonly string[] | null => {
  const words: string[] = [];
  let word: string | null = null;
  for (let at = 0; at < text.length; at++) {
    const character = text[at] as string;
    if (character === "'" || character === '"') {
      const end = closingQuote(text, at);
      if (end < 0) return null;
      const inside = text.slice(at + 1, end);
      word = (word ?? '') + (character === "'" ? inside : inside.replace(/\\(["\\$`])/g, '$1'));
      at = end;
    } else if (character === '\\') {
      at++;
      // A backslash at the end of a line joins it with the next one.
      if (text[at] !== '\n') word = (word ?? '') + (text[at] ?? '');
    } else if (/\s/.test(character)) {
      if (word !== null) words.push(word);
      word = null;
    } else word = (word ?? '') + character;
  }
  return word === null ? words : [...words, word];
};

/** Returns the index of the matching closing quote, or -1 if there is none. */
const closingQuote = (text: string, opening: number): number => {
  const quote = text[opening];
  for (let at = opening + 1; at < text.length; at++) {
    if (quote === '"' && text[at] === '\\') at++;
    else if (text[at] === quote) return at;
  }
  return -1;
};

/** Returns whether a word is exactly this text, unquoted. */
export const isLiteralWord = (word: ShellWord | undefined, text: string): boolean =>
  word?.length === 1 && word[0]?.kind === 'text' && !word[0].isQuoted && word[0].text === text;
