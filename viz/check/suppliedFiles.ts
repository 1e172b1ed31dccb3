/**
 * Reads the deployment files that the user selects or drops, including folders. `deploymentFiles.ts` interprets them
 * only when a check starts, because that loads the importers.
 */
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';

/** The maximum size of a deployment file. Larger files are ignored. */
const BYTES_MAX = 1_000_000;
const FILES_MAX = 2000;
/** The folders that are skipped because they hold dependencies or generated files. */
const SKIPPED_FOLDERS = /^(?:node_modules|\.git|\.venv|venv|vendor|dist|build|target)$/;

/** Reads the files selected in a file picker, with their paths. */
export const readSelectedFiles = async (chosen: readonly File[]): Promise<readonly DeploymentFile[]> =>
  Promise.all(
    chosen
      .filter(
        ({ size, webkitRelativePath: path }) =>
          size <= BYTES_MAX && !path.split('/').some((part) => SKIPPED_FOLDERS.test(part)),
      )
      .slice(0, FILES_MAX)
      .map(async (file) => ({
        file: file.webkitRelativePath === '' ? file.name : file.webkitRelativePath,
        text: await file.text(),
      })),
  );

export interface SuppliedFile {
  readonly path: string;
  readonly file: Blob;
}

/** Collects all dropped files, including the contents of folders. Must be called during the drop event. */
export const collectDroppedFiles = async ({ items }: DataTransfer): Promise<readonly SuppliedFile[]> => {
  const entries = [...items].map((item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  const found: SuppliedFile[] = [];
  const enter = async (entry: FileSystemEntry, path: string): Promise<void> => {
    if (found.length >= FILES_MAX) return;
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => {
        (entry as FileSystemFileEntry).file(resolve, reject);
      });
      found.push({ path: `${path}${entry.name}`, file });
    } else if (!SKIPPED_FOLDERS.test(entry.name)) {
      for (const inner of await listEntries(entry as FileSystemDirectoryEntry))
        await enter(inner, `${path}${entry.name}/`);
    }
  };
  for (const entry of entries) await enter(entry, '');
  return found;
};

/** Reads the dropped files that are small enough to describe a deployment. */
export const readDroppedFiles = async (transfer: DataTransfer): Promise<readonly DeploymentFile[]> =>
  Promise.all(
    (await collectDroppedFiles(transfer))
      .filter(({ file }) => file.size <= BYTES_MAX)
      .map(async ({ path, file }) => ({ file: path, text: await file.text() })),
  );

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
