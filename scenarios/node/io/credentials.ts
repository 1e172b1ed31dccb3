/** Keeps the user names and passwords of URLs out of error messages. */

/**
 * Captures a URL's credentials and its query. The credentials extend to the last `@`, since a password may contain one.
 * The query is captured because some clients accept a password there.
 */
const CREDENTIALS = /(?:^|:)\/\/(.+@)?[^?]*(?:\?(.+))?/s;

/** Removes the credentials and queries of `urls` from `text`. Strings that are not URLs are ignored. */
export const withoutCredentials = (text: string, urls: readonly string[] = [text]): string =>
  urls.reduce((rest, url) => {
    const [, user = '', query] = CREDENTIALS.exec(url) ?? [];
    const withoutUser = rest.replaceAll(user, '');
    return query === undefined ? withoutUser : withoutUser.replaceAll(`?${query}`, '?…');
  }, text);
