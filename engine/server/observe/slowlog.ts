/**
 * SLOWLOG: the last slow commands, newest first. Long requests are shortened when they are recorded.
 * Source: slowlog.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes, detach, slice } from '../../core/bytes.ts';
import { readLong } from '../../commands/arguments.ts';
import type { Client } from '../../commands/client.ts';
import { type CommandRow, NO_KEYS } from '../../commands/command.ts';
import type { Settings } from '../../commands/settings.ts';
import { ErrorReply, OK, type Reply, error } from '../../protocol/reply.ts';
import { helpRow } from '../../commands/help.ts';

interface TruncationLimits {
  readonly argumentsMax: number;
  readonly bytesMax: number;
}

const DEFAULT_TRUNCATION: TruncationLimits = { argumentsMax: 32, bytesMax: 128 };
const SHOWN_DEFAULT = 10;

interface SlowEntry {
  readonly id: number;
  readonly unixSeconds: number;
  readonly micros: number;
  readonly argv: readonly Bytes[];
  readonly address: Bytes;
  readonly name: Bytes;
}

export class Slowlog {
  private readonly settings: Settings;
  /** The slow log entries, oldest first. */
  private entries: SlowEntry[] = [];
  private nextId = 0;

  constructor(settings: Settings) {
    this.settings = settings;
  }

  /** Records a command if its duration reaches `slowlog-log-slower-than`. */
  recordCommand(client: Client, argv: readonly Bytes[], micros: number, nowMs: number): void {
    const limit = this.settings.number('slowlog-log-slower-than');
    const kept = this.settings.number('slowlog-max-len');
    if (limit < 0 || micros < limit) return;
    this.entries.push({
      id: this.nextId++,
      unixSeconds: Math.floor(nowMs / 1000),
      micros,
      argv: shortened(argv, this.truncationLimits),
      address: client.address,
      name: client.name,
    });
    if (this.entries.length > kept) this.entries.splice(0, this.entries.length - kept);
  }

  private get truncationLimits(): TruncationLimits {
    const { settings } = this;
    if (!settings.version.behaviour.cutsSlowCommands) return DEFAULT_TRUNCATION;
    return {
      argumentsMax: settings.number('slowlog-entry-max-argc'),
      bytesMax: settings.number('slowlog-entry-max-string-len'),
    };
  }

  get length(): number {
    return this.entries.length;
  }

  /** The newest entries, newest first. */
  newest(count: number): readonly Reply[] {
    return this.entries
      .slice(Math.max(0, this.entries.length - count))
      .reverse()
      .map((entry) => [entry.id, entry.unixSeconds, entry.micros, entry.argv, entry.address, entry.name]);
  }

  reset(): void {
    this.entries = [];
  }
}

/** Truncates the argument list and long arguments, adding markers that show how much was omitted. */
const shortened = (argv: readonly Bytes[], { argumentsMax, bytesMax }: TruncationLimits): readonly Bytes[] => {
  const isLong = argv.length > argumentsMax;
  const kept = (isLong ? argv.slice(0, argumentsMax - 1) : argv).map((argument) =>
    argument.length <= bytesMax
      ? detach(argument)
      : bytes(`${slice(argument, 0, bytesMax)}... (${argument.length - bytesMax} more bytes)`),
  );
  if (isLong) kept.push(bytes(`... (${argv.length - argumentsMax + 1} more arguments)`));
  return kept;
};

const get = (slowlog: Slowlog, [, spelled, word, ...others]: readonly Bytes[]): Reply => {
  if (others.length > 0)
    return error(`ERR unknown subcommand or wrong number of arguments for '${spelled}'. Try SLOWLOG HELP.`);
  if (word === undefined) return slowlog.newest(SHOWN_DEFAULT);
  const count = readLong(word);
  if (count instanceof ErrorReply || count < -1) return error('ERR count should be greater than or equal to -1');
  return slowlog.newest(count === -1 ? slowlog.length : count);
};

export const slowlogCommands = (slowlog: Slowlog): readonly CommandRow[] => {
  const row = (name: string, arity: number, handler: CommandRow['handler']): CommandRow => ({
    name: `slowlog|${name}`,
    arity,
    flags: ['admin', 'loading', 'stale'],
    keys: NO_KEYS,
    since: '2.2.12',
    handler,
  });
  return [
    row('get', -2, (_call, argv) => get(slowlog, argv)),
    row('len', 2, () => slowlog.length),
    row('reset', 2, () => {
      slowlog.reset();
      return OK;
    }),
    helpRow('slowlog', '6.2.0'),
  ];
};
