/**
 * The simulated process that represents an external client in a run. It performs each of the client's socket operations
 * (arrivals) on a simulated connection, and passes the replies to listeners.
 *
 * Invariant: within one simulated microsecond, an arrival happens after the plan's steps and before all other events,
 * whether it comes from a live client or from a recording. Listeners cannot affect the run.
 */
import {
  type Bytes,
  type Connection,
  type ConnectionHandlers,
  type Host,
  NO_CAUSE,
  type NetError,
  MICROS_PER_MS,
  ScenarioError,
  said,
  micros,
  ms,
} from '../../../engine/index.ts';
import type { KeepAliveTiming } from '../../../engine/host.ts';
import { hashText } from '../../../engine/core/hash.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import type { AppHost, WatchedCall } from '../appHost.ts';
import { PATTERNS_MAX } from '../progress.ts';
import { DeclaredWork } from '../workTracker.ts';
import type { ActionLog } from './actionLog.ts';
import { ARRIVALS_MAX, OUTSIDE_CLIENTS_MAX, isNotice } from './arrivals.ts';
import { opaqueData } from '../../world/net/opaqueData.ts';
import { OutsidePorts, isPeerNumber } from './outsidePorts.ts';
import type { Arrival, OutsideSpec, SkippedPeriod, WorkResult } from '../../model/results/recordings.ts';
import { deliverNotice } from '../appNotices.ts';
import type { RestartPolicy } from '../../model/topology/topology.ts';

/** Receives the events of a simulated connection on behalf of the external client. */
export interface OutsideListener extends ConnectionHandlers {
  /** Called when the connection has opened. If it cannot be opened, `onClose` is called instead. */
  onOpened(connection: Connection): void;
  /** Called when a chunk has been written. If `hasRoom` is false, the buffer is full until the next `onWritable`. */
  onWritten(length: number, hasRoom: boolean): void;
}

/**
 * Two periods of fast-forwarded simulated time are merged if they are closer than this. Even consecutive fast-forwards
 * leave such a gap, because the run advances at real speed between them.
 */
const SKIP_GAP_MICROS = 100_000;

const isOfProcess = (arrival: Arrival): boolean => arrival[1] === 'trap' || arrival[1] === 'exit' || isNotice(arrival);

interface Link {
  readonly attempt: { cancel(): void };
  connection: Connection | null;
}

export class OutsideClient {
  readonly name: string;
  readonly zone: string;
  readonly hasLatency: boolean;
  /** The restart policy of an application. Any other client has none. */
  readonly restart: RestartPolicy | undefined;
  readonly log: ActionLog | null;
  /** The listener of each connection, by connection number. */
  readonly listeners: Map<number, OutsideListener> = new Map();
  readonly ports: OutsidePorts = new OutsidePorts();
  /** Receives SIGTERM, once the process has trapped it. */
  onTerminate: (() => void) | null = null;
  /** Receives each arrival, with its index, when it is scheduled. */
  onArrival: ((arrival: Arrival, index: number) => void) | null = null;
  readonly skipped: SkippedPeriod[];
  readonly progress: readonly string[];
  /** The operations whose successes and failures the external client reports itself, by the name that it gave them. */
  readonly works: Map<string, DeclaredWork> = new Map();
  /** The number of connections so far. `arrived` counts the socket operations. */
  connections = 0;
  arrived = 0;
  private readonly spec: OutsideSpec;
  private readonly clientIndex: number;
  private readonly links: Map<number, Link> = new Map();
  /** An application's calls to its client library, since its process started. */
  private readonly calls: Map<number, WatchedCall> = new Map();
  /** The arrivals of the latest scheduled event. */
  private batch: Arrival[] = [];
  /** The recording of the client's activity, or null after `forget` has discarded it. */
  private recorded: { readonly arrivals: Arrival[]; readonly heard: number[]; readonly results: WorkResult[] } | null =
    { arrivals: [], heard: [], results: [] };
  private process: SimProcess | null = null;
  private host: AppHost | null = null;
  /** The host for connections to other external clients, whose traffic is not read as commands. */
  private plainHost: Host | null = null;
  private onDiverged: (() => void) | null = null;
  private isSilent = false;
  private hash = 0;
  private lastAt = 0;
  private unlinkedAt = 0;
  /** The number of socket operations that have been performed, or have ended with their process. */
  private performed = 0;

