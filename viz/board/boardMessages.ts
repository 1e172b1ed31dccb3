/**
 * The messages on the whiteboard: a dot for each, which passes beneath the cards, and a label while there are few. A
 * dot can be clicked and read.
 *
 * Invariant: a dot moves only while its message is in transit. Afterwards it rests briefly at the receiver.
 */
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import type { Flight } from '../model/story/flights.ts';
import { firstNot } from '../model/sorted.ts';
import { text } from '../texts/text.ts';
import { withMiss } from '../ui/missWords.ts';
import { flightText } from '../ui/symbols.ts';
import { set, svg } from '../ui/svg.ts';
import type { BoardLayout, BoardPoint } from './boardLayout.ts';
import { type BoardLink, isPartitioned } from './boardLinks.ts';
import type { SideTally } from './boardTallies.ts';
import { setTitle } from './card.ts';
import { type Labels, boxAround } from './labels.ts';
import { type Routes, covers, onRoute } from './routes.ts';
import { SNAPSHOT_TEXT } from '../../sim/world/trace/messageDecoder.ts';
import { BUS_TEXTS } from '../../engine/cluster/busText.ts';
import { isSummarised } from '../model/mechanism/contents.ts';

export interface Dot extends BoardPoint {
  readonly key: string;
  readonly flight: Flight;
  /** Whether a node's card is drawn on top of this message's dot. */
  readonly isHidden: boolean;
  readonly hasArrived: boolean;
  /** Whether the current lesson step discusses the message. */
  readonly isFeatured: boolean;
  /** Whether the message is an error, a request from a failing client, or a request to a node that refuses it. */
  readonly isFailing: boolean;
  /** The midpoint of the route, an alternative position for the label. */
  readonly middle: BoardPoint;
}

/** How long a fast message stays visible at its receiver, in real seconds. */
const SEEN_SECONDS = 0.9;
/**
 * The longest simulated time for which a delivered message stays visible. An older message would look current at high
 * speeds.
 */
const SEEN_MICROS_MAX = 500_000;
/** The transit time from which a message counts as slow, and can be seen travelling. */
const SLOW_MICROS = 100_000;
const RADIUS = 5;
const DOTS_MAX = 60;
const REACH = 12;
const LABELLED_MAX = 8;
/**
 * The number of messages in a run above which ordinary messages get no labels, since these would change too fast to
 * read.
 */
const FLIGHTS_CALM_MAX = 300;
const [LABEL_LENGTH_MAX, FEATURED_LENGTH_MAX] = [24, 44];

export const isSlow = ({ sentAt, at }: Flight): boolean => at - sentAt >= SLOW_MICROS;

const isSame = (one: Flight, other: Flight): boolean =>
  one.at === other.at && one.from === other.from && one.to === other.to;

export interface DotContext {
  readonly source: BoardSource;
  /** The messages that are in transit long enough to be seen moving: see `isSlow`. */
  readonly slow: readonly Flight[];
  readonly featured: readonly Flight[];
  readonly layout: BoardLayout;
  readonly routes: Routes;
  readonly tallies: readonly SideTally[];
  readonly machineOf: ReadonlyMap<string, string>;
}

/**
 * Returns the dots visible at `now`, except those that cross a partition or involve a dead node. `speed` is in
 * simulated seconds per real second.
 */
