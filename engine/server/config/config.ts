/**
 * The running configuration: every directive with its value, checked when it is set.
 * Source: config.c of Redis 7.0 (configSetCommand, loadServerConfigFromString, and the functions that apply a change).
 */
import { type Bytes, EMPTY, bytes, lower } from '../../core/bytes.ts';
import { ConfigError, InvariantError } from '../../core/errors.ts';
import type { Settings } from '../../commands/settings.ts';
import { configAlias, configName } from '../../protocol/wireNames.ts';
import { type Directive, directiveError } from './configFile.ts';
import { Acl, userOfLine } from '../access/acl.ts';
import { COMMAND_METADATA } from '../catalogue/commandMetadata.ts';
import { laterMetadataLines } from '../catalogue/laterCommands.ts';
import { type DirectiveValue, InvalidValue, parseMemory, parseValue } from './configValues.ts';
import { formatOutputLimits, parseOutputLimits } from './outputLimitValues.ts';
import { type VersionDirectives, directivesOf } from './versionDirectives.ts';
import { PARAMETERS, type Parameter } from './parameters.ts';
import { ENGINE_DEFAULT_VERSION, type Version } from '../../versions.ts';

/** Applies a directive's new value. Returns `null` or nothing on success, or the reason for the failure. */
type Listener = () => string | null | void;

const SENTINEL = 'sentinel';

export const LOADING_PROBLEM = 'LOADING Redis is loading the dataset in memory';

export interface ShownDirective {
  readonly name: string;
  readonly value: Bytes;
  readonly isHidden: boolean;
}

/** A directive and its current value as text. */
export interface CurrentDirectiveValue {
  readonly parameter: Parameter;
  readonly value: Bytes;
  readonly isDefault: boolean;
  /** Whether the value comes from a function rather than from the configuration. */
  readonly isComputed: boolean;
}

/** A `rename-command` directive. An empty new name removes the command. */
export interface CommandRename {
  readonly directive: Directive;
  readonly from: Bytes;
  readonly to: Bytes;
}

const PARAMETERS_BY_NAME: ReadonlyMap<string, Parameter> = new Map(
  PARAMETERS.map((parameter) => [parameter.name, parameter]),
);

/** The default value of each directive, parsed once and shared by all `Config` instances. */
const DEFAULT_VALUES: ReadonlyMap<string, DirectiveValue> = new Map(
  PARAMETERS.map((parameter) => [parameter.name, defaultValue(parameter, parameter.default)]),
);

function defaultValue(parameter: Parameter, text: string): DirectiveValue {
  const value = parseValue(parameter, bytes(text));
  if (value instanceof InvalidValue) throw new InvariantError(`bad default of ${parameter.name}`);
  return value;
}

/** A server's running configuration. Each value is validated when it is set. */
export class Config implements Settings {
  readonly version: Version;
  readonly acl: Acl;
  /** Whether the configuration contains `user` lines. */
  hasUserLines = false;
  readonly renames: CommandRename[] = [];
  private readonly values: Map<string, DirectiveValue>;
  private readonly parameters: ReadonlyMap<string, Parameter>;
  private readonly directives: VersionDirectives;
  private readonly listeners: Map<string, Listener> = new Map();
  private readonly computed: Map<string, () => Bytes> = new Map();

  /**
   * `facts` describes the commands for which users can be granted permissions. A function is called when they are first needed. Default: the commands of a data server.
   */
  constructor(facts?: readonly string[] | (() => readonly string[]), version: Version = ENGINE_DEFAULT_VERSION) {
    this.version = version;
    this.acl = new Acl(
      this,
      typeof facts === 'function'
        ? facts
        : () =>
            facts ?? [
              ...COMMAND_METADATA,
              ...laterMetadataLines(version.behaviour).filter((fact) => !fact.startsWith('sentinel|')),
            ],
    );
    this.values = new Map(DEFAULT_VALUES);
    this.directives = directivesOf(version);
    const { parameters, lacks, givenUp } = this.directives;
    this.parameters =
      parameters.length === 0
        ? PARAMETERS_BY_NAME
        : new Map(
            [...PARAMETERS, ...parameters]
              .filter(({ name }) => !givenUp.includes(name) && !(lacks.includes(name) && configAlias(name) === null))
              .map((parameter) => [parameter.name, parameter]),
          );
    for (const parameter of parameters) this.values.set(parameter.name, defaultValue(parameter, parameter.default));
    for (const [name, text] of Object.entries(version.defaults))
      this.values.set(name, defaultValue(PARAMETERS_BY_NAME.get(name) as Parameter, text));
  }

  number(name: string): number {
    return this.values.get(name) as number;
  }

  flag(name: string): boolean {
    return this.values.get(name) as boolean;
  }

  text(name: string): Bytes {
    return this.values.get(name) as Bytes;
  }

