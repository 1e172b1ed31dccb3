/**
 * Deletes expired keys in the cron and at the end of an event-loop turn. A primary deletes none while requests are
 * paused. Replicas wait for their primary's deletions, but a writable replica expires keys whose TTL its own clients
 * set.
 * Source: databasesCron in server.c and expireSlaveKeys in expire.c of Redis 7.0.
 */
import { ActiveExpiry, type ExpiryPace } from '../commands/keys/activeExpiry.ts';
import { NO_EXPIRY } from '../keyspace/entry.ts';
import { expireFields } from '../keyspace/fieldExpiry.ts';
import type { ServerComponents } from './serverComponents.ts';

type ExpiringKeysDependencies = Pick<
  ServerComponents,
  'host' | 'config' | 'keyspace' | 'state' | 'replicaSide' | 'clusterMode' | 'pause' | 'observation' | 'dispatch'
>;

/** An expiry pass on a writable replica stops after finding more than this many unexpired keys. */
const KEPT_MAX = 3;

export class ExpiringKeys {
  private readonly deps: ExpiringKeysDependencies;
  private readonly expiry: ActiveExpiry = new ActiveExpiry();

  constructor(deps: ExpiringKeysDependencies) {
    this.deps = deps;
  }

  /** Runs an expiry cycle: `slow` in the cron, or `fast` after an event-loop turn if the last slow cycle left work. */
  cycle(kind: 'slow' | 'fast'): void {
    if (kind === 'fast' && !this.expiry.hasWorkLeft) return;
    const { host, keyspace, state, observation, pause } = this.deps;
    if (!state.activeExpiry || state.loading) return;
    if (!this.isPrimary) {
      if (kind === 'slow' && keyspace.ownExpiring.size > 0) this.expireReplicaLocalKeys();
      return;
    }
    // The data must not change while requests are paused.
    if (pause.scope(host.wallMs()) !== null) return;
    keyspace.nowMs = host.wallMs();
    keyspace.expiryMode = 'delete';
    const startedMicros = host.monotonicMicros();
    const { sampled } = this.expiry.cycle(keyspace, kind, this.pace);
    if (kind === 'slow' && keyspace.version.behaviour.expiresFields) expireFields(keyspace);
    if (sampled > 0) host.cost('element', sampled);
    observation.latency.record('expire-cycle', host.monotonicMicros() - startedMicros, keyspace.nowMs);
  }

  private get pace(): ExpiryPace {
    const { config } = this.deps;
    return { effort: config.number('active-expire-effort'), hz: config.number('hz') };
  }

  /** Whether this node is a primary. The cluster role counts too: a replica may not know its primary's address yet. */
  private get isPrimary(): boolean {
    const { replicaSide, clusterMode } = this.deps;
    return replicaSide.primary === null && clusterMode?.cluster.state.myself.isPrimary !== false;
  }

  /** Expires keys whose TTL was set by this writable replica's own clients. The deletions go to the AOF as one unit. */
  private expireReplicaLocalKeys(): void {
    const {
      host,
      keyspace,
      dispatch: { propagation },
    } = this.deps;
    const own = keyspace.ownExpiring;
    keyspace.nowMs = host.wallMs();
    propagation.unit.depth++;
    let kept = 0;
    for (const [key, databases] of own) {
      for (const database of [...databases]) {
        const entry = database.peek(key);
        const isExpired = entry !== undefined && database.isExpired(entry);
        if (isExpired) keyspace.expire(database, key);
        if (isExpired || entry === undefined || entry.expireAtMs === NO_EXPIRY) databases.delete(database);
        else kept++;
      }
      // Move the key to the end, so that the next pass starts with other keys.
      own.delete(key);
      if (databases.size > 0) own.set(key, databases);
      if (kept > KEPT_MAX) break;
    }
    propagation.unit.depth--;
    propagation.flushUnit(true);
  }
}
