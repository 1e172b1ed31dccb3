/**
 * The basic deployments as a test gets them. A test makes many short runs, so its servers start with what they would
 * otherwise take seconds to find out.
 */
import type { ProcessSpec, Topology } from '../../sim/model/topology/topology.ts';
import { type Shape, shapeTopology } from './shapes.ts';
import { PRIMARY_NAME } from './topologies.ts';

/** Replicas have synced. */
const SYNCED_MS = 500;
const FORMS_MS: Partial<Record<Shape, number>> = {
  // The sentinels have had a second reply to PING and INFO. Before that, a failover takes longer.
  sentinel: 1400,
  // The primaries have waited 2 s before they serve, and gossip has spread the replicas' offsets.
  cluster: 2500,
};
/** CLUSTER SLOTS omits a replica until it has replicated something. By default, the first PING comes after 10 s. */
const CLUSTER_DIRECTIVES: readonly (readonly string[])[] = [['repl-ping-replica-period', '1']];
const ID_LENGTH = 40;

/**
 * Returns how long the deployment of `formedTopology` takes until it can fail over. That is unknown if one of the
 * changed `settings` can delay a sync or the gossip.
 */
export const formsMsOf = (shape: Shape, settings: readonly string[] = []): number | undefined =>
  settings.some((name) => /^(?:repl|cluster)-/i.test(name)) ? undefined : (FORMS_MS[shape] ?? SYNCED_MS);

/**
 * Returns a basic deployment whose sentinels and cluster nodes have the files that they would write after discovering
 * the others. With `createsCluster`, a cluster is created from empty nodes instead.
 */
export const formedTopology = (shape: Shape, createsCluster: boolean = false): Topology => {
  const topology = shapeTopology(shape, { directives: shape === 'cluster' ? CLUSTER_DIRECTIVES : [] });
  const { processes, machines, cluster } = topology;
  if (cluster !== undefined)
    return createsCluster ? topology : { ...topology, cluster: { ...cluster, isFormed: true } };
  const sentinels = processes.filter(({ kind }) => kind === 'sentinel');
  const replicas = processes.filter(({ directives }) => directives.some(([name]) => name === 'replicaof'));
  const idOf = (sentinel: ProcessSpec): string => String(sentinels.indexOf(sentinel) + 1).repeat(ID_LENGTH);
  const placeOf = ({ machine, port }: ProcessSpec): readonly string[] => [
    PRIMARY_NAME,
    machines.find(({ name }) => name === machine)?.address ?? machine,
    String(port),
  ];
  const formed = (sentinel: ProcessSpec): ProcessSpec => ({
    ...sentinel,
    directives: [
      ...sentinel.directives,
      ['sentinel', 'myid', idOf(sentinel)],
      ...replicas.map((replica) => ['sentinel', 'known-replica', ...placeOf(replica)]),
      ...sentinels.flatMap((other) =>
        other === sentinel ? [] : [['sentinel', 'known-sentinel', ...placeOf(other), idOf(other)]],
      ),
    ],
  });
  return { ...topology, processes: processes.map((spec) => (spec.kind === 'sentinel' ? formed(spec) : spec)) };
};
