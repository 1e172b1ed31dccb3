/** The bar of a cluster's 16,384 slots, coloured by owner, with the slots of a few keys marked below it. */
import { SLOTS, keySlot } from '../../engine/cluster/slots.ts';
import { bytes } from '../../engine/core/bytes.ts';
import { isKey } from '../model/mechanism/cards.ts';
import { isSummarised } from '../model/mechanism/contents.ts';
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import { rangesText } from '../model/story/ownedSlots.ts';
import { text } from '../texts/text.ts';
import { KeyedElements, set, setText, svg } from '../ui/svg.ts';
import { setTitle } from './card.ts';
import { Labels, widthOf } from './labels.ts';
import { termClass } from './writeStrip.ts';
import { bytesText } from '../../sim/base/text/bytesText.ts';

const [BAR, GAP, KEY_ROW] = [19, 3, 20];
/** The minimum width of a slot range, so that a single slot stays visible. */
const RANGE_WIDTH_MIN = 5;
const MARKS_MAX = 8;

/** Returns the height of the slot bar, or 0 if the run has no cluster. */
export const slotBarHeight = ({ board: { slots, contents } }: BoardSource): number =>
  slots.length === 0 ? 0 : BAR + GAP + (isSummarised(contents) ? 0 : KEY_ROW);

/** Returns the CSS class that gives a slot owner's colour to its slots, its shard and its writes. */
export const ownerClass = ({ board }: BoardSource, owner: string): string =>
  termClass(board.slots.findIndex(({ node }) => node === owner));

const keysBySlot = ({ servers }: BoardState, further: readonly string[]): readonly (readonly [number, string[]])[] => {
  const held = servers.flatMap(({ card }) =>
    (card?.data ?? []).flatMap(({ what, state }) => (state === 'held' && isKey(what) ? [what.key] : [])),
  );
  const found = Map.groupBy(new Set([...further, ...held]), (key) => keySlot(bytes(key)));
  return [...found].slice(0, MARKS_MAX).map(([slot, keys]) => [slot, keys.map((key) => bytesText(key)).sort()]);
};

export class SlotBar {
  private readonly track = svg('rect', { class: 'track', height: BAR });
  private readonly layers = [svg('g'), svg('g'), svg('g')] as const;
  readonly root: SVGGElement = svg('g', { class: 'slot-bar' }, this.track, ...this.layers);
  /** The slot ranges, in two layers. Narrow ranges are widened, so they go in the upper layer. */
  private readonly ranges = this.layers
    .slice(0, 2)
    .map(
      (layer) =>
        new KeyedElements(layer, () =>
          svg('g', {}, svg('title'), svg('rect', { height: BAR }), svg('text', { y: 14 })),
        ),
    );
  private readonly marks = new KeyedElements(this.layers[2], () =>
    svg('g', { class: 'slot-key' }, svg('title'), svg('path', { d: `M0 ${BAR - 1}l-5 7h10Z` }), svg('text')),
  );

  /** Draws the slot bar above the board's origin. `keys` are marked in addition to the keys on the cards. */
  draw(
    source: BoardSource,
    state: BoardState,
    width: number,
    keys: readonly string[],
    shortOf: (name: string) => string,
  ): void {
    const height = slotBarHeight(source);
    const xOf = (slot: number): number => (width * slot) / SLOTS;
    set(this.root, { display: height === 0 ? 'none' : 'inline', transform: `translate(0,${-height})` });
    set(this.track, { width });
    for (const [layer, ranges] of this.ranges.entries())
      ranges.sync(
        state.slots.filter(({ first, last }) => Number(xOf(last + 1 - first) < RANGE_WIDTH_MIN) === layer),
        ({ first }) => String(first),
        (group, range) => {
          const { first, last, owner } = range;
          const wide = Math.max(RANGE_WIDTH_MIN, xOf(last + 1 - first));
          const slots = rangesText([range]);
          const said = text('slots.range', { owner, slots });
          const isDead = state.servers.some((server) => server.name === owner && server.state === 'dead');
          const wordings = [said, `${shortOf(owner)}: ${slots}`, shortOf(owner)];
          set(group, { class: `slot-range ${ownerClass(source, owner)}${isDead ? ' unserved' : ''}` });
          setTitle(group, said);
          set(group.children[1] as Element, { x: Math.min(xOf(first), width - wide), width: wide });
          set(group.children[2] as Element, { x: xOf(first) + wide / 2 });
          setText(group.children[2] as Element, wordings.find((wording) => widthOf(wording, true) < wide - 8) ?? '');
        },
      );
    const labels = new Labels();
    this.marks.sync(
      height > BAR + GAP ? keysBySlot(state, keys) : [],
      ([slot]) => String(slot),
      (group, [slot, names]) => {
        const said = text('slots.key', { keys: names.join(', '), slot: String(slot) });
        set(group, { transform: `translate(${xOf(slot).toFixed(1)},0)` });
        setTitle(group, said);
        const y = BAR + 18;
        labels.add({
          element: group.lastElementChild as SVGElement,
          origin: { x: xOf(slot), y: 0 },
          // The spaces keep two labels from reading as one.
          wordings: [said, `${names[0]}: ${slot}`, String(slot)].map((one) => `  ${one}  `),
          spots: [
            { x: 0, y },
            { x: -5, y, anchor: 'start' },
            { x: 5, y, anchor: 'end' },
          ],
          rank: 0,
        });
      },
    );
    labels.place(width, height);
  }
}
