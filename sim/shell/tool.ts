/** What the models of programs such as `grep` have in common: their place, their result, and how they read options. */
import type { ShellFiles } from './shellFiles.ts';
import type { UnknownTexts } from './shellText.ts';
import type { ShellValues } from './shellValues.ts';
import type { ShellWork } from './shellWork.ts';

export interface ToolResult {
  readonly status: number;
  readonly output: string;
  /** Standard error. */
  readonly errors?: string;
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
  /**
   * The script has surroundings, so what it does after a failure matters: errors are as in a real shell. Otherwise
   * commands are assumed to succeed.
   */
  readonly isExact: boolean;
}

/** Null: the call is not understood. `input` takes what is left of standard input. */
export type Tool = (args: readonly string[], input: () => string, place: ToolPlace) => ToolResult | null;

export const printed = (output: string, status: number = 0): ToolResult => ({ status, output });
export const DONE: ToolResult = printed('');
export const FAILED: ToolResult = printed('', 1);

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

/** Files that an image, the kernel or the platform may have, although the deployment's files do not show them. */
const OF_SYSTEM =
  /^\/(?:(?:dev|proc|sys|usr\/share|(?:var\/)?run\/secrets)\/|etc\/(?:resolv\.conf|hosts|passwd|\w+-release)$)/;

/**
 * Calls `use` with the text of the files, or with the input if none is named. If one is missing, the program fails with
 * `status`.
 */
export const withText = (
  paths: readonly string[],
  input: () => string,
  { files, work, isExact }: ToolPlace,
  use: (text: string) => ToolResult | null,
  status: number = 1,
): ToolResult | null => {
  if (paths.length === 0 || paths[0] === '-') return use(input());
  const all = paths.flatMap((path) => files.matching(path));
  const texts = all.map((path) => (path === '/dev/null' ? '' : (files.at(path)?.text ?? null)));
  for (const text of texts) work.looked(text?.length ?? 0);
  if (!texts.includes(null)) return use(texts.join(''));
  const isUnknown = isExact ? all.some((path) => OF_SYSTEM.test(path)) : status === 1;
  return isUnknown ? null : printed('', status);
};
