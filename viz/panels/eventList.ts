/**
 * A text list of a run's events, as an accessible alternative to the timeline. The list is virtualised: it covers the
 * whole run, but only the visible rows are in the DOM.
 *
 * Keys in the list: up, down, page up, page down, Home, End move; Enter opens the event.
 */
import { element } from '../ui/dom.ts';
import { EVENTS_MAX, type EventRequest, type EventRow, type EventWindow } from '../model/events.ts';
import { NONE } from '../model/recording.ts';
import { number, text } from '../texts/text.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';

export interface EventListEvents {
  ask(request: EventRequest): Promise<EventWindow>;
  go(row: number): void;
}

const ROW_HEIGHT = 24;
const VISIBLE_ROWS = 14;
/** The maximum height of the list in pixels, about half of what browsers allow. Longer lists scroll in larger steps. */
const HEIGHT_MAX = 8_000_000;
const DEBOUNCE_MS = 120;

export class EventListView {
  readonly root: HTMLElement;
  private readonly events: EventListEvents;
  private readonly node: HTMLSelectElement = element('select');
  private readonly kind: HTMLSelectElement = element('select');
  private readonly words: HTMLInputElement = element('input', { type: 'search', maxlength: '200' });
  private readonly follow: HTMLInputElement = element('input', { type: 'checkbox', checked: '' });
  private readonly count: HTMLElement = element('p', { class: 'quiet', role: 'status' });
  private readonly box: HTMLElement = element('div', {
    class: 'events',
    role: 'listbox',
    tabindex: '0',
    'aria-label': text('events.label'),
  });
  private readonly spacer: HTMLElement = element('div', { class: 'spacer', role: 'presentation' });
  private total = 0;
  private from = 0;
  private rows: readonly EventRow[] = [];
  /** The list index of the highlighted row, or `NONE` if no visible row is highlighted. */
  private chosen = NONE;
  private selected: number | null = null;
  private now = 0;
  private requestId = 0;
  private settle = 0;
  /** The promise of the latest keyboard navigation in the list, which may still be loading its rows. */
  private moving: Promise<void> = Promise.resolve();

  constructor(events: EventListEvents) {
    this.events = events;
    const field = (key: 'events.node' | 'events.kind' | 'events.text', input: HTMLElement): HTMLElement =>
      element('label', {}, text(key), input);
    const form = element(
      'form',
      {},
      field('events.node', this.node),
      field('events.kind', this.kind),
      field('events.text', this.words),
      element('label', { class: 'check' }, this.follow, text('events.follow')),
    );
    form.addEventListener('submit', (event) => event.preventDefault());
    for (const input of [this.node, this.kind, this.words])
      input.addEventListener('change', () => void this.show(null));
    this.box.append(this.spacer);
    this.box.style.height = `${ROW_HEIGHT * VISIBLE_ROWS}px`;
    this.box.addEventListener('scroll', () => void this.scrolled());
    this.box.addEventListener('keydown', (event) => this.key(event));
    this.root = element('div', {}, form, this.count, this.box);
  }

  /** Resets the list for another run. */
  load(nodes: readonly string[], kinds: readonly string[]): void {
    const options = (names: readonly string[]): readonly HTMLOptionElement[] => [
      new Option(text('events.all'), ''),
      ...names.map((name) => new Option(name)),
    ];
    this.node.replaceChildren(...options(nodes.filter((name) => name !== '')));
    this.kind.replaceChildren(...options(kinds));
    this.selected = null;
    this.now = 0;
    // Discard the previous run's rows and pending requests. A hidden list loads its rows when it becomes visible.
    this.requestId++;
    this.rows = [];
    this.draw();
    if (this.isVisible) void this.show(null);
  }

  private get isVisible(): boolean {
    return this.root.isConnected && this.root.offsetParent !== null;
  }

  focus(): void {
    this.box.focus();
    void this.show(null);
  }

  /** Called when the playback time changes. The list scrolls to it once the time stops changing. */
  seek(at: number, selected: number | null): void {
    this.now = at;
    this.selected = selected;
    clearTimeout(this.settle);
    this.settle = window.setTimeout(() => {
      if (this.follow.checked && this.isVisible) void this.show(null);
    }, DEBOUNCE_MS);
  }

