/**
 * Records the commands and HTTP requests of a test's machines, with their replies.
 *
 * Invariant: the log changes nothing in the run, and a replay numbers its entries in the same way.
 */
import { type Bytes, ErrorReply, type Reply } from '../../../../engine/index.ts';
import { isHandshake } from '../../../world/client/commands/appCommands.ts';
import { KeyFinder } from '../../../world/client/commands/commandPattern.ts';
import type { Operation } from '../../../world/client/history.ts';
import { labelsIn } from '../../../world/net/opaqueData.ts';
import { briefReply } from '../../../world/trace/briefReply.ts';
import type { AppConnectionTraffic } from '../appConnection.ts';
import type { SentCommand } from '../appTraffic.ts';
import type { Subscription } from '../uses/messages.ts';
import { NeededWrites, type TrackedWrite } from './neededWrites.ts';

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
  readonly database: string;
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

/** What the log asks of its run. */
export interface LoggedRun {
  now(): number;
  groupOf(server: string | null): string;
  /** Whether the server is running with its data loaded, and does not have this write. */
  lacks(server: string | null, write: Operation): boolean;
}

/** The commands that look like a library's own, but that only a test would send. */
const ORDER = /^(?:client (?:kill|(?:un)?pause)|(?:cluster|sentinel) (?:failover|reset|set|setslot|forget|meet))$/;
/** The replicated commands in which every key is written. In others, such as SUNIONSTORE, only the first may be. */
const WRITES_ALL_KEYS = /^(?:mset(?:nx)?|del|unlink|rename(?:nx)?|[ls]move|rpoplpush)$/i;

/** The error replies that depend on the data, unlike those of a server that cannot serve the command. */
const DATA_ERROR = /^(?:\(error\) )?(?:ERR|WRONGTYPE|(?:NO|BUSY)GROUP|BUSYKEY)\b/;

/** Whether the log lists a command with this lower-case name, if it goes to a data node or else to a sentinel. */
export const isListed = (name: string, subcommand: string | undefined, isData: boolean = true): boolean =>
  (isData && !isHandshake(name)) || ORDER.test(`${name} ${subcommand?.toLowerCase()}`);

const isAction = ({ name, argv, connection, transaction }: SentCommand): boolean =>
  transaction !== 'queued' && isListed(name, argv[1], connection.isData);

export class ActionLog {
  readonly entries: LogEntry[] = [];
  /** The periods in which each subscription had lost its connection. */
  readonly gaps: Map<Subscription, { readonly from: number; to: number | null }[]> = new Map();
  private readonly run: LoggedRun;
  private readonly open: Map<SentCommand, { readonly entry: CommandEntry; readonly written: Bytes[] }> = new Map();
  /** For each connection between machines, its address and the requests that await a response. */
  private readonly peers: Map<string, { readonly address: string; readonly waiting: RequestEntry[] }> = new Map();
  private readonly databases: WeakMap<AppConnectionTraffic, string> = new WeakMap();
  private readonly lastWrites: Map<string, CommandEntry> = new Map();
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
    const { name, argv, connection, transaction } = command;
    const before = this.databases.get(connection) ?? '0';
    const database = name === 'select' ? (argv[1] ?? '0') : before;
    if (database !== before) this.databases.set(connection, database);
    else if (!isAction(command)) return;
    const lacked = [command, ...(transaction === 'queued' ? [] : transaction)]
      .flatMap((one) => this.keys.keysOf(one.argv))
      .map((key) => this.lastWrites.get(this.placeOf(connection, key)))
      .find((write) => this.lacks(command, write ?? null));
    const written: Bytes[] = [];
    const entry = { ...this.begin(command.by), command, database, lacked: lacked ?? null, written, neededAt: Infinity };
    this.entries.push(entry);
    this.open.set(command, { entry, written });
    this.needed.sent(command);
  }

  /** Notes the keys that a command has written. `effect` is what the server replicated. */
  executed(command: SentCommand, effect: readonly Bytes[]): void {
    const keys = this.keys.keysOf(effect);
    for (const key of WRITES_ALL_KEYS.test(effect[0] ?? '') ? keys : keys.slice(0, 1))
      this.open.get(command)?.written.push(key);
  }

  ended(command: SentCommand, how: Ending, reply?: Reply): void {
    const { entry, written = [] } = this.open.get(command) ?? {};
    if (entry === undefined) return;
    this.open.delete(command);
    const isError = reply instanceof ErrorReply;
    entry.end = { at: this.run.now(), how, reply: reply === undefined ? '' : briefReply(reply), isError };
    const isServed = how === 'answered' && !isError;
    if (!isServed || command.operation !== null || !this.lacks(command, entry.lacked)) entry.lacked = null;
    if (isServed) for (const key of written) this.lastWrites.set(this.placeOf(command.connection, key), entry);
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

  private begin(machine: string): Entry {
    return { index: this.entries.length, machine, at: this.run.now(), end: null };
  }

  private lacks({ connection }: SentCommand, write: TrackedWrite | null): boolean {
    const { operation = null } = write?.command ?? {};
    return operation !== null && this.run.lacks(connection.server, operation);
  }

  private placeOf(connection: AppConnectionTraffic, key: Bytes): string {
    return `${this.run.groupOf(connection.server)} ${this.databases.get(connection) ?? '0'} ${key}`;
  }
}
