/** Renders shapes on a canvas. */
import { type Palette, patternFill } from '../ui/palette.ts';
import type { Glyph, Shape } from './drawing.ts';
import type { TimelineScene } from './scene.ts';

/** The side of the square that holds a glyph and its outline, in CSS pixels. */
const STAMP_SIDE = 24;

export const paint = (
  canvas: HTMLCanvasElement,
  { width, height, palette }: TimelineScene,
  shapes: readonly Shape[],
): void => {
  const context = canvas.getContext('2d', { alpha: false });
  if (context === null) return;
  const ratio = devicePixelRatio;
  const [wide, high] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (canvas.width !== wide || canvas.height !== high) [canvas.width, canvas.height] = [wide, high];
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  for (const shape of [{ x: 0, y: 0, width, height, colour: palette.ground } as Shape, ...shapes]) {
    context.globalAlpha = 'opacity' in shape ? (shape.opacity ?? 1) : 1;
    if ('glyph' in shape)
      context.drawImage(
        stampOf(palette, shape),
        shape.x - STAMP_SIDE / 2,
        shape.y - STAMP_SIDE / 2,
        STAMP_SIDE,
        STAMP_SIDE,
      );
    else if ('path' in shape) {
      context.strokeStyle = shape.colour;
      context.lineWidth = shape.width;
      context.setLineDash(shape.dashes ?? []);
      context.stroke(new Path2D(shape.path));
    } else {
      context.fillStyle = patternFill(context, palette, shape.pattern ?? 'solid', shape.colour);
      context.fillRect(shape.x, shape.y, shape.width, shape.height);
    }
  }
};

/**
 * Returns a cached image of a glyph. Outlining text is the most expensive part of a marker, so each glyph is drawn only
 * once.
 */
const stampOf = ({ stamps, ground }: Palette, { glyph, colour }: Glyph): OffscreenCanvas => {
  const ratio = devicePixelRatio;
  const key = `${glyph} ${colour} ${ratio}`;
  const known = stamps.get(key);
  if (known !== undefined) return known;
  const stamp = new OffscreenCanvas(Math.ceil(STAMP_SIDE * ratio), Math.ceil(STAMP_SIDE * ratio));
  stamps.set(key, stamp);
  const pen = stamp.getContext('2d');
  if (pen === null) return stamp;
  pen.scale(ratio, ratio);
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  pen.font = '700 14px system-ui, sans-serif';
  pen.lineWidth = 3;
  pen.strokeStyle = ground;
  pen.strokeText(glyph, STAMP_SIDE / 2, STAMP_SIDE / 2);
  pen.fillStyle = colour;
  pen.fillText(glyph, STAMP_SIDE / 2, STAMP_SIDE / 2);
  return stamp;
};
