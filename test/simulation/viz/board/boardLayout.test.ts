/**
 * Where everybody stands on the whiteboard: inside of it, apart from each other, and on the side of the cut where they
 * are.
 */
import { describe, expect, test } from 'vitest';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import { layOutBoard, partitionAt } from '../../../../viz/board/boardLayout.ts';
import { shortNames } from '../../../../viz/ui/shortNames.ts';
import { finished } from '../../../support/finished.ts';

const runs: ReadonlyMap<string, RunView> = new Map(
  ['sentinel/minority-primary', 'cluster/minority-partition', 'replication/primary-power-loss'].map((name) => [
    name,
    finished(new RunStore().open(scenarioWithFile(name), 1)),
  ]),
);

describe.each([
  [900, 400],
  [600, 300],
  [350, 230],
])('%i by %i pixels', (width, height) => {
  test.each([...runs])('%s has room', (_name, run) => {
    const { servers, clients, radius, beside, sides } = layOutBoard(run, partitionAt(run, 0), width, height);
    for (const { x, y } of [...servers.values(), ...clients.values()]) {
      expect(x).toBeGreaterThan(0);
      expect(x).toBeLessThan(width);
      expect(y).toBeGreaterThan(0);
      expect(y).toBeLessThan(height);
    }
    const bodies = [...servers].filter(([name]) => !beside.has(name)).map(([, place]) => place);
    bodies.forEach((one, index) =>
      bodies
        .slice(index + 1)
        .forEach((other) => expect(Math.hypot(one.x - other.x, one.y - other.y)).toBeGreaterThan(radius * 2)),
    );
    for (const { names, left, width: wide } of sides) {
      for (const name of names) {
        const x = servers.get(name)?.x ?? clients.get(name)?.x ?? left;
        expect(x).toBeGreaterThanOrEqual(left);
        expect(x).toBeLessThanOrEqual(left + wide + radius);
      }
    }
  });
});

test('names lose what all of them share, unless nothing would be left of one', () => {
  expect([...shortNames(['redis-main', 'redis-replica-1']).values()]).toEqual(['main', 'replica-1']);
  expect([...shortNames(['n1-sentinel', 'n2-sentinel']).values()]).toEqual(['n1', 'n2']);
  expect([...shortNames(['redis-1', 'redis-2']).values()]).toEqual(['redis-1', 'redis-2']);
  expect([...shortNames(['n1', 'n2']).values()]).toEqual(['n1', 'n2']);
});
