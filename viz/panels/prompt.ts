/**
 * A command line like that of redis-cli. Up and down go through the history. Tab completes a command, and moves the focus
 * if there is nothing to complete. Buttons do the same for touch.
 */
import { utf8 } from '../../engine/core/bytes.ts';
import { splitArguments } from '../../engine/protocol/splitArguments.ts';
import type * as commandWords from '../model/console/commandWords.ts';
import { text } from '../texts/text.ts';
import { button, element } from '../ui/dom.ts';

const LINE_LENGTH_MAX = 600;
const HISTORY_MAX = 200;
const OFFERED_MAX = 6;

export class Prompt {
  readonly root: HTMLFormElement;
  isSentinel = false;
  private readonly input = element('input', {
    type: 'text',
    'aria-label': text('prompt.command'),
    placeholder: text('prompt.example'),
    autocomplete: 'off',
    autocapitalize: 'off',
    autocorrect: 'off',
    spellcheck: 'false',
    enterkeyhint: 'send',
  });
  private readonly offers = element('div', { class: 'offers' });
  private readonly problem = element('p', { class: 'bad', role: 'alert' });
  private words: typeof commandWords | null = null;
  private history: readonly string[] = [];
  /** How many lines back in the history the input is. 0 is the line being typed. */
  private back = 0;
  private draft = '';

  /** `send` receives the arguments of each submitted line, as bytes. */
  constructor(send: (argv: readonly string[]) => void) {
    const { input } = this;
    this.root = element(
      'form',
      { class: 'prompt' },
      this.offers,
      element(
        'div',
        { class: 'line' },
        input,
        button('↑', text('prompt.previous'), () => this.recall(1)),
        element('button', { type: 'submit' }, text('prompt.send')),
      ),
      this.problem,
    );
    this.root.addEventListener('submit', (event) => {
      event.preventDefault();
      const argv = splitArguments(utf8(input.value));
      const isLong = input.value.length > LINE_LENGTH_MAX;
      this.problem.textContent = isLong
        ? text('prompt.long', { count: LINE_LENGTH_MAX })
        : argv === null
          ? text('prompt.quotes')
          : '';
      if (isLong || argv === null || argv.length === 0) return;
      this.remember([input.value]);
      this.fill('');
      send(argv);
    });
    input.addEventListener('focus', () => void this.load(), { once: true });
    input.addEventListener('input', () => this.offer());
    input.addEventListener('keydown', (event) => this.key(event));
  }

  set isDisabled(isDisabled: boolean) {
    for (const control of this.root.querySelectorAll('input, button')) control.toggleAttribute('disabled', isDisabled);
  }

  get isDisabled(): boolean {
    return this.input.disabled;
  }

  focus(): void {
    this.input.focus();
  }

  /** Adds lines to the history. */
  remember(lines: readonly string[]): void {
    this.history = [...this.history, ...lines].filter((line, at, all) => line !== all[at - 1]).slice(-HISTORY_MAX);
    this.back = 0;
  }

  private async load(): Promise<void> {
    this.words = await import('../model/console/commandWords.ts');
    this.offer();
  }

  private get completions(): readonly string[] {
    return this.words?.completionsOf(this.input.value, this.isSentinel) ?? [];
  }

  private fill(line: string): void {
    this.input.value = line;
    this.offer();
  }

  private offer(): void {
    this.offers.replaceChildren(
      ...this.completions.slice(0, OFFERED_MAX).map((line) =>
        button(line.trim(), line.trim(), () => {
          this.focus();
          this.fill(line);
        }),
      ),
    );
  }

  private recall(by: 1 | -1): void {
    if (this.back === 0) this.draft = this.input.value;
    this.back = Math.max(0, Math.min(this.history.length, this.back + by));
    this.fill(this.back === 0 ? this.draft : (this.history.at(-this.back) ?? ''));
  }

  private key(event: KeyboardEvent): void {
    // The keys of a composition belong to the input method. Its Enter must not submit an unfinished syllable.
    if (event.isComposing) return event.key === 'Enter' ? event.preventDefault() : undefined;
    const [first] = this.completions;
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') this.recall(event.key === 'ArrowUp' ? 1 : -1);
    else if (event.key === 'Tab' && !event.shiftKey && first !== undefined && !this.input.value.endsWith(' '))
      this.fill(first);
    else return;
    event.preventDefault();
  }
}
