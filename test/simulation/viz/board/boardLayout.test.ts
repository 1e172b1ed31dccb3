/**
 * Tests the board's layout: cards stay in view and on their side of a partition, cards do not overlap, and links end at
 * their edges.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import { type CardBox, layOutBoard } from '../../../../viz/board/boardLayout.ts';
import { partitionAt } from '../../../../viz/board/boardSides.ts';
import { Routes, covers } from '../../../../viz/board/routes.ts';
import { shortNames } from '../../../../viz/ui/shortNames.ts';
import { finished } from '../../../support/finished.ts';
import { shardFrames } from '../../../../viz/board/shardFrames.ts';
import { Board } from '../../../../viz/model/story/boardState.ts';

const runs: ReadonlyMap<string, RunView> = new Map(
  ['sentinel/minority-primary', 'cluster/minority-partition', 'sentinel/haproxy-two-primaries'].map((name) => [
    name,
    finished(new RunStore().open(scenarioWithFile(name), 1)),
  ]),
);

const overlaps = (one: CardBox, other: CardBox): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 &&
  Math.abs(one.y - other.y) < (one.height + other.height) / 2;

test.each([...runs])('the cards of %s fit on the board without overlap at any size', async (_name, run) => {
  const room = [fc.integer({ min: 300, max: 1600 }), fc.integer({ min: 100, max: 900 })] as const;
  const holds = fc.property(...room, (width, height) => {
    const layout = layOutBoard(run, partitionAt(run, 0), width, height);
    const cards = [...layout.cards];
    const misplaced = layout.sides.flatMap(({ names, left, width: wide }) =>
      names.filter((name) => {
        const box = layout.cards.get(name) as CardBox;
        const isInSide = box.x - box.width / 2 >= left && box.x + box.width / 2 <= left + wide;
        const isInView = box.y - box.height / 2 >= layout.top && box.y + box.height / 2 <= layout.height;
        return !isInSide || !isInView || cards.some(([, other]) => other !== box && overlaps(box, other));
      }),
    );
    expect(misplaced).toEqual([]);
    const [[from, start]] = cards as [[string, CardBox]];
    const routes = new Routes(layout);
    const loose = cards.slice(1).filter(([to, end]) => {
      const [first, , , last] = routes.between(from, to) as NonNullable<ReturnType<Routes['between']>>;
      return (
        !covers(start, first, 0.1) || covers(start, first, -0.1) || !covers(end, last, 0.1) || covers(end, last, -0.1)
      );
    });
    expect(loose).toEqual([]);
  });
  await fc.assert(holds, { seed: 74, numRuns: 60 });
});

test('in the half width of a comparison, a link fits between the cards, and a sentinel has room for its name', () => {
  const run = finished(new RunStore().open(scenarioWithFile('sentinel/primary-killed'), 1));
  const { cards } = layOutBoard(run, null, 374, 500);
  const [main, replica, sentinel] = ['redis-main', 'redis-replica-1', 'redis-sentinel-1'].map(
    (name) => cards.get(name) as CardBox,
  ) as [CardBox, CardBox, CardBox];
  expect(Math.abs(replica.x - main.x) - main.width).toBeGreaterThan(20);
  expect(sentinel.width).toBeGreaterThan(115);
});

test('shortNames removes a common prefix or suffix if the rest of each name starts with a letter', () => {
  expect([...shortNames(['redis-main', 'redis-replica-1']).values()]).toEqual(['main', 'replica-1']);
  expect([...shortNames(['n1-sentinel', 'n2-sentinel']).values()]).toEqual(['n1', 'n2']);
  expect([...shortNames(['redis-1', 'redis-2']).values()]).toEqual(['redis-1', 'redis-2']);
  expect([...shortNames(['n1', 'n2']).values()]).toEqual(['n1', 'n2']);
});

test('the cluster diagram groups each primary with its replica, before and after a manual failover', () => {
  const store = new RunStore();
  const calm = finished(store.open({ ...scenarioWithFile('lessons/cluster-failover'), plan: [] }, 1));
  const run = finished(store.fork(calm.id, { kind: 'console', node: 'n6', at: 8e6, argv: ['CLUSTER', 'FAILOVER'] }));
  for (const at of [7e6, 12e6]) {
    const frames = shardFrames(run, new Board(run).stateAt(at), layOutBoard(run, null, 800, 500), at);
    expect(frames.map(({ members }) => members.join())).toEqual(['n1,n5', 'n2,n6', 'n3,n4']);
  }
});
