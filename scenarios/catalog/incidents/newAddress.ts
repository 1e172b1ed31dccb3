/**
 * https://github.com/bitnami/charts/issues/5418: the primary's pod is deleted, and the sentinels promote a replica. The
 * replacement pod has a new address but the old configuration, so it starts as a primary. No sentinel knows its
 * address, so two primaries remain.
 *
 * Fixed in the chart, not in Redis: the start script first asks the sentinels for the current primary.
 */
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, client, newAddress } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { helmFivePods } from '../sentinel/helmPods.ts';
import type { Incident } from './incident.ts';

const NEW_ADDRESS = '10.0.0.101';

const static3 = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives: PERSISTED });

/** A deployment in which n1's start script rewrites its original configuration at every start. */
const configRewritten: Topology = {
  ...static3,
  processes: static3.processes.map((process): ProcessSpec =>
    process.name === 'n1' ? { ...process, configFile: 'rewritten', restart: 'always' } : process,
  ),
};

const { clients, probes } = clientsOf(configRewritten);

export const twoPrimariesAfterNewAddress: Incident = {
  reports: ['https://github.com/bitnami/charts/issues/5418'],
  says: "The primary's pod is replaced by one with a new address, which also starts as a primary: there are two primaries, and no sentinel knows about the new one.",
  today: 'shown',
  scenario: {
    name: 'incidents/charts-5418',
    teaches:
      "A pod that restarts with a new address and a primary's configuration becomes a second primary, and no sentinel ever demotes it.",
    topology: configRewritten,
    // C4 connects by pod name, so it never learns that n1 has been replaced as the primary.
    workload: { clients: [...clients, client('C4', 'setAdd', { server: 'n1:6379', zone: 'zone-a' })], probes },
    plan: [newAddress(at(20_000), 'n1', NEW_ADDRESS, 15_000)],
    durationMs: 70_000,
    settlingMs: 40_000,
    expects: {
      verdicts: {
        'one-writable-primary': 'violated',
        convergence: 'violated',
        'service-restored': 'holds',
        'sentinels-agree': 'holds',
      },
      failovers: { min: 1, max: 1 },
      // The lost writes are those that C4 sends to the stale primary: ten a second for half a minute.
      lost: { min: 300 },
    },
  },
};

export const chartAsksFirst: Incident = {
  reports: ['https://github.com/bitnami/charts/issues/5418'],
  says: 'The chart was changed: a pod asks the sentinels for the primary before it starts, and hostnames replace IP addresses.',
  today: 'mended',
  scenario: {
    name: 'incidents/charts-5418-mended',
    teaches: 'A pod that queries the sentinels before it starts rejoins as a replica, regardless of its address.',
    topology: helmFivePods.topology,
    workload: helmFivePods.workload,
    plan: [newAddress(at(20_000), 'redis-node-0', NEW_ADDRESS, 15_000)],
    durationMs: 70_000,
    settlingMs: 40_000,
    expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, lost: { max: 3 } },
  },
};
