/**
 * Tests the table of legend symbols: each has a distinct look and a name in both languages, and can be clicked where it
 * is drawn.
 */
import { describe, expect, test } from 'vitest';
import { SENTINEL_EVENT } from '../../../../engine/protocol/sentinelNames.ts';
import type { Moment, MomentKind } from '../../../../viz/model/moments.ts';
import { TABLES, text } from '../../../../viz/texts/text.ts';
import { hitAt } from '../../../../viz/timeline/hit.ts';
import { pictureOf } from '../../../../viz/timeline/picture.ts';
import type { TimelineScene } from '../../../../viz/timeline/scene.ts';
import { SYMBOLS, markOf } from '../../../../viz/ui/symbols.ts';
import { runOf, sceneOf } from '../timeline/scenes.ts';

const run = runOf('sentinel/primary-killed');
const sceneWith = (moments: readonly Moment[]): TimelineScene => ({
  ...sceneOf({ ...run, moments }, 29.7, 30.7),
  slice: null,
});
const { layout } = sceneWith([]);
const glyphsOf = (scene: TimelineScene) =>
  pictureOf(scene).shapes.flatMap((shape) => ('glyph' in shape ? [[shape.glyph, shape.x]] : []));
const hit = (scene: TimelineScene, x: number, y: number) => hitAt(scene, pictureOf(scene).targets, x, y);
const momentOf = (kind: MomentKind, at: number, row = 7): Moment => ({
  row,
  at,
  node: 'redis-main',
  kind,
  label: 'what it was',
});
const lane = layout.nodeRows.get('redis-main');
const middle = (lane?.top ?? 0) + (lane?.height ?? 0) / 2;

test('no two legend symbols in a group share a label, and no two markers look the same', () => {
  for (const group of new Set(SYMBOLS.map((sign) => sign.group))) {
    const signs = SYMBOLS.filter((sign) => sign.group === group);
    for (const table of Object.values(TABLES))
      expect(new Set(signs.map(({ says }) => table[says])).size, group).toBe(signs.length);
    if (group === 'marks' || group === 'stage' || group === 'dots')
      expect(new Set(signs.map(({ drawn }) => drawn)).size, group).toBe(signs.length);
  }
});

describe.each(SYMBOLS.filter(({ group }) => group === 'marks').map((sign) => [sign.name as MomentKind, sign] as const))(
  'the timeline marker %s',
  (kind, sign) => {
    test('a timeline marker is drawn with its glyph, has a tooltip, and links to its trace record', () => {
      const scene = sceneWith([momentOf(kind, 30_000_000)]);
      expect(glyphsOf(scene)).toEqual([[sign.drawn, 300]]);
      expect(hit(scene, 303, middle)).toMatchObject({
        row: 7,
        at: 30_000_000,
        text: `${text(sign.says)}: what it was`,
      });
      expect(hit(scene, 330, middle).row).toBeNull();
    });
  },
);

test('a marker cannot be clicked if it has no glyph or is hidden by a neighbour', () => {
  expect(markOf('mark')).toBeNull();
  expect(hit(sceneWith([momentOf('mark', 30_000_000)]), 300, middle).row).toBeNull();
  const crowded = sceneWith([momentOf('promotion', 30_000_000, 1), momentOf('epoch', 30_002_000, 2)]);
  expect(glyphsOf(crowded)).toEqual([['▲', 300]]);
  expect(hit(crowded, 302, middle).row).toBe(1);
});

test('-sdown and -odown events get different markers from +sdown', () => {
  const kindsOf = (event: string): ReadonlySet<string> =>
    new Set(run.moments.filter(({ label }) => label.startsWith(`${event} `)).map(({ kind }) => kind));
  expect(kindsOf(SENTINEL_EVENT.sdown)).toEqual(new Set(['sdown']));
  expect(kindsOf(SENTINEL_EVENT.noSdown)).toEqual(new Set(['answers']));
  expect(kindsOf(SENTINEL_EVENT.noOdown)).toEqual(new Set(['notDown']));
});
