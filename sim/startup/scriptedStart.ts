/**
 * One start of a process that has a start script: the init containers if the pod is new, then the container's command,
 * then the server with the configuration that they have made. The first start uses the results that the importer found.
 *
 * Always holds: whatever cannot be interpreted is reported as an omission. If the server's command then stays unknown, it
 * starts with the process's own directives. `start` is called once at most.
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
} from '../../engine/index.ts';
import type { Followed } from '../shell/shellRun.ts';
import { ShellProblem } from '../shell/shellSyntax.ts';
import { drive } from '../shell/surroundings.ts';
import { ADDRESS_TOKEN, type StartScript } from '../topology/startScript.ts';
import { type ProcessSpec, VERSION_DEFAULT } from '../topology/topology.ts';
import type { DataFiles } from './containerFiles.ts';
import { hostNetwork } from './hostNetwork.ts';
import { mergeDirectives } from './mergeDirectives.ts';
import type { ScriptState } from './scriptState.ts';
import type { Lines } from './serverLines.ts';
import { StoredContainer } from './storedScript.ts';

/** What the platform gives to a start script. */
export interface ScriptPlatform {
  /** The machine's current address. */
  readonly address: Bytes;
  readonly state: ScriptState;
  readonly data: DataFiles;
  /** The configuration file of this process's server, as it is now. */
  config(): string | null;
  /** The address in the DNS record of a name, even if lookups do not return it now; null: there is no record. */
  recorded(name: string): string | null;
  /** The address at which the Host reaches this one; null: it must not be called. */
  reach(address: Bytes): Bytes | null;
  omitted(message: Said): void;
  /** The init containers have succeeded, and the container itself begins. */
  initialised(): void;
}

/** How the server is started. */
export interface Launch {
  readonly directives: Lines;
  readonly hasFile: boolean;
  /** Whether its file still has all that the server wrote to it before. */
  readonly isSaved: boolean;
}

const INIT_DONE_EVERY_MS = 100;

/** The omission of a program that is not understood. */
export const skippedProgram = (program: string, line: number): Said =>
  said`line ${line} of the script: '${program}' cannot be interpreted, and is assumed to succeed without any effect`;

/** The omission of a command to a host that is not simulated. */
export const askedOutside = (host: string): Said =>
  said`queries ${host}, which is not simulated and is assumed not to reply`;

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

  /** The deployment has been running for long: its files are as its installation left them. */
  first(): void {
    const { main, init, platform } = this;
    for (const stored of [...init.slice(platform.state.initsDone), main]) this.restore(stored);
    platform.state.initsDone = init.length;
    this.isOver = true;
    platform.initialised();
    this.launch(this.script.server.map((word) => this.filled(word)));
  }

  /** Writes the files that the container has written at its first start. */
  private restore({ container, files }: StoredContainer): void {
    for (const { path, text = '' } of container.written) files.changed(path, this.filled(text));
  }

  private filled(text: string): string {
    return this.main
      .filled(text)
      .replace(ADDRESS_TOKEN, (_token, name: string) => this.platform.recorded(name) ?? name);
  }

  later(): void {
    const { platform, spec } = this;
    const { state } = platform;
    const next = this.init[state.initsDone];
    if (next === undefined) {
      platform.initialised();
      this.run(this.main, (followed) => {
        this.isOver = true;
        if (followed === null) this.launch(null);
        else if (followed.server !== null) this.launch(followed.server);
        if (followed !== null && (followed.server === null || followed.status !== 0)) this.exit(followed.status);
      });
    } else if ((state.initRunner ??= spec.name) !== spec.name)
      this.host.setTimer(ms(INIT_DONE_EVERY_MS), () => this.later());
    else
      this.run(next, (followed) => {
        // The restart policy runs a failed init container again.
        if (followed !== null && followed.status !== 0) return this.exit(followed.status);
        const isUnknown = [...(followed?.files ?? [])].some(
          ([path, { unknown }]) => unknown !== undefined && path.endsWith('.conf'),
        );
        if (isUnknown)
          this.omit(
            next.container,
            said`writes an unknown value to the configuration at a later start, which then behaves like the first`,
          );
        if (followed === null || isUnknown) this.restore(next);
        state.initsDone++;
        this.later();
      });
  }

  /** `done` gets null if the script cannot be interpreted. */
  private run(stored: StoredContainer, done: (followed: Followed | null) => void): void {
    const { host, script, platform, spec } = this;
    const { container } = stored;
    const network = hostNetwork(host, script, {
      reach: platform.reach,
      askedOutside: (name) => this.omit(container, askedOutside(name)),
      unresolved: (name) => {
        const words = [...container.command, ...container.environment, ...container.files.map(({ text }) => text)]
          .join(' ')
          .split(/[^\w.-]+/);
        // A pod beyond the size of its set is rightly unknown, and so is a name that the script has computed.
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

  /** `server`: its command; null if that is not known. */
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
      platform.state.serve(spec.name, { key, over: main.files.given(configPath), read: () => platform.config() });
  }

  /** The simulation has no cluster IPs and no /etc/hosts, so servers get the name of a Service and the address of an entry. */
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

  /** Without the new lines that a real server may accept, but this one does not. Wrong lines stay, and end the server. */
  private modelled(lines: Lines): Lines {
    const { directives, version = VERSION_DEFAULT } = this.spec;
    const accepts = (one: VersionName, words: readonly string[]): boolean =>
      directiveProblem(new Config(undefined, versionOf(one)), words) === null;
    return lines.filter((words) => {
      const [name = ''] = words;
      if (directives.includes(words) || /^(?:sentinel|user|replicaof|rename-command)$/.test(name)) return true;
      const isIgnored =
        /^(?:loadmodule|aclfile)$/.test(name) ||
        (!accepts(version, words) && VERSION_NAMES.some((one) => accepts(one, words)));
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
