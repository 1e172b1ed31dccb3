/**
 * Tracks the faults that have the same effect on the same process, machine or disk. Each fault takes a hold when it
 * begins and releases it when it ends. It then applies what the remaining holds require, so the effect ends with the
 * last of them. Links, the DNS server and sync delays need no holds, because they keep their own lists of faults.
 */
import type { Overlaps, Scenario } from '../model/scenario.ts';

export const overlapsOf = ({ overlaps = 'independent' }: Pick<Scenario, 'overlaps'>): Overlaps => overlaps;

/** One fault's part in an effect. Its value is what the fault asks for, such as a slowdown factor. */
export interface Hold<Value> {
  /** The values of the holds that were in force when this one was taken, oldest first, followed by its own. */
  readonly values: readonly Value[];
  /** The value of the hold that began the effect, even if that hold has been released since. */
  readonly first: Value;
  /** Whether this hold is no longer in force, but another hold on the same effect is. */
  isSuperseded(): boolean;
  /** Releases the hold, and returns the values of those that remain in force, oldest first. */
  release(): readonly Value[];
}

interface Holder<Value> {
  readonly value: Value;
  readonly first: Value;
  readonly lasts: () => boolean;
}

export class Holds {
  private readonly overlaps: Overlaps;
  private readonly subjects: Map<object, Map<string, Set<Holder<unknown>>>> = new Map();

  /** With `linked` overlaps, no fault learns of another, so each one applies and ends the effect as if it were alone. */
  constructor(overlaps: Overlaps) {
    this.overlaps = overlaps;
  }

  /**
   * Takes a hold on the named effect. All holds on one effect must have the same type of value. The hold is in force
   * until it is released or `lasts` returns false, as it does for a pause whose process has died.
   */
  take<Value>(subject: object, effect: string, value: Value, lasts: () => boolean = () => true): Hold<Value> {
    const holders = this.holdersOf(subject, effect) as Set<Holder<Value>>;
    const inForce = (): readonly Holder<Value>[] => [...holders].filter((holder) => holder.lasts());
    const known = (): readonly Holder<Value>[] => (this.overlaps === 'linked' ? [] : inForce());
    const earlier = known();
    const own = { value, first: earlier[0] === undefined ? value : earlier[0].first, lasts };
    holders.add(own);
    return {
      values: [...earlier, own].map((holder) => holder.value),
      first: own.first,
      isSuperseded: () => inForce().length > 0 && !inForce().includes(own),
      release: () => {
        holders.delete(own);
        return known().map((holder) => holder.value);
      },
    };
  }

  private holdersOf(subject: object, effect: string): Set<Holder<unknown>> {
    const effects = this.subjects.get(subject) ?? new Map<string, Set<Holder<unknown>>>();
    const holders = effects.get(effect) ?? new Set();
    this.subjects.set(subject, effects.set(effect, holders));
    return holders;
  }
}
