/**
 * A primary and two replicas, monitored by three sentinels, are upgraded from Redis 7.0 to 8.2 one at a time. The order
 * matters because a newer server can read an older server's snapshots, but not the reverse.
 */
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import { sentinelsHold, serviceHolds } from '../../authoring/expectations.ts';
import { at, command, kill, start, threeClients, upgrade } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { topologyOf } from '../../authoring/topologies.ts';

const NEWER = 'redis-8.2';

/**
 * Redis's default delay before a full sync. It throttles a replica that retries because it cannot read the snapshot.
 */
const USUAL_DELAY: readonly string[] = ['repl-diskless-sync-delay', '5'];

const topology = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [USUAL_DELAY],
});
/** The expected verdicts for a manual failover, which needs no election. */
const noElection = {
  'one-leader-per-epoch': 'not exercised',
  'failover-needs-quorum-and-majority': 'not exercised',
} as const;

const common = { topology, workload: clientsOf(topology), durationMs: 80_000, settlingMs: 45_000 } as const;

export const replicasFirst: Scenario = {
  ...common,
  name: 'upgrade/replicas-first',
  teaches:
    'The upgrade order that works: all replicas first, then a failover to one of them, and the old primary last. The failover can still lose writes.',
  plan: [
    upgrade(at(15_000), 'n2', NEWER),
    upgrade(at(25_000), 'n3', NEWER),
    command(at(40_000), 's1', 'SENTINEL', 'FAILOVER', 'mymain'),
    upgrade(at(55_000), 'n1', NEWER),
  ],
  expects: { verdicts: { ...sentinelsHold, ...noElection }, failovers: { min: 1, max: 1 } },
};

/** Makes the sentinels prefer the upgraded replica n2. Otherwise they would pick whichever replica has more data. */
const preferred: PlanEntry = command(at(25_000), 'n3', 'CONFIG', 'SET', 'replica-priority', '200');

export const failoverTooEarly: Scenario = {
  ...common,
  name: 'upgrade/failover-too-early',
  teaches:
    'A failover to the first upgraded node: the old primary rejoins, flushes its data for a snapshot that it cannot read, and retries forever.',
  plan: [upgrade(at(15_000), 'n2', NEWER), preferred, kill(at(35_000), 'n1'), start(at(50_000), 'n1')],
  expects: {
    verdicts: { ...serviceHolds, convergence: 'not exercised' },
    primary: 'n2',
    logs: [{ text: "Can't handle RDB format version 12", node: 'n1' }],
  },
};

const alone = topologyOf('one node with snapshots', [{ name: 'n1', directives: [['save', '5', '1']] }]);

export const backAgain: Scenario = {
  name: 'upgrade/back-again',
  teaches: 'Data files cannot be downgraded: the older server cannot read what the newer one saved, and exits.',
  topology: { ...alone, processes: alone.processes.map((process) => ({ ...process, persistentData: true })) },
  workload: threeClients('n1:6379'),
  plan: [upgrade(at(10_000), 'n1', NEWER), upgrade(at(25_000), 'n1', 'redis-7.0')],
  durationMs: 40_000,
  settlingMs: 10_000,
  expects: {
    verdicts: { 'service-restored': 'violated' },
    logs: [{ text: "Can't handle RDB format version 12", node: 'n1' }],
  },
};
