/** The part that each server plays when a deployment starts. */
import { type ProcessSpec, type Topology, directiveOf } from '../topology/topology.ts';
import { dataNodeAt } from './services.ts';

export const sentinelsOf = ({ processes }: Topology): readonly ProcessSpec[] =>
  processes.filter(({ kind }) => kind === 'sentinel');
export const dataNodesOf = ({ processes }: Topology): readonly ProcessSpec[] =>
  processes.filter(({ kind }) => kind === 'redis');
/** Without the spare pods, which exist only after a set was scaled up or a pod evicted. */
export const runningNodesOf = (topology: Topology): readonly ProcessSpec[] =>
  dataNodesOf(topology).filter((process) => !isSpare(topology, process));

/** Whether nothing restarts it only because its configuration file cannot say what does. */
export const isAssumedUnsupervised = ({ restart, isContainer }: ProcessSpec): boolean =>
  restart === 'no' && isContainer !== true;

export const isSpare = ({ machines }: Topology, { machine }: ProcessSpec): boolean =>
  machines.some(({ name, pod }) => name === machine && pod?.isSpare === true);

/**
 * The primary that everybody starts with; null in a cluster. Of several the one that sentinels watch; null without
 * them.
 */
export const primaryOf = (topology: Topology): ProcessSpec | null => {
  if (topology.cluster !== undefined) return null;
  const primaries = dataNodesOf(topology).filter((process) => directiveOf(process, 'replicaof') === null);
  const watched =
    primaries.length < 2
      ? primaries
      : primaries.filter((process) =>
          sentinelsOf(topology)
            .flatMap(({ directives }) => directives)
            .some(
              (words) =>
                words[0] === 'sentinel' &&
                words[1] === 'monitor' &&
                dataNodeAt(topology, words[3], words[4]) === process,
            ),
        );
  const [primary, ...others] = watched;
  return primary === undefined || others.length > 0 ? null : primary;
};

/** Those of that primary, if there is one. */
export const replicasOf = (topology: Topology): readonly ProcessSpec[] => {
  const replicas = dataNodesOf(topology).filter((process) => directiveOf(process, 'replicaof') !== null);
  const primary = primaryOf(topology);
  const roots = dataNodesOf(topology).length - replicas.length;
  // A replica of a replica is one of the primary too; of several primaries only those that name this one can be told
  // apart.
  return primary === null || roots < 2
    ? replicas
    : replicas.filter((process) => {
        const [host, port] = directiveOf(process, 'replicaof') ?? [];
        return dataNodeAt(topology, host, port) === primary;
      });
};

/** The primaries that a cluster is made with; none elsewhere. */
export const clusterPrimariesOf = ({ cluster, processes }: Topology): readonly ProcessSpec[] => {
  if (cluster === undefined) return [];
  const count = Math.floor(cluster.create.length / (cluster.replicas + 1));
  return cluster.create.slice(0, count).flatMap((name) => processes.filter((process) => process.name === name));
};

/** `primaryOf`, or the primaries of a cluster. */
export const primariesOf = (topology: Topology): readonly ProcessSpec[] =>
  [primaryOf(topology) ?? [], clusterPrimariesOf(topology)].flat();

/** The quorum of the first sentinel that watches anything; null without one. */
export const quorumOf = (topology: Topology): number | null => {
  const words = sentinelsOf(topology)
    .flatMap(({ directives }) => directives)
    .find((one) => one[0] === 'sentinel' && one[1] === 'monitor');
  return words === undefined ? null : Number(words[5]);
};

export const isPod = ({ machines }: Topology, { machine }: ProcessSpec): boolean =>
  machines.some(({ name, pod }) => name === machine && pod !== undefined);

/** The Compose service of a process. */
export const serviceOf = ({ origin, name }: ProcessSpec): string => /\bservices\.(\S+)$/.exec(origin)?.[1] ?? name;

/** Whether something is there to promote a replica. */
export const failsOver = (topology: Topology): boolean =>
  topology.cluster === undefined ? sentinelsOf(topology).length > 0 : topology.cluster.replicas > 0;

export const hasAof = (process: ProcessSpec): boolean => directiveOf(process, 'appendonly')?.[0] === 'yes';

/** Redis has save points by default; `save ""` removes them. */
export const hasSavePoints = (process: ProcessSpec): boolean => directiveOf(process, 'save')?.join('') !== '';

/** Whether an update starts its successor while it still runs. */
export const surges = ({ machines }: Topology, { machine }: ProcessSpec): boolean =>
  machines.some(({ name, pod }) => name === machine && (pod?.update?.surgeMax ?? 0) > 0);
