/** Korean: proxies. */
export const proxiesKorean: Readonly<Record<string, string>> = {};
