import { expect, test } from 'vitest';
import { baselineScenario } from '../../../../../../scenarios/check/caseScenario.ts';
import { importDeployment, noOtherFiles, runScenario } from '../../../../../../sim/index.ts';

test.each([
  ['--cluster-config-file /data/nodes.conf', []],
  ['--cluster-config-file state/nodes-6379.conf', []],
  ['--dir /var/lib --cluster-config-file /var/lib/nodes.conf', []],
  ['--cluster-config-file /tmp/nodes.conf', []],
])('a cluster with %s serves writes, and its list of unmodelled features is %j', (options, omissions) => {
  const node = { image: 'redis:7.0', command: `redis-server --cluster-enabled yes ${options}` };
  const text = JSON.stringify({ services: { one: node, two: node, three: node } });
  const topology = importDeployment([{ file: 'compose.yaml', text }], noOtherFiles);
  expect((topology.omissions ?? []).map(({ name }) => name)).toEqual(omissions);
  expect(runScenario(baselineScenario(topology), 1).ledger.acknowledged).toBeGreaterThan(0);
});
