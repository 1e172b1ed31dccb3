/**
 * What the picture is drawn from: the run, the layout, the window of time, and what is chosen. Plain data; layers read
 * it.
 */
import type { Slice } from '../model/window/slice.ts';
import type { RecordView, RunView } from '../model/runStore.ts';
import type { Evidence } from '../model/story/evidence.ts';
import type { Box, Paper } from './drawing.ts';
import type { Layout } from './layout.ts';
import type { MessageFamily, Palette } from '../ui/palette.ts';
import type { TimeMap } from './timeMap.ts';

/** Part of the run that is seen: places of the time map. */
export interface Window {
  readonly from: number;
  readonly to: number;
}

export interface Scene extends Paper {
  readonly run: RunView;
  readonly layout: Layout;
  readonly map: TimeMap;
  readonly window: Window;
  readonly palette: Palette;
  /** The newest slice that came; it may be of an earlier window. Its lanes are those of `layout.nodeRows`. */
  readonly slice: Slice | null;
  readonly hiddenFamilies: ReadonlySet<MessageFamily>;
  /** The nodes that a lesson or a selection speaks of. */
  readonly about: ReadonlySet<string>;
  /** What lies behind this time is not shown at all; null: nothing is covered. */
  readonly coveredFrom: number | null;
  readonly selected: Pick<RecordView, 'row' | 'arrow'> | null;
  /** While this is set, only its lanes and messages are drawn. */
  readonly evidence: Evidence | null;
}

/** Pixels from the left edge for a time. */
export const xOf = ({ map, window, width }: Pick<Scene, 'map' | 'window' | 'width'>, at: number): number =>
  ((map.place(at) - window.from) / (window.to - window.from)) * width;

/** The time at a pixel. */
export const timeAt = ({ map, window, width }: Pick<Scene, 'map' | 'window' | 'width'>, x: number): number =>
  map.at(window.from + (x / width) * (window.to - window.from));

/** `roles` and outages are always drawn, `decisions` adds elections, syncs and single replies, and `messages` arrows. */
export type Detail = 'roles' | 'decisions' | 'messages';

/** The longest time in view for each level of detail. */
export const DECISIONS_MICROS = 15_000_000;
const MESSAGES_MICROS = 2_000_000;

export const detailOf = (scene: Pick<Scene, 'map' | 'window' | 'evidence'>): Detail => {
  const length = scene.map.at(scene.window.to) - scene.map.at(scene.window.from);
  if (scene.evidence !== null || length > DECISIONS_MICROS) return 'roles';
  return length > MESSAGES_MICROS ? 'decisions' : 'messages';
};

export const isKnown = ({ coveredFrom }: Scene, at: number): boolean => coveredFrom === null || at < coveredFrom;

/** The width of what has only just begun where a cover begins. */
export const PRESENT_WIDTH = 26;

/** The visible part of a span of time, in whole pixels; null if there is none. */
export const extentOf = (scene: Scene, from: number, to: number, widthMin = 1): Pick<Box, 'x' | 'width'> | null => {
  const { coveredFrom, run } = scene;
  const left = xOf(scene, from);
  const right =
    coveredFrom !== null && to >= coveredFrom
      ? xOf(scene, coveredFrom) + PRESENT_WIDTH
      : xOf(scene, Math.min(to, run.endAt));
  if (!isKnown(scene, from) || from > run.endAt || right < 0 || left > scene.width) return null;
  const x = Math.round(Math.max(0, left));
  return { x, width: Math.max(widthMin, Math.round(Math.min(scene.width, right)) - x) };
};
