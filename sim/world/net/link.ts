/**
 * A one-way link between two machines: its latency, its packet loss and whether it is cut. Created on first use.
 *
 * Faults can overlap. The link stays cut until every partition that cuts it has healed. Delays and loss rates add up.
 * The lowest bandwidth and the most recent latency table apply.
 */
import { hashText, mix32 } from '../../../engine/core/hash.ts';
import type { QuantileTable } from '../../base/random/quantiles.ts';
import { otherDraw, perMillionOf } from '../../base/random/drawHash.ts';
import { BANDWIDTH_BYTES_PER_MS } from './limits.ts';
import type { NetStack } from './netStack.ts';

/** The effect of a fault on a link. */
export interface LinkChange {
  /** Extra latency added to every segment. */
  readonly clogMicros?: number;
  /** Maximum random delay added to each segment, on top of the extra latency. */
  readonly jitterMicros?: number;
  readonly lossPerMillion?: number;
  readonly bandwidthBytesPerMs?: number;
  readonly latency?: QuantileTable;
}

export class Link {
  readonly from: NetStack;
  readonly to: NetStack;
  /**
   * A hash of the two machines' names. It seeds the link's random latency and loss, independently of the rest of the
   * topology.
   */
  readonly hash: number;
  /** Latency of a segment, in microseconds. */
  latency: QuantileTable;
  /** Number of partitions that currently cut this direction. */
  cuts = 0;
  /** Extra latency added to every segment. */
  clogMicros = 0;
  jitterMicros = 0;
  lossPerMillion = 0;
  bandwidthBytesPerMs: number = BANDWIDTH_BYTES_PER_MS;
  private readonly baseLatency: QuantileTable;
  private readonly changes: LinkChange[] = [];

  constructor(from: NetStack, to: NetStack, latency: QuantileTable) {
    this.from = from;
    this.to = to;
    this.latency = latency;
    this.baseLatency = latency;
    this.hash = mix32(hashText(from.name) ^ Math.imul(hashText(to.name), 0x9e3779b1));
  }

  /** Applies a fault's change to the link. Use the same object to remove it. */
  addChange(change: LinkChange): void {
    this.changes.push(change);
    this.recompute();
  }

  removeChange(change: LinkChange): void {
    const index = this.changes.indexOf(change);
    if (index >= 0) this.changes.splice(index, 1);
    this.recompute();
  }

  private recompute(): void {
    this.latency = this.baseLatency;
    this.clogMicros = 0;
    this.jitterMicros = 0;
    this.lossPerMillion = 0;
    this.bandwidthBytesPerMs = BANDWIDTH_BYTES_PER_MS;
    for (const change of this.changes) {
      this.clogMicros += change.clogMicros ?? 0;
      this.jitterMicros += change.jitterMicros ?? 0;
      this.lossPerMillion = Math.min(1_000_000, this.lossPerMillion + (change.lossPerMillion ?? 0));
      this.bandwidthBytesPerMs = Math.min(
        this.bandwidthBytesPerMs,
        change.bandwidthBytesPerMs ?? BANDWIDTH_BYTES_PER_MS,
      );
      this.latency = change.latency ?? this.latency;
    }
  }

  /** Returns the latency of a segment for the random value `draw`. */
  latencyMicros(draw: number): number {
    const jitter =
      this.jitterMicros === 0
        ? 0
        : Math.floor((this.jitterMicros * perMillionOf(otherDraw(otherDraw(draw)))) / 1_000_000);
    return this.latency.at(draw) + this.clogMicros + jitter;
  }

  /** Returns whether a segment is lost for the random value `draw`. */
  drops(draw: number): boolean {
    if (this.cuts > 0) return true;
    return this.lossPerMillion > 0 && perMillionOf(otherDraw(draw)) < this.lossPerMillion;
  }

  /** Returns the transmission time for `bytes` bytes. */
  lineMicros(bytes: number): number {
    return Math.floor((bytes * 1000) / this.bandwidthBytesPerMs);
  }
}