  /** `clientIndex` is this client's index among the external clients. */
  constructor(
    spec: OutsideSpec & { readonly restart?: RestartPolicy },
    clientIndex: number,
    log: ActionLog | null = null,
  ) {
    this.log = log;
    this.name = spec.name;
    this.zone = spec.zone;
    this.restart = spec.restart;
    this.hasLatency = spec.hasLatency === true;
    this.spec = spec;
    this.skipped = [...(spec.skipped ?? [])];
    this.progress = spec.progress ?? [];
    this.clientIndex = clientIndex;
    for (const result of spec.results ?? []) this.reported(result);
  }

  /** Attaches the client's process and schedules its recorded socket operations. Called before the run starts. */
  enter(process: SimProcess): void {
    this.process = process;
    for (const arrival of this.spec.arrivals) this.arrive(arrival);
  }

  /**
   * The entry point of the client's process. During a replay, `onDiverged` is called if the servers' replies differ
   * from those that the client received when it was recorded.
   */
  start(host: AppHost, plainHost: Host, onDiverged: () => void): void {
    this.plainHost = plainHost;
    this.host = host;
    this.onDiverged = onDiverged;
  }

  /** Whether the client is an application of the scenario, which stays until the end of the run. */
  get isApplication(): boolean {
    return this.restart !== undefined;
  }

  /** Whether the process has run its entry point, and has not exited since. */
  get isStarted(): boolean {
    return this.host !== null;
  }

  /**
   * The earliest time at which another socket operation can be scheduled. What an application does in one instant
   * arrives together, as one event.
   */
  get nextMicros(): number {
    return Math.max(this.lastAt + (this.isApplication ? 0 : 1), this.running.kernel.now + 1);
  }

  /** When the client's last connection to a server ended, or `Infinity` while it has one. */
  get leftMicros(): number {
    return [...this.links.keys()].some((number) => !isPeerNumber(number)) ? Infinity : this.unlinkedAt;
  }

  get isScripted(): boolean {
    return this.spec.heard === undefined;
  }

  get running(): SimProcess {
    return this.process as SimProcess;
  }

  /** Schedules a socket operation, which must be later than the current time and no earlier than the previous one. */
  arrive(arrival: Arrival): void {
    const { running } = this;
    const index = this.arrived++;
    const isJoined = this.isApplication && index > 0 && arrival[0] === this.lastAt;
    [this.lastAt] = arrival;
    if (arrival[1] === 'connect') this.connections = Math.max(this.connections, arrival[2] + 1);
    this.recorded?.arrivals.push(arrival);
    this.recorded?.heard.push(this.hash);
    this.onArrival?.(arrival, index);
    if (isJoined) {
      this.batch.push(arrival);
      return;
    }
    const batch = (this.batch = [arrival]);
    const event = new ClosureEvent(KIND.action, running.node, arrival[2], 0, () => {
      if (running.submitNow(() => batch.forEach((one, offset) => this.perform(one, index + offset)))) return;
      for (const one of batch) if (!isOfProcess(one)) this.ended(one[2], 'reset');
    });
    const ordinal = this.isApplication
      ? (OUTSIDE_CLIENTS_MAX + 1) * ARRIVALS_MAX + this.clientIndex
      : (this.clientIndex + 1) * ARRIVALS_MAX + (index % ARRIVALS_MAX);
    running.kernel.schedulePlan(event, micros(arrival[0]), ordinal);
    // The socket operation comes from outside the simulation, so do not record the current event as its cause.
    event.parent = NO_CAUSE;
  }

