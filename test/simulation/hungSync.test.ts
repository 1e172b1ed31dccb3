/** Tests a server that shuts down while its disk hangs, and loses power before its last fsync completes. */
import { expect, test } from 'vitest';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { runScenario } from '../../sim/run/run.ts';

const file = {
  name: 'hung sync',
  topology: { processes: [{ name: 'n1', restart: 'always', directives: [['appendonly', 'yes']] }] },
  workload: { clients: [{ name: 'C1', kind: 'setAdd', server: 'n1:6379', operationsPerSecond: 50 }] },
  plan: [
    { when: { atMs: 5500 }, do: 'stuckDisk', target: 'n1', forMs: 2000 },
    { when: { atMs: 5500 }, do: 'terminate', target: 'n1', forMs: 200 },
    { when: { atMs: 6500 }, do: 'power', target: 'n1', forMs: 2000 },
  ],
  durationMs: 10_000,
  settlingMs: 3000,
};

const lostWrites = (bugs: string[]) =>
  [1, 2, 3, 4].flatMap(
    (seed) => runScenario(readScenario(file, 'file', noOtherFiles), seed, { bugs }).ledger.lostWrites,
  );

test('writes lost in a power failure while their fsync was hanging count as an expected loss', () => {
  const lost = lostWrites([]);
  expect(lost.length).toBeGreaterThan(0);
  expect(lost.filter(({ permitted }) => !permitted)).toEqual([]);
});

test('losing writes that were synced before the disk hung is reported as a bug', () => {
  expect(lostWrites(['incrementNotLoaded']).filter(({ permitted }) => !permitted)).not.toEqual([]);
});
