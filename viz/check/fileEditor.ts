/**
 * An editor for a deployment's files, either pasted or from the last check, so that they can be changed and checked
 * again.
 */
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

/** Guesses a file name for pasted text, since the importers recognise a file's format by its name. */
const nameOf = (content: string): string => {
  if (/^services\s*:/m.test(content)) return 'compose.yaml';
  if (/^[\w-]+:(?:\s|$)/m.test(content)) return /^kind\s*:/m.test(content) ? 'manifests.yaml' : 'values.yaml';
  return /^\s*sentinel\s+monitor\s/im.test(content) ? 'sentinel.conf' : 'redis.conf';
};

export class FileEditor {
  readonly root: HTMLFormElement;
  private readonly names = element('select', { 'aria-label': text('test.file'), hidden: '' });
  private readonly content = element('textarea', {
    id: 'deployment-text',
    rows: '8',
    required: '',
    spellcheck: 'false',
    'aria-label': text('test.text'),
    placeholder: text('test.paste'),
  });
  private files: DeploymentFile[] = [];
  /** Whether the text was pasted, in which case its file name is guessed from the content. */
  private isPasted = true;

  constructor(check: (files: readonly DeploymentFile[]) => void) {
    const { names, content } = this;
    const submit = element('button', { type: 'submit', class: 'primary' }, text('test.go'));
    this.root = element('form', { class: 'pasted' }, content, element('div', { class: 'row' }, names, submit));
    names.addEventListener('change', () => (content.value = this.files[names.selectedIndex]?.text ?? ''));
    content.addEventListener('input', () => this.take());
    this.root.addEventListener('submit', (event) => {
      event.preventDefault();
      check(this.files);
    });
  }

  show(files: readonly DeploymentFile[]): void {
    if (files === this.files) return;
    this.files = [...files];
    this.isPasted = false;
    this.names.replaceChildren(...files.map(({ file }) => new Option(file)));
    this.names.hidden = false;
    this.content.value = files[0]?.text ?? '';
  }

  /** Treats text pasted outside any input field as a new file. */
  paste(event: ClipboardEvent): void {
    if (event.target instanceof Element && event.target.matches('textarea, [type=text]')) return;
    event.preventDefault();
    this.isPasted = this.names.hidden = true;
    this.content.value = event.clipboardData?.getData('text') ?? '';
    this.content.focus();
    this.take();
  }

  private take(): void {
    const { value } = this.content;
    const chosen = this.names.selectedIndex;
    this.files = this.isPasted
      ? [{ file: nameOf(value), text: value }]
      : this.files.map((file, index) => (index === chosen ? { file: file.file, text: value } : file));
  }
}
