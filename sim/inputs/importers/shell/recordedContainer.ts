/**
 * Collects the files and variables that a container's scripts may read, to store them in a topology. Files and
 * variables that a script only mentions are included, since a restart may take a branch that reads them.
 *
 * Invariant: data files, keys and certificates are never collected.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { ShellContainer } from '../../../world/shell/shellContainer.ts';
import { isWithin } from '../../../world/shell/shellFiles.ts';
import { DATA_FILE } from '../../../world/startup/containerFiles.ts';
import type { ScriptContainer, ScriptFile, ScriptVolume } from '../../../model/topology/startScript.ts';
import type { Mount } from '../images/mounts.ts';
import type { SourceLocation } from '../sourceLocation.ts';

/** A container definition shared by all pods of a set, with placeholders for a pod's ordinal and address. */
export interface Template {
  readonly words: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
  readonly ownName: string;
  readonly fullName: string;
}

/** The context of a container's start script: its source location, pod, mounts, platform variables and secrets. */
export interface ScriptSource {
  readonly at: SourceLocation;
  readonly isInit: boolean;
  /** The name of the container's pod, or null if it is not in a pod. */
  readonly pod: string | null;
  readonly mounts: readonly Mount[];
  /** The variables that the platform adds. */
  platformVariables(): ReadonlyMap<string, string>;
  /** The values of the deployment's secrets. */
  secrets(): readonly string[];
  template(): Template;
}

const FILES_MAX = 64;
const FILE_LENGTH_MAX = 200_000;
/** Variables that programs read implicitly, even if no script mentions them. */
const IMPLICIT: readonly string[] = ['REDISCLI_AUTH', 'VALKEYCLI_AUTH', 'VALKEY_EXTRA_FLAGS'];
const EDITS_COMMENTS = /^[^#\n]*\b(?:sed|grep|awk)\b.*#/m;

export class RecordedContainer {
  /** A wrapper of the container that records which files and directories are looked up. */
  readonly container: ShellContainer;
  readonly source: ScriptSource;
  /** The files looked up so far, by path, with null for a file that does not exist. */
  private readonly read: Map<string, ScriptFile | null> = new Map();
  private readonly directories: Set<string> = new Set();

  constructor(given: ShellContainer, source: ScriptSource) {
    this.source = source;
    this.container = {
      ...given,
      find: (path) => {
        const file = given.find(path);
        this.read.set(path, file && { path, text: file.text, ...(file.isRewritten ? { isPinned: true } : {}) });
        return file;
      },
      hasDirectory: (path) => given.hasDirectory(path) && this.directories.add(path).size > 0,
    };
  }

  /**
   * Returns the command, variables and files needed to rerun the start script in a simulation. Passwords are not
   * redacted yet, and the files that the script writes are not included yet.
   */
  stored(): ScriptContainer {
    const { at, mounts, platformVariables } = this.source;
    const { sh } = this.container;
    const { words, variables } = this.source.template();
    const all = new Map([...platformVariables(), ...variables]);
    const texts = (): string => [...words, ...this.files().map(({ text = '' }) => withoutComments(text))].join('\n');
    const usedIn = (text: string): readonly string[] => {
      const names = new Set([...(text.match(/\w+/g) ?? []), ...IMPLICIT]);
      // With eval or `${!name}`, a script may compute the name of a variable.
      return [...all]
        .filter(([name]) => names.has(name) || names.has('eval') || text.includes('${!'))
        .map(([name, value]) => `${name}=${value}`);
    };
    for (let count = -1; count < this.files().length && count < FILES_MAX;) {
      count = this.files().length;
      this.readNamed(`${texts()}\n${usedIn(texts()).join('\n')}`);
    }
    const keepsComments = EDITS_COMMENTS.test(texts());
    const files = this.files().map((file) =>
      file.text === undefined
        ? file
        : {
            ...file,
            text: (keepsComments || !file.text.trim().includes('\n') ? file.text : withoutComments(file.text)).replace(
              /^\n+/,
              '',
            ),
          },
    );
    const listed = mounts.filter(
      (mount) => mount.content !== null && mount.isWritten !== true && !this.read.has(mount.target),
    );
    const unlisted = mounts
      .filter(({ hostPath, target }) => hostPath !== null && !files.some(({ path }) => path === target))
      .map(({ target }) => target);
    return {
      key: at.key.replace(/^services\..*\./, ''),
      command: words.map((word) => (keepsComments || !word.includes('\n') ? word : withoutComments(word))),
      ...(sh === undefined ? {} : { sh }),
      environment: usedIn(texts()),
      files: [...files, ...listed.map(({ target }) => ({ path: target }))],
      directories: [...this.directories].filter((path) => !mounts.some(({ target }) => target === path)).sort(),
      volumes: mounts.flatMap((mount) => this.volumeOf(mount) ?? []),
      unlisted,
      missing: [...this.read]
        .flatMap(([path, file]) => (file === null && unlisted.some((one) => isWithin(path, one)) ? [path] : []))
        .sort(),
      written: [],
    };
  }

  /** Returns the recorded files, excluding data files and files that an init container generated. */
  private files(): readonly ScriptFile[] {
    const isOwn = (path: string): boolean =>
      !this.source.mounts.some(({ target, isWritten }) => isWritten === true && target === path);
    return [...this.read.values()]
      .filter((file) => file !== null)
      .filter(({ path }) => isOwn(path) && !DATA_FILE.test(path))
      .map(({ text = '', ...file }) =>
        text.length > FILE_LENGTH_MAX || /-----BEGIN |\0/.test(text) ? file : { ...file, text },
      )
      .sort((left, right) => (left.path < right.path ? -1 : 1));
  }

  /** Looks up and records the files and directories that `text` mentions, by full path or by file name. */
  private readNamed(text: string): void {
    const words = new Set(text.match(/[\w./-]+/g));
    const names = new Set([...words].map((word) => word.replace(/^.*\//, '')));
    const paths = this.source.mounts.flatMap(({ target, hostPath }) => [
      ...(names.has(target.replace(/^.*\//, '')) ? [target] : []),
      ...(hostPath === null
        ? []
        : [...names].filter((name) => /^\w[\w.-]*\.(?:sh|conf|acl)$/.test(name)).map((name) => `${target}/${name}`)),
    ]);
    for (const path of [...paths, ...[...words].filter((word) => /^(?:\/\w[\w.-]*)+$/.test(word))]) {
      const isInFile = Boolean(this.read.get(path.replace(/\/[^/]*$/, '')));
      if (this.read.has(path) || isInFile || DATA_FILE.test(path)) continue;
      this.container.hasDirectory(path);
      try {
        this.container.find(path);
      } catch (error) {
        // The path is a directory or an unreadable file. If the script really needs it, the simulation reports that
        // later.
        if (!(error instanceof ScenarioError)) throw error;
      }
    }
  }

  private volumeOf({ target, volume, subPath, content, isOfImage, isTemporary }: Mount): ScriptVolume | null {
    if (content !== null || isOfImage) return null;
    const lasts = !isTemporary ? 'always' : this.source.pod === null ? 'start' : 'pod';
    return {
      path: target,
      name: this.source.pod === null ? target : [volume, subPath].filter(Boolean).join('/'),
      lasts,
    };
  }
}

/** Blanks comment lines, keeping line numbers. Comments may hold old passwords, and make up most of a redis.conf. */
const withoutComments = (text: string): string => text.replace(/^[ \t]*#(?!!).*/gm, '#');
