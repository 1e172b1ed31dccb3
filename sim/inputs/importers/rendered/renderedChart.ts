/**
 * Imports the `helm template` output of a known chart. Its labels identify the chart, and the values are reconstructed
 * from the manifests. This avoids interpreting the chart's long start scripts, which the values importer already
 * models.
 *
 * Source: bitnami/charts, `redis`, `valkey` and `redis-cluster`; DandyDeveloper/charts, `redis-ha`: their templates,
 * read for their behaviour.
 */
import { importChart } from '../helm/helm.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { type ReleasedChart, chartOfRelease, type Chart } from '../helm/helmChart.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import { serversIn } from '../kubernetes/podServers.ts';
import { warnOfUnreadObjects } from '../kubernetes/unreadObjects.ts';
import { withWarnings } from '../warnings.ts';
import { type YamlValue, entryAt, itemsAt, textAt, peek } from '../yamlTree.ts';
import type { Manifest } from '../kubernetes/manifests.ts';
import type { ConfigObjectValue, KubernetesObjects } from '../kubernetes/kubernetesObjects.ts';
import { RenderedValues } from './renderedValues.ts';
import { WORKLOAD_KINDS, type Workload, isSelected, labelsIn, workloadOf } from '../kubernetes/workloads.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { sharedFiles } from '../images/dataDirectory.ts';
import { sharedSourceOf } from '../kubernetes/podMounts.ts';
import { fieldsOf } from '../kubernetes/podPlacement.ts';
import { readOrder, withOrder } from '../podUpdate.ts';
import { putHaHooks, putHaProxy } from './renderedHa.ts';

const IMAGES = /(?:^|\/)bitnami\w*\//;

/**
 * Imports a rendered Bitnami or redis-ha chart. Returns null if no workload is from such a chart. Throws
 * `ScenarioError`.
 */
export const importRendered = (objects: KubernetesObjects, versions: ImageVersions): Topology | null => {
  for (const set of objects.manifests) {
    const chart = ['StatefulSet', 'Deployment'].includes(set.kind) ? chartNamedBy(set) : null;
    const read = chart === null ? null : readerOf(chart.name, set);
    if (chart === null || read === null) continue;
    const values = new RenderedValues(objects, set);
    putTag(values, set);
    read(objects, set, values);
    const found = chartOfRelease(values.merged(), chart);
    if (found !== null) return importRenderedChart(objects, set, found, versions);
  }
  return null;
};

/** Imports a chart from its reconstructed values, and checks its manifests. `set` is one of the chart's workloads. */
export const importRenderedChart = (
  objects: KubernetesObjects,
  set: Manifest,
  chart: Chart,
  versions: ImageVersions,
): Topology => {
  const topology = importChart(chart, objects.reader.warnings, versions);
  const sets = objects.manifests.filter(
    (manifest) =>
      WORKLOAD_KINDS.includes(manifest.kind) &&
      chartNamedBy(manifest)?.name === chartNamedBy(set)?.name &&
      serversIn(entryAt(manifest.tree, 'spec', 'template', 'spec')?.value).length > 0,
  );
  warnOfUnreadObjects(objects, sets, 'rendered', topology.machines.length > 1, () => topology.processes);
  const workloads = sets.flatMap((manifest) => workloadOf(objects, manifest) ?? []);
  warnOfSharedClaims(objects, workloads);
  const isOrdered = workloads.some(
    ({ manifest, replicas }) => readOrder(fieldsOf(objects.reader, manifest), manifest.kind, replicas).isOrdered,
  );
  const machines = withOrder(topology.machines, isOrdered);
  return withWarnings({ ...topology, machines }, objects.reader.warnings);
};

/** Warns if several pods share a data volume. Every known chart mounts its data at a path that ends in `/data`. */
const warnOfSharedClaims = ({ reader }: KubernetesObjects, workloads: readonly Workload[]): void => {
  const claims = workloads.flatMap((workload) => {
    const mount = serversIn(workload.pod)
      .flatMap((server) => itemsAt(server, 'volumeMounts'))
      .find((value) => textAt(value, 'mountPath').endsWith('/data'));
    const source = mount === undefined ? null : sharedSourceOf(workload, mount);
    return mount === undefined || source === null ? [] : [{ source, line: mount.line, pods: workload.replicas }];
  });
  for (const same of groupBy(claims, ({ source }) => source)) {
    const count = same.reduce((sum, { pods }) => sum + pods, 0);
    if (count > 1) reader.warn(same[0].line, 'containers.volumeMounts', sharedFiles(count));
  }
};

