/**
 * An event at a point in virtual time. Common kinds (segments, timers, callbacks) are subclasses that override `fire`
 * and keep their data in fields. All other kinds use `ClosureEvent`. There are few subclasses because the kernel
 * reads the fields of all of them, and V8 keeps a property access fast only for up to four classes.
 *
 * An event is in the queue at most once. A fired event may be scheduled again. A cancelled event may not, because it
 * can remain in the heap until it is due.
 */
import type { CauseId, Micros } from '../../../engine/core/units.ts';
import type { TraceDetail } from './traceEvent.ts';
import { NO_CAUSE, micros } from '../../../engine/core/units.ts';

/** The state of an event that is not in the queue: never scheduled, or already fired. */
export const IDLE = 0;
export const PENDING = 1;
export const CANCELLED = 2;

export abstract class SimEvent {
  declare time: Micros;
  declare sequence: number;
  /** The trace ID of the event that scheduled this event. */
  declare parent: CauseId;
  /** The kind of event, as a number from `KIND`. */
  declare readonly kind: number;
  /** The index of the process or machine that the event belongs to. */
  declare readonly node: number;
  /** `a` and `b` are integers included in the trace hash. Their meaning depends on the kind. */
  declare readonly a: number;
  declare b: number;
  /** `IDLE`, `PENDING` or `CANCELLED`. Only the event queue changes it. */
  declare state: number;

  /**
   * Fields are declared and then assigned rather than initialised as class fields. With class fields and many
   * subclasses, V8 would spend more time creating an event than processing it.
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

  /** Returns additional fields for the trace. Called only while a sink is attached. Must not have side effects. */
  detail(): TraceDetail | null {
    return null;
  }

  /** Returns the bytes that the event carries, for the trace. */
  payload(): string {
    return '';
  }
}

/** An event of a kind that is too rare to need its own class. */
export class ClosureEvent extends SimEvent {
  declare private readonly happen: () => void;
  declare private readonly describe: (() => TraceDetail) | null;

  /** `happen` runs when the event fires. `describe` supplies the result of `SimEvent.detail`. */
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
