/**
 * The parts common to all cards on the whiteboard: a frame, a name row, and rows of text fitted to the card's width.
 */
import { set, setText, svg } from '../ui/svg.ts';
import type { CardBox } from './boardLayout.ts';
import { HEAD_HEIGHT, ROW } from './cardSizes.ts';
import { widthOf } from './labels.ts';

/** The separator between a card's text elements, so that they are separate words when read as plain text. */
const SEPARATOR = ' ';
const CORNER = 6;

export const texts = (...names: readonly string[]): readonly (SVGElement | string)[] =>
  names.flatMap((name) => [svg('text', { class: name }), SEPARATOR]);

export const newCard = (...parts: readonly (SVGElement | string)[]): SVGGElement =>
  svg(
    'g',
    { tabindex: '0', role: 'button' },
    svg('title'),
    svg('rect', { class: 'body', rx: CORNER }),
    svg('path', { class: 'head' }),
    ...parts,
  );

export const part = (group: SVGGElement, name: string): SVGElement => group.querySelector(`.${name}`) as SVGElement;

/** Sets a group's `title` element, which is both its tooltip and its accessible name. */
export const setTitle = (group: SVGGElement, said: string): void => setText(group.firstElementChild as Element, said);

export const joined = (...parts: readonly string[]): string => parts.filter((candidate) => candidate !== '').join(', ');

/** The area for text, relative to the centre of a card. */
export interface CardTextArea {
  readonly left: number;
  readonly top: number;
  readonly width: number;
}

/** Draws a card's frame, with the group's origin at its centre, and returns the area for text. */
export const drawFrame = (
  group: SVGGElement,
  { x, y, width, height }: CardBox,
  classes: readonly string[],
): CardTextArea => {
  const [left, top] = [-width / 2, -height / 2];
  const padding = width < 78 ? 3 : 6;
  set(group, { transform: `translate(${x.toFixed(1)},${y.toFixed(1)})`, class: classes.join(' ') });
  set(part(group, 'body'), { x: left, y: top, width, height });
  const corner = (dx: number, dy: number): string => `a${CORNER} ${CORNER} 0 0 1 ${dx * CORNER} ${dy * CORNER}`;
  const upper = `M${left.toFixed(1)} ${top + CORNER}${corner(1, -1)}h${(width - 2 * CORNER).toFixed(1)}${corner(1, 1)}`;
  set(part(group, 'head'), {
    d: height > HEAD_HEIGHT ? `${upper}v${HEAD_HEIGHT - CORNER}h${(-width).toFixed(1)}Z` : '',
  });
  return { left: left + padding, top, width: width - 2 * padding };
};

/** Returns the baseline of a card's text row. Row 0 is the name. */
export const baselineOf = ({ top }: CardTextArea, row: number): number =>
  top + (row === 0 ? 15 : HEAD_HEIGHT + row * ROW - 3);

/** Returns the first text that fits the width, or else the last text truncated with an ellipsis. */
export const fitted = (wordings: readonly string[], width: number, isBold: boolean = false): string => {
  const found = wordings.find((wording) => widthOf(wording, isBold) <= width);
  if (found !== undefined || wordings.length === 0) return found ?? '';
  const letters = Array.from(wordings.at(-1) ?? '');
  while (letters.length > 1 && widthOf(`${letters.join('')}…`, isBold) > width) letters.pop();
  return `${letters.join('')}…`;
};

/** Returns ever shorter forms of a name: full, short, then suffixes, since names in a deployment differ at the end. */
export const nameWordings = (name: string, short: string): readonly string[] => [
  name,
  short,
  ...Array.from(short.slice(1), (_, from) => `…${short.slice(from + 1)}`),
];

/** Writes the first text that fits into a row of a card. `indent` is the width of an icon before the text. */
export const writeRow = (
  element: SVGElement,
  inside: CardTextArea,
  row: number,
  wordings: readonly string[],
  { isBold = false, indent = 0 }: { readonly isBold?: boolean; readonly indent?: number } = {},
): void => {
  set(element, { x: inside.left + indent, y: baselineOf(inside, row) });
  setText(element, fitted(wordings, inside.width - indent, isBold));
};

/** Draws a countdown ring with the fraction `timeLeft` remaining, or hides it if that is null. */
export const drawCountdown = (ring: SVGElement, radius: number, timeLeft: number | null): void => {
  const around = 2 * Math.PI * radius;
  set(ring, {
    r: radius,
    'stroke-dasharray': `${((timeLeft ?? 0) * around).toFixed(1)} ${around.toFixed(1)}`,
    visibility: timeLeft === null ? 'hidden' : 'visible',
  });
};
