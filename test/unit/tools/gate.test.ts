/** Keeps the gate within its budget, and every test file in an area that the workflow runs. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { RECORDED, parseDurations, withMeasured } from '../../support/durations.ts';
import { TEST_FILES, filesMatching } from '../../support/testFiles.ts';
import { AREA_NAMES, areaOf, filesOfAreas } from '../../tools/ci/areas.ts';
import { GUARDS, gateOf, gateProblems } from '../../tools/ci/gate.ts';

test('every test file has an area, every guard exists, and the gate stays within its budget', () =>
  expect(gateProblems(TEST_FILES, RECORDED, GUARDS)).toEqual([]));

test('every test file is in a Vitest project, except those that other tests run', () =>
  expect(
    filesMatching(['test/**/*.{test,spec}.ts']).filter(
      (file) => !TEST_FILES.includes(file) && !/^test\/(?:compat\/v\d+|installed\/commonjs)\//.test(file),
    ),
    'nothing runs these files: move them, or extend test/support/testFiles.ts',
  ).toEqual([]));

test('every area has a guard, and the workflow has a job for the gate and for each area', () => {
  expect(AREA_NAMES.filter((area) => GUARDS[area].length === 0)).toEqual([]);
  const { jobs } = parse(readFileSync('.github/workflows/ci.yml', 'utf8'));
  expect(jobs.ci.strategy.matrix.area).toEqual(['', ...AREA_NAMES]);
  expect(AREA_NAMES.flatMap((area) => filesOfAreas(TEST_FILES, [area])).sort()).toEqual(TEST_FILES);
});

describe('the gate of a small project', () => {
  const [QUICK, SHORT, GUARD, LONG, NEW] = [
    'test/layout.test.ts',
    'test/browser/short.test.ts',
    'test/browser/guard.test.ts',
    'test/browser/long.test.ts',
    'test/browser/new.test.ts',
  ];
  const FILES = [QUICK, SHORT, GUARD, LONG, NEW];
  const SECONDS = { [QUICK]: 95, [SHORT]: 4, [GUARD]: 2600, [LONG]: 5 };
  const NONE = Object.fromEntries(AREA_NAMES.map((area) => [area, [] as string[]])) as unknown as typeof GUARDS;
  const project = ({ files = FILES, seconds = SECONDS, guards = {} }) =>
    [files, new Map(Object.entries(seconds)), { ...NONE, web: ['browser/guard'], ...guards }] as const;

  test('has the files of npm test, the short files and the guards', () => {
    expect(gateOf(...project({}))).toEqual([QUICK, SHORT, GUARD]);
    expect(gateProblems(...project({}))).toEqual([]);
  });

  test.for([
    [{ files: [...FILES, 'test/gate/other/a.test.ts'] }, 'test/gate/other/a.test.ts has no area'],
    [{ files: FILES.filter((file) => file !== SHORT) }, `${SHORT} does not exist`],
    [{ guards: { web: ['browser/renamed'] } }, 'test/browser/renamed.test.ts is a guard, but does not exist'],
    [{ guards: { engine: ['browser/short'] } }, `${SHORT} is a guard of engine, but belongs to web`],
    [{ guards: { web: ['browser/new'] } }, `${NEW} is a guard, but has no recorded duration`],
    [{ guards: { web: ['browser/guard', 'browser/long'] } }, 'the gate takes 2704 s, and must stay under 2700 s'],
    [{ seconds: { ...SECONDS, [QUICK]: 96 } }, 'the gate takes 2700 s'],
    [{ files: [...FILES, 'test/tidy.test.ts'] }, 'the gate takes 2704 s'],
  ] as [Parameters<typeof project>[0], string][])('is rejected in case %#, since $1', ([change, problem]) =>
    expect(gateProblems(...project(change))).toEqual([expect.stringContaining(problem)]),
  );
});

test.for([
  ['test/browser/logs.test.ts', 'web'],
  ['test/unit/sim/inputs/logs/excerpts.test.ts', 'explain'],
  ['test/interop/postgres.test.ts', 'scripts'],
  ['test/interop/randomRequests.test.ts', 'engine'],
  ['test/gate/sentCommands.test.ts', 'check'],
  ['test/realtime/liveCommand.test.ts', 'apps'],
  ['test/binary/liveness.test.ts', 'engine'],
  ['test/simulation/sim/importantKeys.test.ts', 'scenarios'],
] as const)('%s belongs to the area %s', ([file, area]) => expect(areaOf(file)).toBe(area));

describe('recording durations', () => {
  const recorded = parseDurations(['10.0 s a', '30.0 s b', '8.0 s changed', '7.0 s absent']);

  test('a machine that is twice as fast does not enlarge the budget', () => {
    const measured = parseDurations(['6.0 s a', '14.0 s b', '50.0 s changed', '1.0 s new']);
    expect(Object.fromEntries(withMeasured(recorded, measured, ['changed']) ?? [])).toEqual({
      a: 12,
      b: 28,
      changed: 100,
      absent: 7,
      new: 2,
    });
  });

  test('nothing is recorded without an unchanged file to compare with', () =>
    expect(withMeasured(recorded, parseDurations(['1.0 s changed', '1.0 s new']), ['changed'])).toBeNull());

  test('a damaged line is rejected', () => expect(() => parseDurations(['12 a'])).toThrow("got '12 a'"));
});
