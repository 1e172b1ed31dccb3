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
  /** A lesson's description of one moment, in microseconds. It is shown only at that time. */
  readonly described?: { readonly at: number; readonly text: string };
}

export class ComparedRunView {
  readonly root: HTMLElement;
  private readonly heading = element('h3');
  private readonly verdict = element('p', { class: 'pills' });
  private readonly caption = new Caption();
  private readonly board: BoardView;
  private readonly description = element('p', { class: 'described' });
  private view: RunView | null = null;
  private describedAt: number | undefined;

  /** `pause` is called when a message is opened. */
  constructor(pause: () => void) {
    const room = element('div', { class: 'room' });
    const told = element('div', {}, this.caption.root, this.description);
    this.root = element('section', { class: 'one-stage' }, this.heading, this.verdict, told, room);
    this.board = new BoardView(room, { chosen: () => undefined, menu: () => undefined, pause });
  }

  show({ letter, name, view, described }: ComparedRun, diagram?: BoardSource['diagram']): void {
    this.view = view;
    this.describedAt = described?.at;
    this.description.textContent = described?.text ?? '';
    this.heading.replaceChildren(element('b', {}, letter), ` ${name}`);
    this.verdict.replaceChildren(...verdictPills(view.report, true));
    this.board.show({ ...view, ...(diagram && { diagram }) });
  }

  seek(now: number, rate: number): void {
    if (this.view === null) return;
    this.description.classList.toggle('past', now !== this.describedAt);
    this.board.draw(Math.min(now, this.view.endAt), rate);
    this.caption.show(this.view.board.story.findLast(({ at }) => at <= now + 1));
  }
}
