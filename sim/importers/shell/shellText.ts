/** Texts of scripts. What nobody knows before a container runs, such as its address, has a mark in its place. */

/** As `$(…)` takes an output. A regular expression would look at the same line ends again and again. */
export const withoutLineEnds = (text: string): string => {
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
};

/** Private characters around the number of the source. */
const MARK = /\uE000(\d+)\uE001/;
const OWN_ADDRESS = 'hostname -i';

export class UnknownTexts {
  private readonly sources: string[] = [];

  /** `source`: the command that would print it. */
  mark(source: string): string {
    this.sources.push(source);
    return `\uE000${this.sources.length - 1}\uE001`;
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
