/**
 * The explanation of a failed test: the list of its actions, as in the terminal, what the deployment did meanwhile, and
 * the outages of its sweep.
 */
import { actionWords, hiddenBefore, hiddenWords, markWords } from '../../sim/analysis/actions/actionWords.ts';
import { OUTAGE_HEADINGS, outageCells } from '../../sim/analysis/actions/outageWords.ts';
import { deploymentEventsOf } from '../../sim/analysis/actions/testAccount.ts';
import type { OutageRow, TestAction } from '../../sim/model/results/testActions.ts';
import { phrase } from '../../sim/base/text/phrase.ts';
import type { RunView } from '../model/runStore.ts';
import type { Evidence } from '../model/story/evidence.ts';
import { messageText } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { secondsText } from '../ui/evidenceWords.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';
import { titleOf } from './evidencePanel.ts';

/** The most hidden actions that one click reveals. */
const REVEALED_MAX = 100;

interface ActionList {
  readonly actions: readonly TestAction[];
  select(action: TestAction): void;
}

const rowOf = (action: TestAction, number: string, { actions, select }: ActionList): HTMLElement => {
  const { route, text: what, result, time, repeats } = actionWords(action);
  const { kind, at, marks, place, code } = action;
  const about = [secondsText(at, 3), messageText(route), ...(time === null ? [] : [messageText(time)])];
  const outcome = result === null ? '' : `${kind === 'fault' || kind === 'failure' ? '' : ' →'} ${messageText(result)}`;
  const button = element(
    'button',
    {
      type: 'button',
      'data-index': String(action.index),
      'data-marks': marks.map(({ name }) => name).join(' '),
      ...(code !== undefined && { title: code }),
    },
    element('span', { class: 'badge' }, number),
    element(
      'span',
      {},
      element(
        'small',
        {},
        element('span', {}, about.join(' · ')),
        element('span', {}, place?.replace(/^.*[\\/]/, '') ?? ''),
      ),
      element(kind === 'fault' ? 'span' : 'code', { class: 'what' }, element('b', {}, messageText(what)), outcome),
      repeats === null ? '' : element('small', {}, messageText(repeats)),
      ...markWords(actions, action).map((mark) => element('span', { class: 'mark' }, messageText(mark))),
    ),
  );
  button.addEventListener('click', () => {
    button.closest('ol')?.querySelector('[aria-current]')?.removeAttribute('aria-current');
    button.setAttribute('aria-current', 'true');
    select(action);
  });
  return element('li', { class: marks.length > 0 ? `${kind} marked` : kind }, button);
};

/** Returns a row that stands for hidden actions. A click replaces it with the latest of them. */
const gapOf = (hidden: readonly TestAction[], list: ActionList): HTMLElement => {
  const button = element('button', { type: 'button' }, `… ${messageText(hiddenWords(hidden))}`);
  const row = element('li', { class: hidden.some(({ marks }) => marks.length > 0) ? 'gap marked' : 'gap' }, button);
  button.addEventListener('click', () => {
    const earlier = hidden.slice(0, -REVEALED_MAX);
    const rows = hidden.slice(-REVEALED_MAX).map((action) => rowOf(action, '•', list));
    row.replaceWith(...(earlier.length === 0 ? [] : [gapOf(earlier, list)]), ...rows);
    rows.at(-1)?.querySelector('button')?.focus();
  });
  return row;
};

/** Returns the table of the sweep that the run belongs to, with its heading. */
const outagesOf = (rows: readonly OutageRow[]): readonly HTMLElement[] => {
  if (rows.length === 0) return [];
  const headings = OUTAGE_HEADINGS.map((heading) => element('th', { scope: 'col' }, messageText(heading)));
  const lines = rows.map((row) =>
    element('tr', {}, ...outageCells(row).map((cell) => element('td', {}, messageText(cell)))),
  );
  return [
    element('h3', { id: 'outages-heading' }, messageText(phrase('sweep.heading'))),
    element(
      'table',
      { class: 'outages', 'aria-labelledby': 'outages-heading' },
      element('thead', {}, element('tr', {}, ...headings)),
      element('tbody', {}, ...lines),
    ),
  ];
};

export const actionsPanel = (
  { report, test }: RunView,
  evidence: Evidence,
  select: (action: TestAction) => void,
): HTMLElement => {
  const { actions = [] } = report;
  const list = { actions, select };
  const rows = actions
    .filter(({ isShown }) => isShown)
    .flatMap((action, number) => {
      const hidden = hiddenBefore(actions, action);
      return [...(hidden.length === 0 ? [] : [gapOf(hidden, list)]), rowOf(action, String(number + 1), list)];
    });
  const events = deploymentEventsOf(report, evidence.at ?? 0).map(({ atMs, phrase: what }) =>
    element('li', {}, element('span', { class: 'quiet' }, secondsText(atMs * 1000, 1)), messageText(what)),
  );
  const [summary = '', ...details] = messageText(evidence.finding).trim().split('\n');
  const isPlain = actions.every(({ marks }) => marks.length === 0);
  return element(
    'section',
    { class: 'evidence actions' },
    element('h2', { class: 'bad' }, titleOf(evidence)),
    actions.length === 0 ? element('pre', {}, summary) : oneTabStop(element('ol', {}, ...rows)),
    details.length === 0 ? '' : element('pre', { tabindex: '0' }, details.join('\n').trim()),
    isPlain && actions.length > 0 ? element('p', { class: 'quiet' }, messageText(phrase('action.none'))) : '',
    ...(events.length === 0
      ? []
      : [element('h3', {}, messageText(phrase('action.meanwhile'))), element('ul', { class: 'linked' }, ...events)]),
    ...outagesOf(test?.outages ?? []),
  );
};