  /**
   * Records the client's report that a named operation succeeded, failed or finished. Throws `ScenarioError` if the
   * client uses too many names.
   */
  reported(result: WorkResult): void {
    const [atMicros, name, how] = result;
    if (this.recorded === null) return;
    if (this.works.size >= PATTERNS_MAX && !this.works.has(name))
      throw new ScenarioError(said`a client can report at most ${PATTERNS_MAX} pieces of work`);
    const work = this.works.get(name) ?? Object.assign(new DeclaredWork(name), { isMatched: true, isReported: true });
    this.works.set(name, work);
    const atMs = atMicros / MICROS_PER_MS;
    if (how === 'ok') work.successes.push(atMs);
    if (how === 'failed') work.failed(atMs, atMs);
    work.finishedMs = how === 'finished' ? atMs : null;
    this.recorded.results.push(result);
  }

  /** Records a fast-forwarded period, merging it with the previous period if they are adjacent. */
  skip([from, to]: SkippedPeriod): void {
    const isJoined = from - (this.skipped.at(-1)?.[1] ?? -Infinity) < SKIP_GAP_MICROS;
    this.skipped.push([(isJoined ? this.skipped.pop()?.[0] : undefined) ?? from, to]);
  }

  /** Returns the recording of the client's activity so far, or null after `forget`. */
  recording(): OutsideSpec | null {
    const { recorded, name, zone, spec } = this;
    if (recorded === null) return null;
    const heard = spec.heard === undefined ? {} : { heard: [...recorded.heard] };
    const skipped = this.skipped.length === 0 ? {} : { skipped: [...this.skipped] };
    const progress = this.progress.length === 0 ? {} : { progress: this.progress };
    const results = recorded.results.length === 0 ? {} : { results: [...recorded.results] };
    const latency = this.hasLatency ? { hasLatency: true } : {};
    return { name, zone, ...latency, arrivals: [...recorded.arrivals], ...heard, ...skipped, ...progress, ...results };
  }

  /** Returns up to `count` recorded socket operations after the given time. */
  arrivalsAfter(atMicros: number, count: number): readonly Arrival[] {
    const arrivals = this.recorded?.arrivals ?? [];
    const first = arrivals.findLastIndex(([at]) => at <= atMicros) + 1;
    return arrivals.slice(first, first + count);
  }

  /** Returns up to `count` socket operations that the process has yet to perform. */
  waitingArrivals(count: number): readonly Arrival[] {
    return this.recorded?.arrivals.slice(this.performed, this.performed + count) ?? [];
  }

  /** Frees the recording, and records nothing more. */
  forget(): void {
    this.recorded = null;
  }

  /** Closes the client's connections when the recovery phase begins. */
  leave(): void {
    this.running.submit(() => {
      for (const number of [...this.links.keys()]) this.drop(number, 'close');
      this.isSilent = true;
    });
  }

  /**
   * Called when the client's process has exited. Resets its connections. Only those that the run has opened enter the
   * hash of what the client has received, since a replay has no listeners.
   */
  exited(): void {
    for (const number of [...this.links.keys()]) {
      this.log?.hungUp(this.name, number, 'exited');
      this.ended(number, 'reset');
    }
    const listeners = [...this.listeners.values()];
    this.listeners.clear();
    this.ports.forget();
    this.calls.clear();
    this.host = null;
    this.performed = this.arrived;
    this.onTerminate = null;
    for (const listener of listeners) listener.onClose('reset');
  }

