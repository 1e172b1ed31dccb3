/** Lets `faultline inject` in another terminal find the `faultline up` of the same user. */
import { lstatSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const OTHERS_PERMISSIONS = 0o077;

/**
 * Returns the directory in which each `faultline up` records its control URL. Returns null if the directory is unusable
 * or open to other users, because the URLs contain secret tokens.
 */
const directory = (): string | null => {
  const user = process.getuid?.();
  const path = join(tmpdir(), `faultline-up-${user ?? 'user'}`);
  try {
    mkdirSync(path, { mode: 0o700, recursive: true });
    const stats = lstatSync(path);
    const isPrivate = user === undefined || (stats.uid === user && (stats.mode & OTHERS_PERMISSIONS) === 0);
    return stats.isDirectory() && isPrivate ? path : null;
  } catch {
    return null;
  }
};

/**
 * Records this process's control URL, and returns a function that removes the record. If the directory is unusable,
 * nothing is recorded and `inject` needs `FAULTLINE_URL` or `--url`.
 */
export const register = (url: string): (() => void) => {
  const folder = directory();
  if (folder === null) return () => undefined;
  const file = join(folder, String(process.pid));
  try {
    writeFileSync(file, url, { mode: 0o600 });
  } catch {
    // Registration is optional, so ignore errors such as a full or read-only directory.
  }
  return () => rmSync(file, { force: true });
};

/**
 * Returns the control URL of each running `faultline up`, and deletes the records of processes that no longer exist.
 */
export const registered = (): readonly string[] => {
  const folder = directory();
  if (folder === null) return [];
  return readdirSync(folder)
    .filter((name) => /^[1-9]\d*$/.test(name))
    .flatMap((name) => {
      try {
        process.kill(Number(name), 0);
        return [readFileSync(join(folder, name), 'utf8')];
      } catch {
        rmSync(join(folder, name), { force: true });
        return [];
      }
    });
};