  /**
   * Calls `listener` after each change of a directive. If it returns an error, the change is undone. One listener per
   * directive.
   */
  onChange(name: string, listener: Listener): void {
    this.listeners.set(name, listener);
  }

  /**
   * Applies directives from a file or the command line, in order. Throws a `ConfigError` that gives the location of an
   * invalid directive.
   */
  load(directives: readonly Directive[]): void {
    let saveWasSet = false;
    const users: Directive[] = [];
    for (const directive of directives) {
      const name = this.nameOf(directive.name);
      if (name === 'user') {
        users.push(directive);
        continue;
      }
      if (name === 'rename-command') {
        this.addRename(directive);
        continue;
      }
      // The caller has already handled a `sentinel` directive without arguments.
      if (name === SENTINEL && directive.values.length === 0) continue;
      if (this.directives.givenUp.includes(name) && directive.values.length === 1) continue;
      if (name === SENTINEL) throw directiveError(directive, 'sentinel directive while not in sentinel mode');
      const parameter = this.parameterOf(directive.name);
      if (parameter === undefined) {
        throw directiveError(directive, 'Bad directive or wrong number of arguments');
      }
      const isWrong =
        name === 'replicaof'
          ? directive.values.length === 0
          : !['words', 'shutdown'].includes(parameter.kind.kind) && directive.values.length !== 1;
      if (isWrong) throw directiveError(directive, 'wrong number of arguments');
      let value: Bytes = directive.values.join(' ') as Bytes;
      if (name === 'save') {
        if (!this.version.behaviour.readsSeveralSavePoints && value !== '' && directive.values.length !== 2) {
          if (saveWasSet) continue;
          value = EMPTY;
        }
        // Several `save` lines are joined; an empty one removes those before it.
        if (saveWasSet && value !== '' && this.text('save') !== '') value = `${this.text('save')} ${value}` as Bytes;
        saveWasSet = true;
      }
      const problem = this.assign(parameter, value);
      if (problem !== null) throw directiveError(directive, problem);
    }
    if (this.flag('cluster-enabled') && !['', 'no one'].includes(lower(this.text('replicaof')))) {
      throw new ConfigError('replicaof directive not allowed in cluster mode');
    }
    this.acl.defaultUser.setPassword(this.text('requirepass'));
    // Users are loaded last, so they override other directives about access.
    this.loadUsers(users);
  }

  /**
   * Implements CONFIG SET: changes all the directives or none. Returns `null` on success, or the error text that
   * follows `ERR `; `LOADING_PROBLEM` is a complete error text.
   *
   * With `mayChangeProtected`, protected directives may be changed too. With `isLoading`, directives that cannot change
   * during loading are rejected.
   */
  set(pairs: readonly (readonly [Bytes, Bytes])[], mayChangeProtected = false, isLoading = false): string | null {
    const { unknown, immutable, invalid } = this.directives.errors;
    const failed = (spelled: Bytes, problem: string): string =>
      invalid(spelled, problem, pairs.find(([name]) => lower(name) === lower(spelled))?.[1] ?? '');
    const chosen: Parameter[] = [];
    // A request may contain both the legacy and the current name of a directive. The last value wins.
    const names: Bytes[] = pairs.map(([spelled]) => lower(spelled));
    for (const [index, [spelled]] of pairs.entries()) {
      const parameter = this.parameterOf(lower(spelled));
      if (parameter === undefined || this.directives.onlyAtStart.includes(parameter.name)) return unknown(spelled);
      if (!parameter.mutable) return immutable(spelled);
      if (parameter.isProtected === true && !mayChangeProtected) return failed(spelled, "can't set protected config");
      if (isLoading && parameter.waitsForLoading === true) return LOADING_PROBLEM;
      if (names.indexOf(lower(spelled)) < index) return failed(spelled, 'duplicate parameter');
      chosen.push(parameter);
    }
    const before = new Map(chosen.map(({ name }) => [name, this.values.get(name) as DirectiveValue]));
    for (const [index, [, value]] of pairs.entries()) {
      const problem = this.assign(chosen[index] as Parameter, value);
      if (problem === null) continue;
      this.restore(before);
      return failed(names[index] as Bytes, problem);
    }
    if (names.includes(BACKLOG_SIZE))
      this.values.set(BACKLOG_SIZE, Math.max(this.number(BACKLOG_SIZE), BACKLOG_BYTES_MIN));
    for (const [index, { name }] of chosen.entries()) {
      const problem = this.listeners.get(name)?.() ?? null;
      if (problem === null) continue;
      this.restore(before);
      for (const { name: applied } of chosen.slice(0, index)) this.listeners.get(applied)?.();
      return failed(names[index] as Bytes, problem);
    }
    if (chosen.some(({ name }) => name === 'requirepass')) this.acl.defaultUser.setPassword(this.text('requirepass'));
    return null;
  }

