/**
 * Lists the findings and invariants that each Faultline release can detect. Comparisons with a baseline use them, so
 * that upgrading Faultline does not fail a pull request that changed nothing.
 */
import { CHECKS } from '../../../sim/verify/checkRows.ts';
import { FINDING_RULES } from '../../check/findings/findingRules.ts';
import type { CheckRow } from '../../check/table.ts';
import { UNEXPLAINED } from '../../check/findings/unexplained.ts';

/** The IDs of all findings and the names of all invariants of this release. */
export const KNOWN_NOW: readonly string[] = [...FINDING_RULES.map(({ id }) => id), ...CHECKS.map(({ name }) => name)];

/**
 * The finding IDs and invariant names that release 0.9.0 knows. They are assumed for a baseline from that release or an
 * earlier one, because those reports do not list them.
 */
export const KNOWN_BEFORE: readonly string[] = `
  backlog-too-small cluster-without-replicas cluster-without-spare-majority disruption-budget-too-wide
  down-after-too-long down-after-too-short empty-password failover-timeout-too-long forgotten-sentinels
  fork-exceeds-memory grace-too-short memory-limit-kills min-replicas-needs-every-replica min-replicas-unset
  no-restart-policy no-sentinels no-volume only-replicas-of-priority-0 pods-may-share-a-node primaries-in-one-zone
  primaries-share-a-machine primary-cannot-rejoin probe-ends-slow-nodes probe-kills-loading probe-kills-syncing
  quorum-too-high quorum-too-low renamed-command repl-timeout-too-short restarts-empty resync-loop
  sentinels-share-a-machine single-node slow-dns-blocks-failover sync-exceeds-memory too-few-sentinels
  update-outruns-sync
  always-no-loss applications-served clients-served config-epochs-unique convergence counter-exact
  elected-by-majority epochs-never-go-back equal-offset-equal-data everysec-window
  failover-needs-quorum-and-majority fresh-reads history-prefix ledger-no-bugs linearizable loads-own-prefix
  lock-mutual-exclusion min-replicas-stop-writes minority-stops-writes model-agrees monotonic-reads monotonic-writes
  newest-claim-stays no-key-lost-or-doubled one-cluster-vote-per-epoch one-elected-per-epoch one-leader-per-epoch
  one-owner-per-slot-and-epoch one-vote-per-epoch one-writable-primary only-fresh-replicas-elected
  only-listed-replicas-promoted priority-zero-never-promoted queue-no-duplicates queue-no-loss read-your-writes
  redirects-bounded sentinels-agree service-restored slot-epochs-never-go-back slot-maps-agree stall-is-excusable
  wait-counts-replicas writes-follow-reads`
  .trim()
  .split(/\s+/);

/**
 * Whether a baseline was written by release 0.10 or earlier. Those releases could report data loss or downtime for a
 * fault without raising a finding for it.
 */
export const isOfEarlierRules = ({ known = KNOWN_BEFORE }: { readonly known?: readonly string[] }): boolean =>
  !known.includes(UNEXPLAINED.loss.id);

/**
 * Whether a fault has problems, and all of them are violations of invariants that the baseline's release did not have.
 * `known` lists the invariants that it did have.
 */
export const violatesOnlyUnknown = ({ problemPhrases = [] }: CheckRow, known: readonly string[]): boolean =>
  problemPhrases.length > 0 &&
  problemPhrases.every((problem) => {
    const failure = typeof problem === 'string' ? problem : problem.values['failure'];
    const check = typeof failure === 'object' && failure.code === 'failure.violated' ? failure.values['check'] : null;
    return typeof check === 'string' && KNOWN_NOW.includes(check) && !known.includes(check);
  });
