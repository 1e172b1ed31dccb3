/**
 * A client's map of a cluster: which server has which slots, from CLUSTER SLOTS and updated by each MOVED. To renew it,
 * the known nodes are asked in turn, each over a connection of its own.
 *
 * Always holds: a node that was asked goes to the end of the list, so one with an old map does not mislead the client
 * again and again.
 */
import { type Bytes, ErrorReply, type Host, type Reply, SLOTS, bytes, detach } from '../../../engine/index.ts';
import { authGreetings } from '../greetings.ts';
import { type Greeting, RedisClient, type ServerName, parseServerName } from '../redisClient.ts';

/** Time for one node to accept the connection and to answer. */
const SLOTS_TIMEOUT_MS = 300;

const CLUSTER_SLOTS: readonly Bytes[] = [bytes('CLUSTER'), bytes('SLOTS')];

/** `host:port`, by which connections are told apart. */
export const placeOf = ({ host, port }: ServerName): Bytes => bytes(`${host}:${port}`);

export class SlotMap {
  private readonly host: Host;
  private readonly greetings: readonly Greeting[];
  private readonly seeds: readonly ServerName[];
  /** For each slot: the index of its owner in `servers`. Whole ranges are set at once when the map is renewed. */
  private readonly owners: Uint16Array = new Uint16Array(SLOTS);
  /** Index 0 is null, for slots without an owner. */
  private servers: (ServerName | null)[] = [null];
  /** In the order in which they are asked. */
  private order: ServerName[];
  private asking: RedisClient | null = null;

  constructor(host: Host, nodes: readonly string[], password: string | undefined) {
    this.host = host;
    this.greetings = authGreetings(password);
    this.seeds = nodes.map(parseServerName);
    this.order = [...this.seeds];
  }

  get isAsking(): boolean {
    return this.asking !== null;
  }

  owner(slot: number): ServerName | null {
    return this.servers[this.owners[slot] ?? 0] ?? null;
  }

  /** A MOVED answer names the new owner. */
  moved(slot: number, server: ServerName): void {
    this.owners[slot] = this.numberOf(server);
  }

  /** Asks each node once until one tells of slots; `done` gets whether one did. One question at a time. */
  refresh(done: (isKnown: boolean) => void): void {
    this.askNext(this.order.length, done);
  }

  /** Stops the current question; its `done` is never called. */
  cancel(): void {
    const { asking } = this;
    this.asking = null;
    asking?.close('given up');
  }

  private askNext(left: number, done: (isKnown: boolean) => void): void {
    this.asking = null;
    const server = this.order.shift();
    if (server === undefined || left === 0) {
      if (server !== undefined) this.order.unshift(server);
      done(false);
      return;
    }
    this.order.push(server);
    let ranges: readonly SlotRange[] | null = null;
    const question: Greeting = {
      argv: CLUSTER_SLOTS,
      refusal: (reply) => {
        ranges = readSlots(reply, server);
        return ranges === null ? 'it knows no slots' : null;
      },
    };
    const client: RedisClient = new RedisClient(
      this.host,
      SLOTS_TIMEOUT_MS,
      {
        opened: () => {
          this.asking = null;
          client.close('answered');
          this.take(ranges ?? []);
          done(true);
        },
        lost: () => {
          if (this.asking === client) this.askNext(left - 1, done);
        },
      },
      [...this.greetings, question],
    );
    this.asking = client;
    client.open(server);
  }

  private numberOf(server: ServerName): number {
    const known = this.servers.findIndex((one) => one !== null && one.host === server.host && one.port === server.port);
    return known >= 0 ? known : this.servers.push(server) - 1;
  }

  private take(ranges: readonly SlotRange[]): void {
    this.servers = [null];
    this.owners.fill(0);
    const known = new Map(this.order.map((server) => [placeOf(server), server]));
    for (const { first, last, servers } of ranges) {
      const [owner] = servers;
      if (owner !== undefined) this.owners.fill(this.numberOf(owner), first, last + 1);
      for (const server of servers) if (!known.has(placeOf(server))) known.set(placeOf(server), server);
    }
    this.order = [...known.values()];
  }
}

/** A range of slots: the primary first, then its replicas. */
interface SlotRange {
  readonly first: number;
  readonly last: number;
  readonly servers: readonly ServerName[];
}

/** Null: an error, or no slot has an owner. An empty address means the node that answered. */
const readSlots = (reply: Reply, asked: ServerName): readonly SlotRange[] | null => {
  if (reply instanceof ErrorReply || !Array.isArray(reply) || reply.length === 0) return null;
  const ranges: SlotRange[] = [];
  for (const item of reply as readonly Reply[]) {
    const [first, last, ...nodes] = Array.isArray(item) ? (item as readonly Reply[]) : [];
    if (typeof first !== 'number' || typeof last !== 'number' || first < 0 || last >= SLOTS || first > last)
      return null;
    ranges.push({ first, last, servers: nodes.flatMap((node) => readNode(node, asked)) });
  }
  return ranges;
};

const readNode = (node: Reply, asked: ServerName): readonly ServerName[] => {
  const [host, port] = Array.isArray(node) ? (node as readonly Reply[]) : [];
  if (typeof port !== 'number') return [];
  return [{ host: typeof host === 'string' && host !== '' ? detach(host as Bytes) : asked.host, port }];
};
