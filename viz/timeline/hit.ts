/** What lies under the pointer. */
import type { Arrow } from '../model/window/slice.ts';
import type { Target } from './drawing.ts';
import { type Scene, timeAt } from './scene.ts';

export interface Hit {
  /** Row of the record; null: only a lane and a time. */
  readonly row: number | null;
  readonly lane: string | null;
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** What a hint says. */
  readonly text: string;
  /** Set for a message. */
  readonly arrow?: Arrow | null;
}

const LINE_REACH = 4;

/** Of several targets, the one that is drawn last wins. */
export const hitAt = (scene: Scene, targets: readonly Target[], x: number, y: number): Hit => {
  const at = Math.min(timeAt(scene, x), (scene.coveredFrom ?? Infinity) - 1);
  const row = scene.layout.rows.find(({ top, height }) => y >= top && y < top + height);
  const target = targets.findLast((one) => contains(one, x - one.x, y - one.y));
  return { row: null, lane: row?.nodes[0] ?? null, at, text: '', ...target?.hit(at) };
};

const contains = ({ width, height, isLine }: Target, x: number, y: number): boolean => {
  if (isLine !== true) return x >= 0 && x <= width && y >= 0 && y <= height;
  const share = Math.min(1, Math.max(0, (x * width + y * height) / (width * width + height * height || 1)));
  return Math.hypot(x - share * width, y - share * height) <= LINE_REACH;
};