  /**
   * Returns a directive's current value in the format that CONFIG SET accepts, or `null` for an unknown directive.
   * Legacy names are accepted.
   */
  presentText(name: Bytes): Bytes | null {
    const value = this.values.get(this.nameOf(lower(name)));
    return value === undefined ? null : format(value);
  }

  /** Returns the internal name for any lower-case spelling of a directive. */
  nameOf(spelled: string): string {
    return this.directives.names.get(spelled) ?? configName(spelled);
  }

  /** Whether there is a directive with this internal name. */
  isKnown(name: string): boolean {
    return this.parameters.has(name);
  }

  /** Returns the name under which this version writes a directive, or `null` if it does not have the directive. */
  writtenName(spelled: string): string | null {
    const name = this.nameOf(spelled);
    if (!this.isKnown(name)) return null;
    return this.directives.lacks.includes(name) ? configAlias(name) : name;
  }

  /** Iterates over all directives and their values, in table order. */
  *present(): Generator<CurrentDirectiveValue, void> {
    for (const parameter of this.parameters.values()) {
      const computed = this.computed.get(parameter.name);
      const value = computed?.() ?? format(this.values.get(parameter.name) as DirectiveValue);
      const olderName = this.directives.lacks.includes(parameter.name) ? configAlias(parameter.name) : null;
      yield {
        parameter: olderName === null ? parameter : { ...parameter, name: olderName },
        value,
        isDefault: value === (this.version.defaults[parameter.name] ?? parameter.default),
        isComputed: computed !== undefined,
      };
    }
  }

  /** Iterates over all directives and their values as CONFIG GET shows them, including legacy names. */
  *list(): Generator<ShownDirective, void> {
    for (const { parameter, value } of this.present()) {
      const isHidden = parameter.isHidden === true;
      if (!this.directives.onlyAtStart.includes(parameter.name)) yield { name: parameter.name, value, isHidden };
      const alias = configAlias(parameter.name);
      if (alias !== null) yield { name: alias, value, isHidden };
      for (const [later, name] of this.directives.names)
        if (name === parameter.name) yield { name: later, value, isHidden };
    }
  }

  /** Registers a function that computes the value of a directive that commands can change, such as `replicaof`. */
  compute(name: string, value: () => Bytes): void {
    this.computed.set(name, value);
  }

  private parameterOf(spelled: string): Parameter | undefined {
    return this.directives.lacks.includes(spelled) ? undefined : this.parameters.get(this.nameOf(spelled));
  }

  private addRename(directive: Directive): void {
    const [from, to, ...others] = directive.values;
    if (from === undefined || to === undefined || others.length > 0) {
      throw directiveError(directive, 'Bad directive or wrong number of arguments');
    }
    this.renames.push({ directive, from, to });
  }

  private loadUsers(directives: readonly Directive[]): void {
    const names: Bytes[] = [];
    for (const directive of directives) {
      const [name] = directive.values;
      if (name === undefined) throw directiveError(directive, 'Bad directive or wrong number of arguments');
      const user = names.includes(name)
        ? `Error in user declaration '${name}': ${DUPLICATE_USER}`
        : userOfLine(this.acl, directive.values);
      if (typeof user === 'string') throw directiveError(directive, user);
      names.push(name);
      this.acl.set(user);
    }
    this.hasUserLines = names.length > 0;
  }

  private assign(parameter: Parameter, value: Bytes): string | null {
    const parsed = parseValue(parameter, value);
    if (parsed instanceof InvalidValue) return parsed.text;
    this.values.set(parameter.name, parameter.name === OUTPUT_LIMITS ? this.mergeOutputLimits(value) : parsed);
    return null;
  }

  /** Merges `value` into the current `client-output-buffer-limit`. Client classes that it omits keep their limits. */
  private mergeOutputLimits(value: Bytes): Bytes {
    const limits = parseOutputLimits(
      `${this.values.get(OUTPUT_LIMITS) as Bytes} ${lower(value)}` as Bytes,
      parseMemory,
    );
    if (limits === null) throw new InvariantError('limits are checked before they are merged');
    return formatOutputLimits(limits);
  }

  private restore(before: ReadonlyMap<string, DirectiveValue>): void {
    for (const [name, value] of before) this.values.set(name, value);
  }
}

const BACKLOG_SIZE = bytes('repl-backlog-size');
/** The minimum to which CONFIG SET raises `repl-backlog-size`. A configuration file may set a smaller size. */
const BACKLOG_BYTES_MIN = 16 * 1024;
const OUTPUT_LIMITS = 'client-output-buffer-limit';
const DUPLICATE_USER = 'Duplicate user found. A user can only be defined once in config files';

const format = (value: DirectiveValue): Bytes =>
  typeof value === 'boolean' ? bytes(value ? 'yes' : 'no') : bytes(String(value));
