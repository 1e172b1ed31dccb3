/**
 * The panel that compares two runs: their metrics, the verdicts that differ, and the first record in which they
 * diverge.
 */
import { element } from '../ui/dom.ts';
import type { Difference } from '../model/difference.ts';
import { type DowntimePair, type MetricPair, compareReports } from '../model/comparison.ts';
import type { RecordView, RunView } from '../model/runStore.ts';
import { metricText } from '../texts/metricTexts.ts';
import { downtimeCells } from '../ui/downtimeWords.ts';
import { number, text, textOf } from '../texts/text.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';
import { listPhrase } from '../../sim/base/text/formatValues.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { entryText } from './forkTree.ts';

export interface ComparisonSide {
  /** The run's letter in the fork tree. `name` describes what the fork changed. */
  readonly letter: string;
  readonly name: string;
  readonly view: RunView;
  /** This run's first trace record that differs from the compared run's, or null if this run has ended by then. */
  readonly record: RecordView | null;
  /** Shows this run at the time at which the two compared runs first differ. */
  jump(): void;
}

/** Renders the comparison of two runs. `watch` plays them side by side. */
export const comparePanel = (
  left: ComparisonSide,
  right: ComparisonSide,
  difference: Difference | null,
  watch: () => void,
): readonly HTMLElement[] => {
  const both = element('button', { type: 'button', class: 'primary' }, text('stages.watch'));
  both.addEventListener('click', watch);
  const { downtimes, figures, verdicts, unshared } = compareReports(left.view.report, right.view.report);
  const head = (first: string): HTMLElement =>
    element(
      'thead',
      {},
      element(
        'tr',
        {},
        element('th', { scope: 'col' }, first),
        ...[left, right].map(({ letter }) => element('th', { scope: 'col', class: 'number' }, letter)),
      ),
    );
  const silent = [left, right].flatMap(
    ({
      letter,
      view: {
        board: { apps },
      },
    }) =>
      apps.flatMap(({ name, silentFrom }) =>
        silentFrom === null
          ? []
          : [
              element(
                'p',
                { class: 'note' },
                `${letter}: ${text('app.silent', { name, seconds: number(silentFrom / 1e6, 1) })}`,
              ),
            ],
      ),
  );
  return [
    both,
    ...silent,
    ...unsharedNote([left.letter, unshared.left], [right.letter, unshared.right]),
    element(
      'div',
      { class: 'scroll', tabindex: '0' },
      element(
        'table',
        { class: 'figures' },
        head(text('pair.figure')),
        element('tbody', {}, ...downtimes.map(downtimeRow), ...figures.map(figureRow)),
      ),
    ),
    ...(verdicts.length === 0
      ? []
      : [
          element(
            'div',
            { class: 'scroll', tabindex: '0' },
            element(
              'table',
              {},
              head(text('report.check')),
              element(
                'tbody',
                {},
                ...verdicts.map((pair) =>
                  element(
                    'tr',
                    {},
                    element('td', {}, pair.name),
                    element('td', verdictClass(pair.left), verdictText(pair.left)),
                    element('td', verdictClass(pair.right), verdictText(pair.right)),
                  ),
                ),
              ),
            ),
          ),
        ]),
    ...differenceRows(left, right, difference),
  ];
};

/** The most faults that the note about unequal runs names for each run. */
const FAULTS_NAMED_MAX = 3;

const unsharedNote = (...sides: readonly (readonly [string, readonly PlanEntry[]])[]): readonly HTMLElement[] => {
  const sentences = sides
    .filter(([, faults]) => faults.length > 0)
    .map(([letter, faults]) =>
      text('fork.onlyIn', { letter, faults: listPhrase(faults.map(entryText), FAULTS_NAMED_MAX) }),
    );
  return sentences.length === 0
    ? []
    : [element('p', { class: 'note' }, [text('fork.otherFaults'), ...sentences].join(' '))];
};

const verdictClass = (verdict: string): Readonly<Record<string, string>> =>
  verdict === 'violated' ? { class: 'bad' } : {};

/** Localises a verdict. The dash for an invariant that one run lacks is left unchanged. */
const verdictText = (verdict: string): string => (/^[a-z ]+$/.test(verdict) ? textOf(`verdict.${verdict}`) : verdict);

const pairRow = (name: string, left: string, right: string, better: MetricPair['better']): HTMLElement => {
  const cell = (shown: string, isBetter: boolean): HTMLElement =>
    element(
      'td',
      { class: isBetter ? 'number good' : 'number' },
      isBetter ? `${shown}\u00a0✓` : shown,
      ...(isBetter ? [element('span', { class: 'unseen' }, ` ${text('pair.better')}`)] : []),
    );
  return element('tr', {}, element('td', {}, name), cell(left, better === 'left'), cell(right, better === 'right'));
};

const figureRow = (pair: MetricPair): HTMLElement => {
  const shown = (value: number | null): string =>
    value === null
      ? text('pair.nothing')
      : pair.isMs
        ? text('report.seconds', { seconds: number(value / 1000, 3) })
        : number(value);
  return pairRow(metricText(pair), shown(pair.left), shown(pair.right), pair.better);
};

const downtimeRow = (pair: DowntimePair): HTMLElement => pairRow(...downtimeCells(pair), pair.better);

const differenceRows = (
  left: ComparisonSide,
  right: ComparisonSide,
  difference: Difference | null,
): readonly HTMLElement[] => {
  if (difference === null) return [element('p', {}, text('fork.same'))];
  const column = ({ letter, name, record, jump }: ComparisonSide): HTMLElement => {
    const show = element('button', { type: 'button' }, text('fork.jump'));
    show.addEventListener('click', jump);
    return element(
      'div',
      {},
      element('h3', {}, `${letter} ${name}`),
      element(
        'p',
        {},
        record === null
          ? text('fork.ended')
          : `${text('report.seconds', { seconds: microsAsSeconds(record.at, 6) })}  ${record.text}`,
      ),
      ...(record === null ? [] : [show]),
    );
  };
  return [
    element(
      'p',
      {},
      text('fork.difference', { seconds: microsAsSeconds(difference.at, 6), number: difference.row + 1 }),
    ),
    element('div', { class: 'pair' }, column(left), column(right)),
  ];
};
