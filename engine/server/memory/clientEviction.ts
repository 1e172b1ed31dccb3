/**
 * Enforces `maxmemory-clients` by disconnecting the largest clients, before each command and at the end of each
 * event-loop turn. A client is measured after each read and after each of its commands.
 * Source: evictClients and getClientEvictionLimit in networking.c of Redis 7.0.
 */
import type { Host } from '../../host.ts';
import type { Client } from '../../commands/client.ts';
import type { Config } from '../config/config.ts';
import { memoryOrPercent } from '../config/configValues.ts';
import { describeClient } from '../state/clientDescription.ts';
import type { ServerState } from '../state/serverState.ts';
import type { MemoryUse } from './memoryUse.ts';

/** The smallest effective `maxmemory-clients`. With a lower limit, no client could send a command. */
const LIMIT_MIN = 131_072;

export interface ClientEvictionDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly state: ServerState;
  readonly memory: MemoryUse;
  drop(client: Client, reason: string): void;
}

export class ClientEviction {
  private readonly deps: ClientEvictionDependencies;
  private limit = 0;

  constructor(deps: ClientEvictionDependencies) {
    this.deps = deps;
    for (const name of ['maxmemory', 'maxmemory-clients']) deps.config.onChange(name, () => this.applySettings());
    this.applySettings();
  }

  enforce(): void {
    if (this.limit > 0 && this.deps.memory.clients >= this.limit) this.evictLargest();
  }

  private evictLargest(): void {
    const { host, state, drop } = this.deps;
    const held = [...state.clients.values()].filter((client) => client.kind === 'normal' && !client.closing);
    let total = held.reduce((sum, { countedBytes }) => sum + countedBytes, 0);
    // The memory of a client with NO-EVICT still counts.
    const evictable = held
      .filter(({ noEvict }) => !noEvict)
      .sort((left, right) => right.countedBytes - left.countedBytes || left.id - right.id);
    for (const client of evictable) {
      if (total < this.limit) return;
      total -= client.countedBytes;
      state.stats.evictedClients++;
      host.log('notice', `Evicting client: ${describeClient(client, host.wallMs())}`);
      drop(client, 'evicted: maxmemory-clients');
    }
  }

  private applySettings(): void {
    const { config, state } = this.deps;
    const limit = memoryOrPercent(config.text('maxmemory-clients'), config.number('maxmemory')) ?? 0;
    this.limit = limit === 0 ? 0 : Math.max(limit, LIMIT_MIN);
    state.limitsClients = limit > 0;
    if (state.limitsClients) state.clientsBytes = null;
  }
}
