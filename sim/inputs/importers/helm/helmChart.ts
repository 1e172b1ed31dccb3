/**
 * Finds the values of a Redis chart in a release's values, at the top level or as a subchart under any name. The chart
 * is identified by `--chart`, else by the chart that the release names, else by the keys in the values.
 *
 * Source: Helm's documentation of values files and subcharts.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { unknownName } from '../../../base/text/nearest.ts';
import { definesContainers, isTopLevelKey } from '../unread/composeKeys.ts';
import { type YamlEntry, type YamlMap, yamlError, peek } from '../yamlTree.ts';
import { CLOUDPIRATES_VALKEY_PATHS, chartByKeys, hasAt, refuseOtherChart, refuseUnknownKeys } from './chartKeys.ts';
import type { ChartLocation } from './helmReader.ts';
import { CHART_NAMES, type ChartKind, type KnownChart, chartsNamed, isPinned } from './knownCharts.ts';
import type { Values } from './valuesFiles.ts';
import { HELM_TEMPLATE_HINT } from './renderCommand.ts';

export interface Chart {
  readonly place: ChartLocation;
  readonly kind: ChartKind;
  readonly product: 'redis' | 'valkey';
  /** The base name of the pods, unless the values override it. */
  readonly name: string;
  /** Whether the chart is only a guess, because no key in the values points to any chart. */
  readonly isGuessed: boolean;
  /** Whether the chart is assumed: the input does not name it, and the values have no key that only this chart has. */
  readonly isAssumed: boolean;
  /** The version or range that is installed; '' if it is unknown. */
  readonly version: string;
}

/** Maps value paths of earlier versions of the Valkey project's chart to the paths in version 1.0. */
const VALKEY_1_PATHS: Readonly<Record<string, string>> = {
  valkeyConfig: 'extraConfig',
  env: 'extraEnv',
  dataStorage: 'persistence',
  'dataStorage.enabled': 'persistence.enabled',
  'dataStorage.requestedSize': 'persistence.size',
  'dataStorage.persistentVolumeClaimName': 'persistence.existingClaim',
  'dataStorage.hostPath': 'persistence.hostPath',
  'replica.persistence.size': 'persistence.size',
};

/** Maps path segments of Bitnami's Redis charts to the corresponding segments of its Valkey charts. */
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

const BITNAMI_VALKEY_PATHS: readonly string[] = [
  'sentinel.primarySet',
  'sentinel.primaryService',
  'sentinel.externalPrimary',
  'sentinel.getPrimaryTimeout',
  'sentinel.service.createPrimary',
  'sentinel.valkeyShutdownWaitFailover',
  'replica.externalPrimary',
  'replica.containerPorts.valkey',
];

/** Top-level keys that suggest Bitnami's `redis` chart when no key identifies a chart with certainty. */
const INCONCLUSIVE_KEYS: readonly string[] = [
  'architecture',
  'auth',
  'master',
  'primary',
  'replica',
  'sentinel',
  'commonConfiguration',
];
/** Keys which show that a map holds an application's connection settings, and does not deploy a server. */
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
export const CHART_NAME: RegExp = /^(?:redis|valkey)(?:-(?:cluster|ha))?$/i;

/**
 * Finds the Redis chart in the values, or returns null. `wanted` is the user's choice, as `NAME` or `NAME@VERSION`.
 * Throws `ScenarioError` if the values are for several charts or for an unsupported chart.
 */
export const findChart = (values: Values, wanted?: string): Chart | null => {
  checkVersion(wanted);
  const { tree } = values;
  const below = subchartsOf(values);
  if (wanted === undefined && isCompose(tree, below)) return null;
  const own = isOtherProduct(tree) ? null : (identifyByKeys(tree) ?? (isHaAlone(tree) ? assumed('ha') : null));
  const isBelow = below.some(({ isGuessed }) => !isGuessed) || (own === null && below.length > 0);
  if (wanted !== undefined)
    return chosenIn(
      values,
      isBelow && !below.every((chart) => isSection(chart, wanted)) ? onlyOne(below).place.rootPath : '',
      wanted,
    );
  if (isBelow) return checked(onlyOne(below));
  const identity = own ?? weakKind(tree);
  if (identity !== null) return checked(chartIn(values, '', identity));
  refuseOtherChart(values, tree, '');
  if (!COMPOSE_KEYS.some((key) => tree.entries.has(key)) && VALUES_KEYS.some((key) => tree.entries.has(key)))
    throw unknownValues(values);
  return null;
};

