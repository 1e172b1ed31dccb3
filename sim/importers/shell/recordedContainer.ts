/**
 * Collects what a container's scripts may read, for a topology to hold: the files and variables that they have used, and
 * those that their texts name, since another branch may use these.
 *
 * Always holds: data files, keys and certificates are never collected.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { Container } from '../../shell/shellCommands.ts';
import { isWithin } from '../../shell/shellFiles.ts';
import { DATA_FILE } from '../../startup/containerFiles.ts';
import type { ScriptContainer, ScriptFile, ScriptVolume } from '../../topology/startScript.ts';
import type { Mount } from '../images/mounts.ts';
import type { Place } from '../placed.ts';

/** A container as its pods have it in common: with tokens for a pod's ordinal and address. */
export interface Template {
  readonly words: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
  readonly ownName: string;
  readonly fullName: string;
}

/** What the importer knows of a container besides what its script sees. */
export interface ScriptSource {
  readonly at: Place;
  readonly isInit: boolean;
  /** The name of its pod; null: it is in none. */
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
/** Programs read them without being told to. */
const IMPLICIT: readonly string[] = ['REDISCLI_AUTH', 'VALKEYCLI_AUTH', 'VALKEY_EXTRA_FLAGS'];
const EDITS_COMMENTS = /^[^#\n]*\b(?:sed|grep|awk)\b.*#/m;

export class RecordedContainer {
  /** The container, which records what is asked of it. */
  readonly container: Container;
  readonly source: ScriptSource;
  /** Null: there is no such file. */
  private readonly read: Map<string, ScriptFile | null> = new Map();
  private readonly directories: Set<string> = new Set();

  constructor(given: Container, source: ScriptSource) {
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

  /** With the passwords in its texts, and without the results of its first start. */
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

  /** What an init container has written is not the deployment's own. */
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

  /** Looks for the files and directories that a text names, by their paths or by their names alone. */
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
        // It is a directory, or a file that a run will report if it needs it.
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

/** Comments may hold old passwords, and are most of a redis.conf. The lines keep their numbers. */
const withoutComments = (text: string): string => text.replace(/^[ \t]*#(?!!).*/gm, '#');
