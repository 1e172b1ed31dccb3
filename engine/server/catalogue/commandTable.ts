/** The table of all commands by name. Each command is defined in the file of its family. */
import {
  type CommandFlag,
  type CommandRow,
  type Handler,
  type KeyRange,
  NO_KEYS,
  type RequestEffects,
} from '../../commands/command.ts';
import { type Bytes, EMPTY, detach, lower, upper } from '../../core/bytes.ts';
import { InvariantError } from '../../core/errors.ts';
import type { CommandMetadata } from './commandMetadataReader.ts';
import type { LatencyHistogram } from './latencyHistogram.ts';

/** Read-only script commands. Client tracking skips them, because only the commands inside the script read keys. */
const READ_ONLY_SCRIPTS: readonly string[] = ['eval_ro', 'evalsha_ro', 'fcall_ro'];

/** A command table entry, with statistics and the properties needed for dispatch as plain fields. */
export class Command implements CommandRow, RequestEffects {
  readonly name: string;
  readonly arity: number;
  readonly flags: readonly CommandFlag[];
  readonly keys: KeyRange;
  readonly movableKeys?: Exclude<CommandRow['movableKeys'], undefined>;
  readonly since: string;
  readonly handler: Handler;
  readonly isWrite: boolean;
  readonly mayReachReplicas: boolean;
  readonly mayReplicate: boolean;
  readonly effects?: Exclude<CommandRow['effects'], undefined>;
  readonly allowedWhileLoading: boolean;
  readonly refusedInAsyncLoading: boolean;
  readonly allowedWhenStale: boolean;
  readonly allowedInMulti: boolean;
  readonly allowedWhenBusy: boolean;
  readonly needsNoAuth: boolean;
  readonly touchesArbitraryKeys: boolean;
  /** Whether the command's keys count as read for client-side caching. */
  readonly isTracked: boolean;
  readonly isFast: boolean;
  readonly deniesOom: boolean;
  readonly skipsSlowlog: boolean;
  readonly isHiddenFromMonitors: boolean;
  /** Whether this is a container command that can also be called without a subcommand. */
  readonly runsAlone: boolean;
  /** The subcommands by name, or `null` if this is not a container command. */
  readonly subcommands: ReadonlyMap<string, Command> | null;
  /** The command's metadata, loaded on first use. */
  fact: CommandMetadata | null = null;
  calls = 0;
  rejected = 0;
  failed = 0;
  /** Total duration of all calls. */
  micros = 0;
  /** The histogram of call durations, or null until the first call is recorded. */
  latency: LatencyHistogram | null = null;

  constructor(row: CommandRow, subcommands: ReadonlyMap<string, Command> | null, runsAlone = false) {
    const { flags } = row;
    this.name = row.name;
    this.arity = row.arity;
    this.flags = flags;
    this.keys = row.keys;
    if (row.movableKeys !== undefined) this.movableKeys = row.movableKeys;
    this.since = row.since;
    this.handler = row.handler;
    this.isWrite = flags.includes('write');
    this.mayReplicate = flags.includes('may_replicate');
    this.mayReachReplicas = this.isWrite || this.mayReplicate;
    if (row.effects !== undefined) this.effects = row.effects;
    this.allowedWhileLoading = flags.includes('loading');
    this.refusedInAsyncLoading = flags.includes('no_async_loading');
    this.allowedWhenStale = flags.includes('stale');
    this.allowedInMulti = !flags.includes('no_multi');
    this.allowedWhenBusy = flags.includes('allow_busy');
    this.needsNoAuth = flags.includes('no_auth');
    this.touchesArbitraryKeys = flags.includes('touches_arbitrary_keys');
    this.isTracked = flags.includes('readonly') && !flags.includes('pubsub') && !READ_ONLY_SCRIPTS.includes(row.name);
    this.deniesOom = flags.includes('denyoom');
    this.isFast = flags.includes('fast');
    this.skipsSlowlog = flags.includes('skip_slowlog');
    this.isHiddenFromMonitors = flags.includes('skip_monitor') || flags.includes('admin');
    this.subcommands = subcommands;
    this.runsAlone = runsAlone;
  }

  effectsOf(argv: readonly Bytes[]): RequestEffects {
    return this.effects?.(argv) ?? this;
  }

