/**
 * The card of a data node: its name, its role and its data, always in that order. The name of a primary is on a filled
 * row. A badge beside the name repeats a state that needs attention, or shows the readiness of a pod.
 */
import { stepLabel } from '../ui/actionTexts.ts';
import type { BoardServer } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import { set, svg } from '../ui/svg.ts';
import type { CardBox } from './boardLayout.ts';
import { drawCountdown, drawFrame, joined, nameWordings, newCard, part, setTitle, texts, writeRow } from './card.ts';
import { type CardDetail, FOOT_HEIGHT, HEAD_HEIGHT, SHOWN_AS_STATE, STRIP_HEIGHT } from './cardSizes.ts';
import { cardText, drawDataLines } from './dataLines.ts';
import { countWordings, newStrip, stripText, updateStrip, warningWordings } from './writeStrip.ts';
import { isKey } from '../model/mechanism/cards.ts';
import { widthOf } from './labels.ts';

const BADGE_RADIUS = 7;
const CLUSTERDOWN = 'CLUSTERDOWN';

/** The SVG path of each badge. The shapes differ, so that badges can be told apart without colour. */
const BADGES = {
  dead: 'M-3 -3L3 3M3 -3L-3 3',
  paused: 'M-2 -3.2V3.2M2 -3.2V3.2',
  loading: 'M-3 -4H3L-3 4H3Z',
  syncing: 'M0 -4V4M-3 1L0 4L3 1',
  blocked: 'M-4 0H4',
  empty: 'M-2.8 0a2.8 2.8 0 1 0 5.6 0a2.8 2.8 0 1 0-5.6 0M-4 4L4 -4',
  ready: 'M-3 0L-1 2.5L3 -2.5',
  unready: 'M0 -4V1M0 3.8V3.9',
} as const;

/** Returns whether the server is a primary. A paused primary counts, since it will resume as a primary. */
const isPrimary = ({ state, holds, name }: BoardServer): boolean =>
  state === 'primary' || (state === 'paused' && holds === name);

export const newServer = (): SVGGElement =>
  newCard(
    svg('g', { class: 'corner' }, svg('circle', { class: 'timer' }), newBadge()),
    ...texts('name', 'role'),
    svg('g', { class: 'data' }),
    newStrip(),
  );

const newBadge = (): SVGElement => svg('g', { class: 'badge' }, svg('circle', { r: BADGE_RADIUS }), svg('path'));

export const podText = ({ pod }: BoardServer): string => (pod === undefined ? '' : text(`pod.${pod}`));

/**
 * Returns the alternative texts for a node's role, longest first. A broken replication link is shown on the link, not
 * here.
 */
const roleWordings = (server: BoardServer): readonly string[] => {
  const { state, slots, condition, holds, cluster } = server;
  if (state === 'dead' && slots !== '') return [joined(text('state.dead'), slots), text('state.dead')];
  if (state === 'dead' || (state === 'starting' && condition === undefined)) return [text(`state.${state}`)];
  const role = isPrimary(server) ? text('state.primary') : holds === null ? '' : text('state.replica');
  const isSpecial = state === 'paused' || state === 'syncing' || state === 'candidate';
  const special = condition === undefined ? (isSpecial ? text(`state.${state}`) : '') : text(`board.${condition}`);
  if (special !== '') return [joined(role, special), special];
  if (cluster?.isAlone === true && !cluster.isOk) return [text('slots.alone'), text('slots.alone.short')];
  if (cluster?.isOk === false) return [joined(role, CLUSTERDOWN), CLUSTERDOWN, text('slots.down.short')];
  if (cluster !== undefined && state === 'primary' && slots === '') return [joined(role, text('slots.none')), role];
  return state === 'primary' && slots !== '' ? [`${role} ${slots}`, role] : [role || text('state.replica')];
};

/**
 * Returns alternative texts, longest first, for the peers that a cluster node sees as PFAIL or FAIL and the slots that
 * it is moving.
 */
const clusterWordings = ({ cluster }: BoardServer, shortOf: (name: string) => string): readonly string[] => {
  const parts = (['failed', 'suspected', 'migrating', 'importing'] as const).flatMap((kind) => {
    const list = (cluster?.[kind] ?? []).map((one) => shortOf(String(one)));
    return list.length === 0
      ? []
      : [{ kind, list: list.join(', '), brief: list.length > 1 ? `×${list.length}` : list.join() }];
  });
  if (parts.length === 0) return [];
  return [
    joined(...parts.map(({ kind, list }) => text(`slots.${kind}`, { list }))),
    joined(...parts.map(({ kind, list }) => text(`slots.${kind}.short`, { list }))),
    joined(...parts.map(({ kind, brief }) => text(`slots.${kind}.short`, { list: brief }))),
  ];
};

