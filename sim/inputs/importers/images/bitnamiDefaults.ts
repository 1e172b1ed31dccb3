/**
 * Defaults of Bitnami's images that scenarios also use. They are in a separate file so that the web UI need not load
 * the importers.
 */

/** The default Sentinel name of the primary in Bitnami's image and chart. */
export const PRIMARY_NAME_DEFAULT = 'mymaster';
