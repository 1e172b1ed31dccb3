/**
 * What a `kustomization.yaml` puts together: its resources, and the ConfigMaps and Secrets that it makes of files and
 * literals.
 *
 * Always holds: patches are not applied; a warning says so.
 * Source: Kubernetes, "Declarative Management of Kubernetes Objects Using Kustomize".
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type Placed, besideFile, placeOf, placedError } from '../placed.ts';
import type { ReadText } from '../../topology/topology.ts';
import { type YamlMap, type YamlValue, entryAt, itemsAt, readYaml, textAt } from '../yamlTree.ts';
import type { Manifest } from './manifests.ts';
import { omitted } from '../omitted.ts';

const NAMES: readonly string[] = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const FILES_MAX = 300;
const PATCHES: readonly string[] = [
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'components',
  'helmCharts',
  'transformers',
  'replacements',
  'namePrefix',
  'nameSuffix',
];

export const isKustomization = ({ file, text }: DeploymentFile): boolean =>
  NAMES.some((name) => file === name || file.endsWith(`/${name}`)) &&
  /^(?:resources|bases|configMapGenerator|secretGenerator|helmCharts|components)\s*:/m.test(text);

export interface Kustomized {
  /** Manifests, and files whose texts are in `made`. */
  readonly files: readonly DeploymentFile[];
  readonly made: readonly Manifest[];
}

/** Files that are no kustomization stay as they are. Throws `ScenarioError`. */
export const kustomized = (
  given: readonly DeploymentFile[],
  read: ReadText,
  warn: (warning: Sentence) => void,
): Kustomized => {
  const files = new Map<string, DeploymentFile>();
  const made: Manifest[] = [];
  const open = [...given];
  for (let next = open.shift(); next !== undefined; next = open.shift()) {
    const one = next;
    if (files.has(one.file)) continue;
    if (files.size + open.length > FILES_MAX)
      throw placedError({ line: 1, key: 'resources' }, one.file, said`more than ${FILES_MAX} deployment files`);
    files.set(one.file, one);
    if (!isKustomization(one)) continue;
    const tree = readYaml(one.text, one.file);
    const patch = PATCHES.find((name) => entryAt(tree, name) !== null);
    if (patch !== undefined)
      warn(
        omitted(
          'patch',
          said`${placeOf({ line: entryAt(tree, patch)?.line ?? 1, key: patch }, one.file)}: is not applied; to include it, pass the output of 'kubectl kustomize'`,
        ),
      );
    for (const item of [...itemsAt(tree, 'resources'), ...itemsAt(tree, 'bases')]) {
      const at = {
        file: one.file,
        line: item.line,
        key: 'resources',
        text: item.kind === 'scalar' ? String(item.value) : '',
      };
      if (/^(?:https?:|git@|github\.com)/.test(at.text))
        warn(omitted('file', said`${placeOf(at, one.file)}: '${at.text}' is not fetched, so its contents are missing`));
      else open.push(resource(at, read));
    }
    for (const kind of ['ConfigMap', 'Secret'] as const) {
      for (const item of itemsAt(tree, kind === 'Secret' ? 'secretGenerator' : 'configMapGenerator')) {
        const texts = generated(one.file, item, read);
        for (const { file, text } of texts) if (file !== one.file) files.set(file, { file, text });
        made.push(
          ...texts.map(({ file, key, text, line }) => holder(kind, textAt(item, 'name'), file, key, text, line)),
        );
      }
    }
  }
  return { files: [...files.values()], made };
};

/** A file, or a directory with a kustomization of its own. */
const resource = (at: Placed & { readonly file: string }, read: ReadText): DeploymentFile => {
  const path = besideFile(at.file, at.text).replace(/\/+$/, '');
  const paths = /\.(?:ya?ml|json)$/i.test(path)
    ? [path]
    : NAMES.map((name) => (path === '' ? name : `${path}/${name}`));
  for (const file of paths) {
    try {
      return { file, text: read(file) };
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
    }
  }
  throw placedError(at, at.file, said`'${at.text}' not found`);
};

interface Generated {
  readonly file: string;
  readonly key: string;
  readonly text: string;
  /** The line before the text. */
  readonly line: number;
}

const generated = (file: string, item: YamlValue, read: ReadText): readonly Generated[] => {
  const words = (name: string): readonly (readonly [string, number])[] =>
    itemsAt(item, name).map((one) => [one.kind === 'scalar' ? String(one.value) : '', one.line]);
  return [
    ...words('files').map(([word, line]) => {
      const [key, path = key] = word.includes('=')
        ? (word.split('=', 2) as [string, string])
        : [word.split('/').at(-1) ?? '', word];
      return { ...resourceText({ file, line, key: 'files', text: path }, read), key, line: 0 };
    }),
    ...words('literals').map(([word, line]) => ({
      file,
      key: word.split('=', 1)[0] ?? '',
      text: word.slice(word.indexOf('=') + 1).replace(/^(["'])(.*)\1$/, '$2'),
      line,
    })),
  ];
};

const resourceText = (
  at: Placed & { readonly file: string },
  read: ReadText,
): { readonly file: string; readonly text: string } => {
  const file = besideFile(at.file, at.text);
  try {
    return { file, text: read(file) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw placedError(at, at.file, said`refers to a file that cannot be read: ${error.said}`);
  }
};

/** With one text; several of the same name are one object. */
const holder = (kind: string, name: string, file: string, key: string, text: string, line: number): Manifest => {
  const mapOf = (name: string, value: YamlValue): YamlMap => ({
    kind: 'map',
    line,
    entries: new Map([[name, { line, value }]]),
  });
  return {
    file,
    group: '',
    kind,
    name,
    namespace: '',
    tree: mapOf('stringData', mapOf(key, { kind: 'scalar', line, value: text })),
  };
};
