/** Korean: dataset sizes and write rates. */
export const sizesKorean: Readonly<Record<string, string>> = {};
