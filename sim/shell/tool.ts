/** What the models of programs such as `grep` have in common: their place, their result, and how they read options. */
import type { ShellFiles } from './shellFiles.ts';
import { type Status, type UnknownTexts, linesOf, textOf } from './shellText.ts';
import type { ShellValues } from './shellValues.ts';
import type { ShellWork } from './shellWork.ts';

export interface ToolResult {
  readonly status: Status;
  readonly output: string;
  /** Standard error; null: a message whose text is not modelled. */
  readonly errors?: string | null;
}

/** Where a program runs. */
export interface ToolPlace {
  readonly files: ShellFiles;
  readonly values: ShellValues;
  readonly unknown: UnknownTexts;
  readonly work: ShellWork;
  /** The container's own name. */
  readonly ownName: string;
  readonly fullName: string;
  /** Null: it is not known. */
  readonly address: string | null;
  /** The script has surroundings, so it really waits and asks. */
  readonly isLive: boolean;
  /** The image has the programs of BusyBox, not those of Debian. */
  readonly isBusyBox: boolean;
  /** In the regular expressions of musl, `\d` is a digit. */
  readonly hasMusl: boolean;
  /** Reports a construct that is not supported, and returns the text that stands for its output. */
  skip(construct: string): string;
}

/** Null: the call is not understood. `input` takes what is left of standard input. */
export type Tool = (args: readonly string[], input: () => string, place: ToolPlace) => ToolResult | null;

export const printed = (output: string, status: number = 0): ToolResult => ({ status, output });
export const DONE: ToolResult = printed('');
export const FAILED: ToolResult = printed('', 1);
/** An error with a message. */
export const failure = (status: number = 1): ToolResult => ({ status, output: '', errors: null });

export class Options {
  readonly operands: string[] = [];
  private readonly given: (readonly [letter: string, value: string])[] = [];

  /**
   * Null: there is another option than these. `letters`: as for getopt, with a colon after those that have a value.
   * `long`: the letters of long options.
   */
  static of(args: readonly string[], letters: string, long: Readonly<Record<string, string>> = {}): Options | null {
    const options = new Options();
    const left = [...args].reverse();
    for (let word = left.pop(); word !== undefined; word = left.pop()) {
      const [, name, value = ''] = /^--([a-z-]+)(?:=(.*))?$/s.exec(word) ?? [];
      const short = name === undefined ? word : `-${Object.hasOwn(long, name) ? long[name] : '?'}${value}`;
      if (word === '--') options.operands.push(...left.splice(0).reverse());
      else if (!/^-./s.test(word)) options.operands.push(word);
      else
        for (let at = 1; at < short.length; at++) {
          const letter = short.charAt(at);
          if (letter === ':' || !letters.includes(letter)) return null;
          const hasValue = letters.includes(`${letter}:`);
          options.given.push([letter, hasValue ? short.slice(at + 1) || (left.pop() ?? '') : '']);
          if (hasValue) break;
        }
    }
    return options;
  }

  /** Whether one of these letters is given. */
  has(letters: string): boolean {
    return this.given.some(([letter]) => letters.includes(letter));
  }

  values(letter: string): readonly string[] {
    return this.given.filter(([one]) => one === letter).map(([, value]) => value);
  }

  value(letter: string): string | undefined {
    return this.values(letter).at(-1);
  }
}

/**
 * The text of a file; null: there is none. A file that the image or the platform may have is unknown. With surroundings,
 * the first start has shown which files the script needs, so only those of the system are.
 */
export const textAt = (path: string, { files, work, unknown, isLive }: ToolPlace): string | null => {
  if (path === '/dev/null') return '';
  const text = files.read(path);
  work.looked(text?.length ?? 0);
  const isMissing = files.isComplete(path) || (isLive && !files.isOfSystem(path));
  return text ?? (isMissing ? null : `${unknown.mark(`cat ${path}`)}\n`);
};

/**
 * Calls `use` with the lines of the files, or with the input if none is named. If its only file is missing, the program
 * fails with `status`.
 */
export const withText = (
  paths: readonly string[],
  input: () => string,
  place: ToolPlace,
  use: (text: string) => ToolResult | null,
  status: number = 1,
): ToolResult | null => {
  const texts = (paths.length === 0 ? ['-'] : paths).map((path) => (path === '-' ? input() : textAt(path, place)));
  if (texts.includes(null))
    return texts.length === 1 && !place.files.isDirectory(paths[0] ?? '') ? failure(status) : null;
  return use(texts.map((text, index) => (index < texts.length - 1 ? textOf(linesOf(text ?? '')) : text)).join(''));
};
