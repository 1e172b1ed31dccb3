/**
 * `maxmemory`: before each command, evicts keys by the policy until the data fit. If no key can be evicted, commands
 * that need memory are refused. Memory is the estimate of `memoryUse.ts`, without the replication buffer beyond the
 * backlog's size and without the AOF buffer.
 *
 * Redis limits an eviction round by time, and this engine by the number of keys. The next round runs after waiting
 * clients have been served. By default a replica does not evict, because its primary does. Source: performEvictions,
 * isSafeToPerformEvictions and evictionPoolPopulate in evict.c of Redis 7.0.
 */
import type { Bytes } from '../../core/bytes.ts';
import { mark } from '../../core/marks.ts';
import type { Random } from '../../core/random.ts';
import { ms } from '../../core/units.ts';
import type { Host } from '../../host.ts';
import type { Client } from '../../commands/client.ts';
import type { Database } from '../../keyspace/database.ts';
import type { Entry } from '../../keyspace/entry.ts';
import { type Keyspace, UNLINK } from '../../keyspace/keyspace.ts';
import { Lfu } from '../../keyspace/lfu.ts';
import { MemoryLedger } from '../../keyspace/memoryLedger.ts';
import { type ErrorReply, error } from '../../protocol/reply.ts';
import type { Config } from '../config/config.ts';
import type { LatencyMonitor } from '../observe/latencyMonitor.ts';
import { ClientEviction } from './clientEviction.ts';
import type { MemoryUse } from './memoryUse.ts';
import type { ServerState } from '../state/serverState.ts';

export const OUT_OF_MEMORY: ErrorReply = error("OOM command not allowed when used memory > 'maxmemory'.");

/** The number of eviction candidates kept between rounds. */
const POOL_MAX = 16;
/** The most keys evicted per round: about what Redis evicts in 0.5 ms, its time limit with the default tenacity. */
const KEYS_PER_ROUND_MAX = 500;
/**
 * The number of attempts to pick a key outside a running slot import, whose keys cannot be evicted. After that, the
 * first eligible key is taken.
 */
const CHOICES_MAX = 16;

export interface EvictionDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly keyspace: Keyspace;
  readonly random: Random;
  readonly state: ServerState;
  readonly memory: MemoryUse;
  readonly latency: Pick<LatencyMonitor, 'remove' | 'record'>;
  /** Whether eviction must wait: while data are loaded or writes are paused, and on replicas. */
  isHeldBack(): boolean;
  /** Called after a key is evicted, to propagate its deletion. */
  evicted(database: Database, key: Bytes): void;
  drop(client: Client, reason: string): void;
}

/** A key that may be evicted. Keys with a higher `merit` are evicted first. */
interface Candidate {
  readonly database: Database;
  readonly key: Bytes;
  readonly merit: number;
}

export class Eviction {
  readonly clients: ClientEviction;
  private readonly deps: EvictionDependencies;
  private pool: Candidate[] = [];
  private nextDatabase = 0;
  private limit = 0;
  private policy = '';
  private samples = 0;
  private isContinuing = false;

  constructor(deps: EvictionDependencies) {
    this.deps = deps;
    this.clients = new ClientEviction(deps);
    const { config } = deps;
    for (const name of ['maxmemory-policy', 'maxmemory-samples', 'lfu-log-factor', 'lfu-decay-time']) {
      config.onChange(name, () => this.applySettings());
    }
    config.onChange('maxmemory', () => {
      this.applySettings();
      this.limitChanged();
    });
    this.applySettings();
  }

  /** Result of the last `makeRoom`. Scripts use it for all their commands. */
  hasRoom = true;

  /** Whether `maxmemory` is set. */
  get isOn(): boolean {
    return this.limit > 0;
  }

  /** Evicts keys until memory is below the limit. Returns false if that is impossible. */
  makeRoom(): boolean {
    const hasRoom = this.free();
    if (hasRoom !== this.hasRoom) mark(this.deps.host, hasRoom ? 'memoryFreed' : 'memoryFull');
    this.hasRoom = hasRoom;
    return hasRoom;
  }

  private free(): boolean {
    const { deps } = this;
    if (this.limit === 0 || deps.isHeldBack()) return true;
    let excess = deps.memory.counted() - this.limit;
    if (excess <= 0) return true;
    if (this.policy === 'noeviction') return false;
    const startedMicros = deps.host.monotonicMicros();
    let chosen = this.choose();
    for (let count = 1; chosen !== null; count++) {
      this.evict(chosen.database, chosen.key);
      excess = deps.memory.counted() - this.limit;
      if (excess <= 0) break;
      if (count >= KEYS_PER_ROUND_MAX) {
        this.continueSoon();
        break;
      }
      chosen = this.choose();
    }
    deps.latency.record('eviction-cycle', deps.host.monotonicMicros() - startedMicros, deps.host.wallMs());
    return chosen !== null;
  }

