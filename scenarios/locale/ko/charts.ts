/** Korean: the choice of a chart, and files that are combined. */
export const chartsKorean: Readonly<Record<string, string>> = {};
