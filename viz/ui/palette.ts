/**
 * The timeline's colours and patterns. Each state has both, so that colour alone is never needed. The style sheet
 * defines light and dark colours, and this module reads them for the canvas.
 */
import type { LaneState } from '../model/lanes.ts';
import { OPERATION_RESULTS, type OperationResult } from '../model/operations.ts';
import { MESSAGE_FAMILIES, type MessageFamily } from '../model/window/filter.ts';

export type FillPattern = 'solid' | 'stripes' | 'dots' | 'bars' | 'crosses' | 'line' | 'none';

export interface Palette {
  readonly ground: string;
  readonly raised: string;
  /** The text colour on a blue, green or red bar. `onWarning` is the text colour on an amber bar. */
  readonly onStrong: string;
  readonly onWarning: string;
  readonly text: string;
  readonly quiet: string;
  readonly line: string;
  readonly bad: string;
  readonly fault: string;
  readonly accent: string;
  readonly states: Readonly<Record<LaneState, string>>;
  readonly families: Readonly<Record<MessageFamily, string>>;
  readonly fates: Readonly<Record<OperationResult, string>>;
  /** The colours that identify each primary in the rows that show which primary a node sees. */
  readonly owners: readonly string[];
  /** The cache of canvas patterns made from these colours: see `patternFill`. */
  readonly fills: Map<string, string | CanvasPattern>;
  /** The cache of glyphs drawn in these colours: see `paint.ts`. */
  readonly stamps: Map<string, OffscreenCanvas>;
}

const STATES: readonly LaneState[] = [
  'dead',
  'starting',
  'primary',
  'replica',
  'waiting',
  'syncing',
  'candidate',
  'paused',
  'sentinel',
  'leader',
  'tilt',
  'proxy',
  'idle',
  'served',
  'outage',
];
/** The numbers of the `--owner-N` colours used for primaries. Red and amber are skipped, since they signal problems. */
const OWNERS = [1, 3, 4, 8, 6] as const;

export const readPalette = (element: Element): Palette => {
  // A CSS variable may hold `light-dark(…)`, which a canvas rejects, so resolve each colour through an element.
  const probe = element.appendChild(document.createElement('span'));
  const colour = (name: string): string => {
    probe.style.color = `var(--${name})`;
    return getComputedStyle(probe).color;
  };
  const table = <Name extends string>(names: readonly Name[], prefix: string): Record<Name, string> =>
    Object.fromEntries(names.map((name) => [name, colour(`${prefix}-${name}`)])) as Record<Name, string>;
  const palette: Palette = {
    ground: colour('panel'),
    raised: colour('raised'),
    onStrong: colour('on-strong'),
    onWarning: colour('on-warning'),
    text: colour('text'),
    quiet: colour('quiet'),
    line: colour('line'),
    bad: colour('bad'),
    fault: colour('fault'),
    accent: colour('accent'),
    states: table(STATES, 'state'),
    families: table(MESSAGE_FAMILIES, 'message'),
    fates: table(OPERATION_RESULTS, 'fate'),
    owners: OWNERS.map((number) => colour(`owner-${number}`)),
    fills: new Map(),
    stamps: new Map(),
  };
  probe.remove();
  return palette;
};

export const PATTERN_TILE = 6;

const PATTERN_PATHS: Partial<Record<FillPattern, string>> = {
  stripes: 'M-1 7L7 -1',
  bars: 'M3 0V6',
  crosses: 'M0 0L6 6M6 0L0 6',
  dots: 'M2 2.5h2M2 3.5h2',
};

/** The lines of one tile, as SVG path data; null for a plain fill. */
export const patternPath = (pattern: FillPattern = 'solid'): string | null => PATTERN_PATHS[pattern] ?? null;

/** Returns the canvas fill for a pattern and colour. Each pair is created once and cached in the palette. */
export const patternFill = (
  context: CanvasRenderingContext2D,
  { fills }: Pick<Palette, 'fills'>,
  pattern: FillPattern,
  colour: string,
): string | CanvasPattern => {
  const path = patternPath(pattern);
  if (path === null) return colour;
  const key = `${pattern} ${colour}`;
  const fill = fills.get(key) ?? newPattern(context, path, colour);
  fills.set(key, fill);
  return fill;
};

const newPattern = (context: CanvasRenderingContext2D, path: string, colour: string): string | CanvasPattern => {
  const tile = new OffscreenCanvas(PATTERN_TILE, PATTERN_TILE);
  const pen = tile.getContext('2d');
  if (pen === null) return colour;
  pen.strokeStyle = colour;
  pen.fillStyle = colour;
  pen.globalAlpha = 0.35;
  pen.fillRect(0, 0, PATTERN_TILE, PATTERN_TILE);
  pen.globalAlpha = 1;
  pen.stroke(new Path2D(path));
  return context.createPattern(tile, 'repeat') ?? colour;
};
