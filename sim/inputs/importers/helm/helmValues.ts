/**
 * Reads the values of the Bitnami chart `redis` that decide what runs, with the chart's defaults.
 *
 * Invariant: a value that would change what runs, and is not modelled, is an error or a warning.
 *
 * Source: bitnami/charts, bitnami/redis README, "Parameters", and `values.yaml`.
 */
import { said } from '../../../../engine/core/said.ts';
import { confLines, sectionOptions, readName, readPassword, readQuorum } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { routine } from '../warnings.ts';
import { type YamlValue, markRead } from '../yamlTree.ts';
import { omitted } from '../omitted.ts';

export interface HelmValues {
  /** The chart's full name; pods are called `<name>-node-0` and so on. */
  readonly name: string;
  readonly clusterDomain: string;
  readonly pods: number;
  readonly usesNames: boolean;
  /** The Redis password, or null if authentication is off. */
  readonly password: string | null;
  /** Whether the sentinels need the password too. */
  readonly sentinelsWantPassword: boolean;
  readonly port: number;
  readonly persistentData: boolean;
  /** Lines of the data nodes' configuration, in the order in which the server reads them. */
  readonly configuration: readonly (readonly string[])[];
  readonly primaryName: string;
  readonly sentinelPort: number;
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
  /** How long a starting pod waits for a reply from the sentinel Service (`sentinel.getMasterTimeout`). */
  readonly askMs: number;
  readonly sentinelConfiguration: readonly (readonly string[])[];
}

export const PORT_MAX = 65_535;
export const MS_MAX = 999_999_999;
const SECONDS_MAX = 3600;
/** The maximum number of pods. Each pod lists all its peers, so more would not fit in a saved run. */
export const PODS_MAX = 100;

/** The chart's default for `commonConfiguration`. */
export const COMMON_CONFIGURATION: string = 'appendonly yes\nsave ""';

/** All top-level keys in the values of Bitnami's `redis` chart. */
export const BITNAMI_KEYS: readonly string[] = `
  nameOverride fullnameOverride clusterDomain useHostnames architecture auth commonConfiguration existingConfigmap
  master replica sentinel tls global kubeVersion commonLabels commonAnnotations secretAnnotations extraDeploy
  diagnosticMode image serviceBindings networkPolicy podSecurityPolicy rbac serviceAccount pdb metrics volumePermissions
  sysctl kubectl useExternalDNS nameResolutionThreshold nameResolutionTimeout namespaceOverride revisionHistoryLimit
  configmapChecksumAnnotations secretChecksumAnnotations apiVersions podDisruptionBudget defaultInitContainers pdbs
  enabled`
  .trim()
  .split(/\s+/);

/** Matches keys that belong in a pod's section, but that users often put at the top level. */
const POD_SECTION_KEY =
  /^(?:\w+Probe|extra\w+|persistence|resources\w*|service|nodeSelector|tolerations|affinity|pod[A-Z]\w+|\w*ecurityContext|configuration|disableCommands|updateStrategy)$/;

export const readHelmValues = (reader: HelmReader, chart: { readonly name: string }): HelmValues => {
  checkSupported(reader);
  warnOfUnused(reader);
  warnOfUnmodelled(reader);
  const pods = reader.integer('replica.replicaCount', 3, 1, PODS_MAX);
  const quorum = readQuorum(reader, 'sentinel.masterSet', pods);
  const primaryName = reader.text('sentinel.masterSet', 'mymaster');
  const password = reader.boolean('auth.enabled', true)
    ? readPassword(reader, 'auth.password', 'auth.existingSecret')
    : null;
  return {
    name: readName(reader, chart.name),
    clusterDomain: reader.text('clusterDomain', 'cluster.local'),
    pods,
    usesNames: reader.boolean('useHostnames', true),
    password,
    sentinelsWantPassword: password !== null && reader.boolean('auth.sentinel', true),
    port: reader.integer('replica.containerPorts.redis', 6379, 1, PORT_MAX),
    persistentData: reader.boolean('replica.persistence.enabled', true),
    configuration: [
      ...confLines(reader, 'replica.configuration', ''),
      ...confLines(reader, 'commonConfiguration', COMMON_CONFIGURATION),
      ...sectionOptions(reader, 'replica'),
    ],
    primaryName,
    quorum,
    sentinelPort: reader.integer('sentinel.containerPorts.sentinel', 26_379, 1, PORT_MAX),
    downAfterMs: reader.integer('sentinel.downAfterMilliseconds', 60_000, 1, MS_MAX),
    failoverTimeoutMs: reader.integer('sentinel.failoverTimeout', 180_000, 1, MS_MAX),
    parallelSyncs: reader.integer('sentinel.parallelSyncs', 1, 1, MS_MAX),
    askMs: reader.integer('sentinel.getMasterTimeout', 90, 1, SECONDS_MAX) * 1000,
    sentinelConfiguration: confLines(reader, 'sentinel.configuration', '', 'sentinel'),
  };
};

