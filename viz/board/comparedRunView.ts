/** One of two runs that are shown side by side: its name, its verdict, its caption and its whiteboard. */
import type { RunView } from '../model/runStore.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { verdictPills } from './verdictPills.ts';
import { element } from '../ui/dom.ts';
import { BoardView } from './board.ts';
import { Caption } from './caption.ts';

export interface ComparedRun {
  readonly letter: string;
  readonly name: string;
  readonly view: RunView;
}

export class ComparedRunView {
  readonly root: HTMLElement;
  private readonly heading = element('h3');
  private readonly verdict = element('p', { class: 'pills' });
  private readonly caption = new Caption();
  private readonly board: BoardView;
  private view: RunView | null = null;

  /** `pause` is called when a message is opened. */
  constructor(pause: () => void) {
    const room = element('div', { class: 'room' });
    this.root = element('section', { class: 'one-stage' }, this.heading, this.verdict, this.caption.root, room);
    this.board = new BoardView(room, { chosen: () => undefined, menu: () => undefined, pause });
  }

  show({ letter, name, view }: ComparedRun, diagram?: BoardSource['diagram']): void {
    this.view = view;
    this.heading.textContent = `${letter} ${name}`;
    this.verdict.replaceChildren(...verdictPills(view.report, true));
    this.board.show({ ...view, ...(diagram && { diagram }) });
  }

  seek(now: number, rate: number): void {
    if (this.view === null) return;
    this.board.draw(Math.min(now, this.view.endAt), rate);
    this.caption.show(this.view.board.story.findLast(({ at }) => at <= now + 1));
  }
}
