/** The scenario picker of the Explore page: a search box and a seed field. The scenario cards are loaded on demand. */
import type { ScenarioCards } from '../explore/scenarioCards.ts';
import { element } from '../ui/dom.ts';
import { text } from '../texts/text.ts';
import { sheet } from '../ui/sheet.ts';
import type { RunStoreClient } from '../worker/runStoreClient.ts';
import { watchPage } from '../ui/pages.ts';

export class ScenarioPicker {
  private readonly search = element('input', {
    type: 'search',
    id: 'scenario',
    name: 'scenario',
    autocomplete: 'off',
    spellcheck: 'false',
  });
  private readonly seed = element('input', {
    id: 'seed',
    name: 'seed',
    inputmode: 'numeric',
    value: '1',
    required: '',
  });
  private readonly problem = element('p', { class: 'bad', role: 'alert' });
  private readonly client: RunStoreClient;
  private cards: Promise<ScenarioCards> | null = null;
  private shown: string | null = null;
  private run: (scenario: string, seed: number) => void = () => undefined;

  constructor(client: RunStoreClient) {
    this.client = client;
    const form = element(
      'form',
      { id: 'choice' },
      element('label', { class: 'wide' }, text('explore.search'), this.search),
      element('label', {}, text('page.seed'), this.seed),
      element('button', { type: 'submit', class: 'primary' }, text('page.run')),
    );
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.withCards(({ first }) => {
        if (first !== null) this.choose(first);
      });
    });
    form.addEventListener('input', () => this.withCards());
    sheet('explore').append(form, this.problem);
    watchPage('explore', (isOpen) => {
      if (!isOpen) return;
      this.problem.textContent = '';
      this.search.focus();
      this.search.select();
      this.withCards();
    });
  }

  /** Sets the callback that receives each chosen scenario and its validated seed. */
  listen(run: (scenario: string, seed: number) => void): void {
    this.run = run;
  }

  /** Marks the card of the displayed run. `name` is null for a run from a file, which has no card. */
  show(name: string | null, seed: number): void {
    this.seed.value = String(seed);
    this.shown = name;
  }

  private get chosenSeed(): number | null {
    const seed = Number(this.seed.value);
    return /^\d+$/.test(this.seed.value.trim()) && Number.isSafeInteger(seed) ? seed : null;
  }

  /** Loads the cards if necessary, and brings them up to date with the form. */
  private withCards(then: (cards: ScenarioCards) => void = () => undefined): void {
    this.cards ??= import('../explore/scenarioCards.ts').then(
      ({ ScenarioCards: Cards }) => new Cards(sheet('explore'), this.client, (name) => this.choose(name)),
    );
    this.cards.then(
      (cards) => {
        cards.show(this.search.value, this.chosenSeed, this.shown);
        then(cards);
      },
      (error: unknown) => {
        this.cards = null;
        this.problem.textContent = String(error);
      },
    );
  }

  private choose(name: string): void {
    const seed = this.chosenSeed;
    if (seed === null) {
      this.problem.textContent = text('page.badSeed');
      return;
    }
    this.run(name, seed);
  }
}
