/** The topology of a sandbox's setup. */
import { shapeTopology } from '../../../scenarios/authoring/shapes.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { type Setup, presetOf } from './setup.ts';

export const topologyFor = (setup: Setup): Topology => {
  const { minReplicas, maxLagSeconds, persistence, timeoutMs } = setup;
  const fence = [
    ['min-replicas-to-write', String(minReplicas)],
    ['min-replicas-max-lag', String(maxLagSeconds)],
  ];
  const aof = [
    ['save', ''],
    ['appendonly', 'yes'],
    ['appendfsync', persistence],
  ];
  const topology = shapeTopology(presetOf(setup), {
    ...setup,
    detectionMs: timeoutMs,
    directives: [...(minReplicas === 0 ? [] : fence), ...(persistence === 'none' ? [] : aof)],
  });
  return persistence === 'none'
    ? topology
    : { ...topology, processes: topology.processes.map((process) => ({ ...process, persistentData: true })) };
};
