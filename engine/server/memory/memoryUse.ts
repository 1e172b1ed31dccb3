/**
 * Estimates the memory of the process: a constant for the program, each key's estimate, and what clients and
 * replication need. Used by INFO, MEMORY and `maxmemory`.
 *
 * It never looks at all keys: either the sum is kept up to date (`keyspace/memoryLedger.ts`), or it is extrapolated
 * from a fixed number of keys. Source: getMemoryOverheadData in object.c of Redis 7.0, for what counts.
 */
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { entryBytes, tablesBytes } from '../../keyspace/memoryEstimate.ts';
import type { Persistence } from '../persistence/persistence.ts';
import type { ServerState } from '../state/serverState.ts';
import { clientMemory } from '../state/clientMemory.ts';

/** Memory of redis-server 7.0 right after its start. */
const STARTUP_BYTES = 876_160;
/** A write beside a child changes about three pages that both had in common. */
const COPIED_FOR_A_WRITE = 3 * 4096;
const SAMPLED_KEYS_MAX = 32;

/** What is copied of the data while a child needs them as they were, after so many writes to keys at random. */
export const copiedBytes = (data: number, writes: number): number => {
  const changed = writes * COPIED_FOR_A_WRITE;
  return changed === 0 ? 0 : Math.floor((data * changed) / (data + changed));
};

export interface MemoryFigures {
  readonly total: number;
  readonly peak: number;
  readonly startup: number;
  readonly dataset: number;
  readonly overhead: number;
  readonly backlog: number;
  readonly replicas: number;
  readonly clients: number;
  readonly aofBuffer: number;
  readonly keys: number;
  /** Databases that are not empty. */
  readonly databases: readonly { readonly id: number; readonly keys: number; readonly expiring: number }[];
}

export interface MemoryUseParts {
  readonly keyspace: Keyspace;
  readonly state: ServerState;
  readonly persistence: Pick<Persistence, 'aof'>;
}

export class MemoryUse {
  private readonly parts: MemoryUseParts;
  private peak = STARTUP_BYTES;

  constructor(parts: MemoryUseParts) {
    this.parts = parts;
  }

  figures(): MemoryFigures {
    const { keyspace, state, persistence } = this.parts;
    const databases = keyspace.databases
      .filter((database) => database.size > 0)
      .map((database) => ({
        id: database.id,
        keys: tablesBytes(database.size, 0),
        expiring: tablesBytes(0, database.expiringSize),
      }));
    const tables = databases.reduce((sum, { keys, expiring }) => sum + keys + expiring, 0);
    const entries = this.entriesBytes();
    const replicas = this.clientsBytes(true);
    const clients = this.clientsBytes(false);
    const backlog = state.history.backlog?.length ?? 0;
    const aofBuffer = persistence.aof.writer.bufferLength;
    const overhead = STARTUP_BYTES + tables + backlog + replicas + clients + aofBuffer;
    const total = overhead + entries;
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
      clients,
      aofBuffer,
      keys: keyspace.size,
      databases,
    };
  }

  /**
   * The figure that is compared with `maxmemory`. It excludes output for replicas and the buffer of the append-only
   * file. What clients take is added up by the cron, and whenever one of them has begun or ended to need much.
   */
  counted(): number {
    return STARTUP_BYTES + this.dataBytes() + (this.parts.state.history.backlog?.length ?? 0) + this.clients;
  }

  /**
   * What the process takes of the machine, with the pages that were copied because a child still needs them as they
   * were. Changes no figure.
   */
  held(): number {
    const { state, persistence } = this.parts;
    const data = this.dataBytes();
    return (
      STARTUP_BYTES +
      data +
      copiedBytes(data, state.saver.changesBeside) +
      (state.history.backlog?.length ?? 0) +
      this.clientsBytes(true) +
      this.clientsBytes(false) +
      persistence.aof.writer.bufferLength
    );
  }

  /** What all clients take but replicas. */
  get clients(): number {
    return (this.parts.state.clientsBytes ??= this.clientsBytes(false));
  }

  private clientsBytes(areReplicas: boolean): number {
    const {
      keyspace: { nowMs },
      state,
    } = this.parts;
    let sum = 0;
    for (const client of state.clients.values())
      if ((client.kind === 'replica') === areReplicas) sum += clientMemory(client, nowMs).total;
    return sum;
  }

  /** The entries, and the tables that they stand in. */
  private dataBytes(): number {
    let tables = 0;
    for (const database of this.parts.keyspace.databases) {
      if (database.size > 0) tables += tablesBytes(database.size, database.expiringSize);
    }
    return tables + this.entriesBytes();
  }

  private entriesBytes(): number {
    const { ledger } = this.parts.keyspace;
    if (ledger !== null) return ledger.total;
    let sum = 0;
    for (const database of this.parts.keyspace.databases) {
      const entries = database.entries();
      if (entries.length === 0) continue;
      const step = Math.max(1, Math.floor(entries.length / SAMPLED_KEYS_MAX));
      let weighed = 0;
      let count = 0;
      for (let place = 0; place < entries.length; place += step) {
        weighed += entryBytes(entries[place] as (typeof entries)[number]);
        count++;
      }
      sum += Math.floor((weighed / count) * entries.length);
    }
    return sum;
  }
}
