/**
 * The card for one statement about Redis in the "True or false?" quiz. The simulated result stays hidden until the
 * reader has guessed.
 */
import type { Claim, ClaimVerdict } from '../../scenarios/catalog/claims/claim.ts';
import type { Localize } from '../texts/localizer.ts';
import { element } from '../ui/dom.ts';
import { ClaimView } from './claimView.ts';
import { claimAddress } from './links.ts';
import type { Measurement } from './measurements.ts';
import { claimText } from './claimText.ts';

const VERDICTS: readonly ClaimVerdict[] = ['holds', 'holds if', 'refuted'];

export class ClaimCard {
  readonly root: HTMLElement;
  private readonly view: ClaimView;
  private readonly buttons: readonly HTMLElement[];

  constructor(claim: Claim, localize: Localize, onGuess: (guess: ClaimVerdict) => void) {
    const id = `claim-${claim.n}`;
    this.view = new ClaimView(claim, localize);
    this.buttons = VERDICTS.map((verdict) => {
      const made = element('button', { type: 'button', 'data-guess': verdict }, claimText(`verdict.${verdict}`));
      made.addEventListener('click', () => onGuess(verdict));
      return made;
    });
    const link = element('a', { href: claimAddress(claim.n) }, `${claim.n}.`);
    this.root = element(
      'article',
      { id, class: 'claim', tabindex: '-1' },
      element('h4', { id: `${id}-statement` }, link, ' ', ...this.view.statement),
      element('div', { class: 'row', role: 'group', 'aria-labelledby': `${id}-statement` }, ...this.buttons),
      this.view.result,
    );
  }

  show(guess: ClaimVerdict | undefined, measurement: Measurement): void {
    for (const button of this.buttons) {
      button.setAttribute('aria-pressed', String(button.dataset['guess'] === guess));
      // Use `aria-disabled`, because a disabled button would lose keyboard focus.
      button.setAttribute('aria-disabled', String(guess !== undefined));
    }
    this.view.show(guess === undefined ? null : measurement, guess);
  }
}
