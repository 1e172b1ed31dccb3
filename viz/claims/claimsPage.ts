/**
 * The "True or false?" page: the quiz with the reader's guesses and score, and below it all claims of `faultline claims`.
 * The URL records the last card used (`?page=claims&statement=3` or `&claim=14`), so that Back returns to it.
 */
import { claims } from '../../scenarios/catalog/claims/index.ts';
import type { Localize } from '../texts/localizer.ts';
import { element, linkButton } from '../ui/dom.ts';
import { ClaimCard, QuizCard } from './claimCard.ts';
import { claimAddress, statementAddress } from './links.ts';
import { Measurements } from './measurements.ts';
import { TabStore } from './tabStore.ts';
import { claimText } from './claimText.ts';
import { QUIZ, isTrue } from './quiz.ts';

/** The number of upcoming quiz statements that are simulated in advance while the reader thinks. */
const AHEAD_MAX = 3;

/** The guesses and the cards are kept by the number of their claim. */
export class ClaimsPage {
  private readonly guesses = new TabStore<boolean>('faultline.quiz.guesses');
  private readonly asked: Set<number> = new Set();
  private readonly measurements = new Measurements((n) => this.draw(n));
  private readonly quizCards: Map<number, QuizCard> = new Map();
  private readonly claimCards: Map<number, ClaimCard> = new Map();
  private readonly all = element('details', { id: 'all-claims' });
  private readonly score = element('span', { id: 'claims-score', role: 'status' });
  private readonly reset = linkButton(claimText('reset'), () => {
    this.guesses.clear();
    this.goTo(statementAddress(1));
  });

  constructor(sheet: HTMLDialogElement, localize: Localize) {
    sheet.querySelector('h2')?.after(element('p', { class: 'row' }, this.score, this.reset));
    // Focus the close button. Otherwise the dialog would open with the focus on the button that clears the guesses.
    sheet.querySelector('.close')?.setAttribute('autofocus', '');
    const quiz = QUIZ.flatMap((statement, index) => {
      const claim = claims.find(({ n }) => n === statement.claim);
      if (claim === undefined) return [];
      const card = new QuizCard(index + 1, statement, claim, localize, (guess) => this.guess(index, guess));
      card.root.addEventListener('click', () => history.replaceState(null, '', statementAddress(index + 1)));
      this.quizCards.set(claim.n, card);
      return card.root;
    });
    this.all.append(element('summary', {}, claimText('all', { count: claims.length })));
    for (const claim of claims) {
      const card = new ClaimCard(claim, localize, () => this.goTo(claimAddress(claim.n)));
      card.root.addEventListener('click', () => history.replaceState(null, '', claimAddress(claim.n)));
      this.claimCards.set(claim.n, card);
      this.all.append(card.root);
    }
    sheet.append(element('p', {}, claimText('intro', { count: QUIZ.length })), ...quiz, this.all);
  }

  /** Opens the page at the statement or claim that the URL names, if there is one. A claim is simulated at once. */
  open(): void {
    const query = new URLSearchParams(location.search);
    const [n, index] = [Number(query.get('claim')), Number(query.get('statement')) - 1];
    if (this.claimCards.has(n)) {
      this.asked.add(n);
      this.all.open = true;
    }
    for (const each of this.claimCards.keys()) this.draw(each);
    const card = this.claimCards.get(n) ?? this.quizCards.get(QUIZ[index]?.claim ?? 0);
    card?.root.focus({ preventScroll: true });
    card?.root.scrollIntoView();
    this.measureFrom(QUIZ[index] === undefined ? 0 : index);
  }

  close(): void {
    this.measurements.stop();
  }

  private goTo(address: string): void {
    history.replaceState(null, '', address);
    this.open();
  }

  private guess(index: number, guess: boolean): void {
    const n = QUIZ[index]?.claim ?? 0;
    if (this.guesses.get(n) !== undefined) return;
    this.guesses.set(n, guess);
    this.measureFrom(index);
    this.draw(n);
  }

  private measureFrom(index: number): void {
    const guessed = this.guesses.numbers;
    const ahead = QUIZ.slice(index).flatMap(({ claim }) => (guessed.includes(claim) ? [] : claim));
    this.measurements.want([...this.asked, ...guessed, ...ahead.slice(0, AHEAD_MAX)]);
  }

  private draw(n: number): void {
    const measurement = this.measurements.of(n);
    this.quizCards.get(n)?.show(this.guesses.get(n), measurement);
    this.claimCards.get(n)?.show(this.asked.has(n) ? measurement : null);
    this.drawScore();
  }

  private drawScore(): void {
    const marks = QUIZ.flatMap((statement) => {
      const [measurement, guess] = [this.measurements.of(statement.claim), this.guesses.get(statement.claim)];
      return measurement.state === 'done' && guess !== undefined ? isTrue(statement, measurement.result) === guess : [];
    });
    const [judged, right] = [marks.length, marks.filter(Boolean).length];
    const score = judged === 0 ? '' : claimText('score', { right, judged, left: QUIZ.length - judged });
    // Set the score only if it changed, because a screen reader announces every update.
    if (this.score.textContent !== score) this.score.textContent = score;
    this.reset.hidden = this.guesses.numbers.length === 0;
  }
}
