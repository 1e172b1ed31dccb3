/**
 * Reads Helm releases that a controller installs: the chart, and the values from the manifest in order of precedence.
 *
 * Source: Flux, "Helm Releases" (also of `helm.fluxcd.io`); Argo CD, "Helm" and "Application specification"; K3s,
 * "Helm" (HelmChart).
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type NearbyFiles, findValueFile } from '../helm/namedValueFiles.ts';
import { findLocalChart } from '../helm/localChart.ts';
import { type ValuesLayer, readValues } from '../helm/valuesFiles.ts';
import type { ReleasedChart } from '../helm/helmChart.ts';
import { type SourceLocation, formatLocation, padToLine } from '../sourceLocation.ts';
import { type YamlEntry, type YamlMap, type YamlValue, entryAt, itemsAt, readYaml, textAt } from '../yamlTree.ts';
import { type Manifest, locationIn, refuse } from './manifests.ts';
import { parseSetValue, valuesWith } from './setValues.ts';
import { omitted } from '../omitted.ts';

/** The location of Helm values in a manifest, and their form: a map, embedded YAML text, or a single value. */
export interface ValuesLocation {
  readonly manifest: Manifest;
  readonly path: readonly (string | number)[];
  readonly form: 'map' | 'text' | 'single';
}

export interface ReleasePart extends ValuesLayer {
  /** The location of the values in a manifest. Absent if they are in a separate values file. */
  readonly place?: ValuesLocation;
}

export interface Release {
  readonly manifest: Manifest;
  readonly name: string;
  readonly chart: ReleasedChart;
  /** The source location of the chart's name. */
  readonly at: SourceLocation & { readonly file: string };
  /** The sources of the release's values. Later sources override earlier ones. */
  readonly values: readonly ReleasePart[];
  /** The separate files from which the release's values were read. */
  readonly valueFiles?: readonly string[];
  /** The location of the manifest's inline values, whether or not it has any. */
  readonly own: ValuesLocation;
}

/** Receives the warnings that arise while a release is read. */
export type Warn = (warning: Sentence) => void;

/** Returns the Helm releases among the manifests. Throws `ScenarioError` if the input is invalid. */
export const releasesIn = (manifests: readonly Manifest[], beside: NearbyFiles, warn: Warn): readonly Release[] =>
  manifests.map((manifest) => releaseOf(manifest, manifests, beside, warn)).filter((release) => release !== null);

/**
 * Reads a manifest as a Helm release, or returns null if it is not one. `all` holds the manifests that it may
 * reference.
 */
const releaseOf = (manifest: Manifest, all: readonly Manifest[], beside: NearbyFiles, warn: Warn): Release | null => {
  const { group, kind } = manifest;
  if (kind === 'HelmRelease') return readFluxRelease(manifest, all, beside, warn);
  if (group === 'argoproj.io' && (kind === 'Application' || kind === 'ApplicationSet'))
    return readArgoRelease(manifest, beside, warn);
  return kind === 'HelmChart' && group === 'helm.cattle.io' ? readK3sRelease(manifest, warn) : null;
};

const chartNamed = (name: string, repository: string, version: string): ReleasedChart => {
  const parts = name.replace(/\/+$/, '').split('/');
  return { name: parts.at(-1) ?? '', repository: [repository, ...parts.slice(0, -1)].join('/'), version };
};

const readFluxRelease = (manifest: Manifest, all: readonly Manifest[], beside: NearbyFiles, warn: Warn): Release => {
  const { tree, name, file } = manifest;
  const referred = (...path: readonly string[]): Manifest | undefined =>
    all.find(
      (candidate) =>
        candidate.kind === textAt(tree, ...path, 'kind') && candidate.name === textAt(tree, ...path, 'name'),
    );
  const isOlder = entryAt(tree, 'spec', 'chart', 'spec') === null;
  const path =
    entryAt(tree, 'spec', 'chartRef') !== null
      ? ['spec', 'chartRef', 'name']
      : isOlder
        ? ['spec', 'chart', 'name']
        : ['spec', 'chart', 'spec', 'chart'];
  const source = referred(...(path[1] === 'chartRef' ? path.slice(0, 2) : ['spec', 'chart', 'spec', 'sourceRef']));
  const url = textAt(source?.tree, 'spec', 'url');
  const chart =
    path[1] === 'chartRef'
      ? chartNamed(
          url || textAt(source?.tree, 'spec', 'chart') || textAt(tree, ...path),
          '',
          textAt(source?.tree, 'spec', 'ref', 'tag'),
        )
      : chartNamed(
          textAt(tree, ...path),
          `${url} ${textAt(tree, 'spec', 'chart', 'repository')} ${textAt(tree, 'spec', 'chart', 'spec', 'sourceRef', 'name')}`,
          textAt(tree, ...path.slice(0, -1), 'version'),
        );
  const target = textAt(tree, 'spec', 'targetNamespace');
  const isAtTop = entryAt(tree, 'spec', 'values') === null && entryAt(tree, 'values') !== null;
  const own: ValuesLocation = { manifest, path: isAtTop ? ['values'] : ['spec', 'values'], form: 'map' };
  const isInRepository = ['GitRepository', 'Bucket'].includes(
    textAt(tree, 'spec', 'chart', 'spec', 'sourceRef', 'kind'),
  );
  const local = isInRepository ? findLocalChart(file, textAt(tree, ...path), beside) : null;
  return {
    manifest,
    chart: local?.chart ?? chart,
    valueFiles: local?.files ?? [],
    at: locationIn(manifest, ...path),
    name: textAt(tree, 'spec', 'releaseName') || (target === '' ? name : `${target}-${name}`),
    values: [
      ...(local?.values ?? []),
      ...itemsAt(tree, 'spec', 'valuesFrom').flatMap((reference) => referredValues(manifest, reference, all, warn)),
      ...inMap(own, entryAt(tree, ...own.path.map(String))),
    ],
    own,
  };
};

