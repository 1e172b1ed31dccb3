/** Keeps the user names and passwords of URLs out of error messages. */

/** A password may contain any character, so the last `@` ends it. */
const CREDENTIALS = /(?<=(?:^|:)\/\/).+@/s;

/** `text` without the credentials of `urls`. Strings that are not URLs are ignored. */
export const withoutCredentials = (text: string, urls: readonly string[] = [text]): string =>
  urls.reduce((rest, url) => rest.replaceAll(CREDENTIALS.exec(url)?.[0] ?? '', ''), text);
