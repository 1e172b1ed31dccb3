/** Makes a change in the values that a manifest of Flux or Argo CD has for its chart. */
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { findRelease } from '../kubernetes/importRelease.ts';
import { valuesBlock } from '../kubernetes/valuesBlock.ts';
import { editHelm } from './editHelm.ts';
import type { Mend } from './mend.ts';

/** The changed files; null: the change is impossible in them. */
export const editRelease = (files: readonly DeploymentFile[], mend: Mend): readonly DeploymentFile[] | null => {
  const found = findRelease(files);
  const own = found?.release.own ?? null;
  const text = files.find(({ file }) => file === own?.file)?.text;
  const block = own === null || text === undefined ? null : valuesBlock(text, own.line);
  if (found === null || own === null || block === null) return null;
  const [edited] = editHelm([{ file: own.file, text: block.text }], mend, found.chart) ?? [];
  return edited === undefined
    ? null
    : files.map((one) => (one.file === own.file ? { ...one, text: block.withValues(edited.text) } : one));
};
