/**
 * Tracks the idempotent IDs with which each producer has added stream entries, so that a retried XADD adds nothing
 * (Redis 8.8). An ID is dropped when its entry is older than `durationSeconds`, or when its producer has `idsMax` newer
 * IDs.
 *
 * Source: replies of Redis 8.8.0.
 */
import { type Bytes, detach } from '../core/bytes.ts';
import type { StreamId, Wide } from './streamId.ts';

export interface ProducerLimits {
  durationSeconds: number;
  idsMax: number;
}

export const PRODUCER_LIMITS_DEFAULT: Readonly<ProducerLimits> = { durationSeconds: 100, idsMax: 100 };

export class StreamProducers {
  limits: Readonly<ProducerLimits>;
  added: Wide = 0;
  duplicates: Wide = 0;
  /** For each producer name, maps the producer's own IDs to stream entry IDs, oldest first. */
  readonly byName: Map<Bytes, Map<Bytes, StreamId>> = new Map();
  /** The Unix time, in seconds, at which `forgetOld` last removed expired IDs. */
  private sweptSecond = 0;

  constructor(limits: Readonly<ProducerLimits>) {
    this.limits = { ...limits };
  }

  /** Number of IDs across all producers. */
  get size(): number {
    let sum = 0;
    for (const ids of this.byName.values()) sum += ids.size;
    return sum;
  }

  find(producer: Bytes, id: Bytes): StreamId | undefined {
    return this.byName.get(producer)?.get(id);
  }

  add(producer: Bytes, id: Bytes, entry: StreamId): void {
    const ids = this.byName.get(producer) ?? new Map<Bytes, StreamId>();
    if (ids.size === 0) this.byName.set(detach(producer), ids);
    ids.set(detach(id), entry);
    for (const oldest of ids.keys()) {
      if (ids.size <= this.limits.idsMax) break;
      ids.delete(oldest);
    }
  }

  /** Sets the limits and returns whether they changed. A change clears all remembered IDs. */
  configure(limits: Readonly<ProducerLimits>): boolean {
    if (limits.durationSeconds === this.limits.durationSeconds && limits.idsMax === this.limits.idsMax) return false;
    this.limits = { ...limits };
    this.byName.clear();
    return true;
  }

  /** Removes expired IDs. Runs once per second, as in Redis. */
  forgetOld(nowMs: number): void {
    const second = Math.floor(nowMs / 1000);
    if (second === this.sweptSecond) return;
    this.sweptSecond = second;
    const fromMs = nowMs - this.limits.durationSeconds * 1000;
    for (const [producer, ids] of this.byName) {
      for (const [id, { ms }] of ids) {
        if (ms >= fromMs) break;
        ids.delete(id);
      }
      if (ids.size === 0) this.byName.delete(producer);
    }
  }

  copy(): StreamProducers {
    const copy = new StreamProducers(this.limits);
    copy.added = this.added;
    copy.duplicates = this.duplicates;
    for (const [producer, ids] of this.byName) copy.byName.set(producer, new Map(ids));
    return copy;
  }
}
