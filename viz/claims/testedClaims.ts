/**
 * Shows, above the explanation of a `claims/…` scenario's run, the claims about Redis that it tests, with their
 * verdicts and evidence.
 */
import { CLAIM_SEED } from '../../scenarios/catalog/claims/claim.ts';
import { claims } from '../../scenarios/catalog/claims/index.ts';
import type { Localize } from '../texts/localizer.ts';
import { element } from '../ui/dom.ts';
import { ClaimView } from './claimView.ts';
import { claimAddress } from './links.ts';
import { Measurements } from './measurements.ts';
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
   * Shows the claims that a scenario tests. `isMeasuredRun` means that the measurements come from the displayed run.
   */
  show(scenario: string, isMeasuredRun: boolean): void {
    this.clear();
    for (const claim of claims) {
      const { n } = claim;
      const cases = claim.cases.filter(
        (candidate) =>
          candidate.scenario !== undefined && [candidate.scenario.name, candidate.against?.name].includes(scenario),
      );
      if (cases.length === 0) continue;
      const view = new ClaimView(claim, this.localize, { onStage: cases });
      view.show(this.measurements.of(n));
      this.views.set(n, view);
      this.root.append(
        element(
          'details',
          { class: 'claim', open: '' },
          element('summary', {}, claimText('tested', { n })),
          element('p', {}, element('b', {}, ...view.statement)),
          view.result,
          ...(isMeasuredRun ? [] : [element('p', { class: 'quiet' }, claimText('otherRun', { seed: CLAIM_SEED }))]),
          element('p', {}, element('a', { href: claimAddress(n) }, claimText('link.page'))),
        ),
      );
    }
    // Scroll the panel back to the top, since a link to a late point in the run may have scrolled it down.
    this.root.closest('.panels')?.scrollTo(0, 0);
    this.measurements.want([...this.views.keys()]);
  }
}
