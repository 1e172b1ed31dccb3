/**
 * Fills in what the baselines of earlier releases do not record: the findings and invariants that their release could
 * detect. Comparisons use them, so that upgrading Faultline does not fail a pull request that changed nothing.
 */
import { UNEXPLAINED } from '../../check/findings/unexplained.ts';
import type { CheckReport } from '../../check/table.ts';
import type { CheckInputs } from '../documents/baselineDocument.ts';

const words = (all: string): readonly string[] => all.trim().split(/\s+/);

/**
 * The IDs of the findings that early releases could detect. They are listed here because the reports of those releases
 * do not list them. `FIRST_RULES` are from the first release; `SECOND_RULES` came with the release that added the JSON
 * field `gist`.
 */
const FIRST_RULES = words(`
  cluster-without-replicas cluster-without-spare-majority down-after-too-long down-after-too-short empty-password
  min-replicas-needs-every-replica min-replicas-unset no-restart-policy no-sentinels no-volume
  only-replicas-of-priority-0 primaries-in-one-zone primaries-share-a-machine quorum-too-high quorum-too-low
  restarts-empty sentinels-share-a-machine single-node too-few-sentinels`);
const SECOND_RULES = words(`
  disruption-budget-too-wide failover-timeout-too-long forgotten-sentinels memory-limit-kills pods-may-share-a-node
  probe-ends-slow-nodes`);

/**
 * The finding IDs and invariant names that release 0.9.0 knows. They are assumed for a baseline from that release or an
 * earlier one, because those reports do not list them.
 */
const KNOWN_BEFORE: readonly string[] = `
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
export const mayLackFindings = ({ known = KNOWN_BEFORE }: Partial<CheckInputs>): boolean =>
  !known.includes(UNEXPLAINED.loss.id);

/** Returns what a baseline's check tested. `hasGist` tells whether its JSON has the field `gist`. */
export const upgradeInputs = (stored: CheckInputs | undefined, report: CheckReport, hasGist: boolean): CheckInputs => {
  const rules = [...FIRST_RULES, ...(hasGist ? SECOND_RULES : [])].filter(
    (id) => !report.outcome.coverage.unfinishedFindings.includes(id),
  );
  return { fingerprint: null, firstSeed: 1, rules, known: KNOWN_BEFORE, ...stored };
};
