/**
 * Finds the values of a Redis chart in those of a release: alone, or as a subchart under any name. The user's choice,
 * the release or else the keys tell which chart it is.
 *
 * Source: Helm's documentation of values files and subcharts.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { unknownName } from '../../text/nearest.ts';
import { type YamlEntry, type YamlMap, yamlError, peek } from '../yamlTree.ts';
import { OF_CLOUDPIRATES_VALKEY, chartByKeys, hasAt, refuseOtherChart, refuseUnknownKeys } from './chartKeys.ts';
import type { ChartPlace } from './helmReader.ts';
import { CHART_NAMES, type ChartKind, type KnownChart, chartsNamed, isPinned } from './knownCharts.ts';
import type { Values } from './valuesFiles.ts';
import { RENDER_IT } from './renderCommand.ts';

export interface Chart {
  readonly place: ChartPlace;
  readonly kind: ChartKind;
  readonly product: 'redis' | 'valkey';
  /** The name of pods if the values have none. */
  readonly name: string;
  /** No key of the values points to any chart. */
  readonly isGuessed: boolean;
  /** Neither its name nor a key that only this chart has identifies it. */
  readonly isAssumed: boolean;
  /** The version or range that is installed; '' if it is unknown. */
  readonly version: string;
}

/** The paths of version 1.0 of the Valkey project's chart, by those of earlier versions. */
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

const OF_BITNAMI_VALKEY: readonly string[] = [
  'sentinel.primarySet',
  'sentinel.primaryService',
  'sentinel.externalPrimary',
  'sentinel.getPrimaryTimeout',
  'sentinel.service.createPrimary',
  'sentinel.valkeyShutdownWaitFailover',
  'replica.externalPrimary',
  'replica.containerPorts.valkey',
];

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
export const CHART_NAME: RegExp = /^(?:redis|valkey)(?:-(?:cluster|ha))?$/i;

/**
 * Null: there are no values of such a chart. `wanted`: the chart as `NAME` or `NAME@VERSION`, if the user has chosen it.
 * Throws `ScenarioError` if there are values of several charts, or of one that is not read here.
 */
export const findChart = (values: Values, wanted?: string): Chart | null => {
  checkVersion(wanted);
  const { tree } = values;
  if (tree.entries.has('services') && wanted === undefined) return null;
  const below = chartsBelow(values);
  const own = isOtherProduct(tree) ? null : (toldBy(tree) ?? (isHaAlone(tree) ? assumed('ha') : null));
  const isBelow = below.some(({ isGuessed }) => !isGuessed) || (own === null && below.length > 0);
  if (wanted !== undefined)
    return chosenIn(
      values,
      isBelow && !below.every((chart) => isSection(chart, wanted)) ? onlyOne(below).place.rootPath : '',
      wanted,
    );
  if (isBelow) return checked(onlyOne(below));
  const told = own ?? weakKind(tree);
  if (told !== null) return checked(chartIn(values, '', told));
  refuseOtherChart(values, tree, '');
  if (!COMPOSE_KEYS.some((key) => tree.entries.has(key)) && VALUES_KEYS.some((key) => tree.entries.has(key)))
    throw unknownValues(values);
  return null;
};

/** The charts for clusters and redis-ha describe their servers under `redis` or `valkey`, which looks like a subchart. */
const isSection = ({ isGuessed, place: { root } }: Chart, wanted: string): boolean =>
  isGuessed &&
  /-(?:cluster|ha)(?:@|$)/.test(wanted) &&
  [...root.entries.keys()].some((key) =>
    /^(?:config|configmap|resources\w*|\w+Probe|terminationGracePeriodSeconds)$/.test(key),
  );

/** Keys at the top of Compose files, and of the values that `helm create` writes. */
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
    said`contains no values for a supported chart; name the chart with --chart, or ${RENDER_IT}`,
  );

/** The chart, unless its values are those of one that is not supported. */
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

/** Some charts have renamed their keys. Without a version, the keys tell which of them applies. */
const rowFor = (root: YamlMap, name: string, version: string): KnownChart | undefined => {
  const rows = chartsNamed(name, version);
  const kind = name === 'valkey/valkey' ? projectKind(root) : toldBy(root)?.kind;
  return rows.find((row) => row.kind === kind) ?? rows.at(-1);
};

const projectKind = (root: YamlMap): ChartKind =>
  root.entries.has('sentinel') ||
  (['persistence', 'extraConfig'].some((key) => root.entries.has(key)) &&
    !['dataStorage', 'valkeyConfig', 'replica.persistence'].some((path) => hasAt(root, path)))
    ? 'valkey1'
    : 'valkey';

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
  /** The key of its values, if it is a dependency of the installed chart. */
  readonly key?: string;
}

