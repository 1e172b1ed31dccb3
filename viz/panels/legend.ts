/**
 * What signs mean, group by group: first those of the whiteboard, as they are drawn there; those of the lanes are
 * folded away.
 */
import type { BoardServer } from '../model/story/boardState.ts';
import { element } from '../ui/dom.ts';
import { type TextKey, text } from '../texts/text.ts';
import type { BoardLayout } from '../board/boardLayout.ts';
import { newServer, updateEye, updateServer } from '../board/boardServers.ts';
import { SIGNS, type Sign, type SignGroup } from '../ui/signs.ts';
import { svg } from '../ui/svg.ts';

const GROUPS: readonly (readonly [SignGroup, TextKey])[] = [
  ['lanes', 'legend.lanes'],
  ['writes', 'legend.writes'],
  ['messages', 'legend.messages'],
  ['marks', 'legend.marks'],
  ['spans', 'legend.spans'],
];

export const legend = (): readonly HTMLElement[] => [
  element(
    'div',
    { id: 'legend' },
    element('dl', {}, group('stage', 'legend.stage'), group('dots', 'legend.dots')),
    element(
      'details',
      {},
      element('summary', {}, text('lanes.every')),
      element('dl', {}, ...GROUPS.map(([name, title]) => group(name, title))),
    ),
  ),
];

/** What is never drawn needs no explanation. */
const group = (name: SignGroup, title: TextKey): HTMLElement =>
  element(
    'div',
    {},
    element('dt', {}, text(title)),
    element(
      'dd',
      {},
      ...SIGNS.filter((sign) => sign.group === name && sign.drawn !== 'none').map((sign) =>
        element('span', { 'data-sign': `${name}.${sign.name}` }, picture(sign), text(sign.says)),
      ),
    ),
  );

const COLOURS: Readonly<Partial<Record<SignGroup, string>>> = { lanes: 'state', writes: 'fate', messages: 'message' };

const picture = (sign: Sign): Element => {
  if (sign.group === 'stage' || sign.group === 'dots') return boardIcon(sign);
  if (sign.group === 'marks') return element('b', {}, sign.drawn);
  const colour =
    sign.group === 'spans' ? (sign.name === 'now' ? 'accent' : 'fault') : `${COLOURS[sign.group] ?? ''}-${sign.name}`;
  return element('i', { class: `swatch ${sign.drawn}`, style: `--colour: var(--${colour})` });
};

const SIDE = 34;
const CENTRE = SIDE / 2;

/** Drawn by what draws the whiteboard itself. */
const boardIcon = ({ group: place, name, drawn }: Sign): SVGSVGElement => {
  const icon = svg('svg', { class: 'board icon', width: SIDE, height: SIDE, 'aria-hidden': 'true' });
  if (place === 'dots')
    icon.append(svg('g', { class: 'dots' }, svg('circle', { class: drawn, cx: CENTRE, cy: CENTRE, r: 5 })));
  else if (name === 'tear')
    icon.append(
      svg('path', {
        class: drawn,
        d: `M${CENTRE - 5} 2 L${CENTRE + 5} 10 L${CENTRE - 5} 18 L${CENTRE + 5} 26 L${CENTRE - 5} 33`,
      }),
    );
  else {
    const isEye = drawn.startsWith('eye');
    const made = newServer(isEye ? 'sentinel' : 'data');
    for (const attribute of ['tabindex', 'role']) made.removeAttribute(attribute);
    const state = name === 'timer' ? 'replica' : (name as BoardServer['state']);
    const server: BoardServer = {
      name: '',
      kind: isEye ? 'sentinel' : 'data',
      state,
      holds: null,
      slots: '',
      troubles: [],
      timeLeft: name === 'timer' ? 0.6 : null,
    };
    const here = new Map([['', { x: CENTRE, y: CENTRE }]]);
    const layout: BoardLayout = {
      sides: [],
      servers: here,
      beside: new Set(),
      cramped: new Set(['']),
      clients: new Map(),
      radius: 11,
      cell: SIDE,
      clientWidth: 0,
      width: SIDE,
      height: SIDE,
    };
    if (isEye) updateEye(made, server, layout, false);
    else updateServer(made, server, layout, '');
    made.removeAttribute('aria-label');
    icon.append(made);
  }
  return icon;
};
