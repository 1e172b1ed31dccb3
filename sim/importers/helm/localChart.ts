/**
 * A chart that a release installs from a folder of its repository: a copy of a supported chart, or a chart that depends
 * on one.
 *
 * Source: Helm's documentation, "The Chart.yaml File" and "Chart Dependencies".
 */
import { entryAt, itemsAt, readYaml, textAt } from '../yamlTree.ts';
import { CHART_NAME, type ReleasedChart, makerOf } from './helmChart.ts';
import { type FilesBeside, findValueFile } from './namedValueFiles.ts';
import { type Part, readValues } from './valuesFiles.ts';

export interface LocalChart {
  readonly chart: ReleasedChart;
  /** Its own values.yaml, which a copy may have changed. */
  readonly values: readonly Part[];
  /** The files that were read. */
  readonly files: readonly string[];
}

/** Null: there is no Chart.yaml at that path, or it names no supported chart. Throws `ScenarioError`. */
export const findLocalChart = (manifestFile: string, path: string, beside: FilesBeside): LocalChart | null => {
  const described = path === '' ? null : findValueFile(manifestFile, path, 'Chart.yaml', beside);
  if (described === null) return null;
  const tree = readYaml(described.text, described.file);
  // A file that the user passes matches by the end of its path, so it may be an override with the same name.
  const ownValues = described.file.replace(/Chart\.yaml$/, 'values.yaml');
  const defaults = findValueFile(manifestFile, path, 'values.yaml', {
    ...beside,
    given: beside.given.filter(({ file }) => file === ownValues),
  });
  const values =
    defaults === null || defaults.text.trim() === ''
      ? []
      : [{ file: defaults.file, tree: readValues([defaults]).tree }];
  const files = [described.file, ...(defaults === null ? [] : [defaults.file])];
  const [dependency, second] = itemsAt(tree, 'dependencies').filter((one) => CHART_NAME.test(textAt(one, 'name')));
  // Of several dependencies, the values tell which one is installed.
  if (dependency !== undefined) {
    const name = textAt(dependency, 'name');
    const key = textAt(dependency, 'alias') || name;
    const chart = { name, key, repository: textAt(dependency, 'repository'), version: textAt(dependency, 'version') };
    return { chart: second === undefined ? chart : { name: path, repository: '', version: '' }, values, files };
  }
  const name = textAt(tree, 'name');
  const origins = [entryAt(tree, 'home')?.value, ...itemsAt(tree, 'sources')];
  const repository = [
    ...origins.map((origin) => (origin?.kind === 'scalar' ? String(origin.value) : '')),
    ...itemsAt(tree, 'maintainers').map((one) => `${textAt(one, 'name')} ${textAt(one, 'url')}`),
  ].join(' ');
  // Many charts of other makers are called redis too.
  const isKnown = name === 'redis-ha' || (CHART_NAME.test(name) && makerOf(repository) !== undefined);
  return isKnown ? { chart: { name, repository, version: textAt(tree, 'version') }, values, files } : null;
};
