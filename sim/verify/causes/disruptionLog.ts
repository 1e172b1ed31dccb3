/**
 * A log of every fault and action that affected a process, a machine or a network path, and of every process that
 * exited on its own. It explains timeouts: the cause is whatever happened after the last message and could have blocked
 * the next.
 *
 * Invariant: entries are in the order of their events.
 */
import { type CauseId, NO_CAUSE } from '../../../engine/core/units.ts';
import type { NetStack } from '../../world/net/netStack.ts';
import type { Machine } from '../../world/machine/machine.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { Wording } from '../../base/text/phrase.ts';

/** What a fault or action affects. A machine includes everything that runs on it. */
export interface FaultScope {
  readonly processes?: readonly SimProcess[];
  readonly machines?: readonly Machine[];
  /** One-way network paths, from the machines in `from` to those in `to`. */
  readonly paths?: readonly { readonly from: readonly NetStack[]; readonly to: readonly NetStack[] }[];
  /** For faults that end without a plan step of their own: returns whether the fault is still active. */
  readonly stands?: () => boolean;
}

export interface Disruption {
  /** The ID of the trace event at which the fault or action was injected. */
  readonly event: CauseId;
  readonly at: number;
  /** A description, such as `power: redis-main`. */
  readonly what: Wording;
  readonly reach: FaultScope;
  /** Whether the fault stays active until it is explicitly ended, rather than being instantaneous. */
  readonly isLasting: boolean;
  endedAt: number | null;
  endedBy: CauseId | null;
}

export class DisruptionLog {
  /** How many times a fault started or ended, and when that last happened. */
  readonly changes: { count: number; lastAt: number } = { count: 0, lastAt: 0 };
  private readonly entries: Disruption[] = [];

  add(event: CauseId, at: number, what: Wording, reach: FaultScope, isLasting: boolean): Disruption {
    const entry: Disruption = { event, at, what, reach, isLasting, endedAt: null, endedBy: null };
    this.entries.push(entry);
    this.changed(at);
    return entry;
  }

  end(entry: Disruption, event: CauseId, at: number): void {
    entry.endedAt = at;
    entry.endedBy = event;
    this.changed(at);
  }

  private changed(at: number): void {
    this.changes.count++;
    this.changes.lastAt = at;
  }

  /** Returns the event ID of the last fault injected before `at`, for use as `since` in `whySilent`. */
  lastBefore(at: number): CauseId {
    return this.entries.findLast((entry) => entry.at < at)?.event ?? NO_CAUSE;
  }

  find(event: CauseId): Disruption | undefined {
    return this.entries.find((entry) => entry.event === event);
  }

  /**
   * Explains why `observer` has received no message from `observed` since the trace event `since`. Returns every fault
   * on either process or on the path between them that was active at some time after that event. This includes faults
   * injected before `since`, because packets that were already in flight still arrive after a fault begins.
   */
  whySilent(observer: SimProcess, observed: SimProcess, since: CauseId): readonly Disruption[] {
    return this.entries.filter(
      (entry) => isRelevant(entry, since) && affectsPathBetween(entry.reach, observer, observed),
    );
  }

  /** Returns the last fault or action applied to the process itself. */
  lastOn(process: SimProcess): Disruption | undefined {
    return this.entries.findLast(({ reach }) => reach.processes?.includes(process) ?? false);
  }

  /** Returns when a fault or action last affected the process or its network links, or `null` if none did. */
  lastAt(process: SimProcess, now: number): number | null {
    let last: number | null = null;
    for (const { reach, at, isLasting, endedAt } of this.entries) {
      if (!touches(reach, process) && !hasLinkOf(reach, process.machine.stack)) continue;
      last = Math.max(last ?? 0, isLasting ? (endedAt ?? now) : at);
    }
    return last;
  }
}

const isRelevant = ({ event, reach, isLasting, endedAt, endedBy }: Disruption, since: CauseId): boolean => {
  if (event > since) return true;
  if (isLasting && endedAt === null) return reach.stands?.() ?? true;
  return isLasting ? (endedBy ?? 0) > since : (reach.stands?.() ?? false);
};

const affectsPathBetween = (reach: FaultScope, observer: SimProcess, observed: SimProcess): boolean => {
  if (touches(reach, observed) || touches(reach, observer)) return true;
  const here = observer.machine.stack;
  const there = observed.machine.stack;
  return (reach.paths ?? []).some(
    ({ from, to }) => (from.includes(here) && to.includes(there)) || (from.includes(there) && to.includes(here)),
  );
};

const touches = ({ processes, machines }: FaultScope, process: SimProcess): boolean =>
  (processes?.includes(process) ?? false) || (machines?.includes(process.machine) ?? false);

const hasLinkOf = ({ paths }: FaultScope, stack: NetStack): boolean =>
  (paths ?? []).some(({ from, to }) => from.includes(stack) || to.includes(stack));
