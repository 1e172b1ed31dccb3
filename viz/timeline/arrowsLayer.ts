/** Draws each message as an arrow from its sending to its arrival, labelled with its text if there is space. */
import type { Arrow } from '../model/window/slice.ts';
import { familyOf } from '../model/window/filter.ts';
import { routeText } from '../model/story/messageText.ts';
import { withMiss } from '../ui/missWords.ts';
import type { Drawing, LabelAnchor } from './drawing.ts';
import { middleOf } from './layout.ts';
import { type TimelineScene, detailOf, isKnown, xOf } from './scene.ts';

const HEAD = 7;
/** The maximum number of visible arrows that get labels. With more, it is unclear which arrow a label belongs to. */
const LABELLED_MAX = 50;
const LABEL_LENGTHS = [46, 24, 10];
/** The candidate positions of a label, as fractions of the arrow's length from the sender. */
const SHARES = [0.35, 0.65, 0.5, 0.2, 0.8, 0.27, 0.42, 0.58, 0.73];
const BAR_REACH = 21;

export const drawMessages = (drawing: Drawing, scene: TimelineScene): void => {
  const { slice, run, palette, selected, width } = scene;
  const kinds = new Map(run.lanes.map(({ name, kind }) => [name, kind]));
  const arrows = (detailOf(scene) === 'messages' ? (slice?.messages ?? []) : [])
    .filter(({ row, sentAt, at }) => row !== selected?.row && xOf(scene, at) >= 0 && xOf(scene, sentAt) <= width)
    .map((arrow) => ({ arrow, family: familyOf(arrow.word, kinds.get(arrow.from) ?? '', kinds.get(arrow.to) ?? '') }))
    .filter(({ family }) => !scene.hiddenFamilies.has(family));
  const weight = arrows.length > LABELLED_MAX ? 'faint' : 'plain';
  for (const { arrow, family } of arrows) drawArrow(drawing, scene, arrow, palette.families[family], weight);
  if (selected?.arrow) drawArrow(drawing, scene, selected.arrow, palette.text, 'strong');
};

export const drawArrow = (
  drawing: Drawing,
  scene: TimelineScene,
  arrow: Arrow,
  colour: string,
  weight: 'faint' | 'plain' | 'strong',
): void => {
  const { row, at, from, to, text, miss } = arrow;
  const [sender, receiver] = [scene.layout.nodeRows.get(from), scene.layout.nodeRows.get(to)];
  if (sender === undefined || receiver === undefined || !isKnown(scene, at)) return;
  const [x, y] = [xOf(scene, arrow.sentAt), middleOf(sender)];
  // The arrowhead stops at the edge of the receiver's bar, so that it stays visible.
  const [width, height] = [xOf(scene, at) - x, middleOf(receiver) - y - 9 * Math.sign(receiver.top - sender.top)];
  const end = miss !== undefined ? 'm-4 -4l8 8m0 -8l-8 8' : weight === 'faint' ? '' : headOf(width, height);
  drawing.shapes.push({
    path: `M${x.toFixed(1)} ${y}l${width.toFixed(1)} ${height}${end}`,
    colour,
    width: weight === 'strong' ? 2 : 1,
  });
  drawing.targets.push({
    x,
    y,
    width,
    height,
    isLine: true,
    hit: () => ({ row, at, arrow, text: withMiss(`${routeText(arrow)}: ${text}`, miss) }),
  });
  if (weight === 'faint' || text === '') return;
  const shorten = (length: number): string =>
    text.length > length ? `${text.slice(0, length).replace(/ \S*$/, '')} …` : text;
  const sign = miss === undefined ? '' : '✕ ';
  const { rows } = scene.layout;
  const isOnBar = (share: number): number =>
    Number(rows.some((lane) => lane.kind !== 'heading' && Math.abs(middleOf(lane) - y - share * height) < BAR_REACH));
  const shares =
    weight === 'strong' ? SHARES.toSorted((left, right) => isOnBar(left) - isOnBar(right)) : SHARES.slice(0, 3);
  const middles = shares
    .map((share): LabelAnchor => [x + share * width, y + share * height])
    .filter(([middle]) => middle >= 0 && middle <= scene.width);
  drawing.label(
    [...new Set(LABEL_LENGTHS.map((length) => sign + shorten(length)))],
    { colour, ground: scene.palette.ground, kind: 'message' },
    (length) =>
      middles.map(([middle, down]) => [Math.max(0, Math.min(scene.width - length, middle - length / 2)), down]),
  );
};

const headOf = (width: number, height: number): string => {
  const angle = Math.atan2(height, width);
  const barb = (turn: number, length: number): string =>
    `${(length * Math.cos(angle + turn)).toFixed(1)} ${(length * Math.sin(angle + turn)).toFixed(1)}`;
  return `m${barb(0.45, -HEAD)}l${barb(0.45, HEAD)}l${barb(-0.45, -HEAD)}`;
};