/** Reads the chart's name and version from a label such as `redis-20.1.0`. Returns null if there is no such label. */
export const chartNamedBy = ({ tree }: Manifest): ReleasedChart | null => {
  const label = textAt(tree, 'metadata', 'labels', 'helm.sh/chart') || textAt(tree, 'metadata', 'labels', 'chart');
  const [, name, version = ''] = /^([a-z-]+?)-(\d[\w.+-]*)$/.exec(label) ?? [];
  return name === undefined ? null : { name, version, repository: 'bitnami' };
};

type Reader = (objects: KubernetesObjects, set: Manifest, values: RenderedValues) => void;

const readerOf = (name: string, set: Manifest): Reader | null => {
  const isBitnami = containersOf(set).some((container) => IMAGES.test(textAt(container, 'image')));
  // Start from redis-ha's StatefulSet only. `readRedisHaValues` also reads the chart's HAProxy Deployment.
  if (name === 'redis-ha') return set.kind === 'StatefulSet' ? readRedisHaValues : null;
  if (!isBitnami) return null;
  return /^(?:redis|valkey)$/.test(name)
    ? readBitnamiValues
    : /^(?:redis|valkey)-cluster$/.test(name)
      ? readClusterValues
      : null;
};

export const containersOf = ({ tree }: Manifest): readonly YamlValue[] =>
  itemsAt(tree, 'spec', 'template', 'spec', 'containers');

export const putTag = (values: RenderedValues, set: Manifest): void =>
  values.put('image.tag', /:([^:/@]+)(?:@.*)?$/.exec(textAt(containersOf(set)[0], 'image'))?.[1] ?? '');

const variableOf = (container: YamlValue | undefined, name: RegExp): string =>
  textAt(
    itemsAt(container, 'env').find((item) => name.test(textAt(item, 'name'))),
    'value',
  );

/** Whether a workload has a persistent volume claim for its data. */
export const isStored = ({ tree }: Manifest): boolean =>
  itemsAt(tree, 'spec', 'volumeClaimTemplates').length > 0 ||
  itemsAt(tree, 'spec', 'template', 'spec', 'volumes').some(
    (volume) => entryAt(volume, 'persistentVolumeClaim') !== null,
  );

/** Copies a workload's affinity, spread constraints and node selector into the values under `section`. */
const putPlacement = (values: RenderedValues, { tree }: Manifest, section: string): void => {
  const rules = ['affinity', 'topologySpreadConstraints']
    .map((name) => ({ name, value: entryAt(tree, 'spec', 'template', 'spec', name)?.value }))
    .filter(({ value }) => hasContent(value));
  for (const { name, value } of rules) values.putValue(`${section}.${name}`, value);
  if (rules.length === 0) values.put(`${section}.podAntiAffinityPreset`, '');
  values.putValue(`${section}.nodeSelector`, entryAt(tree, 'spec', 'template', 'spec', 'nodeSelector')?.value);
};

/** Whether a YAML value is non-empty. Rendered charts also contain keys without a value. */
export const hasContent = (value: YamlValue | undefined): boolean => {
  if (value?.kind === 'map') return [...value.entries.values()].some((entry) => hasContent(entry.value));
  return value?.kind === 'list' ? value.items.length > 0 : value !== undefined && (peek(value) ?? '') !== '';
};

/** Copies a workload's disruption budget into the values at `path`. */
export const putBudget = (
  { manifests }: KubernetesObjects,
  values: RenderedValues,
  { tree }: Manifest,
  path: string,
): void => {
  const labels = labelsIn(entryAt(tree, 'spec', 'template', 'metadata', 'labels')?.value);
  const budget = manifests.find(
    (manifest) =>
      manifest.kind === 'PodDisruptionBudget' && isSelected(entryAt(manifest.tree, 'spec', 'selector')?.value, labels),
  );
  if (budget === undefined) values.put(`${path}.create`, false);
  for (const key of ['maxUnavailable', 'minAvailable'])
    values.putValue(`${path}.${key}`, entryAt(budget?.tree, 'spec', key)?.value);
};

/** The fields of a probe, with their Kubernetes defaults. */
const PROBE_KEYS = Object.entries({
  initialDelaySeconds: 0,
  periodSeconds: 10,
  failureThreshold: 3,
  successThreshold: 1,
});

