/**
 * The legend of symbols, by group. The whiteboard's symbols come first, drawn as they appear there; the timeline's are
 * collapsed.
 */
import type { BoardServer } from '../model/story/boardState.ts';
import { element } from '../ui/dom.ts';
import { type TextKey, text } from '../texts/text.ts';
import type { NodeWrites } from '../model/mechanism/nodeWrites.ts';
import { newSentinel, updateSentinel } from '../board/boardSentinels.ts';
import { newServer, updateServer } from '../board/boardServers.ts';
import { HEAD_HEIGHT, heightOf } from '../board/cardSizes.ts';
import { newStrip, updateStrip } from '../board/writeStrip.ts';
import { type LegendSymbol, SYMBOLS, type SymbolGroup } from '../ui/symbols.ts';
import { svg } from '../ui/svg.ts';

const GROUPS: readonly (readonly [SymbolGroup, TextKey])[] = [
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
      element('summary', {}, text('page.timeline')),
      element('dl', {}, ...GROUPS.map(([name, title]) => group(name, title))),
    ),
  ),
];

/** Renders one group of the legend, omitting symbols that are never drawn. */
const group = (name: SymbolGroup, title: TextKey): HTMLElement =>
  element(
    'div',
    {},
    element('dt', {}, text(title)),
    element(
      'dd',
      {},
      ...SYMBOLS.filter((sign) => sign.group === name && sign.drawn !== 'none').map((sign) =>
        element('span', { 'data-sign': `${name}.${sign.name}` }, picture(sign), text(sign.says)),
      ),
    ),
  );

const COLOURS: Readonly<Partial<Record<SymbolGroup, string>>> = { lanes: 'state', writes: 'fate', messages: 'message' };

const picture = (sign: LegendSymbol): Element => {
  if (sign.group === 'stage' || sign.group === 'dots') return boardIcon(sign);
  if (sign.group === 'marks') return element('b', {}, sign.drawn);
  const colour =
    sign.group === 'spans'
      ? sign.name === 'now' || sign.name === 'timer'
        ? 'text'
        : 'fault'
      : `${COLOURS[sign.group] ?? ''}-${sign.name}`;
  return element('i', { class: `swatch ${sign.drawn}`, style: `--colour: var(--${colour})` });
};

const SIDE = 34;
const CENTRE = SIDE / 2;

const HOLDING: NodeWrites = {
  parts: [
    { from: 0, to: 2, term: 0 },
    { from: 2, to: 4, term: 1 },
  ],
  count: 4,
  onDisk: 0,
  newest: null,
  diverged: 0,
  behind: 0,
  isEmpty: false,
  isPartlyUnknown: false,
  scale: 5,
};
const SUSPICION = {
  suspect: '',
  isOdown: false,
  quorum: 0,
  needed: 0,
  election: 'none',
  epoch: 0,
  voters: [],
} as const;

/**
 * The fake server states from which legend icons are drawn. A symbol that is itself a state, such as `primary`, needs
 * no entry.
 */
const SAMPLES: Readonly<Record<string, Partial<BoardServer>>> = {
  timer: { state: 'replica', timeLeft: 0.6 },
  loading: { state: 'starting', condition: 'loading' },
  blocked: { state: 'primary', condition: 'blocked' },
  empty: { state: 'replica', holding: { ...HOLDING, parts: [], count: 0, isEmpty: true } },
  writes: { state: 'replica', holding: HOLDING },
  disk: { state: 'replica', holding: { ...HOLDING, onDisk: 3 } },
  diverged: { state: 'replica', holding: { ...HOLDING, diverged: 2 } },
  suspects: { state: 'sentinel', suspicion: SUSPICION },
  odown: { state: 'sentinel', suspicion: { ...SUSPICION, isOdown: true } },
  ready: { state: 'replica', pod: 'ready' },
  notReady: { state: 'replica', pod: 'notReady' },
};

/** Renders a legend icon with the whiteboard's own drawing code. */
const boardIcon = ({ group: place, name, drawn }: LegendSymbol): SVGSVGElement => {
  const icon = svg('svg', { class: 'board icon', width: SIDE, height: SIDE, 'aria-hidden': 'true' });
  if (place === 'dots')
    icon.append(svg('g', { class: 'dots' }, svg('circle', { class: drawn, cx: CENTRE, cy: CENTRE, r: 5 })));
  else if (name === 'break') icon.append(svg('path', { class: 'tear', d: 'M12 12l10 10m0 -10l-10 10' }));
  else if (name === 'tear')
    icon.append(
      svg('path', {
        class: drawn,
        d: `M${CENTRE - 5} 2 L${CENTRE + 5} 10 L${CENTRE - 5} 18 L${CENTRE + 5} 26 L${CENTRE - 5} 33`,
      }),
    );
  else if (name === 'waiting')
    icon.append(svg('g', { class: 'links' }, svg('path', { class: drawn, d: `M0 ${CENTRE}H${SIDE}` })));
  else icon.append(sampleOf(name, drawn));
  return icon;
};

/** Renders a sample for the legend: a small card without text, or only a write strip. */
const sampleOf = (name: string, drawn: string): SVGElement => {
  const state = name as BoardServer['state'];
  const bare = { name: '', kind: 'data', state, holds: null, slots: '', troubles: [], timeLeft: null } as const;
  const server: BoardServer = { ...bare, ...SAMPLES[name] };
  if (drawn.startsWith('strip')) {
    const strip = newStrip();
    updateStrip(strip, server.holding ?? HOLDING, SIDE, CENTRE - 5);
    return svg('g', { transform: `translate(${CENTRE},0)` }, strip);
  }
  const isEye = drawn.startsWith('eye');
  const made = isEye ? newSentinel() : newServer();
  const box = { x: CENTRE, y: CENTRE, width: SIDE - 2, height: isEye ? HEAD_HEIGHT : heightOf(1) - 10 };
  if (isEye) updateSentinel(made, server, box, undefined, String);
  else updateServer(made, server, box, { lines: 0, hasStrip: false }, String);
  for (const attribute of ['tabindex', 'role']) made.removeAttribute(attribute);
  for (const words of made.querySelectorAll('text, title')) words.remove();
  return made;
};
