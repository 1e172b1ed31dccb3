/**
 * Applies fixes to a StatefulSet, Deployment or Pod, to the ConfigMaps that it mounts, and to its disruption budget.
 */
import { knownImage } from '../images/images.ts';
import { runsRedis } from '../kubernetes/podServers.ts';
import { isSelected, labelsIn } from '../kubernetes/workloads.ts';
import { claimVolume } from './claimVolume.ts';
import { editRedisConf, isSentinelConf } from './editConf.ts';
import {
  type EditableContainer,
  type Role,
  editSentinel,
  rolesOf,
  setExec,
  setPasswordOptions,
  setServerOption,
} from './editContainer.ts';
import { type EmbeddedFile, type ManifestEdit, filesOf } from './manifestEdits.ts';
import { type Fix, directiveOfFix, memoryQuantity } from './fix.ts';
import type { YamlEdit } from './yamlEdit.ts';

/** Adds an anti-affinity rule to the pod spec, so that pods with these labels run on separate nodes. */
export const addAntiAffinity = (pod: YamlEdit, labels: Readonly<Record<string, string>>): boolean => {
  const terms = pod.at('affinity', 'podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution');
  const topologyKey = 'kubernetes.io/hostname';
  return (
    terms
      .items()
      .some(
        (term) =>
          term.scalar(['topologyKey']) === topologyKey &&
          isSelected(term.value(['labelSelector']), new Map(Object.entries(labels))),
      ) || terms.append([], { labelSelector: { matchLabels: labels }, topologyKey })
  );
};

interface PodContainer extends EditableContainer {
  readonly edit: YamlEdit;
  /** The container's redis.conf files, a subset of `files`. */
  readonly confs: readonly YamlEdit[];
}

/**
 * Applies a fix to a workload's pods, and returns false if that is impossible. `all` holds the objects of all files;
 * see `editSentinel` for `primaries`.
 */
export const editPods = (
  own: ManifestEdit,
  fix: Fix,
  all: readonly ManifestEdit[],
  primaries: readonly string[],
): boolean => {
  const { manifest, edit } = own;
  const template = manifest.kind === 'Pod' ? edit : edit.at('spec', 'template');
  const pod = template.at('spec');
  const servers = pod.items(['containers']).flatMap((container) => serverIn(container, pod, all));
  const withRole = (role: Role): readonly PodContainer[] => servers.filter((server) => rolesOf(server).includes(role));
  const [data, sentinels] = [withRole('data'), withRole('sentinel')];
  const labels = labelsIn(template.value(['metadata', 'labels']));
  const inData = (key: string, path: readonly string[], value: unknown): boolean =>
    data
      .filter((container) => container.edit.has([key]))
      .every((container) => container.edit.set([key, ...path], value));
  const inConfs = ({ confs }: PodContainer): boolean =>
    confs.every((conf) => conf.rewrite([], editRedisConf(conf.scalar() ?? '', fix) ?? conf.scalar()));
  const words = directiveOfFix(fix);
  if (words !== null)
    return data.every(
      (container) => inConfs(container) && setServerOption(container, 'data', words, container.confs.length === 0),
    );
  switch (fix.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
      return sentinels.every((sentinel) => editSentinel(sentinel, fix, primaries));
    case 'password':
      return (
        data.every((container) =>
          container.confs.length > 0 ? inConfs(container) : setPasswordOptions(container, fix.password),
        ) && sentinels.every((sentinel) => editSentinel(sentinel, fix, primaries))
      );
    case 'exec':
      return data.every(setExec);
    case 'masterauth':
      return data.every(inConfs);
    case 'volume':
      return data.every(({ edit: container, image }) => {
        const usual = image === null || image.kind === 'official' ? '/data' : `/bitnami/${image.product}/data`;
        return claimVolume(own, { pod, container, path: fix.directory ?? usual }, all);
      });
    case 'recreate': {
      const strategy = edit.at('spec', 'strategy');
      // Setting `rollingUpdate` to null removes its settings, which Kubernetes rejects together with Recreate.
      return (
        data.length === 0 ||
        manifest.kind !== 'Deployment' ||
        (strategy.set(['type'], 'Recreate') && strategy.set(['rollingUpdate'], null))
      );
    }
    case 'apart':
      return servers.length === 0 || labels.size === 0 || addAntiAffinity(pod, Object.fromEntries(labels));
    case 'budget':
      return sentinels.length === 0 || labels.size === 0 || setBudget(own, labels, fix.away, all);
    case 'liveness':
      return inData(`${fix.probe ?? 'liveness'}Probe`, ['failureThreshold'], fix.failures);
    case 'memory':
      return inData('resources', ['limits', 'memory'], memoryQuantity(fix.bytes));
    case 'grace':
      return data.length === 0 || pod.set(['terminationGracePeriodSeconds'], fix.seconds);
    case 'minReady':
      return data.length === 0 || manifest.kind === 'Pod' || edit.set(['spec', 'minReadySeconds'], fix.seconds);
    default:
      return false;
  }
};

