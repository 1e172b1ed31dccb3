/** The section of `docs/clients.md` about libraries in other languages, from the record of `npm run recovery`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';

const LIBRARIES = ['redis-py', 'go-redis', 'Lettuce'] as const;
const SHAPES = ['sentinel', 'cluster'] as const;
const SETTINGS = ['defaults', 'recommended'] as const;
const FAULTS = ['kill', 'pause'] as const;
const WORLDS = ['up', 'real'] as const;

export interface RecoveryCase {
  readonly library: (typeof LIBRARIES)[number];
  readonly shape: (typeof SHAPES)[number];
  readonly settings: (typeof SETTINGS)[number];
  readonly fault: (typeof FAULTS)[number];
  readonly world: (typeof WORLDS)[number];
}

/** The recovery time of each run in milliseconds, by the name of the case. Null: none within `RECOVERY_MS_MAX`. */
export type Recoveries = Readonly<Record<string, readonly (number | null)[]>>;

/** Longer than the libraries' default timeouts and refresh intervals of a minute. */
export const RECOVERY_MS_MAX = 75_000;
export const RECOVERY_RECORD: string = join(packageRoot(), 'scenarios', 'clients', 'recovery.jsonl');

const ROWS = SHAPES.flatMap((shape) =>
  LIBRARIES.flatMap((library) => SETTINGS.map((settings) => ({ library, shape, settings }))),
);
const COLUMNS = FAULTS.flatMap((fault) => WORLDS.map((world) => ({ fault, world })));

export const RECOVERY_CASES: readonly RecoveryCase[] = ROWS.flatMap((row) =>
  COLUMNS.map((column) => ({ ...row, ...column })),
);

/** The key of a case in the record. */
export const caseName = ({ library, shape, settings, fault, world }: RecoveryCase): string =>
  [library, shape, settings, fault, world].join(' ');

/** Reads the record, in which each line is a name and its times. */
export const readRecoveries = (): Recoveries =>
  Object.fromEntries(
    readFileSync(RECOVERY_RECORD, 'utf8')
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line) as [string, Recoveries[string]]),
  );
