/**
 * The simulation's event loop: virtual time, event IDs and causes, and the rolling trace hash.
 *
 * To set up a simulation:
 *
 *     const kernel = new Kernel(seed);
 *     const network = new Network(kernel);                     // names, links, partitions
 *     const machine = new Machine(kernel, network, { name: 'm1', zone: 'a', address: bytes('10.0.0.1') });
 *     const process = new SimProcess(machine, { name: 'r1', program: (host) => { host.listen(…); } });
 *     process.start();
 *     kernel.runUntil(micros(10_000_000));
 *     kernel.hash;                                             // the same for the same seed, on any machine
 *
 * To make something happen later, schedule a subclass of `SimEvent`. To record something that happens during an event
 * (a dropped segment, an instrumentation event, an injected fault), call `observe`.
 *
 * Invariants: events fire in (time, sequence) order, and time never goes backwards. Every fired event and every
 * observation gets the next ID and is mixed into the hash, whether or not a trace is written. A trace sink receives
 * exactly the records that are hashed, and cannot change the run.
 */
import { assert } from '../../../engine/core/errors.ts';
import { type Lanes, lanesHex, mix32, rollText } from '../../../engine/core/hash.ts';
import { type CauseId, type Micros, NO_CAUSE, causeId, micros, MICROS_PER_SECOND } from '../../../engine/core/units.ts';
import { RandomStreams } from '../random/streams.ts';
import type { DataGauge, Gauge, TraceDetail, TraceRecord, TraceSink, UnreadData } from './traceEvent.ts';
import { EventQueue } from './eventQueue.ts';
import { KIND_COUNT, KIND_NAMES, type TraceKindName } from './kinds.ts';
import type { SimEvent } from './simEvent.ts';

/** The first sequence number of plan steps. It is negative, so they fire before other events at the same time. */
const PLAN_SEQUENCE_BASE = -0x40000000;
const PLAN_ENTRIES_MAX = 0x3fffffff;
/** The default wall-clock time at the start: 2023-11-14 22:13:20 UTC. A random fraction of a second is added. */
export const START_UNIX_SECONDS = 1_700_000_000;

export class Kernel {
  /** Called after each event while a plan step is waiting for a node to reach a state, such as `syncing`. */
  afterEvent: (() => void) | null = null;
  now: Micros = micros(0);
  readonly seed: number;
  /** The seed as two 32-bit integers, for the random values that are computed by hashing (see `drawHash.ts`). */
  readonly seedLanes: Readonly<Lanes>;
  readonly streams: RandomStreams;
  /**
   * The time on accurate clocks at the start of the run, in microseconds since the Unix epoch. It is not a whole
   * second, so that the servers' once-per-second activity (`everysec`, lag updates) is not always in phase with the
   * plan.
   */
  readonly startMicros: number;
  /** Number of events fired so far, by kind. Observations are not counted. */
  readonly eventsByKind: number[] = KIND_NAMES.map(() => 0);
  events = 0;
  /** The ID of the last trace record. */
  lastId: CauseId = NO_CAUSE;
  /** Whether a sink is attached. Record details are needed only in that case. */
  tracing = false;
  private sink: TraceSink | null = null;
  private current: CauseId = NO_CAUSE;
  private unread: UnreadData[] | null = null;
  private sequence = 0;
  private readonly queue: EventQueue = new EventQueue();
  private readonly nodeNames: string[] = ['world'];
  private readonly lanes: Lanes = { lo: 0x6a09e667, hi: 0x3c6ef372 };

  constructor(seed: number, startUnixSeconds: number = START_UNIX_SECONDS) {
    this.seed = seed;
    this.streams = new RandomStreams(seed);
    this.startMicros = startUnixSeconds * MICROS_PER_SECOND + this.streams.named('wall clock').below(MICROS_PER_SECOND);
    this.seedLanes = { lo: mix32(seed | 0), hi: mix32(Math.floor(seed / 0x100000000) ^ 0x27d4eb2f) };
  }

  /** Assigns an index to a process or machine. Names must be unique. */
  addNode(name: string): number {
    assert(!this.nodeNames.includes(name), `two nodes are named ${name}`);
    rollText(this.lanes, name);
    return this.nodeNames.push(name) - 1;
  }

  nodeName(node: number): string {
    return this.nodeNames[node] as string;
  }

  /**
   * Schedules `event` for the time `at`, which must not be in the past. The event being processed is recorded as its
   * cause.
   */
  schedule(event: SimEvent, at: Micros): void {
    assert(at >= this.now, 'event scheduled in the past');
    event.time = at;
    event.sequence = ++this.sequence;
    event.parent = this.current;
    this.queue.push(event);
  }

  /**
   * Like `schedule`, for step number `ordinal` of the plan. It fires before all other events in the same microsecond.
   */
  schedulePlan(event: SimEvent, at: Micros, ordinal: number): void {
    assert(at >= this.now, 'plan step scheduled in the past');
    assert(ordinal >= 0 && ordinal < PLAN_ENTRIES_MAX, 'plan ordinal out of range');
    event.time = at;
    event.sequence = PLAN_SEQUENCE_BASE + ordinal;
    event.parent = this.current;
    this.queue.push(event);
  }

