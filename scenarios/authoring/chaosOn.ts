/**
 * Chaos on somebody's own deployment: the clients that fit it, and a plan that each seed draws anew.
 *
 * Always holds: what is expected is what must hold on any deployment, whatever it is configured to lose.
 */
import type { ResolvedScenario } from '../../sim/scenario.ts';
import type { Topology } from '../../sim/topology/topology.ts';
import { CHAOS } from './chaos.ts';
import { clientsFor, zonesOf } from '../../sim/client/usualClients.ts';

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
