/**
 * Text helpers for the shell interpreter. A value that is unknown until the container runs, such as its address, is
 * represented by a marker character.
 */
import type { Dialect } from './dialects.ts';

/** Removes trailing newlines, as `$(…)` does. A regular expression would rescan the same newlines repeatedly. */
export const withoutLineEnds = (text: string): string => {
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
};

export const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

export const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' };

/** Decodes backslash escapes as `sed`, `awk` and `tr` do. */
export const decodeToolEscapes = (text: string): string =>
  text.replace(/\\([ntrafv\\"]|[01][0-7]{2})/g, (_whole, sign: string) =>
    sign.length > 1 ? String.fromCharCode(Number.parseInt(sign, 8)) : (ESCAPES[sign] ?? sign),
  );

/**
 * Decodes backslash escapes as a shell does in an argument of `echo` or `%b`, in a `printf` format, or in `$'…'`.
 * Returns null if an escape is not supported.
 */
export const decodeShellEscapes = (
  text: string,
  context: 'argument' | 'format' | 'quotes',
  dialect: Dialect,
): string | null => {
  let isSupported = true;
  const pattern = context === 'argument' ? /\\(0[0-7]{0,3}|x[\da-fA-F]{2}|[^])/g : /\\([0-7]{1,3}|x[\da-fA-F]{2}|[^])/g;
  const result = text.replace(pattern, (whole, sign: string) => {
    if (sign === '\\' || sign === 'e') return sign === 'e' ? '\x1b' : sign;
    if (/^["'?]/.test(sign)) return context === 'quotes' || (context === 'format' && dialect.isBash) ? sign : whole;
    const isCode = sign.length > 1 || (context !== 'argument' && /[0-7]/.test(sign));
    if (!isCode) isSupported &&= !/[0-7cxuUE]/.test(sign);
    if (!isCode) return ESCAPES[sign] ?? whole;
    const code = sign.startsWith('x') ? Number.parseInt(sign.slice(1), 16) : Number.parseInt(sign, 8);
    isSupported &&= code > 0 && code < 128 && (dialect.isExtended || !sign.startsWith('x'));
    return String.fromCharCode(code);
  });
  return isSupported ? result : null;
};

/**
 * Returns whether a text is pure ASCII. For other text, programs count bytes or characters, depending on their locale.
 */
export const isAscii = (text: string): boolean => !/[^\0-\x7f]/.test(text);

/**
 * Matches the placeholders for text known only at run time. Each is one private-use character, so that no string
 * operation can split it.
 */
const MARKS = /[\uE000-\uF8FF]/g;
const FIRST_MARK = 0xe000;
const SOURCES_MAX = 6400;
const OWN_ADDRESS = 'hostname -i';
/**
 * The command that messages name as the source of an unknown value whose real source is not recorded. This happens if
 * an earlier script left the value's placeholder in a file.
 */
const IN_FILE = 'cat';

/**
 * An exit status that depends on a value known only at run time. The error's message names the command that produces
 * that value. It is thrown if the script branches on the status.
 */
export class UnknownStatus extends Error {
  /** If set, a branch on this status does not throw. It assumes success, and reports the command as not modelled. */
  readonly isAssumed: boolean;

  constructor(source: string, isAssumed: boolean = false) {
    super(source);
    this.isAssumed = isAssumed;
  }
}

export type Status = number | UnknownStatus;

export class UnknownTexts {
  /**
   * How often the script has used external state, such as a reply or a file's existence. If this number grows during a
   * loop, the loop may be waiting for that state to change.
   */
  assumptions = 0;
  private readonly sources: string[] = [];
  private readonly words: Set<string> = new Set();

  /** Returns a placeholder character for the output of the command `source`, which is unknown and may be any text. */
  mark(source: string): string {
    if (!this.sources.includes(source) && this.sources.length < SOURCES_MAX) this.sources.push(source);
    const index = this.sources.indexOf(source);
    return String.fromCharCode(FIRST_MARK + (index < 0 ? SOURCES_MAX - 1 : index));
  }

  /**
   * Returns a placeholder character for unknown output that is assumed to be one word, such as an address or a process
   * ID.
   */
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

  /** Returns the command whose unknown output is part of the text, or null if the whole text is known. */
  sourceIn(text: string): string | null {
    return this.sourcesIn(text).find((source) => source !== OWN_ADDRESS) ?? this.sourcesIn(text)[0] ?? null;
  }

  /**
   * Returns the command whose unknown output is part of the text, or null. Ignores output that is assumed to be a
   * single word.
   */
  unboundedSourceIn(text: string): string | null {
    return this.sourcesIn(text).find((source) => !this.isWord(source)) ?? null;
  }

  isOwnAddress(text: string): boolean {
    return this.sourceIn(text) === OWN_ADDRESS;
  }

  /** Returns the text unchanged, or throws `UnknownStatus` if any part of it is unknown. */
  known(text: string): string {
    const source = this.sourceIn(text);
    if (source !== null) throw new UnknownStatus(source);
    return text;
  }

  /** Replaces the placeholders for values known only at run time with `…`, for messages. */
  forDisplay(text: string): string {
    return text.replace(MARKS, '…');
  }

  private sourcesIn(text: string): readonly string[] {
    return (text.match(MARKS) ?? []).map((mark) => this.sources[mark.charCodeAt(0) - FIRST_MARK] ?? IN_FILE);
  }
}
