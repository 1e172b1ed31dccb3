/** Exports the visible timeline, with lane names and time axis, as an SVG file with editable shapes and text. */
import type { Bar, Shape, TimelineLabel } from '../timeline/drawing.ts';
import { middleOf } from '../timeline/layout.ts';
import { pictureOf } from '../timeline/picture.ts';
import type { TimelineScene } from '../timeline/scene.ts';
import { PATTERN_TILE, type Palette, patternPath } from '../ui/palette.ts';

const NAMES_WIDTH = 176;
const AXIS_HEIGHT = 26;
/** The distance from the middle of a line of text to its baseline. */
const BASELINE = 4.5;

type Attributes = Readonly<Record<string, string | number>>;

const escaped = (text: string): string =>
  text
    .replace(/[&<>"]/g, (character) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[character] ?? '&quot;')
    // XML cannot represent these control characters.
    .replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '�');

const tag = (name: string, attributes: Attributes, content: string | null = null): string => {
  const said = Object.entries(attributes)
    .map(
      ([key, value]) =>
        ` ${key}="${typeof value === 'number' ? String(Math.round(value * 100) / 100) : escaped(value)}"`,
    )
    .join('');
  return content === null ? `<${name}${said}/>` : `<${name}${said}>${content}</${name}>`;
};

const label = (x: number, y: number, text: string, attributes: Attributes): string =>
  tag('text', { x, y, ...attributes }, escaped(text));

export const sceneSvg = (scene: TimelineScene, title: string): string => {
  const { width, height, palette, layout } = scene;
  const { shapes, labels, ticks } = pictureOf(scene);
  const [wide, high] = [NAMES_WIDTH + width, height + AXIS_HEIGHT];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${wide}" height="${high}" viewBox="0 0 ${wide} ${high}" font-family="system-ui, sans-serif" font-size="13" font-weight="600">`,
    tag('title', {}, escaped(title)),
    tag('defs', {}, [...new Set(shapes.map((shape) => ('pattern' in shape ? patternSvg(shape) : '')))].join('')),
    tag('rect', { width: wide, height: high, fill: palette.ground }),
    ...layout.rows.map((row) =>
      label(8, AXIS_HEIGHT + middleOf(row) + BASELINE, row.name, {
        fill: row.kind === 'heading' ? palette.quiet : palette.text,
      }),
    ),
    ...ticks.map(({ left, text }) =>
      label(NAMES_WIDTH + left, AXIS_HEIGHT / 2 + BASELINE, text, { fill: palette.quiet }),
    ),
    `<svg x="${NAMES_WIDTH}" y="${AXIS_HEIGHT}" width="${width}" height="${height}">`,
    ...shapes.map((shape) => shapeSvg(shape, palette)),
    ...labels.map(labelSvg),
    '</svg>',
    '</svg>\n',
  ].join('\n');
};

const patternId = ({ pattern, colour }: Bar): string => `${pattern}-${colour.replace(/\W+/g, '-')}`;

const patternSvg = (bar: Bar): string => {
  const [d, tile] = [patternPath(bar.pattern), { width: PATTERN_TILE, height: PATTERN_TILE }];
  if (d === null) return '';
  const content = tag('rect', { ...tile, fill: bar.colour, opacity: 0.35 }) + tag('path', { d, stroke: bar.colour });
  return tag('pattern', { id: patternId(bar), ...tile, patternUnits: 'userSpaceOnUse' }, content);
};

const shapeSvg = (shape: Shape, { ground }: Palette): string => {
  const { colour } = shape;
  if ('glyph' in shape) {
    const outline = { stroke: ground, 'stroke-width': 3, 'paint-order': 'stroke' };
    return label(shape.x, shape.y + BASELINE, shape.glyph, { 'text-anchor': 'middle', fill: colour, ...outline });
  }
  const { width, opacity = 1 } = shape;
  if ('path' in shape) {
    const stroke = { stroke: colour, 'stroke-width': width, 'stroke-dasharray': shape.dashes?.join(' ') ?? 'none' };
    return tag('path', { d: shape.path, fill: 'none', opacity, ...stroke });
  }
  const fill = patternPath(shape.pattern) === null ? colour : `url(#${patternId(shape)})`;
  return tag('rect', { x: shape.x, y: shape.y, width, height: shape.height, fill, opacity });
};

const labelSvg = ({ x, y, width, height, text, colour, ground = 'none', kind }: TimelineLabel): string =>
  tag('rect', { x, y, width, height, rx: kind === 'badge' ? height / 2 : 3, fill: ground }) +
  label(x + width / 2, y + height / 2 + BASELINE, text, { 'text-anchor': 'middle', fill: colour });
