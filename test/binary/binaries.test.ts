/**
 * Runs real servers in the simulation. What Faultline derives about them is compared with their own output and with the
 * engine.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { versionOf } from '../../engine/versions.ts';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import {
  at,
  command,
  fullDisk,
  kill,
  pause,
  power,
  start,
  threeClients,
  upgrade,
} from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { Launcher } from '../../scenarios/node/binary/launcher.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { loaded } from '../gate/causes/search.ts';
import { faultline, faultlineJson } from '../support/inProcess.ts';
import { COMMAND } from '../support/programs.ts';
import { eventually } from '../support/redisServer.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const binary = 'redis-server';
const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
const file = (name: string): string => join(directory, name);
afterAll(() => rmSync(directory, { recursive: true }));

const compiled = (name: string, ...flags: string[]): string => {
  execFileSync('gcc', [...flags, '-o', file(name), `test/binary/programs/${name}.c`]);
  return file(name);
};

const pair = (plan: readonly PlanEntry[], directives: readonly string[][] = []): ResolvedScenario => ({
  name: 'pair',
  teaches: '',
  topology: topologyOf('pair', [
    { name: 'n1', directives: [['repl-diskless-sync-delay', '0'], ...directives] },
    { name: 'n2', follows: 'n1' },
  ]),
  workload: threeClients('n1:6379'),
  plan,
  durationMs: 5000,
  settlingMs: 3000,
  expects: { verdicts: {} },
});

const verdictOf = ({ verdicts }: RunReport, name: string) => verdicts.find((one) => one.name === name)?.verdict;
const causesOf = ({ ledger }: RunReport) => [...new Set(ledger.lostWrites.map(({ cause }) => cause))];

/** Returns the PIDs of the processes whose environment or command line names the shim in this cache directory. */
const processesOf = (cache: string): readonly string[] =>
  readdirSync('/proc').filter((pid) => {
    try {
      return (
        /^\d+$/.test(pid) &&
        ['environ', 'cmdline'].some((part) =>
          readFileSync(`/proc/${pid}/${part}`, 'latin1').includes(`${cache}/faultline/shim-`),
        )
      );
    } catch {
      return false;
    }
  });

