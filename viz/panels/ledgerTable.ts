/**
 * Renders the write ledger: the totals, and the lost writes by cause, each with the times at which its loss became
 * inevitable and occurred.
 */
import { operationText } from '../../sim/world/client/operationText.ts';
import type { Loss } from '../model/operations.ts';
import type { RunView } from '../model/runStore.ts';
import { summaryView } from './summary.ts';
import { element, linkButton } from '../ui/dom.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';
import { type TextKey, messageText, number, text } from '../texts/text.ts';
import { msAsSeconds } from '../../engine/core/units.ts';

/** How many lost writes of one cause are listed at first, and the most that one click adds. */
const [SHOWN_FIRST, ADDED_MAX] = [100, 1000];

const lossTable = (found: readonly Loss[], go: (loss: Loss) => void): HTMLElement => {
  const timeOf = (ms: number | undefined): string =>
    ms === undefined ? '–' : text('report.seconds', { seconds: msAsSeconds(ms, 3) });
  const rows = found.map((loss) => {
    const { acknowledgedMs, client, operation, chain } = loss.write;
    // Show no time earlier than the acknowledgement. A write to a primary that was already replaced is lost because of
    // an earlier event.
    const times = chain.map(({ atMs }) => Math.max(atMs, acknowledgedMs)).sort((left, right) => left - right);
    const cells = [
      linkButton(timeOf(acknowledgedMs), () => go(loss)),
      `${client} ${operationText(operation)}`,
      timeOf(times[0]),
      timeOf(times.at(-1)),
    ];
    return element('tr', {}, ...cells.map((cell) => element('td', {}, cell)));
  });
  return element(
    'table',
    {},
    element(
      'thead',
      {},
      element(
        'tr',
        {},
        ...[text('ledger.acknowledged'), text('ledger.write'), text('ledger.doomed'), text('ledger.lost')].map(
          (title) => element('th', { scope: 'col' }, title),
        ),
      ),
    ),
    oneTabStop(element('tbody', {}, ...rows)),
  );
};

/** Lists the first `shown` losses, with a button that lists more. */
const lossList = (found: readonly Loss[], shown: number, go: (loss: Loss) => void): HTMLElement => {
  const list = element(
    'div',
    {},
    element('div', { class: 'scroll', tabindex: '0' }, lossTable(found.slice(0, shown), go)),
  );
  const left = found.length - shown;
  if (left <= 0) return list;
  const count = Math.min(left, ADDED_MAX);
  const more = linkButton(text(count < left ? 'ledger.more' : 'ledger.rest', { count, left }), () => {
    const longer = lossList(found, shown + count, go);
    list.replaceWith(longer);
    longer.querySelectorAll<HTMLElement>('tbody button')[shown]?.focus();
  });
  list.append(element('p', {}, more));
  return list;
};

export const ledgerPanel = (
  { report: { ledger, outcome }, operations: { losses } }: RunView,
  go: (loss: Loss) => void,
): readonly HTMLElement[] => {
  const title = element('summary', {}, text('ledger.title'));
  // Nothing was measured, so omit the totals: zeros would look like a result.
  if (outcome?.data.measured === false && ledger.acknowledged === 0)
    return [title, summaryView(outcome.summary.filter(({ topic }) => topic === 'data'))];
  const sums: readonly (readonly [TextKey, number])[] = [
    ['ledger.acknowledged', ledger.acknowledged],
    ['ledger.survived', ledger.survived],
    ['ledger.superseded', ledger.superseded],
    ['ledger.lost', ledger.lost],
    ['ledger.ofTheseBugs', ledger.bugs],
    ['ledger.unknown', ledger.unknown],
  ];
  const head = element(
    'dl',
    { class: 'sums' },
    ...sums.map(([name, count]) =>
      element(
        'div',
        count > 0 && (name === 'ledger.lost' || name === 'ledger.ofTheseBugs') ? { class: 'bad' } : {},
        element('dt', {}, text(name)),
        element('dd', {}, number(count)),
      ),
    ),
  );
  if (losses.length === 0) return [title, head];
  const causes = Map.groupBy(
    losses,
    ({ write: { permitted, phrase, cause } }) =>
      `${permitted ? '' : `${text('ledger.bug')}: `}${messageText(phrase, cause)}`,
  );
  const groups = [...causes]
    .sort(([, left], [, right]) => right.length - left.length)
    .map(([cause, found], index) => {
      return element(
        'details',
        { class: 'losses', ...(index === 0 ? { open: '' } : {}) },
        element('summary', {}, element('b', { class: 'bad' }, number(found.length)), ` ${cause}`),
        lossList(found, SHOWN_FIRST, go),
      );
    });
  return [title, head, ...groups];
};
