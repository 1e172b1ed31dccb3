/** Turns a scene into shapes and labels, layer by layer. Events that a lesson hides are not included. */
import { drawActions } from './actionsLayer.ts';
import { drawMessages } from './arrowsLayer.ts';
import { Drawing, type Shape, type Target, type TimelineLabel } from './drawing.ts';
import { drawEvidence } from './evidenceLayer.ts';
import { drawFaults } from './faultsLayer.ts';
import { drawLanes } from './lanesLayer.ts';
import { drawMarks } from './marksLayer.ts';
import { PRESENT_WIDTH, type TimelineScene, xOf } from './scene.ts';
import { type Tick, ticksOf } from './ticks.ts';

export interface Picture {
  readonly shapes: readonly Shape[];
  readonly labels: readonly TimelineLabel[];
  readonly targets: readonly Target[];
  readonly ticks: readonly Tick[];
}

export const pictureOf = (scene: TimelineScene): Picture => {
  const [drawing, ticks] = [new Drawing(), ticksOf(scene)];
  for (const { x } of ticks)
    drawing.shapes.push({ x, y: 0, width: 1, height: scene.height, colour: scene.palette.raised });
  for (const draw of [drawLanes, drawFaults, drawMarks, drawMessages, drawActions, drawEvidence, drawCover])
    draw(drawing, scene);
  return { shapes: drawing.shapes, labels: drawing.placeLabels(scene), targets: drawing.targets, ticks };
};

const drawCover = (drawing: Drawing, scene: TimelineScene): void => {
  const { coveredFrom, palette, width, height } = scene;
  const x = coveredFrom === null ? width : Math.max(0, xOf(scene, coveredFrom) + PRESENT_WIDTH);
  if (x >= width) return;
  drawing.shapes.push(
    { x, y: 0, width: width - x, height, colour: palette.raised },
    { glyph: '?', x: (x + width) / 2, y: height / 2, colour: palette.quiet },
  );
};
