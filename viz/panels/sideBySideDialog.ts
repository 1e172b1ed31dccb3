/** A dialog that plays two runs side by side, each on its own whiteboard, with a shared clock. */
import { type ComparedRun, ComparedRunView } from '../board/comparedRunView.ts';
import { number, text } from '../texts/text.ts';
import { paceOf } from '../timeline/pace.ts';
import { Player } from '../timeline/player.ts';
import { element } from '../ui/dom.ts';

/** The number of slider positions per second of playback. */
const SLIDER_STEPS = 10;

export class SideBySideDialog {
  private readonly stages = [
    new ComparedRunView(() => this.player.pause()),
    new ComparedRunView(() => this.player.pause()),
  ] as const;
  private readonly player = new Player((at) => this.renderAt(at));
  private readonly toggle = element('button', { type: 'button', class: 'primary' }, text('stages.play'));
  private readonly clock = element('output');
  private readonly slider = element('input', { type: 'range', min: '0', 'aria-label': text('stages.time') });
  private readonly dialog = element('dialog', { id: 'stages', class: 'sheet', 'aria-label': text('stages.title') });
  private pace = paceOf([], 1);
  /** The times of both runs' key events, to which the Previous and Next buttons jump. */
  private times: readonly number[] = [];

  constructor(parent: HTMLElement) {
    const { dialog, player, slider, toggle } = this;
    const action = (label: string, pressed: () => void): HTMLButtonElement => {
      const made = element('button', { type: 'button' }, label);
      made.addEventListener('click', pressed);
      return made;
    };
    const close = action('✕', () => dialog.close());
    close.className = 'close';
    close.setAttribute('aria-label', text('tool.close'));
    const steps = [
      action(text('stages.previous'), () => this.step(-1)),
      action(text('stages.next'), () => this.step(1)),
    ];
    dialog.append(
      element('header', {}, element('h2', {}, text('stages.title')), close),
      element('div', { class: 'both' }, ...this.stages.map(({ root }) => root)),
      element('div', { class: 'one-clock' }, toggle, ...steps, slider, this.clock),
    );
    parent.append(dialog);
    toggle.addEventListener('click', () => (player.isPlaying ? player.pause() : player.play()));
    player.onPlaying = (isPlaying) => {
      toggle.textContent = text(isPlaying ? 'stages.pause' : 'stages.play');
    };
    slider.addEventListener('input', () => {
      player.pause();
      player.seek(this.pace.at(Number(slider.value) / SLIDER_STEPS));
    });
    dialog.addEventListener('close', () => player.pause());
    // Presentation remotes send PageDown and PageUp.
    dialog.addEventListener('keydown', (event) => {
      if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
      event.preventDefault();
      this.step(event.key === 'PageDown' ? 1 : -1);
    });
  }

  open(left: ComparedRun, right: ComparedRun, plays: boolean): void {
    const { player, stages } = this;
    const endAt = Math.max(left.view.endAt, right.view.endAt);
    const moments = [...left.view.board.story, ...right.view.board.story].sort((one, other) => one.at - other.at);
    this.times = moments.map(({ at }) => at);
    this.pace = paceOf(moments, endAt);
    this.slider.max = String(Math.ceil(this.pace.length * SLIDER_STEPS));
    stages[0].show(left);
    stages[1].show(right);
    if (!this.dialog.open) this.dialog.showModal();
    this.toggle.focus();
    player.load(endAt, this.pace);
    player.seek(this.times[0] ?? 0);
    if (plays) player.play();
  }

  private step(by: 1 | -1): void {
    const { player, times } = this;
    player.pause();
    player.seek((by > 0 ? times.find((at) => at > player.now) : times.findLast((at) => at < player.now)) ?? player.now);
  }

  private renderAt(at: number): void {
    for (const stage of this.stages) stage.seek(at, this.player.rate);
    this.clock.textContent = text('report.seconds', { seconds: number(at / 1e6, 1) });
    this.slider.value = String(Math.round(this.pace.seconds(at) * SLIDER_STEPS));
    this.slider.setAttribute('aria-valuetext', this.clock.textContent);
  }
}
