/** Shared code for the models of programs such as `grep`: their context, their result, and option parsing. */
import type { ShellFiles } from './shellFiles.ts';
import { type Status, type UnknownTexts, linesOf, textOf } from './shellText.ts';
import type { ShellValues } from './shellValues.ts';
import type { ShellWork } from './shellWork.ts';

export interface ToolResult {
  readonly status: Status;
  readonly output: string;
  /** The standard error output, or null for an error message whose text is not modelled. */
  readonly errors?: string | null;
}

/** The context in which a modelled program runs. */
export interface ToolContext {
  readonly files: ShellFiles;
  readonly values: ShellValues;
  readonly unknown: UnknownTexts;
  readonly work: ShellWork;
  /** The container's host name. */
  readonly ownName: string;
  readonly fullName: string;
  /** The container's IP address, or null if it is not known. */
  readonly address: string | null;
  /** Whether the script runs with a clock and a network, so that it really waits and queries other servers. */
  readonly isLive: boolean;
  /** Whether the image has BusyBox's programs rather than Debian's. */
  readonly isBusyBox: boolean;
  /** Whether the image uses musl, in whose regular expressions `\d` matches a digit. */
  readonly hasMusl: boolean;
  /** Reports an unsupported construct, and returns a marker that represents its unknown output. */
  skip(construct: string): string;
}

/** A modelled program. It returns null if the call is not supported. `input` consumes the rest of standard input. */
export type Tool = (args: readonly string[], input: () => string, context: ToolContext) => ToolResult | null;

export const printed = (output: string, status: number = 0): ToolResult => ({ status, output });
export const DONE: ToolResult = printed('');
export const FAILED: ToolResult = printed('', 1);
/** Returns the result of a program that fails with an error message whose text is not modelled. */
export const failure = (status: number = 1): ToolResult => ({ status, output: '', errors: null });

export class Options {
  readonly operands: string[] = [];
  private readonly given: (readonly [letter: string, value: string])[] = [];

  /**
   * Parses command-line options, or returns null for an unknown option. `letters` is a getopt string, with a colon
   * after each option that takes a value. `long` maps long options to their letters.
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

  /** Returns whether any of these option letters was given. */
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
 * Reads a file, or returns null if it does not exist. If an unknown file may be provided by the image or the platform,
 * returns a placeholder for its text. When the script runs with a clock and a network, only system files such as
 * /etc/passwd get a placeholder. Other files are then missing, since the script's first start showed which files it
 * needs.
 */
export const textAt = (path: string, { files, work, unknown, isLive }: ToolContext): string | null => {
  if (path === '/dev/null') return '';
  const text = files.read(path);
  work.chargeScan(text?.length ?? 0);
  const isMissing = files.isComplete(path) || (isLive && !files.isSystemPath(path));
  return text ?? (isMissing ? null : `${unknown.mark(`cat ${path}`)}\n`);
};

/**
 * Calls `use` with the text of the files in `paths`, or with standard input if `paths` is empty. If `paths` names one
 * file and that file is missing, returns a failure with the exit status `status`.
 */
export const withText = (
  paths: readonly string[],
  input: () => string,
  context: ToolContext,
  use: (text: string) => ToolResult | null,
  status: number = 1,
): ToolResult | null => {
  const texts = (paths.length === 0 ? ['-'] : paths).map((path) => (path === '-' ? input() : textAt(path, context)));
  if (texts.includes(null))
    return texts.length === 1 && !context.files.isDirectory(paths[0] ?? '') ? failure(status) : null;
  return use(texts.map((text, index) => (index < texts.length - 1 ? textOf(linesOf(text ?? '')) : text)).join(''));
};
