/** Tests `explore --against` on releases with known bugs, and on two builds of `programs/buggy.c`. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ExploreReport } from '../../scenarios/cli/documents/exploreDocument.ts';
import { faultline } from '../support/inProcess.ts';
import { reportMissing, requireTool } from '../support/requireTool.ts';
import { fewerInCi } from '../support/tiers.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const OLD = 'build/servers/redis-7.0.0/bin/redis-server';
const SERVER = serverOf('redis-7.0');
const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const [BASE_MODULE, NEW_MODULE] = [join(directory, 'base.so'), join(directory, 'new.so')];
const BUILD = ['--binary', SERVER, '--binary-module', NEW_MODULE];
const BOTH = [...BUILD, '--against', SERVER, '--against-module', BASE_MODULE];
const ONE = ['--seeds', '1', '--no-shrink'];
const HERE = ['--workers', '1', '--out', directory];

let files = 0;
const written = (value: object): string => {
  const path = join(directory, `${files++}.json`);
  writeFileSync(path, JSON.stringify(value));
  return path;
};

const explore = (...words: string[]) => faultline('explore', ...words, ...HERE);

const search = async (...words: string[]): Promise<ExploreReport> => {
  const { status, out, errors } = await explore(...words, '--json');
  expect(out, errors).not.toBe('');
  const report = JSON.parse(out) as ExploreReport;
  expect(status).toBe(report.failed.length > 0 ? 1 : 0);
  return report;
};

const caseOf = (name: string) => JSON.parse(readFileSync(new URL(`cases/${name}.json`, import.meta.url), 'utf8'));

const step = (atMs: number, command: string, target = 'n1') => ({
  when: { atMs },
  do: 'command',
  target,
  with: { argv: command.split(' ') },
  mayMiss: true,
});

/** Writes a scenario that sends the commands to one server, with time to restart after each. Returns its path. */
const sending = (commands: readonly string[], directives: string[][] = [], clients: object[] = []): string =>
  written({
    name: 'buggy',
    topology: { processes: [{ name: 'n1', restart: 'always', directives }] },
    workload: { clients: [{ name: 'C1', kind: 'setAdd', server: 'n1:6379', operationsPerSecond: 4 }, ...clients] },
    plan: commands.map((command, index) => step(1000 + 2000 * index, command)),
    durationMs: 2000 * commands.length,
    settlingMs: 2000,
  });

const failing = (result: string, reason: RegExp) => [{ comparison: { result, reason: expect.stringMatching(reason) } }];

