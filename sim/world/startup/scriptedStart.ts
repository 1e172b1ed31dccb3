/**
 * Performs one start of a process that has a start script. It runs the init containers if the pod is new, then the
 * container's command, and then starts the server with the configuration that these scripts produced. The first start
 * runs no scripts: it reuses the results from when the importer ran them.
 *
 * Invariant: anything that cannot be interpreted is reported as not modelled. If the server's command then stays
 * unknown, the server starts with the topology's directives. `start` is called at most once.
 */
import {
  type Bytes,
  Config,
  type Host,
  type Said,
  VERSION_NAMES,
  type VersionName,
  directiveProblem,
  ms,
  said,
  versionOf,
} from '../../../engine/index.ts';
import type { ShellRunResult } from '../shell/shellRun.ts';
import { ShellProblem } from '../shell/shellSyntax.ts';
import { drive } from '../shell/scriptEnvironment.ts';
import { ADDRESS_TOKEN, type StartScript } from '../../model/topology/startScript.ts';
import { type ProcessSpec, VERSION_DEFAULT } from '../../model/topology/topology.ts';
import type { DataFiles } from './containerFiles.ts';
import { hostNetwork } from './hostNetwork.ts';
import { mergeDirectives } from './mergeDirectives.ts';
import type { ScriptState } from './scriptState.ts';
import type { Lines } from './serverLines.ts';
import { StoredContainer } from './storedScript.ts';

/** The services that the platform provides to a start script. */
export interface ScriptPlatform {
  /** The machine's current address. */
  readonly address: Bytes;
  readonly state: ScriptState;
  readonly data: DataFiles;
  /** Returns the current text of the server's configuration file, or null if there is none. */
  config(): string | null;
  /**
   * Returns the address in a name's DNS record, even if lookups do not return it now, or null if there is no record.
   */
  recorded(name: string): string | null;
  /** Translates an address to the address that the Host connects to. Returns null if connecting is not allowed. */
  reach(address: Bytes): Bytes | null;
  omitted(message: Said): void;
  /** Called when the init containers have succeeded, and the main container starts. */
  initialised(): void;
}

/** How the server is started. */
export interface Launch {
  readonly directives: Lines;
  readonly hasFile: boolean;
  /** Whether the configuration file still has everything that the server wrote to it earlier. */
  readonly isSaved: boolean;
}

const INIT_DONE_EVERY_MS = 100;

/** Returns the warning that an unsupported program in a start script was skipped. */
export const skippedProgram = (program: string, line: number): Said =>
  said`line ${line} of the script: '${program}' cannot be interpreted, and is assumed to succeed without any effect`;

/** Returns the warning that a start script queried a name with braces, or null for any other name. */
export const askedWithBraces = (host: string): Said | null =>
  /\{.*(?:\.\.|,).*\}/.test(host)
    ? said`queries ${host}, since only bash expands such braces; list the names instead`
    : null;

/** Returns the warning that a start script queried a host that is not simulated. */
export const askedOutside = (host: string): Said =>
  askedWithBraces(host) ?? said`queries ${host}, which is not simulated and is assumed not to reply`;

export class ScriptedStart {
  /** Whether the scripts of this start have nothing more to do. */
  isOver = false;
  private readonly host: Host;
  private readonly spec: ProcessSpec;
  private readonly script: StartScript;
  private readonly platform: ScriptPlatform;
  private readonly start: (launch: Launch) => void;
  private readonly init: readonly StoredContainer[];
  private readonly main: StoredContainer;
  private isLaunched = false;

  constructor(
    host: Host,
    spec: ProcessSpec,
    script: StartScript,
    platform: ScriptPlatform,
    start: (launch: Launch) => void,
  ) {
    this.host = host;
    this.spec = spec;
    this.script = script;
    this.platform = platform;
    this.start = start;
    const { state, data, address } = platform;
    const [main, ...init] = [script.container, ...(script.init ?? [])].map((container) => {
      const unknown = (path: string): void => this.omit(container, said`uses ${path}, whose contents are not modelled`);
      return new StoredContainer(container, {
        script,
        state,
        data,
        address,
        process: spec.name,
        machine: spec.machine,
        unknown,
      });
    });
    this.main = main as StoredContainer;
    this.init = init;
  }

  /** Performs the first start without running the scripts. The files are as the deployment's installation left them. */
  startFirst(): void {
    const { main, init, platform } = this;
    for (const stored of [...init.slice(platform.state.initsDone), main]) this.restore(stored);
    platform.state.initsDone = init.length;
    this.isOver = true;
    platform.initialised();
    this.launch(this.script.server.map((word) => this.fillPlaceholders(word)));
  }

  /** Recreates the files that the container's script wrote at its first start. */
  private restore({ container, files }: StoredContainer): void {
    for (const { path, text = '' } of container.written) files.changed(path, this.fillPlaceholders(text));
  }

  private fillPlaceholders(text: string): string {
    return this.main
      .fillPlaceholders(text)
      .replace(ADDRESS_TOKEN, (_token, name: string) => this.platform.recorded(name) ?? name);
  }

  restart(): void {
    const { platform, spec } = this;
    const { state } = platform;
    const next = this.init[state.initsDone];
    if (next === undefined) {
      platform.initialised();
      this.run(this.main, (result) => {
        this.isOver = true;
        if (result === null) this.launch(null);
        else if (result.server !== null) this.launch(result.server);
        if (result !== null && (result.server === null || result.status !== 0)) this.exit(result.status);
      });
    } else if ((state.initRunner ??= spec.name) !== spec.name)
      this.host.setTimer(ms(INIT_DONE_EVERY_MS), () => this.restart());
    else
      this.run(next, (result) => {
        // The restart policy runs a failed init container again.
        if (result !== null && result.status !== 0) return this.exit(result.status);
        const isUnknown = [...(result?.files ?? [])].some(
          ([path, { unknown }]) => unknown !== undefined && path.endsWith('.conf'),
        );
        if (isUnknown)
          this.omit(
            next.container,
            said`writes an unknown value to the configuration at a later start, which then behaves like the first`,
          );
        if (result === null || isUnknown) this.restore(next);
        state.initsDone++;
        this.restart();
      });
  }

