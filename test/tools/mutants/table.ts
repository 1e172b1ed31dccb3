/**
 * Lists every injectable bug with the chaos scenario that must find it. The plans are random, so that none is tailored
 * to its bug. `npm run mutants` searches for seeds, and `test/simulation/mutants.test.ts` runs those recorded here.
 *
 * Invariant: every bug of `NO_ENGINE_BUGS` appears here exactly once.
 */
import { scenarios } from '../../../scenarios/index.ts';
import { appendOnly, loneNode, primaryWithReplicas } from '../../../scenarios/catalog/persistence/deployment.ts';
import { clusterClients, threeAndThree } from '../../../scenarios/catalog/cluster/deployment.ts';
import { client, threeClients } from '../../../scenarios/authoring/plan.ts';
import { clientsOf, sentinelDeployment } from '../../../scenarios/catalog/sentinel/deployment.ts';
import { clusterTopology } from '../../../scenarios/authoring/topologies.ts';
import type { ResolvedScenario, WorkloadSpec } from '../../../sim/index.ts';
import type { Bugs } from '../../../sim/world/machine/serverProgram.ts';
import { expiringKeys, pairWriter, wholePairs } from './customWorkloads.ts';
import type { BugSearchTarget } from './search.ts';

export interface Mutant extends BugSearchTarget {
  readonly bug: keyof Bugs;
  /** A seed at which the invariant `caughtBy` detects the bug. */
  readonly seed: number;
  readonly caughtBy: string;
}

/**
 * The duration of a run, shorter than in the usual chaos scenarios. A bug that is slow to appear just needs more seeds.
 */
const DURATION_MS = 30_000;
const SETTLING_MS = 15_000;

const byName = (name: string): ResolvedScenario => {
  const found = scenarios.find((scenario) => scenario.name === name);
  if (found === undefined || 'file' in found.topology)
    throw new Error(`${name}: not a scenario with a topology of its own`);
  return { ...found, topology: found.topology, durationMs: DURATION_MS, settlingMs: SETTLING_MS };
};

const sentinels = byName('sentinel/chaos');
const replication = byName('replication/chaos');
const cluster = byName('cluster/chaos');
const persistence = byName('persistence/chaos');

const SERVER = 'redis-main:6379';
const PROBE = { name: 'P1', zone: 'zone-a', server: SERVER } as const;

/** A workload whose writers WAIT for two replicas, with a short timeout. */
const waiting: WorkloadSpec = {
  clients: [1, 2].map((ordinal) =>
    client(`C${ordinal}`, 'setAdd', { server: SERVER, wait: { replicas: 2, timeoutMs: 200 } }),
  ),
  probes: [PROBE],
};

const zones = ['zone-a', 'zone-b', 'zone-c'];
/** A Sentinel deployment with a replica of priority 0, which must never be promoted. */
const priorities = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  restart: 'always',
  zones,
  directives: [['appendonly', 'yes']],
  directivesOf: { n2: [['replica-priority', '0']] },
});
/** A deployment with five sentinels, which gives them more opportunities to disagree. */
const fiveSentinels = sentinelDeployment({
  replicas: 2,
  sentinels: 5,
  quorum: 2,
  placement: 'apart',
  restart: 'always',
  zones,
  directives: [['appendonly', 'yes']],
});
const guarded = primaryWithReplicas([
  ['save', ''],
  ['min-replicas-to-write', '1'],
  ['min-replicas-max-lag', '3'],
]);
const always = loneNode(appendOnly('always'));
/** A cluster whose replicas are too stale for election after six seconds, which can elapse while a primary is down. */
const impatient = threeAndThree({
  directives: [
    ['appendonly', 'yes'],
    ['cluster-replica-validity-factor', '1'],
    ['repl-ping-replica-period', '1'],
  ],
  restart: 'always',
  nodeTimeoutMs: 2000,
  zones,
});

/** A cluster with three replicas per primary, whose elections can collide in one epoch on slow links. */
const siblings = clusterTopology({
  primaries: 3,
  replicasEach: 3,
  nodeTimeoutMs: 2000,
  restart: 'always',
  zones,
  directives: [['repl-diskless-sync-delay', '0']],
});