/** The first part of the names of known charts, by a part of their repositories' addresses. */
const MAKERS: readonly (readonly [RegExp, string])[] = [
  [/bitnami/i, 'bitnami'],
  [/cloudpirates/i, 'cloudpirates'],
  [/valkey[.-]io\b/i, 'valkey'],
];

export const makerOf = (repository: string): string | undefined =>
  MAKERS.find(([pattern]) => pattern.test(repository))?.[1];

/**
 * Null: the release installs another chart, and none of these as a part of it. `wanted`: see `findChart`. Throws
 * `ScenarioError`.
 */
export const chartOfRelease = (values: Values, released: ReleasedChart, wanted?: string): Chart | null => {
  checkVersion(wanted);
  const { repository, version, key = '' } = released;
  const name = released.name.toLowerCase();
  if (!CHART_NAME.test(name)) {
    const installed = chartsBelow(values).filter((chart) => !isOff(chart.place.root));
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
  const maker = makerOf(repository);
  if (CHART_NAMES.includes(`${maker}/${name}`)) return chosenIn(values, key, `${maker}/${name}@${version}`);
  // The repository may be a mirror of any of them.
  const told = toldBy(key === '' ? values.tree : mapOf(values.tree.entries.get(key)));
  const byKeys = `${told?.kind === 'cloudPirates' ? 'cloudpirates' : told?.kind.startsWith('valkey') === true ? 'valkey' : 'bitnami'}/${name}`;
  const chart = chosenIn(values, key, `${CHART_NAMES.includes(byKeys) ? byKeys : `bitnami/${name}`}@${version}`);
  return checked({ ...chart, isAssumed: told?.isAssumed ?? true });
};

/** The chart's values; throws if there are none. `wanted`: see `findChart`. */
export const chartOf = (values: Values, wanted?: string): Chart => {
  const chart = findChart(values, wanted);
  if (chart === null) throw unknownValues(values);
  return chart;
};

/** Without `product`, the keys tell it. */
type Told = Pick<Chart, 'kind' | 'isGuessed' | 'isAssumed'> & Partial<Pick<Chart, 'product' | 'version'>>;

const assumed = (kind: ChartKind, isGuessed: boolean = false): Told => ({ kind, isGuessed, isAssumed: true });

/** The chart whose values stand under `name`; null: they are a part of one, or another chart's. */
const kindBelow = (name: string, entry: YamlEntry): Told | null => {
  const { value } = entry;
  if (WEAK.includes(name) || ['global', 'image', 'metrics', 'cluster', 'haproxy'].includes(name)) return null;
  const isNull = value.kind === 'scalar' && peek(value) === null;
  if (value.kind !== 'map' && !(isNull && CHART_NAME.test(name))) return null;
  const map = mapOf(entry);
  const isNamed = /redis|valkey/i.test(`${name} ${repositoryOf(map)}`);
  const told = isNamed
    ? (toldBy(map) ?? (WEAK.some((mark) => map.entries.has(mark)) ? assumed('redis') : null))
    : // Under any other name it must have what other charts have not.
      ['replica', 'commonConfiguration'].some((mark) => map.entries.has(mark)) &&
        map.entries.get('sentinel')?.value.kind === 'map'
      ? assumed('redis')
      : null;
  if (told !== null) return told;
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

const toldBy = (map: YamlMap): Told | null => {
  const found = chartByKeys(map);
  return found && { ...found, kind: found.kind === 'valkey' ? projectKind(map) : found.kind, isGuessed: false };
};

/** Of the top of a file. An empty one is that of a release with the chart's defaults. */
const weakKind = (map: YamlMap): Told | null => {
  if (isOtherProduct(map)) return null;
  const keys = [...map.entries.keys()].filter((key) => key !== 'global');
  if (keys.length === 0 || keys.some((key) => WEAK.includes(key))) return assumed('redis', keys.length === 0);
  // Of Bitnami's charts only the one for clusters has this at the top.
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

/** One that is switched off is not installed beside another. */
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
  { kind, isGuessed, isAssumed, product: named, version = '' }: Told,
): Chart => {
  const entry = values.tree.entries.get(rootPath);
  const root = rootPath === '' ? values.tree : mapOf(entry);
  const isValkey =
    named === undefined
      ? kind.startsWith('valkey') ||
        (kind === 'cloudPirates' && OF_CLOUDPIRATES_VALKEY.some((path) => hasAt(root, path))) ||
        /valkey/i.test(`${rootPath} ${repositoryOf(root)}`) ||
        OF_BITNAMI_VALKEY.some((path) => hasAt(root, path)) ||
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

/** A key without a value has the chart's defaults. */
const mapOf = (entry: YamlEntry | undefined): YamlMap =>
  entry?.value.kind === 'map' ? entry.value : { kind: 'map', line: entry?.line ?? 1, entries: new Map() };