  /** Loads and shows the rows from index `from`, or around the playback time if `from` is null. */
  private async show(from: number | null): Promise<void> {
    const asked = ++this.requestId;
    const window = await this.events.ask({
      node: this.node.value,
      kind: this.kind.value,
      word: '',
      text: this.words.value,
      from,
      around: this.now,
      count: Math.min(EVENTS_MAX, VISIBLE_ROWS + 1),
    });
    if (asked !== this.requestId) return;
    this.total = window.total;
    this.from = window.from;
    this.rows = window.rows;
    const shown = this.rows.findIndex(({ row }) => row === this.selected);
    this.chosen = shown >= 0 ? window.from + shown : from === null ? window.nowPlace : this.chosen;
    this.count.textContent =
      window.total === 0 ? text('events.empty') : text('events.count', { total: number(window.total) });
    this.spacer.style.height = `${this.height}px`;
    if (from === null)
      this.box.scrollTop =
        (this.from / Math.max(1, this.total - VISIBLE_ROWS)) * (this.height - ROW_HEIGHT * VISIBLE_ROWS);
    this.draw();
  }

  private get height(): number {
    return Math.min(HEIGHT_MAX, Math.max(this.total, VISIBLE_ROWS) * ROW_HEIGHT);
  }

  private async scrolled(): Promise<void> {
    const room = this.height - ROW_HEIGHT * VISIBLE_ROWS;
    const from = room <= 0 ? 0 : Math.round((this.box.scrollTop / room) * Math.max(0, this.total - VISIBLE_ROWS));
    if (Math.abs(from - this.from) > 1 || this.rows.length === 0) await this.show(from);
  }

  private draw(): void {
    const top = this.box.scrollTop;
    const made = this.rows.map(({ row, at, text: said }, index) => {
      const position = this.from + index;
      const option = element(
        'div',
        {
          class: 'event',
          role: 'option',
          id: `event-${row}`,
          'aria-posinset': String(position + 1),
          'aria-setsize': String(this.total),
          'aria-selected': String(position === this.chosen),
          'data-row': String(row),
        },
        element('span', { class: 'time' }, microsAsSeconds(at, 6)),
        said,
      );
      option.style.top = `${top + index * ROW_HEIGHT}px`;
      option.addEventListener('click', () => {
        this.chosen = position;
        this.events.go(row);
      });
      return option;
    });
    this.spacer.replaceChildren(...made);
    const chosen = this.rows[this.chosen - this.from];
    if (chosen === undefined) this.box.removeAttribute('aria-activedescendant');
    else this.box.setAttribute('aria-activedescendant', `event-${chosen.row}`);
  }

  private key(event: KeyboardEvent): void {
    const page = VISIBLE_ROWS - 1;
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: page,
      PageUp: -page,
      Home: -this.total,
      End: this.total,
    };
    const step = steps[event.key];
    if (event.key === 'Enter') {
      void this.moving.then(() => this.open());
    } else if (step === undefined) return;
    else this.moving = this.move(Math.max(0, Math.min(this.total - 1, this.chosen + step)));
    event.preventDefault();
    event.stopPropagation();
  }

  private open(): void {
    const chosen = this.rows[this.chosen - this.from];
    if (chosen !== undefined) this.events.go(chosen.row);
  }

  private async move(position: number): Promise<void> {
    // Cancel any pending scroll to the playback time, which would move the highlight back.
    clearTimeout(this.settle);
    this.requestId++;
    this.chosen = position;
    this.selected = null;
    const isSeen = position >= this.from && position < this.from + VISIBLE_ROWS;
    if (isSeen) this.draw();
    else {
      const from = Math.max(0, Math.min(this.total - VISIBLE_ROWS, position - Math.floor(VISIBLE_ROWS / 2)));
      await this.show(from);
      this.box.scrollTop = (from / Math.max(1, this.total - VISIBLE_ROWS)) * (this.height - ROW_HEIGHT * VISIBLE_ROWS);
      this.draw();
    }
  }
}
