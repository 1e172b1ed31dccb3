/**
 * The messages on the whiteboard: a dot for each, which passes beneath the cards, and a label while there are few. A
 * dot can be clicked and read.
 */
import type { BoardSource, BoardState } from '../model/story/boardState.ts';
import type { Flight } from '../model/story/flights.ts';
import { firstNot } from '../model/sorted.ts';
import { text } from '../texts/text.ts';
import { flightText } from '../ui/signs.ts';
import { set, svg } from '../ui/svg.ts';
import type { BoardLayout, Place } from './boardLayout.ts';
import { type Link, isParted } from './boardLinks.ts';
import type { SideTally } from './boardTallies.ts';
import { callIt } from './card.ts';
import { type Labels, boxAround } from './labels.ts';
import { type Routes, covers, onRoute } from './routes.ts';
import { SNAPSHOT_TEXT } from '../../sim/trace/messageDecoder.ts';
import { BUS_TEXTS } from '../../engine/cluster/busText.ts';

export interface Dot extends Place {
  readonly key: string;
  readonly flight: Flight;
  /** A card covers it. */
  readonly isHidden: boolean;
}

/** A message that arrives within a frame is shown afterwards, for so many seconds of the viewer's time. */
const SEEN_SECONDS = 0.9;
/** However fast the time runs, an older message would look like part of what happens now. */
const SEEN_MICROS_MAX = 2_000_000;
/** A slower one is shown where it really is. */
const SLOW_MICROS = 100_000;
/** The part of its way on which a dot is clear of both cards. */
const [SHARE_FIRST, SHARE_LAST] = [0.2, 0.8];
const RADIUS = 5;
const DOTS_MAX = 60;
const REACH = 12;
const LABELLED_MAX = 8;
/** With more messages in a run, labels would change faster than they can be read. */
const FLIGHTS_CALM_MAX = 300;
const LABEL_LENGTH_MAX = 24;

export const isSlow = ({ sentAt, at }: Flight): boolean => at - sentAt >= SLOW_MICROS;

export interface DotRoom {
  readonly source: BoardSource;
  /** The flights for which `isSlow` holds. */
  readonly slow: readonly Flight[];
  readonly layout: BoardLayout;
  readonly routes: Routes;
  readonly tallies: readonly SideTally[];
  readonly machineOf: ReadonlyMap<string, string>;
}

/** `speed`: simulated seconds in one of the viewer's. Nothing crosses a cut, or comes from or goes to a dead node. */
export const dotsAt = (
  { source, slow, layout, routes, tallies, machineOf }: DotRoom,
  { cuts, servers }: BoardState,
  now: number,
  speed: number,
): readonly Dot[] => {
  const { flights } = source.board;
  const span = Math.min(SEEN_MICROS_MAX, Math.max(20_000, SEEN_SECONDS * speed * 1e6));
  const [first, end] = [now - span, now].map((time) => firstNot(flights, ({ at }) => at <= time));
  const seen = [
    ...slow.filter(({ sentAt, at }) => sentAt <= now && now < at),
    ...flights.slice(first, end).filter((flight) => !isSlow(flight)),
  ];
  const dead = new Set(servers.filter(({ state }) => state === 'dead').map(({ name }) => name));
  const named = (node: string): readonly string[] => [node, machineOf.get(node) ?? ''];
  const nodes = [...layout.cards.values()];
  const last = new Map<string, number>();
  const dots = seen.flatMap((flight) => {
    const { from, to, kind, sentAt, at } = flight;
    const route = routes.between(from, to);
    if (route === undefined || dead.has(from) || dead.has(to) || isOvertaken(flight, tallies)) return [];
    const link = `${from} ${to} ${kind}`;
    const alike = seen.length > LABELLED_MAX ? link : `${link} ${flight.text}`;
    if (isParted(cuts, named(from), named(to)) || at - (last.get(alike) ?? -Infinity) < span / 2) return [];
    last.set(alike, at);
    const done = isSlow(flight) ? (now - sentAt) / (at - sentAt) : (now - at) / span;
    const share = SHARE_FIRST + done * (SHARE_LAST - SHARE_FIRST);
    const { x, y } = onRoute(route, share);
    return [{ key: `${link} ${at}`, flight, x, y, isHidden: nodes.some((card) => covers(card, { x, y }, 0)) }];
  });
  return dots.slice(0, DOTS_MAX);
};

/** A message of an earlier stage of the election than the tally of its sender shows. */
const isOvertaken = (flight: Flight, tallies: readonly SideTally[]): boolean => {
  const stage = tallies.find(({ side }) => side.names.includes(flight.from))?.tally.stage;
  if (flight.kind !== 'vote' || isSlow(flight)) return false;
  return stage === 'won' || stage === 'forced' || (stage === 'running' && labelOf(flight) === text('message.isDown'));
};

/** An arrow under each message that has no lasting link to travel on. */
export const arrowsOf = (dots: readonly Dot[]): readonly Link[] =>
  dots.flatMap(({ flight: { from, to, kind } }) =>
    kind === 'vote' || kind === 'order' ? [{ from, to, kind, isCut: false }] : [],
  );

/** Protocol messages get plain words. */
export const labelOf = ({ kind, text: said }: Flight): string => {
  if (said === SNAPSHOT_TEXT) return text('message.snapshot');
  if (kind !== 'vote') return said;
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
    svg('text'),
  );

/** Which dots get a label. `followed` is the command of the write that is followed. */
export const labelledOf = (dots: readonly Dot[], source: BoardSource, followed: string): ((dot: Dot) => boolean) => {
  const isBusy = !source.isLive && source.board.flights.length > FLIGHTS_CALM_MAX;
  const votes = dots.filter(({ flight }) => flight.kind === 'vote' || flight.kind === 'order');
  return (dot) => {
    const { flight, isHidden } = dot;
    if (isHidden) return false;
    if (flight.text === followed || flight.text === SNAPSHOT_TEXT) return true;
    // Votes come in bursts, which are labelled once and must not take the labels of writes.
    if (flight.kind === 'vote')
      return dot === votes.find((one) => !one.isHidden && labelOf(one.flight) === labelOf(flight));
    return !isBusy && dots.length - votes.length <= LABELLED_MAX;
  };
};

export const updateDot = (group: SVGGElement, dot: Dot, isLabelled: boolean, labels: Labels): void => {
  const { x, y, key, flight } = dot;
  const { kind, from, to } = flight;
  const said = labelOf(flight);
  set(group, { transform: `translate(${x.toFixed(1)},${y.toFixed(1)})`, class: 'message', 'data-message': key });
  set(group.children[2] as Element, { class: kind });
  callIt(group, text('message.label', { said, kind: text(flightText(kind)), from, to }).trim());
  labels.reserve(boxAround(dot, RADIUS, RADIUS));
  labels.add({
    element: group.lastElementChild as SVGElement,
    origin: dot,
    wordings: isLabelled ? [said.length > LABEL_LENGTH_MAX ? `${said.slice(0, LABEL_LENGTH_MAX - 1)}…` : said] : [],
    spots: [
      // Clients stand below their servers, so the room beside their line is free.
      ...(kind === 'ask' || kind === 'reply' ? [{ x: 10, y: 4, anchor: 'start' } as const] : []),
      { x: 0, y: -10 },
      { x: 10, y: 4, anchor: 'start' },
      { x: -10, y: 4, anchor: 'end' },
      { x: 0, y: 20 },
      { x: 10, y: -10, anchor: 'start' },
      { x: -10, y: -10, anchor: 'end' },
    ],
    rank: kind === 'vote' || kind === 'order' ? 4 : 3,
    isBold: true,
  });
};
