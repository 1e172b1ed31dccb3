/** Lets `faultline inject` in another terminal find the `faultline up` of the same user. */
import { lstatSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const OTHERS_PERMISSIONS = 0o077;

/** Null unless it is a directory that only this user can read: it holds tokens. */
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

/** Returns the function that withdraws the entry. Without a usable directory, `FAULTLINE_URL` is the only way. */
export const register = (url: string): (() => void) => {
  const folder = directory();
  if (folder === null) return () => undefined;
  const file = join(folder, String(process.pid));
  try {
    writeFileSync(file, url, { mode: 0o600 });
  } catch {
    // The directory may be full or read-only.
  }
  return () => rmSync(file, { force: true });
};

/** The control addresses of the running deployments. Entries of processes that were killed are removed. */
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