  /** Runs a container's script, and passes its result to `done`, or null if the script cannot be interpreted. */
  private run(stored: StoredContainer, done: (result: ShellRunResult | null) => void): void {
    const { host, script, platform, spec } = this;
    const { container } = stored;
    const network = hostNetwork(host, script, {
      reach: platform.reach,
      askedOutside: (name) => this.omit(container, askedOutside(name)),
      unresolved: (name) => {
        const words = [...container.command, ...container.environment, ...container.files.map(({ text }) => text)]
          .join(' ')
          .split(/[^\w.-]+/);
        // Warn about an unresolved name only if it appears literally in the script, and is not just a missing pod, like
        // `redis-5` in a set of three.
        const isKnown = (platform.recorded(name) ?? platform.recorded(name.replace(/\d+/, '0'))) !== null;
        if (name !== '' && !isKnown && words.includes(name)) this.omit(container, askedOutside(name));
      },
    });
    const running = stored.run({
      ...network,
      address: platform.address,
      version: spec.version ?? VERSION_DEFAULT,
      started: (words) =>
        stored === this.main ? this.launch(words) : this.omit(container, skippedProgram(words[0] ?? '', 1)),
      skipped: (program, line) => this.omit(container, skippedProgram(program, line)),
    });
    drive(running, done, (error) => {
      if (!(error instanceof ShellProblem)) throw error;
      this.omit(
        container,
        said`line ${error.line} of the script cannot be interpreted at a later start, which then behaves like the first`,
      );
      done(null);
    });
  }

  /** Starts the server with the command line `server`, which is null if it is not known. */
  private launch(server: readonly string[] | null): void {
    if (this.isLaunched) return;
    this.isLaunched = true;
    const { main, spec, script, platform } = this;
    const { isSentinel, configPath, lines } = main.configuration(server ?? script.server);
    if (server !== null && isSentinel !== (spec.kind === 'sentinel'))
      this.omit(
        script.container,
        said`starts another kind of server at a later start, which then behaves like the first`,
      );
    if (server === null || isSentinel !== (spec.kind === 'sentinel'))
      return this.start({
        directives: spec.directives,
        hasFile: configPath !== null || spec.kind === 'sentinel',
        isSaved: false,
      });
    if (lines === null || (isSentinel && configPath === null)) return this.exit(1);
    const key = main.files.keyOf(configPath ?? '');
    const { text = null, saved } = platform.state.files.get(key) ?? {};
    const isPinned = script.container.files.some((file) => file.path === configPath && file.isPinned === true);
    this.start({
      directives: this.modelled(mergeDirectives(spec.directives, script.directives, this.withHosts(lines))),
      hasFile: configPath !== null,
      isSaved: saved !== undefined && text === main.files.textAt(configPath ?? '') && text?.includes(saved) === true,
    });
    if (configPath !== null && !isPinned)
      platform.state.serve(spec.name, {
        key,
        over: main.files.originalText(configPath),
        read: () => platform.config(),
      });
  }

  /**
   * Replaces Service IPs with their names, and /etc/hosts names with their addresses. Only start scripts know these IPs
   * and names, so a simulated server could not connect to them.
   */
  private withHosts(lines: Lines): Lines {
    const { hosts } = this.script;
    const serviceAt = (word: string): string | undefined =>
      hosts.find(({ kind, address }) => kind === 'service' && address === word)?.name;
    const isNamed =
      this.spec.kind === 'sentinel' && lines.some((words) => words.some((word) => serviceAt(word) !== undefined));
    const changed = lines.map((words) => {
      const at = words[0] === 'replicaof' ? 1 : words[1] === 'monitor' ? 3 : -1;
      return words.map(
        (word, index) =>
          serviceAt(word) ??
          hosts.find(({ kind, name }) => index === at && kind === 'fixed' && name === word)?.address ??
          word,
      );
    });
    return isNamed ? [...changed, ['sentinel', 'resolve-hostnames', 'yes']] : changed;
  }

  /**
   * Drops the directives that the script has added and that a real server may accept, but the simulated server does
   * not. Lines that no version accepts are kept, so that the server fails to start.
   */
  private modelled(lines: Lines): Lines {
    const { directives, version = VERSION_DEFAULT } = this.spec;
    const accepts = (one: VersionName, words: readonly string[]): boolean =>
      directiveProblem(new Config(undefined, versionOf(one)), words) === null;
    return lines.filter((words) => {
      const [name = ''] = words;
      if (directives.includes(words) || /^(?:sentinel|user|replicaof|rename-command)$/.test(name)) return true;
      const isIgnored =
        /^(?:loadmodule|aclfile)$/.test(name) ||
        (!accepts(version, words) && VERSION_NAMES.some((candidate) => accepts(candidate, words)));
      if (isIgnored) this.omit(this.script.container, said`sets ${name} at a later start, which is ignored`);
      return !isIgnored;
    });
  }

  private exit(status: number): void {
    this.host.log('warning', `The start script has ended with status ${status}`);
    this.host.exit(status);
  }

  private omit({ key }: StartScript['container'], message: Said): void {
    const placed = said`${`${this.spec.origin}: ${key}`}: ${message}`;
    this.host.log('warning', String(placed));
    this.platform.omitted(placed);
  }
}