const reports = (): void => {
  test.each(
    fewerInCi(['redis-7.0', 'valkey-9', 'redis-6.2', 'redis-8.8', 'redis-7.2', 'redis-7.4', 'valkey-8'] as const, 4),
  )('%s is deterministic, and the report has the replication position that the server itself gives', (version) => {
    const lines: string[] = [];
    const scenario = pair([command(at(7000), 'n1', 'ROLE')]);
    const options = { binary: serverOf(version) };
    const report = runScenario(
      {
        ...scenario,
        durationMs: 7001,
        workload: {
          ...scenario.workload,
          clients: scenario.workload.clients.map((one) => ({ ...one, untilMs: 3000 })),
          probes: [],
        },
        settlingMs: 100,
      },
      1,
      { ...options, onServerLine: (_, line) => lines.push(line) },
    );
    const [primary] = report.nodes;
    expect(report.failures).toEqual([]);
    expect(report.outcome?.scope.versions.join()).toContain(versionOf(version).number);
    expect(lines.join('\n')).toContain(`replication IDs are '${primary?.replicationId}'`);
    expect(report.strikes[0]?.outcome).toContain(String(primary?.offset));
    const hashes = [1, 1, 2].map((seed) => runScenario(scenario, seed, options).traceHash);
    expect(hashes[1]).toBe(hashes[0]);
    expect(hashes[2]).not.toBe(hashes[0]);
  });

  test.each(
    fewerInCi(
      [
        'sentinel/primary-isolated',
        'sentinel/manual-failover-under-load',
        'cluster/minority-partition',
        'cluster/interrupted-slot-move',
        'persistence/power-loss-snapshots',
        'persistence/unpersisted-restart',
      ],
      { every: 2 },
    ),
  )('%s loses about as many writes on a real binary as on the engine, for the same cause', (name) => {
    const [real, engine] = [runScenario(name, 1, { binary }), runScenario(name, 1)];
    expect(real.failures).toEqual([]);
    expect(real.ledger.lost / engine.ledger.lost).toBeCloseTo(1, 0);
    expect(causesOf(real)[0]).toBe(causesOf(engine)[0]);
    expect(verdictOf(real, 'model-agrees')).toBe(verdictOf(engine, 'model-agrees'));
    expect(verdictOf(real, 'history-prefix')).toBe('not observable');
  });

  test('both a real binary and the engine refuse writes with MISCONF on a full disk', () => {
    const scenario = pair([fullDisk(at(2000), 'n1', 2000)], [['appendonly', 'yes']]);
    for (const options of [{ binary }, {}])
      expect(Object.keys(runScenario(scenario, 1, options).clients?.[0]?.errors ?? {})).toContain('MISCONF');
  });

  test('a promoted replica still has the data of its full sync after a restart', () => {
    const processes = [{ name: 'a' }, { name: 'b', follows: 'a', configFile: 'kept' }, { name: 's', kind: 'sentinel' }];
    const plan = [
      { when: { atMs: 12_000 }, do: 'stop', target: 'a' },
      { when: { atMs: 20_000 }, do: 'kill', target: 'b', forMs: 1000 },
    ];
    const topology = { processes, watch: { downAfterMs: 3000 } };
    const scenario = loaded({ name: 'restart', topology, plan, durationMs: 25_000, settlingMs: 5000 });
    const report = runScenario(scenario, 1, { binary });
    expect(Math.abs(report.ledger.lost - runScenario(scenario, 1).ledger.lost)).toBeLessThan(20);
    expect(verdictOf(report, 'ledger-no-bugs')).toBe('holds');
  });

  test('writes after `CONFIG SET appendonly no` are not expected in the AOF', () => {
    const off = command(at(2000), 'n1', 'CONFIG', 'SET', 'appendonly', 'no');
    const scenario = pair(
      [off, power(at(4500), 'n1', 200), start(at(4800), 'n1')],
      [
        ['appendonly', 'yes'],
        ['appendfsync', 'always'],
        ['save', ''],
      ],
    );
    const [real, engine] = [runScenario(scenario, 1, { binary }), runScenario(scenario, 1)];
    expect(real.ledger.lost).toBeGreaterThan(20);
    expect([verdictOf(real, 'ledger-no-bugs'), causesOf(real)]).toEqual(['holds', causesOf(engine)]);
  });

  test.each([1, 2])(
    'the final data matches the expected data after a power loss that may truncate the AOF (%i nodes)',
    (nodes) => {
      // After a pause, the server writes the commands of all waiting clients at once.
      const pauses = Array.from({ length: 8 }, (_, index) => pause(at(2000 + 200 * index), 'n1', 190));
      const scenario = pair(
        [...pauses, power(at(3595), 'n1', 200), start(at(3900), 'n1')],
        [
          ['appendonly', 'yes'],
          ['appendfsync', 'no'],
        ],
      );
      const topology = { ...scenario.topology, processes: scenario.topology.processes.slice(0, nodes) };
      for (let seed = 1; seed <= 12; seed++)
        expect([seed, verdictOf(runScenario({ ...scenario, topology }, seed, { binary }), 'model-agrees')]).toEqual([
          seed,
          'holds',
        ]);
    },
  );

  test('keys that a real binary evicts are reported as lost, with a cause that cannot be observed', () => {
    const evict = command(at(3000), 'n1', 'CONFIG', 'SET', 'maxmemory', '1');
    const report = runScenario(
      pair([evict, command(at(3500), 'n1', 'CONFIG', 'SET', 'maxmemory', '0')], [['maxmemory-policy', 'allkeys-lru']]),
      1,
      { binary },
    );
    expect(report.ledger.lost).toBeGreaterThan(20);
    expect(causesOf(report)).toEqual([expect.stringContaining('cannot be observed')]);
    expect(['model-agrees', 'ledger-no-bugs'].map((name) => verdictOf(report, name))).toEqual([
      'not observable',
      'not observable',
    ]);
  });

  test('binaries are selected by server name or version, and the other servers run on the engine', () => {
    const scenario = pair([upgrade(at(2000), 'n2', 'valkey-9'), kill(at(3000), 'n1'), start(at(3100), 'n1')]);
    const versionsWith = (...words: string[]) => runScenario(scenario, 1, { binary: words }).outcome?.scope.versions;
    expect(versionsWith(`n1=${binary}`)).toEqual(['Redis 7.0.15', 'redis-7.0', 'valkey-9']);
    expect(versionsWith(binary, `valkey-9=${serverOf('valkey-9')}`)).toEqual(['Redis 7.0.15', 'Valkey 9.1.0']);
    expect(() => versionsWith(binary)).toThrow('add --binary valkey-9=PATH');
    expect(() => versionsWith(`n3=${binary}`)).toThrow("no server or version named 'n3'");
  });
};

