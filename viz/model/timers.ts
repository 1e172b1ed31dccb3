/**
 * The timeouts that precede a decision: `down-after-milliseconds` until SDOWN, `cluster-node-timeout` until PFAIL, and
 * `failover-timeout`. Each is a span of time that starts at the event that set the timeout, and ends at the decision or
 * when the timeout expires.
 */
import type { Note } from '../../engine/core/notes.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import { domainEventsOf } from './mechanism/domainEvents.ts';
import type { Recording } from './recording.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

export interface TimerSpan {
  /** The node on which the timeout runs. */
  readonly node: string;
  readonly kind: 'down-after' | 'node-timeout' | 'failover-timeout';
  /** The start of the timeout, in virtual microseconds. `to` is when it expired, or would have. */
  readonly from: number;
  readonly to: number;
  /** The trace row of the resulting decision, or of the event that started the timeout. */
  readonly row: number;
  readonly label: string;
  /** Set if the timeout concerns a replica or a sentinel, so that it cannot start a failover. */
  readonly isMinor?: true;
}

const FAILOVER_TIMEOUT_MS_DEFAULT = 180_000;

export const buildTimers = (recording: Recording, scenario: ExpandedScenario): readonly TimerSpan[] => {
  const timers: TimerSpan[] = [];
  for (const event of domainEventsOf(recording)) {
    const { node, monitored } = event;
    const row = event.event - 1;
    const at = recording.rows.at[row] as number;
    if (event.kind === 'suspected') {
      const from = lastContactAt(recording, row, at);
      if (from === null) continue;
      const span = { node, from, to: at, row, ...(event.isPrimary ? {} : { isMinor: true as const }) };
      timers.push(
        monitored === undefined
          ? { ...span, kind: 'node-timeout', label: `node timeout: ${event.address.slice(0, 8)}` }
          : { ...span, kind: 'down-after', label: `down-after: ${event.address}` },
      );
    } else if (event.kind === 'elected') {
      const name = monitored ?? event.address;
      const to = at + failoverTimeoutMs(scenario, node, name) * MICROS_PER_MS;
      timers.push({ node, kind: 'failover-timeout', from: at, to, row, label: `failover-timeout of ${name}` });
    }
  }
  return timers;
};

/** Returns the time of the last contact with a suspected node, which is the earliest cause of the suspicion. */
const lastContactAt = (recording: Recording, row: number, before: number): number | null => {
  const note = recording.detail(row)?.['note'] as Note;
  const times = ('because' in note ? note.because : [])
    .filter((id) => id > 0)
    .map((id) => recording.rows.at[id - 1] as number)
    .filter((at) => at < before);
  return times.length === 0 ? null : Math.min(...times);
};

const failoverTimeoutMs = ({ topology }: ExpandedScenario, node: string, primary: string): number => {
  const process = topology.processes.find(({ name }) => name === node);
  const words = process?.directives.findLast(
    ([first, what, name]) => first === 'sentinel' && what === 'failover-timeout' && name === primary,
  );
  return Number(words?.[3] ?? FAILOVER_TIMEOUT_MS_DEFAULT);
};
