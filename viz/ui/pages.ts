/** The pages of the web UI. The sandbox is one of its own, so that the first screen loads none of it. */

/** An HTML report is one file: it has no sandbox beside it, and its address is of no use to others. */
export const isOneFile = (): boolean => import.meta.env.IS_ONE_FILE === true;

/** The address of another page of the web UI, in the language that this address asks for. */
export const pageAddress = (file: string): string => {
  const address = new URL(file, location.href);
  const language = new URLSearchParams(location.search).get('lang');
  if (language !== null) address.searchParams.set('lang', language);
  return address.href;
};

export const openSandbox = (): void => location.assign(pageAddress('./sandbox.html'));

/** The page that lies over the run or the first screen, such as `?page=quorum`. */
export const currentPage = (): string | null => new URLSearchParams(location.search).get('page');

/** These pages have parameters of their own, so their address names no run. */
export const ownsAddress = (page: string | null): boolean => page === 'quorum' || page === 'claims';

/** This address with another page over it, or with none. */
export const withPage = (page: string | null): string => {
  const address = new URL(
    ownsAddress(page) || ownsAddress(currentPage()) ? pageAddress(location.pathname) : location.href,
  );
  if (page === null) address.searchParams.delete('page');
  else address.searchParams.set('page', page);
  return address.href;
};

const VISITED = 'faultline-visited';

/** Goes to another address of this document. */
export const visit = (href: string, entry: 'push' | 'replace' = 'push'): void => {
  history[`${entry}State`](null, '', href);
  dispatchEvent(new Event(VISITED));
};

export const openPage = (page: string | null): void => {
  if (currentPage() !== page) visit(withPage(page));
};

/** Tells `listener` whether the address names this page: now, and after each `visit`, Back and Forward. */
export const watchPage = (page: string, listener: (isOpen: boolean) => void): void => {
  const tell = (): void => listener(currentPage() === page);
  for (const name of [VISITED, 'popstate']) addEventListener(name, tell);
  tell();
};
