/** Locates the compatibility corpus. Each generation (`v1`, `v2`, …) is a folder, as README.md describes. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../engine/node/packageRoot.ts';

export const CORPUS: string = join(packageRoot(), 'test/compat');

export const GENERATIONS: readonly string[] = readdirSync(CORPUS)
  .filter((name) => /^v\d+$/.test(name))
  .sort((left, right) => Number(left.slice(1)) - Number(right.slice(1)));

/** The generation that also records the interface: flags, routes, exports and the programs that use them. */
export const NEWEST: string = GENERATIONS.at(-1) as string;
