/**
 * A client's map from slots to servers, read from CLUSTER SLOTS and updated by each MOVED. A refresh queries the known
 * nodes in turn, each over a new connection.
 *
 * Invariant: a queried node moves to the end of the list, so that a node with a stale map cannot keep misleading the
 * client.
 */
import { type Bytes, ErrorReply, type Host, type Reply, SLOTS, bytes, detach } from '../../../../engine/index.ts';
import { authGreetings } from '../greetings.ts';
import { type Greeting, RedisClient, type ServerName, parseServerName } from '../redisClient.ts';

/** The time that one node has to accept the connection and reply to CLUSTER SLOTS. */
const SLOTS_TIMEOUT_MS = 300;

const CLUSTER_SLOTS: readonly Bytes[] = [bytes('CLUSTER'), bytes('SLOTS')];

/** Formats a server as `host:port`, which identifies its connection. */
export const formatServerName = ({ host, port }: ServerName): Bytes => bytes(`${host}:${port}`);

export class SlotMap {
  private readonly host: Host;
  private readonly greetings: readonly Greeting[];
  private readonly seeds: readonly ServerName[];
  /**
   * For each slot: the index of its owner in `servers`. A typed array lets a refresh fill a whole range of slots in one
   * call.
   */
  private readonly owners: Uint16Array = new Uint16Array(SLOTS);
  /** The slot owners that `owners` refers to. Index 0 is null, for slots without an owner. */
  private servers: (ServerName | null)[] = [null];
  /** The known nodes, in the order in which a refresh queries them. */
  private order: ServerName[];
  private asking: RedisClient | null = null;

  constructor(host: Host, nodes: readonly string[], password: string | undefined) {
    this.host = host;
    this.greetings = authGreetings(password);
    this.seeds = nodes.map(parseServerName);
    this.order = [...this.seeds];
  }

  get isRefreshing(): boolean {
    return this.asking !== null;
  }

  owner(slot: number): ServerName | null {
    return this.servers[this.owners[slot] ?? 0] ?? null;
  }

  /** Records the new owner of a slot from a MOVED reply. */
  moved(slot: number, server: ServerName): void {
    this.owners[slot] = this.numberOf(server);
  }

  /** Queries the nodes one at a time until one returns a slot map. `done` receives whether any did. */
  refresh(done: (isKnown: boolean) => void): void {
    this.askNext(this.order.length, done);
  }

  /** Cancels the refresh in progress, without calling its `done` callback. */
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
    const known = this.servers.findIndex(
      (name) => name !== null && name.host === server.host && name.port === server.port,
    );
    return known >= 0 ? known : this.servers.push(server) - 1;
  }

  private take(ranges: readonly SlotRange[]): void {
    this.servers = [null];
    this.owners.fill(0);
    const known = new Map(this.order.map((server) => [formatServerName(server), server]));
    for (const { first, last, servers } of ranges) {
      const [owner] = servers;
      if (owner !== undefined) this.owners.fill(this.numberOf(owner), first, last + 1);
      for (const server of servers)
        if (!known.has(formatServerName(server))) known.set(formatServerName(server), server);
    }
    this.order = [...known.values()];
  }
}

/** A range of slots and its servers: the primary first, then its replicas. */
interface SlotRange {
  readonly first: number;
  readonly last: number;
  readonly servers: readonly ServerName[];
}

/**
 * Parses a CLUSTER SLOTS reply, or returns null if it is an error or empty. An empty address means the queried node.
 */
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
