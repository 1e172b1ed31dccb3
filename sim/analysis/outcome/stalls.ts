/** Finds the periods in which an application's blocking command or subscription could not receive anything. */
import type { AppWait, Route } from '../../applications/appWaits.ts';
import type { NodeHistory, Span } from '../../model/results/outcome.ts';
import { type PartitionSpan, separates } from './partitions.ts';
import { LATE_MS, endOf } from './spans.ts';

/** The history of the servers, and of the network paths from one application to them. */
export interface ReachabilityHistory {
  readonly app: string;
  readonly nodes: readonly NodeHistory[];
  readonly partitions: readonly PartitionSpan[];
  readonly machineOf: (node: string) => string;
  /** The time until which the application could be observed. */
  readonly endMs: number;
}

/** Returns the periods in which a connection that was open at `sinceMs` could not reach its server. */
export const faultsOn = (
  route: Route,
  sinceMs: number,
  { app, nodes, partitions, machineOf }: ReachabilityHistory,
): Span[] => {
  const hops = [route.proxy, route.server].filter((name) => name !== null);
  const machines = [app, ...hops.map(machineOf)];
  return [
    ...nodes
      .filter(({ name }) => hops.includes(name))
      .flatMap(({ states }) =>
        states.flatMap(({ state, fromMs }, index) => {
          if (state === 'paused') return [{ fromMs, toMs: states[index + 1]?.fromMs ?? null }];
          // A connection stays broken even after its server restarts.
          return state === 'down' && fromMs > sinceMs ? [{ fromMs, toMs: null }] : [];
        }),
      ),
    ...partitions.filter((partition) =>
      machines.slice(1).some((machine, index) => separates(partition, machines[index] ?? app, machine)),
    ),
  ];
};

/** Returns whether the application itself ended a blocking command on a reachable server, as on a client timeout. */
export const isEndedVoluntarily = (wait: AppWait, reachability: ReachabilityHistory): boolean =>
  wait.command !== null &&
  wait.isInterrupted === false &&
  faultsOn(wait.route, wait.fromMs, reachability).every(
    (fault) => fault.fromMs >= (wait.resumedMs ?? Infinity) || endOf(fault) <= wait.fromMs,
  );

/**
 * Returns the periods in which the server of a blocking command or subscription was unreachable. A period that lasts
 * until the run ends has no end time.
 */
const unreachableIn = (wait: AppWait, reachability: ReachabilityHistory): readonly Span[] =>
  faultsOn(wait.route, wait.fromMs, reachability).flatMap((fault) => {
    const span = { fromMs: Math.max(fault.fromMs, wait.fromMs), toMs: Math.min(endOf(fault), endOf(wait)) };
    const isOpen = span.toMs === endOf(wait) && span.toMs >= reachability.endMs;
    return span.toMs - span.fromMs > LATE_MS ? [{ ...span, toMs: isOpen ? null : span.toMs }] : [];
  });

/** Returns whether a blocking command or subscription ended, or is still open, while its server was unreachable. */
export const isStalled = (wait: AppWait, reachability: ReachabilityHistory): boolean =>
  unreachableIn(wait, reachability).some(({ toMs }) => toMs === null || toMs === wait.toMs);

/** Returns whether a fault ended a blocking command or subscription, or made the application abandon it. */
export const isBroken = (wait: AppWait, reachability: ReachabilityHistory): boolean =>
  wait.isInterrupted === true || isStalled(wait, reachability);

/**
 * Returns the periods in which a blocking command or subscription could receive nothing: while its server was
 * unreachable, and from its failure until it was reissued.
 */
export const stallsOf = (wait: AppWait, reachability: ReachabilityHistory): readonly Span[] => {
  const { toMs, resumedMs = null, isClosed } = wait;
  const isResumed = toMs !== null && resumedMs !== null && resumedMs > toMs;
  return [
    ...unreachableIn(wait, reachability),
    ...(isResumed && (isClosed !== true || isBroken(wait, reachability)) ? [{ fromMs: toMs, toMs: resumedMs }] : []),
  ];
};
