/**
 * Applies a fix to the Helm values of a release that Flux, Argo CD or K3s installs, wherever those values are defined.
 */
import type { FoundRelease } from '../kubernetes/importRelease.ts';
import type { ReleasePart, ValuesLocation } from '../kubernetes/release.ts';
import { editHelm } from './editHelm.ts';
import type { ManifestEdit } from './manifestEdits.ts';
import type { Fix } from './fix.ts';
import { ValuesEdit, type ValuesSource } from './valuesEdit.ts';
import type { YamlEdit } from './yamlEdit.ts';

/**
 * Applies a fix to a release's values, and returns false if that is impossible. `givenEdit` returns the editor of a
 * values file, or null if the user did not pass that file.
 */
export const editRelease = (
  { release, chart }: FoundRelease,
  fix: Fix,
  manifests: readonly ManifestEdit[],
  givenEdit: (file: string) => YamlEdit | null,
): boolean => {
  const editAt = ({ manifest, path, form }: ValuesLocation): YamlEdit | null => {
    const edit = manifests.find((candidate) => candidate.manifest === manifest)?.edit.at(...path) ?? null;
    return form === 'text' ? (edit?.embedded() ?? null) : edit;
  };
  const editOf = ({ file, place }: ReleasePart): YamlEdit | null =>
    place === undefined ? givenEdit(file) : editAt(place);
  const sources = release.values.map((part): ValuesSource => {
    const isText = part.place?.form === 'single';
    return { tree: part.tree, isText, at: (path) => (isText ? editOf(part) : (editOf(part)?.at(...path) ?? null)) };
  });
  const last = release.values.findLast(({ place }) => place?.form !== 'single');
  const target = (last === undefined ? null : editOf(last)) ?? editAt(release.own);
  return target !== null && editHelm(new ValuesEdit(chart, sources, target), fix);
};
