/**
 * Positions the labels outside the cards so that none overlaps another label or a shape, or leaves the board. Each
 * label has several candidate texts and positions, and takes the first that fits. If none fits, the label is hidden and
 * its text remains in a tooltip.
 */
import { set, setText } from '../ui/svg.ts';

export interface BoardBox {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A position for a label, relative to its node: `y` is the baseline. */
export interface LabelPosition {
  readonly x: number;
  readonly y: number;
  readonly anchor?: 'start' | 'end';
}

export interface BoardLabel {
  readonly element: SVGElement;
  /** The position of the labelled node on the board. */
  readonly origin: { readonly x: number; readonly y: number };
  /** The candidate texts, in order of preference. */
  readonly wordings: readonly string[];
  /** The candidate positions, in order of preference. */
  readonly spots: readonly LabelPosition[];
  /** Labels of a lower rank are placed first. */
  readonly rank: number;
  readonly isBold?: boolean;
}

const [ASCENT, DESCENT, MARGIN] = [11, 3, 2];
/** The maximum distance, in pixels, by which a label is shifted to keep it on the board. */
const SHIFT_MAX = 40;

const WIDTHS_MAX = 10_000;
const widths = new Map<string, number>();
let ruler: CanvasRenderingContext2D | null = null;

/** Returns the width of a text in pixels, in the board's font. */
export const widthOf = (words: string, isBold: boolean = false): number => {
  // All digits have the same width, so texts that differ only in digits share a cache entry.
  const shape = words.replaceAll(/\d/g, '0');
  const key = `${isBold} ${shape}`;
  let width = widths.get(key);
  if (width === undefined) {
    ruler ??= document.createElement('canvas').getContext('2d');
    if (ruler !== null) ruler.font = `${isBold ? 700 : 400} 13px system-ui, sans-serif`;
    width = ruler?.measureText(shape).width ?? shape.length * 9;
    if (widths.size >= WIDTHS_MAX) widths.clear();
    widths.set(key, width);
  }
  return width;
};

export const boxAround = ({ x, y }: BoardLabel['origin'], halfWidth: number, halfHeight: number): BoardBox => ({
  left: x - halfWidth,
  right: x + halfWidth,
  top: y - halfHeight,
  bottom: y + halfHeight,
});

/** Collects the diagram's text labels for one animation frame, and places them without overlaps. */
export class Labels {
  private readonly taken: BoardBox[] = [];
  private readonly wanted: BoardLabel[] = [];

  /** Reserves an area so that no label is placed over it. */
  reserve(box: BoardBox): void {
    this.taken.push(box);
  }

  add(label: BoardLabel): void {
    this.wanted.push(label);
  }

  place(width: number, height: number): void {
    for (const label of this.wanted.sort((one, other) => one.rank - other.rank)) this.fit(label, width, height);
  }

  private fit({ element, origin, wordings, spots, isBold }: BoardLabel, width: number, height: number): void {
    for (const words of wordings) {
      const wide = widthOf(words, isBold);
      for (const { x, y, anchor } of spots) {
        const wanted = origin.x + x - (anchor === 'start' ? 0 : anchor === 'end' ? wide : wide / 2);
        const left = Math.max(1, Math.min(width - 1 - wide, wanted));
        const top = origin.y + y - ASCENT;
        const box = { left: left - MARGIN, right: left + wide + MARGIN, top, bottom: top + ASCENT + DESCENT };
        const isInside = wide < width - 2 && box.top >= 0 && box.bottom <= height;
        if (!isInside || Math.abs(left - wanted) > SHIFT_MAX || this.taken.some((other) => overlap(box, other)))
          continue;
        this.taken.push(box);
        set(element, { x: left - origin.x + wide / 2, y });
        return setText(element, words);
      }
    }
    setText(element, '');
  }
}

export const overlap = (one: BoardBox, other: BoardBox): boolean =>
  one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
