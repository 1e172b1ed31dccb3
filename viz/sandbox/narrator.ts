/**
 * Narrates an interactive run: a caption for what has just happened, the next expected event, and the list of all
 * steps.
 */
import { Caption } from '../board/caption.ts';
import { type ForecastStep, latestOf, pendingOf } from '../model/sandbox/forecast.ts';
import { storyWords } from '../ui/storyWords.ts';
import { element } from '../ui/dom.ts';
import { setText } from '../ui/svg.ts';
import { clockText, sandboxText } from './sandboxText.ts';

const LINES_MAX = 100;

export class Narrator {
  readonly caption: Caption = new Caption();
  readonly pending: HTMLElement = element('p', { id: 'pending' });
  readonly log: HTMLElement = element('ol', { tabindex: '0', 'aria-label': sandboxText('events') });
  private steps: readonly ForecastStep[] = [];
  private isComplete = true;
  /** The caption for the user's latest action, shown while its consequences are being computed. */
  private lastAction: string | null = null;
  private now = 0;
  private listed: number | null = null;

  constructor() {
    this.caption.show(undefined, sandboxText('loading'));
  }

  /** Sets the steps to narrate, which may include future steps. */
  setSteps(steps: readonly ForecastStep[], isComplete: boolean = true): void {
    this.steps = steps;
    this.isComplete = isComplete;
    if (isComplete) this.lastAction = null;
    this.listed = null;
    this.seek(this.now);
  }

  /**
   * Discards the predicted events from time `at` onwards, which a user action has invalidated. If that action was a
   * fault, `lastAction` is shown as the caption until they are recomputed.
   */
  forgetFrom(at: number, lastAction: string | null): void {
    this.lastAction = lastAction;
    this.setSteps(
      this.steps.filter((step) => step.at < at),
      false,
    );
  }

  seek(now: number): void {
    const { steps } = this;
    this.now = now;
    const next = pendingOf(steps, now);
    const values = next && { seconds: Math.ceil((next.at - now) / 1e6), said: storyWords(next).title };
    const unknown = this.isComplete ? '' : sandboxText('eventsPending');
    setText(this.pending, values === undefined ? unknown : sandboxText('pending', values));
    const past = steps.filter(({ at }) => at <= now);
    if (past.length === this.listed) return;
    this.listed = past.length;
    this.caption.show(
      this.lastAction === null ? latestOf(steps, now) : undefined,
      this.lastAction ?? sandboxText('guide'),
    );
    this.log.replaceChildren(
      ...(this.isComplete && past.length > 0
        ? []
        : [element('li', { class: 'quiet' }, sandboxText(this.isComplete ? 'noEvents' : 'eventsPending'))]),
      ...past.slice(-LINES_MAX).map(lineOf).reverse(),
    );
  }
}

const lineOf = (step: ForecastStep): HTMLElement => {
  const { title, why } = storyWords(step);
  return element(
    'li',
    { class: step.isInjected ? 'step' : step.tone },
    element('b', {}, clockText(step.at)),
    ' ',
    element('span', {}, element('strong', {}, title), ' ', why),
  );
};
