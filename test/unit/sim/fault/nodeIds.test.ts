/** Tests `idOf`, with which a command in a plan refers to a cluster node's ID, which is unknown before the run. */
import { describe, expect, test } from 'vitest';
import { type ScenarioFile, readScenario, runScenario } from '../../../../scenarios/api/library.ts';
import { readerIn } from '../../../../scenarios/node/io/files.ts';

const cluster: ScenarioFile['topology'] = {
  processes: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'].map((name) => ({ name })),
  cluster: { replicas: 1 },
};
const sentinels: ScenarioFile['topology'] = { processes: [{ name: 'n1' }, { name: 's1', kind: 'sentinel' }] };

const read = (topology: ScenarioFile['topology'], word: unknown): ReturnType<typeof readScenario> =>
  readScenario(
    {
      name: 'moved',
      topology,
      durationMs: 15_000,
      settlingMs: 5000,
      plan: [
        {
          when: { atMs: 12_000 },
          do: 'command',
          target: 'a replica of slot 0',
          with: { argv: ['CLUSTER', 'REPLICATE', word] },
        },
      ],
    },
    'moved.json',
    readerIn(null),
  );

const refusal = (topology: ScenarioFile['topology'], word: unknown): string => {
  try {
    runScenario(read(topology, word), 1);
    return 'taken';
  } catch (error) {
    return String(error);
  }
};

test.each(['n2', 'the primary of slot 16383'])(
  'a planned CLUSTER REPLICATE gets the node ID of %s, and the replica switches to that node',
  (idOf) => {
    const report = runScenario(read(cluster, { idOf }), 1);
    expect(report.strikes[0]).toMatchObject({
      outcome: 'OK',
      entry: { with: { argv: ['CLUSTER', 'REPLICATE', { idOf }] } },
    });
    const moved = report.nodes.find(({ name }) => name === report.strikes[0]?.resolved);
    const primary = report.nodes.find(({ name }) => name === (idOf === 'n2' ? 'n2' : 'n3'));
    expect(primary?.role).toBe('primary');
    expect(
      report.nodes.filter(({ role, primary: followed }) => role === 'replica' && followed === moved?.primary),
    ).toHaveLength(2);
  },
);

describe('validation of idOf', () => {
  test.each<readonly [string, ScenarioFile['topology'], unknown, RegExp]>([
    ['a process that does not exist', cluster, { idOf: 'n9' }, /plan\[0\]\.with\.argv\[2\]\.idOf: .*'n9'.*n1/],
    [
      'a server that is not a cluster node',
      sentinels,
      { idOf: 'n1' },
      /plan\[0\]\.with\.argv\[2\]\.idOf: 'n1' is not a cluster node/,
    ],
    ['a number as the process name', cluster, { idOf: 7 }, /plan\[0\]\.with\.argv\[2\]\.idOf: must be text/],
    ['an unknown field', cluster, { idOf: 'n1', of: 'n2' }, /plan\[0\]\.with\.argv\[2\].*of/],
    ['a number as the whole argument', cluster, 7, /plan\[0\]\.with\.argv\[2\]: must be text/],
  ])('an invalid idOf argument is rejected with its path in the plan: %s', (_, topology, word, message) =>
    expect(refusal(topology, word)).toMatch(message),
  );
});
