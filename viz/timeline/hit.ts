/** Hit testing: finds the timeline item under the pointer. */
import type { Arrow } from '../model/window/slice.ts';
import type { Target } from './drawing.ts';
import { type TimelineScene, timeAt } from './scene.ts';

export interface Hit {
  /** The trace row under the pointer, or null if only a lane and a time were hit. */
  readonly row: number | null;
  readonly lane: string | null;
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** The tooltip text. */
  readonly text: string;
  /** The message's arrow, if a message was hit. */
  readonly arrow?: Arrow | null;
}

const LINE_REACH = 4;

/** Returns the item at a point of the timeline. If targets overlap, the last one drawn wins. */
export const hitAt = (scene: TimelineScene, targets: readonly Target[], x: number, y: number): Hit => {
  const at = Math.min(timeAt(scene, x), (scene.coveredFrom ?? Infinity) - 1);
  const row = scene.layout.rows.find(({ top, height }) => y >= top && y < top + height);
  const target = targets.findLast((candidate) => contains(candidate, x - candidate.x, y - candidate.y));
  return { row: null, lane: row?.nodes[0] ?? null, at, text: '', ...target?.hit(at) };
};

const contains = ({ width, height, isLine }: Target, x: number, y: number): boolean => {
  if (isLine !== true) return x >= 0 && x <= width && y >= 0 && y <= height;
  const share = Math.min(1, Math.max(0, (x * width + y * height) / (width * width + height * height || 1)));
  return Math.hypot(x - share * width, y - share * height) <= LINE_REACH;
};
