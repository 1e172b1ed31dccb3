/** Lines between those who talk to each other, and the few messages that are seen on their way. */
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import type { FaultSpan } from '../model/faults.ts';
import { FLIGHT_KINDS, type FlightKind } from '../model/story/flights.ts';
import { firstAtLeast } from '../model/sorted.ts';
import type { BoardLayout, Place } from './boardLayout.ts';

export interface Link {
  readonly key: string;
  readonly kind: string;
  readonly isCut: boolean;
  readonly from: Place;
  readonly to: Place;
  /** It leads to a proxy, which covers its end. */
  readonly endsAtBar?: boolean;
}

/** Between the two a partition stands; one way counts too. */
const isParted = (cuts: readonly FaultSpan[], one: readonly string[], other: readonly string[]): boolean =>
  cuts.some(({ groups }) => {
    const sideOf = (names: readonly string[]): number =>
      groups.findIndex((group) => names.some((name) => group.includes(name)));
    const [left, right] = [sideOf(one), sideOf(other)];
    return left >= 0 && right >= 0 && left !== right;
  });

export const linksOf = (
  { servers, clients, cuts }: BoardState,
  layout: BoardLayout,
  machineOf: ReadonlyMap<string, string>,
): readonly Link[] => {
  const named = (name: string): readonly string[] => [name, machineOf.get(name) ?? name];
  const states = new Map(servers.map((server) => [server.name, server.state]));
  const copies = servers.flatMap(({ name, kind, state, holds }): readonly Link[] => {
    const [from, to] = [layout.servers.get(holds ?? ''), layout.servers.get(name)];
    if (
      kind !== 'data' ||
      state === 'dead' ||
      holds === null ||
      holds === name ||
      from === undefined ||
      to === undefined
    )
      return [];
    const isCut = isParted(cuts, named(name), named(holds));
    return [
      {
        key: `${holds} ${name}`,
        kind: state === 'replica' && !isCut && states.get(holds) !== 'dead' ? 'copies' : 'waits',
        isCut,
        from,
        to,
      },
    ];
  });
  const asks = clients.flatMap(({ name, server, told }): readonly Link[] => {
    const [from, to] = [layout.clients.get(name), layout.servers.get(server ?? '')];
    if (server === null || from === undefined || to === undefined) return [];
    return [
      {
        key: `${name} ${server}`,
        kind: `asks ${told ?? 'silent'}`,
        isCut: isParted(cuts, [name], named(server)),
        from: { x: from.x, y: from.y - 13 },
        to,
        endsAtBar: servers.some((one) => one.name === server && one.kind === 'proxy'),
      },
    ];
  });
  const routed = servers.flatMap(({ name, routes = [] }) =>
    routes.flatMap((server): readonly Link[] => {
      const [from, to] = [layout.servers.get(name), layout.servers.get(server)];
      if (from === undefined || to === undefined) return [];
      return [
        { key: `${name} ${server}`, kind: 'routes', isCut: isParted(cuts, named(name), named(server)), from, to },
      ];
    }),
  );
  return [...copies, ...routed, ...asks];
};

/**
 * Clients of a cluster talk to several nodes: a pale line to each that they asked a moment ago, since there are many.
 */
export const askedBy = (
  { board: { flights }, nodes }: BoardSource,
  { clients }: BoardState,
  layout: BoardLayout,
  now: number,
): readonly Link[] => {
  const free = new Map(clients.filter(({ server }) => server === null).map((client) => [client.name, client]));
  const found = new Map<string, Link>();
  if (free.size === 0) return [];
  for (
    let place = firstAtLeast(flights.at, now - ASKED_MICROS, 0, flights.at.length);
    place < flights.at.length && (flights.at[place] as number) <= now;
    place++
  ) {
    const [name, server] = [nodes[flights.from[place] as number] ?? '', nodes[flights.to[place] as number] ?? ''];
    const client = free.get(name);
    const [from, to] = [layout.clients.get(name), layout.servers.get(server)];
    if (client === undefined || from === undefined || to === undefined) continue;
    found.set(`${name} ${server}`, {
      key: `${name} ${server}`,
      kind: `asks several ${client.told ?? 'silent'}`,
      isCut: false,
      from: { x: from.x, y: from.y - 13 },
      to,
    });
  }
  return [...found.values()];
};

