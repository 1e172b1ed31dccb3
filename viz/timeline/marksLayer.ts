/** Draws the timeline's markers: servers' decisions, the timeouts that lead to them, and replies to clients. */
import { operationText } from '../../sim/world/client/operationText.ts';
import type { Moment, MomentKind } from '../model/moments.ts';
import { OPERATION_RESULTS, type OperationResult } from '../model/operations.ts';
import { firstNot } from '../model/sorted.ts';
import { type TextKey, messageText, text } from '../texts/text.ts';
import { PRIORITY_MARKS, markOf } from '../ui/symbols.ts';
import type { Drawing } from './drawing.ts';
import { barOf, middleOf } from './layout.ts';
import { type TimelineScene, detailOf, extentOf, isKnown, timeAt, xOf } from './scene.ts';

const MARK_SIDE = 14;
const REPLY_HEIGHT = 5;
/** The markers that are drawn at every zoom level. */
const ALWAYS_DRAWN: readonly MomentKind[] = ['promotion', 'exit', 'violation'];

const CAPTIONS: Partial<Record<MomentKind, TextKey>> = {
  sdown: 'mark.sdown',
  odown: 'mark.odown',
  fail: 'mark.fail',
  election: 'mark.election',
  vote: 'mark.vote',
  leader: 'mark.leader',
  promotion: 'mark.promotion',
  demotion: 'mark.demotion',
  sync: 'mark.sync',
  violation: 'sign.violation',
};

export const drawMarks = (drawing: Drawing, scene: TimelineScene): void => {
  const isDetailed = detailOf(scene) !== 'roles';
  if (isDetailed) {
    drawReplies(drawing, scene);
    drawTimers(drawing, scene);
  }
  if (scene.evidence === null)
    for (const moment of visibleMoments(scene).toReversed()) drawMark(drawing, scene, moment, isDetailed);
};

/** Returns the visible moments, most important first. A marker is dropped if it would cover a more important marker. */
const visibleMoments = (scene: TimelineScene): readonly Moment[] => {
  const { moments, endAt } = scene.run;
  const [from, to] = [timeAt(scene, 0), Math.min(endAt, timeAt(scene, scene.width))];
  const rankOf = ({ row, kind }: Moment): number =>
    row === scene.selected?.row || kind === 'violation' ? 0 : PRIORITY_MARKS.has(kind) ? 1 : kind in CAPTIONS ? 2 : 3;
  const rankMax = { roles: 0, decisions: 2, messages: 3 }[detailOf(scene)];
  const taken = new Map<string, number[]>();
  return moments
    .slice(
      firstNot(moments, ({ at }) => at < from),
      firstNot(moments, ({ at }) => at <= to && isKnown(scene, at)),
    )
    .filter((moment) => moment.kind !== 'mark' && (rankOf(moment) <= rankMax || ALWAYS_DRAWN.includes(moment.kind)))
    .sort((left, right) => rankOf(left) - rankOf(right))
    .filter(({ node, at }) => {
      const [x, others] = [xOf(scene, at), taken.get(node) ?? []];
      const isFree = others.every((other) => Math.abs(other - x) >= MARK_SIDE - 3);
      if (isFree) taken.set(node, [...others, x]);
      return isFree;
    });
};

const drawMark = (drawing: Drawing, scene: TimelineScene, moment: Moment, hasCaption: boolean): void => {
  const { row, at, kind, node, phrase, label, subject = '' } = moment;
  const [lane, sign, caption] = [scene.layout.nodeRows.get(node), markOf(kind), CAPTIONS[kind]];
  if (lane === undefined || sign === null) return;
  const { palette, selected } = scene;
  const [x, y, half] = [Math.round(xOf(scene, at)), middleOf(lane), MARK_SIDE / 2];
  const colour =
    kind === 'violation' || kind === 'exit' ? palette.bad : row === selected?.row ? palette.accent : palette.text;
  const box = { x: x - half, y: y - half, width: MARK_SIDE, height: MARK_SIDE };
  drawing.shapes.push({ glyph: sign.drawn, colour, x, y });
  drawing.reserved.push(box);
  drawing.targets.push({ ...box, hit: () => ({ row, at, text: `${text(sign.says)}: ${messageText(phrase, label)}` }) });
  if (caption !== undefined && (hasCaption || kind === 'violation'))
    drawing.label([text(caption, { subject })], { colour, ground: palette.ground }, (width) => [
      [x + half, y],
      [x - half - width, y],
    ]);
};

/** Draws a notch for each reply, at the bottom of the receiving client's bar. */
const drawReplies = (drawing: Drawing, scene: TimelineScene): void => {
  const { slice, layout, palette, coveredFrom } = scene;
  if (slice === null) return;
  const { starts, at: times, fate: fates, row: rows, texts } = slice.operations;
  [...layout.nodeRows].forEach(([lane, row], index) => {
    const bar = barOf(row);
    let lastX = -Infinity;
    for (let position = starts[index] as number; position < (starts[index + 1] as number); position++) {
      const at = times[position] as number;
      const x = Math.round(xOf(scene, at));
      if (x < 0 || x > scene.width || x - lastX < REPLY_HEIGHT || !isKnown(scene, at)) continue;
      lastX = x;
      const known = OPERATION_RESULTS[fates[position] as number] as OperationResult;
      // While a lesson hides the future, show a lost write as acknowledged.
      const fate = coveredFrom !== null && known === 'lost' ? 'acknowledged' : known;
      const y = bar.y + bar.height - REPLY_HEIGHT;
      const said = (): string => `${lane} ${operationText(texts[position] ?? '')}: ${text(`fate.${fate}`)}`;
      drawing.shapes.push({ x, y, width: 1, height: REPLY_HEIGHT, colour: palette.ground });
      drawing.targets.push({
        x: x - 2,
        y,
        width: 5,
        height: REPLY_HEIGHT,
        hit: () => ({ row: rows[position] as number, lane, at, text: said() }),
      });
    }
  });
};

const drawTimers = (drawing: Drawing, scene: TimelineScene): void => {
  for (const { node, from, to, label } of scene.run.timers) {
    const [row, extent] = [scene.layout.nodeRows.get(node), extentOf(scene, from, to)];
    if (row === undefined || extent === null || extent.width < MARK_SIDE) continue;
    const y = barOf(row).y + barOf(row).height - 1;
    drawing.shapes.push({
      path: `M${extent.x} ${y}h${extent.width}`,
      colour: scene.palette.text,
      width: 2,
      dashes: [2, 3],
    });
    drawing.targets.push({
      ...extent,
      y,
      height: 0,
      isLine: true,
      hit: () => ({ text: `${text('span.timer')}: ${label}` }),
    });
  }
};
