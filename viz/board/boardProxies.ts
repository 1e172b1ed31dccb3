/** Proxies on the whiteboard: a bar between the clients and the data nodes, with a line to each server that it uses. */
import type { BoardServer } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import { say, set, svg } from '../ui/svg.ts';
import type { Place } from './boardLayout.ts';
import { callIt } from './boardServers.ts';
import { type Box, boxAround, widthOf } from './labels.ts';

const PROXY_HEIGHT = 24;
const WIDTH_MAX = 190;
const PADDING = 14;

export const newProxy = (): SVGGElement =>
  svg(
    'g',
    { class: 'proxy', tabindex: '0', role: 'button' },
    svg('title'),
    svg('rect', { rx: PROXY_HEIGHT / 2, y: -PROXY_HEIGHT / 2, height: PROXY_HEIGHT }),
    svg('text', { class: 'name', y: 4.5 }),
  );

/** `room`: the width that it may take. `short`: its name where the whole does not fit. Returns its outline. */
export const updateProxy = (group: SVGGElement, proxy: BoardServer, place: Place, room: number, short: string): Box => {
  const { name, state, pod, routes = [] } = proxy;
  const isIdle = state === 'proxy' && routes.length === 0;
  const isUnready = pod !== undefined && pod !== 'ready';
  const status = isUnready ? text(`pod.${pod}`) : isIdle ? text('board.noServer') : text(`state.${state}`);
  const fitting = [
    ...(state === 'proxy' && !isIdle && !isUnready ? [] : [`${name}: ${status}`, `${short}: ${status}`]),
    name,
    short,
  ].find((words) => widthOf(words, true) + PADDING <= Math.min(room, WIDTH_MAX));
  const width = Math.min(room, Math.max(2 * PROXY_HEIGHT, widthOf(fitting ?? '', true) + PADDING));
  set(group, {
    transform: `translate(${place.x.toFixed(1)},${place.y.toFixed(1)})`,
    class: `proxy ${isIdle ? 'unserved' : state === 'proxy' ? 'running' : state}`,
  });
  const said = routes.length === 0 ? status : `${status}, ${text('board.routes', { servers: routes.join(', ') })}`;
  callIt(group, text('board.server', { name, said }));
  set(group.querySelector('rect') as SVGElement, { x: -width / 2, width });
  say(group.querySelector('.name') as SVGElement, fitting ?? '');
  return boxAround(place, width / 2, PROXY_HEIGHT / 2);
};
