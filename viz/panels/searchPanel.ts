/** The search panel: a query field, the list of matches, and buttons for the previous and next match. */
import { button, element } from '../ui/dom.ts';
import type { SearchView } from '../model/runStore.ts';
import { number, text } from '../texts/text.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';

export interface SearchEvents {
  search(query: string): Promise<SearchView>;
  go(row: number): void;
}

export class SearchPanel {
  readonly root: HTMLElement;
  private readonly field: HTMLInputElement;
  private readonly count: HTMLElement;
  private readonly list: HTMLOListElement;
  private readonly events: SearchEvents;
  private found: SearchView | null = null;
  private matchIndex = -1;

  constructor(events: SearchEvents) {
    this.events = events;
    this.field = element('input', {
      type: 'search',
      maxlength: '300',
      spellcheck: 'false',
      list: 'searches',
      class: 'wide',
    });
    const examples = element('datalist', { id: 'searches' }, ...EXAMPLES.map((example) => new Option(example)));
    this.count = element('span', { role: 'status' });
    this.list = element('ol', { class: 'results', 'aria-label': text('search.results') });
    const form = element(
      'form',
      { role: 'search' },
      element('label', { class: 'wide' }, text('search.label'), this.field),
      examples,
      element('button', { type: 'submit' }, text('search.go')),
      button('‹', text('search.previous'), () => this.step(-1)),
      button('›', text('search.next'), () => this.step(1)),
      this.count,
    );
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      void this.search();
    });
    this.root = element('div', {}, form, element('p', { class: 'quiet' }, text('search.hint')), this.list);
  }

  focus(): void {
    this.field.focus();
    this.field.select();
  }

  /** Clears the search results, for example when another run is shown. */
  forget(): void {
    this.found = null;
    this.matchIndex = -1;
    this.count.textContent = '';
    this.list.replaceChildren();
  }

  private async search(): Promise<void> {
    this.forget();
    this.count.textContent = text('search.running');
    try {
      this.found = await this.events.search(this.field.value);
    } catch (error) {
      this.count.textContent = error instanceof Error ? error.message : String(error);
      return;
    }
    const { first, rows, isCut, undecided } = this.found;
    this.list.replaceChildren(
      ...first.map(({ row, at, text: said }, index) => {
        const made = element(
          'button',
          { type: 'button', class: 'link' },
          `${text('report.seconds', { seconds: microsAsSeconds(at, 6) })}  ${said}`,
        );
        made.addEventListener('click', () => this.choose(index));
        return element('li', { value: String(index + 1), 'data-row': String(row) }, made);
      }),
    );
    const notes = [
      ...(rows.length > first.length ? [text('search.more', { count: number(first.length) })] : []),
      ...(undecided > 0 ? [text('search.undecided', { count: number(undecided) })] : []),
    ];
    this.list.append(...notes.map((note) => element('li', { class: 'quiet note' }, note)));
    this.count.textContent = rows.length === 0 ? text('search.none') : this.countText(0, rows.length, isCut);
    if (rows.length > 0) this.choose(0);
  }

  private step(by: number): void {
    if (this.found === null) void this.search();
    else if (this.found.rows.length > 0)
      this.choose((this.matchIndex + by + this.found.rows.length) % this.found.rows.length);
  }

  private choose(index: number): void {
    const { found } = this;
    const row = found?.rows[index];
    if (found === null || row === undefined) return;
    this.matchIndex = index;
    this.count.textContent = this.countText(index, found.rows.length, found.isCut);
    this.list.querySelector('[aria-current]')?.removeAttribute('aria-current');
    const item = this.list.children[index];
    item?.setAttribute('aria-current', 'true');
    item?.scrollIntoView({ block: 'nearest' });
    this.events.go(row);
  }

  private countText(index: number, total: number, isCut: boolean): string {
    return text('search.count', { place: index + 1, total: isCut ? `${number(total)}+` : number(total) });
  }
}

const EXAMPLES: readonly string[] = [
  'vote',
  'FAILOVER_AUTH_ACK',
  'kind:complete failed',
  'word:sentinel +sdown',
  'word:sentinel +sdown not followed by word:odown within 5000 ms on the same node',
  'kind:drop',
  'word:role primary',
];
