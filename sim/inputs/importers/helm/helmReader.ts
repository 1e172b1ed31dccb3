/**
 * Reads typed values of a chart by path, with the chart's defaults for missing ones. Errors name file, line and key.
 *
 * Source: Helm's documentation of values files; the values of a subchart are under its name.
 */
import type { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type LocatedText, formatLocation, locatedError } from '../sourceLocation.ts';
import { Warnings } from '../warnings.ts';
import { type YamlEntry, type YamlMap, type YamlScalar, type YamlValue, peek } from '../yamlTree.ts';
import type { Values } from './valuesFiles.ts';

/** The location of a chart's values within the values of a release. */
export interface ChartLocation {
  /** All values of the release, including `global`, which applies to every chart. */
  readonly values: Values;
  /** The map with the chart's values, its file, and its path: '' or for example `redis`. */
  readonly root: YamlMap;
  readonly rootFile: string;
  readonly rootPath: string;
  /** Translates a value path of the `redis` chart to this chart's equivalent. */
  spelled(path: string): string;
}

export class HelmReader {
  readonly file: string;
  private readonly place: ChartLocation;
  private readonly defaults: ReadonlyMap<string, string>;
  private readonly gathered: Warnings = new Warnings();

  /** `defaults` holds the chart's default values by path. They take precedence over `otherwise` in `text`. */
  constructor(place: ChartLocation, defaults: Readonly<Record<string, string>> = {}) {
    this.defaults = new Map(Object.entries(defaults));
    this.file = place.values.file;
    this.place = place;
  }

  /** The name of the Helm release, or null if it is unknown. */
  get release(): string | null {
    return this.place.values.release ?? null;
  }

  get warnings(): readonly Sentence[] {
    return this.gathered.all;
  }

  /** Returns a Helm value's key as the user writes it, including any subchart prefix, such as `redis.auth.enabled`. */
  key(path: string): string {
    const spelled = this.place.spelled(path);
    const isShared = path.startsWith('global.') && !this.place.root.entries.has('global');
    return isShared ? spelled : [this.place.rootPath, spelled].filter((part) => part !== '').join('.');
  }

  /** Warns about the Helm value at `path`. If the value is not set, the warning cites its nearest parent key. */
  warn(path: string, message: Sentence): void {
    this.note(said`${formatLocation(this.locate(path), this.file)}: ${message}`);
  }

  /** Adds a warning whose text already includes its location. */
  note(warning: Sentence): void {
    this.gathered.add(warning);
  }

  error(path: string, message: Sentence): ScenarioError {
    return locatedError(this.locate(path), this.file, message);
  }

  /** Returns the source location of the value at `path`, or of its nearest parent if the value is missing. */
  locate(path: string): LocatedText & { readonly file: string } {
    const { entry, file } = this.walk(path);
    const key = this.key(path);
    return { file, line: entry?.line ?? this.place.root.line, key: key === '' ? 'file' : key, text: '' };
  }

  /** The value at `path`; null if it is missing or `null`. */
  find(path: string): YamlEntry | null {
    const { entry, isWhole } = this.walk(path);
    return entry === null || !isWhole || (entry.value.kind === 'scalar' && peek(entry.value) === null) ? null : entry;
  }

  /** Whether the values set `path`, even to `null`. */
  has(path: string): boolean {
    return this.walk(path).isWhole;
  }

  /**
   * Reads a string, with `otherwise` as the chart's default. As in Helm, an explicit `null` removes the default and
   * gives ''.
   */
  text(path: string, otherwise: string): string {
    const value = this.scalar(path);
    return value === undefined ? (this.defaults.get(path) ?? otherwise) : String(value ?? '');
  }

  boolean(path: string, otherwise: boolean): boolean {
    const value = this.scalar(path);
    if (value === undefined || value === null) return value === null ? false : otherwise;
    if (typeof value !== 'boolean') throw this.error(path, said`must be true or false, not '${String(value)}'`);
    return value;
  }

  integer(path: string, otherwise: number, min: number, max: number): number {
    const value = this.scalar(path) ?? null;
    if (value === null) return otherwise;
    const number = /^\d{1,9}$/.test(String(value)) ? Number(value) : -1;
    if (number < min || number > max)
      throw this.error(path, said`must be an integer from ${min} to ${max}, not '${String(value)}'`);
    return number;
  }

  /** Reads a list of strings. Returns an empty list if the value is missing. */
  texts(path: string): readonly string[] {
    const entry = this.find(path);
    if (entry === null) return [];
    if (entry.value.kind !== 'list') throw this.error(path, said`must be a list`);
    return entry.value.items.map((item) => {
      if (item.kind !== 'scalar' || item.value === null) throw this.error(path, said`must be a list of strings`);
      return String(item.value);
    });
  }

  /**
   * Returns the top-level keys of the chart's values that are not in `known`. A key also counts as known under this
   * chart's own spelling, as given by `ChartLocation.spelled`.
   */
  keysBesides(known: readonly string[]): readonly string[] {
    const { root, spelled } = this.place;
    const names = known.flatMap((name) => [name, spelled(name)]);
    return [...root.entries.keys()].filter((name) => !names.includes(name));
  }

  /** Reads the scalar at `path`, or returns undefined if it is not set. */
  private scalar(path: string): YamlScalar | undefined {
    const { entry, isWhole } = this.walk(path);
    if (entry === null || !isWhole) return undefined;
    if (entry.value.kind !== 'scalar') throw this.error(path, said`must be a single value`);
    return entry.value.value;
  }

  private walk(path: string): Found {
    const { values, root, rootFile, spelled } = this.place;
    const isShared = path.startsWith('global.') && !root.entries.has('global');
    const from = isShared ? { map: values.tree, file: values.file } : { map: root, file: rootFile };
    const own = walkFrom(from, values, spelled(path));
    // Fall back to the Redis chart's key names, such as `master` for `primary`, which older chart versions still use.
    const older = own.isWhole ? own : walkFrom(from, values, path);
    return older.isWhole ? older : own;
  }
}

/** The deepest existing entry on a path, its file, and whether the whole path was found. */
interface Found {
  readonly entry: YamlEntry | null;
  readonly file: string;
  readonly isWhole: boolean;
}

const walkFrom = (from: { readonly map: YamlMap; readonly file: string }, values: Values, path: string): Found => {
  let value: YamlValue = from.map;
  let entry: YamlEntry | null = null;
  let { file } = from;
  for (const name of path.split('.')) {
    const next: YamlEntry | undefined = value.kind === 'map' ? value.entries.get(name) : undefined;
    if (next === undefined) return { entry, file, isWhole: false };
    entry = next;
    file = values.fileOf(next) ?? file;
    value = next.value;
  }
  return { entry, file, isWhole: true };
};
