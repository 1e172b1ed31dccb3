/**
 * The values of a chart as one, for editing, whatever files and manifests they come from.
 *
 * Always holds: a value is changed in the source that has the last word. If that cannot be edited, or no source has the
 * value, it is set in the target.
 */
import type { Chart } from '../helm/helmChart.ts';
import { HelmReader } from '../helm/helmReader.ts';
import { defaultsOf, knownChart } from '../helm/knownCharts.ts';
import { type YamlMap, entryAt } from '../yamlTree.ts';
import type { YamlEdit } from './yamlEdit.ts';

export interface ValuesSource {
  /** Its values before any change. */
  readonly tree: YamlMap;
  /** Where it has the value at a path; null if that cannot be edited. */
  at(path: readonly string[]): YamlEdit | null;
  /** It takes values as texts, like `--set`. */
  readonly isText?: boolean;
}

export class ValuesEdit {
  readonly chart: Chart;
  /** The values before any change. Its paths, like all here, have the names of the charts for Redis. */
  readonly reader: HelmReader;
  private readonly sources: readonly ValuesSource[];
  private readonly target: YamlEdit;

  /** Later `sources` win. */
  constructor(chart: Chart, sources: readonly ValuesSource[], target: YamlEdit) {
    this.chart = chart;
    this.reader = new HelmReader(chart.place, defaultsOf(knownChart(chart.kind, chart.product), chart.version));
    this.sources = sources;
    this.target = target;
  }

  set(path: string, value: unknown): boolean {
    return this.change(path, value, (place, spelled) => place.set([], spelled));
  }

  /** For texts and lists of settings: see `YamlEdit.rewrite`. */
  rewrite(path: string, value: string | readonly string[]): boolean {
    return this.change(path, value, (place, spelled) => place.rewrite([], spelled));
  }

  /** Sets a value unless the user has one. */
  setDefault(path: string, value: unknown): boolean {
    return this.reader.text(path, '') !== '' || this.set(path, value);
  }

  private change(path: string, value: unknown, write: (place: YamlEdit, value: unknown) => boolean): boolean {
    const keys = this.keysOf(path);
    const source = this.sources.findLast(({ tree }) => entryAt(tree, ...keys) !== null);
    const place = source?.at(keys) ?? null;
    if (place === null) return write(this.target.at(...keys), value);
    return source?.isText === true
      ? (typeof value !== 'object' || value === null) && write(place, String(value))
      : write(place, value);
  }

  /** Older versions of the charts for Valkey have the names of those for Redis. */
  private keysOf(path: string): readonly string[] {
    const { root, rootPath, spelled } = this.chart.place;
    const [own, older] = [spelled(path).split('.'), path.split('.')];
    const depth = (keys: readonly string[]): number =>
      keys.findLastIndex((_, index) => entryAt(root, ...keys.slice(0, index + 1)) !== null);
    return [...(rootPath === '' ? [] : [rootPath]), ...(depth(older) > depth(own) ? older : own)];
  }
}
