/**
 * Shows the story as a list of clickable moments, with the suggested remedy below. If space is short, only the current
 * moment shows its reason, so that the whole story stays visible.
 */
import { element } from '../ui/dom.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import { storyWords } from '../ui/storyWords.ts';
import { number, text } from '../texts/text.ts';

export interface StoryEvents {
  go(moment: StoryMoment): void;
  /** Shows the chain of causes that led to a moment. */
  explain(moment: StoryMoment): void;
}

export class StoryPanel {
  private readonly root: HTMLElement;
  private readonly events: StoryEvents;
  private list = element('ol', { class: 'story' });
  /** The container for content below the story, such as the remedy. */
  private readonly below: HTMLElement = element('div', { class: 'below' });
  private items: readonly HTMLElement[] = [];
  private momentIndex = -2;

  constructor(root: HTMLElement, events: StoryEvents) {
    this.root = root;
    this.events = events;
    const around = root.closest('.panels');
    if (around !== null) new ResizeObserver(() => this.fit()).observe(around);
  }

  show(story: readonly StoryMoment[]): void {
    this.momentIndex = -2;
    this.below.replaceChildren();
    this.items = story.map((moment, momentIndex) => this.item(moment, story[momentIndex - 1]));
    this.list = oneTabStop(element('ol', { class: 'story' }, ...this.items));
    this.root.replaceChildren(this.list, this.below);
    this.root.scrollTop = 0;
    this.fit();
  }

  showBelow(below: readonly HTMLElement[]): void {
    this.below.replaceChildren(...below);
    this.fit();
  }

  /** Shows as much of each moment as there is room for. */
  fit(): void {
    const around = this.root.closest('.panels');
    if (around === null || around.clientHeight === 0) return;
    for (const room of ['', 'dense']) {
      this.list.className = `story ${room}`;
      if (around.scrollHeight <= around.clientHeight) return;
    }
  }

  /** Highlights the story moment with this index, which is the current playback position. */
  seek(momentIndex: number): void {
    if (momentIndex === this.momentIndex) return;
    this.momentIndex = momentIndex;
    this.items.forEach((item, index) => {
      item.classList.toggle('past', index < momentIndex);
      if (index === momentIndex) item.setAttribute('aria-current', 'step');
      else item.removeAttribute('aria-current');
    });
    const current = this.items[momentIndex];
    if (current !== undefined && !isVisible(current)) current.scrollIntoView({ block: 'nearest' });
  }

  private item(moment: StoryMoment, before: StoryMoment | undefined): HTMLElement {
    const isSame = before !== undefined && timeText(before) === timeText(moment);
    const made = momentItem(moment, isSame, () => this.events.go(moment));
    if (moment.hasWhy) {
      const explain = element(
        'button',
        { type: 'button', class: 'explain', 'aria-label': text('story.explain', { title: storyWords(moment).title }) },
        text('story.explainShort'),
      );
      explain.addEventListener('click', () => this.events.explain(moment));
      made.append(explain);
    }
    return made;
  }
}

/** Renders a story moment as a list item. `isSameTime` means that the previous item shows the same time. */
export const momentItem = (moment: StoryMoment, isSameTime: boolean, pressed: () => void): HTMLElement => {
  const { title, why } = storyWords(moment);
  const mark = moment.isInjected ? [element('span', { class: 'injected' }, text('story.injected')), ' '] : [];
  const go = element(
    'button',
    { type: 'button', class: 'go' },
    element('span', { class: isSameTime ? 'when same' : 'when' }, timeText(moment)),
    element('span', { class: 'dot', 'aria-hidden': 'true' }),
    element(
      'span',
      { class: 'said' },
      element('b', {}, ...mark, title),
      ' ',
      element('span', { class: 'reason' }, why),
    ),
  );
  go.addEventListener('click', pressed);
  return element('li', { class: moment.tone }, go);
};

const timeText = ({ at }: Pick<StoryMoment, 'at'>): string => text('report.seconds', { seconds: number(at / 1e6, 1) });

const isVisible = (item: HTMLElement): boolean => {
  const box = item.getBoundingClientRect();
  const around = item.closest('.panels')?.getBoundingClientRect();
  return around === undefined || (box.top >= around.top && box.bottom <= around.bottom);
};
