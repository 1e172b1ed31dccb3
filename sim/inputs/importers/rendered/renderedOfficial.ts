/**
 * Imports the `helm template` output of the charts that run the official images: CloudPirates' and the Valkey
 * project's. As in `renderedChart.ts`, the values are reconstructed, here mostly from the charts' scripts.
 *
 * Source: CloudPirates-io/helm-charts, `redis` and `valkey`; valkey-io/valkey-helm, `valkey`: their templates, read for
 * their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import { chartOfRelease } from '../helm/helmChart.ts';
import { chartsNamed } from '../helm/knownCharts.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { type Manifest, locationIn } from '../kubernetes/manifests.ts';
import type { ConfigObjectValue, KubernetesObjects } from '../kubernetes/kubernetesObjects.ts';
import {
  blankMatchingLines,
  chartNamedBy,
  containersOf,
  hasContent,
  importRenderedChart,
  isStored,
  putBudget,
  putGrace,
  putProbesAndResources,
  putTag,
  textsOf,
} from './renderedChart.ts';
import { RenderedValues } from './renderedValues.ts';

interface Rendered {
  readonly objects: KubernetesObjects;
  readonly set: Manifest;
  readonly values: RenderedValues;
  readonly product: string;
  readonly version: string;
}

/**
 * Imports a rendered CloudPirates or Valkey chart. Returns null if no workload is from such a chart. Throws
 * `ScenarioError`.
 */
export const importRenderedOfficial = (objects: KubernetesObjects, versions: ImageVersions): Topology | null => {
  for (const set of objects.manifests) {
    const chart = ['StatefulSet', 'Deployment'].includes(set.kind) ? chartNamedBy(set) : null;
    const maker =
      chart !== null && /^(?:redis|valkey)$/.test(chart.name) ? publisherOf(objects, set, chart.name) : null;
    if (chart === null || maker === null) continue;
    const values = new RenderedValues(objects, set);
    const rendered = { objects, set, values, product: chart.name, version: chart.version };
    putCommon(rendered);
    (maker === 'valkey' ? readValkeyValues : readCloudPiratesValues)(rendered);
    const found = chartOfRelease(values.merged(), { ...chart, repository: '' }, `${maker}/${chart.name}`);
    if (found !== null) return importRenderedChart(objects, set, found, versions);
  }
  return null;
};