/**
 * Whether a file with the key `services` is for Compose, although Helm values may have that key too. Compose refuses
 * the other keys of values. If the services are containers, such a key is a mistake unless it is clearly a subchart.
 */
const isCompose = (tree: YamlMap, subcharts: readonly Chart[]): boolean =>
  tree.entries.has('services') &&
  (tree.entries.keys().every(isTopLevelKey) ||
    (definesContainers(tree) && subcharts.every(({ isGuessed, place }) => isGuessed || isTopLevelKey(place.rootPath))));

/**
 * Whether a top-level `redis:` or `valkey:` key holds the server settings of a cluster or redis-ha chart, and so is not
 * a subchart.
 */
const isSection = ({ isGuessed, place: { root } }: Chart, wanted: string): boolean =>
  isGuessed &&
  /-(?:cluster|ha)(?:@|$)/.test(wanted) &&
  [...root.entries.keys()].some((key) =>
    /^(?:config|configmap|resources\w*|\w+Probe|terminationGracePeriodSeconds)$/.test(key),
  );

/** Typical top-level keys of Compose files. `VALUES_KEYS` lists those of the values that `helm create` writes. */
const COMPOSE_KEYS: readonly string[] = ['version', 'include', 'networks'];
const VALUES_KEYS: readonly string[] = [
  'image',
  'replicaCount',
  'replicas',
  'persistence',
  'resources',
  'service',
  'nameOverride',
  'fullnameOverride',
];

const unknownValues = ({ file, tree }: Values): ScenarioError =>
  yamlError(
    file,
    tree.line,
    'file',
    said`contains no values for a supported chart; name the chart with --chart, or ${HELM_TEMPLATE_HINT}`,
  );

/** Returns `chart`, or throws if its values belong to an unsupported chart. */
const checked = (chart: Chart): Chart => {
  const { values, root, rootPath } = chart.place;
  refuseOtherChart(values, root, rootPath);
  if (chart.isAssumed && chart.kind === 'redis') refuseUnknownKeys(values, root, rootPath);
  return chart;
};

const checkVersion = (wanted: string = ''): void => {
  const version = /@(.*)/s.exec(wanted)?.[1];
  if (version !== undefined && !isPinned(version))
    throw new ScenarioError(said`--chart: '${version}' is not a version such as 18.6.3 or 18.x`);
};

const chosenIn = (values: Values, rootPath: string, wanted: string): Chart => {
  const [name = '', version = ''] = wanted.split('@');
  const root = rootPath === '' ? values.tree : mapOf(values.tree.entries.get(rootPath));
  const row = rowFor(root, name, version);
  if (row === undefined) throw new ScenarioError(said`--chart: ${unknownName(said`chart`, name, CHART_NAMES)}`);
  return chartIn(values, rootPath, {
    kind: row.kind,
    product: row.product,
    version,
    isGuessed: false,
    isAssumed: false,
  });
};

/** Looks up a known chart. If its versions use different keys and no version is given, the keys in `root` decide. */
const rowFor = (root: YamlMap, name: string, version: string): KnownChart | undefined => {
  const rows = chartsNamed(name, version);
  const kind = name === 'valkey/valkey' ? projectKind(root) : identifyByKeys(root)?.kind;
  return rows.find((row) => row.kind === kind) ?? rows.at(-1);
};

const projectKind = (root: YamlMap): ChartKind =>
  root.entries.has('sentinel') ||
  (['persistence', 'extraConfig'].some((key) => root.entries.has(key)) &&
    !['dataStorage', 'valkeyConfig', 'replica.persistence'].some((path) => hasAt(root, path)))
    ? 'valkey1'
    : 'valkey';

const subchartsOf = (values: Values): readonly Chart[] =>
  [...values.tree.entries].flatMap(([name, entry]): readonly Chart[] => {
    const kind = identifySubchart(name, entry);
    return kind === null ? [] : [chartIn(values, name, kind)];
  });

/** The chart that a release installs, as the release specifies it. */
export interface ReleasedChart {
  readonly name: string;
  /** The chart's repository. Like `version`, it is '' if unspecified. */
  readonly repository: string;
  readonly version: string;
  /** The key under which the chart's values appear, if it is a dependency of the installed chart. */
  readonly key?: string;
}

