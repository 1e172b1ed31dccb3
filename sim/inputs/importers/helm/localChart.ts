/**
 * Reads a chart that a release installs from a folder in a source repository. It may be a copy of a supported chart, or
 * a chart that depends on one.
 *
 * Source: Helm's documentation, "The Chart.yaml File" and "Chart Dependencies".
 */
import type { ReadText } from '../../../model/topology/topology.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { resolveFromFile } from '../sourceLocation.ts';
import { type YamlValue, itemsAt, readYaml, textAt } from '../yamlTree.ts';
import { CHART_NAME, type ReleasedChart, publisherOf } from './helmChart.ts';
import { type NearbyFiles, findValueFile } from './namedValueFiles.ts';
import { type ValuesLayer, readValues } from './valuesFiles.ts';

export interface LocalChart {
  readonly chart: ReleasedChart;
  /** The chart's own values.yaml, which may have been modified in a local copy. */
  readonly values: readonly ValuesLayer[];
  /** The files that were read. */
  readonly files: readonly string[];
}

/**
 * Reads the chart in the folder `path`. Returns null if there is no Chart.yaml or it names no supported chart. Throws
 * `ScenarioError`.
 */
export const findLocalChart = (manifestFile: string, path: string, beside: NearbyFiles): LocalChart | null => {
  const described = path === '' ? null : findValueFile(manifestFile, path, 'Chart.yaml', beside);
  if (described === null) return null;
  const chart = chartDescribedBy(readYaml(described.text, described.file), path);
  if (chart === null) return null;
  // Accept only the values.yaml next to Chart.yaml. Matching by path suffix could pick the user's own values.yaml.
  const own = described.file.replace(/Chart\.yaml$/, 'values.yaml');
  const given = beside.given.filter(({ file }) => file === own);
  const defaults = findValueFile(manifestFile, path, 'values.yaml', { ...beside, given });
  if (defaults === null) return { chart, values: [], files: [described.file] };
  const values = defaults.text.trim() === '' ? [] : [{ file: defaults.file, tree: readValues([defaults]).tree }];
  return { chart, values, files: [described.file, defaults.file] };
};

export const isChartFile = (file: string): boolean => /(?:^|[/\\])Chart\.yaml$/.test(file);

/** No file refers to this one, so a caller's reader may refuse it with any error. */
const textIfAny = (file: string, read: ReadText): string | null => {
  try {
    return read(file);
  } catch {
    return null;
  }
};

/** Returns the chart that a Chart.yaml in the folder of a values file describes, or null. Throws `ScenarioError`. */
export const chartBeside = (files: readonly DeploymentFile[], read: ReadText): ReleasedChart | null => {
  for (const file of new Set(files.map((values) => resolveFromFile(values.file, 'Chart.yaml')))) {
    const text = files.find((given) => given.file === file)?.text ?? textIfAny(file, read);
    if (text !== null) return chartDescribedBy(readYaml(text, file), '');
  }
  return null;
};

const chartDescribedBy = (tree: YamlValue, path: string): ReleasedChart | null => {
  const [dependency, second] = itemsAt(tree, 'dependencies').filter((value) => CHART_NAME.test(textAt(value, 'name')));
  // With several Redis dependencies, the values determine which is installed.
  if (second !== undefined) return { name: `./${path}`, repository: '', version: '' };
  const name = textAt(dependency ?? tree, 'name');
  const version = textAt(dependency ?? tree, 'version');
  if (dependency !== undefined)
    return { name, version, key: textAt(dependency, 'alias') || name, repository: textAt(dependency, 'repository') };
  const repository = [
    textAt(tree, 'home'),
    ...itemsAt(tree, 'sources').map((source) => (source.kind === 'scalar' ? String(source.value) : '')),
    ...itemsAt(tree, 'maintainers').map((value) => `${textAt(value, 'name')} ${textAt(value, 'url')}`),
  ].join(' ');
  // Many other publishers also have a chart called redis, so require a known publisher.
  const isKnown = name === 'redis-ha' || (CHART_NAME.test(name) && publisherOf(repository) !== undefined);
  return isKnown ? { name, repository, version } : null;
};
