/**
 * Queries the state of nodes and sentinels, from an address that partitions do not affect. These replies and the logs
 * are all that a real run knows about its servers.
 */
import {
  type Bytes,
  ErrorReply,
  type Host,
  type Reply,
  type Role,
  SENTINEL_COMMAND,
  bytes,
  roleOfWord,
  utf8,
} from '../../../engine/index.ts';
import { authGreetings } from '../../../sim/world/client/greetings.ts';
import { RedisClient } from '../../../sim/world/client/redisClient.ts';
import { type SlotClaim, claimOf, nodeIdOf } from './clusterRoles.ts';

/** The timeout of a query. A node that does not reply in time is assumed to be in its last reported state. */
const REPLY_MS_MAX = 250;

/** The replication state that a data node reports. */
export interface ReportedNodeState {
  readonly role: Role;
  /** The `host:port` of the node's primary, or null if it is a primary itself. */
  readonly primary: string | null;
  readonly isConnected: boolean;
  readonly offset: number;
  readonly replicationId: string | null;
}

export interface ServerEndpoint {
  readonly address: string;
  readonly port: number;
  readonly password: string | null;
}

export class Observer {
  private readonly host: Host;

  constructor(host: Host) {
    this.host = host;
  }

  /**
   * Sends the requests on a new connection. Returns their replies in order, or null on a timeout or lost connection.
   */
  ask(
    { address, port, password }: ServerEndpoint,
    requests: readonly (readonly string[])[],
  ): Promise<readonly Reply[] | null> {
    return new Promise((resolve) => {
      const replies: Reply[] = [];
      let isOver = false;
      const end = (result: readonly Reply[] | null): void => {
        if (isOver) return;
        isOver = true;
        clearTimeout(timer);
        client.close('seen');
        resolve(result);
      };
      const timer = setTimeout(() => end(null), REPLY_MS_MAX);
      const client: RedisClient = new RedisClient(
        this.host,
        REPLY_MS_MAX,
        {
          opened: () => {
            for (const words of requests) {
              client.send(
                words.map((word) => utf8(word)),
                (reply) => {
                  if (reply === undefined) return;
                  replies.push(reply);
                  if (replies.length === requests.length) end(replies);
                },
              );
            }
          },
          lost: () => end(null),
        },
        authGreetings(password ?? undefined),
      );
      client.open({ host: bytes(address), port });
    });
  }

  async node(endpoint: ServerEndpoint): Promise<ReportedNodeState | null> {
    const replies = await this.ask(endpoint, [['ROLE'], ['INFO', 'replication']]);
    return replies === null ? null : readNode(replies[0] as Reply, replies[1] as Reply);
  }

  /** Returns the `address:port` that a sentinel reports for the primary `name`, or null. */
  async reportedPrimary(endpoint: ServerEndpoint, name: string): Promise<string | null> {
    const replies = await this.ask(endpoint, [['SENTINEL', SENTINEL_COMMAND.primaryAddress, name]]);
    const reply = replies?.[0];
    return Array.isArray(reply) && reply.length === 2 ? `${String(reply[0])}:${String(reply[1])}` : null;
  }

  /** Returns a cluster node's ID and the slots that it claims, or null if it does not reply. */
  async member(
    endpoint: ServerEndpoint,
  ): Promise<{ readonly id: string | null; readonly claim: SlotClaim | null } | null> {
    const reply = (await this.ask(endpoint, [['CLUSTER', 'NODES']]))?.[0];
    return typeof reply === 'string' ? { id: nodeIdOf(reply), claim: claimOf(reply) } : null;
  }

  /** Returns the node's view of slot ownership, as sorted `first-last owner` strings. */
  async slotMap(endpoint: ServerEndpoint): Promise<readonly string[] | null> {
    const reply = (await this.ask(endpoint, [['CLUSTER', 'SLOTS']]))?.[0];
    if (!Array.isArray(reply)) return null;
    return (reply as readonly (readonly Reply[])[])
      .map(([first, last, owner]) => {
        const name = Array.isArray(owner) ? String(owner[2]) : '';
        return `${String(first)}-${String(last)} ${name}`;
      })
      .sort();
  }
}

/**
 * Parses the replies to ROLE and INFO replication. ROLE gives a primary's offset and replicas, or a replica's primary
 * host and port, link state and offset.
 */
const readNode = (role: Reply, info: Reply): ReportedNodeState | null => {
  if (!Array.isArray(role) || info instanceof ErrorReply || typeof info !== 'string') return null;
  const words = role as readonly Reply[];
  const kind = roleOfWord(String(words[0]));
  // Matches the current replication ID, not `replid2`, which is the ID from before the last promotion.
  const replicationId = /_replid:([0-9a-f]{40})/.exec(info as Bytes)?.[1] ?? null;
  if (kind === 'primary')
    return { role: kind, primary: null, isConnected: true, offset: Number(words[1]), replicationId };
  if (kind !== 'replica') return null;
  return {
    role: kind,
    primary: `${String(words[1])}:${String(words[2])}`,
    isConnected: words[3] === 'connected',
    offset: Number(words[4]),
    replicationId,
  };
};
