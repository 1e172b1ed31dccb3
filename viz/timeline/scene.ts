/**
 * The input for drawing the timeline: the run, the layout, the visible time range and the selection. It is plain data
 * that the layers read.
 */
import type { Slice } from '../model/window/slice.ts';
import type { RecordView, RunView } from '../model/runStore.ts';
import type { Evidence } from '../model/story/evidence.ts';
import type { DrawingSurface, TimelineBox } from './drawing.ts';
import type { Layout } from './layout.ts';
import type { MessageFamily } from '../model/window/filter.ts';
import type { Palette } from '../ui/palette.ts';
import type { TimeMap } from './timeMap.ts';

/** The visible part of the timeline, as positions from 0 (the start of the run) to 1 (its end). */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

export interface TimelineScene extends DrawingSurface {
  readonly run: RunView;
  readonly layout: Layout;
  readonly map: TimeMap;
  readonly window: TimeWindow;
  readonly palette: Palette;
  /**
   * The messages and client operations last fetched from the worker. They may belong to a time range that was visible
   * earlier. The slice numbers its lanes in the order of `layout.nodeRows`.
   */
  readonly slice: Slice | null;
  readonly hiddenFamilies: ReadonlySet<MessageFamily>;
  /** The nodes that are highlighted by a lesson or by the selection. */
  readonly about: ReadonlySet<string>;
  /** The time from which a lesson hides the rest of the run, or null if nothing is hidden. */
  readonly coveredFrom: number | null;
  readonly selected: Pick<RecordView, 'row' | 'arrow'> | null;
  /**
   * The selected invariant violation, lost write or failed test. While it is set, only the nodes and messages involved
   * are drawn.
   */
  readonly evidence: Evidence | null;
}

/** Converts a time to pixels from the timeline's left edge. */
export const xOf = ({ map, window, width }: Pick<TimelineScene, 'map' | 'window' | 'width'>, at: number): number =>
  ((map.positionOf(at) - window.from) / (window.to - window.from)) * width;

/** Converts pixels from the timeline's left edge to a time. */
export const timeAt = ({ map, window, width }: Pick<TimelineScene, 'map' | 'window' | 'width'>, x: number): number =>
  map.at(window.from + (x / width) * (window.to - window.from));

/**
 * The timeline's level of detail. `roles` shows roles and outages, `decisions` adds elections, syncs and replies, and
 * `messages` adds arrows.
 */
export type TimelineDetail = 'roles' | 'decisions' | 'messages';

/** The longest visible time range at which each level of detail is used. */
export const DECISIONS_MICROS = 15_000_000;
const MESSAGES_MICROS = 2_000_000;

export const detailOf = (scene: Pick<TimelineScene, 'map' | 'window' | 'evidence'>): TimelineDetail => {
  const length = scene.map.at(scene.window.to) - scene.map.at(scene.window.from);
  if (scene.evidence !== null || length > DECISIONS_MICROS) return 'roles';
  return length > MESSAGES_MICROS ? 'decisions' : 'messages';
};

export const isKnown = ({ coveredFrom }: TimelineScene, at: number): boolean =>
  coveredFrom === null || at < coveredFrom;

/**
 * When a lesson hides the rest of a run, bars extend this many pixels past the cut-off, so that a state that has just
 * begun is visible.
 */
export const PRESENT_WIDTH = 26;

/** The visible part of a span of time, in whole pixels; null if there is none. */
export const extentOf = (
  scene: TimelineScene,
  from: number,
  to: number,
  widthMin = 1,
): Pick<TimelineBox, 'x' | 'width'> | null => {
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
