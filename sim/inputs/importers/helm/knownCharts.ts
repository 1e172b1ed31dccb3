/**
 * The supported charts: their names, the versions whose templates are modelled, and the defaults of other versions.
 *
 * Source: the history of `Chart.yaml` and `values.yaml` of each chart.
 */

export type ChartKind =
  /**
   * Bitnami's `redis` and `valkey` charts. `older` is its `redis` chart before version 14, which has different keys.
   */
  | 'redis'
  | 'older'
  /** Bitnami's `redis-cluster` and `valkey-cluster`. */
  | 'cluster'
  /** DandyDeveloper's `redis-ha`, which was `stable/redis-ha`. */
  | 'ha'
  /** The Valkey project's `valkey` chart. `valkey1` is version 1.0 and later, which has Sentinel and different keys. */
  | 'valkey'
  | 'valkey1'
  /** CloudPirates' `redis` and `valkey`. */
  | 'cloudPirates';

export interface KnownChart {
  /** The chart's name with its repository, such as `bitnami/redis`. */
  readonly name: string;
  readonly kind: ChartKind;
  readonly product: 'redis' | 'valkey';
  readonly modelled: string;
  /** The default image tag from each chart version onwards, oldest first. An empty tag means the newest release. */
  readonly tags: readonly (readonly [since: string, tag: string])[];
  /** The first version that limits memory by default. */
  readonly presetsSince?: string;
}

const tags = (text: string): KnownChart['tags'] =>
  text.split(' ').map((pair) => [pair.split('=')[0] ?? '', pair.split('=')[1] ?? '']);

const BITNAMI_VALKEY = tags('0=7.2 1=8.0 3=8.1 5=');

/** The supported charts. Rows with the same name are in version order. */
const CHARTS: readonly KnownChart[] = [
  { name: 'bitnami/redis', kind: 'older', product: 'redis', modelled: '13', tags: tags('0=5.0 10.6.14=6.0 13=6.2') },
  {
    name: 'bitnami/redis',
    kind: 'redis',
    product: 'redis',
    modelled: '23.1.1',
    tags: tags('14=6.2 17=7.0 18=7.2 20=7.4 21=8.0 22=8.2 23.2='),
    presetsSince: '19',
  },
  { name: 'bitnami/valkey', kind: 'redis', product: 'valkey', modelled: '4.0.2', tags: BITNAMI_VALKEY },
  {
    name: 'bitnami/redis-cluster',
    kind: 'cluster',
    product: 'redis',
    modelled: '13.0.5',
    tags: tags('0=5.0 2.1=6.0 5=6.2 8=7.0 9=7.2 11=7.4 12=8.0 13=8.2 13.1='),
    presetsSince: '10',
  },
  {
    name: 'bitnami/valkey-cluster',
    kind: 'cluster',
    product: 'valkey',
    modelled: '3.0.25',
    tags: tags('0=7.2 1=8.0 3=8.1 4='),
  },
  {
    name: 'dandydev/redis-ha',
    kind: 'ha',
    product: 'redis',
    modelled: '4.39.0',
    tags: tags('0=5.0 4.10=6.0 4.13=6.2 4.22=7.0 4.26=7.2 4.34.2=8.2 4.38=8.8 4.40='),
  },
  {
    name: 'valkey/valkey',
    kind: 'valkey',
    product: 'valkey',
    modelled: '0.11.0',
    tags: tags('0=8.1 0.9=9.0 0.10=9.1'),
  },
  { name: 'valkey/valkey', kind: 'valkey1', product: 'valkey', modelled: '1.0', tags: tags('1=9') },
  {
    name: 'cloudpirates/redis',
    kind: 'cloudPirates',
    product: 'redis',
    modelled: '0.34.18',
    tags: tags('0=8.2 0.16=8.4 0.22=8.6 0.30.2=8.8 0.34.1=8.10 0.35='),
  },
  {
    name: 'cloudpirates/valkey',
    kind: 'cloudPirates',
    product: 'valkey',
    modelled: '0.25.5',
    tags: tags('0=8.1 0.7=9.0 0.23=9.1 0.26='),
  },
];

export const CHART_NAMES: readonly string[] = [...new Set(CHARTS.map(({ name }) => name))];

