/**
 * Applies a fix to the files of a deployment, each in its own format.
 *
 * Invariant: files that need no change are returned unchanged, and a fix that cannot be made gives no result rather
 * than a partial edit. The edited files are not verified here; the caller imports and runs them again.
 */
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { type DeploymentFile, deploymentKind } from '../deployment/deploymentFile.ts';
import { projectsOf } from '../deployment/importDeployment.ts';
import { findChart } from '../helm/helmChart.ts';
import { readValues } from '../helm/valuesFiles.ts';
import { findRelease } from '../kubernetes/importRelease.ts';
import { isKustomization } from '../kubernetes/kustomize.ts';
import { isManifest } from '../kubernetes/manifests.ts';
import { WORKLOAD_KINDS } from '../kubernetes/workloads.ts';
import { splitPasted } from '../pastedText.ts';
import { entryAt } from '../yamlTree.ts';
import { servicesOf } from './composeServices.ts';
import { editCompose } from './editCompose.ts';
import { editRedisConf, editSentinelConf, isSentinelConf } from './editConf.ts';
import { editHelm } from './editHelm.ts';
import { editOperatorResource, isOperatorResource } from './editOperatorResource.ts';
import { editPods } from './editPods.ts';
import { editRelease } from './editRelease.ts';
import { manifestEdits } from './manifestEdits.ts';
import { type Fix, directiveOfFix, monitoredNames } from './fix.ts';
import { pairLines } from './pairLines.ts';
import { takesEffect } from './takesEffect.ts';
import { ValuesEdit } from './valuesEdit.ts';
import { YamlEdit } from './yamlEdit.ts';

/** The imported topology, and the reader for files that the deployment refers to. Some fixes need them. */
export interface ImportContext {
  readonly topology?: Topology;
  readonly read?: ReadText | undefined;
}

/**
 * Returns the deployment files with the fix applied, or null if the fix is impossible or already present. For a fix
 * that moves servers between machines, use `placementText` instead. `chart` is the files' Helm chart, as in `--chart`.
 */
export const editFiles = (
  files: readonly DeploymentFile[],
  fix: Fix,
  chart?: string,
  imported: ImportContext = {},
): readonly DeploymentFile[] | null => {
  const { topology } = imported;
  // Skip a directive that is already in effect, possibly through a default that the files do not show.
  if (topology !== undefined && directiveOfFix(fix) !== null && takesEffect(fix, topology, topology)) return null;
  const parts = files.map(({ text }) =>
    splitPasted(
      text
        .replace(/^\uFEFF/, '')
        .split(LINE_END)
        .join('\n'),
    ),
  );
  const plain = files.map((file, index) => ({ ...file, text: parts[index]?.output ?? '' }));
  const texts = plain.every((one) => deploymentKind(one) === 'yaml')
    ? editYaml(plain, fix, chart, imported)
    : plain.map((one) => editConf(one, fix));
  if (texts === null || texts.every((text, index) => text === plain[index]?.text)) return null;
  return files.map((file, index) => ({
    ...file,
    text: restoreLineEndings(file.text, `${parts[index]?.head}${texts[index]}${parts[index]?.tail}`),
  }));
};

const LINE_END = /\r\n|\r|\n/g;

/** Gives the edited `text` the byte-order mark and the line endings of `original`. */
const restoreLineEndings = (original: string, text: string): string => {
  const mark = original.startsWith('\uFEFF') ? '\uFEFF' : '';
  if (!original.includes('\r')) return mark + text;
  const endings = original.match(LINE_END) ?? [];
  const lines = text.split('\n');
  const pairs = pairLines(original.slice(mark.length).split(LINE_END), lines);
  return (
    mark +
    lines
      .map((line, index) => (index === lines.length - 1 ? line : line + (endings[pairs[index] ?? -1] ?? endings[0])))
      .join('')
  );
};

const editConf = ({ file, text }: DeploymentFile, fix: Fix): string => {
  if (deploymentKind({ file, text }) !== 'conf') return text;
  return isSentinelConf(text) ? editSentinelConf(text, fix) : (editRedisConf(text, fix) ?? text);
};

const editYaml = (
  files: readonly DeploymentFile[],
  fix: Fix,
  wanted: string | undefined,
  { topology, read }: ImportContext,
): readonly string[] | null => {
  const edits = new Map(files.map(({ file, text }) => [file, YamlEdit.of(text)]));
  const editOf = (file: string): YamlEdit => edits.get(file) ?? YamlEdit.of('');
  const primaries = monitoredNames(topology?.processes ?? []);
  const inManifests = (): boolean => {
    const all = manifestEdits(files, editOf);
    const beside = { given: files.filter((file) => !isManifest(file)), read: read ?? null };
    const found = findRelease(
      all.map(({ manifest }) => manifest),
      beside,
      wanted,
    );
    if (found !== null) return editRelease(found, fix, all, (file) => edits.get(file) ?? null);
    const operated = all.filter(isOperatorResource);
    return operated.length > 0
      ? operated.map((edit) => editOperatorResource(edit, fix, all)).includes(true)
      : all
          .filter(({ manifest }) => WORKLOAD_KINDS.includes(manifest.kind))
          .every((edit) => editPods(edit, fix, all, primaries));
  };
  const inValuesOrCompose = (): boolean => {
    const chart = findChart(readValues(files), wanted);
    if (chart === null) return editCompose(servicesOf(projectsOf(files, {}), editOf), fix, topology);
    const sources = files.map((file) => ({ edit: editOf(file.file), tree: readValues([file]).tree }));
    const target = sources.findLast(({ tree }) => entryAt(tree, chart.place.rootPath) !== null) ?? sources.at(-1);
    const located = sources.map(({ edit, tree }) => ({ tree, at: (path: readonly string[]) => edit.at(...path) }));
    return target !== undefined && editHelm(new ValuesEdit(chart, located, target.edit), fix);
  };
  const isEdited = files.some((file) => isManifest(file) || isKustomization(file))
    ? inManifests()
    : inValuesOrCompose();
  return isEdited ? [...edits.values()].map(String) : null;
};

/** An edit made to a file. */
export interface Edit {
  readonly file: string;
  /** The line number in the edited text. */
  readonly line: number;
  /**
   * The line without its indentation, which is `indent` columns wide.
   */
  readonly text: string;
  readonly indent?: number;
}

/** Returns the added and changed lines, excluding lines where only the indentation changed. */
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