  /** Resets the statistics, for CONFIG RESETSTAT. */
  resetStats(): void {
    this.calls = 0;
    this.rejected = 0;
    this.failed = 0;
    this.micros = 0;
    this.latency = null;
    for (const subcommand of this.subcommands?.values() ?? []) subcommand.resetStats();
  }
}

/** Turns definitions into those of one server, as for its version. It may drop some. */
export type AdaptRows = (rows: readonly CommandRow[]) => readonly CommandRow[];

/**
 * All commands of a server. It contains their statistics, so each server has its own. A short run uses a dozen of the
 * hundreds of commands, so each entry is made when it is first needed.
 */
export class CommandTable {
  private readonly families: readonly (readonly CommandRow[])[];
  private readonly adapt: AdaptRows;
  /** The entries that have been made, keyed by lower-case name. */
  private made: Map<string, Command> = new Map();
  private isComplete = false;
  /** A cache keyed by lower-case and upper-case name, so that the usual spellings need no conversion. */
  private readonly bySpelling: Map<string, Command> = new Map();
  /** The name in the last cached lookup. Consecutive requests often use the same command. */
  private lastName = EMPTY;
  private last: Command | undefined;

  constructor(families: readonly (readonly CommandRow[])[], adapt: AdaptRows = (rows) => rows) {
    this.families = families;
    this.adapt = adapt;
  }

  /** The commands, keyed by lower-case name. */
  get commands(): Map<string, Command> {
    if (this.isComplete) return this.made;
    this.isComplete = true;
    this.made = new Map([...commandsOf(this.adapt(this.families.flat())), ...this.made]);
    return this.made;
  }

  /** Applies a `rename-command` directive. Returns null on success, or an error message. */
  rename(from: Bytes, to: Bytes): string | null {
    const command = this.commands.get(lower(from));
    if (command === undefined) return 'No such command in rename-command';
    this.commands.delete(lower(from));
    if (to === EMPTY) return null;
    if (this.commands.has(lower(to))) return 'Target command name already exists';
    this.commands.set(lower(to), command);
    return null;
  }

  find(name: Bytes): Command | undefined {
    if (name === this.lastName) return this.last;
    const known = this.bySpelling.get(name);
    if (known !== undefined) {
      this.last = known;
      this.lastName = detach(name);
      return known;
    }
    const lowered = lower(name);
    const command = this.made.get(lowered) ?? this.make(lowered);
    // Only two spellings of each name are cached, so that clients cannot fill the memory with others.
    if (command !== undefined && (name === lowered || name === upper(lowered)))
      this.bySpelling.set(detach(name), command);
    return command;
  }

  private make(name: Bytes): Command | undefined {
    if (this.isComplete) return undefined;
    const rows: CommandRow[] = [];
    for (const family of this.families) for (const row of family) if (row.name.startsWith(name)) rows.push(row);
    const own = rows.filter((row) => row.name === name || row.name[name.length] === '|');
    const command = commandsOf(this.adapt(own)).get(name);
    // After an unknown name the table is completed, so that no client can make it search again and again.
    if (command === undefined) return this.commands.get(name);
    this.made.set(detach(name), command);
    return command;
  }
}

const commandsOf = (rows: readonly CommandRow[]): Map<string, Command> => {
  const commands = new Map<string, Command>();
  const containers = new Map<string, Map<string, Command>>();
  for (const row of rows) {
    const bar = row.name.indexOf('|');
    if (bar < 0) {
      if (commands.has(row.name)) throw new InvariantError(`two rows for ${row.name}`);
      commands.set(row.name, new Command(row, null));
      continue;
    }
    const container = row.name.slice(0, bar);
    const subcommands = containers.get(container) ?? new Map<string, Command>();
    containers.set(container, subcommands);
    subcommands.set(row.name.slice(bar + 1), new Command(row, null));
  }
  for (const [name, subcommands] of containers) {
    const own = commands.get(name);
    commands.set(name, new Command(own ?? containerRow(name), subcommands, own !== undefined));
  }
  return commands;
};

/** Returns a placeholder definition for a container command such as CONFIG. Only its subcommands are ever called. */
const containerRow = (name: string): CommandRow => ({
  name,
  arity: -2,
  flags: [],
  keys: NO_KEYS,
  since: '2.0.0',
  handler: () => {
    throw new InvariantError(`the container ${name} was called`);
  },
});
