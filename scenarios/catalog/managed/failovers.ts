/** Four ways in which a managed service's failover appears to clients. These scenarios are intended for `--app`. */
import type { Expectations, PlanEntry, PlanTime, Scenario } from '../../../sim/model/scenario.ts';
import { managedEndpoint } from '../../../sim/model/topology/managed.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { command, kill, power, threeClients } from '../../authoring/plan.ts';
import { shapeTopology } from '../../authoring/shapes.ts';

const TOPOLOGY = shapeTopology('managed');
/** The time of the fault. The seed shifts it, so that it does not always coincide with an application's timer. */
const FAULT: PlanTime = { atMs: 10_000, jitterMs: 5000 };
/** The length of a run, which exceeds the one-minute timeouts and backoffs of client libraries. */
const DURATION_MS = 90_000;

const failover = (
  name: string,
  teaches: string,
  plan: readonly PlanEntry[],
  lost: NonNullable<Expectations['lost']>,
): Scenario => ({
  name: `managed/${name}`,
  teaches,
  topology: TOPOLOGY,
  workload: threeClients(managedEndpoint(TOPOLOGY) ?? ''),
  plan,
  durationMs: DURATION_MS,
  settlingMs: 30_000,
  expects: { verdicts: everythingHolds, lost },
});

export const managedFailovers: readonly Scenario[] = [
  failover(
    'closes',
    "A managed service's old primary closes its connections. A client recovers with its first reconnection after the endpoint has moved.",
    [kill(FAULT, 'n1')],
    { max: 5 },
  ),
  failover(
    'silent',
    "A managed service's old primary goes silent. A client without a timeout keeps waiting for it after the endpoint has moved.",
    [power(FAULT, 'n1')],
    { max: 5 },
  ),
  failover(
    'readonly',
    "A managed service's old primary becomes a replica and keeps its connections. A client gets READONLY until it reconnects.",
    [command(FAULT, 'n1', 'FAILOVER')],
    { max: 0 },
  ),
  failover(
    'empty',
    'All nodes of a managed service fail, and the primary comes back empty. Clients reconnect, and their data is gone.',
    [kill(FAULT, 'n1'), kill(FAULT, 'n2')],
    { min: 100 },
  ),
];
