/**
 * Finds the values of a Redis chart in those of a release: alone, or as a subchart under any name. Which chart it is,
 * only its keys tell.
 *
 * Source: Helm's documentation of values files and subcharts; the `values.yaml` of each chart in `CHARTS` and `OTHERS`.
 */
import { said } from '../../../engine/core/said.ts';
import { type YamlEntry, type YamlMap, yamlError } from '../yamlTree.ts';
import type { ChartPlace } from './helmReader.ts';
import type { Values } from './valuesFiles.ts';

export type ChartKind =
  /** Bitnami's `redis` and `valkey`; `older`: `redis` before version 14, with other keys. */
  | 'redis'
  | 'older'
  /** Bitnami's `redis-cluster` and `valkey-cluster`. */
  | 'cluster'
  /** DandyDeveloper's `redis-ha`, which was `stable/redis-ha`. */
  | 'ha'
  /** `valkey` of the Valkey project. */
  | 'valkey';

export interface Chart {
  readonly place: ChartPlace;
  readonly kind: ChartKind;
  readonly product: 'redis' | 'valkey';
  /** The name of pods if the values have none. */
  readonly name: string;
  /** No key of the values is this chart's alone. */
  readonly isGuessed: boolean;
}

interface Marks {
  /** Paths that only this chart has. */
  readonly own: readonly string[];
  /** Paths that other charts have too: two of them are enough. */
  readonly shared?: readonly string[];
  /** With one of these paths it is another chart. */
  readonly not?: readonly string[];
}

/** In this order: what the first ones have, the last ones may have too. */
const CHARTS: readonly (readonly [ChartKind, Marks])[] = [
  [
    'ha',
    {
      own: ['redis.masterGroupName', 'redisPassword', 'ro_replicas', 'splitBrainDetection', 'sentinel.config'],
      shared: ['replicas', 'haproxy', 'persistentVolume', 'hardAntiAffinity', 'redis.config', 'sentinel.quorum'],
      not: ['replica', 'master'],
    },
  ],
  [
    'valkey',
    {
      own: [
        'valkeyConfig',
        'dataStorage',
        'valkeyLogLevel',
        'replica.enabled',
        'replica.replicas',
        'replica.minReplicasToWrite',
        'replica.disklessSync',
        'replica.replicationUser',
        'auth.aclUsers',
        'auth.aclConfig',
        'auth.usersExistingSecret',
      ],
      not: ['architecture', 'master', 'primary', 'sentinel', 'commonConfiguration'],
    },
  ],
  [
    'cluster',
    {
      own: [
        'cluster.nodes',
        'cluster.replicas',
        'cluster.init',
        'cluster.externalAccess',
        'cluster.update',
        'redis.useAOFPersistence',
        'redis.defaultConfigOverride',
        'valkey.useAOFPersistence',
        'valkey.defaultConfigOverride',
      ],
      not: ['architecture'],
    },
  ],
  [
    'older',
    {
      own: ['slave', 'cluster.slaveCount', 'cluster.enabled', 'redisPort'],
      shared: ['configmap', 'usePassword', 'master', 'sentinel'],
      not: ['replica', 'auth', 'architecture'],
    },
  ],
  [
    'redis',
    {
      own: ['commonConfiguration', 'replica.replicaCount', 'sentinel.masterSet', 'sentinel.primarySet'],
      shared: ['sentinel', 'replica', 'architecture', 'master', 'primary', 'auth'],
    },
  ],
];

/** Charts that are refused, with paths that only they have. */
const OTHERS: readonly (readonly [string, readonly string[]])[] = [
  ["groundhog2k's redis or valkey chart", ['haMode', 'redisConfig', 'sentinelConfig', 'useDeploymentWhenNonHA']],
  [
    "CloudPirates' redis or valkey chart",
    ['replicaCount', 'clusterReplicaCount', 'externalReplica', 'config.content', 'config.mountPath'],
  ],
  ["Enapter's keydb chart", ['activeReplicas', 'multiMaster']],
  [
    'an OT-CONTAINER-KIT redis-operator chart',
    ['redisStandalone', 'redisReplication', 'redisCluster', 'redisSentinel'],
  ],
];

/** Names in Bitnami's charts for Valkey, whole or in part, and the same for Redis. */
const VALKEY_NAMES: Readonly<Record<string, string>> = {
  master: 'primary',
  masterSet: 'primarySet',
  externalMaster: 'externalPrimary',
  masterService: 'primaryService',
  createMaster: 'createPrimary',
  redis: 'valkey',
  redisShutdownWaitFailover: 'valkeyShutdownWaitFailover',
  getMasterTimeout: 'getPrimaryTimeout',
};

/** Keys by which the top of a file is taken for values of the chart `redis`, if nothing in it is told for sure. */
const WEAK: readonly string[] = [
  'architecture',
  'auth',
  'master',
  'primary',
  'replica',
  'sentinel',
  'commonConfiguration',
];
/** A map with one of these says where an application finds a server, and makes none. */
const CONNECTION: readonly string[] = [
  'host',
  'hostname',
  'port',
  'url',
  'uri',
  'address',
  'addr',
  'endpoint',
  'connectionString',
  'dsn',
];
const CHART_NAME = /^(?:redis|valkey)(?:-(?:cluster|ha))?$/i;

