/**
 * All primaries are in one zone and all replicas in another. When the first zone loses power, every write survives on a
 * replica, but no replica can be elected, because only primaries vote. When power returns, the primaries restart in
 * their old role with the data on their disks. The last second of writes was only on the replicas, and is discarded.
 *
 * An operator can recover with CLUSTER FAILOVER TAKEOVER, which gives a replica its primary's slots without a vote. Two
 * takeovers restore a majority, which marks the third primary as failed and elects its replica as usual. No write is
 * lost, and the old primaries rejoin as replicas.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds, clusterUnelected } from '../../authoring/expectations.ts';
import { at, boot, command, power } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const FAULT_MS = 20_000;
const TAKEOVER_MS = 40_000;
const BACK_MS = 55_000;
/** The interval between the takeovers, so that the second replica sees the first one's epoch and takes the next. */
const BETWEEN_MS = 1000;

const PRIMARIES = ['n1', 'n2', 'n3'] as const;
/** The replicas that take over, from `n1` and `n2`. */
const TAKERS = ['n5', 'n6'] as const;

const topology = threeAndThree({
  zones: ['first', 'first', 'first', 'second', 'second', 'second'],
  directives: [['appendonly', 'yes']],
});

const zoneLost = PRIMARIES.map((name) => power(at(FAULT_MS), name));
const zoneBack = PRIMARIES.map((name) => boot(at(BACK_MS), name));

const common = {
  topology,
  workload: clusterClients(topology, ['second']),
  durationMs: 75_000,
  settlingMs: 20_000,
} as const;

export const primariesInOneZone: Scenario = {
  ...common,
  name: 'cluster/all-primaries-in-one-zone',
  teaches:
    'Replicas cannot vote: with all primaries in one zone, a power loss there takes the cluster down and loses a second of writes.',
  plan: [...zoneLost, ...zoneBack],
  // Measured over 20 seeds: 11 to 39 writes lost, at 40 writes a second. Unavailable for 37.1 s: 35 s without power,
  // and 2 s in which a restarted primary waits to learn whether it was replaced.
  expects: { verdicts: clusterUnelected, lost: { min: 1, max: 60 }, downtimeMs: { min: 36_000, max: 42_000 } },
};

export const takeoverByHand: Scenario = {
  ...common,
  name: 'cluster/takeover-by-hand',
  teaches:
    'CLUSTER FAILOVER TAKEOVER needs no votes: it recovers a cluster that has lost most of its primaries, here with no writes lost.',
  plan: [
    ...zoneLost,
    ...TAKERS.map((name, index) =>
      command(at(TAKEOVER_MS + index * BETWEEN_MS), name, 'CLUSTER', 'FAILOVER', 'TAKEOVER'),
    ),
    ...zoneBack,
  ],
  // Measured over 20 seeds: no writes lost. Unavailable for 25.9 to 26.0 s: 21 s until the second takeover, and the 5 s
  // that a primary waits after being in a minority.
  expects: { verdicts: clusterHolds, lost: { max: 0 }, downtimeMs: { min: 20_000, max: 30_000 } },
};
