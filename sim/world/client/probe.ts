/**
 * The availability probe of a zone: every 100 ms it sends one write and one read together, with a timeout of one
 * second. A probe without a connection tries to connect until it times out.
 *
 * An outage lasts from the sending of the first failed probe to the reply to the next successful one.
 */
import { type Bytes, ErrorReply, type Host, type Reply, bytes, ms } from '../../../engine/index.ts';
import type { ProbeSpec } from '../../model/scenario.ts';
import { locatedClient } from './locate.ts';
import type { ServerClient } from './serverClient.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { RequestThinning } from './requestThinning.ts';

export const PROBE_PERIOD_MS = 100;
const TIMEOUT_MS = 1000;

/** Tracks read or write outages. Times are in simulated microseconds. */
export class OutageTracker {
  /** Total duration of the outages that have ended. */
  closedMicros = 0;
  count = 0;
  successes = 0;
  failures = 0;
  /** Start and end of each outage that has ended. */
  readonly spans: [from: number, to: number][] = [];
  /** The error code of the last reply. `null` if the last probe succeeded or got no reply. */
  refusal: string | null = null;
  /** When the first failed probe of the current outage was sent. */
  private since: number | null = null;
  /** When the last successful probe was sent. Failures of earlier probes do not start an outage. */
  private lastSuccess = -1;

  succeeded(invokedAt: number, completedAt: number): void {
    this.successes++;
    this.refusal = null;
    this.lastSuccess = Math.max(this.lastSuccess, invokedAt);
    if (this.since === null || invokedAt < this.since) return;
    this.closedMicros += completedAt - this.since;
    this.spans.push([this.since, completedAt]);
    this.since = null;
  }

  failed(invokedAt: number, answer?: Reply): void {
    this.failures++;
    this.refusal = answer instanceof ErrorReply ? answer.code : null;
    if (invokedAt < this.lastSuccess) return;
    if (this.since === null) {
      this.since = invokedAt;
      this.count++;
    } else this.since = Math.min(this.since, invokedAt);
  }

  /** Returns the total outage time up to `now`, including the current outage. */
  totalMicros(now: number): number {
    return this.closedMicros + (this.since === null ? 0 : now - this.since);
  }

  get isOpen(): boolean {
    return this.since !== null;
  }

  /** When the current outage began, or `null` if there is none. */
  get openSince(): number | null {
    return this.since;
  }

  /** Returns the outage time between two instants. */
  within(fromMicros: number, toMicros: number): number {
    const overlap = (from: number, to: number): number =>
      Math.max(0, Math.min(to, toMicros) - Math.max(from, fromMicros));
    return this.spans.reduce(
      (sum, [from, to]) => sum + overlap(from, to),
      this.since === null ? 0 : overlap(this.since, toMicros),
    );
  }
}

export interface ProbeRecord {
  readonly spec: ProbeSpec;
  readonly write: OutageTracker;
  readonly read: OutageTracker;
  /**
   * The probe's writes that were acknowledged before their timeout. They are stored as parallel arrays, because a long
   * run has millions. `values` holds the numbers written.
   */
  readonly acknowledged: Readonly<Record<'values' | 'invokedAt' | 'completedAt', number[]>>;
}

export const newProbeRecord = (spec: ProbeSpec): ProbeRecord => ({
  spec,
  write: new OutageTracker(),
  read: new OutageTracker(),
  acknowledged: { values: [], invokedAt: [], completedAt: [] },
});

/** The key that a probe writes and reads. */
export const probeKey = ({ key, name }: ProbeSpec): Bytes => bytes(key ?? `probe:${name}`);

/** Returns an availability probe as a program for a Host. It runs until `stopAt`, which may change during the run. */
export const probeClient =
  (record: ProbeRecord, now: () => number, stopAt: () => number, pace?: RequestThinning) =>
  (host: Host): void => {
    new Probe(record, now, stopAt, host, pace).start();
  };

/** One probe in progress: a write and a read. */
interface Pending {
  readonly invokedAt: number;
  /** The number of the connection on which the probe was sent, or 0 if it has not been sent. */
  connection: number;
  written: boolean;
  read: boolean;
  isOver: boolean;
}

