/**
 * The "True or false?" page: the claims by topic, the reader's guesses and the score. The URL records the last claim
 * used (`?page=claims&claim=14`), so that Back returns to it.
 */
import { CLAIM_GROUPS, type Claim, type ClaimVerdict } from '../../scenarios/catalog/claims/claim.ts';
import { claims } from '../../scenarios/catalog/claims/index.ts';
import type { Localize } from '../texts/localizer.ts';
import { element, linkButton } from '../ui/dom.ts';
import { ClaimCard } from './claimCard.ts';
import { claimAddress } from './links.ts';
import { Measurements } from './measurements.ts';
import { TabStore } from './tabStore.ts';
import { claimText } from './claimText.ts';

/** The number of upcoming quiz statements that are simulated in advance while the reader thinks. */
const AHEAD_MAX = 3;

export class ClaimsPage {
  private readonly guesses = new TabStore<ClaimVerdict>('faultline.claims.guesses');
  private readonly measurements = new Measurements((n) => this.draw(n));
  private readonly cards: Map<number, ClaimCard> = new Map();
  private readonly score = element('span', { id: 'claims-score', role: 'status' });
  private readonly reset = linkButton(claimText('reset'), () => {
    this.guesses.clear();
    this.goTo(1);
  });

  constructor(sheet: HTMLDialogElement, localize: Localize) {
    const topics = element('nav', { class: 'row', 'aria-label': claimText('topics') });
    sheet.querySelector('h2')?.after(element('p', { class: 'row' }, this.score, this.reset));
    // Focus the close button. Otherwise the dialog would open with the focus on the button that clears the guesses.
    sheet.querySelector('.close')?.setAttribute('autofocus', '');
    sheet.append(element('p', {}, claimText('intro', { count: claims.length })), topics);
    for (const group of CLAIM_GROUPS) {
      const [title, members] = [claimText(`group.${group}`), claims.filter((claim) => claim.group === group)];
      topics.append(linkButton(title, () => this.goTo(members[0]?.n ?? 1)));
      sheet.append(
        element('section', {}, element('h3', {}, title), ...members.map((claim) => this.addCard(claim, localize))),
      );
    }
  }

  /** Opens the page and scrolls to claim `n`, if it exists. */
  open(n: number): void {
    for (const each of this.cards.keys()) this.draw(each);
    const card = this.cards.get(n);
    card?.root.focus({ preventScroll: true });
    card?.root.scrollIntoView();
    this.measureFrom(card === undefined ? 1 : n);
  }

  close(): void {
    this.measurements.stop();
  }

  private goTo(n: number): void {
    history.replaceState(null, '', claimAddress(n));
    this.open(n);
  }

  private addCard(claim: Claim, localize: Localize): HTMLElement {
    const { n } = claim;
    const card = new ClaimCard(claim, localize, (guess) => {
      if (this.guesses.get(n) !== undefined) return;
      this.guesses.set(n, guess);
      this.measureFrom(n);
      this.draw(n);
    });
    card.root.addEventListener('click', () => history.replaceState(null, '', claimAddress(n)));
    this.cards.set(n, card);
    return card.root;
  }

  private measureFrom(first: number): void {
    const guessed = this.guesses.numbers;
    const ahead = [...this.cards.keys()].filter((n) => n >= first && !guessed.includes(n));
    this.measurements.want([...guessed, ...ahead.slice(0, AHEAD_MAX)]);
  }

  private draw(n: number): void {
    this.cards.get(n)?.show(this.guesses.get(n), this.measurements.of(n));
    this.drawScore();
  }

  private drawScore(): void {
    const guessed = this.guesses.numbers;
    const marks = guessed.flatMap((n) => {
      const measurement = this.measurements.of(n);
      return measurement.state === 'done' ? [measurement.result.verdict === this.guesses.get(n)] : [];
    });
    const [judged, right] = [marks.length, marks.filter(Boolean).length];
    const score = judged === 0 ? '' : claimText('score', { right, judged, left: claims.length - judged });
    // Set the score only if it changed, because a screen reader announces every update.
    if (this.score.textContent !== score) this.score.textContent = score;
    this.reset.hidden = guessed.length === 0;
  }
}
