/** Bugs that Redis and Valkey have fixed: each fails a run on a release that has it, and passes on one that does not. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { type SavedRun, readSavedRun } from '../../scenarios/authoring/savedRun.ts';
import { findScenario } from '../../scenarios/index.ts';
import { checkBinaryNames, readBinaries } from '../../scenarios/node/binary/binaries.ts';
import { releasePath } from '../support/releasePath.ts';
import { realServers } from '../../scenarios/node/binary/realServers.ts';
import { runUntilConverged } from '../../sim/run/run.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';
import { reportMissing } from '../support/requireTool.ts';

const OLD = 'build/servers/redis-7.0.0/bin/redis-server';

const run = (name: string, seed: number, binary: string, excuses = false) => {
  const text = readFileSync(new URL(`cases/${name}.json`, import.meta.url), 'utf8');
  return runScenario({ ...readScenario(JSON.parse(text), name, noOtherFiles), excuses }, seed, { binary });
};

const savedExample = (name: string): SavedRun =>
  readSavedRun(JSON.parse(readFileSync(`scenarios/examples/${name}.json`, 'utf8')), name);

test('the saved run late-vote reproduces the election shown in the manual', () => {
  const { scenario, seed, traceHash } = savedExample('late-vote');
  const report = runScenario(scenario, seed);
  expect(report.traceHash, 'Save the example again: with another hash, the page warns about its version.').toBe(
    traceHash,
  );
  expect(report.failures).toEqual([expect.stringMatching(/^elected-by-majority: .*n11 took over in epoch 15/)]);
});

requireVersions(() => {
  test.each([
    [
      'lost-slot-digest',
      1,
      'redis-7.0',
      'redis-7.2',
      'redis#11084',
      /^replica-data-matches: .*n4 .* extra key .* \{3\}k/,
    ],
    ['votes-reused', 2, 'redis-7.2', 'valkey-9', 'valkey#782', /^elected-by-majority: .*took over again/],
    ['replica-missed-epoch', 1, 'redis-7.2', 'valkey-9', 'valkey#2178', /^service-restored: violated/],
  ] as const)(
    'the bug in %s fails only on affected versions, or is reported as a known defect if those are tolerated',
    (name, seed, bad, good, issue, failure) => {
      const unexcused = run(name, seed, serverOf(bad));
      expect(unexcused.failures).toContainEqual(expect.stringMatching(failure));
      expect(unexcused.defects).toBeUndefined();
      expect(run(name, seed, serverOf(bad), true).defects?.map((defect) => defect.issue)).toEqual([issue]);
      expect(run(name, seed, serverOf(good)).failures).toEqual([]);
    },
  );

  test('an invariant fails when Redis cannot load its own AOF after a full disk', () => {
    const text = readFileSync('scenarios/examples/aof-hole.json', 'utf8');
    const { verdicts } = runScenario(readScenario(JSON.parse(text), 'aof-hole', noOtherFiles), 1, {
      binary: serverOf('redis-7.2'),
    });
    expect(verdicts.find(({ name }) => name === 'loads-own-files')).toMatchObject({
      verdict: 'violated',
      detail: expect.stringContaining('Bad file format'),
    });
  });

  test.each(['redis-7.0', 'redis-8.8', 'valkey-9'] as const)(
    '%s loses writes because it leaves an unfinished transaction in a truncated AOF',
    (version) => {
      expect(run('transaction-left-open', 1, serverOf(version)).failures).toContainEqual(
        expect.stringMatching(/^always-no-loss|^ledger-no-bugs/),
      );
      const excused = run('transaction-left-open', 1, serverOf(version), true);
      expect([excused.failures, excused.defects?.map(({ issue }) => issue)]).toEqual([[], ['valkey#4342']]);
    },
  );

  test('an unfinished transaction in the AOF is reported as an AOF data mismatch even before writes are lost', () => {
    const text = readFileSync(new URL('cases/transaction-left-open.json', import.meta.url), 'utf8');
    const file = JSON.parse(text);
    const scenario = readScenario({ ...file, plan: file.plan.slice(0, 1) }, 'one start', noOtherFiles);
    expect(runScenario({ ...scenario, excuses: false }, 1).failures).toEqual([
      expect.stringMatching(/^aof-data-matches: /),
    ]);
    expect(runScenario(scenario, 1).defects).toBeUndefined();
  });

  test('a sentinel never ends a failover whose promoted replica is down', () => {
    const text = readFileSync('scenarios/examples/failover-never-ends.json', 'utf8');
    const scenario = readScenario(JSON.parse(text), 'example', noOtherFiles);
    for (const options of [{}, { binary: serverOf('valkey-9') }]) {
      expect(runScenario(scenario, 1, options).defects).toMatchObject([
        { detail: expect.stringContaining('never ends a failover') },
      ]);
      expect(runScenario({ ...scenario, excuses: false }, 1, options).ok).toBe(false);
    }
  });

  test('the AOF of a replica of Valkey 9.1 lacks the writes of a dual-channel sync', () => {
    const text = readFileSync('scenarios/examples/aof-misses-sync.json', 'utf8');
    const scenario = readScenario(JSON.parse(text), 'example', noOtherFiles);
    expect(runScenario(scenario, 1).failures).toEqual([]);
    expect(runScenario(scenario, 1, { binary: serverOf('valkey-9') }).failures).toContainEqual(
      expect.stringMatching(/^model-agrees: .* is missing/),
    );
  });

  test.for([
    ['hpersist-ignored', 'redis-8.8', /^replica-data-matches: .*hash/],
    ['paused-replica-stalls', 'redis-8.8', /^replica-data-matches/],
    ['takeover-replicated', 'valkey-9', /^no-crash: .*c->conn/],
    ['expiry-during-pause', 'valkey-9', /^no-crash: .*PAUSE_ACTION_REPLICA/],
  ] as const)('the saved run %s shows a bug of %s that the engine does not have', ([name, version, failure]) => {
    const { scenario, seed } = savedExample(name);
    expect(runScenario(scenario, seed, { binary: serverOf(version) }).failures).toContainEqual(
      expect.stringMatching(failure),
    );
    expect(runScenario(scenario, seed).failures).toEqual([]);
  });

  test('--binary NAME=PATH is rejected for a server name if the deployment is randomly generated', () => {
    const binaries = readBinaries([`redis-main=${serverOf('redis-8.8')}`], []);
    expect(() => checkBinaryNames(binaries, findScenario('replication/random') as ResolvedScenario)).toThrow(
      /no server or version named 'redis-main'/,
    );
  });

  // These seeds were found with linked overlaps, and show their cases only in the same runs.
  const drawn = (family: string, version: 'redis-8.8' | 'valkey-9', seed: number) =>
    runUntilConverged(
      {
        ...(findScenario(`${family}/random`) as ResolvedScenario),
        plan: { generate: 'random', generatorVersion: 1, versions: [version] },
        overlaps: 'linked',
      },
      seed,
      { realServers: realServers(readBinaries([serverOf(version)], [])) },
    ).failures;

  test('sentinel/random finds that Valkey 9.1 replies to WAITAOF before the fsync', { tags: 'nightly' }, () =>
    expect(drawn('sentinel', 'valkey-9', 10_196)).toContainEqual(expect.stringMatching(/^waitaof-is-durable/)),
  );

  test.for(
    fewerInCi(
      [
        ['cluster', 'redis-8.8', 20_155, 'a replica does not list the keys of a slot that is being imported'],
        ['replication', 'redis-8.8', 20_375, 'rdb-del-sync-files removes the snapshot'],
        ['replication', 'redis-8.8', 20_451, 'a former primary takes writes as a writable replica'],
        ['sentinel', 'redis-8.8', 20_164, 'a server restarts from the snapshot that it has received'],
        ['replication', 'valkey-9', 10_517, 'a replica is still paused when all else is steady'],
        ['replication', 'valkey-9', 10_819, 'a lookup blocks the server, and delays its sync'],
        ['sentinel', 'valkey-9', 10_162, 'a switch to a name that does not resolve is logged'],
      ] as const,
      2,
    ),
  )('%s/random on %s with seed %i reports no failure when %s', ([family, version, seed]) =>
    expect(drawn(family, version, seed)).toEqual([]),
  );

  test('a writable replica that ignores min-replicas-to-write is not reported as a failure', () =>
    expect(run('writable-replica', 33, serverOf('valkey-9'), true).failures).toEqual([]));

  test.for([
    ['the allocator wakes a thread in the middle of a write', 'allocator-wakes-thread', 'redis-7.0.4', 14],
    ['a replica gives up while it waits for a snapshot', 'replica-gives-up', 'redis-7.0.10', 137],
    ['a power loss tears writes that were executed with a WAIT', 'torn-before-wait', 'redis-7.0.10', 214],
    ['a write is synced only in a rewritten AOF', 'synced-by-rewrite', 'redis-6.2.5', 169],
    ['redis#10737 loses a write despite appendfsync always', 'rewrite-undone', 'redis-6.2.5', 205],
    ['a node takes over while it is being removed', 'takeover-during-removal', 'redis-7.2.11', 72],
  ] as const)('no failure is reported when %s', { tags: 'nightly' }, ([, name, release, seed]) =>
    expect(run(name, seed, releasePath(release), true).failures).toEqual([]),
  );

  if (!existsSync(OLD)) return reportMissing(`${OLD}: run .ci/install`);
  test.for([
    ['expired-key-in-migration', 1, /^no-crash: .*n1 crashed at 7.* s: .*also_propagate/],
    ['takeover-after-restart', 1, /^one-owner-per-slot-and-epoch/],
    ['old-aof-not-synced', 2, /^ledger-no-bugs/],
    ['primary-name-unresolved', 1, /fix-slave-config/],
  ] as const)('%s fails on Redis 7.0.0 only', ([name, seed, failure]) => {
    expect(run(name, seed, OLD).failures).toContainEqual(expect.stringMatching(failure));
    expect(run(name, seed, serverOf('redis-7.0')).failures).toEqual([]);
  });
});
