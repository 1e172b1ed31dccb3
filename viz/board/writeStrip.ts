/**
 * The strip on a data node's card: its writes from left to right, in the colour of the primary that executed them. A line
 * under it marks the writes that are on disk. Writes that the newest primary lacks are striped, after a tick.
 */
import type { NodeWrites } from '../model/mechanism/nodeWrites.ts';
import { language, text } from '../texts/text.ts';
import { set, svg } from '../ui/svg.ts';

const BAR = 8;
/** The maximum number of writes that are drawn as separate cells. */
const CELLS_MAX = 12;
const CELLS_MIN = 4;
const COLOURS = 6;
/**
 * The minimum width, in pixels, of the part of a node's write bar that the newest primary lacks, so that a few such
 * writes stay visible among thousands.
 */
const DIVERGED_WIDTH_MIN = 4;
/** The number of writes that a replica may lack without a warning, since they may be in flight. */
const IN_FLIGHT_MAX = 5;

/** The number formatter. It is created once, because each node's write count is formatted in every animation frame. */
const { format: number } = new Intl.NumberFormat(language);

export const termClass = (term: number): string => `term-${term % COLOURS}`;

export const newStrip = (): SVGGElement =>
  svg(
    'g',
    { class: 'holding' },
    svg('rect', { class: 'track', height: BAR, rx: 1.5 }),
    ...Array.from({ length: COLOURS }, (_, term) => svg('path', { class: termClass(term) })),
    ...['cells', 'diverged', 'divergence', 'disk'].map((name) => svg('path', { class: name })),
  );

export const updateStrip = (strip: SVGElement, holding: NodeWrites, width: number, top: number): void => {
  const { parts, count, onDisk, diverged, scale } = holding;
  const part = (name: string): Element => strip.querySelector(`.${name}`) as Element;
  const xOf = (writes: number): number => Math.round((10 * width * writes) / Math.max(CELLS_MIN, scale)) / 10;
  const bar = (from: number, to: number): string => `M${from} 0H${to}V${BAR}H${from}Z`;
  set(strip, { transform: `translate(${(-width / 2).toFixed(1)},${top.toFixed(1)})` });
  set(part('track'), { width });
  for (let colour = 0; colour < COLOURS; colour++) {
    const own = parts.filter(({ term }) => term % COLOURS === colour);
    set(part(termClass(colour)), { d: own.map(({ from, to }) => bar(xOf(from), xOf(to))).join('') });
  }
  const cells = Array.from({ length: scale <= CELLS_MAX ? count : 0 }, (_, cell) => `M${xOf(cell + 1)} 0V${BAR}`);
  set(part('cells'), { d: cells.join('') });
  const fork = Math.max(0, Math.min(xOf(count - diverged), xOf(count) - DIVERGED_WIDTH_MIN));
  set(part('diverged'), { d: diverged === 0 ? '' : `M${fork} ${BAR / 2}H${xOf(count)}` });
  set(part('divergence'), { d: diverged === 0 ? '' : `M${fork} -3V${BAR + 1}` });
  set(part('disk'), { d: onDisk === 0 ? '' : `M0 ${BAR + 3.5}H${xOf(onDisk)}` });
};

/** Returns the alternative texts for a node's write count, longest first. */
export const countWordings = (holding: NodeWrites, isDead: boolean): readonly string[] => {
  const { count, onDisk, isEmpty, isPartlyUnknown, scale } = holding;
  // The count is a lower bound, since writes that were not fsynced may have reached the disk too.
  if (isDead) return onDisk === 0 ? [] : [text('strip.onDisk', { count: `≥${number(onDisk)}` })];
  if (scale === 0 || isEmpty) return [];
  const counted = `${isPartlyUnknown ? '≥' : ''}${number(count)}`;
  return [text(count === 1 ? 'strip.write' : 'strip.writes', { count: counted }), counted];
};

/** Returns a warning if a running node is empty, diverged or behind. */
export const warningWordings = ({ diverged, behind, isEmpty, scale }: NodeWrites): readonly string[] => {
  if (isEmpty) return [text('strip.empty')];
  if (diverged > 0) return [text('strip.diverged', { count: number(diverged) })];
  return behind > (scale <= CELLS_MAX ? 0 : IN_FLIGHT_MAX) ? [text('strip.behind', { count: number(behind) })] : [];
};

/** Returns the content of a write strip as text, for the tooltip and for screen readers. */
export const stripText = (holding: NodeWrites, isDead: boolean): string => {
  const { onDisk, diverged, newest, isEmpty, scale } = holding;
  return [
    ...countWordings(holding, isDead).slice(0, 1),
    ...(isDead ? [] : warningWordings(holding)),
    ...(diverged > 0 && newest !== null ? [text('strip.notOn', { primary: newest })] : []),
    ...(isDead || isEmpty || scale === 0 ? [] : [text('strip.onDisk', { count: number(onDisk) })]),
  ].join(', ');
};
