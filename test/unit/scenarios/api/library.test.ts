/**
 * Tests the library's argument validation and its `property` callbacks, as an untyped JavaScript caller may use them.
 */
import assert from 'node:assert';
import { relative } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import * as library from '../../../../scenarios/api/library.ts';
import { createAppDirectory } from '../../../support/appRun.ts';
import { LOGGER, SHORT } from '../../../support/shortScenario.ts';

const { app, defineScenario, expandScenario, expectHolds, explore, runScenario, shrink, withProperty } = library;
const { write } = createAppDirectory();
const scenario = defineScenario(SHORT);
const file = (name: string, text: string): string => relative('.', write(name, text));
const run = (options: object): Promise<library.Exploration> =>
  explore({ scenario, seeds: 1, workers: 1, saveTo: null, ...options });
const call = async (name: keyof typeof library, ...given: readonly unknown[]): Promise<unknown> =>
  (Reflect.get(library, name) as (...all: readonly unknown[]) => unknown)(...given);

test.each<readonly [keyof typeof library, readonly unknown[], string]>([
  [
    'explore',
    [{ scenario, seeds: 1, properties: () => '' }],
    "explore: no option named 'properties'; did you mean property?",
  ],
  ['explore', ['sentinel/chaos'], 'explore: options: must be an object, not "sentinel/chaos"'],
  ['explore', [{ scenario }], 'explore: seeds must be a count'],
  ['explore', [{ scenario, seeds: '10' }], 'explore: seeds must be a count'],
  ['explore', [{ scenario, seeds: 1, workers: 0 }], 'explore: workers: must be an integer of at least 1'],
  ['explore', [{ scenario, seeds: 1, workloads: app('a.js') }], 'explore: workloads: must be a list, not an object'],
  ['explore', [{ scenario, seeds: 1, checks: [3] }], 'checks[0]: must be a function or the path of a module, not 3'],
  ['explore', [{ scenario, seeds: 1, bugs: ['voteTwice'] }], 'did you mean votesTwice'],
  ['explore', [{ topology: { replicas: 2 }, seeds: 1 }], 'explore: topology: must be a topology or the path'],
  ['explore', [{ scenario, seeds: 1, workloads: [app('missing.js')] }], 'missing.js: file not found'],
  ['expectHolds', [Promise.resolve()], 'not a promise (is an await missing?)'],
  ['app', ['a.js', { instance: 2 }], "app: no option named 'instance'; did you mean instances?"],
  ['app', ['a.js', { restart: 'allways' }], 'did you mean always?'],
  ['app', ['a.js', { env: { PORT: 1 } }], 'app: env.PORT: must be a string'],
  ['app', [new URL('https://example.com/a.js')], 'app: file: must be a path or a file URL'],
  ['runScenario', ['sentinel/primary-kiled'], 'did you mean sentinel/primary-killed'],
  ['runScenario', [scenario, { seed: 1 }], 'runScenario: seed: must be an integer'],
  ['runScenario', [scenario, 1, { workload: [] }], 'did you mean workloads?'],
  ['runScenario', [{ ...SHORT, durationMS: 1 }], 'did you mean durationMs'],
  ['runScenario', [null], 'runScenario: scenario: must be the name of a scenario'],
  ['shrink', [scenario, 1, null, runScenario, { keep: ['plan'] }], 'did you mean keeps?'],
  ['deployment', [], 'deployment: files: must not be empty'],
  ['checkDeployment', ['a.yaml', { requires: '' }], 'did you mean require?'],
  ['checkDeployment', ['a.yaml', { pairs: 'yes' }], 'checkDeployment: pairs: must be true or false, not "yes"'],
  ['checkDeployment', [[1]], 'files[0]: must be a path or { file, text }'],
  ['sentinelTopology', [{ replicas: 2, sentinel: 3 }], 'did you mean sentinels?'],
  ['clusterTopology', [{ primaries: 3 }], 'clusterTopology: replicasEach: is required'],
])('%s rejects an invalid argument and names it (%#)', async (name, given, message) => {
  await expect(call(name, ...given)).rejects.toThrow(message);
});

test('explore treats an option set to undefined as absent', async () => {
  expectHolds(await run({ property: undefined, topology: undefined, workloads: undefined }));
});

