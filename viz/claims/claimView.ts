/**
 * Shows a claim about Redis with the simulation that tests it: first the progress, then the verdict with its evidence.
 *
 * Invariant: the displayed verdict comes from simulating the claim, never from the claim's `expected` field.
 */
import type { Claim, ClaimCase, ClaimResult, ClaimVerdict } from '../../scenarios/catalog/claims/claim.ts';
import type { Localize } from '../texts/localizer.ts';
import { type Child, element } from '../ui/dom.ts';
import { asSentences } from './asSentences.ts';
import { caseLinks, lessonLinks } from './links.ts';
import type { Measurement } from './measurements.ts';
import { claimText } from './claimText.ts';

const TONES: Readonly<Record<ClaimVerdict, string>> = { holds: 'good', 'holds if': 'outage', refuted: 'loss' };

export class ClaimView {
  readonly statement: readonly Child[];
  readonly result: HTMLElement = element('div', { class: 'claim-result', 'aria-live': 'polite' });
  private readonly progress = element('progress');
  private readonly claim: Claim;
  private readonly localize: Localize;
  private readonly onStage: readonly ClaimCase[] | null;
  private state: Measurement['state'] | undefined;

  /**
   * `onStage` lists the claim's test cases that use the run being displayed. If it is given, only those cases are
   * shown, without links.
   */
  constructor(claim: Claim, localize: Localize, onStage: readonly ClaimCase[] | null = null) {
    this.claim = claim;
    this.localize = localize;
    this.onStage = onStage;
    this.statement = localize(claim.statement)
      .split('`')
      .map((part, index) => (index % 2 === 0 ? part : element('code', {}, part)));
  }

  /** Shows the progress or result of simulating the claim, or nothing if `measurement` is null. */
  show(measurement: Measurement | null, guess?: ClaimVerdict): void {
    this.progress.value = measurement?.state === 'running' ? measurement.fraction : 0;
    if (measurement?.state === this.state) return;
    this.state = measurement?.state;
    if (measurement === null) this.result.replaceChildren();
    else if (measurement.state === 'done') this.result.replaceChildren(...this.verdict(measurement.result, guess));
    else if (measurement.state === 'failed')
      this.result.replaceChildren(
        element('p', { class: 'bad' }, claimText('failed', { message: measurement.message })),
      );
    else this.result.replaceChildren(element('label', {}, claimText(measurement.state), this.progress));
  }

  private verdict(
    { n, verdict, condition, cases, phrases }: ClaimResult,
    guess?: ClaimVerdict,
  ): readonly HTMLElement[] {
    const translated = (english: string): string => this.localize(phrases[english] ?? english);
    const headline = element(
      'p',
      { class: 'row' },
      element('span', { class: `pill ${TONES[verdict]}` }, claimText(`verdict.${verdict}`)),
    );
    if (guess !== undefined)
      headline.append(claimText(guess === verdict ? 'right' : 'wrong', { guess: claimText(`verdict.${guess}`) }));
    const items = cases.flatMap(({ holds, evidence }, index) => {
      const one = this.claim.cases[index];
      if (one === undefined || this.onStage?.includes(one) === false) return [];
      return element(
        'li',
        {},
        ...(holds ? [] : [element('b', {}, claimText('counterexample')), ' ']),
        element('span', { class: 'claim-evidence' }, asSentences(translated(evidence))),
        ...(this.onStage === null ? caseLinks(one).flatMap((link) => [' ', link]) : []),
      );
    });
    return [
      headline,
      ...(condition === undefined
        ? []
        : [element('p', { class: 'claim-condition' }, claimText('condition', { condition: translated(condition) }))]),
      element('ul', { class: 'claim-cases' }, ...items),
      ...lessonLinks(n).map((link) => element('p', {}, link)),
    ];
  }
}