const ASKED_MICROS = 1_500_000;

/** Where a line bows; one that would run through others goes above them. */
const bowOf = (from: Place, to: Place, radius: number): Place => {
  const away = Math.hypot(to.x - from.x, to.y - from.y);
  const isLevel = Math.abs(to.y - from.y) < radius && away > radius * 5;
  return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 - (isLevel ? Math.min(radius * 1.6, away * 0.12) : 0) };
};

/** On the same line, after that share of the way. */
const onLine = (from: Place, to: Place, radius: number, share: number): Place => {
  const bow = bowOf(from, to, radius);
  const at = (start: number, middle: number, end: number): number =>
    (1 - share) ** 2 * start + 2 * (1 - share) * share * middle + share ** 2 * end;
  return { x: at(from.x, bow.x, to.x), y: at(from.y, bow.y, to.y) };
};

export const middleOf = ({ from, to }: Link, radius: number): Place => onLine(from, to, radius, 0.5);

/** From edge to edge of the circles. */
export const pathOf = ({ from, to, endsAtBar }: Link, radius: number): string => {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const away = Math.max(1, Math.hypot(dx, dy));
  const inset = endsAtBar === true ? 0 : Math.min(radius + 3, away / 3);
  const end = { x: to.x - (dx / away) * inset, y: to.y - (dy / away) * inset };
  const middle = bowOf(from, to, radius);
  return `M${from.x.toFixed(1)} ${from.y.toFixed(1)} Q${middle.x.toFixed(1)} ${middle.y.toFixed(1)} ${end.x.toFixed(1)} ${end.y.toFixed(1)}`;
};

export interface Dot {
  readonly key: string;
  readonly kind: FlightKind;
  readonly x: number;
  readonly y: number;
}

/** A message is seen for so long, seconds of the viewer's time: its real way would take no frame. */
const SEEN_SECONDS = 0.9;
const DOTS_MAX = 60;

/**
 * `speed`: virtual seconds in one of the viewer's. Of many on one link only as many as can be told apart; nothing
 * crosses a cut, or reaches the dead.
 */
export const dotsAt = (
  { board: { flights }, nodes }: BoardSource,
  { cuts, servers }: BoardState,
  layout: BoardLayout,
  machineOf: ReadonlyMap<string, string>,
  now: number,
  speed: number,
): readonly Dot[] => {
  const named = (node: number): readonly string[] => [nodes[node] ?? '', machineOf.get(nodes[node] ?? '') ?? ''];
  const span = Math.max(20_000, SEEN_SECONDS * speed * 1e6);
  const placeOf = (node: number): Place | undefined =>
    layout.servers.get(nodes[node] ?? '') ?? layout.clients.get(nodes[node] ?? '');
  const dead = new Set(servers.filter(({ state }) => state === 'dead').map(({ name }) => name));
  const { at, from, to, kind } = flights;
  const found: Dot[] = [];
  const last = new Map<string, number>();
  for (
    let place = firstAtLeast(at, now - span, 0, at.length);
    place < at.length && (at[place] as number) <= now && found.length < DOTS_MAX;
    place++
  ) {
    const [start, end] = [placeOf(from[place] as number), placeOf(to[place] as number)];
    if (
      start === undefined ||
      end === undefined ||
      isParted(cuts, named(from[place] as number), named(to[place] as number))
    )
      continue;
    if (dead.has(nodes[from[place] as number] ?? '') || dead.has(nodes[to[place] as number] ?? '')) continue;
    const link = `${from[place]} ${to[place]} ${kind[place]}`;
    if ((at[place] as number) - (last.get(link) ?? -Infinity) < span / 2) continue;
    last.set(link, at[place] as number);
    const share = (now - (at[place] as number)) / span;
    found.push({
      key: String(place),
      kind: FLIGHT_KINDS[kind[place] as number] as FlightKind,
      ...onLine(start, end, layout.radius, share),
    });
  }
  return found;
};
