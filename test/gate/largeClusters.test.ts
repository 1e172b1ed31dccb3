import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { caseScenario, recoveryWindowMs } from '../../scenarios/check/caseScenario.ts';
import { loadDeployment } from '../../scenarios/check/checkDeployment.ts';
import { faultCaseNamed, singleFailures } from '../../scenarios/check/failures.ts';
import { twinsOf } from '../../scenarios/check/interchangeable.ts';

const clusterOf = (nodes: number) => {
  const names = Array.from({ length: nodes }, (_, index) => `node-${index}`);
  const image = 'redis:7.2';
  const command = `redis-cli --cluster create ${names.map((name) => `${name}:6379`).join(' ')} --cluster-replicas 1`;
  const services = names.map((name) => [name, { image, command: 'redis-server --cluster-enabled yes' }]);
  const text = stringify({ services: { ...Object.fromEntries(services), create: { image, command } } });
  return loadDeployment({ files: [{ file: 'compose.yaml', text }], place: null, variables: {} }, {});
};

test.each(['node-0', 'node-8'])(
  'a 30-node cluster fails over and loses recent writes when %s crashes while replication lags',
  (primary) => {
    const topology = clusterOf(30);
    const faultCase = faultCaseNamed(topology, `${primary}/lag-then-crash`);
    const { availability, lost, switches } = runFaultCase(
      caseScenario(topology, faultCase, recoveryWindowMs(topology)),
      1,
      {},
      true,
    );
    expect({ availability, switches }).toEqual({ availability: 'recovers', switches: 1 });
    expect(lost).toBeGreaterThan(0);
  },
);

test('check simulates no more distinct faults for a 30-node cluster than for a 6-node cluster', () => {
  const [small = 0, large = 0] = [6, 30].map(clusterOf).map((topology) => {
    const faultCases = singleFailures(topology);
    return faultCases.length - twinsOf(topology, faultCases).size;
  });
  expect(large).toBeLessThanOrEqual(small);
});
