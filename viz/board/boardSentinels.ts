/**
 * The card of a sentinel: an eye that faces the node it sees as primary, its name and its status. A sentinel that
 * shares a machine with a data node is a single row on top of that node's card.
 */
import type { BoardServer } from '../model/story/boardState.ts';
import { text } from '../texts/text.ts';
import { set, svg } from '../ui/svg.ts';
import type { BoardPoint, CardBox } from './boardLayout.ts';
import { podText } from './boardServers.ts';
import { drawCountdown, drawFrame, joined, nameWordings, newCard, part, setTitle, texts, writeRow } from './card.ts';
import { HEAD_HEIGHT, heightOf } from './cardSizes.ts';

const EYE = 'M-8 0Q0 -9 8 0Q0 9 -8 0Z';
const EYE_WIDTH = 21;
/** A sentinel is drawn as an eye. This is how far its pupil shifts towards the primary's card, in pixels. */
const GAZE = 2.5;
const TIMER_RADIUS = 9;

export const newSentinel = (): SVGGElement =>
  newCard(
    svg(
      'g',
      { class: 'sight' },
      svg('circle', { class: 'timer' }),
      svg('path', { class: 'lid', d: EYE }),
      svg('circle', { class: 'pupil', r: 2.6 }),
      svg('path', { class: 'cross', d: 'M-6 -5L6 5M6 -5L-6 5' }),
    ),
    ...texts('name', 'sees', 'peers'),
  );

/** Returns the alternative texts for a sentinel's status, longest first. */
const statusTexts = (
  { holds, state, suspicion, isWaiting }: BoardServer,
  shortOf: (name: string) => string,
): readonly string[] => {
  const suspect = suspicion?.suspect ?? null;
  const about = (
    key: 'board.sees' | 'board.waits' | 'board.suspects' | 'board.odown',
    primary: string,
  ): readonly string[] => [
    ...[primary, shortOf(primary)].map((one) => text(key, { primary: one })),
    text(`${key}.short`, { primary: shortOf(primary) }),
  ];
  if (state === 'leader') return [text('board.leader')];
  if (state !== 'sentinel' || holds === null) return [text(`state.${state}`)];
  if (suspicion?.election === 'running') return [text('board.asksVotes'), text('state.candidate')];
  return suspect === null
    ? about(isWaiting === true ? 'board.waits' : 'board.sees', holds)
    : about(suspicion?.isOdown === true ? 'board.odown' : 'board.suspects', suspect);
};

/**
 * Updates a sentinel's card. `seen` is the position of its primary, and `shortOf` abbreviates names that do not fit.
 */
export const updateSentinel = (
  group: SVGGElement,
  server: BoardServer,
  box: CardBox,
  seen: BoardPoint | undefined,
  shortOf: (name: string) => string,
): void => {
  const { name, state, suspicion, peers } = server;
  const thoughts = statusTexts(server, shortOf);
  const mark = (suspicion?.suspect ?? null) === null ? '' : suspicion?.isOdown === true ? 'odown' : 'suspects';
  const inside = drawFrame(group, box, ['eye', state, mark]);
  setTitle(group, text('board.sentinel', { name, said: joined(thoughts[0] ?? '', podText(server)) }));
  set(part(group, 'sight'), {
    transform: `translate(${(inside.left + 8).toFixed(1)},${inside.top + HEAD_HEIGHT / 2})`,
  });
  const [dx, dy] = seen === undefined ? [0, 0] : [seen.x - box.x, seen.y - box.y];
  const away = Math.max(1, Math.hypot(dx, dy));
  set(part(group, 'pupil'), { cx: (dx / away) * GAZE * 1.3, cy: (dy / away) * GAZE * 0.6 });
  drawCountdown(part(group, 'timer'), TIMER_RADIUS, server.timeLeft);
  const isAttached = box.height === HEAD_HEIGHT;
  const names = isAttached ? [] : nameWordings(name, shortOf(name));
  writeRow(part(group, 'name'), inside, 0, names, { isBold: true, indent: EYE_WIDTH });
  writeRow(part(group, 'sees'), inside, isAttached ? 0 : 1, thoughts, { indent: isAttached ? EYE_WIDTH : 0 });
  const known = peers?.map(shortOf).join(', ') ?? '';
  const knows =
    known === ''
      ? [text('board.knowsNone'), text('board.knowsNone.short')]
      : [text('board.knows', { peers: known }), known];
  writeRow(part(group, 'peers'), inside, 2, peers !== undefined && box.height > heightOf(1) ? knows : []);
};
