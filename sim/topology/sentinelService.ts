/**
 * Finds the addresses of a deployment's sentinels and the primary names that they monitor, for use by clients. Both are
 * read from the directives, so imported and built deployments work alike.
 */
import type { SentinelService } from '../scenario.ts';
import type { ProcessSpec, Topology } from './topology.ts';
import { passwordOf } from './topology.ts';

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
