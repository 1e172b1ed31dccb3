/**
 * Data nodes and sentinels on the whiteboard. Filled is a primary, a ring a replica, crossed out is dead; a sentinel is
 * an eye.
 */
import type { BoardServer } from '../model/story/boardState.ts';
import type { LaneState } from '../model/lanes.ts';
import { text } from '../texts/text.ts';
import type { BoardLayout, Place } from './boardLayout.ts';
import { say, set, svg } from '../ui/svg.ts';

/** A name of so many letters has room in a circle of this radius. */
const INSIDE_MAX = 4;
const INSIDE_RADIUS = 14;
const EYE = 'M-13 0 Q0 -12 13 0 Q0 12 -13 0 Z';
/** How far the pupil goes towards whom it looks at. */
const GAZE = 4;
const TIMER_RADIUS = 17;
/** Below this there is no room for a word. */
const WORDS_RADIUS = 12;

/** A primary that stands still is one all the same: it will wake up as one. */
const isPrimary = ({ state, holds, name }: BoardServer): boolean =>
  state === 'primary' || (state === 'paused' && holds === name);

const lookOf = (server: BoardServer): string => (isPrimary(server) ? `primary ${server.state}` : server.state);

/** Between texts, so that they are words of their own to whoever reads them without the picture. */
export const BETWEEN = ' ';

export const newServer = (kind: 'data' | 'sentinel'): SVGGElement =>
  kind === 'sentinel'
    ? svg(
        'g',
        { class: 'eye', tabindex: '0', role: 'button' },
        svg('title'),
        svg('circle', { class: 'reach', r: 18 }),
        svg('circle', { class: 'timer', r: TIMER_RADIUS }),
        svg('path', { class: 'lid', d: EYE }),
        svg('circle', { class: 'pupil', r: 4.2 }),
        svg('path', { class: 'cross', d: 'M-10 -8 L10 8 M10 -8 L-10 8' }),
        svg('text', { class: 'sees' }),
      )
    : svg(
        'g',
        { class: 'server', tabindex: '0', role: 'button' },
        svg('title'),
        svg('circle', { class: 'body' }),
        svg('circle', { class: 'timer' }),
        svg('path', { class: 'cross' }),
        svg('path', { class: 'bars' }),
        svg('text', { class: 'name' }),
        BETWEEN,
        svg('text', { class: 'role' }),
        BETWEEN,
        svg('text', { class: 'more' }),
      );

const part = (group: SVGGElement, name: string): SVGElement => group.querySelector(`.${name}`) as SVGElement;

/** What is read aloud is what a resting pointer is told. */
export const callIt = (group: SVGGElement, said: string): void => {
  set(group, { 'aria-label': said });
  say(group.firstElementChild as Element, said);
};

/** The ring that runs down: what is left of it. */
const runDown = (ring: SVGElement, radius: number, timeLeft: number | null): void => {
  const around = 2 * Math.PI * radius;
  set(ring, {
    r: radius,
    'stroke-dasharray': `${((timeLeft ?? 0) * around).toFixed(1)} ${around.toFixed(1)}`,
    visibility: timeLeft === null ? 'hidden' : 'visible',
  });
};

const stateText = (state: LaneState): string => text(`state.${state}`);

export const updateServer = (
  group: SVGGElement,
  server: BoardServer,
  { radius, servers, cramped }: BoardLayout,
  shown: string,
): void => {
  const { name, state, slots, troubles } = server;
  const place = servers.get(name) as Place;
  // In a cluster it matters more which slots a primary has.
  const role =
    state === 'primary' && slots !== ''
      ? slots
      : isPrimary(server) && state === 'paused'
        ? `${stateText('primary')}, ${stateText(state)}`
        : stateText(state);
  const trouble = troubles
    .filter((one) => one !== 'pause' && one !== 'power' && one !== 'kill')
    .map((what) => text('board.trouble', { what }))
    .join(', ');
  // What is read aloud begins with what is seen.
  const said = [role, trouble, state === 'primary' && slots !== '' ? stateText(state) : '']
    .filter((one) => one !== '')
    .join(' ');
  set(group, {
    transform: `translate(${place.x.toFixed(1)},${place.y.toFixed(1)})`,
    class: `server ${lookOf(server)}`,
  });
  callIt(group, text('board.server', { name, said }));
  set(part(group, 'body'), { r: radius });
  runDown(part(group, 'timer'), radius + 5, server.timeLeft);
  const reach = radius * 0.62;
  set(part(group, 'cross'), { d: `M${-reach} ${-reach} L${reach} ${reach} M${reach} ${-reach} L${-reach} ${reach}` });
  const bar = radius * 0.3;
  set(part(group, 'bars'), {
    d: `M${-bar} ${-radius * 0.45} V${radius * 0.45} M${bar} ${-radius * 0.45} V${radius * 0.45}`,
  });
  const isInside = shown.length <= INSIDE_MAX && radius >= INSIDE_RADIUS && state !== 'paused' && state !== 'dead';
  const hasWords = radius >= WORDS_RADIUS && !cramped.has(name);
  let y = radius + 17;
  const line = (element: SVGElement, words: string): void => {
    say(element, hasWords || (element.classList.contains('name') && radius >= RADIUS_NAMED) ? words : '');
    set(element, { y });
    if (words !== '') y += 16;
  };
  if (isInside) {
    say(part(group, 'name'), shown);
    set(part(group, 'name'), { y: 5.5, 'font-size': radius > 26 ? 17 : 13 });
  } else {
    set(part(group, 'name'), { 'font-size': 14 });
    line(part(group, 'name'), shown);
  }
  set(part(group, 'name'), { 'data-inside': String(isInside) });
  line(part(group, 'role'), role);
  line(part(group, 'more'), trouble);
};

const RADIUS_NAMED = 7;

/** `room`: whether there is any for words beside it. */
export const updateEye = (
  group: SVGGElement,
  server: BoardServer,
  { servers, beside }: BoardLayout,
  hasRoom: boolean,
): void => {
  const { name, holds, state } = server;
  const place = servers.get(name) as Place;
  const seen = holds === null ? undefined : servers.get(holds);
  const said =
    holds === null ? stateText(state) : text(state === 'leader' ? 'board.leads' : 'board.sees', { primary: holds });
  set(group, { transform: `translate(${place.x.toFixed(1)},${place.y.toFixed(1)})`, class: `eye ${state}` });
  callIt(group, text('board.sentinel', { name, said }));
  const [dx, dy] = seen === undefined ? [0, 0] : [seen.x - place.x, seen.y - place.y];
  const away = Math.max(1, Math.hypot(dx, dy));
  set(part(group, 'pupil'), {
    cx: (dx / away) * GAZE * 1.3,
    cy: (dy / away) * GAZE * 0.6,
    visibility: state === 'dead' || state === 'paused' ? 'hidden' : 'visible',
  });
  runDown(part(group, 'timer'), TIMER_RADIUS, server.timeLeft);
  const isBeside = beside.has(name);
  say(part(group, 'sees'), hasRoom ? said : '');
  set(part(group, 'sees'), { x: 0, y: isBeside ? -22 : 30 });
};
