/** Draws how long the actions of a test took on the lanes of its machines, and covers the cleanup after the test. */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { TestAction } from '../../sim/model/results/testActions.ts';
import { duration } from '../../sim/base/text/formatValues.ts';
import { messageText, text } from '../texts/text.ts';
import { type Drawing, along } from './drawing.ts';
import { barOf } from './layout.ts';
import { type TimelineScene, extentOf, xOf } from './scene.ts';
import { LASTING_MICROS } from './timeMap.ts';

interface Bar {
  readonly machine: string | null;
  readonly from: number;
  readonly to: number;
  /** The labels, the longest first. */
  readonly labels: readonly string[];
  readonly isMarked: boolean;
}

const barsOf = ({ at, until, machine, text: what, result, repeats, marks }: TestAction): readonly Bar[] => {
  const name = messageText(what).split(' ', 1).join();
  const outcome =
    typeof result === 'string' || result === null
      ? messageText(duration((until - at) / MICROS_PER_MS))
      : messageText(result);
  const labels =
    repeats === undefined ? [`${name}: ${outcome}`, name] : [`${repeats.count} × ${name}`, `${repeats.count} ×`];
  return [
    ...(until - at > LASTING_MICROS ? [{ machine, from: at, to: until, labels, isMarked: marks.length > 0 }] : []),
    ...marks.flatMap(({ gap }) =>
      gap === undefined ? [] : [{ ...gap, labels: [text('lane.unsubscribed')], isMarked: true }],
    ),
  ];
};

export const drawActions = (drawing: Drawing, scene: TimelineScene): void => {
  const { run, evidence, layout, palette, width, height } = scene;
  const { actions } = run.report;
  if (actions === undefined) return;
  const drawn = evidence === null ? actions : evidence.items.flatMap(({ action }) => action ?? []);
  const bars = drawn
    .filter(({ kind }) => kind !== 'log')
    .flatMap(barsOf)
    .sort((left, right) => Number(right.isMarked) - Number(left.isMarked));
  for (const { machine, from, to, labels, isMarked } of bars) {
    const [row, extent] = [layout.nodeRows.get(machine ?? ''), extentOf(scene, from, to, 1)];
    if (row === undefined || extent === null) continue;
    const [box, colour] = [{ ...extent, ...barOf(row) }, isMarked ? palette.bad : palette.quiet];
    drawing.shapes.push({ ...box, colour, opacity: 0.18 });
    drawing.targets.push({ ...box, hit: () => ({ at: from, text: labels[0] ?? '' }) });
    drawing.label(labels, { colour }, along({ ...box, x: box.x + 12, width: box.width - 12 }));
  }
  const x = Math.max(0, xOf(scene, run.test?.failure?.to ?? run.recoveryAt));
  if (x >= width) return;
  drawing.shapes.push({ x, y: 0, width: width - x, height, colour: palette.ground, opacity: 0.6 });
  drawing.label([text('lane.cleanup')], { colour: palette.quiet }, () => [[x + 6, 9]]);
};