export const dotsAt = (
  { source, slow, featured, layout, routes, tallies, machineOf }: DotContext,
  { cuts, servers, clients }: BoardState,
  now: number,
  speed: number,
): readonly Dot[] => {
  const { flights } = source.board;
  const span = Math.min(SEEN_MICROS_MAX, Math.max(20_000, SEEN_SECONDS * speed * 1e6));
  const [first, end] = [now - span, now + SLOW_MICROS].map((time) => firstNot(flights, ({ at }) => at <= time));
  const usual = [
    ...slow.filter(({ sentAt, at }) => sentAt <= now && now < at),
    ...flights.slice(first, end).filter((flight) => !isSlow(flight)),
  ];
  const told = featured
    .filter(({ at }) => at > now - span)
    .map((flight) => usual.find((other) => isSame(flight, other)) ?? flight);
  // Sort the newest messages first, so that they hide earlier messages on the same link.
  const seen = (
    told.length > 0
      ? [...new Set([...told, ...usual.filter(({ kind }) => kind !== 'vote' && kind !== 'order')])]
      : usual
  )
    .filter(({ sentAt }) => sentAt <= now)
    .sort((one, other) => other.at - one.at);
  const refusing = new Set(servers.filter(({ cluster }) => cluster?.isOk === false).map(({ name }) => name));
  const failing = new Set(clients.filter((client) => client.told === 'failed').map(({ name }) => name));
  const dead = new Set(servers.filter(({ state }) => state === 'dead').map(({ name }) => name));
  const named = (node: string): readonly string[] => [node, machineOf.get(node) ?? ''];
  const nodes = [...layout.cards.values()];
  const resting = new Set<string>();
  const dots = seen.flatMap((flight) => {
    const { from, to, kind, sentAt, at } = flight;
    const route = routes.between(from, to);
    if (route === undefined || dead.has(from) || dead.has(to) || isOutdatedVote(flight, tallies)) return [];
    const link = `${from} ${to} ${kind}`;
    const hasArrived = at <= now;
    if (isPartitioned(cuts, named(from), named(to)) || resting.has(link)) return [];
    if (hasArrived) resting.add(link);
    // The dot stops where it touches the receiver's card.
    const touching = Math.max(0.6, 1 - RADIUS / (3 * Math.hypot(route[3].x - route[2].x, route[3].y - route[2].y)));
    const place = onRoute(route, hasArrived ? touching : (touching * (now - sentAt)) / (at - sentAt));
    return {
      ...place,
      key: `${link} ${at}`,
      flight,
      middle: onRoute(route, 0.5),
      hasArrived,
      isHidden: nodes.some((card) => covers(card, place, 0)),
      isFeatured: told.includes(flight),
      isFailing: flight.isError === true || failing.has(from) || (kind === 'ask' && refusing.has(to)),
    };
  });
  return dots.slice(0, DOTS_MAX);
};

/**
 * Returns whether a failover message belongs to an earlier stage than the one displayed, such as a vote after the
 * election is won.
 */
const isOutdatedVote = (flight: Flight, tallies: readonly SideTally[]): boolean => {
  const stage = tallies.find(({ side }) => side.names.includes(flight.from))?.tally.stage;
  if (flight.kind !== 'vote' || isSlow(flight)) return false;
  if (stage === undefined) return flight.text !== BUS_TEXTS.fail;
  return stage === 'won' || stage === 'forced' || (stage === 'running' && labelOf(flight) === text('message.isDown'));
};

/** Returns an arrow for each message that has no permanent link to travel along. */
export const arrowsOf = (dots: readonly Dot[]): readonly BoardLink[] =>
  dots.flatMap(({ flight: { from, to, kind } }) =>
    kind === 'vote' || kind === 'order' || kind === 'protocol' ? [{ from, to, kind, isCut: false }] : [],
  );

/** Returns a message's label. Protocol messages are described in plain language. */
export const labelOf = ({ kind, text: said }: Flight): string => {
  if (said === SNAPSHOT_TEXT) return text('message.snapshot');
  if (kind !== 'vote') return said.replace(/^\[(?:message )?(.*)\]$/, '$1');
  if (said === BUS_TEXTS['auth-ack']) return text('message.vote');
  if (said === BUS_TEXTS.fail) return said;
  return text(said === BUS_TEXTS['auth-req'] || / \w{40}$/.test(said) ? 'message.asksVote' : 'message.isDown');
};

