/**
 * Reads typed values from a Compose file's tree; errors name file, line and key. It also collects warnings, each once.
 *
 * Source: compose-spec; `environment` and `labels` may be lists or maps, with the same meaning.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import {
  type LocatedText,
  type SourceLocation,
  formatLocation,
  locatedError,
  resolveFromFile,
} from '../sourceLocation.ts';
import { ASSUMED_PASSWORDS, type ReadText, UnreadableFileError } from '../../../model/topology/topology.ts';
import { type YamlEntry, type YamlMap, type YamlValue, flattenToText } from '../yamlTree.ts';
import { Warnings, routine } from '../warnings.ts';
import { type ComposeVariables, type ValueOf, interpolate } from '../shell/interpolation.ts';
import { readEnvFile } from './envFile.ts';
import { type CannotStartError, type StartupExit, cannotStart } from '../cannotStart.ts';
import { checkLines } from '../conf/checkLines.ts';
import type { ConfLine } from '../conf/redisConf.ts';
import type { TaggedImage } from '../imageVersions.ts';
import { omissionIn } from '../omitted.ts';
import { isSecretName } from '../../../model/secrets/secretNames.ts';
import { secretsInVariable } from '../secrets/findSecrets.ts';

/** Variables and labels that importers use. */
const RELEVANT_NAMES = /^(?:(?:REDIS|VALKEY|ALLOW_EMPTY)_|faultline\.)/;

/**
 * Several Compose files are merged into one range of line numbers, each offset by this amount. Line 1 of the second
 * file is `FILE_LINES + 1`.
 */
export const FILE_LINES = 2_000_000;

/** The maximum number of unset variables in one string that are assumed to be passwords. */
const ASSUMED_MAX = 32;

/** Whether `template` uses the variable `name` where a password is expected. */
const isUsedAsPassword = (name: string, template: string, key: string): boolean => {
  const marker = 'the-marked-variable';
  const { text } = interpolate(template, (one) => (one === name ? marker : undefined));
  return secretsInVariable(key.replace(/.*\./, ''), text).includes(marker);
};

export class ComposeReader {
  /** The first Compose file, whose name identifies the whole project. */
  readonly file: string;
  private readonly files: readonly string[];
  private readonly read: ReadText;
  /** The variables that the user passes from the shell or with `--env`. */
  private readonly userVariables: ComposeVariables;
  /** For each Compose file in `files`, the first file of its project. `.env` is read from that file's directory. */
  private readonly roots: readonly string[];
  /** The variables of each `.env` file read so far, keyed by the first Compose file of its project. */
  private readonly variables: Map<string, ComposeVariables> = new Map();
  /** The services whose build could not be understood, with the reason. */
  readonly unbuilt: Map<string, Sentence> = new Map();
  /** The `build` entries of the project, by the names of their images. See `builtImages.ts`. */
  builds: Map<string, YamlEntry> = new Map();
  /** The source line of each user-written directive, keyed by the directive's argument array. */
  readonly written: Map<readonly string[], ConfLine> = new Map();
  /**
   * The YAML key paths whose variables, files or scripts could not be resolved. They may configure the real server in
   * ways that the importer cannot see.
   */
  readonly unknown: Set<string> = new Set();
  private readonly gathered: Warnings = new Warnings();
  /**
   * The variables for which a "default value used" warning was given, so that each is reported once. `usedFromOutside`
   * does the same for values from the shell or `--env`.
   */
  private readonly defaulted: Set<string> = new Set();
  private readonly usedFromOutside: Set<string> = new Set();
  /** Variables that are not set, and are assumed to hold a password. */
  private readonly passwords: Set<string> = new Set();
  /** Warnings about `.env` variables, by name. Each is reported only when its variable is used. */
  private readonly pending: Map<string, readonly Sentence[]> = new Map();
  private isLenient = false;

  constructor(
    files: readonly string[],
    read: ReadText,
    given: Readonly<Record<string, string>>,
    roots: readonly string[] = [],
  ) {
    this.roots = roots;
    this.file = files[0] ?? '';
    this.files = files;
    this.read = read;
    this.userVariables = new Map(Object.entries(given));
  }

  /**
   * Returns a throwaway reader for a service that may be unrelated to Redis. It has separate warnings and allows unset
   * variables.
   */
  scratchReader(): ComposeReader {
    const reader = new ComposeReader(this.files, this.read, Object.fromEntries(this.userVariables), this.roots);
    reader.isLenient = true;
    reader.builds = this.builds;
    return reader;
  }

  readonly valueOf: ValueOf = (name) => this.valueAt(name, 1);

