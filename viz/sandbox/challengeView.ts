/** The list of challenges, and the card of the one that is being played, with its grade. */
import { CHALLENGES, type Challenge } from '../model/sandbox/challenges.ts';
import type { Condition } from '../model/sandbox/grade.ts';
import type { Script } from '../model/sandbox/script.ts';
import { element } from '../ui/dom.ts';
import { action, sandboxText } from './sandboxText.ts';

export interface ChallengeEvents {
  /** Starts a challenge, or leaves the current challenge if given null. */
  choose(challenge: Challenge | null): void;
  check(challenge: Challenge): void;
  /** Plays a session that the grader used to test the deployment. */
  watch(trial: Script): void;
}

const STORAGE_KEY = 'faultline.challenges';

const solvedNames = (): readonly string[] => {
  try {
    return localStorage.getItem(STORAGE_KEY)?.split(' ') ?? [];
  } catch {
    return [];
  }
};

export class ChallengeView {
  readonly list: HTMLElement = element('ol', { id: 'challenges' });
  readonly card: HTMLElement = element('section', { id: 'challenge', hidden: '' });
  private readonly events: ChallengeEvents;
  private readonly result = element('div', { 'aria-live': 'polite' });
  private readonly solved: Set<string> = new Set(solvedNames());

  constructor(events: ChallengeEvents) {
    this.events = events;
    this.fill();
  }

  show(challenge: Challenge | null): void {
    const { card, events, result } = this;
    card.hidden = challenge === null;
    result.replaceChildren();
    if (challenge === null) return;
    const { name } = challenge;
    const check = action('check', () => {
      result.replaceChildren(element('p', { class: 'quiet' }, sandboxText('loading')));
      events.check(challenge);
    });
    check.className = 'primary';
    card.replaceChildren(
      element('h2', {}, sandboxText(`challenge.${name}`)),
      element('p', {}, sandboxText(`challenge.${name}.goal`)),
      element(
        'details',
        {},
        element('summary', {}, sandboxText('hint')),
        element('p', {}, sandboxText(`challenge.${name}.hint`)),
      ),
      element(
        'div',
        { class: 'row' },
        check,
        action('leave', () => events.choose(null)),
      ),
      result,
    );
  }

  /** Clears the challenge's grade, which is out of date once the user injects another fault or types a command. */
  forgetGrade(): void {
    this.result.replaceChildren();
  }

  showGrade({ name, kind }: Challenge, conditions: readonly Condition[]): void {
    const isSolved = conditions.every(({ isMet }) => isMet);
    const line = ({ name: condition, isMet, trial }: Condition): HTMLElement =>
      element(
        'li',
        { class: isMet ? 'good' : 'warn' },
        element('span', { role: 'img', 'aria-label': sandboxText(isMet ? 'met' : 'unmet') }, isMet ? '✓' : '✗'),
        element('span', {}, sandboxText(`condition.${condition}`)),
        ...(trial === undefined || kind === 'play' ? [] : [action('watch', () => this.events.watch(trial))]),
      );
    this.result.replaceChildren(
      element('h3', { class: isSolved ? 'good' : 'warn' }, sandboxText(isSolved ? 'solved' : 'unsolved')),
      element('ul', {}, ...conditions.map((condition) => line(condition))),
    );
    this.result.scrollIntoView({ block: 'nearest' });
    if (isSolved) this.remember(name);
  }

  private remember(name: string): void {
    this.solved.add(name);
    this.fill();
    try {
      localStorage.setItem(STORAGE_KEY, [...this.solved].join(' '));
    } catch {
      // Without local storage, solved challenges are remembered until the page is closed.
    }
  }

  private fill(): void {
    const entry = (challenge: Challenge): HTMLElement => {
      const { name } = challenge;
      const made = element(
        'button',
        { type: 'button', class: 'way', 'data-challenge': name },
        element('b', {}, sandboxText(`challenge.${name}`), this.solved.has(name) ? ` ✓ ${sandboxText('done')}` : ''),
        element('span', {}, sandboxText(`challenge.${name}.goal`)),
      );
      made.addEventListener('click', () => this.events.choose(challenge));
      return element('li', {}, made);
    };
    this.list.replaceChildren(...CHALLENGES.map((challenge) => entry(challenge)));
  }
}
