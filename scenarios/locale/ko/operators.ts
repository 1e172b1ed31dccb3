/** Korean: operators. */
export const operatorsKorean: Readonly<Record<string, string>> = {};
