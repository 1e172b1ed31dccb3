/**
 * Plays a run on the whiteboard, with its caption, without querying the worker. A recorded run can therefore be shown
 * while the engine is still loading.
 */
import { element, find } from '../ui/dom.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import type { FollowedWrite } from '../model/mechanism/cards.ts';
import type { Flight } from '../model/story/flights.ts';
import { Caption } from '../board/caption.ts';
import { type ComparedRun, ComparedRunView } from '../board/comparedRunView.ts';
import { BoardView } from '../board/board.ts';

export interface BoardPlayerEvents {
  pause(): void;
  /** Called when the user selects a node or a client. */
  chosen(name: string): void;
  menu(name: string | null, x: number, y: number): void;
}

/** Returns the index of the last event in the run's narrative (`story`) that has begun by `now`, or -1 if none has. */
export const momentAt = (story: readonly StoryMoment[], now: number): number =>
  story.findLastIndex(({ at }) => at <= now + 1);

export class BoardPlayer {
  private readonly board: BoardView;
  private readonly caption = new Caption();
  private readonly both = element('div', { class: 'both' });
  private readonly pause: () => void;
  /** The side-by-side views that replace the whiteboard while two runs are compared. */
  private compared: readonly ComparedRunView[] = [];
  private story: readonly StoryMoment[] = [];
  /** The current lesson's diagram, applied to every run shown from now on. */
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

  /** Shows these runs side by side. An empty list restores the whiteboard. */
  compare(runs: readonly ComparedRun[]): void {
    this.compared = runs.map((run) => {
      const stage = new ComparedRunView(this.pause);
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

  /** Draws the run at time `now`. `rate` is the playback speed, in simulated seconds per real second. */
  seek(now: number, rate: number): void {
    this.board.draw(now, rate);
    this.caption.show(this.story[momentAt(this.story, now)]);
    for (const stage of this.compared) stage.seek(now, rate);
  }

  /** Hides what happens after the time `from`, so that a lesson's answer is not given away. Null hides nothing. */
  cover(from: number | null): void {
    this.board.isCovered = from !== null;
  }
}
