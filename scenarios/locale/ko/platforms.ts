/** Korean: container platforms and DNS. */
export const platformsKorean: Readonly<Record<string, string>> = {};
