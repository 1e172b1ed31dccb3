/** The playback bar: play and pause, the clock, stepping between the run's key events, and the speed. */
import { button, element } from '../ui/dom.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';
import { momentAt } from './boardPlayer.ts';
import { storyWords } from '../ui/storyWords.ts';
import { number, text } from '../texts/text.ts';
import { type Player, SPEEDS } from '../timeline/player.ts';

/** The real time that playback takes to move from one key event of the run to the next. */
const TRAVEL_SECONDS = 2.2;

export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

export class PlaybackBar {
  private readonly player: Player;
  private readonly toggle = element('button', {
    type: 'button',
    id: 'play',
    'aria-label': text('control.play'),
    title: text('control.play'),
  });
  private readonly clock = element('output', { id: 'clock' });
  private readonly length = element('span', { class: 'length' });
  private readonly before = element('button', { type: 'button', class: 'moment before' });
  private readonly after = element('button', { type: 'button', class: 'moment after' });
  /** The button that switches between the diagram and the timeline in projector mode. */
  readonly view: HTMLElement = element('button', { type: 'button', id: 'switch-view' }, text('tool.lanes'));
  private story: readonly StoryMoment[] = [];
  private momentIndex = -2;

  constructor(root: HTMLElement, player: Player) {
    this.player = player;
    const speed = element(
      'select',
      { 'aria-label': text('control.speed'), id: 'speed' },
      new Option(text('control.storySpeed'), ''),
      ...SPEEDS.map((each) => new Option(`${each}×`, String(each))),
    );
    speed.addEventListener('change', () => {
      player.speed = speed.value === '' ? null : Number(speed.value);
    });
    this.toggle.addEventListener('click', () => this.playOrPause());
    this.before.addEventListener('click', () => this.step(-1));
    this.after.addEventListener('click', () => this.step(1));
    root.prepend(
      this.toggle,
      element('div', { class: 'clock' }, this.clock, this.length),
      this.before,
      this.after,
      this.view,
      speed,
      button('?', text('tool.keys'), () => document.querySelector<HTMLDialogElement>('dialog.keys')?.showModal()),
    );
    this.seek(0);
    player.onPlaying = (isPlaying) => {
      document.body.toggleAttribute('data-playing', isPlaying);
    };
  }

  playOrPause(): void {
    if (this.player.isPlaying) this.player.pause();
    else this.player.play();
  }

  load(story: readonly StoryMoment[], endAt: number): void {
    this.story = story;
    this.momentIndex = -2;
    this.length.textContent = text('control.length', {
      seconds: number(endAt / 1e6, Math.round(endAt / 1e5) % 10 === 0 ? 0 : 1),
    });
  }

  seek(now: number): void {
    this.clock.textContent = text('report.seconds', { seconds: number(now / 1e6, 1) });
    const momentIndex = momentAt(this.story, now);
    if (momentIndex === this.momentIndex) return;
    this.momentIndex = momentIndex;
    this.label(this.before, momentIndex - 1, 'control.previousMoment');
    this.label(this.after, momentIndex + 1, 'control.nextMoment');
  }

  /** Plays to the previous or next key event in the run's narrative. */
  step(by: 1 | -1): void {
    // If playback is still heading for the event chosen by the previous click, jump there first.
    const { player } = this;
    if (player.goal !== null) player.seek(player.goal);
    const moment = this.story[momentAt(this.story, player.now) + by];
    if (moment !== undefined) this.go(moment);
  }

  go({ at }: StoryMoment): void {
    this.player.playTo(at, prefersReducedMotion() ? 0 : TRAVEL_SECONDS, () => undefined);
  }

  private label(
    made: HTMLButtonElement,
    momentIndex: number,
    says: 'control.previousMoment' | 'control.nextMoment',
  ): void {
    const moment = this.story[momentIndex];
    made.disabled = moment === undefined;
    const title = moment === undefined ? '' : storyWords(moment).title.replace(/\.$/, '');
    made.replaceChildren(element('span', {}, title));
    made.setAttribute('aria-label', `${title} ${text(says)}`.trim());
    made.title = text(says);
  }
}
