/**
 * The "Check my deployment" page. It checks selected or dropped files in the browser and fills in the report as runs
 * finish. Clicking a fault case opens its worst run, and a button in the top bar leads back.
 */
import { isCheckDocument } from '../../scenarios/check/isCheckDocument.ts';
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { OpenRun, checkView } from './checkView.ts';
import type { BrowserCheck, CheckState } from './browserCheck.ts';
import { FileEditor } from './fileEditor.ts';
import { SizeForm } from './sizeForm.ts';
import { hasLesson } from '../app/link.ts';
import { clearAlert, showAlert } from '../ui/alert.ts';
import { earlierResults, keepResults } from './keptResults.ts';
import { ResultsBar } from './resultsBar.ts';
import { element, find } from '../ui/dom.ts';
import {
  type SuppliedFile,
  type SuppliedText,
  collectDroppedFiles,
  documentText,
  readSuppliedFiles,
  selectedFiles,
} from './suppliedFiles.ts';
import { type Localize, errorText, inEnglish, loadLocalizer } from '../texts/localizer.ts';
import { language, text } from '../texts/text.ts';
import { openSheet, sheet } from '../ui/sheet.ts';
import { currentPage, openPage, pageAddress, visit, watchPage, withPage } from '../ui/pages.ts';

export interface CheckPageEvents {
  readonly open: OpenRun;
  /** Opens a file that is not a deployment: a saved run, a trace or a scenario. */
  openFile(file: DeploymentFile): void;
}

/** The minimum interval between redraws of the report while results arrive. */
const REDRAW_INTERVAL_MS = 250;
const PAGE = 'check';

export class CheckPage {
  private readonly events: CheckPageEvents;
  private readonly section = find('check', HTMLElement);
  /** The button that returns to the report while one of its runs is shown. */
  readonly back: HTMLButtonElement = element(
    'button',
    { type: 'button', id: 'back', class: 'back', hidden: '' },
    text('test.back'),
  );
  private readonly problem = element('p', { class: 'bad', role: 'alert' });
  private readonly size = new SizeForm();
  private readonly editor = new FileEditor((files) => void this.check(files));
  private readonly earlier = earlierResults();
  private readonly bar = new ResultsBar({
    again: () => openSheet('test'),
    stop: () => this.checking?.stop(),
    fix: (group) => void this.checking?.fix(group).catch((error: unknown) => this.report(error)),
  });
  private checking: BrowserCheck | null = null;
  private state: CheckState | null = null;
  private redrawTimer = 0;
  /** Whether the run behind the results belongs to them. A built-in scenario or a lesson never does. */
  private ownsRun = !/[?&](?:scenario|lesson)=/.test(location.search);
  private localize: Localize = inEnglish;
  /** The report renderer, loaded on demand with the first check. */
  private view: typeof checkView | null = null;

  constructor(events: CheckPageEvents) {
    this.events = events;
    this.back.addEventListener('click', () => openPage(PAGE));
    watchPage(PAGE, () => this.reveal());
    watchPage('test', () => (this.problem.textContent = ''));
    sheet('test').append(this.choice());
    sheet('test').addEventListener('paste', (event) => this.editor.paste(event));
    // Ignore the rejection here, because `resume` reports a corrupt link.
    this.earlier.catch(() => undefined);
  }

  /** Shows the document of a check that was made elsewhere. Rejects with `ScenarioError` if it is damaged. */
  async show(json: string, isInView: boolean = true): Promise<void> {
    const [{ readCheckDocument }, { checkView: view }] = await Promise.all([
      import('../../scenarios/check/checkDocument.ts'),
      import('./checkView.ts'),
    ]);
    const document = readCheckDocument(json);
    if (document === null) return;
    this.checking?.stop();
    this.checking = null;
    this.view = view;
    this.localize = await loadLocalizer(language);
    this.state = null;
    this.changed({ document, cells: [], phase: 'done', runs: 0, wanted: 0 });
    if (isInView) visit(withPage(PAGE), 'replace');
    else this.reveal();
  }

  /** Restores the results from the URL, or the results that this tab had before a reload. */
  async resume(): Promise<void> {
    const earlier = await this.earlier;
    if (earlier !== null && !hasLesson(location.href)) await this.show(earlier.json, earlier.isInView);
  }

  async drop(transfer: DataTransfer): Promise<void> {
    await this.take(collectDroppedFiles(transfer));
  }

