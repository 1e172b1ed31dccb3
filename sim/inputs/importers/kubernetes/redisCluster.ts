/**
 * A `RedisCluster` of OT-CONTAINER-KIT's redis-operator: leaders and followers in a StatefulSet each.
 *
 * Invariant: the operator creates the cluster from the leaders, and assigns the followers to them round-robin.
 * Source: OT-CONTAINER-KIT/redis-operator, `rediscluster_types.go`, `k8sutils/redis.go` and `bootstrap/redis`, and
 * `entrypoint.sh` of its image, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { CLUSTER_PRIMARIES_MIN, assignClusterRoles } from '../../../model/topology/clusterSetup.ts';
import type { ClusterPart, ProcessSpec } from '../../../model/topology/topology.ts';
import { textAt } from '../yamlTree.ts';
import { appliedLines } from './appliedSettings.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import {
  type OperatorDeployment,
  type OperatorPodSet,
  integerIn,
  operatorOf,
  pongProbes,
  processIn,
  setOf,
} from './operatorPods.ts';
import { memoryMaxOf } from './podMemory.ts';
import { budgetOf, dataOf, serverLines } from './redisReplication.ts';

const PODS_MAX = 50;
const PORT_MAX = 65_535;

export const redisCluster = (objects: KubernetesObjects, manifest: Manifest): OperatorDeployment => {
  const { reader } = objects;
  const { name, tree } = manifest;
  const size = integerIn(objects, manifest, ['spec', 'clusterSize'], 3, 0, PODS_MAX);
  const sizeOf = (part: string): number => integerIn(objects, manifest, ['spec', part, 'replicas'], size, 0, PODS_MAX);
  const [leaders, followers] = [sizeOf('redisLeader'), sizeOf('redisFollower')];
  if (leaders < CLUSTER_PRIMARIES_MIN) {
    throw reader.errorAt(
      locationIn(manifest, 'spec', 'clusterSize'),
      said`a cluster needs ${CLUSTER_PRIMARIES_MIN} primaries, but this one has ${leaders}`,
    );
  }
  const port = integerIn(objects, manifest, ['spec', 'port'], 6379, 1, PORT_MAX);
  const made = (part: 'leader' | 'follower', replicas: number, first: number): OperatorPodSet => {
    const path = ['spec', part === 'leader' ? 'redisLeader' : 'redisFollower'];
    const set = `${name}-${part}`;
    return setOf(
      objects,
      {
        manifest,
        name: set,
        service: `${set}-headless`,
        replicas,
        path,
        labels: { app: set },
        isPreferredApart: false,
        awayMax: budgetOf(objects, manifest, [...path, 'pdb'], replicas),
      },
      first,
    );
  };
  const sets = [made('leader', leaders, 0), made('follower', followers, leaders)];
  const keepsNodes = textAt(tree, 'spec', 'storage', 'nodeConfVolume') === 'true';
  if (!keepsNodes)
    reader.warnAt(
      locationIn(manifest, 'spec', 'storage', 'nodeConfVolume'),
      said`is not true, so a node loses nodes.conf at each restart and the cluster does not recognise it`,
    );
  const processes = sets.flatMap(({ pods }, index) => {
    const path = ['spec', index === 0 ? 'redisLeader' : 'redisFollower'];
    const lines = serverLines(objects, manifest, path);
    const probes = pongProbes(objects, manifest, path);
    return pods.map((pod): ProcessSpec => ({
      ...processIn(pod, manifest),
      kind: 'redis',
      port,
      ...probes,
      ...dataOf(manifest),
      nodesFileLostAt: keepsNodes ? 'never' : 'restart',
      ...memoryMaxOf(objects.reader, manifest.tree, ['spec', 'kubernetesConfig', 'resources']),
      directives: [
        ['port', String(port)],
        ['cluster-enabled', 'yes'],
        ['cluster-node-timeout', '5000'],
        ['cluster-require-full-coverage', 'no'],
        ['cluster-migration-barrier', '1'],
        ...lines,
      ],
    }));
  });
  const parts: readonly ClusterPart[] = [
    ...assignClusterRoles(leaders, 0),
    ...Array.from({ length: followers }, (_, index): ClusterPart => ({ kind: 'replica', primary: index % leaders })),
  ];
  return {
    machines: sets.flatMap(({ machines }) => machines),
    processes,
    cluster: { create: processes.map((process) => process.name), replicas: Math.ceil(followers / leaders), parts },
    operator: operatorOf('RedisCluster', appliedLines(objects, manifest)),
  };
};