const named = (scenario: ResolvedScenario, name: string, changes: Partial<ResolvedScenario>): ResolvedScenario => ({
  ...scenario,
  ...changes,
  name: `mutants/${name}`,
});

const pairs = wholePairs();

export const MUTANTS: readonly Mutant[] = [
  { bug: 'offsetNotAdvanced', scenario: replication, seed: 1, caughtBy: 'history-prefix' },
  { bug: 'acknowledgedWriteDropped', scenario: replication, seed: 1, caughtBy: 'ledger-no-bugs' },
  { bug: 'writeNotPropagated', scenario: replication, seed: 1, caughtBy: 'equal-offset-equal-data' },
  { bug: 'partialSyncBeyondFork', scenario: sentinels, seed: 8, caughtBy: 'history-prefix' },
  { bug: 'partialSyncFromAnyHistory', scenario: sentinels, seed: 4, caughtBy: 'history-prefix' },
  { bug: 'replicaTakesWrites', scenario: replication, seed: 7, caughtBy: 'equal-offset-equal-data' },
  {
    bug: 'waitCountsEveryReplica',
    seed: 1,
    caughtBy: 'wait-counts-replicas',
    scenario: named(replication, 'replication/wait', { workload: waiting }),
  },
  {
    bug: 'minReplicasIgnored',
    seed: 1,
    caughtBy: 'min-replicas-stop-writes',
    scenario: named(replication, 'replication/min-replicas', { topology: guarded, workload: threeClients(SERVER) }),
  },
  {
    bug: 'syncLost',
    scenario: named(persistence, 'persistence/always', { topology: always }),
    seed: 5,
    caughtBy: 'always-no-loss',
  },
  { bug: 'incrementNotLoaded', scenario: persistence, seed: 1, caughtBy: 'ledger-no-bugs' },
  {
    bug: 'votesTwice',
    seed: 1,
    caughtBy: 'one-vote-per-epoch',
    scenario: named(sentinels, 'sentinel/five', { topology: fiveSentinels, workload: clientsOf(fiveSentinels) }),
  },
  { bug: 'electsWithoutMajority', scenario: sentinels, seed: 1, caughtBy: 'failover-needs-quorum-and-majority' },
  {
    bug: 'promotesPriorityZero',
    seed: 1,
    caughtBy: 'priority-zero-never-promoted',
    scenario: named(sentinels, 'sentinel/priorities', { topology: priorities, workload: clientsOf(priorities) }),
  },
  {
    bug: 'expiryNotPropagated',
    seed: 1,
    caughtBy: 'equal-offset-equal-data',
    scenario: named(replication, 'replication/expiry', {}),
    own: { workloads: [expiringKeys] },
  },
  {
    bug: 'transactionSplit',
    seed: 25,
    caughtBy: 'transactions-are-whole',
    scenario: named(replication, 'replication/transactions', {
      plan: { generate: 'chaos', kinds: ['lossy', 'clog', 'slow', 'pause'] },
    }),
    own: { checks: [pairs.check], workloads: [pairWriter, pairs.workload] },
  },
  { bug: 'neverFailsOver', scenario: sentinels, seed: 1, caughtBy: 'stall-is-excusable' },
  { bug: 'forgetsEpochs', scenario: sentinels, seed: 2, caughtBy: 'epochs-never-go-back' },
  {
    bug: 'clusterVotesTwice',
    seed: 17,
    caughtBy: 'one-cluster-vote-per-epoch',
    scenario: named(cluster, 'cluster/siblings', {
      topology: siblings,
      workload: clusterClients(siblings),
      // Replicas of one primary rarely run for election in the same epoch unless their timers are in phase.
      timers: 'aligned',
      plan: { generate: 'chaos', kinds: ['kill', 'power', 'clog', 'lossy'] },
    }),
  },
  { bug: 'staleSlotMap', scenario: cluster, seed: 1, caughtBy: 'slot-epochs-never-go-back' },
  { bug: 'electsWithOneVote', scenario: cluster, seed: 1, caughtBy: 'elected-by-majority' },
  {
    bug: 'validityIgnored',
    seed: 1,
    caughtBy: 'only-fresh-replicas-elected',
    scenario: named(cluster, 'cluster/impatient', { topology: impatient, workload: clusterClients(impatient) }),
  },
];
