/**
 * Sets an option of redis-server in a list of arguments, in a command line, or in the scripts that start it.
 *
 * Source: server.c of Redis 7.0 (main): `--name value` is a line at the end of the configuration.
 */
import { SENTINEL_PROGRAM, SERVER_PROGRAM } from '../../../world/shell/programs.ts';
import { replaces } from './fix.ts';

/** A command-line argument, including its quotes, with its offsets in the source text. */
export interface CommandLineToken {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const QUOTED = String.raw`"(?:\\[^]|[^"\\])*"|'[^']*'|\$\{[^}]*\}`;
const SUBSTITUTED = String.raw`\$\((?:[^()]|\([^()]*\))*\)|\x60[^\x60]*\x60|\\.`;

/** Splits a command line into arguments, without interpreting shell operators. */
export const tokenizeCommandLine = (line: string): readonly CommandLineToken[] =>
  [...line.matchAll(new RegExp(String.raw`(?:${QUOTED}|\S)+`, 'g'))].map(({ 0: text, index }) => ({
    text,
    start: index,
    end: index + text.length,
  }));

const unquoted = (word: string): string => word.replace(/^(["'])(.*)\1$/s, '$2');

export const isServerProgram = (word: string): boolean => SERVER_PROGRAM.test(unquoted(word));

export const startsSentinel = (words: readonly string[]): boolean =>
  SENTINEL_PROGRAM.test(unquoted(words.find(isServerProgram) ?? '')) ||
  words.some((word) => /^--sentinel\b/.test(unquoted(word)));

/**
 * Returns the index range of the last option that `option` replaces, or null. An option and its values may be a single
 * argument.
 */
const rangeOf = (args: readonly string[], option: readonly string[]): readonly [number, number] | null => {
  for (let first = args.length - 1; first >= 0; first--) {
    const name = unquoted(args[first] ?? '');
    const end = /\s/.test(name) ? first + 1 : first + option.length;
    const values = args.slice(first + 1, end);
    const isWhole = end <= args.length && !values.some((value) => unquoted(value).startsWith('--'));
    if (name.startsWith('--') && isWhole && replaces(option, [name.slice(2), ...values].join(' '))) return [first, end];
  }
  return null;
};

const spelled = ([name, ...values]: readonly string[]): readonly string[] => [`--${name}`, ...values];

export const hasOption = (args: readonly string[], option: readonly string[]): boolean =>
  rangeOf(args, option) !== null;

/** Returns `args` with an option replaced or appended. `option` is a directive's name followed by its values. */
export const withArguments = (args: readonly string[], option: readonly string[]): readonly string[] => {
  const [first, end] = rangeOf(args, option) ?? [args.length, args.length];
  return args.toSpliced(first, end - first, ...(end - first === 1 ? [spelled(option).join(' ')] : spelled(option)));
};

/**
 * Returns `text` with a server option replaced or appended. `words` are the arguments of the server command in `text`.
 */
export const withOption = (
  text: string,
  option: readonly string[],
  words: readonly CommandLineToken[] = tokenizeCommandLine(text),
): string => {
  const [first, end] =
    rangeOf(
      words.map((word) => word.text),
      option,
    ) ?? [];
  if (first === undefined) {
    const at = words.at(-1)?.end ?? 0;
    return `${text.slice(0, at)}${at === 0 ? '' : ' '}${spelled(option).join(' ')}${text.slice(at)}`;
  }
  const known = words.slice(first, end);
  const wanted =
    known.length === 1 ? [`${known[0]?.text[0]}${spelled(option).join(' ')}${known[0]?.text[0]}`] : spelled(option);
  return known.reduceRight(
    (before, word, index) =>
      unquoted(word.text) === wanted[index]
        ? before
        : before.slice(0, word.start) + wanted[index] + before.slice(word.end),
    text,
  );
};

const START =
  /(?<=(?:^|[;&|({]|\b(?:exec|then|else|do|gosu \w+|su-exec \w+)|entrypoint\.sh)[ \t]{0,200})(?:\/\S*\/)?(?:redis(?:-stack)?|valkey)-(?:server|sentinel)(?![\w.-])/gm;

/** Returns the arguments of each command in a shell script that starts a server. */
export const serverCommands = (script: string): readonly (readonly CommandLineToken[])[] =>
  [...script.matchAll(START)]
    .map(({ index }) => {
      const next = new RegExp(
        String.raw`(?:[ \t]|\\\n)*(?!#|\d*[<>])((?:${QUOTED}|${SUBSTITUTED}|[^\s"'\x60;&|<>()\\])+)`,
        'y',
      );
      next.lastIndex = index;
      const words: CommandLineToken[] = [];
      for (let found = next.exec(script); found !== null; found = next.exec(script)) {
        const [, text = ''] = found;
        words.push({ text, start: next.lastIndex - text.length, end: next.lastIndex });
      }
      return words;
    })
    .filter((words) => !words.some(({ text }) => ['--version', '-v'].includes(text)));
