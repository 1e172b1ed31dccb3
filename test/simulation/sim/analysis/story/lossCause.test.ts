import { expect, test } from 'vitest';
import { defineScenario, runScenario } from '../../../../../scenarios/api/library.ts';

test('the story blames replication, not the missing AOF, if a replica is promoted without the writes', () => {
  const { explanation } = runScenario(
    defineScenario({
      name: 'cut off, then without power',
      topology: {
        processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 's1', kind: 'sentinel' }],
        watch: { downAfterMs: 3000 },
      },
      durationMs: 25_000,
      plan: [
        { when: { atMs: 15_000 }, do: 'partition', with: { groups: [['n1'], ['n2']] } },
        { when: { atMs: 16_000 }, do: 'power', target: 'n1' },
      ],
    }),
  );
  const steps = explanation?.steps.filter(({ code }) => code === 'destroyed') ?? [];
  expect(steps).toHaveLength(1);
  expect(JSON.stringify(steps)).toContain('replication is asynchronous');
  expect(JSON.stringify(steps)).not.toContain('without an AOF');
});

test.each([
  [['save', '3600', '1'], true],
  [['repl-diskless-load', 'swapdb'], false],
])('with %j on a stopped replica, the account says that its disk still has writes: %s', (directive, isOnDisk) => {
  const { explanation, ledger } = runScenario(
    defineScenario({
      name: 'the primary restarts empty while its replica is down',
      topology: {
        processes: [
          { name: 'n1', directives: [['save', '']] },
          { name: 'n2', follows: 'n1', directives: [['save', ''], directive] },
        ],
      },
      durationMs: 30_000,
      plan: [
        { when: { atMs: 12_000 }, do: 'terminate', target: 'n2', forMs: 10_000 },
        { when: { atMs: 14_000 }, do: 'kill', target: 'n1', forMs: 1000 },
      ],
    }),
  );
  const erased = ledger.lostWrites.filter(({ chain }) => chain.some(({ fate }) => fate === 'discarded')).length;
  expect(explanation?.account?.events.filter(({ mark }) => mark === 'lost').map(({ text }) => text)).toEqual(
    isOnDisk
      ? [
          `n1 loses ${ledger.lost} acknowledged writes, but a server that is down still has some on its disk.`,
          `n2 copies its primary's data, and discards ${erased} acknowledged writes.`,
        ]
      : [`${ledger.lost} acknowledged writes go down with n1.`],
  );
});
