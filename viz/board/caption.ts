/** The caption above the diagram: the time, description and reason of one step of the run's explanation. */
import type { Sentence } from '../model/story/storyMoment.ts';
import { storyWords } from '../ui/storyWords.ts';
import { number, text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { setText } from '../ui/svg.ts';

export class Caption {
  private readonly time = element('span', { class: 'when' });
  private readonly title = element('span', { class: 'title' });
  private readonly why = element('p', { class: 'why-line' });
  readonly root: HTMLElement = element(
    'div',
    { class: 'caption', 'aria-live': 'polite' },
    element('p', { class: 'said' }, this.time, ' ', this.title),
    this.why,
  );
  private shown: object | null = null;

  /** Shows the caption of a key event of the run, or the text `otherwise` if nothing has happened yet. */
  show(moment: Sentence | undefined, otherwise: string = ''): void {
    if (moment === this.shown) return;
    this.shown = moment ?? null;
    const { title, why } = moment === undefined ? { title: otherwise, why: '' } : storyWords(moment);
    this.root.className = `caption ${moment?.tone ?? 'idle'}`;
    setText(this.time, moment === undefined ? '' : text('report.seconds', { seconds: number(moment.at / 1e6, 1) }));
    setText(this.title, title);
    setText(this.why, why);
  }
}
