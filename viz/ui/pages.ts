/**
 * Navigation between the pages of the web UI. The sandbox is a separate document, so that the start screen loads none
 * of its code.
 */

/** Returns whether this is a single-file HTML report, which has no sandbox and no shareable URL. */
export const isOneFile = (): boolean => import.meta.env.IS_ONE_FILE === true;

/** Returns the URL of another page of the web UI, keeping the current URL's language. */
export const pageAddress = (file: string): string => {
  const address = new URL(file, location.href);
  const language = new URLSearchParams(location.search).get('lang');
  if (language !== null) address.searchParams.set('lang', language);
  return address.href;
};

export const openSandbox = (): void => location.assign(pageAddress('./sandbox.html'));

/** Returns the overlay page that is open above the run or the start screen, as in `?page=quorum`. */
export const currentPage = (): string | null => new URLSearchParams(location.search).get('page');

/** Returns whether a page has its own URL parameters, so that its URL names no run. */
export const ownsAddress = (page: string | null): boolean => page === 'quorum' || page === 'claims';

/** Returns the current URL with another overlay page, or with none if `page` is null. */
export const withPage = (page: string | null): string => {
  const address = new URL(
    ownsAddress(page) || ownsAddress(currentPage()) ? pageAddress(location.pathname) : location.href,
  );
  if (page === null) address.searchParams.delete('page');
  else address.searchParams.set('page', page);
  return address.href;
};

const VISITED = 'faultline-visited';

/** Navigates to another URL of this document without reloading. */
export const visit = (href: string, entry: 'push' | 'replace' = 'push'): void => {
  history[`${entry}State`](null, '', href);
  dispatchEvent(new Event(VISITED));
};

export const openPage = (page: string | null): void => {
  if (currentPage() !== page) visit(withPage(page));
};

/** Calls `listener` after each `visit`. */
export const watchVisits = (listener: () => void): void => addEventListener(VISITED, listener);

/** Calls `listener` with whether the URL names this page: immediately, and after each `visit`, Back and Forward. */
export const watchPage = (page: string, listener: (isOpen: boolean) => void): void => {
  const notify = (): void => listener(currentPage() === page);
  for (const name of [VISITED, 'popstate']) addEventListener(name, notify);
  notify();
};
