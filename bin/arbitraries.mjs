/** `faultline/arbitraries` for ES modules, which need declarations that refer to fast-check's types for ES modules. */
export * from '../dist/lib/arbitraries.cjs';
// oxlint-disable-next-line import/no-default-export
export { default } from '../dist/lib/arbitraries.cjs';
