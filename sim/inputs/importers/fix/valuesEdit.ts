/**
 * Edits a chart's values as one tree, even if they come from several files and manifests.
 *
 * Invariant: a value is changed in the source with the highest precedence that sets it. If that source cannot be
 * edited, or no source has the value, it is set in `target`.
 */
import type { Chart } from '../helm/helmChart.ts';
import { HelmReader } from '../helm/helmReader.ts';
import { defaultsOf, knownChart } from '../helm/knownCharts.ts';
import { type YamlMap, entryAt } from '../yamlTree.ts';
import type { YamlEdit } from './yamlEdit.ts';

export interface ValuesSource {
  /** The source's values before any edit. */
  readonly tree: YamlMap;
  /** Returns an editor for the value at `path` in this source, or null if it cannot be edited. */
  at(path: readonly string[]): YamlEdit | null;
  /** Whether the source takes values as strings, like `helm --set`. */
  readonly isText?: boolean;
}

export class ValuesEdit {
  readonly chart: Chart;
  /**
   * Reads the Helm values as they were before any edit. Paths use the Redis charts' key names, such as `master`, even
   * for Valkey charts.
   */
  readonly reader: HelmReader;
  private readonly sources: readonly ValuesSource[];
  private readonly target: YamlEdit;

  /** Later `sources` override earlier ones. `target` receives the values that no editable source has. */
  constructor(chart: Chart, sources: readonly ValuesSource[], target: YamlEdit) {
    this.chart = chart;
    this.reader = new HelmReader(chart.place, defaultsOf(knownChart(chart.kind, chart.product), chart.version));
    this.sources = sources;
    this.target = target;
  }

  set(path: string, value: unknown): boolean {
    return this.change(path, value, (place, spelled) => place.set([], spelled));
  }

  /**
   * Like `set`, but if the value comes from a YAML alias, edits the anchor that the alias refers to. Used for
   * configuration text and lists of settings.
   */
  rewrite(path: string, value: string | readonly string[]): boolean {
    return this.change(path, value, (place, spelled) => place.rewrite([], spelled));
  }

  /** Sets a value, unless the user's values already set it. */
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

  /**
   * Translates a values path to this chart's keys, such as `master` to `primary` for Valkey. Keeps the Redis names if
   * the user's values use them, as older Valkey charts do.
   */
  private keysOf(path: string): readonly string[] {
    const { root, rootPath, spelled } = this.chart.place;
    const [own, older] = [spelled(path).split('.'), path.split('.')];
    const depth = (keys: readonly string[]): number =>
      keys.findLastIndex((_, index) => entryAt(root, ...keys.slice(0, index + 1)) !== null);
    return [...(rootPath === '' ? [] : [rootPath]), ...(depth(older) > depth(own) ? older : own)];
  }
}