const safety = (): void => {
  test('a launched program cannot connect or create a file, even if it does not use the preloaded shim', async () => {
    const listener = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    await once(listener, 'listening');
    const program = compiled('escape');
    const words = (name: string) => [String((listener.address() as AddressInfo).port), file(name)];
    try {
      expect(execFileSync(program, words('free'), { encoding: 'utf8' })).toBe('connected=1 created=1\n');
      expect(() => new Launcher('').start(program, words('confined'))).toThrow('connected=0 created=0');
      expect(existsSync(file('confined'))).toBe(false);
    } finally {
      listener.close();
    }
  });

  test('CONFIG SET cannot make a server write a file outside the simulation', () => {
    const steps = [['CONFIG', 'SET', 'dir', directory], ['CONFIG', 'SET', 'dbfilename', 'escaped.rdb'], ['SAVE']];
    const plan = steps.map((words, index) => command(at(1000 + index * 100), 'n1', ...words));
    const { strikes } = runScenario(pair(plan, [['enable-protected-configs', 'yes']]), 1, { binary });
    expect(strikes.map(({ refused }) => refused === true)).toEqual([true, false, false]);
    expect([directory, '/', '/data', '.'].filter((one) => existsSync(join(one, 'escaped.rdb')))).toEqual([]);
  });

  test('a module can be loaded with binaryModules, but not with MODULE LOAD or loadmodule', () => {
    const module = compiled('module', '-shared', '-fPIC');
    const ask = command(at(1000), 'n1', 'ANSWER');
    expect(runScenario(pair([ask]), 1, { binary, binaryModules: [module] }).strikes[0]?.outcome).toContain('42');
    const loading = pair([command(at(500), 'n1', 'MODULE', 'LOAD', module), ask], [['enable-module-command', 'yes']]);
    expect(runScenario(loading, 1, { binary }).strikes.map(({ refused }) => refused)).toEqual([true, true]);
    const lines: string[] = [];
    runScenario(pair([], [['loadmodule', module]]), 1, { binary, onServerLine: (_, line) => lines.push(line) });
    expect(lines.join('\n')).toContain("Can't load module");
  });

  test('a server in a busy loop is terminated and fails the run', { tags: 'nightly' }, () => {
    const spin = command(at(1000), 'n1', 'EVAL', "return string.find(string.rep('a', 300), 'a*a*a*a*a*a*a*b')", '0');
    expect(runScenario(pair([spin]), 1, { binary }).failures).toContainEqual(
      expect.stringMatching(/^no-crash: .*n1 hung at 1\.\d+ s/),
    );
    expect(() => runScenario(pair([spin], [['io-threads', '2']]), 1, { binary })).toThrow(/set io-threads 1/);
  });

  test('no process or temporary file is left when faultline is killed', async () => {
    const [cache, temporary] = [mkdtempSync(file('cache-')), mkdtempSync(file('tmp-'))];
    const env = { ...process.env, XDG_CACHE_HOME: cache, TMPDIR: temporary };
    const words = ['run', 'sentinel/minority-primary', '--binary', binary, '--seeds', '50', '--workers', '1'];
    const child = spawn(process.execPath, [COMMAND, ...words], { env, stdio: 'ignore' });
    try {
      await eventually(
        () => processesOf(cache).length,
        (count) => count > 6,
        60_000,
      );
    } finally {
      child.kill('SIGKILL');
    }
    await eventually(
      () => processesOf(cache),
      (left) => left.length === 0,
    );
    expect(readdirSync(temporary).filter((name) => name !== 'node-compile-cache')).toEqual([]);
  });
};

