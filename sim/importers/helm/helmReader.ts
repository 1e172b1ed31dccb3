/**
 * Reads typed values of a chart by path, with the chart's defaults for missing ones. Errors name file, line and key.
 *
 * Source: Helm's documentation of values files; the values of a subchart are under its name.
 */
import type { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type Placed, placeOf, placedError } from '../placed.ts';
import { Warnings } from '../warnings.ts';
import { type YamlEntry, type YamlMap, type YamlScalar, type YamlValue, peek } from '../yamlTree.ts';
import type { Values } from './valuesFiles.ts';

/** The place of a chart's values among those of a release. */
export interface ChartPlace {
  /** All values; `global` is for all charts in them. */
  readonly values: Values;
  /** The map with the chart's values, its file, and its path: '' or for example `redis`. */
  readonly root: YamlMap;
  readonly rootFile: string;
  readonly rootPath: string;
  /** The key in this chart for a key of the chart `redis`. */
  spelled(path: string): string;
}

export class HelmReader {
  readonly file: string;
  private readonly place: ChartPlace;
  private readonly defaults: ReadonlyMap<string, string>;
  private readonly gathered: Warnings = new Warnings();

  /** `defaults`: values by path that take the place of the defaults which callers of `text` pass. */
  constructor(place: ChartPlace, defaults: Readonly<Record<string, string>> = {}) {
    this.defaults = new Map(Object.entries(defaults));
    this.file = place.values.file;
    this.place = place;
  }

  /** Null: it is not known. */
  get release(): string | null {
    return this.place.values.release ?? null;
  }

  get warnings(): readonly Sentence[] {
    return this.gathered.all;
  }

  /** The full key of a value. */
  key(path: string): string {
    const spelled = this.place.spelled(path);
    const isShared = path.startsWith('global.') && !this.place.root.entries.has('global');
    return isShared ? spelled : [this.place.rootPath, spelled].filter((part) => part !== '').join('.');
  }

  /** A warning about the value at `path`; if no file has it, the line is that of the nearest parent. */
  warn(path: string, message: Sentence): void {
    this.note(said`${placeOf(this.placed(path), this.file)}: ${message}`);
  }

  /** A warning whose text has the place already. */
  note(warning: Sentence): void {
    this.gathered.add(warning);
  }

  error(path: string, message: Sentence): ScenarioError {
    return placedError(this.placed(path), this.file, message);
  }

  /** The place of the value at `path`, or where it would be. */
  placed(path: string): Placed & { readonly file: string } {
    const { entry, file } = this.walk(path);
    const key = this.key(path);
    return { file, line: entry?.line ?? this.place.root.line, key: key === '' ? 'file' : key, text: '' };
  }

  /** The value at `path`; null if it is missing or `null`. */
  find(path: string): YamlEntry | null {
    const { entry, isWhole } = this.walk(path);
    return entry === null || !isWhole || (entry.value.kind === 'scalar' && peek(entry.value) === null) ? null : entry;
  }

  /** Whether the values say anything there, be it `null`. */
  says(path: string): boolean {
    return this.walk(path).isWhole;
  }

  /** `otherwise` is the chart's default. A `null` takes it away, and the chart's templates find nothing. */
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

  /** A list of texts. */
  texts(path: string): readonly string[] {
    const entry = this.find(path);
    if (entry === null) return [];
    if (entry.value.kind !== 'list') throw this.error(path, said`must be a list`);
    return entry.value.items.map((item) => {
      if (item.kind !== 'scalar' || item.value === null) throw this.error(path, said`must be a list of strings`);
      return String(item.value);
    });
  }

  /** The keys at the top that are not in the list, in any spelling. */
  keysBesides(known: readonly string[]): readonly string[] {
    const { root, spelled } = this.place;
    const names = known.flatMap((name) => [name, spelled(name)]);
    return [...root.entries.keys()].filter((name) => !names.includes(name));
  }

  /** Undefined: nothing is said. */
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
    // Older versions of a chart still have the older names.
    const older = own.isWhole ? own : walkFrom(from, values, path);
    return older.isWhole ? older : own;
  }
}

/** The deepest existing entry on a path, its file, and whether it is the value itself. */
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