/**
 * Reads a `valuesFrom` reference to a ConfigMap or Secret key, which holds YAML values or, with `targetPath`, a single
 * value.
 */
const referredValues = (
  manifest: Manifest,
  reference: YamlValue,
  all: readonly Manifest[],
  warn: Warn,
): readonly ReleasePart[] => {
  const [kind, name, key] = [
    textAt(reference, 'kind'),
    textAt(reference, 'name'),
    textAt(reference, 'valuesKey') || 'values.yaml',
  ];
  const at = { ...locationIn(manifest, 'spec', 'valuesFrom'), line: reference.line };
  const owner = all.findLast(
    (candidate) =>
      candidate.kind === kind &&
      candidate.name === name &&
      ['data', 'stringData'].some((part) => entryAt(candidate.tree, part, key) !== null),
  );
  const entry = entryAt(owner?.tree, 'data', key) ?? entryAt(owner?.tree, 'stringData', key);
  if (owner === undefined || entry === null || (kind === 'Secret' && entryAt(owner.tree, 'stringData', key) === null)) {
    warn(
      omitted(
        'file',
        said`${formatLocation(at, at.file)}: ${kind} ${name} is not in these files, so its values are missing; pass its file too`,
      ),
    );
    return [];
  }
  const path = textAt(reference, 'targetPath');
  const place = { manifest: owner, path: [entryAt(owner.tree, 'data', key) === null ? 'stringData' : 'data', key] };
  if (path === '') return inText(place, entry, `data.${key}`);
  return single(
    place,
    path,
    textAt(owner.tree, 'data', key) || textAt(owner.tree, 'stringData', key),
    false,
    { ...at, file: owner.file, line: entry.line },
    warn,
  );
};

const readArgoRelease = (manifest: Manifest, beside: NearbyFiles, warn: Warn): Release | null => {
  const { tree, kind, name } = manifest;
  const base = kind === 'ApplicationSet' ? ['spec', 'template', 'spec'] : ['spec'];
  const sources = [
    { source: entryAt(tree, ...base, 'source')?.value, path: [...base, 'source'] },
    ...itemsAt(tree, ...base, 'sources').map((source, index) => ({ source, path: [...base, 'sources', index] })),
  ].map((one) => ({ ...one, local: findLocalChart(manifest.file, textAt(one.source, 'path'), beside) }));
  const {
    source,
    path: sourcePath = [],
    local = null,
  } = sources.find((candidate) => textAt(candidate.source, 'chart') !== '') ??
  sources.find((candidate) => candidate.local !== null) ??
  sources.find((candidate) => entryAt(candidate.source, 'helm') !== null) ??
  {};
  if (source === undefined) return null;
  const helm = entryAt(source, 'helm')?.value;
  const helmPath = [...sourcePath, 'helm'];
  const isNamed = textAt(source, 'chart') !== '';
  const files = entryAt(helm, 'valueFiles');
  const own = ownOfArgo(manifest, helm, helmPath, warn);
  const named = itemsAt(helm, 'valueFiles').map((item) => (item.kind === 'scalar' ? String(item.value) : ''));
  const found = named.map((path) => findValueFile(manifest.file, textAt(source, 'path'), path, beside));
  const valueFiles = found.filter((file) => file !== null);
  const missing = named.filter((_, index) => found[index] === null).join(', ');
  if (files !== null && missing !== '' && beside.read !== null) {
    const at = { file: manifest.file, line: files.line, key: 'valueFiles' };
    if (own.length + valueFiles.length === 0)
      throw refuse(at, said`the values are in ${missing}, which was not found; pass that file too`);
    warn(
      omitted(
        'file',
        valueFiles.length === 0
          ? said`${formatLocation(at, at.file)}: the values in ${missing} are missing: only the values in this file are read`
          : said`${formatLocation(at, at.file)}: the values in ${missing} are missing; pass that file too`,
      ),
    );
  }
  for (const { file } of valueFiles.filter((candidate) => !beside.given.includes(candidate)))
    warn(said`${manifest.file}:${files?.line ?? 1}: valueFiles: read from ${file}`);
  const place = {
    file: manifest.file,
    line: (entryAt(source, isNamed ? 'chart' : 'path') ?? source).line,
    key: isNamed ? 'chart' : 'path',
  };
  return {
    manifest,
    at: place,
    name: textAt(helm, 'releaseName') || name.replace(/\{\{.*?\}\}/g, '').replace(/^-+|-+$/g, ''),
    values: [
      ...(local?.values ?? []),
      ...valueFiles.map((file) => ({ file: file.file, tree: readValues([file]).tree })),
      ...own,
    ],
    valueFiles: [...(local?.files ?? []), ...valueFiles.map(({ file }) => file)],
    own: { manifest, path: [...helmPath, 'valuesObject'], form: 'map' },
    chart:
      local?.chart ??
      chartNamed(
        textAt(source, 'chart') || textAt(source, 'path'),
        textAt(source, 'repoURL'),
        isNamed ? textAt(source, 'targetRevision') : '',
      ),
  };
};

