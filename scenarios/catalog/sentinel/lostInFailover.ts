/**
 * Shows how a failover with asynchronous replication affects applications: a lock is held twice, jobs are lost or run
 * twice, a counter decreases, and a register loses a write. The replicas lag for a while, then the primary loses power
 * and the sentinels promote a stale replica. This is all within Redis's guarantees, so no engine invariant is violated.
 *
 * Source for the lock: "Distributed Locks with Redis", "Why Failover-based Implementations Are Not Enough"; Martin
 * Kleppmann, "How to do distributed locking" (2016).
 */
import type { ClientSpec, Scenario, Verdict, WorkloadKind } from '../../../sim/model/scenario.ts';
import type { Locator } from '../../../sim/model/topology/serviceLocator.ts';
import { noLedger, sentinelsHold } from '../../authoring/expectations.ts';
import { type ClientOptions, at, boot, client, clog, partition, power } from '../../authoring/plan.ts';
import { COMPOSE, composeClients } from './deployment.ts';

const { probes } = composeClients();
const [{ sentinel } = { sentinel: undefined }] = probes;
const locator: Locator = sentinel === undefined ? { server: 'redis-main:6379' } : { sentinel };

const sentinelClient = (
  name: string,
  kind: WorkloadKind,
  options: Omit<ClientOptions, keyof Locator> = {},
): ClientSpec => client(name, kind, { ...locator, ...options });

const POWER_AT_MS = 20_000;
/** The added replication latency. It is longer than a failover, so writes in transit arrive too late. */
const BEHIND_MS = 15_000;

/** Returns a plan in which the replicas receive no new writes from `fromMs` on, and the primary loses power at 20 s. */
const lagThenPowerLoss = (fromMs: number): Scenario['plan'] => [
  clog(at(fromMs), 'redis-main', 'redis-replica-1', BEHIND_MS, POWER_AT_MS),
  clog(at(fromMs), 'redis-main', 'redis-replica-2', BEHIND_MS, POWER_AT_MS),
  power(at(POWER_AT_MS), 'redis-main'),
  boot(at(45_000), 'redis-main'),
];

const common = { topology: COMPOSE, durationMs: 60_000, settlingMs: 45_000 } as const;

const expecting = (verdicts: Readonly<Record<string, Verdict>>): Scenario['expects'] => ({
  verdicts: { ...sentinelsHold, ...noLedger, ...verdicts },
  failovers: { min: 1, max: 1 },
});

/**
 * The first client holds the lock until about 15 s and the second until 30 s, but a third acquires it on the new
 * primary before 27 s.
 */
const lock = { leaseMs: 20_000, holdMs: 15_000 } as const;

export const lockHeldTwice: Scenario = {
  ...common,
  name: 'sentinel/lock-held-twice',
  teaches:
    'A SET NX PX lock is lost if the primary fails before replicating it: two clients hold the lock at the same time.',
  workload: { clients: ['C1', 'C2', 'C3'].map((name) => sentinelClient(name, 'lock', { lock })), probes },
  plan: lagThenPowerLoss(14_500),
  // `model-agrees` compares the final data with the writes, and lock clients leave no data to compare.
  expects: expecting({
    'lock-mutual-exclusion': 'violated',
    linearizable: 'violated',
    'model-agrees': 'not exercised',
  }),
};

export const queueLosesJobs: Scenario = {
  ...common,
  name: 'sentinel/queue-loses-jobs',
  teaches:
    'A failover loses jobs that were just queued and restores jobs that were just taken: some never run, and some run twice.',
  workload: {
    clients: [
      sentinelClient('C1', 'queue', { queue: { side: 'producer' } }),
      sentinelClient('C2', 'queue', { queue: { side: 'producer' } }),
      sentinelClient('C3', 'queue', { queue: { side: 'consumer' }, operationsPerSecond: 8 }),
      sentinelClient('C4', 'queue', { queue: { side: 'consumer' }, operationsPerSecond: 8 }),
    ],
    probes,
  },
  plan: lagThenPowerLoss(15_000),
  expects: expecting({ 'queue-no-loss': 'violated', 'queue-no-duplicates': 'violated', linearizable: 'violated' }),
};

export const counterGoesBack: Scenario = {
  ...common,
  name: 'sentinel/counter-goes-back',
  teaches: 'A counter goes backwards in a failover, even for clients that had already seen the higher value.',
  workload: { clients: ['C1', 'C2', 'C3'].map((name) => sentinelClient(name, 'counter')), probes },
  plan: lagThenPowerLoss(15_000),
  expects: expecting({
    'counter-exact': 'violated',
    'read-your-writes': 'violated',
    'monotonic-reads': 'violated',
    linearizable: 'violated',
  }),
};

/** One of two clients is partitioned together with the old primary. Each client sees a consistent register. */
export const registerNotLinearizable: Scenario = {
  ...common,
  name: 'sentinel/register-not-linearizable',
  teaches:
    'During a partition, two primaries serve one register: each client sees its own writes, and the history is not linearizable.',
  workload: {
    clients: ['C1', 'C2'].map((name) => sentinelClient(name, 'sharedRegister', { loop: 'closed', thinkMs: 50 })),
    probes,
  },
  plan: [
    partition(
      at(POWER_AT_MS),
      [
        ['redis-main', 'C1'],
        ['redis-replica-1', 'redis-replica-2', 'the sentinels', 'C2', 'P1'],
      ],
      20_000,
    ),
  ],
  expects: expecting({ linearizable: 'violated' }),
};
