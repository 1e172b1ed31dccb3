/** The tables of a lesson: the metrics of its two runs, and those of a failed attempt at its task. */
import type { Lesson } from '../../scenarios/catalog/lessons/lesson.ts';
import type { TaskClaim } from '../../scenarios/catalog/lessons/tasks.ts';
import { loadTimeText } from '../board/statusRows.ts';
import { compareDowntime } from '../model/comparison.ts';
import { lessonMetricOf } from '../model/lessons/lessonMetrics.ts';
import type { MeasuredGoal } from '../model/lessons/lessonTask.ts';
import type { RunView } from '../model/runStore.ts';
import { number, text, textOf } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { downtimeCells } from '../ui/downtimeWords.ts';
import { secondsText } from '../ui/evidenceWords.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

interface FigureRow {
  readonly cells: readonly [name: string, left: string, right: string];
  readonly isStressed: boolean;
}

const valueText = (figure: TaskClaim['figure'], value: number | string | null): string => {
  if (value === null) return text('figure.nobody');
  if (typeof value === 'string') return value;
  if (figure === 'unavailable' || figure === 'lossSpan') return secondsText(value * MICROS_PER_MS, 1);
  return figure === 'loadMs' ? loadTimeText(value) : number(value);
};

const table = (headings: readonly string[], rows: readonly FigureRow[]): HTMLElement => {
  const head = element(
    'tr',
    {},
    element('th', { scope: 'col' }, text('lessons.figure')),
    ...headings.map((name) => element('th', { scope: 'col', class: 'number' }, name)),
  );
  const body = rows.map(({ cells: [name, ...values], isStressed }) =>
    element(
      'tr',
      isStressed ? { class: 'differs' } : {},
      element('th', { scope: 'row' }, name),
      ...values.map((value) => element('td', { class: 'number' }, value)),
    ),
  );
  return element(
    'div',
    { class: 'scroll', tabindex: '0' },
    element('table', {}, element('thead', {}, head), element('tbody', {}, ...body)),
  );
};

export const comparisonTable = ({ comparisons }: Lesson, a: RunView, b: RunView): HTMLElement => {
  const rows = comparisons.flatMap(({ figure }): readonly FigureRow['cells'][] => {
    const shown = (run: RunView): string => valueText(figure, lessonMetricOf(run, figure));
    return figure === 'unavailable'
      ? compareDowntime(a.report, b.report).map(downtimeCells)
      : [[textOf(`figure.${figure}`), shown(a), shown(b)]];
  });
  return table(
    ['A', 'B'],
    rows.map((cells) => ({ cells, isStressed: cells[1] !== cells[2] })),
  );
};

const goalText = (claim: TaskClaim): string => {
  const { figure, min, max, is } = { min: undefined, max: undefined, is: undefined, ...claim };
  if (min !== undefined && min === max) return valueText(figure, min);
  if (min !== undefined) return text('task.atLeast', { value: valueText(figure, min) });
  if (max !== undefined) return max === 0 ? '0' : text('task.atMost', { value: valueText(figure, max) });
  return is ?? '–';
};

/** Renders what an attempt at a task achieved, beside the goal. The missed goals are stressed. */
export const attemptTable = (goals: readonly MeasuredGoal[]): HTMLElement =>
  table(
    [text('task.measured'), text('task.goal')],
    goals.map(({ claim, value, isMet }) => ({
      cells: [
        textOf(`figure.${claim.figure}`, claim.figure === 'keys' ? { node: claim.on } : {}),
        valueText(claim.figure, value),
        goalText(claim),
      ],
      isStressed: !isMet,
    })),
  );
