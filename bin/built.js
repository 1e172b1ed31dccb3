// @ts-check
/**
 * Loads the bundled programs in dist/lib for the launchers. Loading unbundled modules would take four times as long as
 * the rest of start-up. If the programs are not built, a one-line error explains how to build them.
 */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const NODE_MIN = '26.1';
const IN_CHECKOUT = "is not built: 'npm ci' does that";
const IN_PROJECT =
  "was installed without being built, as npm was told to run no scripts (ignore-scripts). 'npm uninstall faultline', and install it " +
  'again with --ignore-scripts=false';

/** Returns the exports of the named program, or exits if it is not built. @type {(name: string) => any} */
export const built = (name) => {
  if (process.versions.node.localeCompare(NODE_MIN, 'en', { numeric: true }) < 0) {
    process.stderr.write(`faultline: needs Node.js ${NODE_MIN} or newer, but this is ${process.version}\n`);
    process.exit(2);
  }
  module.enableCompileCache();
  const path = fileURLToPath(new URL(`../dist/lib/${name}.cjs`, import.meta.url));
  if (!existsSync(path)) {
    process.stderr.write(`faultline: ${existsSync(new URL('build.js', import.meta.url)) ? IN_CHECKOUT : IN_PROJECT}\n`);
    process.exit(2);
  }
  return module.createRequire(import.meta.url)(path);
};
