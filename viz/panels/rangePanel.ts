/**
 * The panel below the timeline, which lists the decoded messages and the log lines for the visible nodes and time
 * range.
 */
import type { RangeList, RangeRequest, RangeView } from '../model/window/range.ts';
import { secondsText } from '../ui/evidenceWords.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';

export interface RangeEvents {
  /** Returns the visible range and the records to highlight, or null if nothing should be listed. */
  wanted(): (RangeRequest & { readonly marked: readonly number[] }) | null;
  read(request: RangeRequest): Promise<RangeView>;
  go(row: number): void;
}

const DEBOUNCE_MS = 150;

export class RangePanel {
  private readonly root: HTMLElement;
  private readonly events: RangeEvents;
  private readonly title = element('summary');
  private readonly lists = element('div', { class: 'lists' });
  private rest = 0;

  constructor(root: HTMLElement, events: RangeEvents) {
    this.root = root;
    this.events = events;
    root.append(this.title, this.lists);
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
    const view = await this.events.read(wanted);
    if (rest !== this.rest) return;
    const { from, to, around, marked } = wanted;
    const hadFocus = this.lists.contains(document.activeElement);
    this.title.textContent = text('range.title', { from: secondsText(from, 3), to: secondsText(to, 3) });
    this.lists.replaceChildren();
    for (const name of ['messages', 'logs'] as const) this.addList(name, view[name], around, marked);
    if (hadFocus) this.root.querySelector<HTMLElement>('.marked')?.focus({ preventScroll: true });
  }

  private addList(name: keyof RangeView, { total, lines }: RangeList, around: number, marked: readonly number[]): void {
    const items = lines.map(({ row, at, who, text: said }) => {
      const attributes = { type: 'button', class: marked.includes(row) ? 'marked' : '' };
      const made = element(
        'button',
        attributes,
        element('span', { class: 'quiet' }, secondsText(at, 4)),
        ' ',
        element('b', {}, who),
        ` ${said}`,
      );
      made.addEventListener('click', () => this.events.go(row));
      return element('li', {}, made);
    });
    const note =
      total === 0 ? text('range.none') : total > lines.length ? text('range.some', { shown: lines.length, total }) : '';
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
