/** The name of this build: machines that share a search must run the same programs, or the same seed is another run. */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { builtProgram, packageRoot } from '../../../engine/node/packageRoot.ts';

const DIGITS = 12;

/** `0.1.0-5f2c11d09ab3`: the version, and a hash of all built programs. */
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
