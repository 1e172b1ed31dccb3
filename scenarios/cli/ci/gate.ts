/**
 * Decides whether a check passes. The decision depends on the requirements, the severity of the findings, the findings
 * that the user accepted, and the baseline (an earlier report to compare with). The terminal output and every CI format
 * render this decision.
 *
 * Invariant: a check cannot pass if runs that the decision needs were skipped. With a baseline, problems that the
 * baseline already had do not fail the check.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { type Statement, statement } from '../../../sim/model/results/outcome.ts';
import type { CheckDeploymentOptions, DeploymentCheck } from '../../check/checkDeployment.ts';
import { type Finding, type FindingSeverity, urgencyOf } from '../../check/findings/finding.ts';
import { FINDING_RULES, isAdvisory } from '../../check/findings/findingRules.ts';
import { violationPhrase } from '../../check/summary/opening.ts';
import { type Baseline, inputsOf } from './baselineFile.ts';
import type { BaselineComparison, CheckInputs } from '../documents/baselineDocument.ts';
import { compareChecks } from './compareChecks.ts';
import type { Acceptance } from './configFields.ts';
import type { GateResults } from '../documents/jsonDocuments.ts';

/** The rules that decide whether a check passes, in addition to the options of the check itself. */
export interface GateRules {
  /** The lowest severity of a finding that fails the check, or `null` if there is no such threshold. */
  readonly failOn: FindingSeverity | null;
  readonly acceptances: readonly Acceptance[];
  readonly baseline: Baseline | null;
  /** The independent groups of servers in the same files that this check leaves out, although the user chose none. */
  readonly unchecked?: readonly string[];
  /** Whether a baseline was given, and has no result for this group of servers. */
  readonly lacksBaseline?: boolean;
}

/** A finding in the user's files, with its severity and whether it is accepted or fails the check. */
export interface JudgedFinding {
  readonly finding: Finding;
  readonly severity: FindingSeverity;
  /** The user's reason for accepting the finding, or `null` if it is not accepted. */
  readonly accepted: string | null;
  readonly fails: boolean;
}

/** An entry of `accept.findings` that matches no finding. `index` is its position in that list. */
export interface UnusedAcceptance extends Statement {
  readonly id: string;
  readonly index: number;
}

/** The pass or fail decision for a check, with its reasons. */
export interface GateDecision {
  readonly ok: boolean;
  readonly failOn: FindingSeverity | null;
  /** The evaluated findings, most severe first. */
  readonly findings: readonly JudgedFinding[];
  readonly comparison: BaselineComparison | null;
  /** Whether unmet requirements fail the check. */
  readonly failsRequirements: boolean;
  /** Whether the requirements are unmet, but are tolerated because the baseline did not meet them either. */
  readonly isUnmetAsBefore: boolean;
  /** The faults whose results fail the check. */
  readonly failingFaults: readonly string[];
  /**
   * Messages about results that are needed to pass but are missing, such as faults not run in time. Each fails the
   * check.
   */
  readonly missing: readonly Statement[];
  /** Why the check fails, in a few words each. */
  readonly reasons: readonly Statement[];
  readonly unused: readonly UnusedAcceptance[];
  readonly inputs: CheckInputs;
}

const severityOf = (id: string): FindingSeverity => FINDING_RULES.find((rule) => rule.id === id)?.severity ?? 'high';

const reaches = (severity: FindingSeverity, failOn: FindingSeverity | null): boolean =>
  failOn !== null && urgencyOf(severity) <= urgencyOf(failOn);

