/**
 * The bar above the results of a check, with its progress and action buttons. Its elements outlast updates, so that the
 * keyboard's focus and a click in progress do too.
 */
import type { CheckDocument } from '../../scenarios/check/checkDocument.ts';
import type { CheckState, Group } from './browserCheck.ts';
import { isOneFile } from '../ui/pages.ts';
import { copyLink, saveFile } from '../panels/filesPanel.ts';
import { type TextKey, number, text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';
import { resultsAddress } from './keptResults.ts';

export interface BarEvents {
  again(): void;
  stop(): void;
  fix(group: Group): void;
}

const action = (label: string, pressed: () => void): HTMLElement => button(label, label, pressed);

/** Returns the status of a check that has ended. It is "Done" only if all groups were checked in full. */
const endingOf = (document: CheckDocument): TextKey => {
  const reports = [document, ...(document.others ?? [])].map(({ report }) => report);
  const { stopped = [], leftOut = [] } = document.inBrowser ?? {};
  const open = reports.flatMap(({ outcome: { coverage } }) => [
    ...coverage.notRun,
    ...coverage.partlyRun,
    ...coverage.unfinishedFindings,
  ]);
  if (stopped.length > 0) return 'test.stopped';
  if (reports.every(({ unserved }) => unserved !== undefined)) return 'test.unchecked';
  if (open.length > 0 || reports.some(({ unserved }) => unserved !== undefined)) return 'test.incomplete';
  return leftOut.length > 0 ? 'test.doneInPart' : 'test.done';
};

const statusOf = ({ document, phase, runs, wanted }: CheckState): string => {
  if (phase === 'done') return text(endingOf(document));
  if (phase === 'fixing') return text('test.fixing');
  const step =
    phase === 'findings'
      ? text('test.findings')
      : text(wanted === 0 ? 'test.starting' : 'test.running', { runs: number(runs), wanted: number(wanted) });
  return document.group === undefined ? step : `${document.group}: ${step}`;
};

export class ResultsBar {
  private readonly events: BarEvents;
  private readonly status = element('p', { role: 'status', tabindex: '-1' });
  private readonly progress = element('progress');
  private readonly stop: HTMLElement;
  readonly root: HTMLElement = element('div', { class: 'check-progress' }, this.status);

  constructor(events: BarEvents) {
    this.events = events;
    this.stop = action(text('page.stop'), () => events.stop());
  }

  update(state: CheckState): void {
    const { root, status, progress, stop } = this;
    const { phase, runs, wanted } = state;
    status.textContent = statusOf(state);
    // A screen reader should announce each phase, but not each run.
    status.setAttribute('aria-busy', String(phase === 'table'));
    root.dataset['phase'] = phase;
    progress.setAttribute('aria-label', status.textContent);
    progress.setAttribute('max', String(wanted));
    if (phase === 'table') progress.setAttribute('value', String(runs));
    else progress.removeAttribute('value');
    if (phase !== 'done' && root.contains(stop)) return;
    const hadFocus = root.contains(document.activeElement);
    while (status.nextSibling !== null) status.nextSibling.remove();
    root.append(...(phase === 'done' ? actions(state, this.events, status) : [progress, stop]));
    if (hadFocus) (phase === 'done' ? status : stop).focus({ preventScroll: true });
  }
}

const actions = (
  { document, fixable, fixed }: CheckState,
  events: BarEvents,
  status: HTMLElement,
): readonly HTMLElement[] => {
  const say = (message: string): void => {
    status.textContent = message;
  };
  const link = async (): Promise<string | null> => {
    const address = await resultsAddress(JSON.stringify(document)).catch(() => null);
    // If the clipboard is blocked, the user can copy the link from the address bar.
    if (address !== null) history.replaceState(null, '', address);
    return address;
  };
  const save = (name: string, content: string): void =>
    saveFile(name, new Blob([content], { type: 'application/octet-stream' }));
  return [
    ...(isOneFile() ? [] : [action(text('files.copy'), () => void copyLink({ link, say }))]),
    action(text('test.save'), () => save('faultline-check.json', JSON.stringify(document))),
    ...(fixable ?? [])
      .filter((group) => fixed === undefined || group !== fixed.group)
      .map((group) =>
        action(group === undefined ? text('test.fix') : text('test.fixGroup', { group }), () => events.fix(group)),
      ),
    // Results from a link or an earlier visit come without their files.
    action(text(fixable === undefined ? 'test.again' : 'test.edit'), () => events.again()),
    ...(fixed === undefined
      ? []
      : [
          element(
            'div',
            { class: 'fixed' },
            ...fixed.files.map(({ file, after }) =>
              action(text('test.download', { file }), () => save(file.replace(/^.*\//, ''), after)),
            ),
            element(
              'p',
              {},
              fixed.files.length === 0
                ? text('test.noFix')
                : text('test.fixed', { findings: fixed.included.join(', ') }),
            ),
          ),
        ]),
  ];
};
