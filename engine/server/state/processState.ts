/** State that servers and sentinels have in common: identity, clients, counters. */
import type { Client } from '../../commands/client.ts';
import { type BufferResizing, PEAK_RESET_MS } from '../../commands/outputMemory.ts';
import type { Bytes } from '../../core/bytes.ts';
import type { ErrorReply } from '../../protocol/reply.ts';

export interface ProcessStats {
  connections: number;
  commands: number;
  bytesIn: number;
  bytesOut: number;
  rejectedConnections: number;
  expiredKeys: number;
  evictedKeys: number;
  evictedClients: number;
  errorReplies: number;
  /** The number of errors generated in reply to the primary or a replica. */
  unexpectedErrors: number;
  readsProcessed: number;
  writesProcessed: number;
  keysLoaded: number;
  keysLoadExpired: number;
}

export class ProcessState {
  readonly runId: Bytes;
  readonly startedMs: number;
  readonly configFile: Bytes;
  readonly clients: Map<number, Client> = new Map();
  /** The cached memory of all clients except replicas, as `maxmemory` counts it, or null if it must be recomputed. */
  clientsBytes: number | null = null;
  /** Whether `maxmemory-clients` is set, so that `clientsBytes` must be updated after every read and command. */
  limitsClients = false;
  readonly bufferResizing: BufferResizing = { isOn: true, peakResetMs: PEAK_RESET_MS, shrunk: 0, grown: 0 };
  /** The number of error replies for each error code. */
  readonly errors: Map<string, number> = new Map();
  readonly stats: ProcessStats = {
    connections: 0,
    commands: 0,
    bytesIn: 0,
    bytesOut: 0,
    rejectedConnections: 0,
    expiredKeys: 0,
    evictedKeys: 0,
    evictedClients: 0,
    errorReplies: 0,
    unexpectedErrors: 0,
    readsProcessed: 0,
    writesProcessed: 0,
    keysLoaded: 0,
    keysLoadExpired: 0,
  };

  constructor(runId: Bytes, startedMs: number, configFile: Bytes) {
    this.runId = runId;
    this.startedMs = startedMs;
    this.configFile = configFile;
  }

  /** Counts an error reply for INFO. */
  countError({ code }: ErrorReply): void {
    this.errors.set(code, (this.errors.get(code) ?? 0) + 1);
    this.stats.errorReplies++;
  }

  /** Resets the statistics, for CONFIG RESETSTAT. */
  resetStats(): void {
    const { keysLoaded, keysLoadExpired } = this.stats;
    for (const name of Object.keys(this.stats) as (keyof ProcessStats)[]) this.stats[name] = 0;
    // The key counts describe the last load rather than accumulate, so they survive the reset.
    Object.assign(this.stats, { keysLoaded, keysLoadExpired });
    this.errors.clear();
    this.bufferResizing.shrunk = 0;
    this.bufferResizing.grown = 0;
  }
}
