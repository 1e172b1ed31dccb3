/**
 * The configuration that a server's command gives it: the lines of its file, then the options.
 *
 * Source: server.c of Redis 7.0 (main), for how options are distinguished from the file; valkey-io/valkey-container,
 * `docker-entrypoint.sh`, read for its behaviour.
 */
import { ConfigError, SENTINEL_DIRECTIVE, configName, parseConfigText, utf8 } from '../../engine/index.ts';
import { SENTINEL_PROGRAM } from '../shell/programs.ts';
import { splitShellWords } from '../shell/shellWords.ts';

export type Lines = readonly (readonly string[])[];

export interface ServerArguments {
  readonly isSentinel: boolean;
  /** Its path in the container; null: there is none. */
  readonly configPath: string | null;
  readonly options: Lines;
  /** A word that belongs to no option. */
  readonly stray: string | null;
}

const INCLUDES_MAX = 64;

/** The image's working directory is the data directory. */
export const absolute = (path: string): string => (path.startsWith('/') ? path : `/data/${path.replace(/^\.\//, '')}`);

/** `extraFlags`: the value of `VALKEY_EXTRA_FLAGS`. */
export const serverArguments = (
  [program = '', ...rest]: readonly string[],
  extraFlags: string = '',
): ServerArguments => {
  const args = [...rest, ...(program.includes('valkey') ? extraFlags.split(/\s+/).filter((word) => word !== '') : [])];
  const file = args[0]?.startsWith('-') === false ? args.shift() : undefined;
  const lines: string[][] = [];
  // Several words may be in one argument.
  for (const word of args)
    if (word.startsWith('--')) lines.push([...(splitShellWords(word.slice(2)) ?? [word.slice(2)])]);
    else lines.at(-1)?.push(word);
  return {
    isSentinel: SENTINEL_PROGRAM.test(program) || lines.some(([name]) => name?.toLowerCase() === 'sentinel'),
    configPath: file === undefined ? null : absolute(file),
    options: lines
      // `--sentinel` alone chooses the mode; with a value it is a directive.
      .filter((words) => words.join().toLowerCase() !== 'sentinel')
      // An empty `--save` turns snapshots off.
      .map((words) => (words.join() === 'save' ? ['save', ''] : words)),
    stray: args[0]?.startsWith('--') === false ? args[0] : null,
  };
};

/** Valkey's new names, which the engine does not know. */
const OF_VALKEY: Readonly<Record<string, string>> = { primaryauth: 'masterauth', primaryuser: 'masteruser' };

/** A directive with its current name. `replicaof` may have host and port in one word. */
export const canonical = (name: string, values: readonly string[]): readonly string[] => {
  const lower = name.toLowerCase();
  const word = OF_VALKEY[lower] ?? configName(lower);
  if (word === 'sentinel' && values[0]?.toLowerCase() === SENTINEL_DIRECTIVE.rebootPeriodNew)
    return [word, SENTINEL_DIRECTIVE.rebootPeriod, ...values.slice(1)];
  const isJoined = word === 'replicaof' && values.length === 1;
  return [word, ...(isJoined ? values.flatMap((value) => value.split(' ').filter((part) => part !== '')) : values)];
};

/**
 * The directives, with included files in their places, and at most one `replicaof`. Null: the server cannot read them.
 * `textAt`: null if there is no such file.
 */
export const serverLines = (
  { configPath, options, stray }: ServerArguments,
  textAt: (path: string) => string | null,
): Lines | null => {
  const lines: (readonly string[])[] = [];
  const given = options.map(([name = '', ...values]) => canonical(utf8(name), values.map(utf8)));
  const left = [...(configPath === null ? [] : [['include', configPath]]), ...given].reverse();
  for (let [words, includes] = [left.pop(), 0]; words !== undefined; words = left.pop()) {
    const [name, path = ''] = words;
    const text = name === 'include' || (name === 'aclfile' && path !== '') ? textAt(absolute(path)) : null;
    if (text === null && name !== 'include') {
      lines.push(words);
      continue;
    }
    const included = text === null || ++includes > INCLUDES_MAX ? null : parsed(text);
    if (included === null) return null;
    for (const line of included.toReversed()) left.push(line);
  }
  const primary = lines.findLast(([name]) => name === 'replicaof');
  const isKept = (words: readonly string[]): boolean =>
    words[0] !== 'replicaof' || (words === primary && words.join(' ').toLowerCase() !== 'replicaof no one');
  return stray === null ? lines.filter(isKept) : null;
};

const parsed = (text: string): Lines | null => {
  try {
    return parseConfigText(utf8(text), '').map(({ name, values }) => canonical(name, values));
  } catch (error) {
    if (error instanceof ConfigError) return null;
    throw error;
  }
};
