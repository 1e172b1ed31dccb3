/** Makes a change in the values that a manifest of Flux or Argo CD has for its chart. */
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { findRelease } from '../kubernetes/importRelease.ts';
import { valuesBlock } from '../kubernetes/valuesBlock.ts';
import { editHelm } from './editHelm.ts';
import type { Mend } from './mend.ts';

/** The changed files; null: the change is impossible in them. */
export const editRelease = (
  files: readonly DeploymentFile[],
  mend: Mend,
  chart?: string,
): readonly DeploymentFile[] | null => {
  const found = findRelease(files, chart);
  const own = found?.release.own ?? null;
  const valueFiles = files.filter(({ file }) => found?.release.valueFiles?.includes(file));
  if (found !== null && own === null && valueFiles.length > 0) {
    const edited = editHelm(valueFiles, mend, found.chart);
    return edited && files.map((one) => edited.find(({ file }) => file === one.file) ?? one);
  }
  const text = files.find(({ file }) => file === own?.file)?.text;
  const block = own === null || text === undefined ? null : valuesBlock(text, own.line);
  if (found === null || own === null || block === null) return null;
  const [edited] = editHelm([{ file: own.file, text: block.text }], mend, found.chart) ?? [];
  return edited === undefined
    ? null
    : files.map((one) => (one.file === own.file ? { ...one, text: block.withValues(edited.text) } : one));
};
