/**
 * Estimates the memory of the process: a constant for the program, each key's estimate, and what clients and
 * replication need. Used by INFO, MEMORY and `maxmemory`.
 *
 * The estimate never scans all keys: either the sum is kept up to date (`keyspace/memoryLedger.ts`), or it is
 * extrapolated from a fixed number of keys. Since Redis 7.0 the backlog and all replicas share one buffer.
 * Source: getMemoryOverheadData in object.c and freeMemoryGetNotCountedMemory in evict.c of Redis 7.0, for what counts.
 */
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { entryBytes, tablesBytes } from '../../keyspace/memoryEstimate.ts';
import { countedBytesMax } from '../../replication/backlog.ts';
import type { PrimarySide } from '../../replication/primarySide.ts';
import type { ReplicaSide } from '../../replication/replicaSide.ts';
import type { Config } from '../config/config.ts';
import type { Persistence } from '../persistence/persistence.ts';
import type { ServerState } from '../state/serverState.ts';
import { clientMemory, countClient } from '../state/clientMemory.ts';

/** Memory of redis-server 7.0 right after its start. */
const STARTUP_BYTES = 876_160;
/** The copy-on-write cost of one write while a forked child runs: about three memory pages. */
const COW_BYTES_PER_WRITE = 3 * 4096;
const SAMPLED_KEYS_MAX = 32;

/** Estimates how many of `data` bytes are duplicated by copy-on-write after `writes` writes to random keys. */
export const copiedBytes = (data: number, writes: number): number => {
  const changed = writes * COW_BYTES_PER_WRITE;
  return changed === 0 ? 0 : Math.floor((data * changed) / (data + changed));
};

export interface MemoryStats {
  readonly total: number;
  readonly peak: number;
  readonly startup: number;
  readonly dataset: number;
  readonly overhead: number;
  /** The replication buffer up to `repl-backlog-size`. `replicas` is the rest of it. */
  readonly backlog: number;
  readonly replicas: number;
  /** The part of `total` that is not compared with `maxmemory`. */
  readonly notCounted: number;
  readonly clients: number;
  readonly aofBuffer: number;
  readonly keys: number;
  /** The sizes in bytes of the key table and expiry table of each non-empty database. */
  readonly databases: readonly { readonly id: number; readonly keys: number; readonly expiring: number }[];
}

export interface MemoryUseDependencies {
  readonly config: Config;
  readonly keyspace: Keyspace;
  readonly primarySide: Pick<PrimarySide, 'trimBacklog' | 'replicas'>;
  readonly replicaSide: Pick<ReplicaSide, 'syncBallastBytes'>;
  readonly state: ServerState;
  readonly persistence: Pick<Persistence, 'aof'>;
}

export class MemoryUse {
  private readonly deps: MemoryUseDependencies;
  private peak = STARTUP_BYTES;

  constructor(deps: MemoryUseDependencies) {
    this.deps = deps;
  }

  stats(): MemoryStats {
    const { config, keyspace, state, primarySide } = this.deps;
    const databases = keyspace.databases
      .filter((database) => database.size > 0)
      .map((database) => ({
        id: database.id,
        keys: tablesBytes(database.size, 0),
        expiring: tablesBytes(0, database.expiringSize),
      }));
    const tables = databases.reduce((sum, { keys, expiring }) => sum + keys + expiring, 0);
    const entries = this.entriesBytes();
    const clients = this.measureClients();
    const stream = this.streamBytes();
    const backlog = primarySide.replicas().length > 0 ? Math.min(stream, config.number('repl-backlog-size')) : stream;
    const replicas = stream - backlog;
    const aofBuffer = this.aofBytes();
    const overhead = STARTUP_BYTES + tables + backlog + replicas + clients + aofBuffer;
    const total = overhead + entries + this.deps.replicaSide.syncBallastBytes;
    this.peak = Math.max(this.peak, total);
    state.clientsBytes = clients;
    return {
      total,
      peak: this.peak,
      startup: STARTUP_BYTES,
      dataset: entries,
      overhead,
      backlog,
      replicas,
      notCounted: stream - this.countedStreamBytes() + aofBuffer,
      clients,
      aofBuffer,
      keys: keyspace.size,
      databases,
    };
  }

  /**
   * Returns the memory that counts towards `maxmemory`. It excludes the replication buffer beyond the backlog's size,
   * and the AOF buffer. Client memory is cached, and remeasured by the cron or when a client's buffers grow large or
   * shrink again.
   */
  counted(): number {
    return STARTUP_BYTES + this.dataBytes() + this.countedStreamBytes() + this.clients;
  }

  /** Returns the machine memory that the process occupies, including copy-on-write pages. Updates no statistics. */
  residentBytes(): number {
    const { keyspace, state } = this.deps;
    const data = this.dataBytes();
    let clients = 0;
    for (const client of state.clients.values())
      if (client.kind !== 'replica') clients += clientMemory(client, keyspace.nowMs).total;
    return (
      STARTUP_BYTES +
      data +
      copiedBytes(data, state.saver.changesSinceFork) +
      this.streamBytes() +
      this.deps.replicaSide.syncBallastBytes +
      clients +
      this.aofBytes()
    );
  }

  /** The memory used by all clients except replicas. */
  get clients(): number {
    return (this.deps.state.clientsBytes ??= this.measureClients());
  }

  private streamBytes(): number {
    const { config, primarySide, state } = this.deps;
    primarySide.trimBacklog();
    if (config.version.behaviour.sharesStream) return state.history.backlog?.memoryBytes ?? 0;
    return primarySide.replicas().reduce((sum, { client }) => sum + client.outputBytes, this.countedStreamBytes());
  }

  private aofBytes(): number {
    const { aof } = this.deps.persistence;
    return aof.writer.bufferLength + aof.rewriteBufferBytes;
  }

  private countedStreamBytes(): number {
    const { config, state } = this.deps;
    const { backlog } = state.history;
    return backlog === null ? 0 : Math.min(backlog.memoryBytes, countedBytesMax(config.number('repl-backlog-size')));
  }

  private measureClients(): number {
    const {
      keyspace: { nowMs },
      state,
    } = this.deps;
    let sum = 0;
    for (const client of state.clients.values()) {
      countClient(client, nowMs);
      sum += client.countedBytes;
    }
    return sum;
  }

  /** Returns the memory used by all keys and values, including the databases' hash tables. */
  private dataBytes(): number {
    let tables = 0;
    for (const database of this.deps.keyspace.databases) {
      if (database.size > 0) tables += tablesBytes(database.size, database.expiringSize);
    }
    return tables + this.entriesBytes();
  }

  private entriesBytes(): number {
    const { ledger } = this.deps.keyspace;
    if (ledger !== null) return ledger.total;
    let sum = 0;
    for (const database of this.deps.keyspace.databases) {
      const entries = database.entries();
      if (entries.length === 0) continue;
      const step = Math.max(1, Math.floor(entries.length / SAMPLED_KEYS_MAX));
      let weighed = 0;
      let count = 0;
      for (let index = 0; index < entries.length; index += step) {
        weighed += entryBytes(entries[index] as (typeof entries)[number]);
        count++;
      }
      sum += Math.floor((weighed / count) * entries.length);
    }
    return sum;
  }
}
