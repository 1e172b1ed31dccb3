/** Common sets of expected verdicts for the invariants of `sim/verify`. */
import type { Verdict } from '../../sim/model/scenario.ts';

/**
 * Expected verdicts for a replication scenario in which every invariant holds. Writes may be lost, but each loss is
 * explained and the nodes converge.
 */
export const everythingHolds: Readonly<Record<string, Verdict>> = {
  'ledger-no-bugs': 'holds',
  'history-prefix': 'holds',
  'equal-offset-equal-data': 'holds',
  convergence: 'holds',
  'service-restored': 'holds',
  'model-agrees': 'holds',
};

/**
 * Expected verdicts for any deployment: service is restored, every lost write is explained, and any failure to recover
 * is proven unavoidable.
 */
export const serviceHolds: Readonly<Record<string, Verdict>> = {
  'ledger-no-bugs': 'holds',
  'service-restored': 'holds',
  'model-agrees': 'holds',
  'stall-is-excusable': 'holds',
};

/**
 * The expected verdict for a scenario with no writes to check for loss. The write ledger, which records acknowledged
 * writes, then stays empty.
 */
export const noLedger = { 'ledger-no-bugs': 'not exercised' } as const;

/**
 * Expected verdicts for a Sentinel scenario in which every invariant holds: no double votes or leaders, and all
 * sentinels agree on the primary at the end. Requires at least one failover.
 */
export const sentinelsHold: Readonly<Record<string, Verdict>> = {
  ...everythingHolds,
  'one-vote-per-epoch': 'holds',
  'one-leader-per-epoch': 'holds',
  'epochs-never-go-back': 'holds',
  'failover-needs-quorum-and-majority': 'holds',
  'priority-zero-never-promoted': 'holds',
  'only-listed-replicas-promoted': 'holds',
  'sentinels-agree': 'holds',
  'one-writable-primary': 'holds',
};

/** Like `sentinelsHold`, for a scenario in which no leader finds a replica that it may promote. */
export const noReplicaChosen: Readonly<Record<string, Verdict>> = {
  ...sentinelsHold,
  'priority-zero-never-promoted': 'not exercised',
  'only-listed-replicas-promoted': 'not exercised',
};

/** Expected verdicts when no sentinel wins an election, or an operator forces a failover without an election. */
const noElections = {
  'one-leader-per-epoch': 'not exercised',
  'failover-needs-quorum-and-majority': 'not exercised',
} as const;

export const noLeaderElected: Readonly<Record<string, Verdict>> = { ...noReplicaChosen, ...noElections };

export const failoverForced: Readonly<Record<string, Verdict>> = { ...sentinelsHold, ...noElections };

/** Like `sentinelsHold`, for a scenario in which no sentinel even requests a vote. */
export const noVotesRequested: Readonly<Record<string, Verdict>> = {
  ...noLeaderElected,
  'one-vote-per-epoch': 'not exercised',
};

/**
 * Expected verdicts for a cluster scenario in which every invariant holds: one owner per slot, one vote and one winner
 * per epoch, and a single slot map at the end. Requires at least one failover.
 */
export const clusterHolds: Readonly<Record<string, Verdict>> = {
  ...everythingHolds,
  'one-owner-per-slot-and-epoch': 'holds',
  'newest-claim-stays': 'holds',
  'slot-epochs-never-go-back': 'holds',
  'one-cluster-vote-per-epoch': 'holds',
  'one-elected-per-epoch': 'holds',
  'config-epochs-unique': 'holds',
  'slot-maps-agree': 'holds',
};

/** Like `clusterHolds`, for a scenario in which no replica is elected and no slot changes owner. */
export const clusterUnelected: Readonly<Record<string, Verdict>> = {
  ...clusterHolds,
  'one-cluster-vote-per-epoch': 'not exercised',
  'one-elected-per-epoch': 'not exercised',
  'slot-epochs-never-go-back': 'not exercised',
};

/** Like `clusterHolds`, for a scenario in which slots change owner by resharding or takeover, without an election. */
export const slotsReassigned: Readonly<Record<string, Verdict>> = {
  ...clusterUnelected,
  'slot-epochs-never-go-back': 'holds',
};
