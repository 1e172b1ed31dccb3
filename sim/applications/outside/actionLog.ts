/**
 * Records the commands and HTTP requests of a test's machines, with their replies.
 *
 * Invariant: the log changes nothing in the run, and a replay numbers its entries in the same way.
 */
import { type Bytes, ErrorReply, type Reply } from '../../../engine/index.ts';
import { isHandshake } from '../../world/client/commands/appCommands.ts';
import { KeyFinder } from '../../world/client/commands/commandPattern.ts';
import type { Operation } from '../../world/client/history.ts';
import { labelsIn } from '../../world/net/opaqueData.ts';
import { briefReply } from '../../world/trace/briefReply.ts';
import type { AppConnectionTraffic } from '../appConnection.ts';
import type { SentCommand } from '../appTraffic.ts';
import type { Subscription } from '../uses/messages.ts';
import { NeededWrites, PUB_SUB, type TrackedWrite } from './neededWrites.ts';
import { WrittenKeys, replacedDatabases } from '../../world/client/commands/writtenKeys.ts';

/** How the wait for a reply ended: with one, by a fault, by the client's own closing, or with the client's process. */
export type Ending = 'answered' | 'broken' | 'closed' | 'exited';

interface Entry {
  readonly index: number;
  readonly machine: string;
  readonly at: number;
  end: { readonly at: number; readonly how: Ending; readonly reply: string; readonly isError: boolean } | null;
}

export interface CommandEntry extends Entry, TrackedWrite {
  /** The number of the database that its connection had selected. */
  database: string;
  /** The latest acknowledged write to one of its keys, if the server lacked it both before and after this command. */
  lacked: CommandEntry | null;
}

export interface RequestEntry extends Entry {
  /** The address that was dialled. */
  readonly address: string;
  /** The method and the path. */
  readonly label: string;
  /** The time of its socket operation, which no other of its machine has. The machine may perform it later. */
  readonly dueAt: number;
}

export type LogEntry = CommandEntry | RequestEntry;

/** A command that awaits its reply. */
interface OpenCommand {
  readonly entry: CommandEntry;
  readonly written: Bytes[];
  /** The commands that its server has replicated for it, each with its database. */
  readonly effects: (readonly [argv: readonly Bytes[], database: number])[];
  /** The database before the command. */
  readonly before: string;
}

/** The latest acknowledged write to a key. `mayBeGone` is set if it may have deleted the key. */
interface LastWrite {
  readonly entry: CommandEntry;
  readonly mayBeGone: boolean;
}

/** What the log asks of its run. */
export interface LoggedRun {
  now(): number;
  groupOf(server: string | null): string;
  /** Whether the server is running with its data loaded, and does not have this write. */
  lacks(server: string | null, write: Operation): boolean;
  hasExpired(write: Operation): boolean;
  /** Whether the server is known to have this key, and the key has not expired. */
  hasKey(server: string | null, database: number, key: Bytes): boolean;
}

/** The commands that look like a library's own, but that only a test would send. */
const ORDER = /^(?:client (?:kill|(?:un)?pause)|(?:cluster|sentinel) (?:failover|reset|set|setslot|forget|meet))$/;

/** The error replies that depend on the data, unlike those of a server that cannot serve the command. */
const DATA_ERROR = /^(?:\(error\) )?(?:ERR|WRONGTYPE|(?:NO|BUSY)GROUP|BUSYKEY)\b/;

/** Matches the commands after which a key can outlive what they wrote: those of hashes, scripts and transactions. */
const FIELD_WRITE = /^(?:h|eval|fcall|exec)/;

/** Whether the log lists a command with this lower-case name, if it goes to a data node or else to a sentinel. */
export const isListed = (name: string, subcommand: string | undefined, isData: boolean = true): boolean =>
  (isData && !isHandshake(name)) || ORDER.test(`${name} ${subcommand?.toLowerCase()}`);

/** Whether the list cannot know a command's reply, or the server sends none. */
export const hasNoReply = (entry: LogEntry): boolean =>
  'command' in entry && entry.end?.how !== 'answered' && (entry.command.isSilent || entry.command.connection.isOpaque);

