/**
 * Runs a container's start script as it is stored in the topology. The importer also uses this module, to verify that
 * the stored script works.
 */
import { ShellRun, type ShellRunResult } from '../shell/shellRun.ts';
import type { Coroutine, ScriptEnvironment } from '../shell/scriptEnvironment.ts';
import { OWN_ADDRESS, OWN_INDEX, type ScriptContainer, withSecrets } from '../../model/topology/startScript.ts';
import { type FilesContext, KeptFiles } from './containerFiles.ts';
import { type Lines, type ServerArguments, serverArguments, serverLines } from './serverLines.ts';

export interface StoredScriptContext extends FilesContext {
  readonly machine: string;
  readonly address: string;
}

/** The configuration with which a server starts. */
export interface Configuration extends Pick<ServerArguments, 'isSentinel' | 'configPath'> {
  /** The directives, or null if the server could not read them. */
  readonly lines: Lines | null;
}

export class StoredContainer {
  readonly files: KeptFiles;
  readonly container: ScriptContainer;
  private readonly context: StoredScriptContext;

  constructor(container: ScriptContainer, context: StoredScriptContext) {
    this.container = container;
    this.context = context;
    this.files = new KeptFiles(container, context);
  }

  /**
   * Replaces the placeholders for this pod's ordinal and address in a text. A replacement pod, such as `redis-1-new`,
   * has the ordinal of the pod that it replaces.
   */
  fillPlaceholders(text: string): string {
    const { machine, address } = this.context;
    return text.replaceAll(OWN_INDEX, /-(\d+)(?:-new\d*)?$/.exec(machine)?.[1] ?? '0').replaceAll(OWN_ADDRESS, address);
  }

  run(environment: ScriptEnvironment): Coroutine<ShellRunResult> {
    const { files, context, container } = this;
    const { ownName, fullName, program } = context.script;
    context.state.begin(files.owner);
    const shell = new ShellRun({
      file: '',
      key: '',
      find: (path) => files.find(path),
      hasDirectory: (path) => files.hasDirectory(path),
      paths: () => files.paths(),
      changed: (path, text) => files.changed(path, text),
      variables: this.variables(),
      ownName: this.fillPlaceholders(ownName),
      fullName: this.fillPlaceholders(fullName),
      program,
      sh: container.sh,
      unlisted: container.unlisted,
      environment,
    });
    return shell.interpret(container.command.map((word) => this.fillPlaceholders(word)));
  }

  configuration(server: readonly string[]): Configuration {
    const given = serverArguments(server, this.variables().get('VALKEY_EXTRA_FLAGS'));
    const lines = serverLines(given, (path) => this.files.textAt(path));
    return {
      ...given,
      lines: lines?.map((words) => words.map((word) => withSecrets(word, this.context.script.secrets))) ?? null,
    };
  }

  private variables(): ReadonlyMap<string, string> {
    return new Map(
      this.container.environment.map((pair) => [
        pair.slice(0, pair.indexOf('=')),
        this.fillPlaceholders(pair.slice(pair.indexOf('=') + 1)),
      ]),
    );
  }
}