  /**
   * Checks the supplied files. A single file that is not a deployment file is opened as a report, run or scenario
   * instead.
   */
  private async take(coming: Promise<readonly SuppliedFile[]> | readonly SuppliedFile[]): Promise<void> {
    this.problem.textContent = '';
    try {
      const files = await coming;
      const [first, second] = files;
      if (first === undefined) return await this.report(text('test.none'));
      const json = second === undefined ? await documentText(first) : null;
      if (json === null) await this.check(await readSuppliedFiles(files));
      else if (isCheckDocument(json)) await this.show(json);
      else this.events.openFile({ file: first.path, text: json });
    } catch (error) {
      await this.report(error);
    }
  }

  async check(files: readonly SuppliedText[]): Promise<void> {
    this.problem.textContent = '';
    clearAlert();
    this.editor.show(files);
    try {
      const [{ BrowserCheck: Made }, { checkView: view }, localize] = await Promise.all([
        import('./browserCheck.ts'),
        import('./checkView.ts'),
        loadLocalizer(language),
      ]);
      const checking = new Made(files, (state) => this.changed(state), this.size.sizing);
      this.checking?.stop();
      this.checking = checking;
      this.view = view;
      this.localize = localize;
      this.state = null;
      visit(pageAddress(`?page=${PAGE}`));
      await checking.run();
    } catch (error) {
      await this.report(error);
    }
  }

  private async report(error: unknown): Promise<void> {
    const [{ withoutFlags }, localize] = await Promise.all([
      import('../texts/browserWording.ts'),
      loadLocalizer(language),
    ]);
    const said = errorText(error, withoutFlags(localize, language));
    if (sheet('test').open) this.problem.textContent = said;
    else showAlert(said);
  }

  /** Says whether the run that is being opened belongs to the results. Only then does a button lead back to them. */
  setOwnsRun(ownsRun: boolean): void {
    this.ownsRun = ownsRun;
    this.reveal();
  }

  /** Shows or hides the results according to the URL. They stay visible behind an open dialog. */
  private reveal(): void {
    const hasResults = this.view !== null;
    if (currentPage() === null || currentPage() === PAGE) this.section.hidden = !hasResults || currentPage() === null;
    this.back.hidden = !hasResults || !this.section.hidden || !this.ownsRun;
  }

  private changed(state: CheckState): void {
    const isStep = state.phase !== this.state?.phase;
    this.state = state;
    if (state.phase === 'done') keepResults(JSON.stringify(state.document));
    if (isStep) this.draw();
    else if (this.redrawTimer === 0) this.redrawTimer = window.setTimeout(() => this.draw(), REDRAW_INTERVAL_MS);
  }

  private draw(): void {
    clearTimeout(this.redrawTimer);
    this.redrawTimer = 0;
    const { state, section, view } = this;
    if (state === null || view === null) return;
    const top = section.scrollTop;
    const { root } = this.bar;
    if (root.parentNode !== section) section.replaceChildren(root);
    while (root.nextSibling !== null) root.nextSibling.remove();
    this.bar.update(state);
    section.append(...view(state, this.events.open, this.localize));
    section.scrollTop = top;
  }

  private choice(): HTMLElement {
    const input = (attributes: Readonly<Record<string, string>>, said: string): HTMLElement => {
      const made = element('input', { type: 'file', multiple: '', ...attributes });
      made.addEventListener('change', () => {
        const chosen = [...(made.files ?? [])];
        made.value = '';
        if (chosen.length > 0) void this.take(selectedFiles(chosen));
      });
      return element('label', { class: 'choose' }, said, made);
    };
    const example = (name: string): HTMLElement => {
      const made = element('button', { type: 'button', class: 'link' }, name);
      made.addEventListener(
        'click',
        () =>
          void import('../worker/seedFiles.ts').then(({ readSeedFile }) =>
            this.check([{ file: name, text: readSeedFile(name) }]),
          ),
      );
      return made;
    };
    return element(
      'div',
      { class: 'test' },
      element('p', {}, text('test.about')),
      this.size.element,
      element(
        'div',
        { class: 'drop-here' },
        element('b', {}, text('test.drop')),
        element(
          'div',
          { class: 'row' },
          input({ id: 'deployment' }, text('test.files')),
          input({ webkitdirectory: '' }, text('test.folder')),
        ),
      ),
      this.editor.root,
      this.problem,
      element('p', { class: 'quiet' }, text('test.private')),
      element(
        'p',
        { class: 'row' },
        element('span', { class: 'quiet' }, text('test.examples')),
        ...EXAMPLES.map(example),
      ),
    );
  }
}

const EXAMPLES: readonly string[] = [
  'replication.compose.yaml',
  'sentinel.compose.yaml',
  'cluster.compose.yaml',
  'kubernetes.values.yaml',
];
