import type { DeploymentCheck } from '../../../scenarios/check/checkDeployment.ts';

/** What no shortcut may change: the verdicts, the findings with their decisions, and which fixes need caution. */
export const conclusions = ({ report, findings, ok }: DeploymentCheck) => ({
  ok,
  verdicts: report.faults.map(({ cell, verdict, availability }) => [cell, verdict, availability]),
  findings: findings.map(({ id, severity, mend }) => [id, severity, mend?.verified, mend?.change]),
  cautions: findings.map(({ mend }) => [mend?.rollout?.safety, mend?.rollout?.hazard === null]),
});
