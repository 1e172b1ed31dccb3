/**
 * What a `kustomization.yaml` changes in its manifests. `images`, `replicas` and `namespace` are applied. Patches and
 * other transformers are not.
 *
 * Invariant: an unapplied change that may affect Redis is an error, which suggests the `kubectl kustomize` command.
 * Source: Kustomize, "The Kustomization File".
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Said, type Sentence, said } from '../../../../engine/core/said.ts';
import { FAULTLINE, quoteArgument } from '../../../base/text/command.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { isLikeRedis, knownImage } from '../images/images.ts';
import { mayProxyRedis } from '../images/proxyImages.ts';
import { omitted } from '../omitted.ts';
import { formatLocation, locatedError, resolveFromFile } from '../sourceLocation.ts';
import { type YamlMap, type YamlValue, entryAt, itemsAt, readYamlDocuments, textAt } from '../yamlTree.ts';
import type { Manifest } from './manifests.ts';
import { isSelected, labelsIn } from './workloads.ts';

export interface Kustomization {
  readonly file: string;
  readonly tree: YamlValue;
  /** The manifests that the kustomization may modify. */
  readonly manifests: readonly Manifest[];
}

const withEntry = (map: YamlMap, key: string, value: YamlValue): YamlMap => ({
  ...map,
  entries: new Map([...map.entries, [key, { line: map.entries.get(key)?.line ?? map.line, value }]]),
});

export const withChanges = ({ tree, manifests }: Kustomization): readonly Manifest[] =>
  manifests.map((manifest) => {
    const count = textAt(
      itemsAt(tree, 'replicas').findLast((item) => textAt(item, 'name') === manifest.name),
      'count',
    );
    const spec = entryAt(manifest.tree, 'spec')?.value;
    const scaled =
      count !== '' && spec?.kind === 'map' && spec.entries.has('template')
        ? withEntry(
            manifest.tree,
            'spec',
            withEntry(spec, 'replicas', { kind: 'scalar', line: spec.line, value: count }),
          )
        : manifest.tree;
    const images = itemsAt(tree, 'images');
    return {
      ...manifest,
      namespace: textAt(tree, 'namespace') || manifest.namespace,
      tree: images.length === 0 ? scaled : withImages(scaled, images),
    };
  });

/** Applies a kustomization's `images` overrides to every `containers` and `initContainers` list, at any depth. */
const withImages = (map: YamlMap, images: readonly YamlValue[]): YamlMap => {
  const changed = (key: string, value: YamlValue): YamlValue => {
    if (value.kind === 'scalar') return value;
    if (value.kind === 'list') return { ...value, items: value.items.map((item) => changed(key, item)) };
    const image = /^(?:initC|c)ontainers$/.test(key) ? entryAt(value, 'image') : null;
    if (image === null) return withImages(value, images);
    return withEntry(value, 'image', {
      kind: 'scalar',
      line: image.line,
      value: images.reduce(renamed, textAt(value, 'image')),
    });
  };
  return {
    ...map,
    entries: new Map([...map.entries].map(([key, entry]) => [key, { ...entry, value: changed(key, entry.value) }])),
  };
};

const renamed = (image: string, change: YamlValue): string => {
  const [, name = '', version = ''] = /^(.*?)((?::[\w.-]+)?(?:@.*)?)$/s.exec(image) ?? [];
  if (name !== textAt(change, 'name')) return image;
  const [tag, digest] = [textAt(change, 'newTag'), textAt(change, 'digest')];
  const wanted = `${tag === '' ? '' : `:${tag}`}${digest === '' ? '' : `@${digest}`}`;
  return `${textAt(change, 'newName') || name}${wanted || version}`;
};

/** The selector of a Kustomize patch or transformer. An empty field matches everything. */
interface Target {
  readonly kind: string;
  /** A regular expression for the object's name. */
  readonly name: string;
  readonly labels: string;
}

const EVERYTHING: Target = { kind: '', name: '', labels: '' };
const WITH_TARGETS: readonly string[] = [
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'replacements',
  'transformers',
];
const REDIS = /redis|valkey/i;

/**
 * Throws `ScenarioError` for an unapplied patch that affects Redis, and warns about other unapplied patches. `all`
 * holds all manifests of the deployment, and `top` is the file that the user passed.
 */
export const checkPatches = (
  { file, tree, manifests }: Kustomization,
  all: readonly Manifest[],
  top: string,
  read: ReadText,
  warn: (warning: Sentence) => void,
): void => {
  const folder = top.split('/').slice(0, -1).join('/') || '.';
  const charts = itemsAt(tree, 'helmCharts');
  const command = `kubectl kustomize ${charts.length === 0 ? '' : '--enable-helm '}${quoteArgument(folder)} | ${FAULTLINE} check -`;
  const refusal = (line: number, key: string, what: string): ScenarioError =>
    locatedError({ line, key }, file, said`is not applied, but affects ${what}; check the result instead: ${command}`);
  for (const chart of charts) {
    if (mentions(chart, (text) => REDIS.test(text))) throw refusal(chart.line, 'helmCharts', textAt(chart, 'name'));
    warn(omitted('patch', unapplied(file, chart.line, 'helmCharts')));
  }
  const changes = [
    ...WITH_TARGETS.flatMap((key) =>
      itemsAt(tree, key).map((item) => ({ key, line: item.line, targets: targetsOf(file, key, item, read) })),
    ),
    ...['namePrefix', 'nameSuffix']
      .filter((key) => textAt(tree, key) !== '')
      .map((key) => ({ key, line: entryAt(tree, key)?.line ?? 1, targets: [EVERYTHING] })),
  ];
  const ofRedis = changes.length === 0 ? new Set() : redisObjects(all);
  for (const { key, line, targets } of changes) {
    const reached = manifests.filter((manifest) => targets.some((target) => isTarget(manifest, target)));
    const found = reached.find((manifest) => ofRedis.has(idOf(manifest)));
    if (found !== undefined) throw refusal(line, key, idOf(found));
    warn(
      reached.length === 0
        ? omitted('patch', unapplied(file, line, key))
        : said`${formatLocation({ line, key }, file)}: is not applied; it affects only ${[...new Set(reached.map(idOf))].join(', ')}`,
    );
  }
};

