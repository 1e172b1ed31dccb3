/**
 * Clients connect only through HAProxy, which finds the primary by checking each data node's role. The primary is
 * killed. If it restarts after the failover, its configuration makes it a primary again.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { withProxy } from '../../../sim/model/topology/writtenProxies.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, start, threeClientsAt } from '../../authoring/plan.ts';
import { PERSISTED, sentinelDeployment } from './deployment.ts';

const topology: Topology = withProxy(
  sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'beside', directives: PERSISTED }),
  'haproxy',
);
const workload = threeClientsAt({ server: 'haproxy:6379' }, 'zone-a');

export const proxyFailover: Scenario = {
  name: 'sentinel/haproxy-failover',
  teaches:
    'HAProxy follows a failover by checking roles. Its checks add up to a few seconds to the downtime, and while it is down itself, nothing is served.',
  topology,
  workload,
  plan: [kill(at(20_000), 'the primary'), kill(at(40_000), 'a proxy'), start(at(45_000), 'haproxy')],
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 3 },
    downtimeMs: { min: 8000, max: 16_000 },
  },
};

export const proxyTwoPrimaries: Scenario = {
  name: 'sentinel/haproxy-two-primaries',
  teaches:
    'An old primary that restarts reports the primary role until Sentinel demotes it. HAProxy sends new connections to both primaries, and the writes to the old one are lost.',
  topology,
  workload: {
    ...workload,
    // All clients but the first connect while both servers report the primary role.
    clients: workload.clients.map((client, index) => (index === 0 ? client : { ...client, fromMs: 34_000 })),
  },
  plan: [kill(at(20_000), 'n1'), start(at(30_000), 'n1')],
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, lost: { min: 20, max: 120 } },
};