  private limitChanged(): void {
    if (this.limit === 0) return;
    const used = this.deps.memory.counted();
    if (used > this.limit) {
      this.deps.host.log(
        'warning',
        `WARNING: the new maxmemory value set via CONFIG SET (${this.limit}) is smaller than the current memory usage ` +
          `(${used}). This will result in key eviction and/or the inability to accept new write commands depending on the maxmemory-policy.`,
      );
    }
    this.continueSoon();
  }

  /** Schedules another eviction round, to run after waiting clients have been served. */
  private continueSoon(): void {
    if (this.isContinuing) return;
    this.isContinuing = true;
    this.deps.host.setTimer(ms(0), () => {
      this.isContinuing = false;
      this.makeRoom();
    });
  }

  /** Remeasures client memory, continues eviction and enforces `maxmemory-clients`. */
  cron(): void {
    this.deps.state.clientsBytes = null;
    if (this.isOn) this.makeRoom();
    this.clients.enforce();
  }

  private applySettings(): void {
    const { config, keyspace, random } = this.deps;
    this.limit = config.number('maxmemory');
    this.hasRoom = true;
    this.policy = config.text('maxmemory-policy');
    this.samples = config.number('maxmemory-samples');
    this.pool = [];
    keyspace.lfu = this.policy.endsWith('lfu')
      ? new Lfu(random, config.number('lfu-log-factor'), config.number('lfu-decay-time'))
      : null;
    keyspace.ignoresReads = this.policy.endsWith('lrm');
    if (this.limit === 0 && keyspace.ballast === undefined) keyspace.ledger = null;
    else if (keyspace.ledger === null) {
      keyspace.ledger = new MemoryLedger();
      keyspace.recount();
    }
  }

  private evict(database: Database, key: Bytes): void {
    const { deps } = this;
    const { ballast, ballastBytes } = deps.keyspace;
    deps.latency.remove('eviction-del', database, key, deps.keyspace.deletionNames.eviction === UNLINK);
    database.notify('e', 'evicted', key);
    deps.state.stats.evictedKeys += Math.max(1, ballast?.keysIn(ballastBytes - deps.keyspace.ballastBytes) ?? 0);
    deps.host.cost('element', this.samples);
    deps.evicted(database, key);
  }

  private choose(): Pick<Candidate, 'database' | 'key'> | null {
    for (let tries = 0; tries < CHOICES_MAX; tries++) {
      const chosen = this.policy.endsWith('random') ? this.chooseAny() : this.chooseBest();
      if (chosen === null || !chosen.database.isImported(chosen.key)) return chosen;
    }
    const database = this.deps.keyspace.database(0);
    const own = this.entriesOf(database).find(({ key }) => !database.isImported(key));
    return own === undefined ? null : { database, key: own.key };
  }

  private entriesOf(database: Database): readonly Entry[] {
    return this.policy.startsWith('allkeys') ? database.entries() : database.expiringEntries();
  }

  /** Picks a random key to evict, visiting the databases in round-robin order. */
  private chooseAny(): Pick<Candidate, 'database' | 'key'> | null {
    const { keyspace, random } = this.deps;
    for (let tries = 0; tries < keyspace.databases.length; tries++) {
      this.nextDatabase = (this.nextDatabase + 1) % keyspace.databases.length;
      const database = keyspace.database(this.nextDatabase);
      const entries = this.entriesOf(database);
      if (entries.length > 0) return { database, key: (entries[random.below(entries.length)] as Entry).key };
    }
    return null;
  }

  private chooseBest(): Candidate | null {
    for (;;) {
      let total = 0;
      for (const database of this.deps.keyspace.databases) {
        const entries = this.entriesOf(database);
        total += entries.length;
        if (entries.length > 0) this.sample(database, entries);
      }
      if (total === 0) return null;
      for (let best = this.pool.pop(); best !== undefined; best = this.pool.pop()) {
        const entry = best.database.peek(best.key);
        // The key may have been deleted or lost its TTL since it entered the pool.
        if (entry !== undefined && (this.policy.startsWith('allkeys') || entry.expiryPlace >= 0)) return best;
      }
    }
  }

  private sample(database: Database, entries: readonly Entry[]): void {
    const { pool } = this;
    const count = Math.min(this.samples, entries.length);
    for (let drawn = 0; drawn < count; drawn++) {
      const entry =
        count === entries.length
          ? (entries[drawn] as Entry)
          : (entries[this.deps.random.below(entries.length)] as Entry);
      const merit = this.merit(entry);
      if (pool.some((candidate) => candidate.key === entry.key && candidate.database === database)) continue;
      if (pool.length >= POOL_MAX && merit <= (pool[0] as Candidate).merit) continue;
      const index = pool.findIndex((candidate) => candidate.merit > merit);
      pool.splice(index < 0 ? pool.length : index, 0, { database, key: entry.key, merit });
      if (pool.length > POOL_MAX) pool.shift();
    }
  }

  private merit(entry: Readonly<Entry>): number {
    const { host, keyspace } = this.deps;
    if (this.policy === 'volatile-ttl') return -entry.expireAtMs;
    const nowMs = host.wallMs();
    return keyspace.lfu === null ? nowMs - entry.accessedMs : 255 - keyspace.lfu.frequency(entry.accessedMs, nowMs);
  }
}
