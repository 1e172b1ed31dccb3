/**
 * The lines between nodes that communicate. A line's style shows the link's state, and an arrow shows the direction.
 */
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import type { FaultSpan } from '../model/faults.ts';
import type { Tally } from '../model/mechanism/tallies.ts';
import { firstNot } from '../model/sorted.ts';
import { text } from '../texts/text.ts';
import { set, svg } from '../ui/svg.ts';
import type { Labels } from './labels.ts';
import { type Route, headOf, onRoute, pathOf } from './routes.ts';

export interface BoardLink {
  readonly from: string;
  readonly to: string;
  /** The link's CSS classes. `vote`, `order` and `protocol` are drawn as arrows. */
  readonly kind: string;
  readonly isCut: boolean;
  readonly label?: string;
}

/** Returns whether a partition, including a one-way partition, separates the two nodes. */
export const isPartitioned = (cuts: readonly FaultSpan[], one: readonly string[], other: readonly string[]): boolean =>
  cuts.some(({ groups }) => {
    const sideOf = (names: readonly string[]): number =>
      groups.findIndex((group) => names.some((name) => group.includes(name)));
    const [left, right] = [sideOf(one), sideOf(other)];
    return left >= 0 && right >= 0 && left !== right;
  });

export const linksOf = (
  { servers, clients, cuts }: BoardState,
  machineOf: ReadonlyMap<string, string>,
): readonly BoardLink[] => {
  const named = (name: string): readonly string[] => [name, machineOf.get(name) ?? name];
  const link = (from: string, to: string, kind: string): BoardLink => ({
    from,
    to,
    kind,
    isCut: isPartitioned(cuts, named(from), named(to)),
  });
  const states = new Map(servers.map((server) => [server.name, server.state]));
  const copies = servers.flatMap(({ name, kind, state, holds }): readonly BoardLink[] => {
    if (kind !== 'data' || state === 'dead' || holds === null || holds === name) return [];
    const copy = link(holds, name, 'copies');
    if (state === 'replica' && !copy.isCut && states.get(holds) !== 'dead') return [copy];
    return [{ ...copy, kind: 'waits', ...(state === 'waiting' && { label: text('board.linkDown') }) }];
  });
  const routed = servers.flatMap(({ name, routes = [] }) => routes.map((server) => link(name, server, 'routes')));
  // A lone client keeps its line even when idle, since its few messages travel along it.
  const asks = clients.flatMap(({ name, server, told }) =>
    server === null || (told === null && clients.length > 1) ? [] : [link(name, server, `asks ${told ?? 'silent'}`)],
  );
  return [...copies, ...routed, ...asks];
};

const ASKED_MICROS = 1_500_000;

/**
 * Returns a faint line from each cluster client to every node that it has just queried. A lesson's diagram shows only
 * the latest.
 */
export const clusterClientLinks = (
  { board: { flights }, diagram }: BoardSource,
  { clients }: BoardState,
  now: number,
): readonly BoardLink[] => {
  const free = new Map(clients.filter(({ server }) => server === null).map((client) => [client.name, client]));
  const found = new Map<string, BoardLink>();
  if (free.size === 0) return [];
  const [first, end] = [now - ASKED_MICROS, now + ASKED_MICROS].map((time) =>
    firstNot(flights, ({ at }) => at <= time),
  );
  const sent = flights.slice(first, end).filter(({ from, sentAt }) => sentAt <= now && free.has(from));
  for (const { from, to } of diagram === undefined ? sent : sent.slice(-1)) {
    const client = free.get(from);
    if (client !== undefined)
      found.set(`${from} ${to}`, {
        from,
        to,
        kind: `asks ${diagram === undefined ? 'several ' : ''}${client.told ?? 'silent'}`,
        isCut: false,
      });
  }
  return [...found.values()];
};

/** Returns an arrow from each voter to the candidate of a failover election, or none if the election has not begun. */
export const votesOf = ({ stage, name, voters }: Tally): readonly BoardLink[] =>
  stage === 'suspected' || stage === 'down'
    ? []
    : voters.map((from) => ({ from, to: name, kind: 'vote', isCut: false, label: text('message.vote') }));

export const newLink = (): SVGGElement => svg('g', {}, svg('path'), svg('path', { class: 'mark' }), svg('text'));

/**
 * Updates the SVG line between two nodes. A partitioned link gets a cross, unless the zigzag line that divides the
 * diagram is already drawn (`isTorn`).
 */
export const updateLink = (
  group: SVGGElement,
  link: BoardLink,
  route: Route,
  isTorn: boolean,
  labels: Labels,
): void => {
  const { kind, isCut, label } = link;
  const [path, mark, words] = group.children as unknown as readonly [SVGElement, SVGElement, SVGElement];
  const middle = onRoute(route, 0.5);
  const isCrossed = isCut && !isTorn && !kind.startsWith('asks');
  const cross = `M${(middle.x - 5).toFixed(1)} ${(middle.y - 5).toFixed(1)}l10 10m0 -10l-10 10`;
  set(path, { d: pathOf(route), class: `${kind}${isCut ? ' cut' : ''}` });
  set(mark, {
    d: isCrossed ? cross : ['vote', 'order', 'protocol'].includes(kind) ? headOf(route) : '',
    class: isCrossed ? 'tear' : kind,
  });
  const spots = [0.5, 0.7, 0.3].map((share) => onRoute(route, share));
  labels.add({
    element: words,
    origin: { x: 0, y: 0 },
    wordings: label === undefined ? [] : [label],
    spots: [isCrossed ? -9 : 4, -6, 15].flatMap((down) => spots.map(({ x, y }) => ({ x, y: y + down }))),
    rank: 2,
  });
  set(words, { class: kind });
};
