/** The search field above the list of messages. It holds the matches, and Enter steps through them. */
import { element } from '../ui/dom.ts';
import type { SearchView } from '../model/runStore.ts';
import { number, text } from '../texts/text.ts';

export interface SearchEvents {
  search(query: string): Promise<SearchView>;
  /** Called when `found` has changed. */
  changed(): void;
  go(row: number): void;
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

export class SearchField {
  readonly root: HTMLElement;
  /** The matches in the whole run, or null if nothing is searched for. */
  found: SearchView | null = null;
  private readonly field = element('input', {
    type: 'search',
    maxlength: '300',
    spellcheck: 'false',
    list: 'searches',
    'aria-label': text('search.label'),
    placeholder: text('search.label'),
    title: text('search.hint'),
  });
  private readonly count = element('span', { role: 'status' });
  private readonly events: SearchEvents;
  private matchIndex = -1;

  constructor(events: SearchEvents) {
    this.events = events;
    const examples = element('datalist', { id: 'searches' }, ...EXAMPLES.map((example) => new Option(example)));
    this.root = element('div', { role: 'search' }, this.field, examples, this.count);
    this.field.addEventListener('input', () => this.forget());
    this.field.addEventListener('keydown', ({ key, shiftKey, isComposing }) => {
      if (key !== 'Enter' || isComposing) return;
      if (this.found === null) void this.search();
      else this.choose(this.matchIndex + (shiftKey ? -1 : 1));
    });
  }

  focus(): void {
    this.field.focus();
    this.field.select();
  }

  /** Clears the matches, for example when another run is shown. */
  forget(): void {
    this.count.textContent = '';
    if (this.found === null) return;
    this.found = null;
    this.events.changed();
  }

  /** Opens the match with this index, which wraps around at both ends. */
  choose(index: number): void {
    if (this.found === null || this.found.rows.length === 0) return;
    const { rows, isCut } = this.found;
    this.matchIndex = (index + rows.length) % rows.length;
    const total = `${number(rows.length)}${isCut ? '+' : ''}`;
    this.count.textContent = text('search.count', { place: this.matchIndex + 1, total });
    this.events.go(rows[this.matchIndex] as number);
  }

  private async search(): Promise<void> {
    const query = this.field.value;
    this.count.textContent = text('search.running');
    try {
      const found = await this.events.search(query);
      if (query !== this.field.value) return;
      this.found = found;
    } catch (error) {
      this.count.textContent = error instanceof Error ? error.message : String(error);
      return;
    }
    this.count.textContent = text('search.none');
    this.events.changed();
    this.choose(0);
  }
}
