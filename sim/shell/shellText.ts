/** Texts of scripts. What nobody knows before a container runs, such as its address, has a mark in its place. */

/** As `$(…)` takes an output. A regular expression would look at the same line ends again and again. */
export const withoutLineEnds = (text: string): string => {
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
};

export const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

export const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

/** The text with the characters that its backslashes stand for. */
export const escaped = (text: string): string =>
  text.replace(/\\([ntr\\"]|0[0-7]{2})/g, (_whole, sign: string) =>
    sign.length > 1 ? String.fromCharCode(Number.parseInt(sign, 8)) : (ESCAPES[sign] ?? sign),
  );

/** Private characters around the number of the source. */
const MARK = /\uE000(\d+)\uE001/;
const OWN_ADDRESS = 'hostname -i';

/** Whether a command succeeds depends on an unknown text. The message is the source of that text. */
export class UnknownStatus extends Error {}

export class UnknownTexts {
  private readonly sources: string[] = [];

  /** `source`: the command that would print it. */
  mark(source: string): string {
    if (!this.sources.includes(source)) this.sources.push(source);
    return `\uE000${this.sources.indexOf(source)}\uE001`;
  }

  markOwnAddress(): string {
    return this.mark(OWN_ADDRESS);
  }

  /** The command whose output is part of the text; null: everything in it is known. */
  sourceIn(text: string): string | null {
    const [, number] = MARK.exec(text) ?? [];
    return number === undefined ? null : (this.sources[Number(number)] ?? null);
  }

  isOwnAddress(text: string): boolean {
    return this.sourceIn(text) === OWN_ADDRESS;
  }
}