const troublesOf = (server: BoardServer): readonly string[] => {
  const { troubles, priority, state, pod } = server;
  return [
    ...(pod === undefined || pod === 'ready' ? [] : [podText(server)]),
    ...troubles.filter((trouble) => !SHOWN_AS_STATE.includes(trouble)).map(stepLabel),
    ...(priority === undefined || state === 'dead' || isPrimary(server) ? [] : [text('board.priority', { priority })]),
  ];
};

/** Returns whether to flag a node as empty. A node whose shard has never had a write is not flagged. */
const isEmptyNode = ({ card, holding }: BoardServer): boolean =>
  card === undefined ? holding?.isEmpty === true : card.isEmpty && (card.hasHadKeys || (holding?.behind ?? 0) > 0);

const badgeOf = (server: BoardServer): keyof typeof BADGES | null => {
  const { state, condition, pod } = server;
  if (state === 'dead' || state === 'paused' || state === 'syncing') return condition ?? state;
  const readiness = pod === undefined ? null : pod === 'ready' ? pod : 'unready';
  return condition ?? (isEmptyNode(server) ? 'empty' : readiness);
};

/** Updates a data node's card. `shortOf` abbreviates names that do not fit. */
export const updateServer = (
  group: SVGGElement,
  server: BoardServer,
  box: CardBox,
  { lines, hasStrip, hasBusPort }: CardDetail,
  shortOf: (name: string) => string,
): void => {
  const { name, state, card, condition, timeLeft, pod, cluster } = server;
  const view = clusterWordings(server, shortOf);
  const down = cluster?.isOk === false && !cluster.isAlone ? 'cluster-down' : '';
  const [isDead, badge, roles, troubles] = [
    state === 'dead',
    badgeOf(server),
    roleWordings(server),
    troublesOf(server),
  ];
  const inside = drawFrame(group, box, ['server', isPrimary(server) ? 'primary' : '', state, condition ?? '', down]);
  set(group, { 'data-pod': pod ?? '', 'data-badge': badge ?? '' });
  // A node's writes are unknown until it has finished loading.
  const holding =
    server.holding === undefined || condition === 'loading'
      ? null
      : { ...server.holding, isEmpty: isEmptyNode(server) };
  const said = joined(
    roles[0] ?? '',
    state === 'waiting' ? text('board.linkDown') : '',
    holding === null ? '' : stripText(holding, isDead),
    card === undefined ? '' : cardText(card),
    view[0] ?? '',
    ...troubles,
    pod === 'ready' ? podText(server) : '',
  );
  setTitle(group, text('board.server', { name, said }));
  const corner = badge === null && timeLeft === null ? 0 : 2 * BADGE_RADIUS + 2;
  writeRow(part(group, 'name'), { ...inside, width: inside.width - corner }, 0, nameWordings(name, shortOf(name)), {
    isBold: true,
  });
  set(part(group, 'corner'), {
    transform: `translate(${(box.width / 2 - 11).toFixed(1)},${inside.top + HEAD_HEIGHT / 2})`,
  });
  set(part(group, 'badge').lastElementChild as Element, { d: badge === null ? '' : BADGES[badge] });
  drawCountdown(part(group, 'timer'), BADGE_RADIUS, timeLeft);
  // Measure the longest possible slot range, not this node's, so that either all primaries' cards show their slots or
  // none does.
  const hasRanges = server.slots === '' || widthOf(`${text('state.primary')} 10923-16383`) <= inside.width;
  // If the role and CLUSTERDOWN do not fit on one row, CLUSTERDOWN takes a data line, provided that another remains.
  const isDownApart = roles[1] === CLUSTERDOWN && lines > 1 && widthOf(roles[0] ?? '') > inside.width;
  const fitting = isDownApart ? [text(isPrimary(server) ? 'state.primary' : 'state.replica')] : roles;
  writeRow(
    part(group, 'role'),
    inside,
    1,
    hasRanges ? fitting : fitting.filter((role) => !role.endsWith(server.slots)),
  );
  // Omit the write count if the card lists the keys.
  const isListed = card !== undefined && (card.keys !== null || (isDead && card.data.some(({ what }) => isKey(what))));
  const data = {
    count: holding === null || isListed ? [] : countWordings(holding, isDead),
    warning: holding === null || isDead ? [] : warningWordings(holding),
    card,
    down: isDownApart ? roles.slice(1) : [],
    view,
    busPort:
      hasBusPort === true && cluster !== undefined
        ? [text('slots.busPort', { port: String(cluster.busPort) }), `@${cluster.busPort}`]
        : [],
    troubles: troubles.length === 0 ? [] : [joined(...troubles), troubles[0] ?? ''],
  };
  drawDataLines(part(group, 'data'), data, inside, lines);
  set(part(group, 'holding'), { display: hasStrip && (server.holding?.scale ?? 0) > 0 ? 'inline' : 'none' });
  if (server.holding !== undefined)
    updateStrip(part(group, 'holding'), server.holding, inside.width, box.height / 2 - FOOT_HEIGHT - STRIP_HEIGHT + 2);
};