/** Maps patterns of repository URLs to the publisher prefix of known chart names. */
const PUBLISHERS: readonly (readonly [RegExp, string])[] = [
  [/bitnami/i, 'bitnami'],
  [/cloudpirates/i, 'cloudpirates'],
  [/valkey[.-]io\b/i, 'valkey'],
];

export const publisherOf = (repository: string): string | undefined =>
  PUBLISHERS.find(([pattern]) => pattern.test(repository))?.[1];

/**
 * Returns the Redis chart that a release installs, directly or as a subchart, or null. See `findChart` for `wanted`.
 * Throws `ScenarioError`.
 */
export const chartOfRelease = (values: Values, released: ReleasedChart, wanted?: string): Chart | null => {
  checkVersion(wanted);
  const { repository, version, key = '' } = released;
  const name = released.name.toLowerCase();
  if (!CHART_NAME.test(name)) {
    const installed = subchartsOf(values).filter((chart) => !isOff(chart.place.root));
    if (installed.length === 0) return null;
    const chart = onlyOne(installed);
    return wanted === undefined ? checked(chart) : chosenIn(values, chart.place.rootPath, wanted);
  }
  if (key !== '' && isOff(mapOf(values.tree.entries.get(key)))) return null;
  if (wanted !== undefined) return chosenIn(values, key, wanted.includes('@') ? wanted : `${wanted}@${version}`);
  if (name.endsWith('-ha')) {
    const product = name === 'redis-ha' ? 'redis' : 'valkey';
    return chartIn(values, key, { kind: 'ha', product, version, isGuessed: false, isAssumed: product === 'valkey' });
  }
  const maker = publisherOf(repository);
  if (CHART_NAMES.includes(`${maker}/${name}`)) return chosenIn(values, key, `${maker}/${name}@${version}`);
  // An unknown repository may mirror any publisher, so identify the chart by its keys.
  const identity = identifyByKeys(key === '' ? values.tree : mapOf(values.tree.entries.get(key)));
  const byKeys = `${identity?.kind === 'cloudPirates' ? 'cloudpirates' : identity?.kind.startsWith('valkey') === true ? 'valkey' : 'bitnami'}/${name}`;
  const chart = chosenIn(values, key, `${CHART_NAMES.includes(byKeys) ? byKeys : `bitnami/${name}`}@${version}`);
  return checked({ ...chart, isAssumed: identity?.isAssumed ?? true });
};

/** Like `findChart`, but throws if the values contain no supported chart. */
export const chartOf = (values: Values, wanted?: string): Chart => {
  const chart = findChart(values, wanted);
  if (chart === null) throw unknownValues(values);
  return chart;
};

/** The result of identifying a chart. If `product` is absent, it is inferred from the keys. */
type ChartIdentity = Pick<Chart, 'kind' | 'isGuessed' | 'isAssumed'> & Partial<Pick<Chart, 'product' | 'version'>>;

const assumed = (kind: ChartKind, isGuessed: boolean = false): ChartIdentity => ({ kind, isGuessed, isAssumed: true });

/**
 * Identifies the Redis subchart under the top-level key `name`. Returns null if the key is an ordinary section of a
 * chart's values, such as `metrics`, or holds an unrelated chart.
 */
const identifySubchart = (name: string, entry: YamlEntry): ChartIdentity | null => {
  const { value } = entry;
  if (
    INCONCLUSIVE_KEYS.includes(name) ||
    ['global', 'image', 'metrics', 'cluster', 'haproxy', 'services'].includes(name)
  )
    return null;
  const isNull = value.kind === 'scalar' && peek(value) === null;
  if (value.kind !== 'map' && !(isNull && CHART_NAME.test(name))) return null;
  const map = mapOf(entry);
  const isNamed = /redis|valkey/i.test(`${name} ${repositoryOf(map)}`);
  const identity = isNamed
    ? (identifyByKeys(map) ?? (INCONCLUSIVE_KEYS.some((mark) => map.entries.has(mark)) ? assumed('redis') : null))
    : // If neither the key nor the image names Redis or Valkey, require keys that unrelated charts do not have.
      ['replica', 'commonConfiguration'].some((mark) => map.entries.has(mark)) &&
        map.entries.get('sentinel')?.value.kind === 'map'
      ? assumed('redis')
      : null;
  if (identity !== null) return identity;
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
    isAssumed: !name.includes('-'),
  };
};

