/** The files panel: copy a link to the current view, open a file, or export the run. */
import { isOneFile } from '../ui/pages.ts';
import { button, element } from '../ui/dom.ts';
import { SOURCE_LENGTH_MAX } from '../model/files/sourceLimit.ts';
import { text } from '../texts/text.ts';

export type SaveFormat = 'film' | 'svg' | 'png' | 'report' | 'run' | 'perfetto' | 'shiviz';

const FORMATS: readonly SaveFormat[] = ['film', 'svg', 'png', 'report', 'run', 'perfetto', 'shiviz'];

export interface FilesEvents {
  /** Returns the URL of the current view, or null if no link can encode it. */
  link(): Promise<string | null>;
  open(name: string, content: string): void;
  save(format: SaveFormat): void;
  say(message: string): void;
}

export const filesPanel = (events: FilesEvents): readonly HTMLElement[] => {
  const file = element('input', { type: 'file', accept: '.json,.jsonl,.ndjson,.yaml,.yml,.trace,.txt' });
  file.addEventListener('change', () => {
    const [chosen] = file.files ?? [];
    if (chosen !== undefined) void openFile(chosen, events);
  });
  const link = element(
    'div',
    { class: 'row' },
    button(text('files.copy'), text('files.copy'), () => void copyLink(events)),
    element('span', { class: 'quiet' }, text('files.linkHint')),
  );
  return [
    ...(isOneFile() ? [] : [link]),
    element('label', {}, text('files.load'), file),
    element('p', { class: 'quiet' }, text('files.loadHint')),
    element(
      'div',
      { class: 'row', role: 'group', 'aria-label': text('files.save') },
      element('span', { class: 'quiet' }, text('files.save')),
      ...FORMATS.map((format) =>
        button(text(`files.${format}`), `${text('files.save')}: ${text(`files.${format}`)}`, () => events.save(format)),
      ),
    ),
  ];
};

export const copyLink = async ({ link, say }: Pick<FilesEvents, 'link' | 'say'>): Promise<void> => {
  const address = await link();
  if (address === null) {
    say(text('files.noLink'));
    return;
  }
  try {
    await navigator.clipboard.writeText(address);
    say(text('files.copied'));
  } catch {
    say(text('files.notCopied'));
  }
};

const openFile = async (file: File, { open, say }: Pick<FilesEvents, 'open' | 'say'>): Promise<void> => {
  if (file.size > SOURCE_LENGTH_MAX) say(text('files.tooLong', { name: file.name }));
  else open(file.name, await file.text());
};

/** Accepts files and folders dropped anywhere on the page. */
export const acceptDrops = (dropped: (transfer: DataTransfer) => void, say: (message: string) => void): void => {
  const hasFile = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') ?? false;
  document.addEventListener('dragover', (event) => {
    if (!hasFile(event)) return;
    event.preventDefault();
    say(text('files.drop'));
  });
  document.addEventListener('dragleave', (event) => {
    // No other element is being entered, so the dragged file has left the page.
    if (event.relatedTarget === null) say('');
  });
  document.addEventListener('drop', (event) => {
    const { dataTransfer } = event;
    if (dataTransfer === null || !hasFile(event)) return;
    event.preventDefault();
    say('');
    dropped(dataTransfer);
  });
};

/** Makes the browser download a file. */
export const saveFile = (name: string, content: Blob): void => {
  const address = URL.createObjectURL(content);
  const link = element('a', { href: address, download: name });
  link.click();
  // Revoke the URL in the next turn of the event loop, by which time the download has started.
  setTimeout(() => URL.revokeObjectURL(address));
};