class Probe {
  private readonly record: ProbeRecord;
  private readonly now: () => number;
  private readonly stopAt: () => number;
  private readonly host: Host;
  private readonly client: ServerClient;
  private readonly key: Bytes;
  private readonly pending: Pending[] = [];
  private readonly pace: RequestThinning | undefined;
  private ordinal = 0;
  private connections = 0;

  constructor(
    record: ProbeRecord,
    now: () => number,
    stopAt: () => number,
    host: Host,
    pace: RequestThinning | undefined,
  ) {
    this.pace = pace;
    this.record = record;
    this.now = now;
    this.stopAt = stopAt;
    this.host = host;
    this.key = probeKey(record.spec);
    this.client = locatedClient(host, record.spec, TIMEOUT_MS, {
      opened: () => {
        this.connections++;
        this.sendLatest();
      },
    });
  }

  start(): void {
    this.client.open();
    this.tick();
  }

  private tick(): void {
    this.giveUpOld();
    if (this.now() >= this.stopAt()) {
      if (this.pending.length === 0) this.client.end('probing over');
      else this.host.setTimer(ms(PROBE_PERIOD_MS), () => this.tick());
      return;
    }
    this.host.setTimer(ms(PROBE_PERIOD_MS), () => this.tick());
    const { write, read } = this.record;
    const isServed = this.client.isOpen && this.pending.length === 0 && !write.isOpen && !read.isOpen;
    if (this.pace?.skips(this.now(), isServed) === true) return;
    this.pending.push({ invokedAt: this.now(), connection: 0, written: false, read: false, isOver: false });
    if (this.client.isOpen) this.sendLatest();
    else this.client.open();
  }

  /** Sends only the newest probe. Older probes that had no connection are left to time out. */
  private sendLatest(): void {
    const probe = this.pending[this.pending.length - 1];
    if (probe === undefined || probe.isOver) return;
    const { key } = this;
    probe.connection = this.connections;
    const value = this.ordinal++;
    const condition = this.record.spec.leavesNoKey === true ? [bytes('XX')] : [];
    this.client.send([bytes('SET'), key, bytes(String(value)), ...condition], (reply) => {
      if (!isRefusal(reply)) probe.written = true;
      if (probe.isOver) return;
      if (!isRefusal(reply)) this.acknowledged(value, probe);
      if (probe.written) this.record.write.succeeded(probe.invokedAt, this.now());
      else if (reply !== CONNECTION_LOST) this.record.write.failed(probe.invokedAt, reply);
    });
    this.client.send([bytes('GET'), key], (reply) => {
      if (probe.isOver || reply === CONNECTION_LOST) return;
      probe.read = !isRefusal(reply);
      if (probe.read) this.record.read.succeeded(probe.invokedAt, this.now());
      else this.record.read.failed(probe.invokedAt);
      this.finish(probe);
      // The server rejects writes. Reconnect, because its hostname or service may now resolve to the new primary.
      if (!probe.written) this.client.close('writes refused', this.key);
    });
  }

  private acknowledged(value: number, probe: Pending): void {
    const { values, invokedAt, completedAt } = this.record.acknowledged;
    values.push(value);
    invokedAt.push(probe.invokedAt);
    completedAt.push(this.now());
  }

  /** Counts timed-out probes as failures, and closes the current connection if one of them was sent on it. */
  private giveUpOld(): void {
    const oldest = this.now() - TIMEOUT_MS * MICROS_PER_MS;
    let isSilent = false;
    while (this.pending[0] !== undefined && this.pending[0].invokedAt <= oldest) {
      const probe = this.pending[0];
      if (!probe.written) this.record.write.failed(probe.invokedAt);
      if (!probe.read) this.record.read.failed(probe.invokedAt);
      this.finish(probe);
      if (probe.connection === this.connections) isSilent = true;
    }
    if (isSilent && this.client.isOpen) this.client.close('no answer in time', this.key);
  }

  private finish(probe: Pending): void {
    probe.isOver = true;
    const index = this.pending.indexOf(probe);
    if (index >= 0) this.pending.splice(index, 1);
  }
}

/**
 * The value that a reply callback gets when the connection is lost. The availability probe then waits for a new
 * connection until it times out.
 */
const CONNECTION_LOST = undefined;

const isRefusal = (reply: Reply | undefined): boolean => reply === CONNECTION_LOST || reply instanceof ErrorReply;
