/** Gives a test's cluster an empty node that is not yet a member, for the runs that add one. */
import type { ResolvedScenario, Step } from '../../../../sim/index.ts';
import type { ProcessSpec } from '../../../../sim/model/topology/topology.ts';
import type { World } from '../../../../sim/run/world.ts';
import { SPARE_NODE, freeAddressNear } from '../../sweep/outages.ts';

const ORIGIN = 'the spare node of simulate';

/** Thrown when a body adds the node `spare`, which its run lacks. The body is then run again with that node. */
export class SpareNeeded extends Error {}

/** Returns the scenario with the node, or null if it has no cluster, or something else has the name. */
export const withSpareNode = (scenario: ResolvedScenario): ResolvedScenario | null => {
  const { topology, workload } = scenario;
  const { cluster, processes, machines } = topology;
  const model = processes.find(({ name }) => name === cluster?.create[0]);
  const host = machines.find(({ name }) => name === model?.machine);
  const isTaken = [...processes, ...machines, ...(workload.outside ?? [])].some(({ name }) => name === SPARE_NODE);
  if (model === undefined || host === undefined || isTaken) return null;
  const { kind, port, version } = model;
  const spare: ProcessSpec = {
    ...{ name: SPARE_NODE, machine: SPARE_NODE, origin: ORIGIN, kind, port, ...(version && { version }) },
    ...{ aliases: [], restart: 'no', persistentData: true },
    directives: model.directives.filter(([name = '']) => !/^(?:bind$|cluster-announce-)/.test(name)),
  };
  const taken = machines.map(({ address }) => address);
  const machine = { name: SPARE_NODE, zone: host.zone, address: freeAddressNear(host.address, taken) };
  return { ...scenario, topology: { ...topology, processes: [...processes, spare], machines: [...machines, machine] } };
};

/** Whether the step adds the node, and the run lacks it. */
export const needsSpare = ({ scenario }: World, step: Step | undefined): boolean =>
  step?.do === 'addNode' && step.target === SPARE_NODE && withSpareNode(scenario) !== null;

/** Whether this is the node, and it has not joined the cluster. */
export const isUnusedSpare = ({ observers }: World, name: string): boolean =>
  observers.clusterWatch.views.some(
    (view) => view.name === name && view.isOutside && view.node.process.spec?.origin === ORIGIN,
  );
