/**
 * One of three primaries dies, and has no replica. With `cluster-require-full-coverage no`, the other two keep serving
 * their slots, so only a third of the keys is unavailable until it returns. By default, all keys would be.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterUnelected } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const KILLED_MS = 20_000;
const BACK_MS = 45_000;

const topology = threeAndThree({
  replicasEach: 0,
  directives: [
    ['appendonly', 'yes'],
    ['cluster-require-full-coverage', 'no'],
  ],
});

const workload = clusterClients(topology);

/**
 * Kills a primary without a replica. Each slot range is probed from its own zone. `unavailableMs` reports the least
 * affected zone, so it shows that the other ranges stay available.
 */
export const partialCoverage: Scenario = {
  name: 'cluster/partial-coverage',
  teaches: 'Without full coverage, a dead primary takes down only its own slots; the others stay available.',
  topology,
  workload: { ...workload, probes: workload.probes.map((probe) => ({ ...probe, zone: probe.name })) },
  plan: [kill(at(KILLED_MS), 'n1'), start(at(BACK_MS), 'n1')],
  durationMs: 60_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: no writes lost; 27.1 s of downtime in the dead primary's slot range, none in the others.
  expects: {
    verdicts: { ...clusterUnelected, 'history-prefix': 'not exercised', 'equal-offset-equal-data': 'not exercised' },
    lost: { max: 0 },
    unavailableMs: { max: 1000 },
    downtimeMs: { min: 20_000, max: 36_000 },
  },
};
