/** Proxies on the whiteboard: a bar between the clients and the data nodes, with a line to each server that it uses. */
import type { BoardServer } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import { set, setText, svg } from '../ui/svg.ts';
import type { CardBox } from './boardLayout.ts';
import { fitted, nameWordings, part, setTitle } from './card.ts';

const PADDING = 14;

export const newProxy = (): SVGGElement =>
  svg(
    'g',
    { class: 'proxy', tabindex: '0', role: 'button' },
    svg('title'),
    svg('rect', { class: 'body' }),
    svg('text', { class: 'name', y: 4.5 }),
  );

/** Updates a proxy's bar. `short` is the name to show if the full name does not fit. */
export const updateProxy = (group: SVGGElement, proxy: BoardServer, box: CardBox, short: string): void => {
  const { name, state, pod, routes = [] } = proxy;
  const { x, y, width, height } = box;
  const isIdle = state === 'proxy' && routes.length === 0;
  const isUnready = pod !== undefined && pod !== 'ready';
  const status = isUnready ? text(`pod.${pod}`) : isIdle ? text('board.noServer') : text(`state.${state}`);
  const wordings = [
    ...(state === 'proxy' && !isIdle && !isUnready ? [] : [`${name}: ${status}`, `${short}: ${status}`]),
    ...nameWordings(name, short),
  ];
  set(group, {
    transform: `translate(${x.toFixed(1)},${y.toFixed(1)})`,
    class: `proxy ${isIdle ? 'unserved' : state === 'proxy' ? 'running' : state}`,
  });
  const said = routes.length === 0 ? status : `${status}, ${text('board.routes', { servers: routes.join(', ') })}`;
  setTitle(group, text('board.server', { name, said }));
  set(part(group, 'body'), { x: -width / 2, y: -height / 2, width, height, rx: height / 2 });
  setText(part(group, 'name'), fitted(wordings, width - PADDING, true));
};
