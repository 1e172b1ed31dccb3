// @ts-check
/**
 * What the launchers start: the programs in dist/lib. Modules that are loaded one by one would take four times as long as the rest of a start.
 * Where npm has not built them, one line says what to do about it.
 */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';

const IN_CHECKOUT = "is not built: 'npm ci' does that";
const IN_PROJECT =
  "was installed without being built, as npm was told to run no scripts (ignore-scripts). 'npm uninstall faultline', and install it " +
  'again with --ignore-scripts=false';

/** The exports of the program of this name. Ends the process where there is none. @type {(name: string) => any} */
export const built = (name) => {
  // Node 22 and later need not compile again what they have compiled once.
  // @ts-ignore: the types are those of Node 20
  module.enableCompileCache?.();
  const path = fileURLToPath(new URL(`../dist/lib/${name}.cjs`, import.meta.url));
  if (!existsSync(path)) {
    process.stderr.write(`faultline: ${existsSync(new URL('build.js', import.meta.url)) ? IN_CHECKOUT : IN_PROJECT}\n`);
    process.exit(2);
  }
  return module.createRequire(import.meta.url)(path);
};
