/**
 * Failovers that follow each other, overlap, or interrupt a slot move, where Valkey differs from Redis. Compare them
 * with `--vary as=redis-7.0,valkey-9`. The expectations hold for every version.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { afterStep, at, command, kill, moveSlots, start } from '../../authoring/plan.ts';
import { MOVED_SLOT, MOVED_TAG, clusterClients, threeAndThree } from './deployment.ts';

const twoReplicasEach = threeAndThree({ replicasEach: 2 });

const secondFailover: Scenario = {
  name: 'cluster/second-failover',
  teaches:
    'A promoted replica dies soon after its election. In Redis the other replica waits four node timeouts after the first election; in Valkey it does not.',
  topology: twoReplicasEach,
  workload: clusterClients(twoReplicasEach),
  // The second kill is timed so that the remaining replica's attempt in the first election has already timed out.
  plan: [kill(at(12_000), 'n1'), kill(at(25_500), 'the primary of slot 0')],
  durationMs: 45_000,
  settlingMs: 10_000,
  expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 10_000, max: 32_000 } },
};

const ZONES = ['zone-a', 'zone-b', 'zone-c'] as const;
const [A, B, C] = ZONES;

const sevenShards = {
  ...threeAndThree({ primaries: 7, nodeTimeoutMs: 3000, zones: ZONES }),
  distances: (
    [
      [A, B],
      [A, C],
      [B, C],
    ] as const
  ).map((zones) => ({ zones, ms: 10 })),
};

const usual = clusterClients(sevenShards);

const threePrimariesAtOnce: Scenario = {
  name: 'cluster/three-primaries-at-once',
  teaches:
    'Three of seven primaries die. In Redis their replicas can split the vote and wait four node timeouts; from Valkey 8.1 they hold elections in turn.',
  topology: sevenShards,
  // Use one client and one probe, so that a run against real Redis has enough CPU time to stay on schedule.
  workload: { clients: usual.clients.slice(0, 1), probes: usual.probes.filter(({ zone }) => zone === A).slice(0, 1) },
  plan: ['n1', 'n2', 'n3'].map((name) => kill(at(12_000), name)),
  durationMs: 32_000,
  settlingMs: 10_000,
  expects: {
    verdicts: clusterHolds,
    lost: { max: 20 },
    downtimeMs: { min: 3000, max: 35_000 },
    // The outage lasts about 5 s without a split vote, and about 18 s with one.
    tolerance: { slowMs: 10_000 },
  },
};

const oneReplicaEach = threeAndThree();

const repeatedManualFailover: Scenario = {
  name: 'cluster/repeated-manual-failover',
  teaches:
    'CLUSTER FAILOVER three times, 9 s apart. In Redis the third reuses the first election and times out; from Valkey 8.1 all three succeed.',
  topology: oneReplicaEach,
  workload: clusterClients(oneReplicaEach),
  plan: [
    command(at(12_000), 'n5', 'CLUSTER', 'FAILOVER'),
    command(at(21_000), 'n1', 'CLUSTER', 'FAILOVER'),
    command(at(30_000), 'n5', 'CLUSTER', 'FAILOVER'),
  ],
  durationMs: 38_000,
  settlingMs: 20_000,
  expects: {
    verdicts: { convergence: 'holds', 'ledger-no-bugs': 'holds' },
    lost: { max: 10 },
    downtimeMs: { max: 6000 },
  },
};

const { clients: usualClients, probes } = clusterClients(oneReplicaEach);

const interruptedSlotMove: Scenario = {
  name: 'cluster/interrupted-slot-move',
  teaches:
    'The source of a slot move dies. In Redis its replica knows nothing of the move, so the keys already moved are lost; in Valkey the replica redirects to them.',
  topology: oneReplicaEach,
  // Use only SADD clients: their lost writes show as missing set members, so they can be counted on real Redis too.
  workload: { probes, clients: usualClients.slice(0, 2).map((spec) => ({ ...spec, keys: 10, hashTag: MOVED_TAG })) },
  plan: [
    moveSlots(at(15_000), 'n1', 'n2', String(MOVED_SLOT), { pauseMs: 600, perMigrate: 4 }),
    kill(afterStep('keys', 2, 300), 'n1'),
    start(at(30_000), 'n1'),
  ],
  durationMs: 35_000,
  settlingMs: 10_000,
  expects: {
    verdicts: { 'ledger-no-bugs': 'holds' },
    lost: { max: 300 },
    downtimeMs: { min: 5000 },
    // The move fails when its source dies.
    refused: { max: 1 },
  },
};

export const versionDifferences: readonly Scenario[] = [
  secondFailover,
  threePrimariesAtOnce,
  repeatedManualFailover,
  interruptedSlotMove,
];
