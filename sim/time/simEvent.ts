/**
 * Something that happens at a point of virtual time. The common kinds (segments, timers, callbacks) are subclasses that
 * override `fire` and carry what they need in their own fields; everything else is a `Later` with a closure. There are
 * so few classes because the kernel reads the fields of all: V8 does that fast for up to four classes in one place.
 *
 * An event stands in the queue at most once. One that has fired may be scheduled again; one that was cancelled may not,
 * since it is still in the heap until its time comes.
 */
import type { CauseId, Micros } from '../../engine/core/units.ts';
import type { TraceDetail } from '../trace/traceEvent.ts';
import { NO_CAUSE, micros } from '../../engine/core/units.ts';

/** Not in the queue: never scheduled, or fired already. */
export const IDLE = 0;
export const PENDING = 1;
export const CANCELLED = 2;

export abstract class SimEvent {
  declare time: Micros;
  declare sequence: number;
  /** The record that scheduled it. */
  declare parent: CauseId;
  /** One of `KIND`. */
  declare readonly kind: number;
  /** Index of the process or machine that it concerns. */
  declare readonly node: number;
  /** Two integers that are part of the trace hash; their meaning depends on the kind. */
  declare readonly a: number;
  declare b: number;
  /** `IDLE`, `PENDING` or `CANCELLED`; only the queue changes it. */
  declare state: number;

  /**
   * The fields are declared and then assigned, not initialised as class fields. Defining fields in many subclasses
   * would cost V8 more time than everything else about an event.
   */
  constructor(kind: number, node: number, a: number, b: number) {
    this.time = micros(0);
    this.sequence = 0;
    this.parent = NO_CAUSE;
    this.kind = kind;
    this.node = node;
    this.a = a;
    this.b = b;
    this.state = IDLE;
  }

  abstract fire(): void;

  /** Further fields for the trace. Called only while a sink is attached; must not change anything. */
  detail(): TraceDetail | null {
    return null;
  }
}

/** An event of a kind that is too rare to need its own class. */
export class Later extends SimEvent {
  declare private readonly happen: () => void;
  declare private readonly describe: (() => TraceDetail) | null;

  /** `describe`: see `SimEvent.detail`. */
  constructor(
    kind: number,
    node: number,
    a: number,
    b: number,
    happen: () => void,
    describe: (() => TraceDetail) | null = null,
  ) {
    super(kind, node, a, b);
    this.happen = happen;
    this.describe = describe;
  }

  override fire(): void {
    this.happen();
  }

  override detail(): TraceDetail | null {
    return this.describe === null ? null : this.describe();
  }
}
