/** After a pause, a real server appends the writes of many clients at once. A power loss may keep any part of them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const primary = {
  name: 'n1',
  restart: 'always',
  directives: [
    ['appendonly', 'yes'],
    ['appendfsync', 'no'],
    ['repl-diskless-sync-delay', '0'],
  ],
};
const replica = { name: 'n2', directives: [['replicaof', 'n1', '6379']] };
const client = { server: 'n1:6379', operationsPerSecond: 20, timeoutMs: 3000, fromMs: 1400, untilMs: 2400 };

const file = (processes: object[]) => ({
  name: 'torn AOF',
  topology: { processes },
  workload: {
    clients: [
      { ...client, name: 'C1', kind: 'setAdd' },
      { ...client, name: 'C2', kind: 'setAdd' },
      // The server rewrites these commands before it appends them to the AOF.
      { ...client, name: 'C3', kind: 'commands', commands: ['SETEX <string> 100 <value>', 'INCRBYFLOAT <float> 0.1'] },
    ],
    probes: [],
  },
  plan: [
    { when: { atMs: 1500 }, do: 'command', target: 'n1', with: { argv: ['CLIENT', 'PAUSE', '1000', 'WRITE'] } },
    { when: { atMs: 3000 }, do: 'power', target: 'n1', forMs: 500 },
  ],
  durationMs: 4000,
  settlingMs: 3000,
});

requireVersions(() => {
  test('a write in the surviving part of a torn AOF is not counted as lost', () => {
    const text = readFileSync(new URL('cases/torn-after-pause.json', import.meta.url), 'utf8');
    const scenario = readScenario(JSON.parse(text), 'file', noOtherFiles);
    const { failures, ledger } = runScenario(scenario, 9204, { binary: serverOf('redis-8.8') });
    expect(failures).toEqual([]);
    expect(ledger.lost).toBeGreaterThan(0);
  });

  test('Redis 6.2 with appendfsync always loses no write when it is killed during or after an AOF rewrite', () => {
    const directives = [
      ['appendonly', 'yes'],
      ['appendfsync', 'always'],
    ];
    const rewriting = (killMs: number) => ({
      ...file([{ ...primary, directives }]),
      workload: {
        clients: [{ ...client, name: 'C1', kind: 'setAdd', operationsPerSecond: 200, untilMs: 1650 }],
        probes: [],
      },
      plan: [
        { when: { atMs: 1630 }, do: 'command', target: 'n1', with: { argv: ['BGREWRITEAOF'] } },
        { when: { atMs: killMs }, do: 'kill', target: 'n1' },
      ],
    });
    for (const killMs of [1640, 1700, 2000, 2500]) {
      const scenario = readScenario(rewriting(killMs), 'file', noOtherFiles);
      const { failures, ledger } = runScenario(scenario, killMs, { binary: serverOf('redis-6.2') });
      expect(failures).toEqual([]);
      expect(ledger.lost).toBe(0);
      expect(ledger.acknowledged).toBeGreaterThan(10);
    }
  });

  test.for([[primary], [primary, replica]])(
    'the writes counted as lost match the final data after a power loss truncates the AOF (deployment %#)',
    (processes) => {
      const scenario = readScenario(file(processes), 'file', noOtherFiles);
      const reports = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) =>
        runScenario(scenario, seed, { binary: serverOf('redis-8.8') }),
      );
      expect(reports.flatMap(({ failures }) => failures)).toEqual([]);
      expect(reports.some(({ ledger }) => ledger.lost > 0 && ledger.lost < 30)).toBe(true);
    },
  );
});