const commands = (): void => {
  const name = 'replication/primary-isolated';

  test('replaying a run of a real binary requires --binary, and warns if the binary differs', async () => {
    const saved = file('saved.json');
    writeFileSync(file('pair.json'), JSON.stringify(pair([pause(at(2000), 'n1', 500)])));
    const { out } = await faultline('run', file('pair.json'), '--binary', binary, '--save', saved, '--verify');
    expect(out).toContain('verified');
    expect((await faultlineJson('replay', saved, '--binary', binary, '--json'))['replayed']).toMatchObject({
      hashAsSaved: true,
    });
    expect(await faultline('replay', saved)).toMatchObject({
      status: 2,
      errors: expect.stringContaining('add --binary PATH'),
    });
    expect((await faultline('replay', saved, '--binary', serverOf('redis-7.4'))).out).toMatch(
      /saved with redis-server \(SHA-256 \w+\), but replayed with/,
    );
    expect((await faultline('view', saved)).errors).toContain('add --binary PATH');
  });

  test('--why repeats the run with changed settings on the real binary', { tags: 'nightly' }, async () => {
    const why = (await faultline('run', name, '--binary', binary, '--why', '--verbose')).out;
    expect(why).toMatch(/as it ran +180 .*\n +min-replicas-to-write 1 +102 /);
    expect(why).toMatch(/--binary \S+redis-server --change/);
  });

  test('check runs its fault cases on the real binary', async () => {
    const check = ['check', 'scenarios/seeds/sentinel.compose.yaml', '--only', 'redis-main/kill', '--no-findings'];
    const real = await faultlineJson(...check, '--binary', binary, '--json');
    const engine = await faultlineJson(...check, '--json');
    expect(real).toHaveProperty('outcome.scope.versions', ['Redis 7.0.15']);
    for (const report of [real, engine])
      expect(report['faults']).toMatchObject([{ cell: 'redis-main/kill', verdict: 'recovers', problems: [] }]);
  });

  test('a FAIL state that a real server logs without vote counts is explained only in general terms', async () => {
    const out = (await faultline('run', 'cluster/primary-killed', '--binary', binary, '--verbose')).out.replaceAll(
      /\s+/g,
      ' ',
    );
    expect(out).toContain('A node does that once enough primaries have reported');
  });

  test(
    'explore finds a failure on a real binary and shrinks it to a file that can be replayed',
    { tags: 'nightly' },
    async () => {
      writeFileSync(file('noLoss.mjs'), 'export const property = ({ ledger }) => ledger.lost === 0;');
      const flags = ['--binary', binary, '--property', file('noLoss.mjs')];
      const { out, status } = await faultline('explore', name, '--seeds', '2', '--out', file('found'), ...flags);
      expect(status).toBe(1);
      expect(out).toMatch(/replay \S+ --property \S+ --binary \S+redis-server/);
      expect(out).toMatch(/longest downtime, [a-z, ]*reproduce: .* --binary/);
      expect(out).not.toMatch(/coverage points that/);
      const [found = ''] = readdirSync(file('found')).filter((one) => one.endsWith('property.json'));
      expect((await faultlineJson('replay', join(file('found'), found), '--json', ...flags))['replayed']).toEqual({
        hashAsSaved: true,
        failsAsSaved: true,
      });
    },
  );

  test.each([
    [['run', name, '--binary', binary, '--data', '1gb'], 'does not support a declared size'],
    [['explore', name, '--binary', binary, '--inject-bug', 'offsetNotAdvanced'], 'cannot be used with --inject-bug'],
    [['run', name, '--binary', 'package.json'], 'not a Linux binary'],
    [['run', name, '--binary', 'true'], 'does not start as a server'],
    [['run', name, '--binary', ''], 'the path is empty'],
  ])('the command line %j is rejected', async (words, message) => {
    const { status, errors } = await faultline(...words);
    expect(errors).toMatch(message);
    expect(status).toBe(2);
  });

  test('--binary asks the user to install gcc if there is no compiler', () => {
    const env = { ...process.env, XDG_CACHE_HOME: mkdtempSync(file('cache-')), CC: file('missing') };
    const { stderr } = spawnSync(process.execPath, [COMMAND, 'run', name, '--binary', binary], {
      env,
      encoding: 'utf8',
    });
    expect(stderr).toContain('install gcc');
  });

  test.each([[[]], [['--binary', binary]]])(
    'with the flags %j, --server-logs writes a log per server and the report explains SDOWN',
    async (flags) => {
      const logs = mkdtempSync(file('logs-'));
      const { out } = await faultline('run', 'sentinel/primary-killed', '--server-logs', logs, '--verbose', ...flags);
      expect(out.replaceAll(/\s+/g, ' ')).toMatch(/\(SDOWN\)\. It has had no valid reply/);
      // The datasets of real servers cannot be compared, so the report must not call them equal.
      if (flags.length > 0) expect(out).not.toMatch(/same dataset/);
      expect(readdirSync(logs)).toHaveLength(6);
      expect(readFileSync(join(logs, 'redis-sentinel-1.log'), 'utf8')).toMatch(
        /^\d+:X 14 Nov 2023 22:1\d:\d\d\.\d{3} # \+switch-master /m,
      );
    },
  );
};

requireTool('gcc', () =>
  requireVersions(() => {
    describe('reports of real binaries', reports);
    describe('the confinement of real binaries', safety);
    describe('commands with --binary', commands);
  }),
);
