/** Loads "True or false?" when its page opens, and the claims of a run when that run is shown. */
import { CLAIM_SEED, isClaimScenario } from '../../scenarios/catalog/claims/claim.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { loadLocalizer } from '../texts/localizer.ts';
import { language } from '../texts/text.ts';
import { showAlert } from '../ui/alert.ts';
import { element } from '../ui/dom.ts';
import { currentPage, watchPage } from '../ui/pages.ts';
import { sheet } from '../ui/sheet.ts';
import type { ClaimsPage } from './claimsPage.ts';
import type { TestedClaims } from './testedClaims.ts';

const fail = (error: unknown): void => showAlert(String(error));

export class ClaimsLoader {
  private readonly aboveStory = element('div', { id: 'tested-claims' });
  private page: ClaimsPage | null = null;
  private tested: TestedClaims | null = null;
  private shown: RunReport | null = null;

  constructor(story: HTMLElement) {
    story.before(this.aboveStory);
    watchPage('claims', (isOpen) => (isOpen ? void this.openPage().catch(fail) : this.page?.close()));
  }

  /** Shows the claims that a run tests. `isBuiltIn` means that the run is neither a fork nor from a file. */
  showRun(report: RunReport, isBuiltIn: boolean): void {
    this.shown = report;
    this.tested?.clear();
    if (!isClaimScenario(report.scenario)) return;
    Promise.all([import('./testedClaims.ts'), loadLocalizer(language)]).then(([{ TestedClaims: Tested }, localize]) => {
      this.tested ??= new Tested(this.aboveStory, localize);
      const isMeasuredRun = isBuiltIn && report.seed === CLAIM_SEED && report.timers !== 'aligned';
      if (this.shown === report) this.tested.show(report.scenario, isMeasuredRun);
    }, fail);
  }

  private async openPage(): Promise<void> {
    const [{ ClaimsPage: Page }, localize] = await Promise.all([import('./claimsPage.ts'), loadLocalizer(language)]);
    this.page ??= new Page(sheet('claims'), localize);
    if (currentPage() === 'claims') this.page.open();
  }
}
