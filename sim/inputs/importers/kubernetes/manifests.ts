/**
 * Reads the Kubernetes objects in one or more files, each with its kind and name. A file may have many documents, and a
 * `List` is expanded to its items.
 *
 * Source: Kubernetes, "Objects in Kubernetes" and "kubectl apply"; YAML 1.2, "Documents".
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type LocatedText, type SourceLocation, locatedError } from '../sourceLocation.ts';
import { type YamlMap, type YamlValue, entryAt, readYamlDocuments, textAt, yamlError } from '../yamlTree.ts';
import { HELM_TEMPLATE_HINT } from '../helm/renderCommand.ts';

export interface Manifest {
  readonly file: string;
  /** The API group: the part of `apiVersion` before the slash, or '' for the core group. */
  readonly group: string;
  readonly kind: string;
  readonly name: string;
  /** The object's namespace, or '' if the manifest specifies none. */
  readonly namespace: string;
  readonly tree: YamlMap;
}

/** Whether a file contains a Kubernetes object, with top-level `apiVersion` and `kind` keys. */
export const isManifest = ({ text }: DeploymentFile): boolean => {
  if (!/^\s*(?:#[^\n]*\n\s*)*\{/.test(text))
    return ['apiVersion', 'kind'].every((key) => new RegExp(`^\\uFEFF?["']?${key}["']?[ \\t]*:`, 'm').test(text));
  return /\bapiVersion["']?\s*:/.test(text) && readYamlDocuments(text, '').some(isObject);
};

const isObject = (value: YamlValue): value is YamlMap =>
  value.kind === 'map' && value.entries.has('apiVersion') && value.entries.has('kind');

/** Parses the Kubernetes objects in the files. Throws `ScenarioError` if the input is invalid. */
export const readManifests = (files: readonly DeploymentFile[]): readonly Manifest[] =>
  files
    .filter(isManifest)
    .flatMap(({ file, text }) => documentsOf(text, file).flatMap((document) => objectsIn(document, file)));

const documentsOf = (text: string, file: string): readonly YamlValue[] => {
  try {
    return readYamlDocuments(text, file);
  } catch (error) {
    const template = /^[^#\n]*\{\{-?\s*[\w.$"(/]/m.exec(text);
    if (!(error instanceof ScenarioError) || template === null) throw error;
    const line = text.slice(0, template.index).split('\n').length;
    throw yamlError(file, line, 'file', said`is a chart template; pass the chart's values, or ${HELM_TEMPLATE_HINT}`);
  }
};

const objectsIn = (document: YamlValue, file: string): readonly Manifest[] => {
  if (!isObject(document))
    throw yamlError(file, document.line, 'file', said`is not a Kubernetes object: apiVersion and kind are missing`);
  const kind = textAt(document, 'kind');
  const items = entryAt(document, 'items')?.value;
  if (kind.endsWith('List') && items?.kind === 'list') return items.items.flatMap((item) => objectsIn(item, file));
  const version = textAt(document, 'apiVersion');
  return [
    {
      file,
      kind,
      group: version.includes('/') ? (version.split('/')[0] ?? '') : '',
      tree: document,
      name: textAt(document, 'metadata', 'name') || textAt(document, 'metadata', 'generateName'),
      namespace: textAt(document, 'metadata', 'namespace'),
    },
  ];
};

/**
 * Returns the source location of the value at `path` in a manifest, or of its nearest parent if the value is missing.
 */
export const locationIn = (
  { file, tree }: Manifest,
  ...path: readonly string[]
): LocatedText & { readonly file: string } => {
  const known = path
    .map((_, length) => entryAt(tree, ...path.slice(0, length + 1)))
    .findLast((entry) => entry !== null);
  return { file, line: known?.line ?? tree.line, key: path.join('.'), text: '' };
};

export const refuse = (place: SourceLocation & { readonly file: string }, message: Sentence): ScenarioError =>
  locatedError(place, place.file, message);
