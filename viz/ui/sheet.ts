/**
 * Sheets are large modal panels. They are native dialogs, which trap the focus and close on Escape; a click outside
 * also closes them.
 */
import { element, find } from './dom.ts';
import { text } from '../texts/text.ts';
import { currentPage, openPage, visit, watchPage, withPage } from './pages.ts';

export type SheetName = 'explore' | 'lessons' | 'test' | 'logs' | 'reports' | 'quorum' | 'claims';

export const sheet = (name: SheetName): HTMLDialogElement => find(name, HTMLDialogElement);

/** Adds a title and a close button to each sheet, and keeps the sheets in sync with the URL. */
export const prepareSheets = (): void => {
  addEventListener('popstate', () => (returnAddress = null));
  for (const [name, title] of [
    ['explore', 'explore.title'],
    ['lessons', 'lessons.title'],
    ['test', 'test.title'],
    ['logs', 'welcome.logs'],
    ['reports', 'report.title'],
    ['quorum', 'quorum.title'],
    ['claims', 'claims.title'],
  ] as const) {
    const made = sheet(name);
    const close = element('button', { type: 'button', class: 'close', 'aria-label': text('tool.close') }, '✕');
    close.addEventListener('click', () => made.close());
    made.prepend(element('header', {}, element('h2', {}, text(title)), close));
    made.addEventListener('click', ({ target }) => {
      if (target === made) made.close();
    });
    made.addEventListener('close', () => {
      if (currentPage() !== name || made.open) return;
      // After Back, a new entry would erase the later entries and their runs.
      visit(returnAddress ?? withPage(null), returnAddress === null ? 'replace' : 'push');
    });
    watchPage(name, (isOpen) => {
      if (!isOpen) made.close();
      else if (!made.open) made.showModal();
    });
  }
};

/** The URL from which the last sheet was opened, restored when it closes. */
let returnAddress: string | null = null;

/** Opens a sheet by adding it to the URL. It stays open while the URL names it. */
export const openSheet = (name: SheetName): void => {
  if (currentPage() === name) return;
  returnAddress = location.href;
  openPage(name);
};
