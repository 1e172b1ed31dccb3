/**
 * Decides the linearizability of queues with unique elements without a search, by looking for impossible patterns: an
 * element is popped before its push, or twice; two elements are popped in the wrong order; a pop finds the queue empty
 * when it cannot have been. Elements that remain at the end count as popped last, in order.
 *
 * An element that no call returned may have been taken by a pop that got no reply. Such an element has a deadline: it
 * must have left the queue before the first known pop of any element that was pushed after it. The unanswered pops are
 * matched with these elements, earliest deadline first. If that matching fails, every other matching fails too. A
 * search is needed only if a history has both unanswered pops and pops that found the queue empty.
 *
 * Invariant: the calls returned as a counterexample are not linearizable even on their own.
 * Source: Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs" (2013), for the patterns.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { Call } from '../../world/client/call.ts';
import { byInvocation, endOf, grouped, isOk, isOpen } from './model.ts';
import { elementOf, itemsOf } from './models.ts';

/** A timestamp after the end of any run, at which the remaining elements count as popped. */
const IN_THE_END = 2_251_799_813_685_248;

/** A queue element: the call that pushed it, and the interval in which it was popped. */
interface Element {
  readonly push: Call;
  /** The pop or final read that returned the element, or null if none did. */
  readonly taker: Call | null;
  readonly takenFrom: number;
  readonly takenTo: number;
}

interface Deadline {
  readonly element: Element;
  readonly before: number;
  /**
   * An element that was pushed after `element`, so that `element` must have been popped first. Null if the deadline is
   * the final read of the queue.
   */
  readonly by: Element | null;
}

/** Returns a counterexample, an empty list if the queue's history is linearizable, or null if a search is needed. */
export const decideQueue = (calls: readonly Call[]): readonly Call[] | null => {
  const pushes = grouped(calls, (call) => (call.what === 'push' ? (call.argument ?? undefined) : undefined));
  for (const sameElement of pushes.values()) if (sameElement.length > 1) return null;
  const reads = calls.filter((call) => call.what === 'read');
  const [last] = reads;
  if (reads.length > 1 || (last !== undefined && !calls.every((call) => call === last || isBeforeRead(call, last))))
    return null;
  const pops = calls.filter((call) => call.what === 'pop' && isOk(call));
  const takers = grouped(pops, (call) => elementOf(call) ?? undefined);
  const impossible = takenWrongly(pushes, takers, last);
  if (impossible !== null) return impossible;
  const elements = elementsOf(pushes, takers, last);
  const taken = elements.filter(({ taker }) => taker !== null);
  const crossed = findReordering(taken);
  if (crossed !== null) return crossed;
  const open = calls.filter((call) => call.what === 'pop' && isOpen(call)).sort(byInvocation);
  const assigned = assign(elements, taken, open, last);
  if ('refutation' in assigned) return assigned.refutation;
  for (const pop of pops) {
    const full = pop.result === null ? neverEmpty(pop, assigned.elements) : null;
    if (full !== null) return open.length > 0 ? null : full;
  }
  return [];
};

const isBeforeRead = (call: Call, read: Call): boolean =>
  call.invokedAt < read.invokedAt && (!isOk(call) || endOf(call) < read.invokedAt);

const takenWrongly = (
  pushes: ReadonlyMap<Bytes, readonly Call[]>,
  takers: ReadonlyMap<Bytes, readonly Call[]>,
  last: Call | undefined,
): readonly Call[] | null => {
  for (const [element, [taker, second]] of takers) {
    const push = pushes.get(element)?.[0];
    if (taker === undefined) continue;
    if (push === undefined) return [taker];
    if (second !== undefined) return [push, taker, second];
    if (endOf(taker) < push.invokedAt) return [push, taker];
  }
  const left = new Set<Bytes>();
  for (const element of itemsOf(last?.result ?? null)) {
    const [push] = pushes.get(element) ?? [];
    const [taker] = takers.get(element) ?? [];
    if (last !== undefined && (push === undefined || left.has(element)))
      return push === undefined ? [last] : [push, last];
    if (last !== undefined && push !== undefined && taker !== undefined)
      return [push, taker, restrictRead(last, [element])];
    left.add(element);
  }
  return null;
};

/** Returns a copy of the read with its result restricted to `elements`. */
const restrictRead = (read: Call, elements: readonly (Bytes | null)[]): Call => ({
  ...read,
  result: itemsOf(read.result).filter((item) => elements.includes(item)),
});

const elementsOf = (
  pushes: ReadonlyMap<Bytes, readonly Call[]>,
  takers: ReadonlyMap<Bytes, readonly Call[]>,
  last: Call | undefined,
): readonly Element[] => {
  const places = new Map(itemsOf(last?.result ?? null).map((item, index) => [item, IN_THE_END + index]));
  return [...pushes].flatMap(([element, [push]]): readonly Element[] => {
    if (push === undefined) return [];
    const [taker] = takers.get(element) ?? [];
    if (taker !== undefined) return [{ push, taker, takenFrom: taker.invokedAt, takenTo: endOf(taker) }];
    const index = places.get(element);
    if (index !== undefined && last !== undefined) return [{ push, taker: last, takenFrom: index, takenTo: index }];
    return [{ push, taker: null, takenFrom: Infinity, takenTo: Infinity }];
  });
};