  /** Returns the first Compose file of the project that contains `line`, a line number across all merged files. */
  projectAt(line: number): string {
    return this.roots[Math.floor(line / FILE_LINES)] ?? this.file;
  }

  /** Returns a variable's value from the user, or else from the `.env` of the Compose project that contains `line`. */
  private valueAt(name: string, line: number): string | undefined {
    if (this.userVariables.has(name)) return this.userVariables.get(name);
    const root = this.projectAt(line);
    const variables = this.variables.get(root) ?? this.readVariables(root);
    this.variables.set(root, variables);
    for (const warning of this.pending.get(name) ?? []) this.note(warning);
    return variables.get(name);
  }

  /** Converts a location with a project-wide line number to the actual file and the line within that file. */
  locate<Where extends SourceLocation>(place: Where): Where {
    const file = this.files[Math.floor(place.line / FILE_LINES)];
    return place.line < FILE_LINES || file === undefined ? place : { ...place, file, line: place.line % FILE_LINES };
  }

  get warnings(): readonly Sentence[] {
    return this.gathered.all;
  }

  warn(line: number, key: string, message: Sentence): void {
    this.warnAt({ line, key }, message);
  }

  warnAt(placed: SourceLocation, message: Sentence): void {
    if (['script', 'file'].includes(omissionIn(message) ?? '')) this.unknown.add(placed.key);
    this.note(said`${formatLocation(this.locate(placed), this.file)}: ${message}`);
  }

  /** Adds a warning whose text already includes its location. */
  note(warning: Sentence): void {
    this.gathered.add(warning);
  }

  error(line: number, key: string, message: Sentence): ScenarioError {
    return this.errorAt({ line, key }, message);
  }

  errorAt(placed: SourceLocation, message: Sentence): ScenarioError {
    return locatedError(this.locate(placed), this.file, message);
  }

  /** The error for a container whose real server, image or script would exit. */
  cannotStart(placed: SourceLocation, exit: StartupExit): CannotStartError {
    return cannotStart(this.locate(placed), this.file, exit);
  }

  /**
   * Validates configuration lines with `checkLines`, and records and returns the lines that some server version
   * accepts.
   */
  checked(lines: readonly ConfLine[], kind: 'redis' | 'sentinel', image: TaggedImage | null): readonly ConfLine[] {
    const kept = checkLines(lines, kind, this.file, (warning) => this.note(warning), image);
    for (const line of kept) this.written.set(line.words, line);
    return kept;
  }

  map(entry: YamlEntry, key: string): YamlMap {
    if (entry.value.kind !== 'map') throw this.error(entry.line, key, said`must be a map`);
    return entry.value;
  }

  /**
   * Returns a scalar as text, with variables substituted. If `isRead` is true, the value affects what runs, so an unset
   * variable is an error unless it is a password. `before` is the preceding argument, which may be a password option.
   */
  text(value: YamlValue, line: number, key: string, isRead: boolean = true, before: string = ''): string {
    if (value.kind !== 'scalar' || value.value === null) throw this.error(line, key, said`must be a string`);
    const template = String(value.value);
    const assumed = new Map<string, string>();
    const valueOf: ValueOf = (name) => {
      const isNew = isRead && this.userVariables.has(name) && !this.usedFromOutside.has(name);
      if (isNew) this.warn(line, key, said`variable ${name} takes its value from the shell or --env`);
      if (isNew) this.usedFromOutside.add(name);
      return assumed.get(name) ?? this.valueAt(name, line);
    };
    const isPassword = (name: string): boolean =>
      this.passwords.has(name) || isSecretName(name) || isUsedAsPassword(name, `${before} ${template}`.trim(), key);
    let { text, defaulted, missing } = interpolate(template, valueOf);
    while (missing !== null && assumed.size < ASSUMED_MAX && isPassword(missing)) {
      assumed.set(missing, this.assumePassword(missing, line, key));
      ({ text, defaulted, missing } = interpolate(template, valueOf));
    }
    if (missing !== null && (!isRead || this.isLenient)) {
      this.unknown.add(key);
      this.warn(line, key, said`variable ${missing} is not set; using an empty string`);
    } else if (missing !== null) {
      throw this.error(
        line,
        key,
        said`variable ${missing} is not set; add it to .env next to the file, pass --env ${missing}=VALUE, or give it a default: ${`\${${missing}:-value}`}`,
      );
    }
    for (const name of defaulted.filter((one) => !this.defaulted.has(one))) {
      this.defaulted.add(name);
      this.warn(line, key, routine(said`variable ${name} is not set; using its default`));
    }
    return text;
  }

