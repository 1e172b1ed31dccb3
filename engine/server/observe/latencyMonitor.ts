/**
 * Latency spikes by kind of event: samples of at least `latency-monitor-threshold`, at most one a second, up to a fixed
 * number.
 * Source: latency.c of Redis 7.0 (latencyAddSample, analyzeLatencyForEvent), for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import type { Host } from '../../host.ts';
import type { Settings } from '../../commands/settings.ts';
import type { Database } from '../../keyspace/database.ts';

/**
 * The kinds of latency event. `fast-command` is for commands with the flag `fast`, and `command` for the others.
 * `…-cycle` is an expiry or eviction cycle between commands, and `…-del` the deletion of one key.
 */
export type LatencyEvent = 'command' | 'fast-command' | 'expire-cycle' | 'eviction-cycle' | DeletionEvent;

export type DeletionEvent = 'expire-del' | 'eviction-del';

export interface LatencySample {
  readonly unixSeconds: number;
  ms: number;
}

interface Series {
  /** The event's latency samples, oldest first. */
  samples: LatencySample[];
  highestMs: number;
}

export interface LatencyAnalysis {
  readonly samples: number;
  readonly averageMs: number;
  readonly deviationMs: number;
  readonly periodSeconds: number;
  readonly highestMs: number;
}

const SAMPLES_MAX = 160;

export class LatencyMonitor {
  private readonly host: Pick<Host, 'monotonicMicros' | 'wallMs'>;
  private readonly settings: Settings;
  private readonly series: Map<LatencyEvent, Series> = new Map();

  constructor(host: LatencyMonitor['host'], settings: Settings) {
    this.host = host;
    this.settings = settings;
  }

  get thresholdMs(): number {
    return this.settings.number('latency-monitor-threshold');
  }

  /** Records an event's duration if it reaches `latency-monitor-threshold`. A threshold of 0 records nothing. */
  record(event: LatencyEvent, micros: number, nowMs: number): void {
    const limit = this.thresholdMs;
    const ms = Math.floor(micros / 1000);
    if (limit === 0 || ms < limit) return;
    const unixSeconds = Math.floor(nowMs / 1000);
    const series = this.series.get(event) ?? { samples: [], highestMs: 0 };
    this.series.set(event, series);
    series.highestMs = Math.max(series.highestMs, ms);
    const last = series.samples.at(-1);
    if (last?.unixSeconds === unixSeconds) {
      last.ms = Math.max(last.ms, ms);
      return;
    }
    series.samples.push({ unixSeconds, ms });
    if (series.samples.length > SAMPLES_MAX) series.samples.shift();
  }

  /** Removes an expired or evicted key, and records how long that took. */
  remove(event: DeletionEvent, database: Pick<Database, 'remove'>, key: Bytes, isLazy: boolean): void {
    const { host } = this;
    const startedMicros = this.thresholdMs === 0 ? null : host.monotonicMicros();
    database.remove(key, isLazy);
    if (startedMicros !== null) this.record(event, host.monotonicMicros() - startedMicros, host.wallMs());
  }

  get events(): readonly string[] {
    return [...this.series.keys()];
  }

  samples(event: string): readonly LatencySample[] {
    return this.series.get(event as LatencyEvent)?.samples ?? [];
  }

  highestMs(event: string): number {
    return this.series.get(event as LatencyEvent)?.highestMs ?? 0;
  }

  /** Deletes an event's samples. Returns whether there were any. */
  reset(event: string): boolean {
    return this.series.delete(event as LatencyEvent);
  }

  /** Statistics of an event's samples, in whole milliseconds. */
  analyse(event: string, nowMs: number): LatencyAnalysis {
    const samples = this.samples(event);
    const count = samples.length;
    const first = samples[0];
    if (first === undefined) return { samples: 0, averageMs: 0, deviationMs: 0, periodSeconds: 0, highestMs: 0 };
    const averageMs = Math.floor(samples.reduce((sum, { ms }) => sum + ms, 0) / count);
    const deviationMs = Math.floor(samples.reduce((sum, { ms }) => sum + Math.abs(ms - averageMs), 0) / count);
    const spanSeconds = Math.max(1, Math.floor(nowMs / 1000) - first.unixSeconds);
    return {
      samples: count,
      averageMs,
      deviationMs,
      periodSeconds: spanSeconds / count,
      highestMs: this.highestMs(event),
    };
  }
}