const serverIn = (edit: YamlEdit, pod: YamlEdit, all: readonly ManifestEdit[]): readonly PodContainer[] => {
  const tree = edit.value();
  if (tree?.kind !== 'map' || !runsRedis(tree)) return [];
  const image = edit.scalar(['image']) ?? '';
  const prepared = pod.items(['initContainers']);
  const files = mountedBy([edit, ...prepared], pod, all);
  const entryOf = (name: string): YamlEdit | undefined =>
    edit.items(['env']).findLast((item) => item.scalar(['name']) === name);
  return [
    {
      edit,
      name: edit.scalar(['name']) ?? '',
      image: knownImage(image) ?? { kind: 'official', product: image.includes('valkey') ? 'valkey' : 'redis', tag: '' },
      entrypoint: edit.at('command'),
      command: edit.at('args'),
      files: [
        ...files.map(({ text }) => text),
        ...prepared.flatMap((one) => [...one.items(['command']), ...one.items(['args'])]),
      ],
      confs: files
        .filter(
          ({ name, text }) =>
            name.endsWith('.conf') && !name.includes('sentinel') && !isSentinelConf(text.scalar() ?? ''),
        )
        .map(({ text }) => text),
      variable: (name) => entryOf(name)?.scalar(['value']) ?? null,
      setVariable: (name, value) => {
        const entry = entryOf(name);
        return entry === undefined
          ? edit.append(['env'], { name, value })
          : !entry.has(['valueFrom']) && entry.rewrite(['value'], value);
      },
    },
  ];
};

const mountedBy = (
  containers: readonly YamlEdit[],
  pod: YamlEdit,
  all: readonly ManifestEdit[],
): readonly EmbeddedFile[] => {
  const names = containers
    .flatMap((container) => container.items(['volumeMounts']))
    .map((mount) => mount.scalar(['name']));
  return pod
    .items(['volumes'])
    .filter((volume) => names.includes(volume.scalar(['name'])))
    .flatMap((volume) => [volume, ...volume.items(['projected', 'sources'])])
    .flatMap((source) => [
      ...renamed(source.at('configMap'), filesOf(all, 'ConfigMap', source.scalar(['configMap', 'name']))),
      ...renamed(
        source.at('secret'),
        filesOf(all, 'Secret', source.scalar(['secret', 'secretName']) ?? source.scalar(['secret', 'name'])),
      ),
    ]);
};

/** Applies a volume's `items`, which selects keys and gives each a file path. */
const renamed = (source: YamlEdit, files: readonly EmbeddedFile[]): readonly EmbeddedFile[] =>
  source.has(['items'])
    ? source
        .items(['items'])
        .flatMap((item) =>
          files
            .filter(({ name }) => name === item.scalar(['key']))
            .map(({ text }) => ({ name: item.scalar(['path']) ?? '', text })),
        )
    : files;

const setBudget = (
  { manifest: { name, namespace }, edit }: ManifestEdit,
  labels: ReadonlyMap<string, string>,
  away: number,
  all: readonly ManifestEdit[],
): boolean => {
  const budgets = all
    .filter(({ manifest }) => manifest.kind === 'PodDisruptionBudget')
    .map((one) => one.edit.at('spec'))
    .filter((spec) => isSelected(spec.value(['selector']), labels));
  if (budgets.length > 0)
    return budgets.every((spec) => spec.set(['maxUnavailable'], away) && spec.remove(['minAvailable']));
  return edit.addDocument({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, ...(namespace === '' ? {} : { namespace }) },
    spec: { maxUnavailable: away, selector: { matchLabels: Object.fromEntries(labels) } },
  });
};
