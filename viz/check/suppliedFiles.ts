/**
 * Reads the deployment files that the user selects or drops, including folders. `suppliedDeployment.ts` interprets them
 * only when a check starts, because that loads the importers.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { SOURCE_LENGTH_MAX } from '../model/files/sourceLimit.ts';
import { text } from '../texts/text.ts';
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { encodingOf } from '../../sim/inputs/importers/textEncoding.ts';

/** The maximum size of a deployment file, which is also the command's limit for YAML and for referenced files. */
const BYTES_MAX = 1_048_576;
const FILES_MAX = 2000;
/** The subfolders that are skipped because they hold dependencies or generated files. */
const SKIPPED_FOLDERS = /^(?:node_modules|\.git|\.venv|venv|vendor|dist|target)$/;

export interface SuppliedText extends DeploymentFile {
  /** Why the file was not read: it is too large, or there are too many. Its text is then empty. */
  readonly skipped?: 'size' | 'count';
}

/** Returns the files selected in a file picker, with their paths. */
export const selectedFiles = (chosen: readonly File[]): readonly SuppliedFile[] =>
  chosen
    .map((file) => ({ path: file.webkitRelativePath === '' ? file.name : file.webkitRelativePath, file }))
    .filter(
      ({ path }) =>
        !path
          .split('/')
          .slice(1, -1)
          .some((part) => SKIPPED_FOLDERS.test(part)),
    );

export interface SuppliedFile {
  readonly path: string;
  readonly file: Blob;
}

/**
 * Collects the dropped files and the contents of folders, shallowest first. It ends with the first file beyond
 * `FILES_MAX`, which shows that there are too many. Must be called during the drop event.
 */
export const collectDroppedFiles = async ({ items }: DataTransfer): Promise<readonly SuppliedFile[]> => {
  const queue = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []).map((entry) => ({ entry, folder: '' }));
  const found: SuppliedFile[] = [];
  for (const { entry, folder } of queue) {
    if (found.length > FILES_MAX) break;
    const path = `${folder}${entry.name}`;
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => {
        (entry as FileSystemFileEntry).file(resolve, reject);
      });
      found.push({ path, file });
    } else if (folder === '' || !SKIPPED_FOLDERS.test(entry.name)) {
      for (const inner of await listEntries(entry as FileSystemDirectoryEntry))
        queue.push({ entry: inner, folder: `${path}/` });
    }
  }
  return found;
};

/** Reads files in the encodings that the command reads, shallowest first. A file that is not read stays in the list. */
export const readSuppliedFiles = (files: readonly SuppliedFile[]): Promise<readonly SuppliedText[]> =>
  Promise.all(
    files
      .toSorted((left, right) => left.path.split('/').length - right.path.split('/').length)
      .slice(0, FILES_MAX + 1)
      .map(async ({ path, file }, index): Promise<SuppliedText> => {
        if (index === FILES_MAX) return { file: path, text: '', skipped: 'count' };
        if (file.size > BYTES_MAX) return { file: path, text: '', skipped: 'size' };
        const bytes = new Uint8Array(await file.arrayBuffer());
        return { file: path, text: new TextDecoder(encodingOf(bytes), { ignoreBOM: true }).decode(bytes) };
      }),
  );

/** Returns the text of a file in JSON that is no deployment: a report, a saved run, a trace or a scenario. */
export const documentText = async ({ path, file }: SuppliedFile): Promise<string | null> => {
  const isJson = /\.jsonl?$/i.test(path) || /^\s*\{/.test(await file.slice(0, BYTES_MAX).text());
  if (!isJson || path.includes('/') || /\.(?:ya?ml|conf)$/i.test(path)) return null;
  if (file.size > SOURCE_LENGTH_MAX) throw new ScenarioError(text('test.tooLarge', { file: path }));
  const content = await file.text();
  try {
    const keys = file.size > BYTES_MAX ? [] : Object.keys(Object(JSON.parse(content)) as object);
    return keys.includes('services') || keys.includes('apiVersion') ? null : content;
  } catch {
    // A trace has a value on each line, and the reader of these files reports damaged ones.
    return content;
  }
};

/** Lists all entries of a folder. Browsers return them in batches of about a hundred. */
const listEntries = async (folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> => {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const some = await new Promise<readonly FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject);
    });
    if (some.length === 0) return all;
    all.push(...some);
  }
};
