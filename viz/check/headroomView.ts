/** Charts the largest dataset that a deployment sustains at each write rate, and marks its declared size and rate. */
import type { Headroom } from '../../scenarios/check/headroom.ts';
import { amountText, rateText } from '../../sim/base/text/formatValues.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { svg } from '../ui/svg.ts';

const [WIDTH, HEIGHT] = [560, 320];
const PLOT = { left: 70, right: WIDTH - 30, top: 12, bottom: HEIGHT - 46 } as const;

/** A logarithmic scale from `values` to the pixels `from` and `to`. */
const scaleOf = (values: readonly number[], from: number, to: number): ((value: number) => number) => {
  const [low, high] = [Math.log(Math.min(...values)), Math.log(Math.max(...values))];
  return (value) => from + ((Math.log(value) - low) / (high - low)) * (to - from);
};

/** Powers of four that enclose the values. */
const ticksAround = (values: readonly number[]): readonly number[] => {
  const ticks = [4 ** Math.floor(Math.log(Math.min(...values) * 0.9) / Math.log(4))];
  for (let last = ticks[0] ?? 1; last < Math.max(...values) * 1.1; ticks.push(last)) last *= 4;
  return ticks;
};

export const headroomView = ({ boundary, position }: Headroom): HTMLElement => {
  const points = boundary.map(({ writeRate, data }) => ({
    ...data,
    writeRate,
    size: data.worksUpTo ?? data.breaks?.at ?? 1,
  }));
  const rates = points.map(({ writeRate }) => writeRate);
  const sizes = ticksAround([...points.map(({ size }) => size), ...(position === null ? [] : [position.data])]);
  const [x, y] = [scaleOf(rates, PLOT.left, PLOT.right), scaleOf(sizes, PLOT.bottom, PLOT.top)];
  const line = points.map(({ writeRate, size }) => `${x(writeRate)},${y(size)}`).join(' ');
  const label = (at: readonly [number, number], anchor: string, words: string): SVGElement =>
    svg('text', { x: at[0], y: at[1], 'text-anchor': anchor }, words);
  const limitOf = ({ worksUpTo, breaks, size }: (typeof points)[number]): string =>
    `${breaks === null ? '≥ ' : worksUpTo === null ? '< ' : ''}${amountText(size)}`;
  const own = position && ([x(Math.max(position.writeRate, Math.min(...rates))), y(position.data)] as const);
  const chart = svg(
    'svg',
    { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: 'img', 'aria-label': text('headroom.title') },
    svg('rect', {
      class: 'breaks',
      x: PLOT.left,
      y: PLOT.top,
      width: PLOT.right - PLOT.left,
      height: PLOT.bottom - PLOT.top,
    }),
    svg('polygon', { class: 'works', points: `${PLOT.left},${PLOT.bottom} ${line} ${PLOT.right},${PLOT.bottom}` }),
    ...sizes.flatMap((size) => [
      svg('line', { x1: PLOT.left, x2: PLOT.right, y1: y(size), y2: y(size) }),
      label([PLOT.left - 8, y(size) + 4], 'end', amountText(size)),
    ]),
    ...rates.map((rate) => label([x(rate), PLOT.bottom + 18], 'middle', rateText(rate))),
    label([(PLOT.left + PLOT.right) / 2, HEIGHT - 6], 'middle', text('headroom.rate')),
    svg('polyline', { points: line }),
    ...points.map(({ writeRate, size }) => svg('circle', { cx: x(writeRate), cy: y(size), r: 3 })),
    ...(own === null
      ? []
      : [
          svg('circle', { class: 'position', cx: own[0], cy: own[1], r: 6 }),
          label([own[0] + 10, own[1] + 4], 'start', text('headroom.position')),
        ]),
  );
  const limits = points.map((point) => `${rateText(point.writeRate)}: ${limitOf(point)}`).join('; ');
  return element(
    'figure',
    { class: 'headroom' },
    chart,
    element('figcaption', {}, text('headroom.caption', { limits })),
  );
};
