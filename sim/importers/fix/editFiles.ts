/**
 * Makes a change in the files of a deployment, each in its own format.
 *
 * Always holds: files that need no change come back unchanged. If the change is impossible in all of them, there is no
 * result, rather than a part of one. Whether the changed files work is not checked here: they are imported and run
 * again.
 */
import { type DeploymentFile, deploymentKind } from '../deployment/deploymentFile.ts';
import { isHelmValues } from '../helm/helm.ts';
import { findChart } from '../helm/helmChart.ts';
import { readValues } from '../helm/valuesFiles.ts';
import { isKustomization } from '../kubernetes/kustomize.ts';
import { isManifest } from '../kubernetes/manifests.ts';
import { editCompose } from './editCompose.ts';
import { editRedisConf, editSentinelConf } from './editConf.ts';
import { editHelm } from './editHelm.ts';
import { editManifests } from './editManifests.ts';
import { editRelease } from './editRelease.ts';
import type { Mend } from './mend.ts';
import { pairLines } from './pairLines.ts';

/**
 * The files with the change; null: it is impossible in them. Placements have a file of their own: see `placementText`.
 * `chart`: the chart that they were read as, in the form of `--chart`.
 */
export const editFiles = (
  files: readonly DeploymentFile[],
  mend: Mend,
  chart?: string,
): readonly DeploymentFile[] | null => {
  const plain = files.map((one) => ({ ...one, text: one.text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n') }));
  return (
    editPlain(plain, mend, chart)?.map((one, index) => {
      const { text = '' } = files[index] ?? {};
      return { ...one, text: one.text === plain[index]?.text ? text : spelledLike(text, one.text) };
    }) ?? null
  );
};

/** Restores the byte-order mark and the line endings of the original. */
const spelledLike = (original: string, text: string): string =>
  `${original.startsWith('\uFEFF') ? '\uFEFF' : ''}${original.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text}`;

const editPlain = (files: readonly DeploymentFile[], mend: Mend, chart?: string): readonly DeploymentFile[] | null => {
  if (files.some(isManifest)) return editRelease(files, mend, chart) ?? editManifests(files, mend);
  if (chart !== undefined && !files.some(isKustomization))
    return editHelm(files, mend, findChart(readValues(files), chart));
  if (files.every((file) => deploymentKind(file) === 'yaml') && isHelmValues(files)) return editHelm(files, mend);
  const edited = files.map((one) => ({ ...one, text: editFile(one.file, one.text, mend) ?? one.text }));
  return edited.some(({ text }, index) => text !== files[index]?.text) ? edited : null;
};

const editFile = (file: string, text: string, mend: Mend): string | null => {
  if (deploymentKind({ file, text }) === 'proxy') return null;
  if (!/\.ya?ml$/i.test(file))
    return /^\s*sentinel\s+monitor\s/im.test(text) ? editSentinelConf(text, mend) : editRedisConf(text, mend);
  return editCompose(text, mend);
};

/** An edit made to a file. */
export interface Edit {
  readonly file: string;
  /** The line number in the edited text. */
  readonly line: number;
  /**
   * The line without its indentation, which is `indent` columns wide. `indent` is absent in reports from earlier
   * versions.
   */
  readonly text: string;
  readonly indent?: number;
}

/** The new and changed lines; not those that only stand further left or right. */
export const editsOf = (before: readonly DeploymentFile[], after: readonly DeploymentFile[]): readonly Edit[] =>
  after.flatMap(({ file, text }, index) => {
    const lines = text.split('\n');
    const bare = (all: string): readonly string[] => all.split('\n').map((line) => line.trim());
    const pairs = pairLines(bare(before[index]?.text ?? ''), bare(text));
    return lines.flatMap((line, number): readonly Edit[] =>
      pairs[number] !== -1 || line.trim() === ''
        ? []
        : [{ file, line: number + 1, text: line.trim(), indent: line.length - line.trimStart().length }],
    );
  });

/** The text of a placement file. */
export const placementText = ({ machines, zones }: Extract<Mend, { kind: 'place' }>): string => {
  const section = (name: string, entries: Readonly<Record<string, readonly string[]>>): string =>
    Object.keys(entries).length === 0
      ? ''
      : `${name}:\n${Object.entries(entries)
          .map(([key, values]) => `  ${key}: [${values.join(', ')}]\n`)
          .join('')}`;
  return `${section('machines', machines)}${section('zones', zones)}`;
};