  /** Cancels an event. Returns `false` if it is not pending, because it has already fired or was never scheduled. */
  cancel(event: SimEvent): boolean {
    return this.queue.cancel(event);
  }

  /** Returns the time of the next event, or `null` if there is none. */
  nextAt(): Micros | null {
    const next = this.queue.peek();
    return next === null ? null : next.time;
  }

  /** Fires the next event. Returns `false` if there is none. */
  step(): boolean {
    const event = this.queue.pop();
    if (event === null) return false;
    this.fire(event);
    this.afterEvent?.();
    return true;
  }

  /** Fires all events up to and including `at`, and sets the time to `at`. */
  runUntil(at: Micros): void {
    assert(at >= this.now, 'time cannot go backwards');
    const queue = this.queue;
    for (let event = queue.pop(at); event !== null; event = queue.pop(at)) {
      this.fire(event);
      this.afterEvent?.();
    }
    this.now = at;
  }

  /** Returns the trace ID of the event that is being processed. */
  cause(): CauseId {
    return this.current;
  }

  /**
   * Records the earlier event `cause` as the cause of what happens next. Used for deferred work, such as input that a
   * process reads late because it was busy when the input arrived.
   */
  resumeCause(cause: CauseId): void {
    assert(cause <= this.lastId, 'a cause is in the future');
    this.current = cause;
  }

  /**
   * Adds a trace record for something that happens during the current event, such as a dropped segment, and returns its
   * ID. `detail` is needed only while `tracing` is set.
   */
  observe(kind: number, node: number, a: number, b: number, detail: TraceDetail | null): CauseId {
    const id = this.record(kind, node, a, b);
    this.sink?.record(this.traced(id, this.current, kind, node, a, b, detail));
    return id;
  }

  /** Reports discarded data with the next trace record. A record of its own would change the trace hash. */
  observeUnread(connection: number, node: number, bytes: number): void {
    if (this.tracing && bytes > 0) (this.unread ??= []).push({ connection, node: this.nodeName(node), bytes });
  }

  /** The rolling hash of all records so far, as 16 hex digits. */
  get hash(): string {
    return lanesHex(this.lanes);
  }

  /** Sends all subsequent records to `sink`. Pass `null` to detach it. */
  attach(sink: TraceSink | null): void {
    this.sink = sink;
    this.tracing = sink !== null;
  }

  /** Gives the trace sink, if any, a way to poll state that is not in the trace, such as a pod's status. */
  offer(gauge: Gauge | DataGauge): void {
    if (gauge.kind === 'data') this.sink?.watchData?.(gauge);
    else this.sink?.watch?.(gauge);
  }

  /** The events that are scheduled, in no particular order. */
  pending(): readonly SimEvent[] {
    return this.queue.pending();
  }

  /** Returns the non-zero counts of `eventsByKind`, keyed by name, for reports. */
  eventCounts(): Partial<Record<TraceKindName, number>> {
    const counts: Partial<Record<TraceKindName, number>> = {};
    for (let kind = 0; kind < KIND_COUNT; kind++) {
      const count = this.eventsByKind[kind] as number;
      if (count > 0) counts[KIND_NAMES[kind] as TraceKindName] = count;
    }
    return counts;
  }

  private fire(event: SimEvent): void {
    assert(event.time >= this.now, 'time went backwards');
    this.now = event.time;
    this.events++;
    this.eventsByKind[event.kind] = (this.eventsByKind[event.kind] as number) + 1;
    const id = this.record(event.kind, event.node, event.a, event.b);
    if (this.sink !== null) this.write(event, id);
    this.current = id;
    event.fire();
    this.current = NO_CAUSE;
  }

  /** Mixes one record into the hash. The arithmetic is written inline because this is the simulator's hottest code. */
  private record(kind: number, node: number, a: number, b: number): CauseId {
    const lanes = this.lanes;
    const time = this.now;
    const place = Math.imul(kind + (node << 8), 0x85ebca6b) ^ Math.floor(time / 0x100000000);
    let lo = Math.imul(lanes.lo ^ (time | 0), 0x9e3779b1);
    lo = Math.imul(lo ^ (lo >>> 15) ^ place, 0x85ebca77);
    let hi = Math.imul((lanes.hi ^ (a | 0)) + lo, 0xc2b2ae35);
    hi = Math.imul(hi ^ (hi >>> 13) ^ (b | 0), 0x27d4eb2f);
    lanes.lo = lo ^ (hi >>> 16);
    lanes.hi = hi ^ (lo >>> 14);
    this.lastId = causeId(this.lastId + 1);
    return this.lastId;
  }

  private write(event: SimEvent, id: number): void {
    const { parent, kind, node, a, b } = event;
    const [record, payload] = [this.traced(id, parent, kind, node, a, b, event.detail()), event.payload()];
    this.sink?.record(payload === '' ? record : Object.assign(record, { payload }));
  }

  private traced(
    id: number,
    parent: number,
    kind: number,
    node: number,
    a: number,
    b: number,
    detail: TraceDetail | null,
  ): TraceRecord {
    const record = {
      id,
      at: this.now,
      parent,
      kind: KIND_NAMES[kind] as TraceKindName,
      node: this.nodeName(node),
      a,
      b,
      detail,
    };
    const { unread } = this;
    this.unread = null;
    return unread === null ? record : { ...record, unread };
  }
}
