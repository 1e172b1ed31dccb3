/**
 * Finds the route from the edge of one card to the edge of another: a straight line if it is clear, otherwise an arc
 * around the other cards.
 */
import type { BoardLayout, BoardPoint, CardBox } from './boardLayout.ts';

/** A cubic Bézier curve. */
export type Route = readonly [BoardPoint, BoardPoint, BoardPoint, BoardPoint];

/** The minimum length of a route, in pixels. A shorter line could not show a message or the link's state. */
const LENGTH_MIN = 24;
const CLEARANCE = 2;
const SAMPLES = 24;
const BOWS = [16, 34, 60];
/** Factors that make a longer arc higher and start further out, so that the arcs from one card do not coincide. */
const [BOW_BY_LENGTH, PORT_LENGTH] = [1 / 14, 1400];

/** Returns the point at the fraction `share` along a route. */
export const onRoute = (route: Route, share: number): BoardPoint => {
  const rest = 1 - share;
  const weights = [rest ** 3, 3 * rest ** 2 * share, 3 * rest * share ** 2, share ** 3];
  const sum = (axis: 'x' | 'y'): number =>
    route.reduce((total, point, index) => total + point[axis] * (weights[index] as number), 0);
  return { x: sum('x'), y: sum('y') };
};

const pair = ({ x, y }: BoardPoint): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

export const pathOf = ([start, ...others]: Route): string => `M${pair(start)}C${others.map(pair).join(' ')}`;

/** The head of an arrow at the end of a route. */
export const headOf = ([, , before, end]: Route): string => {
  const angle = Math.atan2(before.y - end.y, before.x - end.x);
  const barb = (turn: number): string =>
    pair({ x: end.x + 9 * Math.cos(angle + turn), y: end.y + 9 * Math.sin(angle + turn) });
  return `M${barb(0.45)}L${pair(end)}L${barb(-0.45)}`;
};

/** Returns where the line from a card's centre towards a point crosses the card's edge. */
const edgeOf = ({ x, y, width, height }: CardBox, to: BoardPoint): BoardPoint => {
  const [dx, dy] = [to.x - x, to.y - y];
  const share = Math.min(width / 2 / Math.abs(dx), height / 2 / Math.abs(dy));
  return { x: x + dx * share, y: y + dy * share };
};

const line = (from: BoardPoint, to: BoardPoint): Route => {
  const at = (share: number): BoardPoint => ({
    x: from.x + (to.x - from.x) * share,
    y: from.y + (to.y - from.y) * share,
  });
  return [from, at(1 / 3), at(2 / 3), to];
};

/** Returns an arc that leaves both cards on the same side: the top or left if `sign` is -1. */
const arc = (from: CardBox, to: CardBox, axis: 'x' | 'y', sign: number, bow: number): Route => {
  const [along, across, lengthwise] =
    axis === 'y' ? (['x', 'height', 'width'] as const) : (['y', 'width', 'height'] as const);
  const toward = Math.sign(to[along] - from[along]);
  const inset = Math.max(-0.3, 0.4 - Math.abs(to[along] - from[along]) / PORT_LENGTH);
  const port = (box: CardBox, inward: number): BoardPoint => ({
    ...box,
    [axis]: box[axis] + (sign * box[across]) / 2,
    [along]: box[along] + inward * inset * box[lengthwise],
  });
  const [start, end] = [port(from, toward), port(to, -toward)];
  const level = sign * Math.max(sign * start[axis], sign * end[axis]) + sign * bow;
  const lean = (end[along] - start[along]) / 10;
  const control = (point: BoardPoint, inward: number): BoardPoint => ({
    ...point,
    [axis]: level,
    [along]: point[along] + inward,
  });
  return [start, control(start, lean), control(end, -lean), end];
};

/** Yields candidate routes between two cards, best first. */
function* candidates(from: CardBox, to: CardBox): Generator<Route> {
  const down = Math.sign(to.y - from.y);
  const straight = [line(edgeOf(from, to), edgeOf(to, from))];
  if (Math.abs(to.y - from.y) > (from.height + to.height) / 2)
    straight.push(
      line({ x: from.x, y: from.y + (down * from.height) / 2 }, { x: to.x, y: to.y - (down * to.height) / 2 }),
    );
  yield* straight;
  for (const bow of [Math.max(BOWS[0] ?? 0, Math.abs(to.x - from.x) * BOW_BY_LENGTH), ...BOWS])
    for (const axis of ['y', 'x'] as const) for (const sign of [-1, 1]) yield arc(from, to, axis, sign, bow);
}

/** Computes and caches the routes of one layout. */
export class Routes {
  private readonly layout: BoardLayout;
  private readonly found: Map<string, Route> = new Map();

  constructor(layout: BoardLayout) {
    this.layout = layout;
  }

  /** Returns the route between two nodes, which is the same in both directions, or undefined if either has no card. */
  between(from: string, to: string): Route | undefined {
    const [start, end] = [this.layout.cards.get(from), this.layout.cards.get(to)];
    if (start === undefined || end === undefined || start === end) return undefined;
    const key = from < to ? `${from} ${to}` : `${to} ${from}`;
    const route = this.found.get(key) ?? (from < to ? this.best(start, end) : this.best(end, start));
    this.found.set(key, route);
    return from < to ? route : [route[3], route[2], route[1], route[0]];
  }

  private best(from: CardBox, to: CardBox): Route {
    let best: { readonly route: Route; readonly cost: number } | undefined;
    for (const route of candidates(from, to)) {
      const cost = this.costOf(route, from, to);
      if (cost < (best?.cost ?? Infinity)) best = { route, cost };
      if (cost === 0) break;
    }
    return (best as { readonly route: Route }).route;
  }

  /**
   * Returns a penalty for a line between two cards. It grows with the length that passes under cards or leaves the
   * diagram. If a partition puts both cards on one side, leaving that side counts too.
   */
  private costOf(route: Route, from: CardBox, to: CardBox): number {
    const { cards, sides, top, width, height } = this.layout;
    const side = sides.find((candidate) =>
      [from, to].every(({ x }) => candidate.left < x && x < candidate.left + candidate.width),
    );
    const [left, right] = side === undefined ? [0, width] : [side.left, side.left + side.width];
    let [cost, length, last] = [0, 0, route[0]];
    for (let sample = 1; sample < SAMPLES; sample++) {
      const point = onRoute(route, sample / SAMPLES);
      const step = Math.hypot(point.x - last.x, point.y - last.y);
      if (point.x < left || point.x > right || point.y < top || point.y > height) cost += 4 * step;
      for (const box of cards.values())
        if (covers(box, point, box === from || box === to ? -1 : CLEARANCE)) cost += step;
      [length, last] = [length + step, point];
    }
    return cost + (route[0].y === route[3].y && length < LENGTH_MIN ? LENGTH_MIN : 0);
  }
}

/** Whether a point is on a card, or within `margin` of it. */
export const covers = ({ x, y, width, height }: CardBox, point: BoardPoint, margin: number): boolean =>
  Math.abs(point.x - x) < width / 2 + margin && Math.abs(point.y - y) < height / 2 + margin;
