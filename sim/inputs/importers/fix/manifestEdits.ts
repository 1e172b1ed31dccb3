/** The Kubernetes objects of some files, for editing. */
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type Manifest, isManifest, readManifests } from '../kubernetes/manifests.ts';
import type { YamlEdit } from './yamlEdit.ts';

export interface ManifestEdit {
  /** The manifest as parsed before any edit. */
  readonly manifest: Manifest;
  readonly edit: YamlEdit;
}

export const manifestEdits = (
  files: readonly DeploymentFile[],
  editOf: (file: string) => YamlEdit,
): readonly ManifestEdit[] =>
  files.filter(isManifest).flatMap((file) => {
    const manifests = readManifests([file]);
    return editOf(file.file)
      .documents()
      .flatMap(objectsIn)
      .flatMap((edit, index) => manifests.slice(index, index + 1).map((manifest) => ({ manifest, edit })));
  });

const objectsIn = (edit: YamlEdit): readonly YamlEdit[] =>
  edit.scalar(['kind'])?.endsWith('List') === true && edit.isList(['items'])
    ? edit.items(['items']).flatMap(objectsIn)
    : [edit];

/** A file stored in a ConfigMap, or in a Secret's `stringData`. */
export interface EmbeddedFile {
  readonly name: string;
  readonly text: YamlEdit;
}

export const filesOf = (
  all: readonly ManifestEdit[],
  kind: 'ConfigMap' | 'Secret',
  holder: string | null,
): readonly EmbeddedFile[] =>
  all
    .filter(({ manifest }) => manifest.kind === kind && manifest.name === holder)
    .map(({ edit }) => edit.at(kind === 'Secret' ? 'stringData' : 'data'))
    .flatMap((data) => data.keys().map((name) => ({ name, text: data.at(name) })));
