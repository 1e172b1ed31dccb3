/** The controls of a sandbox's time: play and pause, rewind, step, a slider over the time so far, and the speed. */
import { text } from '../texts/text.ts';
import { button, element, find } from '../ui/dom.ts';
import { clockText, sandboxText } from './sandboxText.ts';

export interface ClockEvents {
  /** Called while the user drags the slider. All times here are in simulated microseconds. */
  preview(at: number): void;
  goTo(at: number): void;
  pass(micros: number): void;
  /** Called when playback is started or paused. */
  toggled(): void;
}

const SPEEDS: readonly number[] = [0.1, 0.25, 0.5, 1, 2, 5, 10];
const STEP_MICROS = 100_000;
const REWIND_MICROS = 5_000_000;

export class ClockBar {
  private readonly events: ClockEvents;
  private readonly toggle = element('button', { type: 'button', id: 'play' });
  private readonly clock = element('output', { id: 'clock', 'aria-live': 'off' });
  private readonly slider = element('input', { type: 'range', 'aria-label': sandboxText('time'), step: 'any' });
  private readonly speeds = element('select', { id: 'speed', 'aria-label': text('control.speed') });
  private now = 0;
  private isSliding = false;

  constructor(events: ClockEvents) {
    const { slider, toggle, speeds } = this;
    this.events = events;
    speeds.append(...SPEEDS.map((speed) => new Option(`${speed}×`, String(speed), speed === 1, speed === 1)));
    toggle.addEventListener('click', () => this.play(!this.isPlaying));
    slider.addEventListener('input', () => {
      this.play(false);
      this.isSliding = true;
      this.clock.textContent = clockText(slider.valueAsNumber);
      events.preview(slider.valueAsNumber);
    });
    slider.addEventListener('change', () => {
      this.isSliding = false;
      this.goTo(slider.valueAsNumber);
    });
    const step = (): void => {
      this.play(false);
      events.pass(STEP_MICROS);
    };
    find('transport', HTMLElement).prepend(
      toggle,
      button('↺', sandboxText('rewind'), () => this.goTo(Math.max(Number(slider.min), this.now - REWIND_MICROS))),
      button('▷', sandboxText('step'), step),
      this.clock,
      slider,
      speeds,
    );
    toggle.setAttribute('aria-label', sandboxText('play'));
  }

  get isPlaying(): boolean {
    return document.body.hasAttribute('data-playing');
  }

  /** Simulated seconds per real second. */
  get speed(): number {
    return Number(this.speeds.value);
  }

  play(isPlaying: boolean): void {
    if (isPlaying === this.isPlaying) return;
    document.body.toggleAttribute('data-playing', isPlaying);
    this.toggle.setAttribute('aria-label', sandboxText(isPlaying ? 'pause' : 'play'));
    this.events.toggled();
  }

  show(now: number, [from, to]: readonly [number, number]): void {
    const { slider, clock } = this;
    this.now = now;
    if (this.isSliding) return;
    Object.assign(slider, { min: from, max: to, value: now });
    clock.textContent = clockText(now);
    slider.setAttribute('aria-valuetext', clock.textContent);
  }

  private goTo(at: number): void {
    this.play(false);
    this.now = at;
    this.events.preview(at);
    this.events.goTo(at);
  }
}
