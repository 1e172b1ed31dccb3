/**
 * Turns the JSON report of any release into a baseline. It fills in what earlier releases did not record, such as the
 * findings and invariants that they could detect, so that upgrading Faultline does not fail a pull request that changed
 * nothing.
 *
 * Invariant: the comparison does not need to know which release wrote a baseline.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import type { Scope } from '../../../sim/model/results/outcome.ts';
import { without } from '../../../sim/model/topology/editProcess.ts';
import { LATER_FIELDS, type Topology } from '../../../sim/model/topology/topology.ts';
import { UNEXPLAINED } from '../../check/findings/unexplained.ts';
import type { CheckReport } from '../../check/table.ts';
import { type StoredFinding, upgradeCheck } from '../../check/upgradeCheck.ts';
import type { CheckInputs } from '../documents/baselineDocument.ts';
import { fingerprintOf } from './fingerprintOf.ts';

/** The output of `check --json`, from any release. */
export interface StoredBaseline extends CheckReport {
  readonly findings: readonly StoredFinding[];
  readonly required?: StoredJudgement | null;
  readonly inputs?: CheckInputs;
}

interface StoredJudgement {
  readonly ok: boolean;
  readonly line: string;
  readonly phrase?: { readonly values: { readonly text: string } };
}

export interface UpgradedBaseline {
  readonly report: CheckReport;
  readonly inputs: CheckInputs;
  /** Whether the report has every fault of its deployment, except those that it records as skipped. */
  readonly isExhaustive: boolean;
  /** The declared size of the data. Undefined for a tiny dataset. */
  readonly size: Scope['size'];
  /** The names of the parts that were not modelled, or null if they are unknown. */
  readonly omissions: readonly string[] | null;
  /** The IDs of the findings in the baseline's deployment files. */
  readonly findings: readonly string[];
  /** The IDs of the baseline's findings whose fix was not safe to deploy directly. */
  readonly hazardous: readonly string[];
  /** The faults whose data loss and downtime the findings account for, or null if any fault may lack its finding. */
  readonly explained: readonly string[] | null;
  /** The result of `--require`. `met` is its value if the requirements were met. */
  readonly required: { readonly ok: boolean; readonly met: string | null } | null;
  /** Why no difference from the baseline counts as a regression or an improvement, or null if differences count. */
  readonly caveat: Said | null;
}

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

/** Upgrades `stored` for a comparison with a check of `topology`. */
export const upgradeBaseline = (stored: StoredBaseline, topology: Topology): UpgradedBaseline => {
  const { findings, required = null } = stored;
  const { report } = upgradeCheck(topology, stored);
  const inputs = upgradeInputs(stored, report);
  // A report without an outcome gets the scope of `topology`, which says nothing about the baseline's deployment.
  const scope = 'outcome' in (stored as object) ? report.outcome.scope : null;
  // Releases up to 0.10 could report data loss or downtime without a finding, and did not import `LATER_FIELDS`.
  const isEarly = !inputs.known.includes(UNEXPLAINED.loss.id);
  return {
    report,
    inputs,
    isExhaustive: scope !== null,
    size: scope?.size,
    omissions: scope?.omissions.map(({ name }) => name) ?? null,
    findings: findings.filter(({ afterMends }) => afterMends !== true).map(({ id }) => id),
    hazardous: findings.filter(({ mend }) => (mend?.rollout?.safety ?? 'direct') !== 'direct').map(({ id }) => id),
    explained: isEarly ? null : report.faults.map(({ cell }) => cell),
    required: required && { ok: required.ok, met: required.ok ? metText(required) : null },
    caveat:
      isEarly && scope !== null && isRemodelled(inputs, scope, topology)
        ? said`What the baseline recorded of the deployment is unchanged, but this release models more of it. Write a new baseline after you have read these results`
        : null,
  };
};

const upgradeInputs = (stored: StoredBaseline, report: CheckReport): CheckInputs => {
  const rules = [...FIRST_RULES, ...('gist' in stored ? SECOND_RULES : [])].filter(
    (id) => !report.outcome.coverage.unfinishedFindings.includes(id),
  );
  return { fingerprint: null, firstSeed: 1, rules, known: KNOWN_BEFORE, ...stored.inputs };
};

/** Returns the requirements that were met. A report without an outcome has them only in its English summary line. */
const metText = ({ phrase, line }: StoredJudgement): string | null =>
  phrase?.values.text ?? /^met: (.*?) \(/.exec(line)?.[1] ?? null;

/**
 * Whether the deployment is unchanged although its hash differs from the baseline's, because this Faultline release
 * imports fields that the baseline's release ignored.
 */
const isRemodelled = ({ fingerprint }: CheckInputs, { omissions }: Scope, topology: Topology): boolean => {
  if (fingerprint === fingerprintOf(topology)) return false;
  const earlier = omissions.length === 0 ? without(topology, 'omissions') : { ...topology, omissions };
  return [topology, earlier].some((candidate) => fingerprintOf(candidate, LATER_FIELDS) === fingerprint);
};
