/**
 * The pending events, ordered by (time, sequence): a binary heap.
 *
 * Invariant: no two pending events have the same time and sequence, so the pop order is deterministic. Cancelling only
 * marks an event. It is dropped when it reaches the top, or when cancelled events outnumber pending ones.
 *
 * The sort keys are kept in separate typed arrays. Events have many classes, and in V8 a polymorphic field read costs
 * several times as much as reading an array of doubles.
 */
import { assert } from '../../../engine/core/errors.ts';
import { CANCELLED, IDLE, PENDING, type SimEvent } from './simEvent.ts';

/** Cancelled events are swept from the heap only once there are more than this many. */
const SWEEP_CANCELLED_MIN = 64;
const CAPACITY_FIRST = 256;

export class EventQueue {
  private times: Float64Array = new Float64Array(CAPACITY_FIRST);
  private sequences: Float64Array = new Float64Array(CAPACITY_FIRST);
  private events: SimEvent[] = [];
  private length = 0;
  private cancelled = 0;

  /** The number of pending events, excluding cancelled ones. */
  get size(): number {
    return this.length - this.cancelled;
  }

  /** Returns the pending events, in no particular order. */
  pending(): readonly SimEvent[] {
    return this.events.filter(({ state }) => state === PENDING);
  }

  /** Adds an event. Its `time` and `sequence` must already be set, and must not change while it is pending. */
  push(event: SimEvent): void {
    assert(event.state === IDLE, 'event scheduled twice');
    event.state = PENDING;
    if (this.length === this.times.length) this.grow();
    const { times, sequences, events } = this;
    const time = event.time;
    const sequence = event.sequence;
    let index = this.length++;
    events.push(event);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const otherTime = times[parent] as number;
      if (otherTime < time || (otherTime === time && (sequences[parent] as number) < sequence)) break;
      times[index] = otherTime;
      sequences[index] = sequences[parent] as number;
      events[index] = events[parent] as SimEvent;
      index = parent;
    }
    times[index] = time;
    sequences[index] = sequence;
    events[index] = event;
  }

  /** Returns the next event to fire, without removing it. */
  peek(): SimEvent | null {
    while (this.length > 0) {
      const top = this.events[0] as SimEvent;
      if (top.state === PENDING) return top;
      this.cancelled--;
      this.removeTop();
    }
    return null;
  }

  /** Removes and returns the next event to fire, if it is due by `at`. */
  pop(at: number = Infinity): SimEvent | null {
    const top = this.peek();
    if (top === null || (this.times[0] as number) > at) return null;
    top.state = IDLE;
    this.removeTop();
    return top;
  }

  /** Cancels an event. Returns `false` if it is not pending. */
  cancel(event: SimEvent): boolean {
    if (event.state !== PENDING) return false;
    event.state = CANCELLED;
    this.cancelled++;
    if (this.cancelled > SWEEP_CANCELLED_MIN && this.cancelled * 2 > this.length) this.sweep();
    return true;
  }

  private removeTop(): void {
    const last = --this.length;
    const { times, sequences, events } = this;
    const event = events.pop() as SimEvent;
    if (last > 0) this.siftDown(event, times[last] as number, sequences[last] as number, 0);
  }

  /** Sifts `event` down the heap from index `start`. */
  private siftDown(event: SimEvent, time: number, sequence: number, start: number): void {
    const { times, sequences, events, length } = this;
    let index = start;
    for (let child = 2 * index + 1; child < length; child = 2 * index + 1) {
      let childTime = times[child] as number;
      const right = child + 1;
      if (right < length) {
        const rightTime = times[right] as number;
        if (
          rightTime < childTime ||
          (rightTime === childTime && (sequences[right] as number) < (sequences[child] as number))
        ) {
          child = right;
          childTime = rightTime;
        }
      }
      if (time < childTime || (time === childTime && sequence < (sequences[child] as number))) break;
      times[index] = childTime;
      sequences[index] = sequences[child] as number;
      events[index] = events[child] as SimEvent;
      index = child;
    }
    times[index] = time;
    sequences[index] = sequence;
    events[index] = event;
  }

  private grow(): void {
    const times = new Float64Array(this.times.length * 2);
    const sequences = new Float64Array(this.times.length * 2);
    times.set(this.times);
    sequences.set(this.sequences);
    this.times = times;
    this.sequences = sequences;
  }

  private sweep(): void {
    const kept = this.events.filter((event) => event.state === PENDING);
    this.length = 0;
    this.cancelled = 0;
    this.events = [];
    for (const event of kept) {
      event.state = IDLE;
      this.push(event);
    }
  }
}
