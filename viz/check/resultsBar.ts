/** The bar above the results of a check, with its progress and action buttons. */
import type { CheckState } from './browserCheck.ts';
import { isOneFile } from '../ui/pages.ts';
import { copyLink, saveFile } from '../panels/filesPanel.ts';
import { number, text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';
import { resultsAddress } from './keptResults.ts';

export interface BarEvents {
  again(): void;
  stop(): void;
  /** Applies the fixes, or null if the deployment's files are unavailable, for example after a reload. */
  readonly fix: (() => void) | null;
}

const action = (label: string, pressed: () => void): HTMLElement => button(label, label, pressed);

export const resultsBar = (state: CheckState, events: BarEvents): HTMLElement => {
  const { phase, runs, wanted, assumed } = state;
  const said =
    phase !== 'table'
      ? text(`test.${phase}`)
      : text(wanted === 0 ? 'test.starting' : 'test.running', { runs: number(runs), wanted: number(wanted) });
  const status = element('p', { role: 'status' }, said);
  const progress = element('progress', {
    max: String(wanted),
    'aria-label': said,
    ...(phase === 'table' ? { value: String(runs) } : {}),
  });
  return element(
    'div',
    { class: 'check-progress', 'data-phase': phase },
    status,
    ...(phase === 'done' ? actions(state, events, status) : [progress, action(text('page.stop'), events.stop)]),
    ...(assumed.length === 0
      ? []
      : [
          element(
            'ul',
            { class: 'quiet' },
            ...assumed.map(([asked, taken]) => element('li', {}, text('test.assumed', { asked, taken }))),
          ),
        ]),
  );
};

const actions = (
  { document, fixed }: CheckState,
  { again, fix }: BarEvents,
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
  const canFix = fixed === undefined && document.findings.some(({ mend }) => mend?.verified === true);
  return [
    ...(isOneFile() ? [] : [action(text('files.copy'), () => void copyLink({ link, say }))]),
    action(text('test.save'), () => save('faultline-check.json', JSON.stringify(document))),
    ...(canFix && fix !== null ? [action(text('test.fix'), fix)] : []),
    action(text(fix === null ? 'test.again' : 'test.edit'), again),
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
