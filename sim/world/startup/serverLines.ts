/**
 * Derives a server's configuration from its command line: the lines of its file, followed by its options.
 *
 * Source: server.c of Redis 7.0 (main), for how options are distinguished from the file; valkey-io/valkey-container,
 * `docker-entrypoint.sh`, read for its behaviour.
 */
import {
  ConfigError,
  SENTINEL_DIRECTIVE,
  bytes,
  configName,
  optionLines,
  parseConfigText,
  splitArguments,
  utf8,
} from '../../../engine/index.ts';
import { SENTINEL_PROGRAM } from '../shell/programs.ts';

export type Lines = readonly (readonly string[])[];

export interface ServerArguments {
  readonly isSentinel: boolean;
  /** The path of the configuration file in the container, or null if there is none. */
  readonly configPath: string | null;
  /** The command-line options as directives, in bytes and with canonical names. */
  readonly options: Lines;
  /** An argument that belongs to no option, or null if there is none. */
  readonly stray: string | null;
  readonly hasOpenQuote: boolean;
}

const INCLUDES_MAX = 64;

/** Resolves a path against the image's working directory, which is the data directory. */
export const absolute = (path: string): string => (path.startsWith('/') ? path : `/data/${path.replace(/^\.\//, '')}`);

/** Parses a server's command line. `extraFlags` is `VALKEY_EXTRA_FLAGS`, and `isOld` means Redis 7.0.0 or older. */
export const serverArguments = (
  [program = '', ...rest]: readonly string[],
  extraFlags: string = '',
  isOld: boolean = false,
): ServerArguments => {
  const args = [...rest, ...(program.includes('valkey') ? extraFlags.split(/\s+/).filter((word) => word !== '') : [])];
  const file = args[0]?.startsWith('-') === false ? args.shift() : undefined;
  const lines = optionLines(args, isOld)
    .flatMap((text) => text.split('\n'))
    .map((line) => splitArguments(bytes(line)));
  return {
    isSentinel: SENTINEL_PROGRAM.test(program) || args.includes('--sentinel'),
    configPath: file === undefined ? null : absolute(file),
    options: lines
      .filter((words) => words !== null)
      // `--sentinel` alone chooses the mode; with a value it is a directive.
      .filter((words) => !['', 'sentinel'].includes(words.join().toLowerCase()))
      .map(([name = '', ...values]) => canonical(name, isOld ? values : splitAgain(name, values)))
      // Up to Redis 7.0.0, `--save` without a value removes only the default save points, not earlier `--save` ones.
      .filter((words, index, all) => words.join() !== 'save' || all.findIndex(([name]) => name === 'save') === index)
      .map((words) => (words.join() === 'save' ? ['save', ''] : words)),
    stray: args[0]?.startsWith('--') === false ? args[0] : null,
    hasOpenQuote: lines.includes(null),
  };
};

const WITH_SEVERAL_VALUES =
  /^(?:save|bind|replicaof|slaveof|client-output-buffer-limit|oom-score-adj-values|shutdown-on-sig\w+|latency-tracking-info-percentiles)$/i;

/** Splits the single value of a multi-value directive again, as Redis does, which removes its quotes. */
const splitAgain = (name: string, values: readonly string[]): readonly string[] => {
  const [only = '', other] = values;
  const isQuoted = other === undefined && /["']/.test(only) && WITH_SEVERAL_VALUES.test(name);
  return (isQuoted ? splitArguments(bytes(only)) : null) ?? values;
};

/** Maps Valkey's new directive names, which the engine does not know, to the Redis names. */
const VALKEY_ALIASES: Readonly<Record<string, string>> = { primaryauth: 'masterauth', primaryuser: 'masteruser' };

/** Returns a directive with its canonical name. Splits a `replicaof` that has host and port in one argument. */
export const canonical = (name: string, values: readonly string[]): readonly string[] => {
  const lower = name.toLowerCase();
  const word = VALKEY_ALIASES[lower] ?? configName(lower);
  if (word === 'sentinel' && values[0]?.toLowerCase() === SENTINEL_DIRECTIVE.rebootPeriodNew)
    return [word, SENTINEL_DIRECTIVE.rebootPeriod, ...values.slice(1)];
  const isJoined = word === 'replicaof' && values.length === 1;
  return [word, ...(isJoined ? values.flatMap((value) => value.split(' ').filter((part) => part !== '')) : values)];
};

/**
 * Returns a server's directives, with includes expanded and at most one `replicaof`, or null if the server could not
 * read them. `textAt` returns null for a missing file.
 */
export const serverLines = (
  { configPath, options, stray, hasOpenQuote }: ServerArguments,
  textAt: (path: string) => string | null,
): Lines | null => {
  const lines: (readonly string[])[] = [];
  const left = [...(configPath === null ? [] : [['include', configPath]]), ...options].reverse();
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
  return stray === null && !hasOpenQuote ? lines.filter(isKept) : null;
};

const parsed = (text: string): Lines | null => {
  try {
    return parseConfigText(utf8(text), '').map(({ name, values }) => canonical(name, values));
  } catch (error) {
    if (error instanceof ConfigError) return null;
    throw error;
  }
};
