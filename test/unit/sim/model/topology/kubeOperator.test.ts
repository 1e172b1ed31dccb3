/** Tests Kubernetes operators in scenario files. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readScenario } from '../../../../../scenarios/index.ts';
import { type Topology, runScenario } from '../../../../../sim/index.ts';
import { validateTopology } from '../../../../../sim/model/topology/validateTopology.ts';
import { refusalOf } from '../../../../support/sim/refusalOf.ts';

const PAIR = [{ name: 'a' }, { name: 'b', follows: 'a' }];

const read = (topology: object): Topology => validateTopology(topology, 'topology');

test('the operator example in the manual runs as documented', () => {
  const [, example = ''] = /```json\n(.*?)```/s.exec(readFileSync('docs/reference/operators.md', 'utf8')) ?? [];
  const report = runScenario(
    readScenario(JSON.parse(example), 'example', () => ''),
    1,
  );
  expect(report.failures).toEqual([]);
  expect(report.operator?.actions[0]).toMatchObject({ kind: 'attach', pod: 'r1' });
  expect(report.failovers?.length).toBeGreaterThan(0);
});

test('a topology with an operator survives a JSON round trip', () => {
  const topology = read({
    processes: [...PAIR, { name: 's', kind: 'sentinel' }],
    operator: { resource: 'RedisFailover' },
  });
  expect(topology.processes[1]).toMatchObject({ restart: 'always', preStop: { failover: { script: 'sleep' } } });
  expect(read(JSON.parse(JSON.stringify(topology)))).toEqual(topology);
});

test.each<[object, object, string]>([
  [{ resource: 'RedisFailover' }, {}, 'operator.resource: RedisFailover needs sentinels'],
  [{ resource: 'RedisCluster' }, {}, 'operator.resource: must be RedisCluster for a cluster'],
  [{ resource: 'RedisReplication', name: 'a' }, {}, "operator.name: 'a' is specified twice"],
  [{ resource: 'RedisReplication', primaryService: 'x' }, {}, "operator.primaryService: 'x' must be an alias"],
  [{ resource: 'RedisReplication' }, { processes: [{ name: 'a' }, { name: 'b' }] }, 'manages exactly one primary'],
  [
    { resource: 'RedisReplication' },
    { processes: [{ name: 'a' }, { name: 'b', follows: 'a', machine: 'a', port: 7000 }] },
    'operator: needs a machine for each server',
  ],
  [
    { resource: 'RedisReplication' },
    { machines: [{ name: 'a', pod: { set: 'a', graceMs: 0, update: { strategy: 'operator' } } }] },
    'machines[0].pod.update.strategy: needs the operator of a RedisFailover',
  ],
])('the operator %o is rejected with the topology fields %o', (operator, more, message) =>
  expect(refusalOf(() => read({ processes: PAIR, operator, ...more }))).toContain(message),
);
