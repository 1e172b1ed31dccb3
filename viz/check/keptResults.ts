/**
 * Keeps the results of a check in session storage and in links, so that they survive a reload such as a language
 * change.
 */
import { bareAddress, pack, unpack } from '../app/link.ts';

const STORAGE_KEY = 'faultline.check';
const FRAGMENT = 'check';

/**
 * Calls `use` with the session storage. Returns null if the storage is blocked or full, so results then last only until
 * a reload.
 */
const withStorage = <Value>(use: (storage: Storage) => Value): Value | null => {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
};

/** Saves a check document, which contains no secrets, in session storage. */
export const keepResults = (json: string): void => {
  withStorage((storage) => {
    storage.removeItem(STORAGE_KEY);
    storage.setItem(STORAGE_KEY, json);
  });
};

/** Returns a URL that contains the results. Rejects with `ScenarioError` if they are too large for a link. */
export const resultsAddress = async (json: string): Promise<string> =>
  `${bareAddress(location.href)}#${FRAGMENT}=${await pack(json)}`;

/**
 * Returns the results in the URL, or else those in session storage. Call it before anything changes the URL or the
 * view. Rejects with `ScenarioError` for a corrupt link.
 */
export const earlierResults = async (): Promise<{ readonly json: string; readonly isInView: boolean } | null> => {
  const linked = new URLSearchParams(location.hash.slice(1)).get(FRAGMENT);
  if (linked !== null) return { json: await unpack(linked), isInView: true };
  const json = withStorage((storage) => storage.getItem(STORAGE_KEY));
  return json === null ? null : { json, isInView: false };
};
