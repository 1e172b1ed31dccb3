/**
 * The panel below the timeline. It lists the decoded messages and the log lines for the visible nodes and time range,
 * or the matches of a search in the whole run.
 */
import type { SearchView } from '../model/runStore.ts';
import type { RangeLine, RangeList, RangeRequest, RangeView } from '../model/window/range.ts';
import { secondsText } from '../ui/evidenceWords.ts';
import { number, text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { missText } from '../ui/missWords.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';
import { SearchField } from './searchField.ts';

export interface RangeEvents {
  /** Returns the visible range and the records to highlight, or null if nothing should be listed. */
  wanted(): (RangeRequest & { readonly marked: readonly number[] }) | null;
  read(request: RangeRequest): Promise<RangeView>;
  search(query: string): Promise<SearchView>;
  go(row: number): void;
}

const DEBOUNCE_MS = 150;

export class RangePanel {
  /** The container of the checkboxes that hide messages, in the list and on the timeline. */
  readonly filter: HTMLElement = element('div', { id: 'filter', hidden: '' });
  /** Called when the checkboxes of `filter` become visible. */
  onFilterOpened: () => void = () => undefined;
  private readonly root: HTMLDetailsElement;
  private readonly events: RangeEvents;
  private readonly title = element('summary');
  private readonly lists = element('div', { class: 'lists' });
  private readonly field: SearchField;
  private readonly isOfClients = element('input', { type: 'checkbox' });
  private readonly clientsLabel = element('label', { class: 'check' }, this.isOfClients, text('range.clients'));
  private rest = 0;

  constructor(root: HTMLDetailsElement, events: RangeEvents) {
    this.root = root;
    this.events = events;
    this.field = new SearchField({ ...events, changed: () => this.moved() });
    const opener = element(
      'button',
      { type: 'button', id: 'open-filter', 'aria-expanded': 'false', 'aria-controls': 'filter' },
      text('range.filter'),
    );
    opener.addEventListener('click', () => {
      this.filter.hidden = !this.filter.hidden;
      opener.setAttribute('aria-expanded', String(!this.filter.hidden));
      if (!this.filter.hidden) this.onFilterOpened();
    });
    this.isOfClients.addEventListener('change', () => this.moved());
    root.append(
      this.title,
      element('div', { class: 'bar' }, this.field.root, this.clientsLabel, opener),
      element('div', { class: 'columns' }, this.lists, this.filter),
    );
  }

  /** Prepares the panel for another run. That of a test begins with only the traffic of the test's own clients. */
  reset(isTest: boolean): void {
    this.isOfClients.checked = isTest;
    this.clientsLabel.hidden = !isTest;
    this.field.forget();
  }

  focusSearch(): void {
    this.root.open = true;
    // A phone has room for the panel only once it is asked for.
    this.root.classList.add('asked');
    this.field.focus();
  }

  /** Called when the view changes. Refreshes the lists once the changes stop. */
  moved(): void {
    clearTimeout(this.rest);
    this.rest = window.setTimeout(
      () => this.fill().catch((error: unknown) => this.lists.replaceChildren(String(error))),
      DEBOUNCE_MS,
    );
  }

  private async fill(): Promise<void> {
    const [wanted, { rest }] = [this.events.wanted(), this];
    if (wanted === null) return;
    const view = await this.events.read({ ...wanted, isOfClients: this.isOfClients.checked });
    if (rest !== this.rest) return;
    const { from, to } = wanted;
    const { found } = this.field;
    const hadFocus = this.lists.contains(document.activeElement);
    this.title.textContent = text('range.title', { from: secondsText(from, 3), to: secondsText(to, 3) });
    this.lists.replaceChildren();
    if (found === null) this.addList('messages', view.messages.lines, rangeNote(view.messages), wanted);
    else this.addList('matches', found.first, searchNote(found), wanted);
    this.addList('logs', view.logs.lines, rangeNote(view.logs), wanted);
    if (hadFocus) this.root.querySelector<HTMLElement>('.marked')?.focus({ preventScroll: true });
  }

  private addList(
    name: keyof RangeView | 'matches',
    lines: readonly (Omit<RangeLine, 'who'> & { readonly who?: string })[],
    note: string,
    { around, marked }: { readonly around: number; readonly marked: readonly number[] },
  ): void {
    const items = lines.map(({ row, at, who = '', text: said, miss }, index) => {
      const attributes = { type: 'button', class: marked.includes(row) ? 'marked' : '' };
      const made = element(
        'button',
        attributes,
        element('span', { class: 'quiet' }, secondsText(at, 4)),
        ' ',
        element('b', {}, who),
        ` ${said}`,
        ...(miss === undefined ? [] : [' ', element('span', { class: 'miss' }, missText(miss))]),
      );
      made.addEventListener('click', () => (name === 'matches' ? this.field.choose(index) : this.events.go(row)));
      return element('li', {}, made);
    });
    const list = element('ol', {}, ...items);
    oneTabStop(list, list.querySelector('.marked'));
    const heading = element(
      'p',
      {},
      element('b', {}, text(`range.${name}`)),
      ' ',
      element('span', { class: 'quiet' }, note),
    );
    this.lists.append(element('div', { 'data-list': name }, heading, list));
    list.scrollTop = (items[lines.findLastIndex(({ at }) => at <= around)]?.offsetTop ?? 0) - list.clientHeight * 0.7;
  }
}

const rangeNote = ({ total, lines }: RangeList): string =>
  total === 0 ? text('range.none') : total > lines.length ? text('range.some', { shown: lines.length, total }) : '';

const searchNote = ({ rows, first, undecided }: SearchView): string =>
  [
    rows.length > first.length ? text('search.more', { count: number(first.length) }) : '',
    undecided > 0 ? text('search.undecided', { count: number(undecided) }) : '',
  ].join(' ');