/**
 * Whether Helm values look like those of the redis-ha chart: they set `haproxy` or `redis.config`, and have only
 * top-level keys that redis-ha has.
 */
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

const identifyByKeys = (map: YamlMap): ChartIdentity | null => {
  const found = chartByKeys(map);
  return found && { ...found, kind: found.kind === 'valkey' ? projectKind(map) : found.kind, isGuessed: false };
};

/** Guesses the chart from inconclusive top-level keys. An empty file means a release with the chart's defaults. */
const weakKind = (map: YamlMap): ChartIdentity | null => {
  if (isOtherProduct(map)) return null;
  const keys = [...map.entries.keys()].filter((key) => key !== 'global');
  if (keys.length === 0 || keys.some((key) => INCONCLUSIVE_KEYS.includes(key)))
    return assumed('redis', keys.length === 0);
  // Among Bitnami's charts, only the cluster chart has a top-level `persistence`.
  return keys.includes('persistence') &&
    keys.every((key) => ['persistence', 'image', 'fullnameOverride', 'nameOverride', 'password'].includes(key))
    ? assumed('cluster', true)
    : null;
};

const repositoryOf = (map: YamlMap): string => {
  const image = map.entries.get('image')?.value;
  const repository = image?.kind === 'map' ? image.entries.get('repository')?.value : undefined;
  return repository?.kind === 'scalar' && repository.value !== null ? String(repository.value) : '';
};

const isOtherProduct = (map: YamlMap): boolean => repositoryOf(map) !== '' && !/redis|valkey/i.test(repositoryOf(map));

const isOff = (root: YamlMap): boolean =>
  ['enabled', 'install'].some((key) => {
    const flag = root.entries.get(key)?.value;
    return flag?.kind === 'scalar' && flag.value === false;
  });

/** Returns the only chart, ignoring disabled charts if another is enabled. Throws if several are enabled. */
const onlyOne = (charts: readonly Chart[]): Chart => {
  const [first = charts[0], second] = charts.filter((chart) => !isOff(chart.place.root));
  if (first === undefined) throw new RangeError('no chart');
  if (first.isGuessed && isOff(first.place.root)) {
    throw yamlError(
      first.place.rootFile,
      first.place.root.line,
      first.place.rootPath,
      said`is disabled: this release does not install Redis, and these values do not describe the one it uses`,
    );
  }
  if (second === undefined) return first;
  const { root, rootFile, rootPath } = second.place;
  throw yamlError(
    rootFile,
    root.line,
    rootPath,
    said`is one of several deployments in this file (${first.place.rootPath} is another); pass one at a time: an extra file with '${rootPath}: {enabled: false}' excludes this one`,
  );
};

const chartIn = (
  values: Values,
  rootPath: string,
  { kind, isGuessed, isAssumed, product: named, version = '' }: ChartIdentity,
): Chart => {
  const entry = values.tree.entries.get(rootPath);
  const root = rootPath === '' ? values.tree : mapOf(entry);
  const isValkey =
    named === undefined
      ? kind.startsWith('valkey') ||
        (kind === 'cloudPirates' && CLOUDPIRATES_VALKEY_PATHS.some((path) => hasAt(root, path))) ||
        /valkey/i.test(`${rootPath} ${repositoryOf(root)}`) ||
        BITNAMI_VALKEY_PATHS.some((path) => hasAt(root, path)) ||
        root.entries.has('primary') ||
        root.entries.has('valkey')
      : named === 'valkey';
  const product = isValkey ? 'valkey' : 'redis';
  const spelled = (path: string): string =>
    kind === 'valkey1'
      ? (VALKEY_1_PATHS[path] ?? path)
      : isValkey && kind !== 'valkey' && kind !== 'cloudPirates'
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
    isAssumed,
    version,
  };
};

/** Returns an entry's map. A key without a value gives an empty map, so that the chart's defaults apply. */
const mapOf = (entry: YamlEntry | undefined): YamlMap =>
  entry?.value.kind === 'map' ? entry.value : { kind: 'map', line: entry?.line ?? 1, entries: new Map() };