/** Identifies a chart's publisher by its start scripts, since many charts are called `redis` or `valkey`. */
const publisherOf = (objects: KubernetesObjects, set: Manifest, name: string): 'cloudpirates' | 'valkey' | null => {
  if (/CONFIG_FILE="[^]*-server "\$CONFIG_FILE"/.test(commandOf(containersOf(set)[0]))) return 'cloudpirates';
  return name === 'valkey' && objects.textsOf('ConfigMap', `${set.name}-init-scripts`) !== null ? 'valkey' : null;
};

const commandOf = (container: YamlValue | undefined): string => textsOf(itemsAt(container, 'command'));

const podOf = ({ tree }: Manifest): YamlValue | undefined => entryAt(tree, 'spec', 'template', 'spec')?.value;

const putCommon = ({ set, values }: Rendered): void => {
  values.put('fullnameOverride', set.name);
  putTag(values, set);
  putPod(values, set, '');
  putGrace(values, set, '');
};

/** Copies a workload's placement, probes and resources into the values under `section` ('' for the top level). */
const putPod = (values: RenderedValues, set: Manifest, section: string): void => {
  putProbesAndResources(values, containersOf(set)[0], section);
  for (const key of ['affinity', 'topologySpreadConstraints', 'nodeSelector']) {
    const value = entryAt(podOf(set), key)?.value;
    if (hasContent(value)) values.putValue(`${section}.${key}`, value);
  }
};

/**
 * Copies a workload's disruption budget into the values and sets `enabled`, without which these charts create no
 * budget.
 */
const putOwnBudget = ({ objects, values }: Rendered, set: Manifest, path: string): void => {
  const budget = objects.manifests.find(({ kind, name }) => kind === 'PodDisruptionBudget' && name === set.name);
  if (budget === undefined) return;
  values.put(`${path}.enabled`, true);
  putBudget(objects, values, set, path);
};

/** Stores the password under `key` of a Secret in the values, or the Secret's name if the password is not available. */
const putSecret = (
  { objects, values }: Rendered,
  name: string,
  key: string,
  password: string,
  secret: string,
): void => {
  const held = objects.textsOf('Secret', name)?.get(key);
  if (held === undefined) values.put(secret, name);
  else values.put(password, objects.valueOf('Secret', name, key, held), held.line);
};

/**
 * Returns the argument that follows the pattern `words` in a script, resolving a variable that the script sets to a
 * constant.
 */
const wordAfter = (script: string, words: string): string | undefined => {
  const word = new RegExp(`(?:^|["'])\\s*${words}[ \\t]+(\\S+)`, 'm').exec(script)?.[1]?.replace(/["']/g, '');
  const name = /^\$\{?(\w+)\}?$/.exec(word ?? '')?.[1];
  return name === undefined ? word : new RegExp(`^\\s*${name}=["']?([\\w.-]+)["']?$`, 'm').exec(script)?.[1];
};

const SENTINEL_LINES: Readonly<Record<string, string>> = {
  quorum: String.raw`sentinel monitor \S+ \S+ \S+`,
  downAfterMilliseconds: String.raw`sentinel down-after-milliseconds \S+`,
  failoverTimeout: String.raw`sentinel failover-timeout \S+`,
  parallelSyncs: String.raw`sentinel parallel-syncs \S+`,
};

/**
 * Reconstructs the sentinel values from a start script, and throws if one is missing. `nameKey` is the key of the
 * primary's name.
 */
const putSentinels = (
  { objects, set, values }: Rendered,
  container: YamlValue | undefined,
  script: string,
  nameKey: string,
): void => {
  values.put('sentinel.enabled', true);
  values.putValue('sentinel.port', entryAt(itemsAt(container, 'ports')[0], 'containerPort')?.value);
  for (const [key, words] of Object.entries({ [nameKey]: 'sentinel monitor', ...SENTINEL_LINES })) {
    const word = wordAfter(script, words);
    if (word === undefined)
      throw objects.reader.errorAt(
        locationIn(set, 'metadata', 'name'),
        said`these manifests do not show sentinel.${key}; pass the chart's values instead`,
      );
    values.put(`sentinel.${key}`, word, container?.line);
  }
};

/** For each boolean chart value, a pattern that appears in CloudPirates' rendered scripts only if the value is true. */
const FEATURE_PATTERNS: Readonly<Record<string, RegExp>> = {
  'auth.acl.enabled': /\baclfile /,
  'externalMaster.enabled': /"replicaof [^$\s]/,
  'cluster.externalAccess.enabled': /\bEXTERNAL_ADDR=/,
  'tls.enabled': /^\s*tls-port |--tls /m,
};
const GENERATED_LINES = /^\s*(?:port|tls-[\w-]+|daemonize|supervised|loglevel|logfile|dir|protected-mode)\s/;

const readCloudPiratesValues = (rendered: Rendered): void => {
  const { objects, set, values, product } = rendered;
  const [server] = containersOf(set);
  const sentinel = containersOf(set).find((container) => textAt(container, 'name') === 'sentinel');
  const init = itemsAt(podOf(set), 'initContainers').find(
    (container) => textAt(container, 'name') === `${product}-init`,
  );
  const script = commandOf(init);
  const conf = configurationOf(rendered);
  const isCluster = script.includes('cluster-enabled yes');
  const architecture = isCluster ? 'cluster' : /replicaof \$/.test(script) ? 'replication' : 'standalone';
  values.put('architecture', architecture);
  values.putValue('replicaCount', entryAt(set.tree, 'spec', 'replicas')?.value);
  values.put('persistence.enabled', isStored(set));
  values.put('useDeployment', set.kind === 'Deployment');
  values.putValue('updateStrategy', entryAt(set.tree, 'spec', 'updateStrategy')?.value);
  putOwnBudget(rendered, set, 'pdb');
  for (const [path, sign] of Object.entries(FEATURE_PATTERNS))
    if (sign.test(`${script}\n${conf.text}`)) values.put(path, true);
  if (/^\s*replicaof\s/m.test(conf.text)) values.put('externalReplica.enabled', true);
  const port = wordAfter(conf.text, 'port');
  if (port !== undefined && port !== '0') values.put(product === 'redis' ? 'service.port' : 'service.targetPort', port);
  const secret = entryAt(
    itemsAt(server, 'env').find((item) => textAt(item, 'name').endsWith('_PASSWORD')),
    'valueFrom',
    'secretKeyRef',
  )?.value;
  values.put('auth.enabled', secret !== undefined);
  if (secret !== undefined)
    putSecret(rendered, textAt(secret, 'name'), textAt(secret, 'key'), 'auth.password', 'auth.existingSecret');
  if (product === 'valkey') putValkeyLines(values, blankMatchingLines(conf, GENERATED_LINES));
  else {
    const lines = blankMatchingLines(conf, GENERATED_LINES);
    values.put('config.content', isStored(set) ? lines.text : lines.text.replace(/^save ""$/m, ''), lines.line);
    // Read `extraConfig` from the init script, except for a standalone server, whose ConfigMap already contains it.
    const extra = architecture === 'standalone' ? undefined : /<< 'EOF'\n([^]*?)^EOF$/m.exec(script)?.[1];
    if (extra !== undefined) values.put('extraConfig', extra, init?.line);
    values.putTexts('extraFlags', /"\$CONFIG_FILE"(.*)$/m.exec(commandOf(server))?.[1]?.match(/\S+/g) ?? []);
  }
  for (const hook of ['preStop', 'postStart']) {
    const command = textsOf(itemsAt(server, 'lifecycle', hook, 'exec', 'command'));
    if (command !== '' && !command.endsWith('/scripts/prestop.sh')) values.put(`customScripts.${hook}.enabled`, true);
  }
  if (isCluster) putCluster(rendered, script);
  if (sentinel === undefined) return;
  const start = commandOf(sentinel);
  putSentinels(rendered, sentinel, start, 'masterName');
  putProbesAndResources(values, sentinel, 'sentinel');
  if (!/sentinel monitor \S+ +\$/.test(start)) values.put('sentinel.monitorTarget', 'set', sentinel.line);
  values.put('auth.sentinel', /^\s*requirepass /m.test(start));
  values.put('sentinel.config.announceHostnames', /announce-ip \$\{HOSTNAME\}/.test(start));
  values.put('sentinel.preStop.enabled', entryAt(sentinel, 'lifecycle', 'preStop') !== null);
  const hook = objects.textsOf('ConfigMap', `${set.name}-prestop-script`)?.get('prestop.sh')?.text ?? '';
  values.put(`sentinel.${product}ShutdownWaitFailover`, !/WAIT_FOR_FAILOVER="?false/.test(hook));
  if (objects.manifests.some(({ kind, name }) => kind === 'Service' && name.startsWith(`${set.name}-master`)))
    values.put(`sentinel.${product === 'redis' ? 'masterService' : 'masterProxy'}.enabled`, true);
};

/** The text of the ConfigMap in the volume `config`. */
const configurationOf = ({ objects, set }: Rendered): ConfigObjectValue => {
  const volume = itemsAt(podOf(set), 'volumes').find((value) => textAt(value, 'name') === 'config');
  if (volume === undefined) return { text: '', line: set.tree.line };
  const name = textAt(volume, 'configMap', 'name');
  const texts = objects.textsOf('ConfigMap', name);
  if (texts === null) throw objects.missing(name, { line: volume.line, key: 'volumes.config', text: name });
  const key = textAt(itemsAt(volume, 'configMap', 'items')[0], 'key');
  return texts.get(key) ?? [...texts].find(([file]) => file.endsWith('.conf'))?.[1] ?? { text: '', line: volume.line };
};

/** The server's default save points, used if the file has no `save` line. */
const SAVE_POINTS = '3600 1 300 100 60 10000';

const putValkeyLines = (values: RenderedValues, { text, line }: ConfigObjectValue): void => {
  const lines = text
    .split('\n')
    .map((one) => one.trim())
    .filter((one) => one !== '' && !one.startsWith('#'));
  const save = lines.findIndex((candidate) => candidate.startsWith('save '));
  values.put('config.save', lines[save]?.slice('save '.length) ?? SAVE_POINTS, line);
  values.putTexts(
    'config.extraConfig',
    lines.filter((_, index) => index !== save),
    line,
  );
};

const putCluster = ({ objects, values }: Rendered, script: string): void => {
  const jobs = objects.manifests.filter(({ kind }) => kind === 'Job').flatMap(containersOf);
  const order = jobs.map((job) => `${commandOf(job)}\n${textsOf(itemsAt(job, 'args'))}`).join('\n');
  values.put('clusterReplicaCount', /--cluster-replicas (\d+)/.exec(order)?.[1] ?? 0);
  values.put('cluster.config.nodeTimeout', wordAfter(script, 'cluster-node-timeout') ?? null);
  values.put('cluster.config.requireFullCoverage', wordAfter(script, 'cluster-require-full-coverage') !== 'no');
  values.put('cluster.announceHostnames', script.includes('cluster-announce-hostname'));
};

const scriptsIn = (objects: KubernetesObjects, name: string): string =>
  [...(objects.textsOf('ConfigMap', name)?.values() ?? [])].map(({ text }) => text).join('\n');

const readValkeyValues = (rendered: Rendered): void => {
  const { objects, set, values, version } = rendered;
  const script = scriptsIn(objects, `${set.name}-init-scripts`);
  const isReplicated = set.kind === 'StatefulSet';
  const countsPrimary = chartsNamed('valkey/valkey', version)[0]?.kind === 'valkey1';
  const pods = Number(textAt(set.tree, 'spec', 'replicas') || 1);
  values.put('replica.enabled', isReplicated);
  values.put('replica.replicas', countsPrimary ? pods : pods - 1);
  values.putValue('deploymentStrategy', entryAt(set.tree, 'spec', 'strategy', 'type')?.value);
  if (isStored(set) || itemsAt(podOf(set), 'volumes').some((volume) => entryAt(volume, 'hostPath') !== null))
    values.put(isReplicated ? 'replica.persistence.size' : 'dataStorage.persistentVolumeClaimName', 'set');
  values.put('tls.enabled', /\btls-port /.test(script));
  values.put('replica.disklessSync', wordAfter(script, 'repl-diskless-sync') === 'yes');
  values.put('replica.minReplicasToWrite', wordAfter(script, 'min-replicas-to-write') ?? null);
  values.put('replica.minReplicasMaxLag', wordAfter(script, 'min-replicas-max-lag') ?? null);
  values.put(
    'replica.replicationUser',
    wordAfter(script, 'masteruser') ?? wordAfter(script, 'primaryuser') ?? 'default',
  );
  const service = objects.manifests.find(({ kind, name }) => kind === 'Service' && name === set.name);
  values.putValue('service.port', entryAt(itemsAt(service?.tree, 'spec', 'ports')[0], 'port')?.value);
  const conf = objects.textsOf('ConfigMap', `${set.name}-config`)?.get('valkey.conf');
  if (conf !== undefined) values.put('valkeyConfig', conf.text, conf.line);
  putOwnBudget(rendered, set, 'podDisruptionBudget');
  putUsers(rendered, script);
  const named = (end: string): Manifest | undefined =>
    objects.manifests.find((manifest) => manifest.name === `${set.name}-${end}` && containersOf(manifest).length > 0);
  if (named('haproxy') !== undefined) values.put('haproxy.enabled', true);
  const sentinels = named('sentinel');
  if (sentinels === undefined) return;
  const start = scriptsIn(objects, `${set.name}-sentinel-scripts`);
  putSentinels(rendered, containersOf(sentinels)[0], start, 'masterSet');
  putPod(values, sentinels, 'sentinel');
  putOwnBudget(rendered, sentinels, 'sentinel.podDisruptionBudget');
  putSecret(rendered, `${set.name}-auth`, 'sentinel-password', 'sentinel.password', 'sentinel.existingSecret');
  values.putValue('sentinel.replicas', entryAt(sentinels.tree, 'spec', 'replicas')?.value);
  values.put('sentinel.minReadySeconds', textAt(set.tree, 'spec', 'minReadySeconds') || 0);
  values.put('sentinel.persistence.enabled', isStored(sentinels));
  values.put('sentinel.monitorUser', wordAfter(start, String.raw`sentinel auth-user \S+`) ?? '');
  values.put('sentinel.preStopFailover', entryAt(containersOf(set)[0], 'lifecycle', 'preStop') !== null);
  objects.reader.warnAt(
    locationIn(sentinels, 'metadata', 'name'),
    said`sentinel.extraConfig and the waiting times of the scripts are not read from manifests; using the chart's defaults. Pass the values to include them`,
  );
};

const putUsers = (rendered: Rendered, script: string): void => {
  const { objects, set, values } = rendered;
  if (!/\baclfile /.test(script)) return;
  values.put('auth.enabled', true);
  for (const [, user = '', rules = ''] of script.matchAll(/"user ([\w-]+) on #\S+ (.*)" *>>/g)) {
    values.put(`auth.aclUsers.${user}.permissions`, rules);
    putSecret(
      rendered,
      `${set.name}-auth`,
      `${user}-password`,
      `auth.aclUsers.${user}.password`,
      'auth.usersExistingSecret',
    );
  }
  const config = objects.textsOf('Secret', `${set.name}-auth`)?.get('aclConfig');
  if (config !== undefined) values.put('auth.aclConfig', config.text, config.line);
};