/**
 * Null: there are no values of such a chart. Throws `ScenarioError` if there are those of several, or of one that is
 * not read here.
 */
export const findChart = (values: Values): Chart | null => {
  const { tree } = values;
  if (tree.entries.has('services')) return null;
  const below = chartsBelow(values);
  const sure = below.filter(({ isGuessed }) => !isGuessed);
  if (sure.length > 0) return onlyOne(values, below);
  const own = isOtherProduct(tree) ? null : (toldBy(tree) ?? (isHaAlone(tree) ? 'ha' : null));
  if (own === null && below.length > 0) return onlyOne(values, below);
  const told = own === null ? weakKind(tree) : { kind: own, isGuessed: false };
  refuseOthers(values, tree, '');
  return told === null ? null : chartIn(values, '', told);
};

const chartsBelow = (values: Values): readonly Chart[] =>
  [...values.tree.entries].flatMap(([name, entry]): readonly Chart[] => {
    const kind = kindBelow(name, entry);
    return kind === null ? [] : [chartIn(values, name, kind)];
  });

/** What a release says of the chart that it installs. */
export interface ReleasedChart {
  readonly name: string;
  /** Where it comes from, and its version; '' if that is not said. */
  readonly repository: string;
  readonly version: string;
}

/** Null: the release installs another chart, and none of these as a part of it. Throws `ScenarioError`. */
export const chartOfRelease = (values: Values, { name, repository, version }: ReleasedChart): Chart | null => {
  if (!CHART_NAME.test(name)) {
    const installed = chartsBelow(values).filter((chart) => !isOff(chart));
    return installed.length === 0 ? null : onlyOne(values, installed);
  }
  const isBitnami = /bitnami/i.test(repository);
  if (!isBitnami) refuseOthers(values, values.tree, '');
  const isOfProject = /valkey[.-]io\b/i.test(repository) || (!isBitnami && toldBy(values.tree) === 'valkey');
  const major = Number(/^[~^=v\s]*(\d+)/.exec(version)?.[1] ?? 0);
  const isOlder = major > 0 ? major < SINCE_ARCHITECTURE : toldBy(values.tree) === 'older';
  const kind = /-cluster$/i.test(name)
    ? 'cluster'
    : /-ha$/i.test(name)
      ? 'ha'
      : /^valkey$/i.test(name)
        ? isOfProject
          ? 'valkey'
          : 'redis'
        : isOlder
          ? 'older'
          : 'redis';
  return chartIn(values, '', { kind, isGuessed: false, product: /^valkey/i.test(name) ? 'valkey' : 'redis' });
};

/** The version of Bitnami's chart `redis` that renamed its keys. */
const SINCE_ARCHITECTURE = 14;

/** The chart's values; throws if there are none. */
export const chartOf = (values: Values): Chart => {
  const chart = findChart(values);
  if (chart !== null) return chart;
  throw yamlError(
    values.file,
    values.tree.line,
    'file',
    said`contains no values for a supported chart: Bitnami's redis and redis-cluster, redis-ha, or the Valkey charts`,
  );
};

interface Told {
  readonly kind: ChartKind;
  readonly isGuessed: boolean;
  /** If missing: told by the keys. */
  readonly product?: Chart['product'];
}

/** The chart whose values stand under `name`; null: they are a part of one, or another chart's. */
const kindBelow = (name: string, entry: YamlEntry): Told | null => {
  const { value } = entry;
  if (WEAK.includes(name) || ['global', 'image', 'metrics', 'cluster', 'haproxy'].includes(name)) return null;
  const isNull = value.kind === 'scalar' && value.value === null;
  if (value.kind !== 'map' && !(isNull && CHART_NAME.test(name))) return null;
  const map = mapOf(entry);
  const isNamed = /redis|valkey/i.test(`${name} ${repositoryOf(map)}`);
  const told = isNamed
    ? (toldBy(map) ?? (WEAK.some((mark) => map.entries.has(mark)) ? 'redis' : null))
    : // Under any other name it must have what other charts have not.
      ['replica', 'commonConfiguration'].some((mark) => map.entries.has(mark)) &&
        map.entries.get('sentinel')?.value.kind === 'map'
      ? 'redis'
      : null;
  if (told !== null) return { kind: told, isGuessed: false };
  if (!CHART_NAME.test(name) || CONNECTION.some((key) => map.entries.has(key))) return null;
  const isOlder = ['usePassword', 'password'].some((key) => map.entries.has(key));
  return {
    kind: /-cluster$/i.test(name)
      ? 'cluster'
      : /-ha$/i.test(name)
        ? 'ha'
        : isOlder && /^redis$/i.test(name)
          ? 'older'
          : 'redis',
    isGuessed: !name.includes('-'),
  };
};

