/**
 * Computes the positions of the whiteboard's cards, in pixels: sentinels, data nodes, proxies and clients, from top to
 * bottom. All cards of a kind have the same size. The functions are pure.
 *
 * Invariant: no two cards overlap. If the cards do not fit the available height, the board grows and scrolls.
 */
import type { FaultSpan } from '../model/faults.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { shortNames } from '../ui/shortNames.ts';
import { type SideMembers, attachedSentinels, sideMembersOf } from './boardSides.ts';
import {
  type CardDetail,
  HEAD_HEIGHT,
  PROXY_HEIGHT,
  clientRowsOf,
  dataHeightOf,
  detailsOf,
  heightOf,
  sentinelRowsOf,
} from './cardSizes.ts';

export interface BoardPoint {
  readonly x: number;
  readonly y: number;
}

/** The centre of a card, and its size. */
export interface CardBox extends BoardPoint {
  readonly width: number;
  readonly height: number;
}

export interface BoardSide {
  readonly names: readonly string[];
  readonly left: number;
  readonly width: number;
}

export interface BoardLayout {
  readonly sides: readonly BoardSide[];
  readonly cards: ReadonlyMap<string, CardBox>;
  readonly detail: CardDetail;
  /**
   * The y position of the row that shows failover vote counts. Only these counts and the headings of a partition's
   * sides are drawn above `top`.
   */
  readonly tallyTop: number;
  readonly top: number;
  /** Whether every card shows all of its content. */
  readonly isWhole: boolean;
  /** Whether the cards show all their content and the links also have ample space. */
  readonly isRoomy: boolean;
  readonly width: number;
  readonly height: number;
}

const TOP_ROW = 22;
/** The minimum width of one side of a network partition at which its heading and its vote count fit in one row. */
const SIDE_WIDTH_SHARED = 560;
const NARROW = 480;
const [SIDE_GAP, SIDE_GAP_NARROW] = [36, 16];
/** The card widths for each kind. A card is widened to `good` before the gaps beside it grow. */
const WIDTHS = {
  data: { min: 71, readable: 100, good: 124, max: 176 },
  sentinel: { min: 58, good: 104, max: 132 },
  proxy: { min: 56, good: 130, max: 190 },
  client: { min: 44, good: 72, max: 124 },
} as const;
/** The gaps between cards in a row. A link is visible in one of `GAP_X_LINK`. */
const [GAP_X_MIN, GAP_X_LINK, GAP_X_GOOD] = [6, 22, 56];
/** The width of a sentinel's card, apart from its name. */
const SENTINEL_FRAME = 34;
const [GAP_MIN, GAP_GOOD, GAP_MAX] = [12, 28, 110];
const LETTER = 9;
const ROWS_MAX = 64;

interface Widths {
  readonly min: number;
  readonly good: number;
  readonly max: number;
  /** The width above which the gap grows to `GAP_X_LINK` before the card grows. */
  readonly readable?: number;
}

const widthIn = (cell: number, { good, max, readable = good }: Widths): number =>
  Math.min(max, Math.max(cell - GAP_X_GOOD, Math.min(cell - GAP_X_LINK, good), Math.min(cell - GAP_X_MIN, readable)));

/** Node names arranged in columns. The first name of a column is at the bottom, nearest to the clients. */
type Grid = readonly (readonly string[])[];

const inColumns = (names: readonly string[], rows: number): Grid =>
  Array.from({ length: Math.ceil(names.length / rows) }, (_, column) =>
    names.slice(column * rows, (column + 1) * rows),
  );

const rowsOf = (grids: readonly Grid[]): number => Math.max(0, ...grids.flat().map(({ length }) => length));

/** A horizontal band of cards of one kind, with a grid for each side of the partition. */
interface Band {
  readonly grids: readonly Grid[];
  readonly rows: number;
  readonly width: number;
}

/**
 * Returns whether a band is a single row of three or more cards. Such a row zigzags if there is space, so that straight
 * lines can join its cards.
 */
const isStaggered = ({ rows, grids }: Band): boolean => rows === 1 && grids.some(({ length }) => length > 2);

const bandOf = (grids: readonly Grid[], sides: readonly BoardSide[], widths: Widths): Band => ({
  grids,
  rows: rowsOf(grids),
  width: widthIn(Math.min(...sides.map(({ width }, index) => width / (grids[index]?.length ?? 0))), widths),
});

/** Wraps the cards into the fewest rows that give each card its minimum width. */
const wrapped = (names: readonly (readonly string[])[], sides: readonly BoardSide[], widths: Widths): Band => {
  const grids = sides.map(({ width }, index) => {
    const own = names[index] ?? [];
    const columns = Math.max(1, Math.floor(width / (widths.min + GAP_X_MIN)));
    return inColumns(own, Math.max(1, Math.ceil(own.length / columns)));
  });
  return bandOf(grids, sides, widths);
};

