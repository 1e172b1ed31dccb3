/** Texts of scripts. What nobody knows before a container runs, such as its address, has a mark in its place. */
import type { Dialect } from './dialects.ts';

/** As `$(…)` takes an output. A regular expression would look at the same line ends again and again. */
export const withoutLineEnds = (text: string): string => {
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
};

export const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

export const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' };

/** The text with the characters that its backslashes stand for, as `sed`, `awk` and `tr` read them. */
export const escaped = (text: string): string =>
  text.replace(/\\([ntrafv\\"]|[01][0-7]{2})/g, (_whole, sign: string) =>
    sign.length > 1 ? String.fromCharCode(Number.parseInt(sign, 8)) : (ESCAPES[sign] ?? sign),
  );

/**
 * The same as a shell reads them: in an argument of `echo` or `%b`, in the format of `printf`, or in `$'…'`. Null: one
 * of them is not supported.
 */
export const shellEscaped = (
  text: string,
  place: 'argument' | 'format' | 'quotes',
  dialect: Dialect,
): string | null => {
  let isSupported = true;
  const pattern = place === 'argument' ? /\\(0[0-7]{0,3}|x[\da-fA-F]{2}|[^])/g : /\\([0-7]{1,3}|x[\da-fA-F]{2}|[^])/g;
  const result = text.replace(pattern, (whole, sign: string) => {
    if (sign === '\\' || sign === 'e') return sign === 'e' ? '\x1b' : sign;
    if (/^["'?]/.test(sign)) return place === 'quotes' || (place === 'format' && dialect.isBash) ? sign : whole;
    const isCode = sign.length > 1 || (place !== 'argument' && /[0-7]/.test(sign));
    if (!isCode) isSupported &&= !/[0-7cxuUE]/.test(sign);
    if (!isCode) return ESCAPES[sign] ?? whole;
    const code = sign.startsWith('x') ? Number.parseInt(sign.slice(1), 16) : Number.parseInt(sign, 8);
    isSupported &&= code > 0 && code < 128 && (dialect.isExtended || !sign.startsWith('x'));
    return String.fromCharCode(code);
  });
  return isSupported ? result : null;
};

/** Programs count bytes or characters, depending on their locale. */
export const isAscii = (text: string): boolean => !/[^\0-\x7f]/.test(text);

/** A mark is one private character, so that no operation on a text can split it. */
const MARKS = /[\uE000-\uF8FF]/g;
const FIRST_MARK = 0xe000;
const SOURCES_MAX = 6400;
const OWN_ADDRESS = 'hostname -i';
/** The source of a mark that an earlier script has left in a file. */
const IN_FILE = 'cat';

/** A status that depends on something unknown, whose source is the message. It is thrown where it would decide anything. */
export class UnknownStatus extends Error {
  /** It counts as success instead, and is reported as an omission. */
  readonly isAssumed: boolean;

  constructor(source: string, isAssumed: boolean = false) {
    super(source);
    this.isAssumed = isAssumed;
  }
}

export type Status = number | UnknownStatus;

export class UnknownTexts {
  /** Counts the results that others may change, such as a reply or a file's existence. A loop may wait for these. */
  assumptions = 0;
  private readonly sources: string[] = [];
  private readonly words: Set<string> = new Set();

  /** Any text, possibly empty. `source`: the command that would print it. */
  mark(source: string): string {
    if (!this.sources.includes(source) && this.sources.length < SOURCES_MAX) this.sources.push(source);
    const index = this.sources.indexOf(source);
    return String.fromCharCode(FIRST_MARK + (index < 0 ? SOURCES_MAX - 1 : index));
  }

  /** A text that is assumed to be one word, such as an address, a process id or a reply. */
  markWord(source: string): string {
    this.words.add(source);
    return this.mark(source);
  }

  markOwnAddress(): string {
    return this.markWord(OWN_ADDRESS);
  }

  isWord(source: string): boolean {
    return this.words.has(source);
  }

  /** The command whose output is part of the text; null: everything in it is known. */
  sourceIn(text: string): string | null {
    return this.sourcesIn(text).find((source) => source !== OWN_ADDRESS) ?? this.sourcesIn(text)[0] ?? null;
  }

  /** The same for outputs of which not even the number of words is known. */
  doubtIn(text: string): string | null {
    return this.sourcesIn(text).find((source) => !this.isWord(source)) ?? null;
  }

  isOwnAddress(text: string): boolean {
    return this.sourceIn(text) === OWN_ADDRESS;
  }

  /** The same text. Throws `UnknownStatus` if a part of it is unknown. */
  known(text: string): string {
    const source = this.sourceIn(text);
    if (source !== null) throw new UnknownStatus(source);
    return text;
  }

  /** For messages. */
  spelled(text: string): string {
    return text.replace(MARKS, '…');
  }

  private sourcesIn(text: string): readonly string[] {
    return (text.match(MARKS) ?? []).map((mark) => this.sources[mark.charCodeAt(0) - FIRST_MARK] ?? IN_FILE);
  }
}