  optionalText(map: YamlMap, name: string, path: string): LocatedText | null {
    const entry = map.entries.get(name);
    if (entry === undefined) return null;
    const key = `${path}.${name}`;
    return this.locate<LocatedText>({ line: entry.line, key, text: this.text(entry.value, entry.line, key) });
  }

  /** Parses a decimal integer from `min` to `max`. Throws `ScenarioError` otherwise. */
  integer(placed: LocatedText, min: number, max: number): number {
    const value = /^\d{1,9}$/.test(placed.text) ? Number(placed.text) : -1;
    if (value < min || value > max) {
      throw this.errorAt(placed, said`must be an integer from ${min} to ${max}, not '${placed.text}'`);
    }
    return value;
  }

  /** Reads a list of strings or the keys of a map, as in `depends_on` and `networks`. */
  names(map: YamlMap, name: string, path: string): readonly LocatedText[] {
    const entry = map.entries.get(name);
    if (entry === undefined) return [];
    const key = `${path}.${name}`;
    if (entry.value.kind === 'map') {
      return [...entry.value.entries].map(([text, item]) => this.locate<LocatedText>({ line: item.line, key, text }));
    }
    return this.list(entry, key).map((item) =>
      this.locate<LocatedText>({ line: item.line, key, text: this.text(item, item.line, key) }),
    );
  }

  list(entry: YamlEntry, key: string): readonly YamlValue[] {
    if (entry.value.kind === 'scalar' && entry.value.value === null) return [];
    if (entry.value.kind !== 'list') throw this.error(entry.line, key, said`must be a list`);
    return entry.value.items;
  }

  /**
   * Reads `environment` or `labels`, as `- NAME=value` or `NAME: value`. A name without a value takes it from the shell
   * or `.env`.
   */
  pairs(map: YamlMap, name: string, path: string): ReadonlyMap<string, LocatedText> {
    const pairs = new Map<string, LocatedText>();
    const entry = map.entries.get(name);
    if (entry === undefined) return pairs;
    const key = `${path}.${name}`;
    if (entry.value.kind === 'map') {
      for (const [variable, item] of entry.value.entries) {
        const empty = item.value.kind === 'scalar' && item.value.value === null;
        const place = `${key}.${variable}`;
        const text = empty
          ? this.inherited(variable, item.line, place, entry)
          : this.text(item.value, item.line, place, RELEVANT_NAMES.test(variable));
        pairs.set(variable, this.locate({ line: item.line, key: place, text }));
      }
      return pairs;
    }
    for (const item of this.list(entry, key)) {
      const line = this.text(item, item.line, key, item.kind !== 'scalar' || RELEVANT_NAMES.test(String(item.value)));
      const equals = line.indexOf('=');
      const variable = equals < 0 ? line : line.slice(0, equals);
      const place = `${key}.${variable}`;
      if (pairs.has(variable)) this.warn(item.line, place, said`is specified twice; the last value is used`);
      pairs.set(
        variable,
        this.locate({
          line: item.line,
          key: place,
          text: equals < 0 ? this.inherited(variable, item.line, place, entry) : line.slice(equals + 1),
        }),
      );
    }
    return pairs;
  }

  /**
   * Returns a placeholder for an unset password variable, and warns once. The actual password does not affect the run.
   */
  private assumePassword(name: string, line: number, key: string): string {
    if (!this.passwords.has(name))
      this.warn(line, key, said`variable ${name} is not set; assuming that it holds a password`);
    this.passwords.add(name);
    return ASSUMED_PASSWORDS.ofSecret;
  }

  /**
   * Returns the value of a variable that is listed without one, and is therefore inherited from the shell or `.env`.
   */
  private inherited(name: string, line: number, key: string, pairs: YamlEntry): string {
    const value = this.valueAt(name, line);
    if (value !== undefined) return value;
    if (isSecretName(name) && !flattenToText(pairs.value).includes('ALLOW_EMPTY_PASSWORD'))
      return this.assumePassword(name, line, key);
    this.unknown.add(key);
    return '';
  }

  /** Reads the `.env` file next to `root`. Returns no variables if the file does not exist. */
  private readVariables(root: string): ComposeVariables {
    const file = resolveFromFile(root, '.env');
    try {
      const found = readEnvFile(
        this.read(file),
        () => undefined,
        (line, key, message) => {
          const warning = said`${formatLocation({ line, key }, file)}: ${message}`;
          if (key === 'file') this.note(warning);
          else this.pending.set(key, [...(this.pending.get(key) ?? []), warning]);
        },
      );
      return new Map(found.map(({ name, value }) => [name, value]));
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      if (error instanceof UnreadableFileError) this.note(said`${error.said}; its variables are not set`);
      return new Map();
    }
  }
}