/** Throws if the values are inconsistent, or select a kind of deployment that is not modelled. */
export const checkSupported = (reader: HelmReader): void => {
  const architecture = reader.text('architecture', 'replication');
  const hasSentinels = reader.boolean('sentinel.enabled', false);
  if (!['replication', 'standalone'].includes(architecture)) {
    throw reader.error('architecture', said`'${architecture}' is neither standalone nor replication`);
  }
  if (architecture === 'standalone' && hasSentinels) {
    throw reader.error('architecture', said`'${architecture}' has no sentinels, but sentinel.enabled is true`);
  }
  if (reader.text('existingConfigmap', '') !== '') {
    throw reader.error(
      'existingConfigmap',
      said`refers to a ConfigMap that the importer cannot read; use commonConfiguration instead`,
    );
  }
  for (const path of ['auth.acl.enabled', 'sentinel.externalMaster.enabled', 'replica.externalMaster.enabled']) {
    if (reader.boolean(path, false)) throw reader.error(path, said`is not supported yet`);
  }
  const parts = hasSentinels ? ['replica', 'sentinel'] : ['master', 'replica'];
  for (const path of parts.flatMap((part) => [`${part}.command`, `${part}.args`, `${part}.preExecCmds`])) {
    const entry = reader.find(path);
    if (entry !== null && !isDefaultStartCommand(entry.value))
      throw reader.error(path, said`changes what is started, which is not supported yet`);
  }
};

/**
 * Whether a command override starts the server as usual: it is empty, `redis-server`, or the image's run.sh (as in
 * older charts).
 */
export const isDefaultStartCommand = (value: YamlValue): boolean => {
  const words = value.kind === 'list' ? value.items : [value];
  return words.every(
    (word) =>
      word.kind === 'scalar' &&
      (word.value === '' || /^(?:(?:\/opt\/bitnami\/scripts\/\S*)?\/run\.sh|redis-server)$/.test(String(word.value))),
  );
};

/** Warns about values that the real chart ignores too. */
export const warnOfUnused = (reader: HelmReader): void => {
  const hasSentinels = reader.boolean('sentinel.enabled', false);
  const isAlone = reader.text('architecture', 'replication') === 'standalone';
  for (const path of ['auth', 'master', 'replica', 'sentinel'])
    if ((reader.find(path)?.value.kind ?? 'map') !== 'map') throw reader.error(path, said`must be a map`);
  const foreign = reader.keysBesides(BITNAMI_KEYS);
  const unused = hasSentinels ? 'master' : isAlone ? 'replica' : null;
  if (unused !== null && reader.find(unused) !== null)
    reader.warn(
      unused,
      routine(
        hasSentinels
          ? said`is not used: with sentinels, all pods use replica`
          : said`is not used in the architecture standalone`,
      ),
    );
  for (const path of [...foreign, ...(unused === null ? [] : [unused]), ...(hasSentinels ? [] : ['sentinel'])])
    markRead(reader.find(path)?.value);
  const misplaced = foreign.filter((key) => POD_SECTION_KEY.test(key));
  const others = foreign.filter((key) => !misplaced.includes(key));
  const section = reader.key(hasSentinels ? 'replica' : 'master');
  for (const first of misplaced.slice(0, 1))
    reader.warn(
      first,
      said`the chart ignores ${misplaced.join(', ')} at the top, and reads such keys only under ${section}`,
    );
  for (const first of others.slice(0, 1)) reader.warn(first, said`ignored: ${others.join(', ')}`);
  if (!reader.boolean('enabled', true))
    reader.warn('enabled', said`is false, so Helm would not install it; assuming true`);
  if (reader.boolean('replica.autoscaling.enabled', false)) {
    reader.warn(
      'replica.autoscaling.enabled',
      omitted('setting', said`is not modelled: the number of pods is fixed at replicaCount`),
    );
  }
};

const warnOfUnmodelled = (reader: HelmReader): void => {
  for (const path of ['sentinel.service.createMaster', 'sentinel.masterService.enabled']) {
    if (reader.boolean(path, false))
      reader.warn(
        path,
        omitted(
          'proxy',
          said`is not modelled: simulated clients query the sentinels instead of using the primary pod's label`,
        ),
      );
  }
  if (reader.boolean('sentinel.persistence.enabled', false)) {
    reader.warn(
      'sentinel.persistence.enabled',
      omitted('setting', said`is not modelled: a sentinel loses its saved state on every start`),
    );
  }
  if (reader.boolean('sentinel.automateClusterRecovery', false)) {
    reader.warn(
      'sentinel.automateClusterRecovery',
      omitted('setting', said`is not modelled: a starting node does not force a failover`),
    );
  }
  if (reader.text('replica.podManagementPolicy', 'OrderedReady') === 'Parallel') {
    reader.warn(
      'replica.podManagementPolicy',
      said`is not modelled: the first rollout is assumed to start the pods in order`,
    );
  }
  const ownPersistence = reader.boolean('master.persistence.enabled', true);
  if (
    reader.find('master.persistence.enabled') !== null &&
    ownPersistence !== reader.boolean('replica.persistence.enabled', true)
  ) {
    reader.warn('master.persistence.enabled', said`is not used: with sentinels, all pods use replica.persistence`);
  }
  if (reader.text('master.configuration', '') !== '') {
    reader.warn('master.configuration', said`is not used: with sentinels, all pods use replica.configuration`);
  }
};
