/**
 * The files that a start script sees in its simulated container: the files that the deployment provides, the files that
 * earlier starts have written, and the server's data files.
 */
import { type ContainerFiles, type StartFile, isWithin } from '../shell/shellFiles.ts';
import type { ScriptContainer, ScriptVolume, StartScript } from '../../model/topology/startScript.ts';
import { type ScriptState, keyOf } from './scriptState.ts';

/** The server's data directory. */
export interface DataFiles {
  list(): readonly string[];
  read(name: string): string | null;
  write(name: string, text: string): void;
  remove(name: string): void;
}

/** The context in which a container's files are resolved. */
export interface FilesContext {
  readonly script: StartScript;
  readonly state: ScriptState;
  /** The name of the process. */
  readonly process: string;
  readonly data: DataFiles;
  /** Called when the script uses a file in a way that is not modelled. */
  unknown(path: string): void;
}

/** Matches the data files that only the server creates. */
export const DATA_FILE: RegExp = /(?:\.rdb|\.aof|\.manifest|(?:^|\/)nodes[\w-]*\.conf)$/;

export class KeptFiles implements ContainerFiles {
  readonly file = '';
  readonly key = '';
  private readonly container: ScriptContainer;
  private readonly context: FilesContext;
  private readonly dataKey: string;

  constructor(container: ScriptContainer, context: FilesContext) {
    this.container = container;
    this.context = context;
    this.dataKey = this.keyIn(context.script.container, `${context.script.dataPath}/`);
  }

  /** The name that identifies the container on its machine. */
  get owner(): string {
    return this.container === this.context.script.container ? this.context.process : 'init container';
  }

  keyOf(path: string): string {
    return this.keyIn(this.container, path);
  }

  /** Returns a file's text as the deployment provides it, before any change by a script, or null. */
  originalText(path: string): string | null {
    return this.container.files.find((file) => file.path === path)?.text ?? null;
  }

  find(path: string): StartFile | null {
    const text = this.textAt(path);
    return text === null ? null : { file: '', key: null, text, isRewritten: false };
  }

  hasDirectory(path: string): boolean {
    const { directories, volumes } = this.container;
    return (
      directories.includes(path) ||
      [...volumes.map((volume) => `${volume.path}/`), ...this.paths()].some((one) => one.startsWith(`${path}/`))
    );
  }

  paths(): readonly string[] {
    const { container, context } = this;
    const { files } = context.state;
    const keys = [
      ...files.keys(),
      ...context.data
        .list()
        .filter((name) => DATA_FILE.test(name))
        .map((name) => this.dataKey + name),
    ];
    const kept = ['', context.script.dataPath, ...container.volumes.map(({ path }) => path)].flatMap((directory) => {
      const prefix = this.keyOf(`${directory}/`);
      return keys.filter((key) => key.startsWith(prefix)).map((key) => `${directory}/${key.slice(prefix.length)}`);
    });
    return [...container.files.map(({ path }) => path), ...kept].filter(
      (path) => files.get(this.keyOf(path))?.text !== null,
    );
  }

  changed(path: string, text: string | null): void {
    const { data, state } = this.context;
    const name = this.dataName(path);
    if (name === null)
      state.files.set(this.keyOf(path), { ...state.files.get(this.keyOf(path)), text, over: this.originalText(path) });
    else if (text === null) data.remove(name);
    else if (name.endsWith('.conf')) data.write(name, text);
    else this.context.unknown(path);
  }

  textAt(path: string): string | null {
    const { container, context } = this;
    const name = this.dataName(path);
    if (name?.endsWith('.conf') === true) return context.data.read(name);
    // A script can only test that a snapshot or an AOF exists, so the contents are a dummy.
    if (name !== null) return context.data.list().includes(name) ? 'data\n' : null;
    const kept = context.state.files.get(this.keyOf(path));
    if (kept !== undefined && kept.over === this.originalText(path)) return kept.text;
    const file = container.files.find((candidate) => candidate.path === path);
    const isUnknown =
      file === undefined
        ? container.unlisted.some((directory) => path.startsWith(`${directory}/`)) && !container.missing.includes(path)
        : file.text === undefined;
    if (isUnknown) context.unknown(path);
    return file === undefined ? null : (file.text ?? '');
  }

  /** Returns a data file's name within the data directory, or null if the path is not a data file. */
  private dataName(path: string): string | null {
    const key = this.keyOf(path);
    return DATA_FILE.test(path) && key.startsWith(this.dataKey) ? key.slice(this.dataKey.length) : null;
  }

  private keyIn(container: ScriptContainer, path: string): string {
    const { script, process } = this.context;
    const volume = container.volumes.reduce<ScriptVolume | undefined>(
      (deepest, one) => (isWithin(path, one.path) && one.path.length > (deepest?.path.length ?? 0) ? one : deepest),
      undefined,
    );
    const owner = container === script.container ? process : 'init container';
    if (volume?.lasts === 'start' || (volume === undefined && script.init !== undefined))
      return keyOf('start', owner, path);
    if (script.init === undefined)
      return keyOf(isWithin(path, script.dataPath) ? 'data' : volume === undefined ? 'layer' : 'volume', owner, path);
    return keyOf(volume?.lasts === 'pod' ? 'pod' : 'volume', volume?.name ?? '', path.slice(volume?.path.length));
  }
}
