/**
 * The scenarios that search for bugs in servers: each seed generates the deployment, its settings, the clients and the
 * plan (`sim/fault/random`). The topologies here only select the kind of deployment.
 */
import { GENERATOR_VERSION } from '../../sim/fault/random/generatorVersion.ts';
import { clientsFor } from '../../sim/world/client/defaultClients.ts';
import type { Scenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { CHAOS } from '../authoring/chaos.ts';
import { threeAndThree } from './cluster/deployment.ts';
import { UNPERSISTED, appendOnly, primaryWithReplicas } from './persistence/deployment.ts';
import { sentinelDeployment } from './sentinel/deployment.ts';

const random = (name: string, teaches: string, topology: Topology): Scenario => ({
  ...CHAOS,
  name,
  teaches,
  topology,
  workload: clientsFor(topology, ['zone-a']),
  plan: { generate: 'random', generatorVersion: GENERATOR_VERSION },
  expects: {
    verdicts: {
      ...CHAOS.expects.verdicts,
      'replica-data-matches': 'holds',
      'aof-data-matches': 'holds',
      'no-stuck-clients': 'holds',
      'recovers-in-time': 'any',
      'syncs-end': 'any',
    },
  },
});

export const randomScenarios: readonly Scenario[] = [
  random(
    'replication/random',
    'Whatever the settings, commands and manual failovers, replicas end with the data of their primary.',
    primaryWithReplicas(UNPERSISTED),
  ),
  random(
    'persistence/random',
    'Whatever the settings and commands, a server with an AOF starts again with what it has synced.',
    primaryWithReplicas(appendOnly('everysec')),
  ),
  random(
    'sentinel/random',
    'Whatever the settings, names and operator actions, sentinels restore a primary in time and agree on the replicas.',
    sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' }),
  ),
  random(
    'cluster/random',
    'Whatever the shards, settings, migrations and manual failovers, a cluster agrees on its members and serves all slots again.',
    threeAndThree(),
  ),
];
