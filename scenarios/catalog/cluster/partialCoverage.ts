/**
 * One primary of three dies that has no replica. With `cluster-require-full-coverage no` the other two go on serving
 * their own slots: only a third of the keys has to wait until it is back. By default all of them would.
 */
import type { Scenario } from '../../../sim/scenario.ts';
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
 * Each probe stands in a zone of its own: what counts is the zone that was served best, which is one of the other two
 * ranges.
 */
export const partialCoverage: Scenario = {
  name: 'cluster/partial-coverage',
  teaches: 'Without full coverage, a dead primary takes down only its own slots; the others stay available.',
  topology,
  workload: { ...workload, probes: workload.probes.map((probe) => ({ ...probe, zone: probe.name })) },
  plan: [kill(at(KILLED_MS), 'n1'), start(at(BACK_MS), 'n1')],
  durationMs: 60_000,
  settlingMs: 20_000,
  // Measured over 20 seeds: nothing lost, no pause at all in the other two ranges; 27.1 s in the dead one.
  expects: {
    verdicts: { ...clusterUnelected, 'history-prefix': 'not exercised', 'equal-offset-equal-data': 'not exercised' },
    lost: { max: 0 },
    unavailableMs: { max: 1000 },
    downtimeMs: { min: 20_000 },
  },
};