export const newDot = (): SVGGElement =>
  svg(
    'g',
    { tabindex: '0', role: 'button' },
    svg('title'),
    svg('circle', { class: 'reach', r: REACH }),
    svg('circle', { r: RADIUS }),
    svg('path', { class: 'cross', d: 'M-6 -6L6 6M6 -6L-6 6' }),
    svg('text'),
  );

/** Returns a predicate that selects the dots that get a label. */
export const labelledOf = (dots: readonly Dot[], source: BoardSource): ((dot: Dot) => boolean) => {
  const isBusy =
    !source.isLive && (source.board.flights.length > FLIGHTS_CALM_MAX || isSummarised(source.board.contents));
  const votes = dots.filter(({ flight }) => flight.kind === 'vote' || flight.kind === 'order');
  return (dot) => {
    const { flight, isHidden } = dot;
    if (isHidden) return false;
    if (flight.text === SNAPSHOT_TEXT) return true;
    if (dot.isFeatured)
      return (
        dot ===
        dots.find(
          (candidate) =>
            !candidate.isHidden && candidate.flight.text === flight.text && candidate.flight.kind === flight.kind,
        )
      );
    // Votes come in bursts. Label each burst once, so that votes do not displace the labels of writes.
    if (flight.kind === 'vote')
      return dot === votes.find((vote) => !vote.isHidden && labelOf(vote.flight) === labelOf(flight));
    return !isBusy && dots.length - votes.length <= LABELLED_MAX;
  };
};

const shortened = (said: string, lengthMax: number): string =>
  said.length > lengthMax ? `${said.slice(0, lengthMax - 1)}…` : said;

export const updateDot = (group: SVGGElement, dot: Dot, isLabelled: boolean, labels: Labels): void => {
  const { x, y, key, flight, middle, hasArrived, isFeatured, isFailing } = dot;
  const { kind, from, to, miss } = flight;
  const said = labelOf(flight);
  const sign = miss === undefined ? '' : '✕ ';
  set(group, {
    transform: `translate(${x.toFixed(1)},${y.toFixed(1)})`,
    class: `message${hasArrived ? ' arrived' : ''}${miss === undefined ? '' : ' missed'}`,
    'data-message': key,
  });
  set(group.children[2] as Element, { class: isFailing ? `${kind} failing` : kind });
  setTitle(group, withMiss(text('message.label', { said, kind: text(flightText(kind)), from, to }).trim(), miss));
  labels.reserve(boxAround(dot, RADIUS, RADIUS));
  labels.add({
    element: group.lastElementChild as SVGElement,
    origin: dot,
    wordings: isLabelled
      ? [
          shortened(said, isFeatured ? FEATURED_LENGTH_MAX : LABEL_LENGTH_MAX),
          shortened(said, LABEL_LENGTH_MAX),
          kind === 'vote' ? '' : (said.split(' ')[0] ?? ''),
        ].map((label) => label && sign + label)
      : [],
    spots: [
      // Clients are below their servers, so the space beside their line is free.
      ...(kind === 'ask' || kind === 'reply'
        ? [4, 10, -2].map((down) => ({ x: 10, y: down, anchor: 'start' }) as const)
        : []),
      { x: 0, y: -10 },
      { x: middle.x - x, y: middle.y - y - 9 },
      { x: 10, y: 4, anchor: 'start' },
      { x: -10, y: 4, anchor: 'end' },
      { x: 0, y: 20 },
      { x: 10, y: -10, anchor: 'start' },
      { x: -10, y: -10, anchor: 'end' },
      { x: 10, y: 16, anchor: 'start' },
      { x: -10, y: 16, anchor: 'end' },
      ...(isFeatured ? [18, -44, -60] : [18]).map((down) => ({ x: middle.x - x, y: middle.y - y + down })),
    ],
    rank: isFeatured ? 1 : kind === 'vote' || kind === 'order' ? 4 : 3,
    isBold: true,
  });
};
