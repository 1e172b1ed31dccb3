/** Tests excerpts of a cluster's logs that lack the lines which link addresses to node IDs. */
import { expect, test } from 'vitest';
import { failureScenario } from '../../../../../sim/inputs/logs/scenario/inferredScenario.ts';
import { analysed } from '../../../../gate/logs/collectors.ts';
import { A, B, C, reportOf } from './excerpt.ts';

const log = (...lines: readonly string[]): string =>
  lines.map((line) => line.replace(/^(\S+) (\w) /, '7:$2 03 Mar 2025 02:11:$1.000 * ')).join('\n');

test('when two nodes fail, a promotion is attributed to the failure that triggered the election', () => {
  const { incidents, text } = reportOf(
    `1 S FAIL message received from ${C} about ${A}`,
    '1 S Cluster state changed: fail',
    '2 S Cluster state changed: ok',
    `30 S FAIL message received from ${C} about ${B}`,
    '30 S Cluster state changed: fail',
    '30 S Start of election delayed for 700 milliseconds (rank #0, offset 14).',
    '31 S Starting a failover election for epoch 7.',
    '31 S Failover election won',
  );
  expect(incidents.map(({ node, successor }) => [node, successor])).toEqual([
    ['aaaaaaaa', undefined],
    ['bbbbbbbb', 'x'],
  ]);
  // The outage has no known latest end, because the primary may still be loading its data.
  expect(incidents[0]?.outage?.ended).toMatchObject({ latestMs: null });
  expect(text).not.toContain('no end');
});

test.each([
  [['1 S Cluster state changed: ok'], '10.0.0.1:6379'],
  [[], 'aaaaaaaa'],
])('after the lines %j, the node whose FAIL precedes an election is called %s', (earlier, name) => {
  const { text } = reportOf(
    ...earlier,
    `30 S FAIL message received from ${C} about ${A}`,
    '30 S Start of election delayed for 700 milliseconds (rank #0, offset 14).',
    '31 S Connecting to MASTER 10.0.0.1:6379',
  );
  expect(text).toContain(`marked ${name} as failed`);
});

const REFUSED = [
  '10 S Connection with master lost.',
  '11 S Connecting to MASTER 10.0.0.1:6379',
  '11 S Error condition on socket for SYNC: Connection refused',
];

test("a primary that exits just as a replica loses its link is identified as that replica's primary", () => {
  const { report } = analysed({
    'a.log': log('10 M User requested shutdown...', '10 M Redis is now ready to exit, bye bye...'),
    'b.log': log(...REFUSED, '20 S Failover election won'),
  });
  expect(report.incidents).toMatchObject([{ node: 'a', successor: 'b' }]);
});

test('a scenario generated from logs replays CLUSTER FAILOVER TAKEOVER, and infers cluster-node-timeout', () => {
  const analysis = analysed({
    'b.log': log(
      ...REFUSED,
      `16 S FAIL message received from ${C} about ${A}`,
      '16 S Start of election delayed for 700 milliseconds (rank #0, offset 14).',
      '30 S Taking over the master (user request).',
    ),
  });
  const { file } = failureScenario(analysis, analysis.primaries[0] ?? expect.fail('no incident'), 'x') ?? {};
  expect(file).toHaveProperty('plan.1.with.argv', ['CLUSTER', 'FAILOVER', 'TAKEOVER']);
  expect(JSON.stringify(file)).toContain('["cluster-node-timeout","4000"]');
});

test.each([`FAIL message received from ${C} about     ${A}`, 'a line that is damaged'])(
  'a replica that wins an election is not reported as being in a minority: %s',
  (verdict) => {
    const { text } = reportOf(
      `10 S ${verdict}`,
      '10 S Cluster state changed: fail',
      '11 S Starting a failover election for epoch 7.',
      '11 S Failover election won',
      '11 M Cluster state changed: ok',
    );
    expect(text).not.toContain('majority');
    expect(text.includes('aaaaaaaa')).toBe(verdict.startsWith('FAIL'));
  },
);

test('a server that refuses connections after being marked FAIL is reported as having exited', () => {
  const { text } = reportOf(
    `10 S FAIL message received from ${C} about ${A}`,
    '10 S Cluster state changed: fail',
    '10 S Start of election delayed for 700 milliseconds (rank #0, offset 14).',
    '14 S Connecting to MASTER 10.0.0.1:6379',
    '14 S Error condition on socket for SYNC: Connection refused',
    '20 S Failover election won',
  );
  expect(text).toContain('had ended: its port refused connections');
});

test('a scenario generated from logs gives its extra nodes names that no logged node has', () => {
  const analysis = analysed({
    'node-3.log': log('10 M User requested shutdown...', '10 M Redis is now ready to exit, bye bye...'),
    'node-2.log': log(...REFUSED, '20 S Failover election won'),
  });
  const { file } = failureScenario(analysis, analysis.primaries[0] ?? expect.fail('no incident'), 'x') ?? {};
  expect(new Set(JSON.stringify(file).match(/"name":"(?:node|server)-\d+"/g)).size).toBe(6);
});

test("two outages of one server do not overlap, even if its clock puts an earlier one inside the other's bounds", () => {
  const { incidents } = analysed({
    'a.log': log(
      `00 M Node configuration loaded, I'm ${A}`,
      '00 M Ready to accept connections',
      '02 M Cluster state changed: ok',
      '30 M Cluster state changed: fail',
      '33 M Cluster state changed: ok',
    ),
    'b.log': log(`40 S FAIL message received from ${C} about ${A}`, '41 S Failover election won'),
    'redis.conf': 'cluster-node-timeout 5000',
  }).report;
  expect(incidents.filter(({ outage }) => outage !== undefined)).toMatchObject([{ node: 'a', successor: 'b' }]);
  expect(JSON.stringify(incidents)).toContain('a found the cluster down');
});