describe('a property callback', () => {
  test.each<readonly [string, () => unknown, string | null]>([
    ['resolving to null passes', async () => null, null],
    ['returning true passes', () => true, null],
    ['a successful assertion passes', () => expect(1).toBe(1), null],
    ['returning false fails', () => false, 'returned false'],
    ['resolving to false fails', async () => false, 'returned false'],
    ['resolving to a string fails', async () => 'wrong', 'wrong'],
    ['an assertion error fails', () => expect(1).toBe(2), 'expected 1 to be 2 // Object.is equality'],
    ['an asynchronous assertion error fails', async () => assert.fail('two\n\x1b[31mlines\x1b[0m'), 'two lines'],
    [
      'rejecting with a TypeError fails',
      () => Promise.reject(new TypeError('no such field')),
      'TypeError: no such field',
    ],
  ])("the result of the user's property callback decides whether a run passes: %s", async (_, property, failure) => {
    const { failed } = await run({ property });
    expect(failed.flatMap(({ failures }) => failures)).toEqual(failure === null ? [] : [`property: ${failure}`]);
  });

  test('a property that throws is reported with the seed, a replay command and the cause', async () => {
    const cause = new Error('expected 1 to be 0');
    const saveTo = `${write('saved', '')}-runs`;
    const found = await run({ seeds: [7], saveTo, property: () => Promise.reject(cause) });
    expect(() => expectHolds(found)).toThrow(
      /seed 7\n {2}property: expected 1 to be 0\n.*reproduce: npx --no -- faultline replay /s,
    );
    expect(new library.FoundFailure(found).cause).toBe(cause);
  });

  test('explore throws if the property callback is misused or its promise never settles', async () => {
    await expect(run({ property: () => [] })).rejects.toThrow('property: must return a boolean');
    await expect(run({ property: () => runScenario('nothing') })).rejects.toThrow(ScenarioError);
    vi.useFakeTimers();
    const never = (): Promise<void> => new Promise(() => void Promise.resolve().then(() => vi.runAllTimers()));
    await expect(run({ property: never }).finally(() => vi.useRealTimers())).rejects.toThrow('did not settle');
  });

  test('shrink gives the same result with a synchronous and an async property', async () => {
    const fails = ({ ledger }: library.RunReport): boolean => ledger.lost === 0;
    const options = { runsMax: 12 };
    const now = shrink(scenario, 1, null, (one, seed) => withProperty(fails, runScenario(one, seed)), options);
    const later = shrink(
      scenario,
      1,
      null,
      (one, seed) => withProperty(async (report) => fails(report), runScenario(one, seed)),
      options,
    );
    expect(now.steps.length).toBeGreaterThan(1);
    expect(await later).toEqual(now);
  });
});

test('runScenario accepts a built-in name, a file path or an object with defaults omitted', () => {
  const { traceHash } = runScenario(scenario, 1);
  expect(runScenario(file('short.json', JSON.stringify(SHORT))).traceHash).toBe(traceHash);
  expect(runScenario(SHORT as library.Scenario).traceHash).toBe(traceHash);
  expect(runScenario('replication/link-cut', 2).replay).toBe('npx --no -- faultline run replication/link-cut --seed 2');
  expect(expandScenario('sentinel/chaos', 1).plan.length).toBeGreaterThan(0);
});

test('the library accepts file paths relative to the working directory', async () => {
  const mocks = file('mocks.cjs', "exports.globals = { greeting: 'mocked' };");
  const workloads = [app(file('app.cjs', `console.log(greeting);${LOGGER}`), { mocks })];
  const own = file(
    'own.mjs',
    `export const check = () => ({ name: 'mine', isSafety: true, finish: () => ({ verdict: 'violated', detail: 'no' }) });
     export const property = async ({ apps }) => apps[0].output[0].text;`,
  );
  const { failed } = await run({ workloads, checks: [own], property: own });
  expect(failed[0]?.failures).toEqual([expect.stringContaining('mine'), 'property: mocked']);
  const report = await runScenario(scenario, 1, { workloads });
  expect(report.apps?.[0]?.answered).toBeGreaterThan(50);
});
