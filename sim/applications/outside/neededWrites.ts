/**
 * Finds the acknowledged writes that a test has missed: a later command depended on one of their keys, on a server that
 * lacked them. A command depends on all its keys, unless it replaces their values whatever they were.
 */
import { type Bytes, globMatch } from '../../../engine/index.ts';
import { KeyFinder } from '../../world/client/commands/commandPattern.ts';
import type { SentCommand } from '../appTraffic.ts';
import { append } from '../observedCommand.ts';

const REPLACES = /^(?:p?setex|mset)$/;
/** The options with which SET depends on the previous value. */
const CONDITION = /^(?:[nx]x|get|keepttl|if\w+)$/i;
/** The commands whose arguments are channels. */
export const PUB_SUB: RegExp = /(?:publish|subscribe)$/;
/** The commands that read keys without naming them. So may a script that names none. */
const READS_ANY_KEY = /^(?:keys|scan|dbsize|randomkey|ft\.\w+|eval\w*|fcall\w*)$/;

const isReplacement = ({ name, argv }: SentCommand): boolean =>
  name === 'set' ? !argv.slice(3).some((word) => CONDITION.test(word)) : REPLACES.test(name);

const partsOf = (command: SentCommand): readonly SentCommand[] => [
  command,
  ...(command.transaction === 'queued' ? [] : command.transaction),
];

/** Returns the glob of the keys that a command reads without naming them, or null if it reads none. */
export const searchedBy = (command: SentCommand, finder: KeyFinder): Bytes | null => {
  const { name, argv } =
    partsOf(command).find((one) => READS_ANY_KEY.test(one.name) && finder.keysOf(one.argv).length === 0) ?? {};
  if (argv === undefined) return null;
  const option = name === 'scan' ? argv.findIndex((word) => word.toLowerCase() === 'match') : -1;
  return (name === 'keys' ? argv[1] : option < 0 ? undefined : argv[option + 1]) ?? ('*' as Bytes);
};

export interface TrackedWrite {
  readonly command: SentCommand;
  /** The keys that it has written. */
  readonly written: readonly Bytes[];
  /** When a command first depended on it in vain, in simulated microseconds. */
  neededAt: number;
}

/** What `NeededWrites` asks of the log. */
export interface WriteLookup {
  now(): number;
  /** Returns a name for a key in the server group and database of a command. */
  placeOf(command: SentCommand, key: Bytes): string;
  lacks(reader: SentCommand, write: TrackedWrite): boolean;
}

export class NeededWrites {
  private readonly log: WriteLookup;
  private readonly keys = new KeyFinder();
  /** For each key, the writes since it was last replaced that have not been missed yet. */
  private readonly writes: Map<string, TrackedWrite[]> = new Map();
  /** The blocking commands that are waiting. */
  private readonly waiting: Set<SentCommand> = new Set();

  constructor(log: WriteLookup) {
    this.log = log;
  }

  sent(command: SentCommand): void {
    if (!command.isBlocking) return;
    this.waiting.add(command);
    this.read(command);
  }

  /** `isExecuted` is false if the command got no reply, or one by which the server refused it. */
  ended(entry: TrackedWrite, isExecuted: boolean): void {
    const { command, written } = entry;
    this.waiting.delete(command);
    if (!isExecuted) return;
    this.read(command);
    for (const key of written) append(this.writes, this.log.placeOf(command, key), entry);
    if (written.length > 0) for (const other of this.waiting) this.read(other);
  }

  private read(command: SentCommand): void {
    const { log } = this;
    for (const part of partsOf(command))
      for (const key of PUB_SUB.test(part.name) ? [] : this.keys.keysOf(part.argv)) {
        const writes = this.writes.get(log.placeOf(command, key)) ?? [];
        if (isReplacement(part)) writes.length = 0;
        for (let last = writes.at(-1); last !== undefined && log.lacks(command, last); last = writes.at(-1)) {
          last.neededAt = Math.min(last.neededAt, log.now());
          writes.pop();
        }
      }
  }
}

/** Whether a search with this glob would have found one of the write's keys. FLUSHALL and its like have none. */
export const isFoundBy = ({ written }: TrackedWrite, glob: Bytes): boolean =>
  written.length === 0 || written.some((key) => globMatch(glob, key));
