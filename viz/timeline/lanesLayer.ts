/**
 * Draws the bars of each timeline row: server states, client service, each node's view of the primary, and test steps.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { TestStep } from '../../scenarios/authoring/savedRun.ts';
import { duration } from '../../sim/base/text/formatValues.ts';
import type { PrimaryViewSpan } from '../model/primaryViews.ts';
import type { LaneSpan, LaneState } from '../model/lanes.ts';
import { NONE } from '../model/recording.ts';
import { firstNot } from '../model/sorted.ts';
import type { BandSpan } from '../model/story/bands.ts';
import { messageText, text, textOf } from '../texts/text.ts';
import { patternOf } from '../ui/symbols.ts';
import { type Drawing, type TimelineBox, along } from './drawing.ts';
import { type Row, barOf, middleOf } from './layout.ts';
import { type TimelineScene, detailOf, extentOf, isKnown, timeAt } from './scene.ts';

/** The minimum width of a loss or outage bar, so that a single lost write of a millisecond stays visible. */
const HARM_WIDTH_MIN = 3;
/**
 * If no label fits inside an outage's bar, an outage of at least this length gets a label next to the bar. Shorter
 * outages have only a tooltip.
 */
const CALLED_OUT_MICROS_MIN = 1_000_000;
const LABELLED_WIDTH_MIN = 24;
/** The states that are drawn even when they span less than a pixel. */
const ALWAYS_DRAWN: ReadonlySet<LaneState> = new Set<LaneState>(['dead', 'paused', 'tilt']);

export const drawLanes = (drawing: Drawing, scene: TimelineScene): void => {
  const { palette, width, about } = scene;
  for (const row of scene.layout.rows) {
    if (row.kind === 'heading') continue;
    if (row.nodes.some((node) => about.has(node)))
      drawing.shapes.push({ x: 0, y: row.top, width, height: row.height, colour: palette.accent, opacity: 0.15 });
    drawing.shapes.push({ x: 0, y: middleOf(row), width, height: 1, colour: palette.line });
    for (const span of inView(scene, row.beliefs)) drawBelief(drawing, scene, row, span);
    drawStates(drawing, scene, row);
    drawBlocked(drawing, scene, row);
    const service = inView(scene, row.service).toSorted((left, right) => harmOf(left) - harmOf(right));
    for (const span of service) drawService(drawing, scene, row, span);
    for (const step of row.steps ?? []) drawStep(drawing, scene, row, step);
  }
  // Fade the bars, so that message arrows are legible on top of them.
  if (detailOf(scene) === 'messages')
    drawing.shapes.push({ x: 0, y: 0, width, height: scene.height, colour: palette.ground, opacity: 0.65 });
};

const inView = <Span extends Pick<LaneSpan, 'from' | 'to'>>(
  scene: TimelineScene,
  spans: readonly Span[] = [],
): readonly Span[] => {
  const [left, right] = [timeAt(scene, 0), timeAt(scene, scene.width)];
  return spans.slice(
    firstNot(spans, ({ to }) => to <= left),
    firstNot(spans, ({ from }) => from < right),
  );
};

const boxOf = (
  scene: TimelineScene,
  row: Row,
  { from, to }: Pick<LaneSpan, 'from' | 'to'>,
  widthMin = 1,
): TimelineBox | null => {
  const extent = extentOf(scene, from, to, widthMin);
  return extent && { ...extent, ...barOf(row) };
};

const drawStates = (drawing: Drawing, scene: TimelineScene, row: Row): void => {
  const { palette } = scene;
  let drawnTo = 0;
  let labelled: LaneState | null = null;
  for (const span of inView(scene, row.states)) {
    const { state } = span;
    const [box, pattern] = [boxOf(scene, row, span), patternOf(state)];
    if (box === null || pattern === 'line' || (box.x + box.width <= drawnTo && !ALWAYS_DRAWN.has(state))) continue;
    drawnTo = box.x + box.width;
    drawing.shapes.push({ ...box, colour: palette.states[state], pattern });
    drawing.targets.push({ ...box, hit: () => ({ text: `${row.name}: ${text(`state.${state}`)}` }) });
    if (box.width < LABELLED_WIDTH_MIN || (state === labelled && pattern === 'solid' && state !== 'leader')) continue;
    if (box.width > 3 * LABELLED_WIDTH_MIN || state !== 'replica') labelled = state;
    const colour = state === 'primary' ? palette.onStrong : palette.text;
    drawing.label(
      [text(state === 'leader' ? 'lane.leader' : `state.${state}`)],
      { colour, ground: pattern === 'solid' ? palette.states[state] : palette.ground },
      along(box),
    );
  }
};

