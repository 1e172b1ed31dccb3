/** A deployment whose TLS certificates expire during the run: open connections keep working, but new ones fail. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { withTls } from '../../../sim/inputs/importers/tlsLines.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment } from './deployment.ts';

const plain = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' });
const topology: Topology = { ...plain, processes: plain.processes.map(withTls), tlsExpiresMs: 25_000 };

export const certificateExpires: Scenario = {
  name: 'sentinel/certificate-expires',
  teaches:
    'An expired certificate does not affect open connections: the outage starts at the next restart, and no failover can end it.',
  topology,
  workload: clientsOf(topology),
  plan: [kill(at(40_000), 'n1'), start(at(55_000), 'n1')],
  durationMs: 80_000,
  settlingMs: 30_000,
  expects: { verdicts: { 'service-restored': 'violated' } },
};
