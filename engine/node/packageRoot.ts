/** Finds the directory of this package and its built programs, both from source and from the build. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ConfigError } from '../core/errors.ts';

const findRoot = (): string => {
  let directory = import.meta.dirname;
  while (!existsSync(join(directory, 'package.json'))) {
    const parent = dirname(directory);
    if (parent === directory) throw new ConfigError('package.json: not found above the program');
    directory = parent;
  }
  return directory;
};

let root: string | undefined;

/** The directory of package.json. It is kept, since each stack frame that is examined asks for it. */
export const packageRoot = (): string => (root ??= findRoot());

/** Returns the path of a built program that runs in its own process or thread. `name` is from `bin/lib.config.ts`. */
export const builtProgram = (name: string): string => join(packageRoot(), 'dist', 'lib', `${name}.cjs`);
