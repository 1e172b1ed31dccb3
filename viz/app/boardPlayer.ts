/**
 * What is seen of a run at a time without asking the worker: the whiteboard with its caption, and the bands. So a
 * recorded run can be shown while the engine is still being loaded.
 */
import { element, find } from '../ui/dom.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import { storyWords } from '../texts/storyWords.ts';
import { number, text } from '../texts/text.ts';
import { BandsView } from '../board/bandsView.ts';
import { BoardView } from '../board/board.ts';
import type { Pace } from '../timeline/pace.ts';

export interface BoardPlayerEvents {
  seek(at: number): void;
  /** A node or a client was chosen. */
  chosen(name: string): void;
  menu(name: string | null, at: number | null, x: number, y: number): void;
}

/** The moment that the story is at: the last that has begun. Null: none has. */
export const momentAt = (story: readonly StoryMoment[], now: number): number =>
  story.findLastIndex(({ at }) => at <= now + 1);

export class BoardPlayer {
  private readonly board: BoardView;
  private readonly bands: BandsView;
  private readonly time = element('span', { class: 'when' });
  private readonly title = element('span', { class: 'title' });
  private readonly why = element('p', { class: 'why-line' });
  private readonly caption = element(
    'div',
    { id: 'caption', 'aria-live': 'polite' },
    element('p', { class: 'said' }, this.time, ' ', this.title),
    this.why,
  );
  private story: readonly StoryMoment[] = [];
  private shown = -2;

  constructor(events: BoardPlayerEvents) {
    const room = element('div', { id: 'whiteboard' });
    find('picture', HTMLElement).append(this.caption, room);
    this.board = new BoardView(room, { chosen: events.chosen, menu: (name, x, y) => events.menu(name, null, x, y) });
    this.bands = new BandsView(find('bands', HTMLElement), events);
  }

  show(source: BoardSource, pace: Pace): void {
    this.story = source.board.story;
    this.shown = -2;
    this.board.show(source);
    this.bands.show(source, pace);
  }

  /** There is nothing to be seen yet. */
  wait(said: string): void {
    this.title.textContent = said;
  }

  /** `rate`: virtual seconds in one of the viewer's. */
  seek(now: number, rate: number): void {
    this.board.draw(now, rate);
    this.bands.seek(now);
    const place = momentAt(this.story, now);
    if (place === this.shown) return;
    this.shown = place;
    const moment = this.story[place];
    const words = moment === undefined ? null : storyWords(moment);
    this.caption.className = moment?.tone ?? '';
    this.time.textContent = moment === undefined ? '' : text('report.seconds', { seconds: number(moment.at / 1e6, 1) });
    this.title.textContent = words?.title ?? '';
    this.why.textContent = words?.why ?? '';
  }

  /** Nothing behind this time may be seen, or told of; null: everything. */
  cover(from: number | null): void {
    this.board.isCovered = from !== null;
    this.bands.cover(from);
  }
}
