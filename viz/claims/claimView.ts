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
import { QUIZ, type QuizStatement, agrees, isTrue } from './quiz.ts';
import { language } from '../texts/text.ts';

const TONES: Readonly<Record<ClaimVerdict, string>> = { holds: 'good', 'holds if': 'outage', refuted: 'loss' };

/** The part of a claim to show. By default, it is shown whole. */
interface ClaimPart {
  /** The cases that use the run being displayed. They are shown without links. */
  readonly onStage?: readonly ClaimCase[];
  /** The quiz statement that takes the place of the claim's own, with its cases. */
  readonly statement?: QuizStatement | undefined;
}

export class ClaimView {
  readonly statement: readonly Child[];
  readonly result: HTMLElement = element('div', { class: 'claim-result', 'aria-live': 'polite' });
  private readonly progress = element('progress');
  private readonly claim: Claim;
  private readonly localize: Localize;
  private readonly part: ClaimPart;
  private state: Measurement['state'] | undefined;

  constructor(claim: Claim, localize: Localize, part: ClaimPart = {}) {
    this.claim = claim;
    this.localize = localize;
    this.part = part;
    this.statement = (part.statement?.[language] ?? localize(claim.statement))
      .split('`')
      .map((part, index) => (index % 2 === 0 ? part : element('code', {}, part)));
  }

  /** Shows the progress or result of simulating the claim, or nothing if `measurement` is null. */
  show(measurement: Measurement | null, guess?: boolean): void {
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

  private verdict(result: ClaimResult, guess?: boolean): readonly HTMLElement[] {
    const { n, cases, phrases } = result;
    const { onStage, statement } = this.part;
    const { verdict, condition }: Pick<ClaimResult, 'verdict' | 'condition'> =
      statement === undefined ? result : { verdict: isTrue(statement, result) ? 'holds' : 'refuted' };
    const translated = (english: string): string => this.localize(phrases[english] ?? english);
    const headline = element(
      'p',
      { class: 'row' },
      element('span', { class: `pill ${TONES[verdict]}` }, claimText(`verdict.${verdict}`)),
    );
    if (guess !== undefined)
      headline.append(
        claimText(guess === (verdict === 'holds') ? 'right' : 'wrong', { guess: claimText(`guess.${guess}`) }),
      );
    const ordinal = statement === undefined ? null : QUIZ.indexOf(statement) + 1;
    const items = cases.flatMap(({ holds, evidence }, index) => {
      const one = this.claim.cases[index];
      if (one === undefined || onStage?.includes(one) === false || statement?.cases.includes(index) === false)
        return [];
      const isAgreeing = statement === undefined ? holds : agrees(statement, result, index);
      return element(
        'li',
        {},
        ...(isAgreeing ? [] : [element('b', {}, claimText('counterexample')), ' ']),
        element('span', { class: 'claim-evidence' }, asSentences(translated(evidence))),
        ...(onStage === undefined ? caseLinks(one, ordinal).flatMap((link) => [' ', link]) : []),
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
