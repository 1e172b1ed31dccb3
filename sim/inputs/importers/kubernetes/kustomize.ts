/**
 * Builds a `kustomization.yaml`: its resources and components, and the ConfigMaps and Secrets that it generates from
 * files and literals. Its transformations are in `kustomizeChanges.ts`.
 *
 * Source: Kubernetes, "Declarative Management of Kubernetes Objects Using Kustomize".
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type LocatedText, formatLocation, locatedError, resolveFromFile } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { type YamlMap, type YamlValue, itemsAt, readStrictYaml, textAt } from '../yamlTree.ts';
import { checkPatches, withChanges } from './kustomizeChanges.ts';
import { type Manifest, readManifests } from './manifests.ts';
import { omitted } from '../omitted.ts';

const NAMES: readonly string[] = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const FILES_MAX = 300;

export const isKustomization = ({ file, text }: DeploymentFile): boolean =>
  NAMES.some((name) => file === name || file.endsWith(`/${name}`)) &&
  /^\uFEFF?(?:(?:resources|bases|configMapGenerator|secretGenerator|helmCharts|components)\s*:|kind:\s*["']?Component\b)/m.test(
    text,
  );

export interface Kustomized {
  /** All files that the manifests come from. */
  readonly files: readonly DeploymentFile[];
  readonly manifests: readonly Manifest[];
}

/** Reads the manifests in the files, expanding any kustomizations. Each file is read once. Throws `ScenarioError`. */
export const kustomized = (
  given: readonly DeploymentFile[],
  read: ReadText,
  warn: (warning: Sentence) => void,
): Kustomized => {
  const files = new Map(given.map((file) => [file.file, file]));
  const built = new Set<string>();
  const checks: ((all: readonly Manifest[]) => void)[] = [];
  /** Builds the manifests of one file. For a Kustomize component, `inherited` holds the manifests that it modifies. */
  const build = (one: DeploymentFile, inherited: readonly Manifest[] = []): readonly Manifest[] => {
    if (built.has(one.file)) return inherited;
    built.add(one.file);
    files.set(one.file, one);
    if (!isKustomization(one)) return [...inherited, ...readManifests([one])];
    const tree = readStrictYaml(one.text, one.file);
    let manifests = inherited;
    for (const key of ['resources', 'bases'])
      for (const file of named(one.file, tree, key)) manifests = [...manifests, ...build(file)];
    for (const kind of ['ConfigMap', 'Secret'] as const) {
      for (const item of itemsAt(tree, kind === 'Secret' ? 'secretGenerator' : 'configMapGenerator')) {
        const name = textAt(item, 'name');
        const texts = generated(one.file, item, read);
        for (const { file, text } of texts) if (!files.has(file)) files.set(file, { file, text });
        const isReplaced = (other: Manifest): boolean =>
          textAt(item, 'behavior') === 'replace' && other.kind === kind && other.name === name;
        manifests = [
          ...manifests.filter((other) => !isReplaced(other)),
          ...texts.map(({ file, key, text, line }) => generatedManifest(kind, name, file, key, text, line)),
        ];
      }
    }
    for (const file of named(one.file, tree, 'components')) manifests = build(file, manifests);
    const own = { file: one.file, tree, manifests };
    checks.push((all) => checkPatches(own, all, given[0]?.file ?? one.file, read, warn));
    return withChanges(own);
  };
  const named = (file: string, tree: YamlValue, key: string): readonly DeploymentFile[] =>
    itemsAt(tree, key).flatMap((item) => {
      const at = {
        file,
        line: item.line,
        key: key === 'bases' ? 'resources' : key,
        text: item.kind === 'scalar' ? String(item.value) : '',
      };
      if (++reads > FILES_MAX) throw locatedError(at, file, said`more than ${FILES_MAX} deployment files`);
      if (!/^(?:https?:|git@|github\.com)/.test(at.text)) return [resource(at, read)];
      warn(
        omitted('file', said`${formatLocation(at, file)}: '${at.text}' is not fetched, so its contents are missing`),
      );
      return [];
    });
  let reads = 0;
  // Build the kustomizations first, so that a file that the user also passed directly gets their changes.
  const manifests = [...given.filter(isKustomization), ...given].flatMap((file) => build(file));
  for (const check of checks) check(manifests);
  return { files: [...files.values()], manifests };
};

/** Reads a resource of a kustomization: a file, or the kustomization in a directory. */
const resource = (at: LocatedText & { readonly file: string }, read: ReadText): DeploymentFile => {
  const path = resolveFromFile(at.file, at.text).replace(/\/+$/, '');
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
  throw locatedError(at, at.file, said`'${at.text}' not found`);
};

interface Generated {
  readonly file: string;
  readonly key: string;
  readonly text: string;
  /** The number of the source line just before the text starts. */
  readonly line: number;
}

const generated = (file: string, item: YamlValue, read: ReadText): readonly Generated[] => {
  const words = (name: string): readonly (readonly [string, number])[] =>
    itemsAt(item, name).map((value) => [value.kind === 'scalar' ? String(value.value) : '', value.line]);
  return [
    ...words('files').map(([word, line]) => {
      const [key, path = key] = word.includes('=')
        ? (word.split('=', 2) as [string, string])
        : [word.split('/').at(-1) ?? '', word];
      return { ...resourceText({ file, line, key: 'files', text: path }, read), key, line: 0 };
    }),
    ...words('envs').flatMap(([path, line]) => {
      const found = resourceText({ file, line, key: 'envs', text: path }, read);
      return [...found.text.matchAll(/^\uFEFF?[ \t]*([\w.-]+)=(.*)$/gm)].map(([, key = '', text = '']) => ({
        file,
        key,
        text,
        line,
      }));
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
  at: LocatedText & { readonly file: string },
  read: ReadText,
): { readonly file: string; readonly text: string } => {
  const file = resolveFromFile(at.file, at.text);
  try {
    return { file, text: read(file) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw locatedError(at, at.file, said`refers to a file that cannot be read: ${error.said}`);
  }
};

/**
 * Creates a ConfigMap or Secret manifest with a single key. Manifests with the same name are later treated as one
 * object.
 */
const generatedManifest = (
  kind: string,
  name: string,
  file: string,
  key: string,
  text: string,
  line: number,
): Manifest => {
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
