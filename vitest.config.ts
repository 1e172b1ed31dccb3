/**
 * The test projects: `unit` runs the sources; all others what is built from them, which `test/support/builtParts.ts`
 * sees to. `built` and `gate` need nothing but Node; `interop` and `interop-waiting` want redis-server, `browser` wants
 * chromium. What `npm test` leaves to `npm run test:slow` is in projects whose names end in `-slow`. They run one after
 * the other, as `groupOrder` says, since each has the number of workers that suits it.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { defineConfig } from 'vitest/config';

const interop = (...names: readonly string[]): string[] => names.map((name) => `test/interop/${name}.test.ts`);

/** Tests beside the others of a room that start our programs, or serve the page: what they run is to be built first. */
const RUNS_WHAT_IS_BUILT = /support\/(?:programs|outsideProject)\.ts'|\bbuiltProgram\b|cli\/view\/pageServer\.ts'/;
const testsWith = (room: string, text: RegExp): readonly string[] =>
  readdirSync(`test/${room}`, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => `test/${room}/${file}`)
    .filter((file) => text.test(readFileSync(file, 'utf8')));
const BUILT = testsWith('unit', RUNS_WHAT_IS_BUILT);
/** These tests run the command too, but no result depends on real time, so they are not retried. */
const GATE = 'test/gate/*.test.ts';
/** Tests that leave some of their seeds, plans, scenarios or cases to `npm run test:slow`: both run these files. */
const IS_SHARED_OUT = /support\/shares\.ts'/;
/** What of such a file is run is told by `test/support/shares.ts`. */
const SLOW_SHARE = { FAULTLINE_TESTS: 'slow' };
const SETUP = './test/support/builtParts.ts';
const SEED = './test/support/seed.ts';

/** Files that mostly wait for timeouts of sentinels and nodes: more of them than there are cores run at once. */
const WAITING: readonly string[] = interop(
  'ackOffset',
  'clusterAddresses',
  'clusterClients',
  'clusterFunctions',
  'clusterReplies',
  'configRewrite',
  'sentinelNodeRedis',
  'sentinelReplies',
  'serverReplication',
);
/** Comparisons in real time, most of them of failovers: `npm test` leaves them to `npm run test:slow`. */
const SLOW: readonly string[] = interop(
  'aofMiddleFile',
  'chain',
  'clientsOnReal',
  'clusterBus',
  'clusterChangeover',
  'clusterCli',
  'clusterCliRest',
  'clusterFailover',
  'clusterRedirect',
  'clusterLoading',
  'clusterOwners',
  'clusterVersions',
  'coordinatedFailover',
  'disklessLoad',
  'filesUnderLoad',
  'libraryDeployments',
  'operatorsTools',
  'realApps',
  'realWorld',
  'replicaLinks',
  'sentinelAuth',
  'sentinelClients',
  'sentinelConf',
  'sentinelDown',
  'sentinelEvents',
  'sentinelFull',
  'sentinelGarbage',
  'sentinelMixed',
  'sentinelOvertaken',
  'sentinelScripts',
  'sentinelSwap',
  'sentinelTiming',
  'sharedSearch',
  'silentNames',
  'snapshotChannel',
  'swapInPlace',
);
/** Whole files of simulations and programs that take longer than they are worth before each commit. */
const SLOW_HERE: readonly string[] = [
  ...['consistency', 'incidents', 'lessons', 'quorum', 'reshardingScenarios', 'sentinelScenarios'].map(
    (name) => `test/simulation/${name}.test.ts`,
  ),
  'test/property/linearizability.test.ts',
];
const SLOW_PROGRAMS: readonly string[] = [
  'deploymentFiles',
  'explore/explore',
  'run/longRuns',
  'explore/merge',
  'explore/takenUpAgain',
].map((name) => `test/unit/scenarios/cli/${name}.test.ts`);
const SLOW_IN_BROWSER: readonly string[] = [
  'accessibility',
  'check',
  'determinismOfAll',
  'firefox',
  'lessons',
  'millionEvents',
  'single',
  'teachers',
].map((name) => `test/browser/${name}.test.ts`);
const WAITING_WORKERS = 3;
/** Real time on a busy machine: what failed is measured twice more before it counts. */
const REAL_TIME_RETRIES = 2;

