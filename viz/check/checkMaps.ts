/**
 * The result matrices of `check`: component against fault, and fault against fault. Clicking a cell opens its worst
 * run.
 */
import type { CheckDocument } from '../../scenarios/check/checkDocument.ts';
import {
  SHOWN_VERDICTS,
  type ShownVerdict,
  downtimeLabel,
  redundancyLabel,
  shownVerdict,
  verdictLabel,
} from '../../scenarios/check/rowLabels.ts';
import { failureName } from '../../scenarios/check/failures.ts';
import { failCell, lostCell } from '../../scenarios/check/summary/faultLines.ts';
import { outageText } from '../../scenarios/check/summary/rowText.ts';
import type { CheckReport, CheckRow } from '../../scenarios/check/table.ts';
import { describeMeasurement, extentPhrase } from '../../sim/model/results/outcomeText.ts';
import type { Localize } from '../texts/localizer.ts';
import { text } from '../texts/text.ts';
import { type Child, element } from '../ui/dom.ts';
import { harmView } from './faultList.ts';

/** A symbol for each verdict, shown in addition to its colour. */
const GLYPH: Readonly<Record<ShownVerdict, string>> = {
  'serves on': '●',
  recovers: '◐',
  'not measured': '?',
  'down meanwhile': '△',
  'needs a hand': '▲',
  'loses data': '✖',
};
const CLASS: Readonly<Record<ShownVerdict, string>> = {
  'serves on': 'serves',
  recovers: 'recovers',
  'not measured': 'hand',
  'down meanwhile': 'down',
  'needs a hand': 'down',
  'loses data': 'loses',
};

/** Renders the data loss and downtime of a fault case, or nothing if it has neither. */
type Harms = (row: CheckRow) => readonly HTMLElement[];

const describe = (row: CheckRow, localize: Localize): string =>
  text('check.cell', {
    failure: row.sameAs === undefined ? row.cell : text('check.sameAs', { failure: row.cell, other: row.sameAs }),
    verdict: localize(verdictLabel(shownVerdict(row))),
    recovered: row.recovered,
    runs: row.runs,
    loss: describeMeasurement(row.outcome.data, extentPhrase),
    downtime: localize(downtimeLabel(row.outcome.downtime)),
    inSync: localize(redundancyLabel(row.outcome.redundancy)),
    seed: row.seed,
  });

/** Renders the result matrices. They start collapsed unless they show the effect of fixes. */
export const checkMaps = (
  { report, mended, topology }: CheckDocument,
  watch: (row: CheckRow) => void,
  localize: Localize,
): HTMLElement => {
  const harms: Harms = (row) => {
    const { data, downtime } = row.outcome;
    const isServed = downtime.measured && outageText(row, topology) === null;
    return [
      ...(data.measured && data.value.extent === 'none'
        ? []
        : [harmView(text('check.lost'), lostCell(row, report), localize)]),
      ...(isServed ? [] : [harmView(text('check.fail'), failCell(row, topology), localize)]),
    ];
  };
  const cell = (row: CheckRow, isShort = false): HTMLElement => {
    // The button's accessible name starts with its visible text.
    const made = element(
      'button',
      { type: 'button', class: `cell ${CLASS[shownVerdict(row)]}`, title: describe(row, localize) },
      element('span', { 'aria-hidden': 'true' }, GLYPH[shownVerdict(row)]),
      ...(isShort ? [] : [' ', ...harms(row)]),
      element('span', { class: 'unseen' }, ` ${describe(row, localize)}`),
    );
    made.addEventListener('click', () => watch(row));
    return made;
  };
  const pairs = report.faults.filter(({ kinds }) => kinds.length === 2);
  return element(
    'details',
    { id: 'check-maps', ...(mended !== null && { open: '' }) },
    element('summary', {}, text('check.all', { count: report.faults.length })),
    legend(localize),
    ...singlesMap(report, mended, cell, harms, localize),
    ...(pairs.length === 0
      ? []
      : [
          element('h3', {}, text('check.pairs', { runs: report.seeds.pairs || report.seeds.singles })),
          pairsMap(pairs, cell),
        ]),
  );
};

const legend = (localize: Localize): HTMLElement =>
  element(
    'ul',
    { class: 'check-legend' },
    ...SHOWN_VERDICTS.map((verdict) =>
      element(
        'li',
        {},
        element('span', { class: `cell ${CLASS[verdict]}`, 'aria-hidden': 'true' }, GLYPH[verdict]),
        ` ${localize(verdictLabel(verdict))}`,
      ),
    ),
  );