/** Copies a container's probes and resources into the values under `section`. */
export const putProbesAndResources = (
  values: RenderedValues,
  container: YamlValue | undefined,
  section: string,
): void => {
  if (section !== '') values.put(`${section}.resourcesPreset`, 'none');
  values.putValue(`${section}.resources`, entryAt(container, 'resources')?.value);
  for (const kind of ['startupProbe', 'livenessProbe', 'readinessProbe']) {
    const probe = entryAt(container, kind);
    const path = `${section}.${kind}`;
    values.put(`${path}.enabled`, probe !== null);
    if (probe === null) continue;
    for (const [key, otherwise] of PROBE_KEYS)
      values.put(`${path}.${key}`, Number(textAt(probe.value, key) || otherwise), probe.line);
    // Recover the timeout that the Helm values had. Some charts pass it as an argument to the probe's script, and set
    // the probe's `timeoutSeconds` to one second more.
    const timeout = Number(textAt(probe.value, 'timeoutSeconds') || 1);
    const ofCommand = Number(/\.sh (\d+)$/.exec(textsOf(itemsAt(probe.value, 'exec', 'command')))?.[1] ?? timeout);
    values.put(
      `${path}.timeoutSeconds`,
      kind !== 'startupProbe' && ofCommand === timeout - 1 ? ofCommand : timeout,
      probe.line,
    );
  }
};

export const putGrace = (values: RenderedValues, { tree }: Manifest, section: string): void =>
  values.putValue(
    `${section}.terminationGracePeriodSeconds`,
    entryAt(tree, 'spec', 'template', 'spec', 'terminationGracePeriodSeconds')?.value,
  );

const putUpdate = (values: RenderedValues, { kind, tree }: Manifest, section: string): void => {
  const isDeployment = kind === 'Deployment';
  if (isDeployment) values.put(`${section}.kind`, kind);
  values.putValue(
    `${section}.updateStrategy`,
    entryAt(tree, 'spec', isDeployment ? 'strategy' : 'updateStrategy')?.value,
  );
  values.putValue(`${section}.minReadySeconds`, entryAt(tree, 'spec', 'minReadySeconds')?.value);
};

export const textsOf = (items: readonly YamlValue[]): string =>
  items.map((item) => (item.kind === 'scalar' ? String(item.value) : '')).join('\n');

/** Stores the password from the Secret `name` in the values, or the Secret's name if the password is not available. */
const putPassword = (
  objects: KubernetesObjects,
  values: RenderedValues,
  name: string,
  password: string,
  secret: string,
): void => {
  const holder = objects.textsOf('Secret', name);
  const found = [...(holder ?? [])].find(([key]) => /(?:^|-)(?:password|auth)$/.test(key));
  if (found === undefined) values.put(secret, name);
  else values.put(password, objects.valueOf('Secret', name, ...found), found[1].line);
};

/** Blanks the lines that match `own`, which the chart generates itself. The other lines keep their line numbers. */
export const blankMatchingLines = ({ text, line }: ConfigObjectValue, own: RegExp): ConfigObjectValue => ({
  line,
  text: text
    .split('\n')
    .map((one) => (own.test(one) ? '' : one))
    .join('\n'),
});
const GENERATED_LINES =
  /^\s*(?:dir\s|port\s|rename-command\s+FLUSH(?:DB|ALL)\s+""|requirepass\s|masterauth\s|sentinel\s+(?:monitor|down-after-milliseconds|failover-timeout|parallel-syncs|client-reconfig-script|auth-pass)\s)/;

