/**
 * Identifies this build of Faultline. Machines that work together on a search for failures need the same build, because
 * the same seed can give different runs in different builds.
 */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { builtProgram, packageRoot } from '../../../engine/node/packageRoot.ts';

const DIGITS = 12;

/** Returns the package version with a hash of all built files, such as `0.1.0-5f2c11d09ab3`. */
export const buildName = (): string => {
  const directory = dirname(builtProgram('seedWorker'));
  const hash = createHash('sha256');
  for (const file of readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.cjs'))
    .sort()) {
    hash.update(`\0${file.replaceAll('\\', '/')}\0`).update(readFileSync(join(directory, file)));
  }
  const { version } = JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8')) as {
    readonly version: string;
  };
  return `${version}-${hash.digest('hex').slice(0, DIGITS)}`;
};
