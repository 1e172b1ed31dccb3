/**
 * Finds the addresses of a deployment's sentinels and the primary names that they monitor, for use by clients. Both are
 * read from the directives, so this works for deployments imported from files as well as for those built in code.
 */
import { type ProcessSpec, type Topology, passwordOf } from './topology.ts';

/** The sentinels that a client asks for the address of its primary. */
export interface SentinelService {
  /** The name under which the sentinels monitor the primary. */
  readonly name: string;
  /** The `host:port` of each sentinel, in the order in which they are initially tried. */
  readonly sentinels: readonly string[];
  /** The password of the sentinels. */
  readonly password?: string;
}

/** Returns one service per monitored primary name, in topology order. Empty if there are no sentinels. */
export const sentinelServices = ({ processes }: Pick<Topology, 'processes'>): readonly SentinelService[] => {
  const watched = processes
    .filter(({ kind }) => kind === 'sentinel')
    .map((process) => ({
      place: `${process.name}:${process.port}`,
      names: new Set(watchedNames(process)),
      password: passwordOf(process),
    }));
  const names = [...new Set(watched.flatMap((sentinel) => [...sentinel.names]))];
  return names.map((name) => {
    const watching = watched.filter((sentinel) => sentinel.names.has(name));
    const password = watching.map((sentinel) => sentinel.password).find((known) => known !== null);
    return {
      name,
      sentinels: watching.map(({ place }) => place),
      ...(password === undefined || password === null ? {} : { password }),
    };
  });
};

/** The names of the primaries that this sentinel monitors. */
const watchedNames = ({ directives }: ProcessSpec): readonly string[] =>
  directives.flatMap((words) => (words[0] === 'sentinel' && words[1] === 'monitor' ? [words[2] ?? ''] : []));