const releases = (): void => {
  test('a bug that affects keys of many types is listed once', async () => {
    const flags = [...ONE, '--seed', '11', '--binary', OLD, '--against', SERVER];
    expect(await search(written(caseOf('many-types-differ')), ...flags)).toMatchObject({
      ok: true,
      alreadyInBase: [{ check: 'replica-data-matches' }],
    });
  });

  test('a resumed search keeps its list of the commands that it has reached', async () => {
    const flags = ['persistence/random', '--binary', OLD, '--resume', join(directory, 'reach.json')];
    const first = await search(...flags, '--seeds', '1');
    expect(first.commands?.reached.length).toBeGreaterThan(0);
    const { runs, commands } = await search(...flags, '--seeds', '2');
    expect(runs).toBe(2);
    expect(commands?.reached).toEqual(expect.arrayContaining([...(first.commands?.reached ?? [])]));
  });

  const bugs = [
    ['redis#11176', 'expired-key-in-migration', 1, OLD, SERVER, 'no-crash'],
    ['redis#11004', 'old-aof-not-synced', 2, OLD, SERVER, 'ledger-no-bugs'],
    ['redis#10798', 'takeover-after-restart', 1, OLD, SERVER, 'one-owner-per-slot-and-epoch'],
    ['redis#11084', 'lost-slot-digest', 1, SERVER, serverOf('redis-7.2'), 'replica-data-matches'],
    ['valkey#782', 'votes-reused', 2, serverOf('redis-7.2'), serverOf('valkey-9'), 'elected-by-majority'],
  ] as const;

  describe.each(fewerInCi(bugs, 2))('the upstream bug %s', (_, name, seed, affected, fixed, check) => {
    const flags = [...ONE, '--seed', String(seed), '--no-excuses', '--binary', affected];

    test('a failure counts as new if the --against binary has the fix, and as known if it has the same bug', async () => {
      const target = written(caseOf(name));
      expect(await search(target, ...flags, '--against', fixed)).toMatchObject({
        failed: [{ check, comparison: { result: 'new' } }],
      });
      const same = await search(target, ...flags, '--against', affected);
      expect([same.ok, same.alreadyInBase?.[0]?.check]).toEqual([true, check]);
    });

    test('--against reports the bug as new, even after a crash in the same run that the base has too', async () => {
      const scenario = caseOf(name);
      scenario.topology.processes[0].restart = 'always';
      scenario.plan.push(step(1500, 'BUG.OLD', scenario.topology.processes[0].name));
      const modules = ['--binary-module', BASE_MODULE, '--against-module', BASE_MODULE];
      const { failed, alreadyInBase = [] } = await search(written(scenario), ...flags, '--against', fixed, ...modules);
      expect(failed).toMatchObject([{ check, comparison: { result: 'new' } }]);
      expect(alreadyInBase[0]?.detail).toContain("'old' is not true");
    });
  });

  test('a generated run is repeated on the base binary with the same deployment and commands', async () => {
    const target = written({
      name: 'generated',
      topology: { processes: [{ name: 'n1' }] },
      plan: { generate: 'random', versions: ['redis-7.0'], commands: ['BUG.OLD <doc>'] },
      durationMs: 15_000,
      settlingMs: 5000,
    });
    const { ok, alreadyInBase } = await search(target, ...ONE, ...BOTH);
    expect([ok, alreadyInBase?.[0]?.check]).toEqual([true, 'no-crash']);
  });

  test.for(['replication', 'persistence', 'sentinel', 'cluster'])(
    '200 seeds of %s/random find no new failure when a binary is compared with itself',
    { tags: 'nightly', timeout: 3_600_000 },
    async (family) => {
      const flags = ['--seeds', '200', '--no-mutate', '--no-excuses', '--binary', OLD, '--against', OLD];
      expect(await search(`${family}/random`, ...flags)).toMatchObject({ ok: true, runs: 200, failed: [] });
    },
  );
};

