/**
 * Defaults of Bitnami's images that scenarios use too. They are apart so that the web UI does not load the importers
 * for them.
 */

/** The default name under which image and chart monitor the primary. */
export const PRIMARY_NAME_DEFAULT = 'mymaster';
