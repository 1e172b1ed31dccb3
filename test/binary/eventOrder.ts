/**
 * Compares the events that sentinels publish in a failover with those of other runs. Ports, run IDs and epochs are
 * masked. The runs must have the same events, and the required events must be in order.
 */
import type { RecordedEvent } from '../support/sentinelProcess.ts';

export type FailoverRole = 'leader' | 'voter';

/** The role and the events of one sentinel in one failover. */
export interface SentinelFailoverEvents {
  readonly role: FailoverRole;
  /** Names of the events, in the order of their first occurrence. */
  readonly order: readonly string[];
  /** The texts of each event, with IDs, addresses and epochs masked. */
  readonly forms: ReadonlyMap<string, ReadonlySet<string>>;
}

/** Replaces the run IDs, addresses, quorum counts and epoch in an event's text with placeholders. */
const maskEventText = (text: string): string =>
  text
    .replace(/[0-9a-f]{40}/g, 'RUNID')
    .replace(/127\.0\.0\.1[ :][0-9]+/g, 'ADDRESS')
    .replace(/#quorum [0-9]+\/[0-9]+/g, '#quorum N/N')
    .replace(/\b[0-9]+$/, 'EPOCH');

export const summarizeEvents = (events: readonly RecordedEvent[]): SentinelFailoverEvents => {
  const forms = new Map<string, Set<string>>();
  for (const { event, text } of events) {
    const seen = forms.get(event) ?? new Set<string>();
    seen.add(maskEventText(text));
    forms.set(event, seen);
  }
  return { role: forms.has('+elected-leader') ? 'leader' : 'voter', order: [...forms.keys()], forms };
};

/** The events that a sentinel in each role must publish in every failover, in order. */
const REQUIRED_EVENTS: Readonly<Record<FailoverRole, readonly string[]>> = {
  leader: [
    '+sdown',
    '+odown',
    '+new-epoch',
    '+try-failover',
    '+vote-for-leader',
    '+elected-leader',
    '+failover-state-select-slave',
    '+selected-slave',
    '+failover-state-send-slaveof-noone',
    '+failover-state-wait-promotion',
    '+promoted-slave',
    '+failover-state-reconf-slaves',
    '+slave-reconf-sent',
    '+slave-reconf-inprog',
    '+slave-reconf-done',
    '+failover-end',
    '+switch-master',
    '+slave',
  ],
  voter: ['+new-epoch', '+vote-for-leader', '+config-update-from', '+switch-master', '+slave'],
};

/** Events that depend on timing. For example, a node that is queried after the promotion may not have switched yet. */
const TIMING_DEPENDENT_EVENTS: readonly string[] = [
  '-odown',
  '+odown',
  '-sdown',
  '+sdown',
  '+role-change',
  '-role-change',
  // If two sentinels start a failover in the same second, one is elected and the other aborts or follows it.
  '+try-failover',
  '-failover-abort-not-elected',
  // Caused by a hello message that was in transit when the primary went down.
  '+sentinel',
];

/** Returns the differences between `part` and the sentinels with the same role in other runs. */
export const differences = (
  part: SentinelFailoverEvents,
  others: readonly SentinelFailoverEvents[],
): readonly string[] => {
  const found: string[] = [];
  const known = new Set(others.flatMap((other) => other.order));
  for (const event of part.order)
    if (!known.has(event) && !TIMING_DEPENDENT_EVENTS.includes(event))
      found.push(`${event} came in none of the other runs`);
  for (const event of known) {
    if (TIMING_DEPENDENT_EVENTS.includes(event)) continue;
    if (others.every((other) => other.order.includes(event)) && !part.order.includes(event))
      found.push(`${event} is missing`);
  }
  const chain = REQUIRED_EVENTS[part.role];
  for (const [index, event] of chain.entries()) {
    const next = chain[index + 1];
    if (!part.order.includes(event)) found.push(`${event} of the chain is missing`);
    else if (next !== undefined && part.order.includes(next) && part.order.indexOf(event) > part.order.indexOf(next)) {
      found.push(`${event} came after ${next}`);
    }
  }
  for (const [event, forms] of part.forms) {
    const usual = new Set(others.flatMap((other) => [...(other.forms.get(event) ?? [])]));
    for (const form of forms)
      if (usual.size > 0 && !usual.has(form))
        found.push(`${event} has the form '${form}', not one of: ${[...usual].join(' | ')}`);
  }
  return found;
};
