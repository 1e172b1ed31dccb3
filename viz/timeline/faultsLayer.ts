/** Draws faults and actions: a flag at the start, a line for the duration, and frames around partitioned nodes. */
import type { FaultSpan } from '../model/faults.ts';
import { type Drawing, LABEL_HEIGHT, type TimelineBox } from './drawing.ts';
import { type Row, barOf, middleOf } from './layout.ts';
import { type TimelineScene, extentOf } from './scene.ts';
import { maskCommand } from '../../sim/model/secrets/passwordArguments.ts';
import { stepLabel } from '../ui/actionTexts.ts';

const LINE = 3;

/** Returns the rows of the named processes or machines, from top to bottom. */
const rowsNamed = ({ run, layout }: TimelineScene, names: readonly string[]): readonly Row[] => {
  const lanes = run.lanes.filter(({ name, machine }) => names.includes(name) || names.includes(machine));
  return [...new Set(lanes.flatMap(({ name }) => layout.nodeRows.get(name) ?? []))].sort(
    (left, right) => left.top - right.top,
  );
};

export const drawFaults = (drawing: Drawing, scene: TimelineScene): void => {
  const { palette } = scene;
  for (const fault of scene.run.faults) {
    const extent = extentOf(scene, fault.from, fault.to, LINE);
    const isCut = fault.groups.length > 1;
    const names = isCut ? cutOff(fault.groups).flat() : fault.names;
    const rows = extent === null ? [] : rowsNamed(scene, names);
    const [first] = rows;
    if (extent === null || first === undefined) continue;
    const colour = fault.isAction ? palette.accent : palette.fault;
    drawSides(drawing, scene, fault, extent);
    const hit = { row: fault.row, at: fault.from, text: `${stepLabel(fault.kind)}: ${names.join(', ')}` };
    for (const row of rows) {
      const { y, height } = barOf(row);
      if (!isCut) drawing.shapes.push({ ...extent, y: y - 1, height: LINE, colour });
      if (extent.x === 0) continue;
      drawing.shapes.push({ x: extent.x - 1, y: y - 1, width: 2, height: height + 2, colour });
      drawing.targets.push({ x: extent.x - LINE, y, width: 2 * LINE, height, hit: () => hit });
    }
    const { y } = barOf(first);
    // Above a short row, the fault's label would seem to belong to the previous row.
    const hasRoom =
      y - first.top > LABEL_HEIGHT || scene.layout.rows[scene.layout.rows.indexOf(first) - 1]?.kind === 'heading';
    const middle = hasRoom ? y - Math.min(15, y - first.top + 10) : middleOf(first);
    drawing.label([commandOf(scene, fault) ?? stepLabel(fault.kind)], { colour, ground: palette.ground }, (width) =>
      [2, -width - 2, 40, 80, 120].filter((left) => left < extent.width).map((left) => [extent.x + left, middle]),
    );
  }
};

/** The start of the command that an action sends, such as `CLUSTER FAILOVER`. */
const commandOf = ({ run }: TimelineScene, { ordinal }: FaultSpan): string | null => {
  const argv = run.report.plan[ordinal]?.with?.['argv'];
  return Array.isArray(argv) ? maskCommand(argv.map(String)).slice(0, 2).join(' ').slice(0, 30) : null;
};

/** Frames the rows of each side of a partition, except the largest side. Adjacent rows share a frame. */
const drawSides = (
  drawing: Drawing,
  scene: TimelineScene,
  { groups, isOneWay }: FaultSpan,
  { x, width }: Pick<TimelineBox, 'x' | 'width'>,
): void => {
  for (const names of cutOff(groups)) {
    const rows = rowsNamed(scene, names);
    const firsts = rows.filter((row) => !rows.some(({ top, height }) => top + height === row.top));
    const lasts = rows.filter((row) => !rows.some(({ top }) => top === row.top + row.height));
    firsts.forEach((first, index) => {
      const [{ y }, last] = [barOf(first), barOf(lasts[index] as Row)];
      const margin = Math.min(5, y - first.top);
      const path = `M${x} ${y - margin}h${width}V${last.y + last.height + margin}h${-width}z`;
      drawing.shapes.push({ path, colour: scene.palette.fault, width: 2, dashes: isOneWay ? [3, 5] : [9, 4] });
    });
  }
};

const cutOff = (groups: FaultSpan['groups']): FaultSpan['groups'] =>
  groups.toSorted((left, right) => left.length - right.length).slice(0, -1);
