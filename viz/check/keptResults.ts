/** The results of a check outlive a reload, such as a change of language: in this tab's storage, and in links. */
import { bareAddress, pack, unpack } from '../app/link.ts';

const KEPT = 'faultline.check';
const FRAGMENT = 'check';

/** The browser may forbid storage, or have too little: then the results last as long as the page. */
const withStorage = <Value>(use: (storage: Storage) => Value): Value | null => {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
};

/** `json`: a check document, which contains no secrets. */
export const keepResults = (json: string): void => {
  withStorage((storage) => {
    storage.removeItem(KEPT);
    storage.setItem(KEPT, json);
  });
};

/** Rejects with `ScenarioError` if the results are too large for a link. */
export const resultsAddress = async (json: string): Promise<string> =>
  `${bareAddress(location.href)}#${FRAGMENT}=${await pack(json)}`;

/**
 * Those that the address names, else those that were kept. Call it before anything else changes the address or the view.
 * Rejects with `ScenarioError` for a damaged link.
 */
export const earlierResults = async (): Promise<{ readonly json: string; readonly isInView: boolean } | null> => {
  const linked = new URLSearchParams(location.hash.slice(1)).get(FRAGMENT);
  if (linked !== null) return { json: await unpack(linked), isInView: true };
  const json = withStorage((storage) => storage.getItem(KEPT));
  return json === null ? null : { json, isInView: false };
};