export class ActionLog {
  readonly entries: LogEntry[] = [];
  /** The periods in which each subscription had lost its connection. */
  readonly gaps: Map<Subscription, { readonly from: number; to: number | null }[]> = new Map();
  private readonly run: LoggedRun;
  private readonly open: Map<SentCommand, OpenCommand> = new Map();
  /** For each connection between machines, its address and the requests that await a response. */
  private readonly peers: Map<string, { readonly address: string; readonly waiting: RequestEntry[] }> = new Map();
  private readonly databases: WeakMap<AppConnectionTraffic, string> = new WeakMap();
  /** By server group, database and key. */
  private readonly lastWrites: Map<string, Map<number, Map<Bytes, LastWrite>>> = new Map();
  private readonly writtenKeys = new WrittenKeys();
  private readonly keys = new KeyFinder();
  private readonly needed = new NeededWrites({
    now: () => this.run.now(),
    placeOf: ({ connection }, key) => this.placeOf(connection, key),
    lacks: (reader, write) => this.lacks(reader, write),
  });

  constructor(run: LoggedRun) {
    this.run = run;
  }

  now(): number {
    return this.run.now();
  }

  sent(command: SentCommand): void {
    const { name, connection, transaction } = command;
    if (transaction === 'queued') return;
    const before = this.databases.get(connection) ?? '0';
    let after = before;
    let lacked: CommandEntry | null = null;
    for (const part of [command, ...transaction]) {
      if (part.name === 'select' || part.name === 'reset') after = part.argv[1] ?? '0';
      for (const key of PUB_SUB.test(part.name) ? [] : this.keys.keysOf(part.argv)) {
        const { entry = null } = this.lastWritesIn(connection, Number(after)).get(key) ?? {};
        if (lacked === null && this.misses(command, entry, Number(after), key)) lacked = entry;
      }
    }
    if (after !== before) this.databases.set(connection, after);
    else if (!isListed(name, command.argv[1], connection.isData)) return;
    const written: Bytes[] = [];
    const database = name === 'exec' ? before : after;
    const entry = { ...this.begin(command.by), command, database, lacked, written, neededAt: Infinity };
    this.entries.push(entry);
    this.open.set(command, { entry, written, effects: [], before });
    this.needed.sent(command);
  }

  /** Notes what a command has written. `effect` is what the server replicated. */
  executed(command: SentCommand, effect: readonly Bytes[], database: number): void {
    this.open.get(command)?.effects.push([effect, database]);
  }

  /** Ends a command that gets no reply. */
  passed(command: SentCommand): void {
    this.open.delete(command);
  }

  ended(command: SentCommand, how: Ending, reply?: Reply): void {
    const open = this.open.get(command);
    if (open === undefined) return;
    const { entry } = open;
    this.open.delete(command);
    const isError = reply instanceof ErrorReply;
    entry.end = { at: this.run.now(), how, reply: reply === undefined ? '' : briefReply(reply), isError };
    const isServed = how === 'answered' && !isError;
    if (!isServed || command.operation !== null || !this.lacks(command, entry.lacked)) entry.lacked = null;
    if (isServed) for (const [effect, database] of open.effects) this.acknowledged(open, effect, database);
    if (isError && command.name === 'select') this.unselect(open);
    this.needed.ended(entry, isServed || DATA_ERROR.test(entry.end.reply));
  }

  /** Ends the commands of a process that has exited. */
  exited(machine: string): void {
    for (const command of this.open.keys()) if (command.by === machine) this.ended(command, 'exited');
  }

  unsubscribed(subscription: Subscription): void {
    const gaps = this.gaps.get(subscription) ?? [];
    if (gaps.at(-1)?.to !== null) gaps.push({ from: this.run.now(), to: null });
    this.gaps.set(subscription, gaps);
  }

  subscribed(subscription: Subscription): void {
    const gap = this.gaps.get(subscription)?.at(-1);
    if (gap !== undefined) gap.to ??= this.run.now();
  }

  dialled(machine: string, connection: number, address: string): void {
    this.peers.set(`${machine} ${connection}`, { address, waiting: [] });
  }

  requested(machine: string, connection: number, label: string, dueAt: number): void {
    const peer = this.peers.get(`${machine} ${connection}`);
    if (peer === undefined || !label.includes('/')) return;
    const entry = { ...this.begin(machine), address: peer.address, label, dueAt };
    this.entries.push(entry);
    peer.waiting.push(entry);
  }

