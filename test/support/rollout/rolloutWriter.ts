/** An application that adds numbers to a set, with the defaults of ioredis: no timeout, and automatic reconnection. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis, type RedisOptions } from 'ioredis';
import { until } from './rolloutServers.ts';

export const WRITTEN_KEY = 'written';
const PAUSE_MS = 5;
const GAP_MS_MIN = 250;

export class RolloutWriter {
  readonly acknowledged: string[] = [];
  /** The gaps of at least `GAP_MS_MIN` between acknowledgements, excluding time in which the writer was stopped. */
  readonly gapsMs: number[] = [];
  private readonly options: Omit<RedisOptions, 'replyMapping'>;
  private client: Redis | null = null;
  private sent = 0;

  constructor(options: Omit<RedisOptions, 'replyMapping'>) {
    this.options = options;
  }

  start(): void {
    if (this.client !== null) throw new Error('the writer is running');
    this.client = new Redis(this.options).on('error', () => undefined);
    void this.write(this.client);
  }

  stop(): void {
    this.client?.disconnect();
    this.client = null;
  }

  /** Waits until `count` more writes are acknowledged. */
  progress(count: number): Promise<void> {
    const wanted = this.acknowledged.length + count;
    return until('writes are acknowledged', () => this.acknowledged.length >= wanted);
  }

  private async write(client: Redis): Promise<void> {
    for (let lastMs = performance.now(); this.client === client; await sleep(PAUSE_MS)) {
      const member = String(this.sent++);
      if ((await client.sadd(WRITTEN_KEY, member).catch(() => null)) === null) continue;
      this.acknowledged.push(member);
      const gapMs = Math.round(performance.now() - lastMs);
      if (gapMs >= GAP_MS_MIN) this.gapsMs.push(gapMs);
      lastMs = performance.now();
    }
  }
}