const unapplied = (file: string, line: number, key: string): Said =>
  said`${formatLocation({ line, key }, file)}: is not applied; to include it, pass the output of 'kubectl kustomize'`;

const idOf = ({ kind, name }: Manifest): string => `${kind} ${name}`;

const selected = (value: YamlValue | undefined): Target => ({
  kind: textAt(value, 'kind'),
  name: textAt(value, 'name'),
  labels: textAt(value, 'labelSelector'),
});

/**
 * Returns a patch's targets, from its `target` field or from the documents in its text or file. If they are unclear, it
 * targets everything.
 */
const targetsOf = (file: string, key: string, item: YamlValue, read: ReadText): readonly Target[] => {
  const stated = (value: YamlValue): readonly Target[] => {
    if (value.kind === 'list') return value.items.flatMap(stated);
    const target = entryAt(value, 'target');
    return target === null
      ? itemsAt(value, 'targets').map((one) => selected(entryAt(one, 'select')?.value))
      : [selected(target.value)];
  };
  if (stated(item).length > 0) return stated(item);
  const word = item.kind === 'scalar' ? String(item.value) : '';
  try {
    const text =
      textAt(item, 'patch') || (/[\n{]/.test(word) ? word : read(resolveFromFile(file, word || textAt(item, 'path'))));
    return readYamlDocuments(text, file).flatMap((document) => {
      if (!key.startsWith('patches')) return stated(document).length === 0 ? [EVERYTHING] : stated(document);
      return [{ kind: textAt(document, 'kind'), name: textAt(document, 'metadata', 'name'), labels: '' }];
    });
  } catch (error) {
    if (error instanceof ScenarioError) return [EVERYTHING];
    throw error;
  }
};

const isTarget = ({ kind, name, tree }: Manifest, target: Target): boolean => {
  const labels = labelsIn(entryAt(tree, 'metadata', 'labels')?.value);
  // A label selector excludes the manifest only if a label has a different value. A missing label does not exclude it,
  // since a kustomization may add that label.
  const isExcluded = target.labels.split(',').some((term) => {
    const [, label = '', value] = /^\s*([\w./-]+)==?([\w.-]+)\s*$/.exec(term) ?? [];
    return labels.has(label) && labels.get(label) !== value;
  });
  return fits(kind, target.kind) && fits(name, target.name) && !isExcluded;
};

/**
 * Whether `text` may match the regular expression `pattern`. Only the pattern's literal prefix is compared, because
 * regular expressions from users' files are never executed.
 */
const fits = (text: string, pattern: string): boolean =>
  /^[\w-]+$/.test(pattern)
    ? text === pattern
    : pattern.includes('|') || text.startsWith(/^[\w-]*(?![*?{])/.exec(pattern)?.[0] ?? '');

const mentions = (value: YamlValue, test: (text: string) => boolean): boolean =>
  value.kind === 'scalar'
    ? test(String(value.value))
    : value.kind === 'list'
      ? value.items.some((item) => mentions(item, test))
      : [...value.entries].some(([key, entry]) => test(key) || mentions(entry.value, test));

const RELEASES: readonly string[] = ['HelmRelease', 'Application', 'ApplicationSet', 'HelmChart'];

/** Whether a manifest runs or installs Redis, or a proxy in front of Redis. */
const hasRedis = ({ kind, tree }: Manifest): boolean => {
  if (RELEASES.includes(kind)) return mentions(tree, (text) => /^(?:\S*\/)?(?:redis|valkey)(?:-[\w-]+)?$/i.test(text));
  const containers = [
    ...itemsAt(tree, 'spec', 'template', 'spec', 'containers'),
    ...itemsAt(tree, 'spec', 'containers'),
  ];
  return (
    REDIS.test(kind) ||
    containers.some((container) => {
      const image = textAt(container, 'image');
      return knownImage(image) !== null || isLikeRedis(image) || mayProxyRedis(image, container);
    })
  );
};

/**
 * Returns the IDs of the objects that belong to Redis: those that run it, the ConfigMaps, Secrets and other objects
 * that they refer to by name, and the Services and disruption budgets that select their pods.
 */
const redisObjects = (manifests: readonly Manifest[]): ReadonlySet<string> => {
  const owners = manifests.filter(hasRedis);
  const isUsed = ({ kind, name, tree }: Manifest): boolean =>
    owners.some((owner) =>
      /^(?:ConfigMap|Secret|PersistentVolumeClaim|\w+Repository)$/.test(kind)
        ? mentions(owner.tree, (text) => text === name)
        : /^(?:Service|PodDisruptionBudget)$/.test(kind) &&
          isSelected(
            entryAt(tree, 'spec', 'selector')?.value,
            labelsIn(entryAt(owner.tree, 'spec', 'template', 'metadata', 'labels')?.value),
          ),
    );
  return new Set([...owners, ...manifests.filter(isUsed)].map(idOf));
};