/** Renders a fault's result with the suggested configuration fixes applied, or nothing if they made no difference. */
const afterFix = (
  report: CheckReport,
  fixed: CheckReport | null,
  name: string,
  harms: Harms,
  localize: Localize,
): readonly Child[] => {
  const row = fixed?.faults.find((fault) => fault.cell === name);
  const before = report.faults.find((fault) => fault.cell === name);
  const words = (check: CheckRow): string =>
    harms(check)
      .map(({ textContent }) => textContent)
      .join();
  const isSame =
    row?.verdict === before?.verdict && (row === undefined || before === undefined || words(row) === words(before));
  return row === undefined || isSame
    ? []
    : [
        element(
          'div',
          { class: 'after' },
          '→ ',
          element(
            'span',
            { class: `cell ${CLASS[shownVerdict(row)]}`, title: describe(row, localize) },
            `${GLYPH[shownVerdict(row)]} `,
            ...harms(row),
          ),
        ),
      ];
};

/**
 * Renders the matrix of single faults: a row per component and a column per fault. A result after fixes appears below
 * the original.
 */
const singlesMap = (
  report: CheckReport,
  fixed: CheckReport | null,
  cell: (row: CheckRow) => HTMLElement,
  harms: Harms,
  localize: Localize,
): readonly Node[] => {
  const rows = report.faults.filter(({ kinds }) => kinds.length === 1);
  const faults = [...new Set(rows.map(({ fault }) => fault))].sort(
    (left, right) => FAULTS.indexOf(left) - FAULTS.indexOf(right),
  );
  const components = [...new Map(rows.map((row) => [`${row.kinds[0] ?? ''} ${row.component}`, row])).values()];
  const map = (shown: readonly CheckRow[]): HTMLElement =>
    scrolled(
      element(
        'table',
        { class: 'check-map' },
        element(
          'thead',
          {},
          element(
            'tr',
            {},
            element('th', { scope: 'col' }, text('check.component')),
            ...faults.map((fault) => element('th', { scope: 'col' }, localize(fault))),
          ),
        ),
        element(
          'tbody',
          {},
          ...shown.map(({ component, kinds }) =>
            element(
              'tr',
              {},
              element('th', { scope: 'row' }, component, element('small', {}, ` ${localize(kinds[0] ?? '')}`)),
              ...faults.map((fault) => {
                const row = rows.find(
                  (check) => check.component === component && check.kinds[0] === kinds[0] && check.fault === fault,
                );
                if (row !== undefined)
                  return element(
                    'td',
                    {},
                    element('div', {}, cell(row), ...afterFix(report, fixed, row.cell, harms, localize)),
                  );
                return element('td');
              }),
            ),
          ),
        ),
      ),
      text('check.singles'),
    );
  // Collapse the links whose failure has no effect, since there are many.
  const idle = components.filter(
    ({ component, kinds }) =>
      kinds[0] === 'links' &&
      rows.every((row) => row.component !== component || row.kinds[0] !== 'links' || shownVerdict(row) === 'serves on'),
  );
  const folded = idle.length < FOLDED_MIN ? [] : idle;
  return [
    map(components.filter((row) => !folded.includes(row))),
    ...(folded.length === 0
      ? []
      : [element('details', {}, element('summary', {}, text('check.links', { count: folded.length })), map(folded))]),
  ];
};

/** The faults, in the order of the matrix's columns. */
const FAULTS: readonly string[] = [
  'rolling update',
  'drain',
  'kill',
  'pause',
  'restart',
  'replace',
  'power',
  'lag then crash',
  'partition',
  'partition with clients',
];

/** The number of network links whose failure has no effect from which their table rows are collapsed. */
const FOLDED_MIN = 4;

/** Renders the matrix of fault pairs. It is symmetric, so only the lower half is filled. */
const pairsMap = (rows: readonly CheckRow[], cell: (row: CheckRow, isShort: boolean) => HTMLElement): HTMLElement => {
  const known = new Map(rows.map((row) => [row.cell, row]));
  const names = [
    ...new Set(rows.flatMap(({ failures }) => failures).map(({ component, fault }) => failureName(component, fault))),
  ];
  return scrolled(
    element(
      'table',
      { class: 'check-map pairs' },
      element(
        'thead',
        {},
        element(
          'tr',
          {},
          element('td', {}),
          ...names.slice(0, -1).map((name) => element('th', { scope: 'col' }, element('span', {}, name))),
        ),
      ),
      element(
        'tbody',
        {},
        ...names.slice(1).map((name, index) =>
          element(
            'tr',
            {},
            element('th', { scope: 'row' }, name),
            ...names.slice(0, index + 1).map((other) => {
              const row = known.get(`${other} + ${name}`) ?? known.get(`${name} + ${other}`);
              return element('td', {}, ...(row === undefined ? [] : [cell(row, true)]));
            }),
          ),
        ),
      ),
    ),
    text('check.pairsLabel'),
  );
};

/** Wraps a wide table in a region that scrolls separately, including by keyboard. */
const scrolled = (table: HTMLElement, label: string): HTMLElement =>
  element('div', { class: 'check-scroll', role: 'region', tabindex: '0', 'aria-label': label }, table);