export const knownChart = (kind: ChartKind, product: KnownChart['product']): KnownChart => {
  const rows = CHARTS.filter((row) => row.kind === kind);
  const found = rows.find((row) => row.product === product) ?? rows[0];
  if (found === undefined) throw new RangeError(`no chart of the kind ${kind}`);
  return found;
};

/**
 * Returns the highest version allowed by a version or range, such as `18.x` or `^18.1.0`, or null if there is no upper
 * limit.
 */
const highestIn = (range: string): readonly number[] | null => {
  const [, operator = '', text] =
    /^\s*(\^|~|=|<=|)\s*v?(\d+(?:\.(?:\d+|[xX*])){0,2})(?:[-+][\w.-]+)?\s*$/.exec(range) ?? [];
  if (text === undefined) {
    const [, limit] = /(?:^|[\s,])<\s*v?(\d+(?:\.\d+){0,2})\s*$/.exec(range) ?? [];
    const [major = 0, minor = 0, patch = 0] = limit?.split('.').map(Number) ?? [];
    return limit === undefined
      ? null
      : patch > 0
        ? [major, minor, patch - 1]
        : minor > 0
          ? [major, minor - 1, Infinity]
          : [major - 1, Infinity, Infinity];
  }
  const parts = text.split('.').map(Number);
  const fixed = operator === '^' && parts[0] !== 0 ? 1 : operator === '^' || operator === '~' ? 2 : 3;
  return [0, 1, 2].map((index) => {
    const part = parts[index];
    return index >= fixed || part === undefined || Number.isNaN(part) ? Infinity : part;
  });
};

/** Whether a chart version or version range has an upper limit. */
export const isPinned = (version: string): boolean => highestIn(version) !== null;

const isAtLeast = (version: string, since: string): boolean => {
  const highest = highestIn(version) ?? [Infinity];
  const differences = since.split('.').map((part, index) => (highest[index] ?? 0) - Number(part));
  return (differences.find((difference) => difference !== 0) ?? 0) >= 0;
};

/** Returns the entries of the named chart that match `version`, or all its entries if the version is not pinned. */
export const chartsNamed = (name: string, version: string): readonly KnownChart[] => {
  const rows = CHARTS.filter((row) => row.name === name);
  return isPinned(version) ? rows.filter((row) => isAtLeast(version, row.tags[0]?.[0] ?? '0')).slice(-1) : rows;
};

/** Whether the templates of `version` may differ from those of the modelled chart version. */
export const differsFromModelled = ({ modelled }: KnownChart, version: string): boolean => {
  const [major, minor] = highestIn(version) ?? [];
  const [own, ownMinor] = modelled.split('.').map(Number);
  return major !== undefined && (major !== own || (major === 0 && minor !== ownMinor));
};

/**
 * The Helm charts whose default image tag is known even if the user gives no chart version: it is the tag of the
 * modelled chart version. Other charts are then assumed to run the newest server release.
 */
const WITH_OWN_IMAGE: readonly ChartKind[] = ['older', 'ha', 'cloudPirates', 'valkey', 'valkey1'];

/**
 * Default Helm values that differ from those that the importer assumes. For example, Bitnami's `valkey` chart shares
 * the importer of its `redis` chart, but has another primary name. Keyed by `KIND PRODUCT`.
 */
const OWN_DEFAULTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'redis valkey': { 'sentinel.masterSet': 'myprimary' },
  'valkey1 valkey': { deploymentStrategy: 'Recreate' },
};

/** Returns the default Helm values that depend on the chart and its version, such as `image.tag`, keyed by path. */
export const defaultsOf = (chart: KnownChart, version: string): Readonly<Record<string, string>> => {
  const own = OWN_DEFAULTS[`${chart.kind} ${chart.product}`] ?? {};
  if (!isPinned(version)) return WITH_OWN_IMAGE.includes(chart.kind) ? defaultsOf(chart, chart.modelled) : own;
  const sections = isAtLeast(version, chart.presetsSince ?? '0') ? [] : ['master', 'replica', 'sentinel', 'redis'];
  return {
    'image.tag': chart.tags.findLast(([since]) => isAtLeast(version, since))?.[1] ?? '',
    ...own,
    ...Object.fromEntries(sections.map((section) => [`${section}.resourcesPreset`, 'none'])),
  };
};
