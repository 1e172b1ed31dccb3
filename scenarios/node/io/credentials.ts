/** Keeps the user names and passwords of URLs out of error messages. */

/** A password may contain any character, so the last `@` ends it. Some clients take it from the query. */
const CREDENTIALS = /(?:^|:)\/\/(.+@)?[^?]*(?:\?(.+))?/s;

/** `text` without the credentials and queries of `urls`. Strings that are not URLs are ignored. */
export const withoutCredentials = (text: string, urls: readonly string[] = [text]): string =>
  urls.reduce((rest, url) => {
    const [, user = '', query] = CREDENTIALS.exec(url) ?? [];
    const withoutUser = rest.replaceAll(user, '');
    return query === undefined ? withoutUser : withoutUser.replaceAll(`?${query}`, '?…');
  }, text);
