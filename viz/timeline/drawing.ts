/**
 * The timeline's picture as plain data: shapes, labels that never overlap, and pointer targets. The web UI and the
 * image exports render the same drawing.
 */
import type { FillPattern } from '../ui/palette.ts';
import type { Hit } from './hit.ts';

export interface TimelineBox {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Bar extends TimelineBox {
  readonly colour: string;
  readonly pattern?: FillPattern;
  readonly opacity?: number;
}

export interface Stroke {
  /** SVG path data. */
  readonly path: string;
  readonly colour: string;
  readonly width: number;
  readonly dashes?: readonly number[];
  readonly opacity?: number;
}

/** A single character, centred on its position. */
export interface Glyph {
  readonly glyph: string;
  readonly colour: string;
  readonly x: number;
  readonly y: number;
}

export type Shape = Bar | Stroke | Glyph;

export interface LabelLook {
  readonly colour: string;
  readonly ground?: string;
  /** The label's CSS class. */
  readonly kind?: 'message' | 'badge' | 'violation';
}

export interface TimelineLabel extends TimelineBox, LabelLook {
  readonly text: string;
}

/**
 * An area that reacts to the pointer. It is a box or, if `isLine` is set, the line from (x, y) to (x + width, y +
 * height). A line's height may be negative.
 */
export interface Target extends TimelineBox {
  readonly isLine?: true;
  /** Describes what was hit. `at` is the time under the pointer. */
  readonly hit: (at: number) => Partial<Hit>;
}

/** The left edge and the vertical middle of a label. */
export type LabelAnchor = readonly [x: number, y: number];

export const LABEL_FONT = '600 13px system-ui, sans-serif';
export const LABEL_HEIGHT = 18;
const LABEL_PADDING = 4;
const LABELS_MAX = 160;

interface LabelRequest {
  readonly wordings: readonly string[];
  readonly look: LabelLook;
  readonly spots: (width: number) => readonly LabelAnchor[];
}

export interface DrawingSurface {
  readonly width: number;
  readonly height: number;
  /** The width of a text in `LABEL_FONT`. */
  readonly measure: (text: string) => number;
}

const overlaps = (one: TimelineBox, other: TimelineBox): boolean =>
  one.y < other.y + other.height &&
  other.y < one.y + one.height &&
  one.x < other.x + other.width &&
  other.x < one.x + one.width;

export class Drawing {
  readonly shapes: Shape[] = [];
  readonly targets: Target[] = [];
  /** Areas that no label may cover, except badges. */
  readonly reserved: TimelineBox[] = [];
  private readonly labelRequests: LabelRequest[] = [];

  /**
   * Requests a label. `wordings` are alternative texts, and the first that fits at a free position from `spots` is
   * used. If labels compete for space, the one requested later wins.
   */
  label(wordings: LabelRequest['wordings'], look: LabelLook, spots: LabelRequest['spots']): void {
    this.labelRequests.push({ wordings, look, spots });
  }

  placeLabels(paper: DrawingSurface): readonly TimelineLabel[] {
    const labels: TimelineLabel[] = [];
    for (const wish of this.labelRequests.toReversed()) {
      const label = this.place(wish, paper, labels);
      if (label !== null && labels.push(label) === LABELS_MAX) break;
    }
    return labels;
  }

  private place(
    { wordings, look, spots }: LabelRequest,
    paper: DrawingSurface,
    placed: readonly TimelineBox[],
  ): TimelineLabel | null {
    for (const text of wordings) {
      const width = Math.max(LABEL_HEIGHT, Math.ceil(paper.measure(text)) + 2 * LABEL_PADDING);
      for (const [x, middle] of spots(width)) {
        const box = { x: Math.round(x), y: Math.round(middle - LABEL_HEIGHT / 2), width, height: LABEL_HEIGHT };
        if (box.x < 0 || box.y < 0 || box.x + width > paper.width || box.y + box.height > paper.height) continue;
        const collides = (other: TimelineBox): boolean => overlaps(box, other);
        if (!placed.some(collides) && (look.kind === 'badge' || !this.reserved.some(collides)))
          return { ...box, ...look, text };
      }
    }
    return null;
  }
}

const SPOTS_ALONG_MAX = 12;

/** Returns candidate label positions inside a bar, from left to right. */
export const along =
  ({ x, y, width: room, height }: TimelineBox): LabelRequest['spots'] =>
  (width) => {
    const spots: LabelAnchor[] = [];
    const step = Math.max(12, room / SPOTS_ALONG_MAX);
    for (let left = 2; left + width <= room; left += spots.length === 1 ? 10 : step)
      spots.push([x + left, y + height / 2]);
    return spots;
  };
