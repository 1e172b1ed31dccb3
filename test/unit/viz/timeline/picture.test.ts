import { expect, test } from 'vitest';
import { hitAt } from '../../../../viz/timeline/hit.ts';
import { type Row, middleOf, rowsOf } from '../../../../viz/timeline/layout.ts';
import { pictureOf } from '../../../../viz/timeline/picture.ts';
import { xOf } from '../../../../viz/timeline/scene.ts';
import { runOf, sceneOf } from './scenes.ts';

const run = runOf('lessons/split-brain');
const votedAt = (run.moments.findLast(({ kind }) => kind === 'vote')?.at ?? NaN) / 1e6;
const around = (seconds: number) => sceneOf(run, votedAt - seconds, votedAt + seconds);
const wordsOf = (scene: ReturnType<typeof sceneOf>) =>
  pictureOf(scene)
    .labels.map(({ text }) => text)
    .join('\n');

test('zooming into the timeline reveals elections first, and then individual messages', () => {
  const [whole, election, messages] = [sceneOf(run, 0, 65), around(1.5), around(0.002)].map(wordsOf);
  expect(whole).toMatch(/OK, but lost, 25\.\d s/);
  expect(whole).toContain('4.9 s');
  expect(whole).not.toMatch(/suspects|vote/);
  expect(election).toContain('suspects n1');
  expect(election).not.toContain('vote-request');
  expect(messages).toMatch(/vote-request candidate=s\d epoch=1/);
});

test('timeline labels never overlap or leave the picture, at any zoom level', () => {
  for (let seconds = 0.0005; seconds < 40; seconds *= 2) {
    const { labels, ticks } = pictureOf(around(seconds));
    expect(Math.min(labels.length, new Set(ticks.map(({ text }) => text)).size)).toBeGreaterThan(3);
    for (const one of labels) {
      const touched = labels.filter(
        ({ x, y, width }) => Math.abs(y - one.y) < 18 && x < one.x + one.width && one.x < x + width,
      );
      expect([touched, one.x >= 0 && one.x + one.width <= 1000]).toEqual([[one], true]);
    }
  }
});

test('a click on the red bar of lost writes selects the write acknowledged at that time', () => {
  const scene = sceneOf(run, 0, 65);
  const { targets } = pictureOf(scene);
  for (const { write, row } of run.operations.losses.slice(20, 40)) {
    const y = middleOf(scene.layout.nodeRows.get(write.client) as Row);
    expect(hitAt(scene, targets, xOf(scene, write.acknowledgedMs * 1000), y).row).toBe(row);
  }
});

test('each visible reply has a click target that leads to its trace record', () => {
  const scene = sceneOf(run, 9, 12);
  const rows = pictureOf(scene).targets.map(({ hit }) => hit(0).row);
  const { row, at } = scene.slice?.operations ?? { row: [], at: [] };
  const seen = [...row].filter((_, index) => Math.abs((at[index] ?? 0) - 10.5e6) < 1.5e6);
  expect(seen.length).toBeGreaterThan(50);
  expect(rows).toEqual(expect.arrayContaining(seen));
});

test('the timeline shows no failover or data loss labels in the part that is not yet revealed', () => {
  expect(wordsOf(sceneOf(run, 0, 65))).toContain('sees n1');
  expect(wordsOf(sceneOf(run, 0, 65, votedAt * 1e6 - 1e6))).not.toMatch(/lost|sees|\d s/);
});

test("the timeline lists a cluster's servers first, by shard, and gives probes no lanes", () => {
  const cluster = runOf('cluster/primary-killed', { durationMs: 12_000, settlingMs: 0 });
  const { nodes, addresses = {} } = cluster.report;
  const expected = nodes
    .filter(({ role }) => role === 'primary')
    .flatMap(({ name }, index) => [
      `Shard ${index + 1}`,
      name,
      ...nodes.filter(({ primary }) => addresses[primary ?? ''] === name).map((node) => node.name),
    ]);
  const rows = rowsOf(cluster, null, Infinity);
  expect(rows.slice(0, 10).map(({ name }) => name)).toEqual([...expected, 'Clients']);
  expect(rows.slice(10).filter(({ kind, name }) => kind !== 'clients' || name.startsWith('P'))).toEqual([]);
});
