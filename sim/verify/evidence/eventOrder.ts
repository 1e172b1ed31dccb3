/**
 * Whether the events that a scenario expects in an order came in it: each behind the one before it, whatever came
 * between. An event that came too early may come again.
 */
import { type Phrase, phrase } from '../../text/phrase.ts';
import type { EventPattern } from '../../scenario.ts';

/** As a scenario says it, on a line: `note.leader of s1 (epoch 2)`. */
const eventText = ({ kind, node, fields = {} }: EventPattern): string => {
  const told = Object.entries(fields).map(([name, value]) => `${name} ${value}`);
  return `${kind}${node === undefined ? '' : ` of ${node}`}${told.length === 0 ? '' : ` (${told.join(', ')})`}`;
};

export class EventOrder {
  private readonly expected: readonly EventPattern[];
  /** When those came that came in their turn, in ms. */
  private readonly cameMs: number[] = [];
  /** By place: when an event came last before its turn. */
  private readonly earlyMs: Map<number, number> = new Map();

  constructor(expected: readonly EventPattern[]) {
    this.expected = expected;
  }

  /** Something has happened; `isMeant` tells whether a pattern means it. */
  happened(atMs: number, isMeant: (pattern: EventPattern) => boolean): void {
    const { expected, cameMs, earlyMs } = this;
    const next = expected[cameMs.length];
    if (next === undefined) return;
    if (isMeant(next)) {
      cameMs.push(atMs);
      return;
    }
    for (let place = cameMs.length + 1; place < expected.length; place++)
      if (isMeant(expected[place] as EventPattern)) earlyMs.set(place, atMs);
  }

  /** The first event that did not come in its turn; null: all did. */
  failure(): Phrase | null {
    const { expected, cameMs, earlyMs } = this;
    const place = cameMs.length;
    const missing = expected[place];
    if (missing === undefined) return null;
    const event = eventText(missing);
    const before = expected[place - 1];
    if (before === undefined) return phrase('failure.orderNever', { event });
    const behind = { event, before: eventText(before), beforeMs: Math.floor(cameMs[place - 1] ?? 0) };
    const early = earlyMs.get(place);
    return early === undefined
      ? phrase('failure.orderMissing', behind)
      : phrase('failure.orderEarly', { ...behind, atMs: Math.floor(early) });
  }
}