const results = (): void => {
  test('a failure that the --against binary also has is listed, but does not fail or stop the search', async () => {
    const junit = join(directory, 'known.xml');
    const flags = ['--seeds', '2', '--stop-at-first', '--junit', junit, '--github'];
    const { status, out } = await explore(sending(['BUG.OLD']), ...BOTH, ...flags);
    expect(out).toMatch(/^No new failure in 2 runs[^]*Already in the base[^]*'old'[^]*2 runs, seeds 1, 2/);
    expect(out).not.toMatch(/::error|shrunk/);
    expect(readFileSync(junit, 'utf8')).toMatch(/failures="0"[^]*already in the base: no-crash[^]*<skipped/);
    expect(status).toBe(0);
  });

  test('a new failure stops the search, and is reported with its cause first', async () => {
    const junit = join(directory, 'new.xml');
    const flags = ['--stop-at-first', '--no-shrink', '--junit', junit];
    const { status, out } = await explore(sending(['BUG.NEW']), ...BOTH, ...flags);
    expect(out).toMatch(/^NOT OK: 1 of 1 run.*\n\n.*'new' is not true.*\n {2}new: the base does not fail/);
    expect(readFileSync(junit, 'utf8')).toMatch(/failures="1"[^]*new: the base does not fail/);
    expect(status).toBe(1);
  });

  test.each([
    ['BUG.OLD', []],
    ['BUG.NEW', [/'new' is not true/]],
    ['BUG.CHANGED', [/'new' is not true/]],
    ['BUG.ABORT', [/crashed at 3/]],
  ])('the crash of %s is compared with the base binary even if a known crash comes first', async (command, details) => {
    expect(await search(sending(['BUG.OLD', command]), ...ONE, ...BOTH)).toMatchObject({
      failed: details.map((detail) => ({ detail: expect.stringMatching(detail), comparison: { result: 'new' } })),
      alreadyInBase: [{ detail: expect.stringContaining("'old' is not true") }],
    });
  });

  test('--against reruns a failure of a generated plan on the base, even if that run has to last its full duration', async () => {
    const crasher = { name: 'C2', kind: 'commands', server: 'n1:6379', commands: ['BUG.OLD'], fromMs: 14_000 };
    const target = written({
      ...JSON.parse(readFileSync(sending([], [], [crasher]), 'utf8')),
      plan: { generate: 'chaos', kinds: ['pause'] },
      durationMs: 15_000,
      settlingMs: 1000,
    });
    const { failed, alreadyInBase } = await search(target, ...ONE, ...BOTH);
    expect([failed, alreadyInBase?.[0]?.check]).toEqual([[], 'no-crash']);
  });

  test('shrinking a new failure does not turn it into a failure that the --against binary also has', async () => {
    const target = sending(['PING', 'BUG.GUARD', 'BUG.OLD']);
    expect((await search(target, '--seeds', '1', ...BUILD)).failed).toMatchObject([{ entries: 1 }]);
    const { failed } = await search(target, '--seeds', '1', ...BOTH);
    expect(failed).toMatchObject([{ entries: 2, comparison: { result: 'new' } }]);
    const replay = await faultline('replay', failed[0]?.file ?? '', ...BUILD, '--json');
    expect(JSON.parse(replay.out).replayed).toEqual({ hashAsSaved: true, failsAsSaved: true });
  });

  test('a race counts as known if the base binary shows it with another seed', async () => {
    const scenario = JSON.parse(readFileSync(sending(['BUG.OLD']), 'utf8'));
    const client = { name: 'C2', kind: 'commands', server: 'n1:6379', commands: ['BUG.GUARD', 'PING'] };
    scenario.workload.clients.push({ ...client, operationsPerSecond: 1 });
    const target = written(scenario);
    const flags = ['--seeds', '4', '--no-shrink'];
    const base = await search(target, ...flags, '--binary', SERVER, '--binary-module', BASE_MODULE);
    expect(base.failedRuns).toBeLessThan(4);
    expect(await search(target, ...flags, ...BOTH)).toMatchObject({ ok: true, alreadyInBase: [{ count: 4 }] });
  });

  const client = { name: 'C2', kind: 'commands', server: 'n1:6379', commands: ['EXPIRETIME <string>'] };
  test.each([
    ['a configured setting', () => sending(['BUG.OLD'], [['shutdown-timeout', '5']]), /shutdown-timeout/],
    [
      'a setting that a plan step changes',
      () => sending(['CONFIG SET shutdown-timeout 5', 'BUG.OLD']),
      /shutdown-timeout/,
    ],
    ['a command that a client sends', () => sending(['BUG.OLD'], [], [client]), /EXPIRETIME/],
  ])('a failure is reported as "not compared" if the --against binary lacks %s', async (_, target, reason) => {
    const base = ['--against', serverOf('redis-6.2'), '--against-module', BASE_MODULE];
    expect((await search(target(), ...ONE, ...BUILD, ...base)).failed).toMatchObject(failing('not compared', reason));
  });

  test('a failure is reported as "not compared" if the --against binary lacks a module that the run needs', async () => {
    const { failed } = await search(sending(['BUG.OLD']), ...ONE, ...BUILD, '--against', SERVER);
    expect(failed).toMatchObject(failing('not compared', /unknown command 'BUG.OLD'/));
  });
};

const nothingHidden = (): void => {
  test('a search fails if a planned fault is never triggered on either of the two compared binaries', async () => {
    const plan = [{ when: { atMs: 1000, waitsFor: 'syncing' }, do: 'kill', target: 'n1' }];
    const target = written({ ...JSON.parse(readFileSync(sending(['PING']), 'utf8')), plan });
    expect((await search(target, ...ONE, ...BOTH)).failed).toMatchObject(failing('not compared', /neither binary/));
  });

  test('a second crash in a run is listed even without --against', async () => {
    const { out } = await explore(sending(['BUG.OLD', 'BUG.NEW']), ...ONE, ...BUILD);
    expect(out).toMatch(/'old' is not true[^]*Later in the same runs.*\n.*'new' is not true/);
  });

  test('the crash of a child process is reported separately from a later crash of its server', async () => {
    expect(await search(sending(['BUG.CHILD', 'BGSAVE', 'BUG.ABORT']), ...ONE, ...BUILD)).toMatchObject({
      failed: [{ detail: expect.stringMatching(/^a child process of n1 crashed at 3/) }],
      laterFailures: [{ detail: expect.stringMatching(/^n1 crashed at 5/) }],
    });
  });

  test('a saved failing scenario still fails on a server that does not know a command that it sends', async () => {
    const client = { name: 'C2', kind: 'commands', server: 'n1:6379', commands: ['BUG.OLD'], fromMs: 1500 };
    const { failed } = await search(sending(['PING'], [], [client]), '--seeds', '1', ...BUILD);
    const { status, out } = await faultline('run', failed[0]?.file ?? '', '--binary', SERVER);
    expect([status, out]).toEqual([1, expect.stringContaining('BUG.OLD')]);
  });
};

