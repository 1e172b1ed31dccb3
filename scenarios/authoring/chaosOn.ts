/**
 * Builds a chaos scenario for a user's deployment. The scenario has clients that suit the deployment, and each seed
 * generates its own random faults.
 *
 * Invariant: the scenario expects only what must hold on every deployment. It does not fail on data loss that the
 * deployment's configuration allows.
 */
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { CHAOS } from './chaos.ts';
import { clientsFor, zonesOf } from '../../sim/world/client/defaultClients.ts';

/**
 * Creates a chaos scenario for a topology. Throws `ScenarioError` if it is unclear which server the clients should
 * connect to.
 */
export const chaosOn = (topology: Topology): ResolvedScenario => ({
  ...CHAOS,
  name: topology.name,
  teaches: 'How this deployment behaves under random faults.',
  topology,
  workload: clientsFor(topology, zonesOf(topology)),
});
