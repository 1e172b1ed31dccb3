/**
 * Draws the events behind a failure in red on the timeline: a line at the time of the failure, the messages involved,
 * and a numbered badge for each event.
 */
import type { TestAction } from '../../sim/model/results/testActions.ts';
import type { Palette } from '../ui/palette.ts';
import { messageText } from '../texts/text.ts';
import { evidenceTitle } from '../ui/evidenceWords.ts';
import { drawArrow } from './arrowsLayer.ts';
import type { Drawing, LabelAnchor } from './drawing.ts';
import { middleOf } from './layout.ts';
import { type TimelineScene, isKnown, xOf } from './scene.ts';

/** Of a test's actions, only the failure and those with a mark have the colour `bad`. */
const colourOf = (palette: Palette, action: TestAction | undefined, bad: string): string =>
  action === undefined || action.kind === 'failure' || action.marks.length > 0 ? bad : palette.quiet;

export const drawEvidence = (drawing: Drawing, scene: TimelineScene): void => {
  const { evidence, palette, layout, height } = scene;
  const failure = evidence ?? scene.run.evidence.find(({ isFailure }) => isFailure);
  const look = { colour: palette.onStrong, ground: palette.fates.lost };
  if (failure !== undefined && failure.at !== null && isKnown(scene, failure.at)) {
    const x = Math.round(xOf(scene, failure.at));
    drawing.shapes.push({ x: x - 1, y: 0, width: 2, height, colour: palette.fates.lost });
    drawing.label([evidenceTitle(failure)], { ...look, kind: 'violation' }, (width) => [
      [x - width, 9],
      [x, 9],
      ...(x >= 0 && x <= scene.width ? [[0, 9] as const] : []),
    ]);
  }
  if (evidence === null) return;
  const arrows = new Map(evidence.items.map((item) => [item.arrow?.row, item]));
  for (const { arrow, action } of arrows.values())
    if (arrow !== null)
      drawArrow(
        drawing,
        scene,
        action === undefined ? arrow : { ...arrow, text: labelOf(action) },
        colourOf(palette, action, palette.bad),
        'strong',
      );
  evidence.items.forEach(({ at, node, what, action }, index) => {
    const row = layout.nodeRows.get(node);
    const x = xOf(scene, at);
    if (row === undefined || x < 0 || x > scene.width) return;
    const y = middleOf(row);
    drawing.targets.push({ x: x - 9, y: y - 9, width: 18, height: 18, hit: () => ({ at, text: messageText(what) }) });
    // If several events happen at the same instant, the last event's badge is placed there, and the others to its left.
    const ground =
      action !== undefined && action === evidence.selected ? palette.accent : colourOf(palette, action, look.ground);
    drawing.label([action?.isShown === false ? '•' : String(index + 1)], { ...look, ground, kind: 'badge' }, (width) =>
      [-1, 1].flatMap((side) =>
        Array.from({ length: 24 }, (_, shift): LabelAnchor => [x - width / 2 + side * shift * 10, y]),
      ),
    );
  });
};

/** The longest label of an action that is drawn whole. Longer ones would cross the arrows beside their own. */
const LABEL_LENGTH_MAX = 30;

/** A long command without a mark is labelled by its name alone. The list beside the timeline has the rest. */
const labelOf = ({ text, marks }: TestAction): string => {
  const whole = messageText(text);
  return marks.length > 0 || whole.length <= LABEL_LENGTH_MAX ? whole : whole.split(' ', 1).join();
};