const sidesOf = (casts: readonly SideMembers[], grids: readonly Grid[], width: number): readonly BoardSide[] => {
  const gap = width < NARROW ? SIDE_GAP_NARROW : SIDE_GAP;
  const weights = casts.map(({ clients, sentinels, proxies }, index) =>
    Math.max(1, grids[index]?.length ?? 0, clients.length * 0.55, sentinels.length * 0.75, proxies.length * 0.75),
  );
  const unit = (width - gap * (casts.length - 1)) / weights.reduce((sum, weight) => sum + weight, 0);
  let left = 0;
  return casts.map(({ names }, index) => {
    const side = { names, left, width: unit * (weights[index] as number) };
    left += side.width + gap;
    return side;
  });
};

/**
 * A candidate layout of the data nodes' cards, with the resulting widths of a partition's sides and the rows of the
 * other cards.
 */
interface Arrangement {
  readonly sides: readonly BoardSide[];
  readonly sentinels: Band;
  readonly data: Band;
  readonly proxies: Band;
  readonly clients: Band;
}

/**
 * Yields candidate arrangements, best first: one column per shard if there are several, then increasing numbers of
 * rows.
 */
function* arrangements(casts: readonly SideMembers[], width: number): Generator<Arrangement> {
  const longest = Math.max(0, ...casts.flatMap(({ clients }) => clients.map(({ length }) => length))) * LETTER + 12;
  const good = Math.min(WIDTHS.data.good, Math.max(WIDTHS.client.good, longest));
  const sentinelNames = [...shortNames(casts.flatMap(({ sentinels }) => sentinels)).values()];
  const named = Math.max(WIDTHS.sentinel.good, ...sentinelNames.map(({ length }) => length * LETTER + SENTINEL_FRAME));
  const arranged = (grids: readonly Grid[]): Arrangement => {
    const sides = sidesOf(casts, grids, width);
    const of = (kind: 'sentinels' | 'proxies' | 'clients', widths: Widths): Band =>
      wrapped(
        casts.map((cast) => cast[kind]),
        sides,
        widths,
      );
    return {
      sides,
      sentinels: of('sentinels', { ...WIDTHS.sentinel, good: named }),
      data: bandOf(grids, sides, WIDTHS.data),
      proxies: of('proxies', WIDTHS.proxy),
      clients: of('clients', { ...WIDTHS.client, good, max: Math.max(good, WIDTHS.client.max) }),
    };
  };
  const all = casts.map(({ shards }) => shards.flat());
  if (casts.some(({ shards }) => shards.filter(({ length }) => length > 1).length > 1))
    yield arranged(casts.map(({ shards }) => shards));
  for (let rows = 1; rows <= Math.min(ROWS_MAX, Math.max(1, ...all.map(({ length }) => length))); rows++)
    yield arranged(all.map((names) => inColumns(names, rows)));
}

/** The card heights and header rows that a run's content needs, regardless of the available space. */
interface Heights {
  readonly details: readonly CardDetail[];
  readonly attached: number;
  readonly sentinel: number;
  readonly client: number;
  readonly hasTop: boolean;
  readonly isParted: boolean;
}

/** How the available height is divided for an arrangement. */
interface HeightAllocation {
  readonly arrangement: Arrangement;
  readonly detail: CardDetail;
  readonly tallyTop: number;
  readonly top: number;
  readonly gap: number;
  /** How far every second sentinel and data node is raised above its neighbours. */
  readonly rises: { readonly sentinels: number; readonly data: number };
  /** The unused height. Negative if the cards do not fit. */
  readonly spare: number;
}

const allocateHeight = (arrangement: Arrangement, heights: Heights, room: number): HeightAllocation => {
  const { sides, sentinels, data, proxies, clients } = arrangement;
  const { details, attached, client, hasTop, isParted } = heights;
  const tallyTop = isParted && sides.some(({ width }) => width < SIDE_WIDTH_SHARED) ? TOP_ROW - 3 : 0;
  const top = hasTop ? tallyTop + TOP_ROW : 0;
  const gaps = sentinels.rows + data.rows + proxies.rows + clients.rows;
  const fixed = top + sentinels.rows * heights.sentinel + proxies.rows * PROXY_HEIGHT + clients.rows * client + 2;
  const left = (detail: CardDetail, gap: number): number =>
    room - fixed - data.rows * (dataHeightOf(detail) + attached) - gaps * gap;
  // Shrink the gaps between cards if that lets a card show two lines of data and its row of writes, but not for more.
  const detail =
    details.findLast((candidate) => left(candidate, candidate.lines > 2 ? GAP_GOOD : GAP_MIN) >= 0) ??
    (details[0] as CardDetail);
  let spare = left(detail, GAP_GOOD);
  const rise = (band: Band, height: number): number => {
    if (!isStaggered(band) || spare < height) return 0;
    spare -= height;
    return height;
  };
  // Do not stagger data nodes with attached sentinels, which need the space above their row to show an election.
  const rises = {
    sentinels: rise(sentinels, heights.sentinel + 8),
    data: attached > 0 ? 0 : rise(data, dataHeightOf(detail) * 0.7),
  };
  const gap = Math.max(GAP_MIN, Math.min(GAP_MAX, GAP_GOOD + spare / gaps));
  return { arrangement, detail, tallyTop, top, gap, rises, spare: spare - (gap - GAP_GOOD) * gaps };
};

