/**
 * Learns which clients do what without a fault, and finds those that no longer do.
 *
 * The wire does not show which connection succeeds which. So a client is known by its commands, and clients with the
 * same commands by the number of their connections that are open at one time.
 */
import { groupBy } from '../../../sim/base/groupBy.ts';
import type { World } from '../../../sim/run/world.ts';
import { type CommandResult, isConsuming } from './wire.ts';

/** The number of connections on which a kind of command succeeds: on all machines, and on the client's own. */
interface UsualCount {
  readonly all: number;
  readonly own: number;
}

export interface UsualClient {
  readonly machine: string;
  /** Stands for the client within the run that has learned it. */
  readonly connection: object;
  /** The kinds of command that it sends. */
  readonly work: ReadonlyMap<string, UsualCount>;
}

/** The kind of all commands. */
export const ANY_COMMAND = 'command';

/** The kinds to which a command belongs, from the narrowest. Keys that no pattern covers differ from call to call. */
const kindsOf = ({ pattern }: CommandResult): readonly string[] => [pattern, pattern.split(' ', 1).join(), ANY_COMMAND];

const successesIn = (results: readonly CommandResult[]): readonly CommandResult[] =>
  results.filter(({ code, command }) => code === null && !isConsuming(command));

/** Returns the most connections of these results that were open at one time. */
const mostAtOnce = (results: readonly CommandResult[]): number => {
  const ends = new Map(results.map(({ command, atMicros }) => [command.connection, atMicros]));
  const changes = [...ends].flatMap(([{ openedAt, isOpen }, usedAt]) => [
    { at: openedAt, by: 1 },
    { at: isOpen ? Infinity : usedAt, by: -1 },
  ]);
  let [open, most] = [0, 0];
  for (const { by } of changes.sort((left, right) => left.at - right.at || right.by - left.by))
    most = Math.max(most, (open += by));
  return most;
};

const onMachine = (kind: string, machine: string): string => `${kind}\n${machine}`;

/** Returns for each kind of command the number of clients that it has worked for, in all and on each machine. */
export const workIn = ({ groups }: World, results: readonly CommandResult[]): ReadonlyMap<string, number> => {
  // One client of a cluster has a connection to each node.
  const placeOf = ({ command: { connection } }: CommandResult): string | null =>
    groups.of(connection.server ?? '').topology.cluster === undefined ? null : connection.server;
  const byKind = new Map<string, CommandResult[]>();
  for (const result of successesIn(results))
    for (const kind of new Set(kindsOf(result).flatMap((one) => [one, onMachine(one, result.command.by)])))
      byKind.getOrInsertComputed(kind, () => []).push(result);
  return new Map([...byKind].map(([kind, same]) => [kind, Math.max(...groupBy(same, placeOf).map(mostAtOnce))]));
};

const leastOf = (works: readonly ReadonlyMap<string, number>[], kind: string): number =>
  Math.min(...works.map((work) => work.get(kind) ?? 0));

const clientsIn = (
  results: readonly CommandResult[],
  works: readonly ReadonlyMap<string, number>[],
  choose: (own: readonly CommandResult[]) => readonly string[],
): readonly UsualClient[] =>
  groupBy(successesIn(results), ({ command }) => command.connection).flatMap((own) => {
    const { by: machine, connection } = own[0].command;
    const countOf = (kind: string): UsualCount => ({
      all: leastOf(works, kind),
      own: leastOf(works, onMachine(kind, machine)),
    });
    const work = new Map(choose(own).map((kind) => [kind, countOf(kind)]));
    return work.size === 0 ? [] : { machine, connection, work };
  });

/** Returns the clients with commands that succeed in each of the periods, in which nothing was called. */
export const periodicClients = (
  world: World,
  periods: readonly (readonly CommandResult[])[],
): readonly UsualClient[] => {
  const works = periods.map((results) => workIn(world, results));
  return clientsIn(periods.at(-1) ?? [], works, (own) =>
    own.map(({ pattern }) => pattern).filter((pattern) => leastOf(works, pattern) > 0),
  );
};

/** Returns the clients that each of the calls has used. `idle` has the results of a period without a call. */
export const callClients = (
  world: World,
  calls: readonly (readonly CommandResult[])[],
  idle: readonly CommandResult[],
): readonly UsualClient[] => {
  const [alone, background] = [calls.map((results) => workIn(world, results)), workIn(world, idle)];
  const together = calls.map((results) => workIn(world, [...results, ...idle]));
  return clientsIn(calls[0] ?? [], together, (own) => {
    const levels = [0, 1, 2].map((level) => own.map((result) => kindsOf(result)[level] as string));
    const kinds = levels.map((all) => all.filter((kind) => leastOf(alone, kind) > 0)).find(({ length }) => length > 0);
    return (kinds ?? []).filter((kind) => leastOf(together, kind) > (background.get(kind) ?? 0));
  });
};

/**
 * Returns the kinds of the client's commands that have worked for fewer clients than usual. Work may move to another
 * machine, and a machine that has done its share is not to blame.
 */
export const missingWork = ({ work, machine }: UsualClient, done: ReadonlyMap<string, number>): readonly string[] =>
  [...work].flatMap(([kind, { all, own }]) =>
    (done.get(kind) ?? 0) < all && (done.get(onMachine(kind, machine)) ?? 0) < Math.max(1, own) ? kind : [],
  );