const otherFlags = (): void => {
  test.each(['BUG.OLD', 'BUG.NEW'])(
    'a search that sends %s gives the same report when split with --shard or continued with --resume',
    async (command) => {
      const target = sending([command]);
      const flags = [target, '--no-shrink', '--no-mutate', ...BOTH];
      const whole = await search(...flags, '--seeds', '2');
      const shard = async (part: string) => written(await search(...flags, '--seeds', '2', '--shard', part));
      const merge = ['merge', await shard('1/2'), await shard('2/2'), ...HERE, '--json'];
      expect(JSON.parse((await faultline(...merge, ...BOTH)).out)).toEqual(whole);
      expect((await faultline(...merge, ...BUILD)).errors).toMatch(/created with .*--against .*but this command has/);
      const resume = ['--resume', join(directory, `${command}.state`)];
      await search(...flags, ...resume, '--seeds', command === 'BUG.OLD' ? '1' : '2', '--stop-at-first');
      expect({ ...(await search(...flags, ...resume, '--seeds', '2')), rounds: 1 }).toEqual(whole);
      expect((await explore(target, '--no-mutate', ...BUILD, ...resume)).errors).toMatch(/different search.*--against/);
    },
  );

  test('a comparison with the base binary is completed even after the time budget has run out', async () => {
    expect((await search(sending(['BUG.NEW']), ...BOTH, '--budget', '500ms')).failed).toMatchObject(
      failing('new', /6 seeds/),
    );
  });

  test('the binaries of --binary and --against are paired by version', async () => {
    const flags = BOTH.map((word) => (word === SERVER ? `redis-7.0=${word}` : word));
    expect((await search(sending(['BUG.OLD']), ...ONE, ...flags)).alreadyInBase).toHaveLength(1);
  });

  test.each([
    [['--against', SERVER], '--against: requires --binary'],
    [['--binary', SERVER, '--against', './missing'], '--against: ./missing: file not found'],
    [['--binary', SERVER, '--against', ''], '--against: the path is empty'],
    [['--binary', SERVER, '--against-module', 'a.so'], '--against-module: requires --against'],
    [['--binary', SERVER, '--against', SERVER, '--against-module', 'a.so'], '--against-module: a.so: file not found'],
    [['--binary', `redis-7.0=${SERVER}`, '--against', SERVER], 'specify --against redis-7.0=PATH'],
    [['--binary', SERVER, '--against', SERVER, '--queue', 'no address'], '--against: cannot be used with --queue'],
  ])('explore rejects the flags %j', async (flags, error) => {
    expect(await faultline('explore', 'replication/random', ...flags)).toMatchObject({
      status: 2,
      errors: expect.stringContaining(error),
    });
  });
};

requireTool('gcc', () =>
  requireVersions(() => {
    if (!existsSync(OLD)) return reportMissing(`${OLD}: run .ci/install`);
    beforeAll(() => {
      for (const [regressed, path] of [BASE_MODULE, NEW_MODULE].entries())
        execFileSync('gcc', [
          '-shared',
          '-fPIC',
          `-DREGRESSED=${regressed}`,
          '-o',
          path,
          'test/binary/programs/buggy.c',
        ]);
    });
    describe('explore --against on releases with known bugs', releases);
    describe('new, known and uncompared failures', results);
    describe('failures that could be hidden', nothingHidden);
    describe('--against combined with other flags', otherFlags);
  }),
);
