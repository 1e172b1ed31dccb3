/** Faultline's folder in the user's cache. Everything in it can be deleted at any time. */
import { mkdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

export const PRIVATE_FOLDER = 0o700;
const OTHERS_WRITE = 0o022;

const usualCache = (): string => {
  if (process.platform === 'win32') return process.env['LOCALAPPDATA'] || join(homedir(), 'AppData', 'Local');
  return join(homedir(), process.platform === 'darwin' ? 'Library/Caches' : '.cache');
};

/**
 * Returns the path of Faultline's cache folder. A relative `XDG_CACHE_HOME` is ignored, as its specification requires.
 * Throws if the user has no home folder.
 */
export const cacheFolder = (): string => {
  const given = process.env['XDG_CACHE_HOME'] ?? '';
  return join(isAbsolute(given) ? given : usualCache(), 'faultline');
};

/** Creates the folder if it is missing. Returns whether it exists, and no other user can write to it. */
export const claimFolder = (folder: string): boolean => {
  try {
    mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
    const { uid, mode } = statSync(folder);
    // Windows has no POSIX modes. There, the folder inherits the permissions of the user's profile.
    return process.getuid === undefined || (uid === process.getuid() && (mode & OTHERS_WRITE) === 0);
  } catch {
    return false;
  }
};

/** Runs a cache operation and returns `undefined` on any error, since an unusable cache only costs time. */
export const attempt = <Result>(act: () => Result): Result | undefined => {
  try {
    return act();
  } catch {
    return undefined;
  }
};
