/**
 * The gate is the fixed list of test files that every change must pass: those of `npm test`, the other short files,
 * and the guards. Its recorded seconds have a budget, so a new guard displaces an old one. The other files run only
 * with their area.
 */
import type { Durations } from '../../support/durations.ts';
import { isQuick } from '../../support/testFiles.ts';
import { type Area, areaOf } from './areas.ts';

/** With two workers and the steps outside the tests, this is 28 minutes on the slowest machine that was measured. */
export const BUDGET_SECONDS = 2700;
/** A file is short if its recorded duration is below this. A new file of `npm test` counts as this until recorded. */
const SHORT_SECONDS = 5;

export type Guards = Readonly<Record<Area, readonly string[]>>;

/** The long files of each area that the gate runs too, as paths below `test` without their ending. */
export const GUARDS: Guards = {
  web: ['browser/runPage', 'gate/page/checkAgreement'],
  explain: ['gate/logs/advice/advice'],
  scripts: [
    'installed/databases',
    'installed/runners',
    'scripts/acceptOracle',
    'scripts/connections',
    'scripts/dryRuns',
    'scripts/everyFaultOracle',
    'scripts/oracle',
    'scripts/outsideOracle',
    'scripts/outsideState',
    'scripts/recoveryOracle',
    'scripts/rejectionsOracle',
  ],
  apps: ['gate/apps/oracle'],
  check: ['gate/deploymentCases', 'gate/oracle', 'gate/rollouts', 'gate/shortcuts/leftOut'],
  search: ['simulation/scenarios/cli/explore/resumeSearch'],
  engine: ['interop/aof'],
  package: ['command/run', 'command/secrets', 'compat/files', 'compat/lines', 'installed/manual'],
  scenarios: ['simulation/determinism', 'simulation/mutants'],
};

const fileOf = (guard: string): string => `test/${guard}.test.ts`;

export const gateOf = (files: readonly string[], durations: Durations, guards: Guards): readonly string[] => {
  const named = new Set(Object.values(guards).flat().map(fileOf));
  return files.filter((file) => isQuick(file) || named.has(file) || (durations.get(file) ?? Infinity) < SHORT_SECONDS);
};

export const gateSeconds = (files: readonly string[], durations: Durations, guards: Guards): number =>
  Math.round(gateOf(files, durations, guards).reduce((sum, file) => sum + (durations.get(file) ?? SHORT_SECONDS), 0));

/** Returns a sentence for each way in which a test would never run, or the gate would not be what it states. */
export const gateProblems = (files: readonly string[], durations: Durations, guards: Guards): readonly string[] => {
  const guardProblem = (area: string, file: string): string | null => {
    if (!files.includes(file)) return `${file} is a guard, but does not exist`;
    if (areaOf(file) !== area) return `${file} is a guard of ${area}, but belongs to ${areaOf(file)}`;
    return durations.has(file) ? null : `${file} is a guard, but has no recorded duration: see npm run durations`;
  };
  const seconds = gateSeconds(files, durations, guards);
  return [
    ...files
      .filter((file) => areaOf(file) === undefined)
      .map((file) => `${file} has no area in test/tools/ci/areas.ts`),
    // A short file would otherwise leave the gate when it is renamed.
    ...[...durations.keys()]
      .filter((file) => !files.includes(file))
      .map((file) => `${file} does not exist: rename or delete its line in test/measurements/durations.txt`),
    ...Object.entries(guards).flatMap(([area, names]) =>
      names.flatMap((name) => guardProblem(area, fileOf(name)) ?? []),
    ),
    ...(seconds < BUDGET_SECONDS
      ? []
      : [
          `the gate takes ${seconds} s, and must stay under ${BUDGET_SECONDS} s: remove a guard in test/tools/ci/gate.ts`,
        ]),
  ];
};
