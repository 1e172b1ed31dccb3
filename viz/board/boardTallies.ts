/** Draws the failover vote count above each side of a network partition, or above the whole diagram. */
import { type Tally, tallyOf } from '../model/mechanism/tallies.ts';
import type { BoardServer } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import { set, setText, svg } from '../ui/svg.ts';
import type { BoardSide } from './boardLayout.ts';
import { type Labels, widthOf } from './labels.ts';

const HEIGHT = 19;
const PADDING = 7;
const PIP = 11;
const PIPS_MAX = 9;

export const newTally = (): SVGGElement =>
  svg(
    'g',
    { class: 'tally' },
    svg('title'),
    svg('rect', { rx: HEIGHT / 2, y: 1, height: HEIGHT }),
    svg('path', { class: 'pips needed' }),
    svg('path', { class: 'pips' }),
    svg('text', { y: 15 }),
  );

export interface SideTally {
  readonly side: BoardSide;
  readonly tally: Tally;
}

export const talliesOf = (sides: readonly BoardSide[], servers: readonly BoardServer[]): readonly SideTally[] =>
  sides.flatMap((side) => {
    const tally = tallyOf(servers.filter(({ name }) => side.names.includes(name)));
    return tally === null ? [] : [{ side, tally }];
  });

/**
 * Updates a vote tally. `shortOf` abbreviates voter names only if needed, since a sentinel's short name may equal a
 * data node's.
 */
export const updateTally = (
  group: SVGGElement,
  { side, tally }: SideTally,
  { top, nameWidth }: { readonly top: number; readonly nameWidth: number },
  shortOf: (name: string) => string,
  labels: Labels,
): void => {
  const { stage, name, count, needed, voters } = tally;
  const said = text(stage === 'suspected' && count === needed ? 'tally.agreed' : `tally.${stage}`, {
    name,
    count,
    needed,
  });
  const named = (nameOf: typeof shortOf): string => {
    return stage === 'forced' || count === 0 ? said : `${said} (${voters.map(nameOf).join(', ')})`;
  };
  const full = named(String);
  const pips = stage === 'forced' ? 0 : Math.min(PIPS_MAX, Math.max(count, needed));
  const options = [
    [full, pips],
    [named(shortOf), pips],
    [named(shortOf), 0],
    [said, pips],
    [said, 0],
    [text(`tally.${stage}.short`, { count, needed }), 0],
  ] as const;
  const wide = ([words, shown]: readonly [string, number]): number => widthOf(words, true) + shown * PIP + 2 * PADDING;
  // If the vote count is in the top row, leave space for the heading of its side of the partition.
  const room = side.width - (top === 0 ? nameWidth : 0);
  const chosen = options.find((option) => wide(option) <= room) ?? [stage === 'forced' ? '!' : `${count}/${needed}`, 0];
  const [words, shown] = chosen;
  const width = wide(chosen);
  const left = side.left + Math.max(side.width - room, (side.width - width) / 2);
  const circles = (number: number): string =>
    Array.from({ length: number }, (_, pip) => `M${PADDING + pip * PIP} 10.5a4 4 0 1 0 8 0a4 4 0 1 0-8 0`).join('');
  const [title, rect, empty, filled, label] = group.children as unknown as readonly [
    Element,
    Element,
    Element,
    Element,
    Element,
  ];
  set(group, { class: `tally ${stage}`, transform: `translate(${left.toFixed(1)},${top})` });
  setText(title, full);
  set(rect, { width });
  set(empty, { d: circles(shown) });
  set(filled, { d: circles(Math.min(shown, count)) });
  set(label, { x: (width + shown * PIP) / 2 });
  setText(label, words);
  labels.reserve({ left, right: left + width, top, bottom: top + HEIGHT + 1 });
};
