/** Makes a change in the values of a release that Flux, Argo CD or K3s installs, wherever these come from. */
import type { FoundRelease } from '../kubernetes/importRelease.ts';
import type { ReleasePart, ValuesPlace } from '../kubernetes/release.ts';
import { editHelm } from './editHelm.ts';
import type { ManifestEdit } from './manifestEdits.ts';
import type { Fix } from './fix.ts';
import { ValuesEdit, type ValuesSource } from './valuesEdit.ts';
import type { YamlEdit } from './yamlEdit.ts';

/** `givenEdit`: that of a values file; null if the user has not passed it. False if the change is impossible. */
export const editRelease = (
  { release, chart }: FoundRelease,
  fix: Fix,
  manifests: readonly ManifestEdit[],
  givenEdit: (file: string) => YamlEdit | null,
): boolean => {
  const editAt = ({ manifest, path, form }: ValuesPlace): YamlEdit | null => {
    const edit = manifests.find((one) => one.manifest === manifest)?.edit.at(...path) ?? null;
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
