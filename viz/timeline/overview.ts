/**
 * An overview strip of the whole run: faults, losses, failed operations, violations, and a draggable frame for the
 * visible range.
 */
import { OPERATION_RESULTS, STRIP_COLUMNS } from '../model/operations.ts';
import type { RunView } from '../model/runStore.ts';
import { readPalette } from '../ui/palette.ts';
import { type TimeWindow, xOf } from './scene.ts';
import { type TimeMap, realTime } from './timeMap.ts';
import { listenForScrubbing } from './gestures.ts';

const HEIGHT = 20;
const WHOLE: TimeWindow = { from: 0, to: 1 };

export class Overview {
  private readonly canvas: HTMLCanvasElement;
  private readonly frame: HTMLElement;
  private readonly root: HTMLElement;
  private run: RunView | null = null;
  /** The last measured width. Reading it from the DOM while panning would force a layout. */
  private width = 1;
  private map: TimeMap = realTime(1);

  /** `onSeek` receives the time that the user clicks or drags to, in virtual microseconds. */
  constructor(root: HTMLElement, onSeek: (at: number) => void) {
    this.root = root;
    this.canvas = document.createElement('canvas');
    this.canvas.style.height = `${HEIGHT}px`;
    this.frame = document.createElement('div');
    this.frame.className = 'window';
    root.replaceChildren(this.canvas, this.frame);
    listenForScrubbing(root, (share) => onSeek(this.map.at(share)));
    new ResizeObserver(() => {
      this.width = root.clientWidth;
      this.draw();
    }).observe(root);
  }

  show(run: RunView): void {
    this.run = run;
    this.width = this.root.clientWidth;
    this.map = realTime(run.endAt);
    this.draw();
  }

  /** Moves the frame to the timeline's visible range, given in virtual microseconds. */
  frameAt(from: number, to: number): void {
    // Use percentages, since the strip may still be hidden or may be resized.
    const left = Math.max(0, this.map.positionOf(from)) * 100;
    const right = Math.min(1, this.map.positionOf(to)) * 100;
    this.frame.style.left = `${left}%`;
    this.frame.style.width = `max(3px, ${right - left}%)`;
  }

  draw(): void {
    const { run, canvas, root } = this;
    const context = canvas.getContext('2d');
    if (run === null || context === null) return;
    const { width } = this;
    const palette = readPalette(root);
    canvas.width = width * devicePixelRatio;
    canvas.height = HEIGHT * devicePixelRatio;
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    context.clearRect(0, 0, width, HEIGHT);
    const x = (at: number): number => xOf({ map: this.map, window: WHOLE, width }, at);
    context.fillStyle = palette.fault;
    context.globalAlpha = 0.35;
    for (const { from, to, isAction } of run.faults) {
      if (!isAction) context.fillRect(x(from), 0, Math.max(2, x(to) - x(from)), HEIGHT);
    }
    context.globalAlpha = 1;
    run.operations.strip.forEach((gravest, column) => {
      const fate = OPERATION_RESULTS[gravest - 1];
      if (fate === undefined || fate === 'acknowledged') return;
      context.fillStyle = palette.fates[fate];
      context.fillRect(
        x(((column + 0.5) * (run.endAt + 1)) / STRIP_COLUMNS),
        fate === 'lost' ? HEIGHT / 2 : HEIGHT * 0.75,
        1.5,
        HEIGHT / 2,
      );
    });
    for (const { at, kind } of run.moments) {
      if (kind !== 'promotion' && kind !== 'violation' && kind !== 'switch') continue;
      context.fillStyle = kind === 'violation' ? palette.bad : palette.accent;
      context.fillRect(x(at) - 1, 0, 2, kind === 'violation' ? HEIGHT : HEIGHT / 3);
    }
  }
}
