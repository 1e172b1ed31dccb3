/**
 * The files of a deployment as people hand them over: chosen, or dropped with their folders. What they mean is found
 * when a check is asked for, since that brings the importers along (`deploymentFiles.ts`).
 */
import type { DeploymentFile } from '../../sim/importers/deployment/importDeployment.ts';

/** Whatever is larger describes no deployment. */
const BYTES_MAX = 1_000_000;
const FILES_MAX = 2000;
/** Folders that hold what somebody else wrote. */
const NOT_ENTERED = /^(?:node_modules|\.git|\.venv|venv|vendor|dist|build|target)$/;

/** All files of a choice, by their paths. */
export const filesOfChoice = async (chosen: readonly File[]): Promise<readonly DeploymentFile[]> =>
  Promise.all(
    chosen
      .filter(
        ({ size, webkitRelativePath: path }) =>
          size <= BYTES_MAX && !path.split('/').some((part) => NOT_ENTERED.test(part)),
      )
      .slice(0, FILES_MAX)
      .map(async (file) => ({
        file: file.webkitRelativePath === '' ? file.name : file.webkitRelativePath,
        text: await file.text(),
      })),
  );

/** All files of a drop, those in its folders too. To be called while the event lasts. */
export const filesOfDrop = async ({ items }: DataTransfer): Promise<readonly DeploymentFile[]> => {
  const entries = [...items].map((item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  const found: DeploymentFile[] = [];
  const enter = async (entry: FileSystemEntry, path: string): Promise<void> => {
    if (found.length >= FILES_MAX) return;
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => {
        (entry as FileSystemFileEntry).file(resolve, reject);
      });
      if (file.size <= BYTES_MAX) found.push({ file: `${path}${entry.name}`, text: await file.text() });
    } else if (!NOT_ENTERED.test(entry.name)) {
      for (const inner of await listed(entry as FileSystemDirectoryEntry)) await enter(inner, `${path}${entry.name}/`);
    }
  };
  for (const entry of entries) await enter(entry, '');
  return found;
};

/** A browser tells the entries of a folder a hundred at a time. */
const listed = async (folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> => {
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
