/**
 * Refuses a body's read of a real file that an earlier run has left changed. A file that is only written, such as a log,
 * is no such state, and neither is one that the run has replaced or removed before it reads.
 */
import fs from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { shownPath } from '../../io/files.ts';
import { callSites, isInLoader } from '../../errors/callSites.ts';
import { runOutsideScript } from '../../loop/context.ts';
import { intercept } from '../../loop/replace.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import { ownerOfSite } from './owners.ts';

/** `replace` leaves nothing of what the path had before, and `change` does. */
type Access = 'read' | 'replace' | 'change';

const FRAMES_MAX = 20;

const accessesByFlag = (options: unknown, usual: string): readonly Access[] => {
  const flag = (options as { readonly flag?: unknown } | null | undefined)?.flag ?? usual;
  if (typeof flag === 'number')
    return flag === fs.constants.O_RDONLY ? ['read'] : flag & fs.constants.O_TRUNC ? ['replace'] : ['read', 'change'];
  const [isAsking, text] = [/x|[ar]s?\+|r/.test(String(flag)), String(flag)];
  return [
    ...(isAsking ? (['read'] as const) : []),
    ...(text.includes('w') ? (['replace'] as const) : /[a+]/.test(text) ? (['change'] as const) : []),
  ];
};

/** For each function of `fs`, what it does to its first path, and to its second. */
const CALLS: Readonly<Record<string, (args: readonly unknown[]) => readonly (readonly Access[])[]>> = {
  ...Object.fromEntries(
    ['exists', 'access', 'stat', 'lstat', 'readdir', 'opendir', 'readlink'].map((name) => [name, () => [['read']]]),
  ),
  ...Object.fromEntries(['rm', 'unlink'].map((name) => [name, () => [['replace']]])),
  ...Object.fromEntries(['copyFile', 'cp', 'link'].map((name) => [name, () => [['read'], ['replace']]])),
  open: ([, flag]) => [accessesByFlag({ flag }, 'r')],
  readFile: ([, options]) => [accessesByFlag(options, 'r')],
  writeFile: ([, , options]) => [accessesByFlag(options, 'w')],
  appendFile: ([, , options]) => [accessesByFlag(options, 'a')],
  truncate: ([, length]) => [[length ? 'change' : 'replace']],
  rename: () => [['read', 'replace'], ['replace']],
  symlink: () => [[], ['replace']],
};

const exists = (path: string): boolean => runOutsideScript(() => fs.existsSync(path));

const isWithin = (path: string, folder: string): boolean => `${path}${sep}`.startsWith(`${folder}${sep}`);

/** Whether a module loader or a harmless package, such as a logger, has made the running call. */
const isOfHarmlessCode = (): boolean => {
  const sites = callSites(isOfHarmlessCode, FRAMES_MAX);
  const site = sites.find((one) => isInLoader(one) || !/^(?:node:|$)/.test(ownerOfSite(one).name));
  return site !== undefined && (isInLoader(site) || ownerOfSite(site).kind === 'harmless');
};

export class WrittenFiles {
  /** The paths that earlier runs have left changed. */
  readonly #left = new Set<string>();
  /** Whether each path existed before any run changed it. */
  readonly #existed = new Map<string, boolean>();
  /** The paths that the current run has changed, each with whether nothing is left of its earlier contents. */
  readonly #current = new Map<string, boolean>();
  readonly #shared: readonly string[];
  readonly #refuse: (path: string) => Error;

  /** `shared` has files and folders that may be read. `refuse` returns the error for reading another. */
  constructor(shared: readonly string[], refuse: (path: string) => Error) {
    this.#shared = shared.map((path) => resolve(path));
    this.#refuse = refuse;
  }

  /** Follows the calls of a run, until the returned function is called. */
  watch(): () => void {
    watched = this.#note.bind(this);
    return () => {
      watched = null;
      for (const path of this.#current.keys())
        if (this.#existed.get(path) === true || exists(path)) this.#left.add(path);
        else this.#left.delete(path);
      this.#current.clear();
    };
  }

  #note({ loop }: ScriptProcess, path: string, access: Access, isListing: boolean): void {
    if (access !== 'read') {
      this.#existed.getOrInsertComputed(path, exists);
      return void this.#current.set(path, access === 'replace' || this.#current.get(path) === true);
    }
    const isStale = (file: string): boolean =>
      ![...this.#current].some(([own, isReplaced]) => isReplaced && isWithin(file, own)) &&
      !this.#shared.some((shared) => isWithin(file, shared));
    const seen = isListing ? [...this.#left].filter((file) => isWithin(dirname(file), path)) : [path];
    const stale = seen.find((file) => this.#left.has(file) && isStale(file));
    if (stale !== undefined && !isOfHarmlessCode()) throw loop.fail(this.#refuse(shownPath(stale)));
  }
}

/** Receives the accesses of the run that is in progress. */
let watched: ((process: ScriptProcess, path: string, access: Access, isListing: boolean) => void) | null = null;

const pathOf = (value: unknown): string | undefined => {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return resolve(String(value));
  return (value as Partial<URL> | null | undefined)?.protocol === 'file:' ? fileURLToPath(value as URL) : undefined;
};

/** Notes a call of a function of `fs`, whose name is given without `Sync`. A program's changes stay in memory. */
export const noteFileCall = (process: ScriptProcess, name: string, args: readonly unknown[]): void => {
  if (process.program !== null || watched === null) return;
  for (const [index, accesses] of (CALLS[name]?.(args) ?? []).entries()) {
    const path = pathOf(args[index]);
    if (path !== undefined) for (const access of accesses) watched(process, path, access, name.endsWith('dir'));
  }
};

/** Lets a call that is made on a later tick keep the exemption of the code that is running now. */
export const forCaller = (call: () => unknown): (() => unknown) =>
  watched !== null && isOfHarmlessCode() ? () => runOutsideScript(call) : call;

/** A body's asynchronous calls use the synchronous ones. */
export const watchFileCalls = (): void => {
  for (const name of Object.keys(CALLS))
    intercept(fs, `${name}Sync`, (process, { args, real }) => {
      noteFileCall(process, name, args);
      return real(...args);
    });
};