const putLines = (values: RenderedValues, path: string, held: ConfigObjectValue | undefined): void => {
  const own = held === undefined ? null : blankMatchingLines(held, GENERATED_LINES);
  if (own !== null) values.put(path, /^\s*[^#\s]/m.test(own.text) ? own.text : '', own.line);
};

const readBitnamiValues: Reader = (objects, set, values) => {
  const [, name = set.name, role] = /^(.*)-(node|master|primary|replicas)$/.exec(set.name) ?? [];
  const beside = (ends: readonly string[]): Manifest | undefined =>
    objects.manifests.find(
      (manifest) => ends.some((end) => manifest.name === `${name}-${end}`) && containersOf(manifest).length > 0,
    );
  const files = objects.textsOf('ConfigMap', `${name}-configuration`);
  const [server, sentinel] = containersOf(set);
  const hasSentinels = role === 'node';
  values.put('fullnameOverride', name);
  const replicas = hasSentinels ? set : beside(['replicas']);
  const primary = hasSentinels ? undefined : (beside(['master', 'primary']) ?? set);
  values.put('architecture', replicas === undefined ? 'standalone' : 'replication');
  for (const [section, pods] of [
    ['master', primary],
    ['replica', replicas],
  ] as const) {
    if (pods === undefined) continue;
    const count = entryAt(pods.tree, 'spec', 'replicas');
    if (section === 'replica' && count !== null) values.putValue('replica.replicaCount', count.value);
    values.put(`${section}.persistence.enabled`, isStored(pods));
    values.put(
      `${section}.containerPorts.redis`,
      Number(textAt(itemsAt(containersOf(pods)[0], 'ports')[0], 'containerPort') || 6379),
    );
    putPlacement(values, pods, section);
    putBudget(objects, values, pods, `${section}.pdb`);
    putProbesAndResources(values, containersOf(pods)[0], section);
    putGrace(values, pods, hasSentinels ? 'sentinel' : section);
    putUpdate(values, pods, section);
  }
  putLines(values, 'commonConfiguration', files?.get('redis.conf') ?? files?.get('valkey.conf'));
  putLines(
    values,
    'master.configuration',
    hasSentinels ? undefined : (files?.get('master.conf') ?? files?.get('primary.conf')),
  );
  putLines(values, 'replica.configuration', files?.get('replica.conf'));
  values.put('tls.enabled', variableOf(server, /^(?:REDIS|VALKEY)_TLS_ENABLED$/) === 'yes');
  const isOpen = variableOf(server, /^ALLOW_EMPTY_PASSWORD$/) === 'yes';
  values.put('auth.enabled', !isOpen);
  if (!isOpen) putPassword(objects, values, name, 'auth.password', 'auth.existingSecret');
  if (!hasSentinels) return;
  values.put('sentinel.enabled', true);
  putProbesAndResources(values, sentinel, 'sentinel');
  if (!isOpen) values.put('auth.sentinel', variableOf(sentinel, /^ALLOW_EMPTY_PASSWORD$/) !== 'yes');
  putSentinels(values, files?.get('sentinel.conf'), {
    name: 'sentinel.masterSet',
    quorum: 'sentinel.quorum',
    port: 'sentinel.containerPorts.sentinel',
    options: {
      'down-after-milliseconds': 'sentinel.downAfterMilliseconds',
      'failover-timeout': 'sentinel.failoverTimeout',
      'parallel-syncs': 'sentinel.parallelSyncs',
    },
  });
  putLines(values, 'sentinel.configuration', files?.get('sentinel.conf'));
};

interface SentinelPaths {
  readonly name: string;
  readonly quorum: string;
  readonly port: string;
  readonly options: Readonly<Record<string, string>>;
}

const putSentinels = (values: RenderedValues, held: ConfigObjectValue | undefined, paths: SentinelPaths): void => {
  for (const [index, text] of (held?.text ?? '').split('\n').entries()) {
    const [first, option = '', name = '', value = '', , quorum = ''] = text.trim().split(/\s+/);
    const line = (held?.line ?? 0) + index + 1;
    if (first === 'port') values.put(paths.port, Number(option), line);
    if (first !== 'sentinel') continue;
    if (option === 'monitor') values.put(paths.quorum, Number(quorum), line);
    if (Object.hasOwn(paths.options, option)) {
      values.put(paths.name, name, line);
      values.put(paths.options[option] ?? '', Number(value), line);
    }
  }
};

/** The last line of the chart's default redis.conf. The user's configuration follows it. */
const LAST_DEFAULT_LINE = 'jemalloc-bg-thread yes';

const readClusterValues: Reader = (objects, set, values) => {
  const { name, tree } = set;
  const [server] = containersOf(set);
  const script = textsOf(itemsAt(server, 'args'));
  values.put('fullnameOverride', name);
  values.putValue('cluster.nodes', entryAt(tree, 'spec', 'replicas')?.value);
  values.put('cluster.replicas', Number(/_CLUSTER_REPLICAS="?(\d+)/.exec(script)?.[1] ?? 1));
  values.put('persistence.enabled', isStored(set));
  values.put('redis.useAOFPersistence', variableOf(server, /_AOF_ENABLED$/) || 'yes');
  values.put('redis.containerPorts.redis', Number(variableOf(server, /_PORT_NUMBER$/) || 6379));
  values.put('tls.enabled', variableOf(server, /_TLS_ENABLED$/) === 'yes');
  putPlacement(values, set, 'redis');
  putBudget(objects, values, set, 'pdb');
  putProbesAndResources(values, server, 'redis');
  putGrace(values, set, 'redis');
  putUpdate(values, set, 'redis');
  const isOpen = variableOf(server, /^ALLOW_EMPTY_PASSWORD$/) === 'yes';
  values.put('usePassword', !isOpen);
  if (!isOpen) putPassword(objects, values, name, 'password', 'existingSecret');
  const files = objects.textsOf('ConfigMap', `${name}-default`);
  const held = files?.get('redis-default.conf') ?? files?.get('valkey-default.conf');
  const end = held?.text.indexOf(LAST_DEFAULT_LINE) ?? -1;
  if (held === undefined) return;
  const from = end < 0 ? 0 : end + LAST_DEFAULT_LINE.length;
  putLines(values, 'redis.configmap', {
    line: held.line,
    text: held.text.slice(0, from).replace(/[^\n]+/g, '') + held.text.slice(from),
  });
};

const readRedisHaValues: Reader = (objects, set, values) => {
  const name = set.name.replace(/-server$/, '');
  const files = objects.textsOf('ConfigMap', `${name}-configmap`);
  const variable = (key: string): string =>
    new RegExp(`^\\s*${key}="?([^"\\n]*)"?$`, 'm').exec(files?.get('init.sh')?.text ?? '')?.[1] ?? '';
  const conf = files?.get('redis.conf');
  values.put('fullnameOverride', name);
  values.putValue('replicas', entryAt(set.tree, 'spec', 'replicas')?.value);
  values.put('persistentVolume.enabled', isStored(set));
  values.put('redis.port', Number(variable('REDIS_PORT') || 6379));
  values.put('redis.masterGroupName', variable('MASTER_GROUP') || 'mymaster');
  const lines =
    conf === undefined
      ? []
      : blankMatchingLines(conf, GENERATED_LINES)
          .text.split('\n')
          .flatMap((text, index) => {
            const [, option, value = ''] = /^\s*([\w-]+)\s+(.*?)\s*$/.exec(text) ?? [];
            return option === undefined
              ? []
              : [{ option, value: { kind: 'scalar', line: conf.line + index + 1, value } as const }];
          });
  for (const option of new Set(lines.map((line) => line.option))) {
    const items = lines.filter((line) => line.option === option).map(({ value }) => value);
    values.putValue(
      `redis.config.${option}`,
      items.length === 1 ? items[0] : { kind: 'list', line: items[0]?.line ?? 1, items },
    );
  }
  putSentinels(values, files?.get('sentinel.conf'), {
    name: 'redis.masterGroupName',
    quorum: 'sentinel.quorum',
    port: 'sentinel.port',
    options: {
      'down-after-milliseconds': 'sentinel.config.down-after-milliseconds',
      'failover-timeout': 'sentinel.config.failover-timeout',
      'parallel-syncs': 'sentinel.config.parallel-syncs',
    },
  });
  values.put('sentinel.quorum', Number(variable('QUORUM') || 2));
  values.put('sentinel.resolveHostnames', variable('RESOLVE_HOSTNAMES') === 'true');
  values.put('sentinel.announceHostnames', variable('ANNOUNCE_HOSTNAMES') === 'true');
  const [server, sentinel] = containersOf(set);
  putProbesAndResources(values, server, 'redis');
  putProbesAndResources(values, sentinel, 'sentinel');
  putGrace(values, set, 'redis');
  putUpdate(values, set, 'redis');
  putBudget(objects, values, set, 'podDisruptionBudget');
  values.putValue('nodeSelector', entryAt(set.tree, 'spec', 'template', 'spec', 'nodeSelector')?.value);
  // The redis-ha chart takes its affinity rules as a string.
  const zone = itemsAt(
    set.tree,
    'spec',
    'template',
    'spec',
    'affinity',
    'podAntiAffinity',
    'preferredDuringSchedulingIgnoredDuringExecution',
  ).find((term) => textAt(term, 'podAffinityTerm', 'topologyKey').endsWith('zone'));
  if (zone !== undefined) values.put('affinity', 'topologyKey: zone', zone.line);
  const isClosed = /^\s*requirepass\s/m.test(conf?.text ?? '');
  values.put('auth', isClosed);
  if (isClosed) putPassword(objects, values, name, 'redisPassword', 'existingSecret');
  if (/^\s*requirepass\s/m.test(files?.get('sentinel.conf')?.text ?? '')) {
    values.put('sentinel.auth', true);
    putPassword(objects, values, `${name}-sentinel`, 'sentinel.password', 'sentinel.existingSecret');
  }
  putHaHooks(values, containersOf(set), files?.get('fix-split-brain.sh'));
  putHaProxy(objects, values, name, files?.get('haproxy.cfg'));
};
