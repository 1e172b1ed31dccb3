import type { DeploymentCheck } from '../../../scenarios/check/checkDeployment.ts';

/** Returns the results of a check that no optimisation may change: verdicts, findings, fixes and rollout safety. */
export const conclusions = ({ report, findings, ok }: DeploymentCheck) => ({
  ok,
  verdicts: report.faults.map(({ cell, verdict, availability }) => [cell, verdict, availability]),
  findings: findings.map(({ id, severity, mend }) => [id, severity, mend?.verified, mend?.change]),
  cautions: findings.map(({ mend }) => [mend?.rollout?.safety, mend?.rollout?.hazard === null]),
});
