/** Queries about the role of each server when a deployment starts. */
import { type ProcessSpec, type Topology, directiveOf } from '../../model/topology/topology.ts';
import { dataNodeAt } from '../../model/topology/serverGroups.ts';

export const sentinelsOf = ({ processes }: Topology): readonly ProcessSpec[] =>
  processes.filter(({ kind }) => kind === 'sentinel');
export const dataNodesOf = ({ processes }: Topology): readonly ProcessSpec[] =>
  processes.filter(({ kind }) => kind === 'redis');
/** Returns the data nodes, excluding spare pods, which exist only after a scale-up or an eviction. */
export const runningNodesOf = (topology: Topology): readonly ProcessSpec[] =>
  dataNodesOf(topology).filter((process) => !isSpare(topology, process));

/** Whether a server is only assumed not to restart, because a plain configuration file cannot specify a supervisor. */
export const isAssumedUnsupervised = ({ restart, isContainer }: ProcessSpec): boolean =>
  restart === 'no' && isContainer !== true;

export const isSpare = ({ machines }: Topology, { machine }: ProcessSpec): boolean =>
  machines.some(({ name, pod }) => name === machine && pod?.isSpare === true);

/**
 * Returns the initial primary. If there are several primaries, returns the one that sentinels monitor. Returns null for
 * a cluster, or if no single primary can be chosen.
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

/** Returns the replicas of `primaryOf(topology)`, or all replicas if there is no unique primary. */
export const replicasOf = (topology: Topology): readonly ProcessSpec[] => {
  const replicas = dataNodesOf(topology).filter((process) => directiveOf(process, 'replicaof') !== null);
  const primary = primaryOf(topology);
  const roots = dataNodesOf(topology).length - replicas.length;
  // With one primary, sub-replicas count too. With several, only this primary's direct replicas are included.
  return primary === null || roots < 2
    ? replicas
    : replicas.filter((process) => {
        const [host, port] = directiveOf(process, 'replicaof') ?? [];
        return dataNodeAt(topology, host, port) === primary;
      });
};

/** Returns a cluster's initial primaries, or an empty list if the topology is not a cluster. */
export const clusterPrimariesOf = ({ cluster, processes }: Topology): readonly ProcessSpec[] => {
  if (cluster === undefined) return [];
  const count = Math.floor(cluster.create.length / (cluster.replicas + 1));
  return cluster.create.slice(0, count).flatMap((name) => processes.filter((process) => process.name === name));
};

/** Returns the initial primaries: the result of `primaryOf`, or the primaries of a cluster. */
export const primariesOf = (topology: Topology): readonly ProcessSpec[] =>
  [primaryOf(topology) ?? [], clusterPrimariesOf(topology)].flat();

/** Returns the quorum of the first `sentinel monitor` line, or null if there is none. */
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

/** Whether the deployment has automatic failover: sentinels, or a cluster with replicas. */
export const failsOver = (topology: Topology): boolean =>
  topology.cluster === undefined ? sentinelsOf(topology).length > 0 : topology.cluster.replicas > 0;

export const hasAof = (process: ProcessSpec): boolean => directiveOf(process, 'appendonly')?.[0] === 'yes';

/** Whether a server takes RDB snapshots. Redis has save points by default, and `save ""` removes them. */
export const hasSavePoints = (process: ProcessSpec): boolean => directiveOf(process, 'save')?.join('') !== '';

/** Whether a rolling update starts the pod's replacement while the old pod is still running. */
export const surges = ({ machines }: Topology, { machine }: ProcessSpec): boolean =>
  machines.some(({ name, pod }) => name === machine && (pod?.update?.surgeMax ?? 0) > 0);