  private perform(arrival: Arrival, index: number): void {
    this.performed = Math.max(this.performed, index + 1);
    if (this.isSilent) return;
    if ((this.spec.heard?.[index] ?? this.hash) !== this.hash) {
      this.isSilent = true;
      this.onDiverged?.();
      return;
    }
    if (this.recorded !== null) this.recorded.heard[index] = this.hash;
    if (isNotice(arrival)) return this.host === null ? undefined : deliverNotice(this.host, this.calls, arrival);
    const number = arrival[2];
    const connection = this.links.get(number)?.connection;
    switch (arrival[1]) {
      case 'connect':
      case 'dial':
        return this.connect(number, arrival[3], arrival[4], arrival[5]);
      case 'listen':
        return this.listen([number, arrival[3], arrival[4], arrival[5]]);
      case 'trap':
        return this.host?.onTerminate(() => this.onTerminate?.());
      case 'exit':
        return this.host?.exit(arrival[3]);
      case 'unlisten':
        return this.ports.close(number);
      case 'keepAlive':
        return connection?.keepAlive?.(...(arrival.slice(3) as unknown as KeepAliveTiming));
      case 'write':
      case 'send': {
        const chunk = arrival[1] === 'write' ? arrival[3] : opaqueData(arrival[3], arrival[4]);
        if (arrival[1] === 'send') this.log?.requested(this.name, number, arrival[4], arrival[0]);
        const hasRoom = connection?.write(chunk) ?? true;
        return this.listeners.get(number)?.onWritten(chunk.length, hasRoom);
      }
      case 'close':
      case 'reset':
        return this.drop(number, arrival[1]);
      default:
        return connection?.[arrival[1]]?.();
    }
  }

  private handlersOf(number: number): ConnectionHandlers {
    const { listeners } = this;
    return {
      onData: (chunk) => {
        this.hash = hashText(chunk, this.hash ^ number) >>> 0;
        if (isPeerNumber(number)) this.log?.responded(this.name, number, chunk);
        listeners.get(number)?.onData(chunk);
      },
      onWritable: () => listeners.get(number)?.onWritable(),
      // The result must not depend on a listener, since a replay has none.
      onEnd: () => {
        this.log?.hungUp(this.name, number, 'broken');
        listeners.get(number)?.onEnd?.();
        return isPeerNumber(number);
      },
      onClose: (problem) => this.ended(number, problem),
    };
  }

  private connect(number: number, host: Bytes, port: number, isTls?: boolean): void {
    const { listeners, links } = this;
    const opened = (result: Connection | NetError): void => {
      const link = links.get(number);
      if (typeof result === 'string') return this.ended(number, result);
      if (link !== undefined) link.connection = result;
      listeners.get(number)?.onOpened(result);
    };
    const handlers = this.handlersOf(number);
    if (isPeerNumber(number)) this.log?.dialled(this.name, number, host);
    const attempt = isPeerNumber(number)
      ? this.plainHost?.connect(host, port, { keepAliveMs: ms(0), bind: null, isTls: isTls === true }, handlers, opened)
      : this.host?.connect(host, port, ms(0), handlers, opened, isTls);
    if (attempt !== undefined) links.set(number, { attempt, connection: null });
  }

  private listen(place: readonly [number, Bytes, number, boolean]): void {
    this.ports.listen(this.plainHost as Host, place, (number, connection) => {
      this.links.set(number, { attempt: { cancel: () => connection.reset() }, connection });
      this.listeners.get(number)?.onOpened(connection);
      return this.handlersOf(number);
    });
  }

  private unlink(number: number): void {
    if (this.links.delete(number) && !isPeerNumber(number)) this.unlinkedAt = this.running.kernel.now;
  }

  private drop(number: number, how: 'close' | 'reset'): void {
    const link = this.links.get(number);
    this.log?.hungUp(this.name, number, 'closed');
    this.unlink(number);
    if (link?.connection === null) link.attempt.cancel();
    else link?.connection[how]();
  }

  private ended(number: number, problem: NetError | null): void {
    const listener = this.listeners.get(number);
    this.log?.hungUp(this.name, number, 'broken');
    this.hash = hashText(problem ?? '', this.hash ^ number) >>> 0;
    this.unlink(number);
    this.listeners.delete(number);
    listener?.onClose(problem);
  }
}