export default defineConfig({
  test: {
    globalSetup: './test/support/tellSkipped.ts',
    // Two cores are the least that is expected; a file that starts servers and browsers wants one of its own.
    maxWorkers: 2,
    projects: [
      {
        test: {
          name: 'unit',
          setupFiles: SEED,
          include: [
            'test/{unit,property,golden,simulation}/**/*.test.ts',
            'test/compat/{files,page,reworded}.test.ts',
            'test/{layout,tidy}.test.ts',
          ],
          exclude: [...BUILT, ...SLOW_HERE],
          testTimeout: 120_000,
          // Modules hold no state, so files may share them: loading them anew for each takes longer than most tests.
          isolate: false,
          sequence: { groupOrder: 0 },
        },
      },
      {
        test: {
          name: 'unit-slow',
          setupFiles: SEED,
          include: [...SLOW_HERE, ...['simulation', 'property'].flatMap((room) => testsWith(room, IS_SHARED_OUT))],
          env: SLOW_SHARE,
          testTimeout: 600_000,
          isolate: false,
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          name: 'built-slow',
          setupFiles: SEED,
          include: [...SLOW_PROGRAMS, ...BUILT.filter((file) => IS_SHARED_OUT.test(readFileSync(file, 'utf8')))],
          env: SLOW_SHARE,
          retry: REAL_TIME_RETRIES,
          globalSetup: SETUP,
          testTimeout: 120_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          name: 'built',
          setupFiles: SEED,
          include: [...BUILT],
          exclude: [...SLOW_PROGRAMS],
          globalSetup: SETUP,
          retry: REAL_TIME_RETRIES,
          testTimeout: 120_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 0 },
        },
      },
      {
        test: {
          name: 'gate',
          setupFiles: SEED,
          include: [GATE],
          exclude: ['test/gate/bundled*'],
          globalSetup: SETUP,
          testTimeout: 120_000,
          isolate: false,
          sequence: { groupOrder: 0 },
        },
      },
      {
        test: {
          name: 'gate-slow',
          setupFiles: SEED,
          include: [GATE],
          env: SLOW_SHARE,
          globalSetup: SETUP,
          testTimeout: 600_000,
          isolate: false,
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          name: 'interop-slow',
          setupFiles: SEED,
          globalSetup: SETUP,
          include: [...SLOW, ...testsWith('interop', IS_SHARED_OUT)],
          env: SLOW_SHARE,
          testTimeout: 120_000,
          hookTimeout: 60_000,
          maxWorkers: WAITING_WORKERS,
          retry: REAL_TIME_RETRIES,
          sequence: { groupOrder: 3 },
        },
      },
      {
        test: {
          name: 'interop-waiting',
          setupFiles: SEED,
          globalSetup: SETUP,
          include: [...WAITING],
          testTimeout: 120_000,
          hookTimeout: 60_000,
          maxWorkers: WAITING_WORKERS,
          retry: REAL_TIME_RETRIES,
          sequence: { groupOrder: 1 },
        },
      },
      {
        test: {
          name: 'interop',
          setupFiles: SEED,
          globalSetup: SETUP,
          include: ['test/interop/**/*.test.ts', 'test/compat/data.test.ts'],
          exclude: [...WAITING, ...SLOW, ...BUILT],
          testTimeout: 120_000,
          hookTimeout: 60_000,
          retry: REAL_TIME_RETRIES,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'browser',
          setupFiles: SEED,
          globalSetup: SETUP,
          retry: REAL_TIME_RETRIES,
          include: ['test/browser/**/*.test.ts'],
          exclude: [...SLOW_IN_BROWSER],
          testTimeout: 180_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'browser-slow',
          setupFiles: SEED,
          globalSetup: SETUP,
          retry: REAL_TIME_RETRIES,
          include: [...SLOW_IN_BROWSER],
          testTimeout: 180_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
});
