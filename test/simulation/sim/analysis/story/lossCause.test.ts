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
