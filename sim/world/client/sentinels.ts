/**
 * Queries the sentinels that a client knows. They are tried in turn, each over a new connection with a short timeout.
 * After an error, a timeout or a nil reply, the next is tried. The sentinel that replied is tried first next time.
 *
 * Source: steps 1 and 2 of "Guidelines for Redis clients with support for Redis Sentinel", and "Connecting to replicas"
 * there.
 */
import {
  type Bytes,
  type Host,
  type Reply,
  SENTINEL_COMMAND,
  assert,
  bytes,
  detach,
  utf8,
} from '../../../engine/index.ts';
import type { SentinelService } from '../../model/topology/sentinelService.ts';
import { authGreetings } from './greetings.ts';
import { type Greeting, RedisClient, type ServerName, parseServerName } from './redisClient.ts';

/** The time that one sentinel has to accept the connection and reply. The guidelines suggest a few hundred ms. */
export const SENTINEL_TIMEOUT_MS = 300;
/** The delay before retrying after no sentinel gave an address, or after the server had the wrong role. */
export const SENTINEL_RETRY_MS = 300;

const SENTINEL: Bytes = bytes('SENTINEL');
const REPLICAS: Bytes = bytes('REPLICAS');

/** Flags of a replica that cannot be used. */
const UNUSABLE_FLAGS: readonly string[] = ['s_down', 'o_down', 'disconnected'];

export class Sentinels {
  private readonly host: Host;
  private readonly name: Bytes;
  private readonly greetings: readonly Greeting[];
  private readonly timeoutMs: number;
  /** The sentinels, in the order in which they are queried. */
  private order: readonly ServerName[];
  /** The connection of the query in progress, if any. */
  private asking: RedisClient | null = null;

  /** `timeoutMs` applies to each sentinel separately. */
  constructor(host: Host, { name, sentinels, password }: SentinelService, timeoutMs: number = SENTINEL_TIMEOUT_MS) {
    this.host = host;
    this.timeoutMs = timeoutMs;
    this.name = utf8(name);
    this.greetings = authGreetings(password);
    this.order = sentinels.map(parseServerName);
  }

  /** Queries the primary's address. `done` gets null if no sentinel knows it. Only one query may run at a time. */
  askPrimary(done: (server: ServerName | null) => void): void {
    this.ask([SENTINEL, bytes(SENTINEL_COMMAND.primaryAddress), this.name], readAddress, done);
  }

  /** Queries the addresses of the replicas that are not marked down. `done` gets null if no sentinel lists replicas. */
  askReplicas(done: (servers: readonly ServerName[] | null) => void): void {
    this.ask([SENTINEL, REPLICAS, this.name], readReplicas, done);
  }

  /** Cancels the query in progress, without calling its `done` callback. */
  cancel(): void {
    const { asking } = this;
    this.asking = null;
    asking?.close('given up');
  }

  /** Moves a sentinel to the front of the query order. */
  prefer(sentinel: ServerName): void {
    this.order = [sentinel, ...this.order.filter((other) => !sameServer(other, sentinel))];
  }

  private ask<Value>(
    argv: readonly Bytes[],
    read: (reply: Reply) => Value | null,
    done: (value: Value | null) => void,
  ): void {
    assert(this.asking === null, 'one question at a time');
    const round = this.order;
    const askNext = (index: number): void => {
      const sentinel = round[index];
      this.asking = null;
      if (sentinel === undefined) {
        done(null);
        return;
      }
      let value: Value | null = null;
      const question: Greeting = {
        argv,
        refusal: (reply) => {
          value = read(reply);
          return value === null ? 'it does not know' : null;
        },
      };
      const client: RedisClient = new RedisClient(
        this.host,
        this.timeoutMs,
        {
          opened: () => {
            this.asking = null;
            client.close('answered');
            this.prefer(sentinel);
            done(value);
          },
          lost: () => {
            if (this.asking === client) askNext(index + 1);
          },
        },
        [...this.greetings, question],
      );
      this.asking = client;
      client.open(sentinel);
    };
    askNext(0);
  }
}

export const sameServer = (left: ServerName, right: ServerName): boolean =>
  left.host === right.host && left.port === right.port;

/**
 * Parses an address from a sentinel's reply or message. Returns null if it is missing, as for an unresolved hostname.
 */
export const readServer = (host: unknown, port: unknown): ServerName | null => {
  if (typeof host !== 'string' || host === '' || typeof port !== 'string' || !/^[1-9][0-9]{0,4}$/.test(port))
    return null;
  return { host: detach(host as Bytes), port: Number(port) };
};

const readAddress = (reply: Reply): ServerName | null =>
  Array.isArray(reply) && reply.length === 2 ? readServer(reply[0], reply[1]) : null;

const readReplicas = (reply: Reply): readonly ServerName[] | null => {
  if (!Array.isArray(reply)) return null;
  return (reply as readonly Reply[]).flatMap((item) => {
    const fields = readFields(item);
    const server = readServer(fields.get('ip'), fields.get('port'));
    const flags = String(fields.get('flags') ?? '').split(',');
    return server === null || flags.some((flag) => UNUSABLE_FLAGS.includes(flag)) ? [] : [server];
  });
};

/** Parses a RESP2 map, which is an array of alternating names and values. */
const readFields = (item: Reply): ReadonlyMap<unknown, unknown> => {
  const list: readonly Reply[] = Array.isArray(item) ? item : [];
  return new Map(list.flatMap((name, index) => (index % 2 === 0 ? [[name, list[index + 1]] as const] : [])));
};
