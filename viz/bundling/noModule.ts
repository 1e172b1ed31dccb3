/** An empty stub for Node.js modules that a package imports but never uses in a browser. */
export const NOTHING: Readonly<Record<string, never>> = {};
