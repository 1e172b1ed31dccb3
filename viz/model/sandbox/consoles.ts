/**
 * The consoles of a sandbox. Like `redis-cli -c`, each keeps a connection to every node that it has used, reconnects
 * for the next command, and follows MOVED.
 */
import {
  type Connection,
  ErrorReply,
  type NetError,
  type Reply,
  ReplyDecoder,
  bytes,
  encodeCommand,
} from '../../../engine/index.ts';
import type { InteractiveRun } from '../../../sim/run/live/interactiveRun.ts';
import { replyText } from '../replyText.ts';
import type { ConsoleCommand } from './script.ts';
import { startOf } from '../../../sim/base/text/bytesText.ts';

/** A console command and its result. Times are in simulated microseconds. */
export interface Exchange extends ConsoleCommand {
  readonly at: number;
  /** When the command was last written to a connection, or null if the connection has not opened yet. */
  sentAt: number | null;
  /** The nodes to which MOVED replies redirected the command. */
  readonly redirects: string[];
  /** The slot named in the MOVED replies. */
  slot?: string;
  /** The reply, as redis-cli prints it. A subscription's messages are appended. */
  reply: string;
  /**
   * The command's state. `closed` means that the connection ended before the reply, so the command may or may not have
   * run.
   */
  state: 'waiting' | 'ok' | 'error' | 'closed';
  /** The error that closed the connection, or null for an orderly close. */
  problem: NetError | null;
  endedAt: number | null;
}

interface ConsoleConnection {
  connection: Connection | null;
  attempt: { cancel(): void } | null;
  readonly waiting: Exchange[];
  last: Exchange | null;
}

const REDIRECTS_MAX = 5;
const REPLY_LENGTH_MAX = 20_000;

export class Consoles {
  readonly exchanges: Exchange[] = [];
  private readonly run: InteractiveRun;
  private readonly lines: Map<string, ConsoleConnection> = new Map();

  constructor(run: InteractiveRun) {
    this.run = run;
  }

  type({ client, node, argv }: ConsoleCommand): void {
    if (argv.length === 0) return this.hangUp(client, node);
    const open = { sentAt: null, reply: '', state: 'waiting', problem: null, endedAt: null } as const;
    const exchange: Exchange = { client, node, argv, at: this.run.nowMicros, ...open, redirects: [] };
    this.exchanges.push(exchange);
    this.send(exchange, node);
  }

  private hangUp(client: string, node: string): void {
    this.lines.get(`${client} ${node}`)?.attempt?.cancel();
    this.closed(`${client} ${node}`, null);
  }

  private send(exchange: Exchange, node: string): void {
    const line = this.lines.get(`${exchange.client} ${node}`) ?? this.dial(exchange.client, node);
    if (line.waiting.push(exchange) === 1) this.write(line);
  }

  /** Sends the first waiting command. Commands are not pipelined: each waits for the previous reply. */
  private write({ connection, waiting: [exchange] }: ConsoleConnection): void {
    if (connection === null || exchange === undefined) return;
    exchange.sentAt = this.run.world.applications.outside.find(({ name }) => name === exchange.client)?.nextMicros ?? 0;
    connection.write(encodeCommand(exchange.argv.map((word) => bytes(word))));
  }

  private dial(client: string, node: string): ConsoleConnection {
    const key = `${client} ${node}`;
    const line: ConsoleConnection = { connection: null, attempt: null, waiting: [], last: null };
    const decoder = new ReplyDecoder();
    const { views, sentinels } = this.run.world;
    const view = [...views, ...sentinels].find(({ name }) => name === node);
    this.lines.set(key, line);
    line.attempt = this.run.connect(
      client,
      { host: view?.process.machine.address ?? node, port: view?.port ?? 0 },
      {
        onData: (chunk) => {
          try {
            decoder.push(chunk);
            for (let reply = decoder.next(); reply !== undefined; reply = decoder.next()) this.replied(line, reply);
          } catch {
            // Disconnect on data that cannot be decoded, such as the replication stream after SYNC or PSYNC.
            this.hangUp(client, node);
          }
        },
        onWritable: () => undefined,
        onClose: (problem) => this.closed(key, problem),
      },
      (connection) => {
        line.connection = connection;
        this.write(line);
      },
    );
    return line;
  }

  private replied(line: ConsoleConnection, reply: Reply): void {
    const exchange = line.waiting.shift() ?? line.last;
    if (exchange === null) return;
    line.last = exchange;
    this.write(line);
    const [, slot = '', moved = ''] =
      reply instanceof ErrorReply && reply.code === 'MOVED' ? reply.text.split(' ') : [];
    const owner = moved === '' ? null : this.run.world.observers.places.node(bytes(moved));
    if (owner !== null && exchange.redirects.length < REDIRECTS_MAX) {
      exchange.slot = slot;
      exchange.redirects.push(owner.name);
      return this.send(exchange, owner.name);
    }
    const all = exchange.state === 'waiting' ? replyText(reply) : `${exchange.reply}\n${replyText(reply)}`;
    exchange.reply = all.length > REPLY_LENGTH_MAX ? `${startOf(all, REPLY_LENGTH_MAX)}…` : all;
    exchange.state = reply instanceof ErrorReply ? 'error' : 'ok';
    exchange.endedAt ??= this.run.nowMicros;
  }

  private closed(key: string, problem: NetError | null): void {
    for (const exchange of this.lines.get(key)?.waiting ?? [])
      Object.assign(exchange, { state: 'closed', problem, endedAt: this.run.nowMicros });
    this.lines.delete(key);
  }
}