  /** Reads the statuses of responses from the data that a machine has received. */
  responded(machine: string, connection: number, chunk: Bytes): void {
    const { waiting = [] } = this.peers.get(`${machine} ${connection}`) ?? {};
    for (const reply of waiting.length === 0 ? [] : labelsIn(chunk)) {
      // An informational status precedes the response, except for an upgrade.
      const entry = /^10[023]$/.test(reply) ? undefined : waiting.shift();
      if (entry !== undefined)
        entry.end = { at: this.run.now(), how: 'answered', reply, isError: Number(reply) >= 400 };
    }
  }

  hungUp(machine: string, connection: number, how: Ending): void {
    for (const entry of this.peers.get(`${machine} ${connection}`)?.waiting ?? [])
      entry.end = { at: this.run.now(), how, reply: '', isError: false };
    this.peers.delete(`${machine} ${connection}`);
  }

  private acknowledged({ entry, written }: OpenCommand, effect: readonly Bytes[], selected: number): void {
    const { connection } = entry.command;
    for (const { database, key, how, isCandidate } of this.writtenKeys.of(effect, selected)) {
      if (how === 'touches') continue;
      written.push(key);
      const writes = this.lastWritesIn(connection, database);
      if (!isCandidate || (how === 'deletes' && writes.get(key)?.mayBeGone === false))
        writes.set(key, { entry, mayBeGone: how === 'deletes' || how === 'shrinks' });
    }
    const replaced = replacedDatabases(effect, selected) ?? [];
    const numbers = replaced === 'all' ? [...this.databasesOf(connection).keys()] : replaced;
    const databases = numbers.map((number) => this.lastWritesIn(connection, number));
    const present = databases.map((writes) => [...writes].filter(([, { mayBeGone }]) => !mayBeGone));
    for (const [index, writes] of databases.entries()) {
      for (const [key] of present[index] ?? []) writes.set(key, { entry, mayBeGone: true });
      // SWAPDB also brings the keys of the other database.
      for (const [key] of (replaced !== 'all' && present[1 - index]) || [])
        writes.set(key, { entry, mayBeGone: false });
    }
  }

  /** Corrects the database of the commands after a SELECT that has failed, up to the next SELECT. */
  private unselect({ entry: failed, before }: OpenCommand): void {
    const { connection } = failed.command;
    for (const [command, open] of this.open) {
      if (command.connection !== connection) continue;
      if (command.name === 'select' || command.name === 'reset')
        return void this.open.set(command, { ...open, before });
      open.entry.database = before;
    }
    this.databases.set(connection, before);
  }

  private databasesOf({ server }: AppConnectionTraffic): Map<number, Map<Bytes, LastWrite>> {
    const group = this.run.groupOf(server);
    const databases = this.lastWrites.get(group) ?? new Map<number, Map<Bytes, LastWrite>>();
    this.lastWrites.set(group, databases);
    return databases;
  }

  private lastWritesIn(connection: AppConnectionTraffic, database: number): Map<Bytes, LastWrite> {
    const databases = this.databasesOf(connection);
    const writes = databases.get(database) ?? new Map<Bytes, LastWrite>();
    databases.set(database, writes);
    return writes;
  }

  private begin(machine: string): Entry {
    return { index: this.entries.length, machine, at: this.run.now(), end: null };
  }

  private lacks({ connection }: SentCommand, write: TrackedWrite | null): boolean {
    const { operation = null } = write?.command ?? {};
    return operation !== null && this.run.lacks(connection.server, operation);
  }

  /** Whether a read of the key misses the write. After the write has expired, only an older value of the key shows that. */
  private misses(reader: SentCommand, write: CommandEntry | null, database: number, key: Bytes): boolean {
    const { operation = null, name = '' } = write?.command ?? {};
    if (operation === null || !this.lacks(reader, write)) return false;
    if (!this.run.hasExpired(operation)) return true;
    return !FIELD_WRITE.test(name) && this.run.hasKey(reader.connection.server, database, key);
  }

  private placeOf(connection: AppConnectionTraffic, key: Bytes): string {
    return `${this.run.groupOf(connection.server)} ${this.databases.get(connection) ?? '0'} ${key}`;
  }
}
