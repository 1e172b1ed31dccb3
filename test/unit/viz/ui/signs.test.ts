/**
 * A walk through the table of signs: each is drawn in its own way, has a name in both languages, and is found where it
 * is drawn.
 */
import { describe, expect, test } from 'vitest';
import { SENTINEL_EVENT } from '../../../../engine/protocol/sentinelNames.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import type { Moment, MomentKind } from '../../../../viz/model/moments.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { TABLES, text } from '../../../../viz/texts/text.ts';
import { hitAt } from '../../../../viz/timeline/hit.ts';
import { layOut } from '../../../../viz/timeline/layout.ts';
import { seenMarks } from '../../../../viz/timeline/marksLayer.ts';
import type { Scene } from '../../../../viz/timeline/scene.ts';
import { SIGNS, markOf } from '../../../../viz/ui/signs.ts';
import { realTime } from '../../../../viz/timeline/timeMap.ts';
import { finished } from '../../../support/finished.ts';

const run = finished(new RunStore().open(scenarioWithFile('sentinel/primary-killed'), 1));
const layout = layOut(run.lanes, run.beliefs, { clients: 'Clients', zone: 'Zone', beliefs: 'Beliefs' });

/** One minute, ten pixels a second, with these marks alone. */
const sceneOf = (moments: readonly Moment[]): Scene => ({
  run: { ...run, moments, endAt: 60_000_000 },
  layout,
  map: realTime(60_000_000),
  window: { from: 0, to: 1 },
  width: 600,
  height: layout.height,
  palette: {} as Scene['palette'],
  slice: null,
  sliceFrom: 0,
  sliceTo: 1,
  laneTops: new Float32Array(),
  family: () => 'client',
  hiddenFamilies: new Set(),
  nameOf: (primary) => primary,
  owners: new Map(),
  now: null,
  about: new Set(),
  coveredFrom: null,
  selected: null,
  causes: new Set(),
  effects: new Set(),
});
const momentOf = (kind: MomentKind, at: number, row = 7): Moment => ({
  row,
  at,
  node: 'redis-main',
  kind,
  label: 'what it was',
});
const lane = layout.laneRows.get('redis-main');
const middle = (lane?.top ?? 0) + (lane?.height ?? 0) / 2;

test('no two signs of a group have the same name, and no two marks or parts of the whiteboard the same look', () => {
  for (const group of new Set(SIGNS.map((sign) => sign.group))) {
    const signs = SIGNS.filter((sign) => sign.group === group);
    for (const table of Object.values(TABLES))
      expect(new Set(signs.map(({ says }) => table[says])).size, group).toBe(signs.length);
    if (group === 'marks' || group === 'stage' || group === 'dots')
      expect(new Set(signs.map(({ drawn }) => drawn)).size, group).toBe(signs.length);
  }
});

describe.each(SIGNS.filter(({ group }) => group === 'marks').map((sign) => [sign.name as MomentKind, sign] as const))(
  '%s',
  (kind, sign) => {
    test('is drawn by its sign, named under the pointer, and leads to its record', () => {
      const scene = sceneOf([momentOf(kind, 30_000_000)]);
      expect(seenMarks(scene).map(({ sign: { drawn }, x }) => [drawn, x])).toEqual([[sign.drawn, 300]]);
      expect(hitAt(scene, 303, middle)).toMatchObject({
        row: 7,
        at: 30_000_000,
        text: `${text(sign.says)}: what it was`,
      });
      expect(hitAt(scene, 330, middle).row).toBeNull();
    });
  },
);

test('what nobody sees cannot be clicked: marks without a sign, and those that gave way', () => {
  expect(markOf('mark')).toBeNull();
  expect(hitAt(sceneOf([momentOf('mark', 30_000_000)]), 300, middle).row).toBeNull();
  const crowded = sceneOf([momentOf('promotion', 30_000_000, 1), momentOf('epoch', 30_200_000, 2)]);
  expect(seenMarks(crowded).map(({ moment: { row } }) => row)).toEqual([1]);
  expect(hitAt(crowded, 302, middle).row).toBe(1);
});

test('a sentinel that takes its word back has another sign than when it gave it', () => {
  const kindsOf = (event: string): ReadonlySet<string> =>
    new Set(run.moments.filter(({ label }) => label.startsWith(`${event} `)).map(({ kind }) => kind));
  expect(kindsOf(SENTINEL_EVENT.sdown)).toEqual(new Set(['sdown']));
  expect(kindsOf(SENTINEL_EVENT.noSdown)).toEqual(new Set(['answers']));
  expect(kindsOf(SENTINEL_EVENT.noOdown)).toEqual(new Set(['notDown']));
});
