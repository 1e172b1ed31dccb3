/** The cards of the "True or false?" page. A card hides its simulated result until the reader guesses or asks. */
import type { Claim } from '../../scenarios/catalog/claims/claim.ts';
import type { Localize } from '../texts/localizer.ts';
import { element } from '../ui/dom.ts';
import { ClaimView } from './claimView.ts';
import { claimAddress, statementAddress } from './links.ts';
import type { Measurement } from './measurements.ts';
import { claimText } from './claimText.ts';
import type { QuizStatement } from './quiz.ts';

const card = (id: string, link: HTMLElement, view: ClaimView, buttons: readonly HTMLElement[]): HTMLElement =>
  element(
    'article',
    { id, class: 'claim', tabindex: '-1' },
    element('h3', { id: `${id}-text` }, link, ' ', ...view.statement),
    element('div', { class: 'row', role: 'group', 'aria-labelledby': `${id}-text` }, ...buttons),
    view.result,
  );

/** A statement of the quiz. `ordinal` is its position, counted from 1. */
export class QuizCard {
  readonly root: HTMLElement;
  private readonly view: ClaimView;
  private readonly buttons: readonly HTMLElement[];

  constructor(
    ordinal: number,
    statement: QuizStatement,
    claim: Claim,
    localize: Localize,
    onGuess: (guess: boolean) => void,
  ) {
    this.view = new ClaimView(claim, localize, { statement });
    this.buttons = [true, false].map((guess) => {
      const made = element('button', { type: 'button', 'data-guess': String(guess) }, claimText(`guess.${guess}`));
      made.addEventListener('click', () => onGuess(guess));
      return made;
    });
    const link = element('a', { href: statementAddress(ordinal) }, `${ordinal}.`);
    this.root = card(`statement-${ordinal}`, link, this.view, this.buttons);
  }

  show(guess: boolean | undefined, measurement: Measurement): void {
    for (const button of this.buttons) {
      button.setAttribute('aria-pressed', String(button.dataset['guess'] === String(guess)));
      // Use `aria-disabled`, because a disabled button would lose keyboard focus.
      button.setAttribute('aria-disabled', String(guess !== undefined));
    }
    this.view.show(guess === undefined ? null : measurement, guess);
  }
}

/** A claim of `faultline claims`, with a button that simulates it. */
export class ClaimCard {
  readonly root: HTMLElement;
  private readonly view: ClaimView;
  private readonly button = element('button', { type: 'button' }, claimText('simulate'));

  constructor(claim: Claim, localize: Localize, onAsked: () => void) {
    this.view = new ClaimView(claim, localize);
    this.button.addEventListener('click', onAsked);
    const link = element('a', { href: claimAddress(claim.n) }, `${claim.n}.`);
    this.root = card(`claim-${claim.n}`, link, this.view, [this.button]);
  }

  /** Shows the measurement, or only the button if it is null. */
  show(measurement: Measurement | null): void {
    this.button.hidden = measurement !== null;
    this.view.show(measurement);
  }
}