/**
 * Picks the best layout: ideally one whose data node cards are wide, and tall enough for a line of data and the row of
 * writes.
 */
const choose = (all: readonly HeightAllocation[], details: readonly CardDetail[]): HeightAllocation => {
  const wide = (width: number): readonly HeightAllocation[] =>
    all.filter(({ arrangement }) => arrangement.data.width >= width);
  const fits = (level: number) => (allocation: HeightAllocation) =>
    allocation.spare > -1 && details.indexOf(allocation.detail) >= level;
  const [good, least] = [wide(WIDTHS.data.readable), wide(WIDTHS.data.min)];
  return (
    good.find(fits(2)) ??
    good.find(fits(1)) ??
    least.find(fits(1)) ??
    least.find(fits(0)) ??
    least.toSorted((one, other) => other.spare - one.spare)[0] ??
    (all.at(-1) as HeightAllocation)
  );
};

export const layOutBoard = (
  source: BoardSource,
  partition: FaultSpan | null,
  width: number,
  room: number,
): BoardLayout => {
  const sentinelOf = attachedSentinels(source.lanes);
  const heights: Heights = {
    details: detailsOf(source),
    attached: sentinelOf.size === 0 ? 0 : HEAD_HEIGHT + 1,
    sentinel: heightOf(sentinelRowsOf(source)),
    client: heightOf(clientRowsOf(source)),
    isParted: partition !== null,
    hasTop: partition !== null || source.lanes.some(({ kind }) => kind === 'sentinel') || source.board.slots.length > 0,
  };
  const all = [...arrangements(sideMembersOf(source, partition), width)].map((one) =>
    allocateHeight(one, heights, room),
  );
  const { arrangement, detail, tallyTop, top, gap, rises, spare } = choose(all, heights.details);
  const { sides, sentinels, data, proxies, clients } = arrangement;
  const cards = new Map<string, CardBox>();
  // The first row needs less room above it than the others.
  const lift = Math.max(0, gap - GAP_GOOD) / 2;
  let y = top + Math.max(0, spare) / 2 - lift;
  const place = ({ grids, rows, width: wide }: Band, height: number, above: number, rise: number): void => {
    y += rows * (gap + above + height) + rise;
    for (const [index, { left, width: sideWidth }] of sides.entries()) {
      for (const [column, names] of (grids[index] ?? []).entries()) {
        const columns = grids[index]?.length ?? 1;
        const x = left + (sideWidth * (column + 0.5)) / columns;
        const bottom = y - (column % 2 === 1 && columns > 2 ? rise : 0);
        for (const [row, name] of names.entries())
          cards.set(name, { x, y: bottom - row * (gap + above + height) - height / 2, width: wide, height });
      }
    }
  };
  place(sentinels, heights.sentinel, 0, rises.sentinels);
  place(data, dataHeightOf(detail), heights.attached, rises.data);
  place(proxies, PROXY_HEIGHT, 0, 0);
  place(clients, heights.client, 0, 0);
  for (const [node, sentinel] of sentinelOf) {
    const host = cards.get(node) as CardBox;
    cards.set(sentinel, { ...host, y: host.y - (host.height + HEAD_HEIGHT) / 2 - 1, height: HEAD_HEIGHT });
  }
  const isWhole =
    detail === heights.details.at(-1) && gap > GAP_MIN && data.width >= WIDTHS.data.good && sentinels.rows < 2;
  const isRoomy =
    isWhole &&
    gap >= GAP_GOOD &&
    data.width > WIDTHS.data.good &&
    (rises.sentinels > 0 || !isStaggered(sentinels)) &&
    (rises.data > 0 || heights.attached > 0 || !isStaggered(data));
  return { sides, cards, detail, tallyTop, top, isWhole, isRoomy, width, height: spare > -1 ? room : room - spare };
};
