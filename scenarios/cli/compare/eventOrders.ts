/**
 * Compares the order of events by role rather than by node. Which sentinel leads varies between runs, but the leader's
 * sequence of events does not.
 */
import { SENTINEL_EVENT } from '../../../engine/index.ts';

/** The event sequences of all nodes that had one role, such as the leading sentinel. */
export interface RoleEventOrders {
  readonly part: string;
  /** One sequence of events for each node and run. */
  readonly orders: readonly (readonly string[])[];
  /** For each run, the events that any node in this role logged. */
  readonly perRun: readonly ReadonlySet<string>[];
  /** The most common sequence of events. */
  readonly usual: readonly string[];
}

/** Pairs of an event and the only role that logs it. The first match decides a node's role. */
const ROLES: readonly (readonly [string, string])[] = [
  [SENTINEL_EVENT.electedLeader, 'leading sentinel'],
  ['election-won', 'elected replica'],
  ['promoted', 'promoted replica'],
];
const SENTINEL = /^[+-]/;

const roleOf = (order: readonly string[]): string =>
  ROLES.find(([event]) => order.includes(event))?.[1] ??
  (order.some((event) => SENTINEL.test(event)) ? 'other sentinel' : 'other node');

/** The minimum number of observations needed to draw a conclusion about the order or presence of events. */
const OBSERVATIONS_MIN = 3;

export const eventOrdersByRole = (
  runs: readonly Readonly<Record<string, readonly string[]>>[],
): readonly RoleEventOrders[] => {
  const orders = new Map<string, (readonly string[])[]>();
  const perRun = new Map<string, Set<string>[]>();
  for (const [place, run] of runs.entries()) {
    for (const order of Object.values(run)) {
      const part = roleOf(order);
      orders.getOrInsert(part, []).push(order);
      const sets = perRun.getOrInsertComputed(part, () => runs.map(() => new Set<string>()));
      for (const event of order) sets[place]?.add(event);
    }
  }
  return [...orders].map(([part, all]) => ({
    part,
    orders: all,
    perRun: perRun.get(part) ?? [],
    usual: commonest(all),
  }));
};

const commonest = (orders: readonly (readonly string[])[]): readonly string[] => {
  const counts = new Map<string, number>();
  for (const order of orders) counts.set(order.join(' '), (counts.get(order.join(' ')) ?? 0) + 1);
  const [best = ''] =
    [...counts].sort(([left, one], [right, other]) => other - one || (left < right ? -1 : 1))[0] ?? [];
  return best === '' ? [] : best.split(' ');
};

/** Returns one line for each difference between the event orders of two environments. */
export const orderDifferences = (
  left: readonly RoleEventOrders[],
  right: readonly RoleEventOrders[],
): readonly string[] =>
  left.flatMap((orders) => {
    const other = right.find(({ part }) => part === orders.part);
    return other === undefined
      ? []
      : [...contradictions(orders, other), ...missing(orders, other), ...missing(other, orders)];
  });

const contradictions = (left: RoleEventOrders, right: RoleEventOrders): readonly string[] => {
  const events = [...new Set(left.orders.flat())].sort();
  return events.flatMap((first, index) =>
    events.slice(index + 1).flatMap((second) => {
      const here = precedence(left, first, second);
      const there = precedence(right, first, second);
      if (here === null || there === null || here === there) return [];
      return [`${left.part}: ${first} comes ${here} ${second} in one environment, but ${there} it in the other`];
    }),
  );
};

/** Returns whether `first` always comes before or after `second`; null if it varies or there are too few samples. */
const precedence = ({ orders }: RoleEventOrders, first: string, second: string): 'before' | 'after' | null => {
  const both = orders.filter((order) => order.includes(first) && order.includes(second));
  const before = both.filter((order) => order.indexOf(first) < order.indexOf(second)).length;
  if (both.length < OBSERVATIONS_MIN || (before > 0 && before < both.length)) return null;
  return before > 0 ? 'before' : 'after';
};

/** Reports the events that occur in every run of one environment and in no run of the other. */
const missing = (having: RoleEventOrders, lacking: RoleEventOrders): readonly string[] => {
  if (having.perRun.length < OBSERVATIONS_MIN || lacking.perRun.length < OBSERVATIONS_MIN) return [];
  const all = [...(having.perRun[0] ?? [])].filter((event) => having.perRun.every((run) => run.has(event)));
  return all
    .filter((event) => lacking.perRun.every((run) => !run.has(event)))
    .map((event) => `${having.part}: ${event} occurs in every run in one environment, but never in the other`);
};
