/**
 * Decides whether a cluster node serves a request or redirects it, and whether clients blocked on keys must be
 * redirected. Source: processCommand in server.c and clientsCronHandleTimeout in timeout.c of Redis 7.0.
 */
import type { Host } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { InvariantError } from '../../core/errors.ts';
import type { Client } from '../../commands/client.ts';
import type { ClusterState } from '../../cluster/clusterState.ts';
import { blockedClientRedirection, isServedLocally, redirection } from '../../cluster/redirect.ts';
import { NO_EXPIRY } from '../../keyspace/entry.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import type { ErrorReply } from '../../protocol/reply.ts';
import { keysOf } from '../catalogue/commandKeys.ts';
import type { Command } from '../catalogue/commandTable.ts';

const SHARD_COMMANDS: readonly string[] = ['ssubscribe', 'sunsubscribe', 'spublish'];

export class ClusterGate {
  private readonly state: ClusterState;
  private readonly host: Host;
  private readonly keyspace: Keyspace;
  private readonly find: (argv: readonly Bytes[]) => Command | undefined;

  constructor(
    state: ClusterState,
    host: Host,
    keyspace: Keyspace,
    find: (argv: readonly Bytes[]) => Command | undefined,
  ) {
    this.state = state;
    this.host = host;
    this.keyspace = keyspace;
    this.find = find;
  }

  /**
   * Returns an error such as MOVED or ASK, or null if this node serves the request. EXEC is routed by its queued keys.
   */
  redirection(client: Client, command: Command, argv: readonly Bytes[]): ErrorReply | null {
    if (client.kind === 'primary' || client.imported !== null) return null;
    const queued = command.name === 'exec' ? client.transaction : null;
    const keys =
      queued === null ? keysOf(command, argv) : queued.queue.flatMap((words) => keysOf(this.command(words), words));
    if (keys.length === 0 || (keys.length === 1 && isServedLocally(this.state, keys[0] as Bytes))) return null;
    return redirection(
      this.state,
      {
        keys,
        isWrite: command.effectsOf(argv).isWrite,
        queuedWrites: queued?.writes ?? false,
        isShardPubsub: SHARD_COMMANDS.includes(command.name),
        isMigrate: command.name === 'migrate',
        isAsking: client.isAsking || command.flags.includes('asking'),
        isReadOnlyClient: client.isReadOnly,
      },
      (key) => this.exists(key),
    );
  }

  /** Returns a redirection error if the client is blocked on keys that this node no longer serves, or else null. */
  redirectionOfWaiting(client: Client): ErrorReply | null {
    const { blocked } = client;
    if (blocked?.kind !== 'keys') return null;
    const mayRead = client.isReadOnly && !this.command(blocked.argv).isWrite;
    return blockedClientRedirection(this.state, blocked.blocking.keys[0] as Bytes, mayRead);
  }

  private command(argv: readonly Bytes[]): Command {
    const command = this.find(argv);
    if (command === undefined) throw new InvariantError('a request that was accepted has a command');
    return command;
  }

  /** Returns whether a key exists. An expired key counts as missing even if it has not been deleted yet. */
  private exists(key: Bytes): boolean {
    const entry = this.keyspace.database(0).peek(key);
    return entry !== undefined && (entry.expireAtMs === NO_EXPIRY || entry.expireAtMs >= this.host.wallMs());
  }
}
