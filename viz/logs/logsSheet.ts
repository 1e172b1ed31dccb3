/** The "Explain my logs" dialog. Pasted, selected or dropped logs are read in the browser and never leave it. */
import { type SuppliedFile, collectDroppedFiles } from '../check/suppliedFiles.ts';
import { errorText, loadLocalizer } from '../texts/localizer.ts';
import { language, text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { openSheet, sheet } from '../ui/sheet.ts';
import type { LogReport } from '../../sim/inputs/logs/logReport.ts';
import { visit, withPage } from '../ui/pages.ts';

const LOG_NAME = /\.log(?:$|[-.])/;

export class LogsSheet {
  private readonly pasted = element('textarea', {
    id: 'pasted-logs',
    rows: '7',
    spellcheck: 'false',
    'aria-label': text('logs.paste'),
    placeholder: text('logs.paste'),
  });
  private readonly status = element('p', { class: 'quiet', role: 'status' });
  private readonly problem = element('p', { class: 'bad', role: 'alert' });
  private readonly result = element('div', { id: 'log-report' });
  private readonly form = this.makeForm();
  private readonly again = element('button', { type: 'button', id: 'logs-again', hidden: '' }, text('logs.again'));

  constructor() {
    this.again.addEventListener('click', () => this.showForm(true));
    sheet('logs').append(this.again, this.form, this.status, this.problem, this.result);
  }

  /** Returns whether dropped files are meant for this dialog. */
  wants({ files }: DataTransfer): boolean {
    return sheet('logs').open || [...files].some(({ name }) => LOG_NAME.test(name));
  }

  /** Explains the dropped log files. Must be called during the drop event. */
  drop(transfer: DataTransfer): Promise<void> {
    return this.explain(collectDroppedFiles(transfer));
  }

  /** Shows the document that `explain --html` has written into the page. */
  async showDocument(json: string): Promise<void> {
    this.form.hidden = true;
    visit(withPage('logs'), 'replace');
    await this.show((JSON.parse(json) as { readonly report: LogReport }).report);
    sheet('logs').addEventListener('close', () => openSheet('logs'));
    sheet('logs').classList.add('whole');
  }

  private showForm(isShown: boolean): void {
    this.form.hidden = !isShown;
    this.again.hidden = isShown;
    if (isShown) this.pasted.focus();
  }

  private async show(report: LogReport, isMadeHere: boolean = false): Promise<void> {
    const [{ logsView }, { withoutFlags }, localize] = await Promise.all([
      import('./logsView.ts'),
      import('../texts/browserWording.ts'),
      loadLocalizer(language),
    ]);
    this.result.replaceChildren(...logsView(report, isMadeHere ? withoutFlags(localize, language) : localize));
    openSheet('logs');
  }

  private async explain(coming: Promise<readonly SuppliedFile[]> | readonly SuppliedFile[]): Promise<void> {
    openSheet('logs');
    this.problem.textContent = '';
    this.result.replaceChildren();
    try {
      const [files, { readLogFiles }] = await Promise.all([coming, import('./readLogFiles.ts')]);
      await this.show(
        await readLogFiles(files, (megabytes) => (this.status.textContent = text('logs.reading', { megabytes }))),
        true,
      );
      this.showForm(false);
      this.result.querySelector('h3')?.focus();
    } catch (error) {
      this.problem.textContent = errorText(error, await loadLocalizer(language));
    }
    this.status.textContent = '';
  }

  private makeForm(): HTMLElement {
    const go = element('button', { type: 'button', id: 'explain-logs', class: 'choose' }, text('logs.go'));
    go.addEventListener('click', () => void this.explain([{ path: '<pasted>', file: new Blob([this.pasted.value]) }]));
    const input = element('input', { type: 'file', multiple: '', id: 'log-files' });
    input.addEventListener('change', () => {
      const files = [...(input.files ?? [])].map((file) => ({ path: file.name, file }));
      input.value = '';
      if (files.length > 0) void this.explain(files);
    });
    return element(
      'div',
      { class: 'logs-form' },
      element('p', {}, text('logs.about')),
      this.pasted,
      element('div', { class: 'row' }, go, element('label', { class: 'choose' }, text('test.files'), input)),
    );
  }
}