/** Values of redis-ha that say nothing that is this chart's alone, and have nothing that it has not. */
const isHaAlone = (map: YamlMap): boolean =>
  ['haproxy', 'redis.config'].some((path) => hasAt(map, path)) &&
  [...map.entries.keys()].every((key) =>
    [
      'global',
      'image',
      'replicas',
      'redis',
      'sentinel',
      'haproxy',
      'exporter',
      'auth',
      'persistentVolume',
      'hardAntiAffinity',
    ].includes(key),
  );

const toldBy = (map: YamlMap): ChartKind | null => {
  const count = (paths: readonly string[] = []): number => paths.filter((path) => hasAt(map, path)).length;
  return (
    CHARTS.find(([, { own, shared, not }]) => count(not) === 0 && (count(own) > 0 || count(shared) > 1))?.[0] ?? null
  );
};

/** Of the top of a file. An empty one is that of a release with the chart's defaults. */
const weakKind = (map: YamlMap): Told | null => {
  if (isOtherProduct(map)) return null;
  const keys = [...map.entries.keys()].filter((key) => key !== 'global');
  if (keys.length === 0 || keys.some((key) => WEAK.includes(key)))
    return { kind: 'redis', isGuessed: keys.length === 0 };
  // Of Bitnami's charts only the one for clusters has this at the top.
  return keys.includes('persistence') &&
    keys.every((key) => ['persistence', 'image', 'fullnameOverride', 'nameOverride', 'password'].includes(key))
    ? { kind: 'cluster', isGuessed: true }
    : null;
};

const hasAt = (map: YamlMap, path: string): boolean => {
  const [name = '', ...rest] = path.split('.');
  const value = map.entries.get(name)?.value;
  return value !== undefined && (rest.length === 0 || (value.kind === 'map' && hasAt(value, rest.join('.'))));
};

const repositoryOf = (map: YamlMap): string => {
  const image = map.entries.get('image')?.value;
  const repository = image?.kind === 'map' ? image.entries.get('repository')?.value : undefined;
  return repository?.kind === 'scalar' && repository.value !== null ? String(repository.value) : '';
};

const isOtherProduct = (map: YamlMap): boolean => repositoryOf(map) !== '' && !/redis|valkey/i.test(repositoryOf(map));

const isOff = ({ place: { root } }: Chart): boolean =>
  ['enabled', 'install'].some((key) => {
    const flag = root.entries.get(key)?.value;
    return flag?.kind === 'scalar' && flag.value === false;
  });

/** One that is switched off is not installed beside another. */
const onlyOne = (values: Values, charts: readonly Chart[]): Chart => {
  const [first = charts[0], second] = charts.filter((chart) => !isOff(chart));
  if (first === undefined) throw new RangeError('no chart');
  if (first.isGuessed && isOff(first)) {
    throw yamlError(
      first.place.rootFile,
      first.place.root.line,
      first.place.rootPath,
      said`is disabled: this release does not install Redis, and these values do not describe the one it uses`,
    );
  }
  refuseOthers(values, first.place.root, first.place.rootPath);
  if (second === undefined) return first;
  const { root, rootFile, rootPath } = second.place;
  throw yamlError(
    rootFile,
    root.line,
    rootPath,
    said`is one of several deployments in this file (${first.place.rootPath} is another); pass one at a time: an extra file with '${rootPath}: {enabled: false}' excludes this one`,
  );
};

const refuseOthers = (values: Values, map: YamlMap, path: string): void => {
  for (const [chart, marks] of OTHERS) {
    const mark = marks.find((one) => hasAt(map, one));
    const entry = map.entries.get(mark?.split('.')[0] ?? '');
    if (mark === undefined || entry === undefined) continue;
    throw yamlError(
      values.fileOf(entry) ?? values.file,
      entry.line,
      path === '' ? mark : `${path}.${mark}`,
      said`belongs to ${chart}, which is not supported yet; the charts from Bitnami, redis-ha and the Valkey project are supported`,
    );
  }
};

const chartIn = (values: Values, rootPath: string, { kind, isGuessed, product: named }: Told): Chart => {
  const entry = values.tree.entries.get(rootPath);
  const root = rootPath === '' ? values.tree : mapOf(entry);
  const isValkey =
    named === undefined
      ? kind === 'valkey' ||
        /valkey/i.test(`${rootPath} ${repositoryOf(root)}`) ||
        root.entries.has('primary') ||
        root.entries.has('valkey')
      : named === 'valkey';
  const product = isValkey ? 'valkey' : 'redis';
  const spelled = (path: string): string =>
    isValkey && kind !== 'valkey'
      ? path
          .split('.')
          .map((part) => VALKEY_NAMES[part] ?? part)
          .join('.')
      : path;
  const isName = /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/.test(rootPath);
  return {
    place: {
      values,
      root,
      rootFile: entry === undefined ? values.file : (values.fileOf(entry) ?? values.file),
      rootPath,
      spelled,
    },
    kind,
    product,
    name: isName ? rootPath : kind === 'cluster' || kind === 'ha' ? `${product}-${kind}` : product,
    isGuessed,
  };
};

/** A key without a value has the chart's defaults. */
const mapOf = (entry: YamlEntry | undefined): YamlMap =>
  entry?.value.kind === 'map' ? entry.value : { kind: 'map', line: entry?.line ?? 1, entries: new Map() };
