/**
 * Why something happened: a chain of at most seven causes, from the triggering fault onwards. Clicking one moves playback to
 * its time. The selected trace record is shown below.
 */
import { chainOf, stepOfRecord } from '../model/story/chains.ts';
import type { StoryMoment, StorySource } from '../model/story/storyMoment.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';
import { momentItem } from './storyPanel.ts';

export class WhyPanel {
  readonly root: HTMLElement = element('div', { id: 'why' });
  private readonly title = element('h2');
  private readonly list = element('div');
  private readonly record: HTMLDetailsElement;
  private readonly seek: (at: number) => void;
  private source: StorySource | null = null;
  private chosen: number | null = null;
  private coveredFrom: number | null = null;

  /** `inspector` is the element that displays the selected trace record. */
  constructor(inspector: HTMLElement, seek: (at: number) => void) {
    this.seek = seek;
    this.record = element('details', { class: 'record' }, element('summary', {}, text('why.record')), inspector);
    this.root.append(element('div', { 'aria-live': 'polite' }, this.title, this.list), this.record);
  }

  /** Loads a run, and shows no chain. */
  show(source: StorySource): void {
    this.source = source;
    this.explain(null);
  }

  explainRecord(row: number): void {
    this.explain(this.source === null ? null : stepOfRecord(this.source, row));
  }

  /**
   * Hides any chain of causes with an event at or after `from`, so that it cannot give away a lesson's answer. Null
   * hides nothing.
   */
  cover(from: number | null): void {
    this.coveredFrom = from;
    this.explain(this.chosen);
  }

  /** Shows the chain for the explanation step with this index. Null shows no chain. */
  explain(step: number | null): void {
    const { source, coveredFrom } = this;
    this.chosen = step;
    const whole = source === null || step === null ? [] : chainOf(source, step);
    const chain = coveredFrom === null || whole.every(({ at }) => at < coveredFrom) ? whole : [];
    const isOutcome = step === (source?.report.explanation?.steps.length ?? 0) - 1;
    this.title.textContent = text(isOutcome ? 'why.outcome' : 'why.step');
    this.title.hidden = chain.length === 0;
    this.list.replaceChildren(
      oneTabStop(element('ol', { class: 'story steps' }, ...chain.map((moment) => this.item(moment)))),
    );
    this.record.open = chain.length === 0;
    this.record.classList.toggle('alone', chain.length === 0);
  }

  private item(moment: StoryMoment): HTMLElement {
    const made = momentItem(moment, false, () => {
      for (const other of this.list.querySelectorAll('li')) other.removeAttribute('aria-current');
      made.setAttribute('aria-current', 'step');
      this.seek(moment.at);
    });
    return made;
  }
}
