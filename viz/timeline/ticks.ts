/**
 * The ticks of the time axis: round times or, while the timeline is zoomed to a failure, the times of that failure's
 * events.
 */
import { ticks } from 'd3';
import { secondsText } from '../ui/evidenceWords.ts';
import { type TimelineScene, timeAt, xOf } from './scene.ts';

export interface Tick {
  readonly x: number;
  readonly text: string;
  /** The left edge of the tick's label, clamped to stay inside the timeline. */
  readonly left: number;
  readonly width: number;
}

const TICK_DISTANCE = 120;
const TEXT_GAP = 6;

/** Returns the fewest decimal places of a second that distinguish these ascending times. */
const digitsFor = (times: readonly number[]): number => {
  const gap = Math.min(...times.slice(1).map((at, index) => at - (times[index] as number)));
  return Math.min(6, Math.max(0, 6 - Math.floor(Math.log10(gap) + 1e-6)));
};

export const ticksOf = (scene: TimelineScene): readonly Tick[] => {
  const { evidence, map, run } = scene;
  const [from, to] = [Math.max(0, timeAt(scene, 0)), timeAt(scene, scene.width)];
  const fitted =
    evidence !== null && map.mode === 'evidence'
      ? [...new Set(evidence.items.map(({ at }) => at))].filter((at) => at >= from && at <= to)
      : [];
  const times =
    fitted.length > 0 ? fitted : ticks(from, Math.min(to, run.endAt), Math.max(2, scene.width / TICK_DISTANCE));
  const digits =
    fitted.length > 0
      ? Math.min(4, Math.max(3, digitsFor(times)))
      : digitsFor(times.length > 1 ? times : [0, (to - from) / 10]);
  const found: Tick[] = [];
  // Place the ticks from right to left, so that the failure, which is the last item of evidence, keeps its label.
  for (const at of times.toReversed()) {
    const [x, text] = [Math.round(xOf(scene, at)), secondsText(at, digits)];
    const width = Math.ceil(scene.measure(text));
    const left = Math.max(0, Math.min(scene.width - width, Math.round(x - width / 2)));
    if (text !== found[0]?.text && left + width + TEXT_GAP <= (found[0]?.left ?? Infinity))
      found.unshift({ x, text, left, width });
  }
  return found;
};
