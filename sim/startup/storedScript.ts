/** Runs the containers of a stored start script. The importer does this too, to verify what it has stored. */
import { ShellRun, type ShellRunResult } from '../shell/shellRun.ts';
import type { Coroutine, ScriptEnvironment } from '../shell/surroundings.ts';
import { OWN_ADDRESS, OWN_INDEX, type ScriptContainer, withSecrets } from '../topology/startScript.ts';
import { type FilesPlace, KeptFiles } from './containerFiles.ts';
import { type Lines, type ServerArguments, serverArguments, serverLines } from './serverLines.ts';

export interface ScriptPlace extends FilesPlace {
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
  private readonly place: ScriptPlace;

  constructor(container: ScriptContainer, place: ScriptPlace) {
    this.container = container;
    this.place = place;
    this.files = new KeptFiles(container, place);
  }

  /** Fills this pod's ordinal and address into a text. A pod's successor has the same ordinal. */
  filled(text: string): string {
    const { machine, address } = this.place;
    return text.replaceAll(OWN_INDEX, /-(\d+)(?:-new\d*)?$/.exec(machine)?.[1] ?? '0').replaceAll(OWN_ADDRESS, address);
  }

  run(surroundings: ScriptEnvironment): Coroutine<ShellRunResult> {
    const { files, place, container } = this;
    const { ownName, fullName, program } = place.script;
    place.state.begin(files.owner);
    const shell = new ShellRun({
      file: '',
      key: '',
      find: (path) => files.find(path),
      hasDirectory: (path) => files.hasDirectory(path),
      paths: () => files.paths(),
      changed: (path, text) => files.changed(path, text),
      variables: this.variables(),
      ownName: this.filled(ownName),
      fullName: this.filled(fullName),
      program,
      sh: container.sh,
      unlisted: container.unlisted,
      surroundings,
    });
    return shell.interpret(container.command.map((word) => this.filled(word)));
  }

  configuration(server: readonly string[]): Configuration {
    const given = serverArguments(server, this.variables().get('VALKEY_EXTRA_FLAGS'));
    const lines = serverLines(given, (path) => this.files.textAt(path));
    return {
      ...given,
      lines: lines?.map((words) => words.map((word) => withSecrets(word, this.place.script.secrets))) ?? null,
    };
  }

  private variables(): ReadonlyMap<string, string> {
    return new Map(
      this.container.environment.map((pair) => [
        pair.slice(0, pair.indexOf('=')),
        this.filled(pair.slice(pair.indexOf('=') + 1)),
      ]),
    );
  }
}
