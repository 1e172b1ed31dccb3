/**
 * https://github.com/bitnami/charts/issues/8224: sentinels never forget a replica. A replica's pod returns at a new
 * address, and a pod of an unrelated deployment later gets the old address. The sentinels see their replica reporting
 * the primary role, and reconfigure it, which wipes its data. See also https://github.com/redis/redis/issues/14313 and
 * https://github.com/spotahome/redis-operator/issues/550.
 */
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { at, client, newAddress } from '../../authoring/plan.ts';
import { PERSISTED, sentinelDeployment } from '../sentinel/deployment.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

const ours = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives: PERSISTED });
const STRANGER = 'stranger';
const other = topologyOf('another deployment', [{ name: STRANGER, directives: PERSISTED }]);

/** The Sentinel deployment and the unrelated server, in one pod network. */
const both: Topology = {
  ...ours,
  name: 'two deployments in one network',
  machines: [...ours.machines, ...other.machines.map((machine) => ({ ...machine, address: '10.0.0.50' }))],
  processes: [...ours.processes, ...other.processes.map((process) => ({ ...process, restart: 'always' as const }))],
};

export const reusedAddress: Incident = {
  reports: [
    'https://github.com/bitnami/charts/issues/8224',
    'https://github.com/redis/redis/issues/14313',
    'https://github.com/spotahome/redis-operator/issues/550',
  ],
  says: 'Sentinels remember replicas that no longer exist; when a pod from another deployment reuses such an address, it is made a replica and loses its data.',
  today: 'shown',
  scenario: {
    name: 'incidents/charts-8224',
    teaches:
      "Sentinels never forget a replica's address: the next server to get that address is made a replica and loses all its data.",
    topology: both,
    workload: {
      clients: [client('C1', 'setAdd', { server: `${STRANGER}:6379` })],
      probes: [{ name: 'P1', zone: 'zone-a', server: `${STRANGER}:6379` }],
    },
    plan: [newAddress(at(15_000), 'n3', '10.0.0.60', 5000), newAddress(at(30_000), STRANGER, '10.0.0.3', 5000)],
    durationMs: 70_000,
    settlingMs: 20_000,
    // The unrelated server is made a replica, so it never accepts its client's writes again.
    expects: { verdicts: { 'service-restored': 'violated', 'one-writable-primary': 'holds' }, failovers: { max: 0 } },
  },
};