/** Decides whether a finished check passes. `asked` holds the options that the check ran with. */
export const judgeCheck = (result: DeploymentCheck, asked: CheckDeploymentOptions, rules: GateRules): GateDecision => {
  const { report, required } = result;
  const { failOn, acceptances, baseline } = rules;
  const inputs = inputsOf(result, asked);
  const own = result.findings;
  const accepted = acceptances.map(({ id }) => id);
  const comparison =
    baseline === null
      ? null
      : compareChecks(baseline, { report, required, findings: own, accepted, require: asked.require ?? null, inputs });
  const regressed = (...kinds: readonly string[]): readonly string[] =>
    (comparison?.regressions ?? []).filter(({ kind }) => kinds.includes(kind)).map(({ subject }) => subject);
  const findings = own
    .map((finding): JudgedFinding => {
      const { id, severity = severityOf(id) } = finding;
      const reason = acceptances.find((acceptance) => acceptance.id === id)?.reason ?? null;
      // With a baseline, a finding fails the check only if the comparison reports it as a regression. There is one
      // exception: the baseline's release could detect the finding, but that check did not look for it. Nothing then
      // shows whether the finding is new, so `--fail-on` decides, as it does without a baseline.
      const isCovered =
        baseline !== null &&
        (baseline.findings.includes(id) || baseline.inputs.rules.includes(id) || !baseline.inputs.known.includes(id));
      const fails = isCovered ? regressed('finding').includes(id) : reason === null && reaches(severity, failOn);
      return { finding, severity, accepted: reason, fails: fails && finding.isAdvisory !== true };
    })
    .sort((left, right) => urgencyOf(left.severity) - urgencyOf(right.severity));
  const isUnmet = required?.ok === false;
  const failsRequirements = isUnmet && (comparison === null || regressed('requirement').length > 0);
  const violating = report.faults
    .filter(({ problems, cell }) => problems.length > 0 && !wasViolatedInBaseline(cell, comparison))
    .map(({ cell }) => cell);
  const missing = report.unserved === undefined ? missingEvidence(result, asked, rules, comparison) : [];
  const failing = findings.filter(({ fails }) => fails).map(({ finding }) => finding.id);
  const regressions = comparison?.regressions.length ?? 0;
  const reasons = [
    ...(report.unserved === undefined ? [] : [said`the deployment serves no clients`]),
    ...(regressions === 0 ? [] : [said`${regressions} {0|regression|regressions}`]),
    ...(failsRequirements ? [said`the requirements are not met`] : []),
    ...(failing.length === 0 ? [] : [said`findings that are not accepted: ${failing.join(', ')}`]),
    ...(violating.length === 0 ? [] : [violationPhrase(violating)]),
    ...missing,
  ];
  return {
    ok: reasons.length === 0,
    failOn,
    findings,
    comparison,
    failsRequirements,
    isUnmetAsBefore: isUnmet && !failsRequirements && missing.length === 0 && report.unserved === undefined,
    failingFaults: [
      ...new Set([...violating, ...regressed('loss', 'downtime'), ...(failsRequirements ? required.broken : [])]),
    ],
    missing: missing.map(statement),
    reasons: reasons.map(statement),
    unused: acceptances.flatMap(({ id }, index) =>
      inputs.rules.includes(id) && own.every((finding) => finding.id !== id)
        ? [{ id, index, ...statement(said`the accepted finding ${id} was not found; remove it from accept.findings`) }]
        : [],
    ),
    inputs,
  };
};

/** Whether the fault named `cell` already violated an invariant in the baseline. */
const wasViolatedInBaseline = (cell: string, comparison: BaselineComparison | null): boolean =>
  comparison !== null &&
  !comparison.regressions.some(({ kind, subject }) => kind === 'invariant' && subject === cell) &&
  !comparison.gaps.some(({ kind, names }) => kind !== 'added' && kind !== 'invariants' && names.includes(cell));

const missingEvidence = (
  { topology, report, findings, required }: DeploymentCheck,
  asked: CheckDeploymentOptions,
  { failOn, acceptances, baseline, unchecked = [], lacksBaseline = false }: GateRules,
  comparison: BaselineComparison | null,
): readonly Said[] => {
  const { notRun, unfinishedFindings } = report.outcome.coverage;
  const settled = [...[...acceptances, ...findings].map(({ id }) => id), ...(baseline?.findings ?? [])];
  const open = unfinishedFindings.filter(
    (id) =>
      !settled.includes(id) &&
      baseline?.inputs.known.includes(id) !== false &&
      !isAdvisory(id, topology) &&
      (reaches(severityOf(id), failOn) || baseline?.inputs.rules.includes(id) === true),
  );
  const lacks = (code: string): boolean => required?.reasons.some(({ phrase }) => phrase.code === code) === true;
  return [
    ...((failOn !== null || baseline !== null) && asked.accept?.includes('service') !== true
      ? unchecked.map(
          (name) => said`${name} is not checked; run this command once for each group, as with --group ${name}`,
        )
      : []),
    ...(lacksBaseline ? [said`the baseline has no result for these servers; write a new baseline`] : []),
    ...(failOn !== null && asked.findings === false
      ? [said`--no-findings skips the findings that --fail-on ${failOn} needs; pass --fail-on none to ignore them`]
      : []),
    ...(open.length === 0
      ? []
      : [said`these findings are undecided, because time ran out or a run violated an invariant: ${open.join(', ')}`]),
    ...(comparison === null
      ? []
      : [
          ...(notRun.length > 0 || lacks('require.notRun')
            ? [said`the time ran out before all faults were compared; increase --budget`]
            : []),
          ...(lacks('require.noFault') ? [said`no selected fault tests the requirements`] : []),
          ...(comparison.compared === 0 && baseline?.report.unserved === undefined
            ? [said`no fault could be compared with ${comparison.file}; write a new baseline`]
            : []),
        ]),
  ];
};

/** Returns the fields that the pass or fail decision adds to the JSON report, or replaces in it. */
export const gateJson = ({ findings }: DeploymentCheck, gate: GateDecision): GateResults => ({
  findings: findings.map((finding) => {
    const reason = gate.findings.find((candidate) => candidate.finding === finding)?.accepted ?? null;
    return { ...finding, ...(reason === null ? {} : { accepted: { reason } }) };
  }),
  inputs: gate.inputs,
  ...(gate.comparison === null ? {} : { baseline: gate.comparison }),
  gate: {
    failOn: gate.failOn,
    failingFindings: gate.findings.filter(({ fails }) => fails).map(({ finding }) => finding.id),
    unusedAcceptances: gate.unused.map(({ id }) => id),
    reasons: gate.reasons,
  },
  ok: gate.ok,
});
