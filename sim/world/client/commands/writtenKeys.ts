/**
 * Finds the keys that a command writes, and how.
 *
 * Source: the flags of Redis's key specifications, which COMMAND DOCS and COMMAND GETKEYSANDFLAGS report.
 */
import { type Bytes, type KeySpec, factOf, lower, placesOf, sortKeys } from '../../../../engine/index.ts';

export interface WrittenKey {
  readonly database: number;
  readonly key: Bytes;
  /**
   * - `replaces`: the key gets a new value, whatever it had.
   * - `changes`: its value or its TTL changes, or it is created.
   * - `shrinks`: it loses elements, and is deleted with the last.
   * - `deletes`: it is deleted.
   * - `touches`: only its encoding changes, as with PFCOUNT.
   */
  readonly how: 'replaces' | 'changes' | 'shrinks' | 'deletes' | 'touches';
  /** Whether it is one of several keys of which the command may have written only some, as with DEL or BLPOP. */
  readonly isCandidate: boolean;
}

/** The maximum number of command names whose key specifications are remembered. */
const NAMES_MAX = 1000;

/** The commands whose flags do not say what they do to their first key. */
const FIRST_KEY: readonly (readonly [RegExp, WrittenKey['how']])[] = [
  [/^(?:set|getset|sinterstore)$/, 'replaces'],
  [/^(?:setnx|msetnx|xreadgroup|x(?:del|trim|ack|group).*)$/, 'changes'],
  [/^(?:rename(?:nx)?|move|getdel)$/, 'deletes'],
];

const specName = ([name = '', subcommand = '']: readonly string[]): string =>
  (/^(?:xgroup|function)$/i.test(name) ? `${name}|${subcommand}` : name).toLowerCase();

const howOf = ({ flags }: KeySpec): WrittenKey['how'] => {
  if (flags.includes('RM')) return 'deletes';
  if (flags.includes('OW')) return 'replaces';
  if (flags.includes('delete')) return 'shrinks';
  return flags.includes('update') || flags.includes('insert') ? 'changes' : 'touches';
};

/** Whether a command can change data. Any script can, unless it is called as read-only. */
export const mayWrite = (argv: readonly Bytes[]): boolean =>
  /^(?:eval|evalsha|fcall)$/i.test(argv[0] ?? '') || factOf(specName(argv)).categories.includes('write');

/** Returns the databases whose keys a command replaces all at once, `all` for FLUSHALL, or null for other commands. */
export const replacedDatabases = (argv: readonly Bytes[], database: number): readonly number[] | 'all' | null => {
  const name = specName(argv);
  if (name === 'swapdb') return argv.slice(1).map(Number);
  return name === 'flushall' ? 'all' : name === 'flushdb' ? [database] : null;
};

export class WrittenKeys {
  private readonly specs: Map<string, readonly KeySpec[]> = new Map();

  /** Returns the keys that an executed command has written. A key that it has moved comes before its destination. */
  of(argv: readonly Bytes[], database: number): readonly WrittenKey[] {
    const name = specName(argv);
    const only = (key: Bytes | undefined, how: WrittenKey['how'], at: number = database): WrittenKey[] =>
      key === undefined ? [] : [{ database: at, key, how, isCandidate: false }];
    if (name === 'sort') return only(sortKeys(argv)[1], 'replaces');
    if (name === 'move') return [...only(argv[1], 'deletes'), ...only(argv[1], 'replaces', Number(argv[2]))];
    if (name === 'copy') {
      const option = argv.findLastIndex((word, index) => index > 2 && lower(word) === 'db');
      return only(argv[2], 'replaces', option < 0 ? database : Number(argv[option + 1]));
    }
    return this.specsOf(name).flatMap((spec, index) => {
      const how = (index === 0 ? FIRST_KEY.find(([names]) => names.test(name))?.[1] : undefined) ?? howOf(spec);
      const places = placesOf(spec, argv) ?? [];
      const isCandidate = places.length > 1 && (how === 'deletes' || how === 'shrinks');
      return places.map((place) => ({ database, key: argv[place] as Bytes, how, isCandidate }));
    });
  }

  private specsOf(name: string): readonly KeySpec[] {
    const specs =
      this.specs.get(name) ??
      factOf(name).keySpecs.filter(({ flags }) => name === 'xreadgroup' || !flags.includes('RO'));
    if (this.specs.size < NAMES_MAX) this.specs.set(name, specs);
    return specs;
  }
}
