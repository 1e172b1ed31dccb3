/** The periods in which an application waited in vain: in a blocking command or a subscription that nothing could reach. */
import type { Wait } from '../app/waits.ts';
import type { NodeHistory, Span } from './outcome.ts';
import { type Partition, separates } from './partitions.ts';
import { LATE_MS, endOf } from './spans.ts';

/** What happened to the servers, and to the paths from one application to them. */
export interface Surroundings {
  readonly app: string;
  readonly nodes: readonly NodeHistory[];
  readonly partitions: readonly Partition[];
  readonly machineOf: (node: string) => string;
  /** Until when the application could be observed. */
  readonly endMs: number;
}

export const stallsOf = (wait: Wait, { app, nodes, partitions, machineOf, endMs }: Surroundings): readonly Span[] => {
  const { route, toMs, resumedMs, command, isAbandoned = false, isInterrupted = false } = wait;
  const hops = [route.proxy, route.server].filter((name) => name !== null);
  const machines = [app, ...hops.map(machineOf)];
  const during = (fromMs: number, untilMs: number | null): readonly Span[] => {
    const span = { fromMs: Math.max(fromMs, wait.fromMs), toMs: Math.min(untilMs ?? Infinity, toMs ?? Infinity) };
    return span.toMs - span.fromMs > LATE_MS ? [{ ...span, toMs: span.toMs === Infinity ? null : span.toMs }] : [];
  };
  const unreachable = [
    ...nodes
      .filter(({ name }) => hops.includes(name))
      .flatMap(({ states }) =>
        states.flatMap(({ state, fromMs }, index) => {
          if (state === 'paused') return during(fromMs, states[index + 1]?.fromMs ?? null);
          // A connection does not come back with its server.
          return state === 'down' && fromMs > wait.fromMs ? during(fromMs, null) : [];
        }),
      ),
    ...partitions
      .filter((partition) =>
        machines.slice(1).some((machine, index) => separates(partition, machines[index] ?? app, machine)),
      )
      .flatMap((partition) => during(partition.fromMs, endOf(partition))),
  ];
  // Giving up is not recovering.
  const isStuck = unreachable.some((span) => span.toMs === toMs) || (isInterrupted && endMs - (toMs ?? 0) > LATE_MS);
  const isWanted = resumedMs !== undefined && (resumedMs !== null || command === null || (isAbandoned && isStuck));
  return isWanted && toMs !== null && (resumedMs === null || resumedMs > toMs)
    ? [...unreachable, { fromMs: toMs, toMs: resumedMs }]
    : unreachable;
};
