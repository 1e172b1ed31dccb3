/**
 * Checks that a scenario's expected events occurred in order. Other events may occur in between, and an event that came
 * too early still counts if it occurs again.
 */
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { EventPattern } from '../../model/scenario.ts';

/** Formats an event pattern on one line, such as `note.leader of s1 (epoch 2)`. */
const eventText = ({ kind, node, fields = {} }: EventPattern): string => {
  const told = Object.entries(fields).map(([name, value]) => `${name} ${value}`);
  return `${kind}${node === undefined ? '' : ` of ${node}`}${told.length === 0 ? '' : ` (${told.join(', ')})`}`;
};

export class EventOrder {
  private readonly expected: readonly EventPattern[];
  /** The times of the expected events that have occurred in order so far, in ms. */
  private readonly cameMs: number[] = [];
  /** When each expected event last occurred too early, keyed by its index in the order. */
  private readonly earlyMs: Map<number, number> = new Map();

  constructor(expected: readonly EventPattern[]) {
    this.expected = expected;
  }

  /** Records an event. `matches` returns whether a pattern matches it. */
  happened(atMs: number, matches: (pattern: EventPattern) => boolean): void {
    const { expected, cameMs, earlyMs } = this;
    const next = expected[cameMs.length];
    if (next === undefined) return;
    if (matches(next)) {
      cameMs.push(atMs);
      return;
    }
    for (let index = cameMs.length + 1; index < expected.length; index++)
      if (matches(expected[index] as EventPattern)) earlyMs.set(index, atMs);
  }

  /** Describes the first expected event that did not occur in order, or returns null if all did. */
  failure(): Phrase | null {
    const { expected, cameMs, earlyMs } = this;
    const index = cameMs.length;
    const missing = expected[index];
    if (missing === undefined) return null;
    const event = eventText(missing);
    const before = expected[index - 1];
    if (before === undefined) return phrase('failure.orderNever', { event });
    const behind = { event, before: eventText(before), beforeMs: Math.floor(cameMs[index - 1] ?? 0) };
    const early = earlyMs.get(index);
    return early === undefined
      ? phrase('failure.orderMissing', behind)
      : phrase('failure.orderEarly', { ...behind, atMs: Math.floor(early) });
  }
}