const ownOfArgo = (
  manifest: Manifest,
  helm: YamlValue | undefined,
  helmPath: ValuesLocation['path'],
  warn: Warn,
): readonly ReleasePart[] => {
  const inHelm = (...path: readonly (string | number)[]): Omit<ValuesLocation, 'form'> => ({
    manifest,
    path: [...helmPath, ...path],
  });
  const [text, object] = [
    inText(inHelm('values'), entryAt(helm, 'values'), 'values'),
    inMap(inHelm('valuesObject'), entryAt(helm, 'valuesObject')),
  ];
  if (text.length > 0 && object.length > 0)
    warn(
      said`${`${manifest.file}:${entryAt(helm, 'values')?.line ?? 1}: values`}: ${said`is not used: ${'valuesObject'} overrides it`}`,
    );
  return [
    ...(object.length > 0 ? object : text),
    ...itemsAt(helm, 'parameters').flatMap((parameter, index) =>
      single(
        inHelm('parameters', index, 'value'),
        textAt(parameter, 'name'),
        textAt(parameter, 'value'),
        textAt(parameter, 'forceString') === 'true',
        { file: manifest.file, line: parameter.line, key: 'parameters' },
        warn,
      ),
    ),
  ];
};

const readK3sRelease = (manifest: Manifest, warn: Warn): Release => {
  const { tree, file, name } = manifest;
  const set = entryAt(tree, 'spec', 'set')?.value;
  const own: ValuesLocation = { manifest, path: ['spec', 'valuesContent'], form: 'text' };
  return {
    manifest,
    name,
    at: locationIn(manifest, 'spec', 'chart'),
    chart: chartNamed(textAt(tree, 'spec', 'chart'), textAt(tree, 'spec', 'repo'), textAt(tree, 'spec', 'version')),
    values: [
      ...inText(own, entryAt(tree, 'spec', 'valuesContent'), 'spec.valuesContent'),
      ...(set?.kind === 'map' ? [...set.entries] : []).flatMap(([path, { line, value }]) =>
        single(
          { manifest, path: ['spec', 'set', path] },
          path,
          value.kind === 'scalar' ? String(value.value) : '',
          false,
          { file, line, key: 'spec.set' },
          warn,
        ),
      ),
    ],
    own,
  };
};

const inMap = (place: Omit<ValuesLocation, 'form'>, entry: YamlEntry | null): readonly ReleasePart[] => {
  const { file } = place.manifest;
  if (entry === null || (entry.value.kind === 'scalar' && entry.value.value === null)) return [];
  return [
    { file, place: { ...place, form: 'map' }, tree: mapOf(entry.value, { file, line: entry.line, key: 'values' }) },
  ];
};

/** Parses values that are embedded in a manifest as YAML text, keeping the manifest's line numbers. */
const inText = (place: Omit<ValuesLocation, 'form'>, entry: YamlEntry | null, key: string): readonly ReleasePart[] => {
  const { file } = place.manifest;
  const text = entry?.value.kind === 'scalar' && entry.value.value !== null ? String(entry.value.value) : '';
  if (entry === null || !/^(?!\s*(?:#|$))/m.test(text)) return [];
  return [
    {
      file,
      place: { ...place, form: 'text' },
      tree: mapOf(readYaml(padToLine(text, entry.line), file), { file, line: entry.line, key }),
    },
  ];
};

const mapOf = (value: YamlValue, at: SourceLocation & { readonly file: string }): YamlMap => {
  if (value.kind !== 'map') throw refuse(at, said`must be a map of values`);
  return value;
};

const single = (
  place: Omit<ValuesLocation, 'form'>,
  path: string,
  text: string,
  isText: boolean,
  at: SourceLocation & { readonly file: string },
  warn: Warn,
): readonly ReleasePart[] => {
  const tree = valuesWith(path, { kind: 'scalar', line: at.line, value: isText ? text : parseSetValue(text) });
  if (tree !== null) return [{ file: at.file, place: { ...place, form: 'single' }, tree }];
  warn(
    omitted(
      'setting',
      said`${formatLocation(at, at.file)}: '${path}' sets a single list item, which is not supported; put the whole list in the values`,
    ),
  );
  return [];
};
