/** The library in strict TypeScript: a check at a declared size, a sized run, and a deployment on real ports. */
import { type DeploymentCheck, type LiveDeployment, atSize, checkDeployment, findScenario, runScenario, up } from 'faultline';

const assert = (holds: boolean, what: string): void => {
  if (!holds) throw new Error(what);
};

const check: DeploymentCheck = await checkDeployment(['deployments/valkey.compose.yaml'], {
  size: { data: '200MB', writeRate: '1MB/s' }, only: 'replica/kill', seeds: 1, withinMs: 10_000, findings: false, require: 'rpo<=2s', workers: 1,
});
assert(check.report.faults.map(({ cell }) => cell).join() === 'replica/kill', 'the check ran other faults');
assert(check.report.outcome.summary.length > 0 && check.required !== null, 'the check has no summary or requirements');

const scenario = findScenario('persistence/power-loss-always');
assert(scenario !== null && runScenario(atSize(scenario, { data: '100MB' }), 1).ledger.acknowledged > 0, 'the sized run wrote nothing');

const redis: LiveDeployment = await up('sentinel', { seed: 2 });
await redis.inject({ do: 'kill', target: 'primary' });
await redis.skip(10_000);
await redis.wait('failover');
const { report } = await redis.stop();
assert((report.failovers ?? []).length > 0, 'there was no failover');
