import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { categoriesOf, completionsOf } from '../../../../../viz/model/console/commandWords.ts';
import type { ConsoleChange } from '../../../../../viz/model/console/consoleFork.ts';
import { Board } from '../../../../../viz/model/story/boardState.ts';
import { RunStore } from '../../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';
import { finished } from '../../../../support/finished.ts';
import { type Commands, executedBy, stateAfter } from '../../../../../viz/model/console/connectionState.ts';
import { sample } from '../../../../support/sample.ts';

describe('a command that is typed into a finished run', () => {
  const runStore = new RunStore();
  const root = finished(runStore.open(resolvedScenario('sentinel/minority-primary'), 1));
  const type = (parent: number, node: string, seconds: number, line: string) => {
    const change: ConsoleChange = { kind: 'console', node, at: seconds * 1e6, argv: line.split(' ') };
    const view = finished(runStore.fork(parent, change));
    return { view, ...runStore.consoleResult(view.id, change) };
  };

  test('a console write to an isolated primary is acknowledged, and counts as one more lost write', () => {
    const { view, reply, fate } = type(root.id, 'n1', 25, 'SET mine hello');
    expect([reply, view.report.ledger.lost]).toEqual(['OK', root.report.ledger.lost + 1]);
    expect(view.report.outcome?.availability.downtime).toMatchObject({ measured: true });
    expect(view.board.outageMs).toBeCloseTo(root.board.outageMs, -2);
    expect(view.operations.losses[fate as number]?.write.operation).toBe('1: set mine hello');
    expect(new Board(view).stateAt(25.1e6).clients).toContainEqual(
      expect.objectContaining({ name: 'cli-n1', told: 'lost' }),
    );
    const held = [25.1e6, view.endAt].map((at) => runStore.ask(view.id, at, 'n1', [['GET', 'mine']])[0]);
    expect(held).toEqual(['"hello"', '(nil)']);
    expect(type(view.id, 'n1', 26, 'APPEND mine !').reply).toBe('(integer) 6');
  });

  test('a console write made before the partition survives', () => {
    const { view, fate } = type(root.id, 'n1', 5, 'SET mine hello');
    expect([fate, ...runStore.ask(view.id, view.endAt, 'n1', [['GET', 'mine']])]).toEqual(['kept', '"hello"']);
  });

  test('a console write is rejected on a replica, on an unknown node or after the clients have stopped', () => {
    expect(type(root.id, 'n2', 5, 'SET a 1')).toMatchObject({
      reply: expect.stringContaining('READONLY'),
      fate: 'none',
    });
    expect(() => type(root.id, 'n1', 5000, 'SET a 1')).toThrow('choose an earlier time');
    expect(() => type(root.id, 'n99', 5, 'SET a 1')).toThrow('n99');
  });
});

test.each([
  ['GET a', []],
  ['ROLE', []],
  ['config get save', []],
  ['SENTINEL GET-MASTER-ADDR-BY-NAME x', []],
  ['CLUSTER NODES', []],
  ['nonsense', []],
  ['set a 1', ['write']],
  ['EVAL x 0', ['write']],
  ['CONFIG SET save 1', ['control']],
  ['SENTINEL FAILOVER x', ['control']],
  ['DEBUG SLEEP 1', ['control']],
])('the console command %s has the categories %j', (line, categories) => {
  expect(categoriesOf(line.split(' '))).toEqual(categories);
});

test('console completion offers commands and subcommands that suit a data node or a sentinel', () => {
  expect(completionsOf('s', false)[0]).toBe('SET ');
  expect(completionsOf('cluster no', false)).toEqual(['CLUSTER NODES ']);
  expect(completionsOf('se', true)).toEqual(['SENTINEL ']);
  expect(completionsOf('SET a', false)).toEqual([]);
});

test.each([
  ['lessons/one-write', 'n1', 1, ['SELECT 1', 'SELECT 99', 'SELECT 0', 'INCR b', 'NOSUCH']],
  ['lessons/resharding', 'n4', 14.5, ['ASKING', 'ASKING', 'INCR b']],
  ['lessons/cluster-failover', 'n5', 7, ['READONLY', 'READWRITE']],
])(
  'in %s, console commands get the same replies as they would on a single connection',
  (name, node, seconds, lines) => {
    const store = new RunStore();
    const command = fc.constantFrom(...lines, 'GET b', 'MULTI', 'EXEC', 'DISCARD').map((line) => line.split(' '));
    for (const commands of sample(fc.array(fc.noBias(command), { minLength: 12, maxLength: 12 }), 3)) {
      let run = finished(store.open(resolvedScenario(name), 1)).id;
      let earlier: Commands = [];
      const expected = store.ask(run, seconds * 1e6, node, commands);
      const replies = commands.map((argv, index) => {
        const change: ConsoleChange = { kind: 'console', node, at: seconds * 1e6 + index * 5000, argv, earlier };
        const isFork = executedBy(earlier, argv).flatMap(categoriesOf).length > 0;
        if (isFork) run = finished(store.fork(run, change)).id;
        const reply = isFork
          ? store.consoleResult(run, change).reply
          : store.ask(run, change.at, node, [...earlier, argv]).at(-1);
        earlier = stateAfter(earlier, argv, reply?.startsWith('(error)') === true);
        return reply;
      });
      expect(replies, commands.join('; ')).toEqual(expected);
    }
  },
);
