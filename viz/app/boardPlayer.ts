/**
 * What is seen of a run at a time without asking the worker: the whiteboard with its caption. So a
 * recorded run can be shown while the engine is still being loaded.
 */
import { element, find } from '../ui/dom.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import type { FollowedWrite } from '../model/mechanism/cards.ts';
import type { Flight } from '../model/story/flights.ts';
import { Caption } from '../board/caption.ts';
import { OneStage, type Staged } from '../board/oneStage.ts';
import { BoardView } from '../board/board.ts';

export interface BoardPlayerEvents {
  pause(): void;
  /** A node or a client was chosen. */
  chosen(name: string): void;
  menu(name: string | null, x: number, y: number): void;
}

/** The moment that the story is at: the last that has begun. Null: none has. */
export const momentAt = (story: readonly StoryMoment[], now: number): number =>
  story.findLastIndex(({ at }) => at <= now + 1);

export class BoardPlayer {
  private readonly board: BoardView;
  private readonly caption = new Caption();
  private readonly both = element('div', { class: 'both' });
  private readonly pause: () => void;
  /** The stages of two runs that take the place of the whiteboard. */
  private compared: readonly OneStage[] = [];
  private story: readonly StoryMoment[] = [];
  /** Of the lesson, for each run that is shown from now on. */
  diagram: BoardSource['diagram'];

  constructor(events: BoardPlayerEvents) {
    const room = element('div', { id: 'whiteboard' });
    find('picture', HTMLElement).append(this.caption.root, room, this.both);
    this.pause = events.pause;
    this.board = new BoardView(room, events);
    room.before(this.board.switches);
  }

  show(source: BoardSource): void {
    this.story = source.board.story;
    this.board.show({ ...source, ...(this.diagram && { diagram: this.diagram }) });
  }

  /** Shows these runs side by side; with none, the whiteboard again. */
  compare(runs: readonly Staged[]): void {
    this.compared = runs.map((run) => {
      const stage = new OneStage(this.pause);
      stage.show(run, this.diagram);
      return stage;
    });
    this.both.replaceChildren(...this.compared.map(({ root }) => root));
    document.body.toggleAttribute('data-compared', runs.length > 0);
  }

  /** Draws and labels these messages, whatever their kind. */
  feature(messages: readonly Flight[]): void {
    this.board.featured = messages;
  }

  follow(write: FollowedWrite): void {
    this.board.follow(write);
  }

  /** `rate`: virtual seconds in one of the viewer's. */
  seek(now: number, rate: number): void {
    this.board.draw(now, rate);
    this.caption.show(this.story[momentAt(this.story, now)]);
    for (const stage of this.compared) stage.seek(now, rate);
  }

  /** Nothing behind this time may be seen, or told of; null: everything. */
  cover(from: number | null): void {
    this.board.isCovered = from !== null;
  }
}
