/**
 * Shows, above the explanation of a `claims/…` scenario's run, the claims about Redis that it tests, with their
 * verdicts and evidence.
 */
import { CLAIM_SEED, type ClaimCase } from '../../scenarios/catalog/claims/claim.ts';
import { claims } from '../../scenarios/catalog/claims/index.ts';
import type { Localize } from '../texts/localizer.ts';
import { element } from '../ui/dom.ts';
import { ClaimView } from './claimView.ts';
import { claimAddress, statementAddress } from './links.ts';
import { Measurements } from './measurements.ts';
import { QUIZ } from './quiz.ts';
import { claimText } from './claimText.ts';

export class TestedClaims {
  private readonly root: HTMLElement;
  private readonly localize: Localize;
  private readonly views: Map<number, ClaimView> = new Map();
  private readonly measurements: Measurements = new Measurements((n) =>
    this.views.get(n)?.show(this.measurements.of(n)),
  );

  constructor(root: HTMLElement, localize: Localize) {
    this.root = root;
    this.localize = localize;
  }

  clear(): void {
    this.measurements.stop();
    this.views.clear();
    this.root.replaceChildren();
  }

  /**
   * Shows the claims that a scenario tests, or only the statement of the quiz from which the reader came.
   * `isMeasuredRun` means that the measurements come from the displayed run.
   */
  show(scenario: string, isMeasuredRun: boolean): void {
    this.clear();
    const isOnStage = (one: ClaimCase): boolean =>
      one.scenario !== undefined && [one.scenario.name, one.against?.name].includes(scenario);
    const ordinal = Number(new URLSearchParams(location.search).get('statement'));
    const asked = QUIZ[ordinal - 1];
    const source = claims.find(
      ({ n, cases }) => n === asked?.claim && cases.some((one, index) => asked.cases.includes(index) && isOnStage(one)),
    );
    const statement = source === undefined ? undefined : asked;
    for (const claim of source === undefined ? claims : [source]) {
      const { n } = claim;
      const cases = claim.cases.filter(isOnStage);
      if (cases.length === 0) continue;
      const [title, address] =
        statement === undefined
          ? [claimText('tested', { n }), claimAddress(n)]
          : [claimText('testedStatement', { n: ordinal }), statementAddress(ordinal)];
      const view = new ClaimView(claim, this.localize, { onStage: cases, statement });
      view.show(this.measurements.of(n));
      this.views.set(n, view);
      this.root.append(
        element(
          'details',
          { class: 'claim', open: '' },
          element('summary', {}, title),
          element('p', {}, element('b', {}, ...view.statement)),
          view.result,
          ...(isMeasuredRun ? [] : [element('p', { class: 'quiet' }, claimText('otherRun', { seed: CLAIM_SEED }))]),
          element('p', {}, element('a', { href: address }, claimText('link.page'))),
        ),
      );
    }
    // Scroll the panel back to the top, since a link to a late point in the run may have scrolled it down.
    this.root.closest('.panels')?.scrollTo(0, 0);
    this.measurements.want([...this.views.keys()]);
  }
}