/** Draws the periods in which a long command or disk operation blocks a server, so that it reads no message. */
const drawBlocked = (drawing: Drawing, scene: TimelineScene, row: Row): void => {
  const { run, palette } = scene;
  const changes = run.board.conditions.find(({ node }) => node === row.nodes[0])?.blocked ?? [];
  changes.forEach(({ at: from, value }, index) => {
    const box = value ? boxOf(scene, row, { from, to: changes[index + 1]?.at ?? run.endAt }) : null;
    if (box === null || box.width < HARM_WIDTH_MIN) return;
    drawing.shapes.push({ ...box, colour: palette.ground, pattern: 'bars' });
    drawing.targets.push({ ...box, hit: () => ({ text: `${row.name}: ${text('sign.blocked')}` }) });
    drawing.label([text('lane.blocked')], { colour: palette.text, ground: palette.ground }, along(box));
  });
};

const drawBelief = (drawing: Drawing, scene: TimelineScene, row: Row, span: PrimaryViewSpan): void => {
  const box = boxOf(scene, row, span);
  if (box === null) return;
  const { palette, run } = scene;
  const node = span.primary ?? '';
  const index = run.lanes.filter(({ kind }) => kind === 'data').findIndex(({ name }) => name === node);
  const colour = palette.owners[index % palette.owners.length] ?? palette.quiet;
  const said = (): string => text('lane.sees', { node });
  drawing.shapes.push(
    { ...box, colour: palette.ground },
    { ...box, width: Math.max(1, box.width - 1), colour, opacity: 0.2 },
  );
  drawing.targets.push({ ...box, hit: () => ({ text: `${row.name}: ${said()}` }) });
  if (box.width >= LABELLED_WIDTH_MIN) drawing.label([said(), node], { colour: palette.text }, along(box));
};

const harmOf = ({ what }: BandSpan): number => ['down', 'lost'].indexOf(what) + 1;

const drawService = (drawing: Drawing, scene: TimelineScene, row: Row, span: BandSpan): void => {
  const { what, from, to, isUntimed } = span;
  const box = boxOf(scene, row, span, harmOf(span) > 0 ? HARM_WIDTH_MIN : 1);
  if (box === null) return;
  const { fates, raised, quiet, onStrong, onWarning, ground, text: ink } = scene.palette;
  const looks: Readonly<Record<string, readonly [string, string]>> = {
    acknowledged: [fates.acknowledged, onStrong],
    lost: [fates.lost, onStrong],
    silent: [raised, quiet],
  };
  const [fill, colour] = looks[what] ?? [fates.failed, onWarning];
  const name = textOf(`bands.${what === 'failed' ? 'unserved' : what}`);
  // Show no duration for a span whose end a lesson is hiding.
  const isTimed = harmOf(span) > 0 && isUntimed !== true && isKnown(scene, to);
  const length = isTimed ? messageText(duration((to - from) / MICROS_PER_MS)) : '';
  const said = isTimed ? `${name}, ${length}` : name;
  drawing.shapes.push({ ...box, colour: fill });
  drawing.targets.push({
    ...box,
    hit: (at) => ({ text: said, row: what === 'lost' ? nearestLoss(scene, row, at) : null }),
  });
  if (!isTimed || scene.measure(length) + 10 < box.width)
    drawing.label(isTimed ? [said, length] : [said], { colour, ground: fill }, along(box));
  else if (to - from >= CALLED_OUT_MICROS_MIN)
    drawing.label([`← ${said}`], { colour: ink, ground }, () => [[box.x + box.width + 2, middleOf(row)]]);
};

const nearestLoss = ({ run }: TimelineScene, { nodes }: Row, at: number): number | null =>
  run.operations.losses
    .filter(({ write, row }) => row !== NONE && nodes.includes(write.client))
    .map(({ write, row }) => ({ row, distance: Math.abs(write.acknowledgedMs * MICROS_PER_MS - at) }))
    .sort((left, right) => left.distance - right.distance)[0]?.row ?? null;

const drawStep = (drawing: Drawing, scene: TimelineScene, row: Row, step: TestStep): void => {
  const box = boxOf(scene, row, step, HARM_WIDTH_MIN);
  if (box === null) return;
  const { palette, run } = scene;
  const isFailure = step === run.test?.failure;
  const colour = isFailure ? palette.bad : palette.accent;
  const wordings = [step.code ?? '', isFailure ? text('evidence.fails') : step.text].filter(Boolean);
  const y = middleOf(row);
  drawing.shapes.push({ ...box, colour, opacity: 0.18 }, { ...box, width: HARM_WIDTH_MIN, colour });
  drawing.targets.push({
    ...box,
    hit: () => ({ at: step.from, text: [step.place, step.code, step.text].filter(Boolean).join('\n') }),
  });
  // A loop gets one label.
  if (row.steps?.findLast(({ place, text: said }) => place === step.place && said === step.text) !== step) return;
  drawing.label(wordings, { colour, ground: palette.ground }, (width) => [
    ...along(box)(width),
    ...[20, -20, 0].flatMap((down) => [[box.x + 4, y + down] as const, [box.x - width - 4, y + down] as const]),
  ]);
};