const callsOf = (...elements: readonly Element[]): readonly Call[] => {
  const items = elements.map(({ push }) => push.argument);
  const reads = elements
    .filter(({ taker }) => taker?.what === 'read')
    .slice(0, 1)
    .map(({ taker }) => restrictRead(taker as Call, items));
  return [
    ...elements.map(({ push }) => push),
    ...elements.flatMap(({ taker }) => (taker === null || taker.what === 'read' ? [] : [taker])),
    ...reads,
  ];
};

/**
 * Calls `visit` for each of `elements` in push order. Before each visit, `earlier` has been called for every element of
 * `put` whose push completed before the visited element's push began.
 */
const visitInOrder = (
  elements: readonly Element[],
  put: readonly Element[],
  earlier: (element: Element) => void,
  visit: (element: Element) => void,
): void => {
  const over = [...put].sort((left, right) => endOf(left.push) - endOf(right.push));
  const begun = [...elements].sort((left, right) => left.push.invokedAt - right.push.invokedAt);
  let next = 0;
  for (const element of begun) {
    while (next < over.length && endOf((over[next] as Element).push) < element.push.invokedAt)
      earlier(over[next++] as Element);
    visit(element);
  }
};

/** Returns the calls of two elements that were popped in the opposite order to their pushes, or null. */
const findReordering = (taken: readonly Element[]): readonly Call[] | null => {
  let latest: Element | null = null;
  let found: readonly Call[] | null = null;
  visitInOrder(
    taken,
    taken,
    (element) => {
      if (latest === null || element.takenFrom > latest.takenFrom) latest = element;
    },
    (element) => {
      if (found === null && latest !== null && element.takenTo < latest.takenFrom) found = callsOf(latest, element);
    },
  );
  return found;
};

/**
 * Matches each element that vanished from the queue with a pop that got no reply and may have taken it. Returns a
 * counterexample if too few such pops were sent early enough.
 */
const assign = (
  elements: readonly Element[],
  taken: readonly Element[],
  open: readonly Call[],
  last: Call | undefined,
): { readonly elements: readonly Element[] } | { readonly refutation: readonly Call[] } => {
  const deadlines = deadlinesOf(elements, taken, last);
  const pops = new Map<Element, Call>();
  for (const [index, { element, before }] of deadlines.entries()) {
    const pop = open[index];
    if (pop === undefined || pop.invokedAt > before) {
      const tight = deadlines.slice(0, index + 1);
      const read = last !== undefined && tight.some(({ by }) => by === null) ? [last] : [];
      const those = [
        ...new Set(
          tight.flatMap((deadline) => (deadline.by === null ? [deadline.element] : [deadline.element, deadline.by])),
        ),
      ];
      return {
        refutation: [
          ...callsOf(...those).filter((call) => read.length === 0 || call.what !== 'read'),
          ...read.map((call) =>
            restrictRead(
              call,
              those.map(({ push }) => push.argument),
            ),
          ),
          ...open.filter((call) => call.invokedAt <= before),
        ],
      };
    }
    pops.set(element, pop);
  }
  return {
    elements: elements.map((element) => {
      const pop = pops.get(element);
      return pop === undefined ? element : { ...element, taker: pop, takenFrom: pop.invokedAt };
    }),
  };
};

/**
 * Returns the elements that no call returned but that must have left the queue, sorted by the latest time at which each
 * can have been popped.
 */
const deadlinesOf = (
  elements: readonly Element[],
  taken: readonly Element[],
  last: Call | undefined,
): readonly Deadline[] => {
  const missing = new Set(elements.filter(({ taker }) => taker === null));
  const deadlines: Deadline[] = [];
  // Walk the pushes backwards, tracking the earliest pop among the elements pushed later.
  const begun = [...taken].sort((left, right) => right.push.invokedAt - left.push.invokedAt);
  let first: Element | null = null;
  let next = 0;
  for (const element of [...missing].sort((left, right) => endOf(right.push) - endOf(left.push))) {
    for (; next < begun.length && endOf(element.push) < (begun[next] as Element).push.invokedAt; next++) {
      const later = begun[next] as Element;
      if (first === null || later.takenTo < first.takenTo) first = later;
    }
    if (first !== null && first.takenTo < Infinity) deadlines.push({ element, before: first.takenTo, by: first });
    else if (last !== undefined && isOk(element.push)) deadlines.push({ element, before: last.invokedAt, by: null });
  }
  return deadlines.sort(
    (left, right) => left.before - right.before || byInvocation(left.element.push, right.element.push),
  );
};

/**
 * Tries to prove that the queue was never empty during `pop`, using a chain of elements that were each pushed before
 * the previous one was popped. Returns the chain's calls, or null.
 */
const neverEmpty = (pop: Call, elements: readonly Element[]): readonly Call[] | null => {
  const beginning = ({ push, takenTo }: Element): number => Math.min(endOf(push), takenTo);
  const sorted = [...elements].sort((left, right) => beginning(left) - beginning(right));
  const links: Element[] = [];
  let until = pop.invokedAt as number;
  for (const element of sorted) {
    if (beginning(element) >= until) break;
    const end = Math.max(element.push.invokedAt, element.takenFrom);
    if (end <= until) continue;
    links.push(element);
    until = end;
    if (until > endOf(pop)) return [...callsOf(...links), pop];
  }
  return null;
};
