/** Tests differences between versions that lose data or stop a server, on both the engine and real binaries. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../engine/index.ts';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import {
  at,
  client,
  command,
  fullDisk,
  kill,
  partition,
  pause,
  power,
  slow,
  slowDisk,
  start,
  terminate,
  threeClients,
} from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { threeAndThree } from '../../scenarios/catalog/cluster/deployment.ts';
import { sentinelDeployment } from '../../scenarios/catalog/sentinel/deployment.ts';
import { expandScenario } from '../../sim/index.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { loaded } from '../gate/causes/search.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const PROMPT = ['repl-diskless-sync-delay', '0'];

/** Runs the plan on the engine, then on the real binaries, and returns the result of `read` for each. */
const onBoth = <Found>(
  topology: Topology,
  versions: readonly [VersionName, ...VersionName[]],
  plan: readonly PlanEntry[],
  read: (report: RunReport, log: string) => Found,
  more: Partial<ResolvedScenario> = {},
): Found[] => {
  const processes = topology.processes.map((one, index) => ({ ...one, version: versions[index] ?? versions[0] }));
  const scenario: ResolvedScenario = {
    name: 'versions',
    teaches: '',
    topology: { ...topology, processes },
    workload: { clients: [], probes: [] },
    plan,
    durationMs: 20_000,
    settlingMs: 1000,
    expects: { verdicts: {} },
    ...more,
  };
  const binary = [...new Set(versions)].map((version) => `${version}=${serverOf(version)}`);
  return [{}, { binary }].map((options) => {
    const lines: string[] = [];
    return read(
      runScenario(scenario, 1, { ...options, onServerLine: (_, line) => lines.push(line) }),
      lines.join('\n'),
    );
  });
};

const lastReply = ({ strikes }: RunReport) => strikes.at(-1)?.outcome;
const twice = (text: string) => [expect.stringContaining(text), expect.stringContaining(text)];

const differences = (): void => {
  const apart = (directives: string[][] = []) =>
    topologyOf('two', [
      { name: 'n1', directives: [PROMPT] },
      { name: 'n2', directives },
    ]);
  const resync = (...faults: PlanEntry[]) => [
    command(at(1000), 'n2', 'SET', 'old', 'data'),
    ...faults,
    command(at(2000), 'n2', 'REPLICAOF', 'n1', '6379'),
    command(at(6000), 'n2', 'STRLEN', 'old'),
  ];

  test.each(
    fewerInCi(
      [
        ['redis-7.0', '0'],
        ['redis-7.4', '0'],
        ['redis-8.8', '4'],
        ['valkey-8', '4'],
        ['valkey-9', '4'],
      ] as const,
      2,
    ),
  )('when %s cannot fsync a received snapshot, its old key has length %s', (version, length) => {
    const failing = { when: at(1500), do: 'ioError', target: 'n2', with: { on: 'sync', times: 1000 } };
    expect(onBoth(apart(), [version], resync(failing), lastReply)).toEqual(twice(length));
  });

  test.each(
    fewerInCi(
      [
        ['redis-7.0', 'disabled', '0'],
        ['redis-7.0', 'swapdb', '4'],
        ['valkey-8', 'disabled', '0'],
        ['valkey-9', 'disabled', '4'],
        ['valkey-9', 'flush-before-load', '4'],
      ] as const,
      2,
    ),
  )('when %s with repl-diskless-load %s cannot read a snapshot, its old key has length %s', (version, load, length) => {
    const topology = apart([['repl-diskless-load', load]]);
    expect(onBoth(topology, ['redis-8.8', version], resync(), lastReply)).toEqual(twice(length));
  });

  test.each([
    ['sync', true],
    ['best-effort', false],
  ])('with cluster-config-save-behavior %s and a full disk, a node exits: %s', (behaviour, exits) => {
    const topology = threeAndThree({ directives: [['cluster-config-save-behavior', behaviour]] });
    const plan = [fullDisk(at(8000), 'n2', 11_000), kill(at(9000), 'n1')];
    const found = onBoth(topology, ['valkey-9'], plan, (_, log) => log.includes("Fatal: can't update cluster config"));
    expect(found).toEqual([exits, exits]);
  });

  test('CLUSTER SAVECONFIG on a full disk is an error', () => {
    const plan = [fullDisk(at(9000), 'n2', 200), command(at(9050), 'n2', 'CLUSTER', 'SAVECONFIG')];
    expect(onBoth(threeAndThree(), ['redis-7.4'], plan, lastReply)).toEqual(twice('error saving the cluster node'));
  });

  test.each([
    ['redis-6.2', ['2', '1'], '4'],
    ['redis-6.2', ['2 1'], '0'],
    ['redis-6.2', ['2', '1', '300', '10'], '0'],
    ['redis-7.0', ['2', '1', '300', '10'], '4'],
  ] as const)('after %s with save %j crashes, a key written earlier has length %s', (version, points, length) => {
    const topology = topologyOf('one', [{ name: 'n1', directives: [['save', ...points]] }]);
    const plan = [
      command(at(1000), 'n1', 'SET', 'old', 'data'),
      kill(at(6000), 'n1'),
      start(at(7000), 'n1'),
      command(at(8000), 'n1', 'STRLEN', 'old'),
    ];
    expect(onBoth(topology, [version], plan, lastReply)).toEqual(twice(length));
  });

  test.each(['redis-7.0', 'valkey-9'] as const)(
    '%s starts the next AOF fsync immediately after a write that blocked',
    (version) => {
      const topology = topologyOf('one', [{ name: 'n1', directives: [['appendonly', 'yes']] }]);
      const blocked = (_: RunReport, log: string) => log.match(/fsync is taking too long/g)?.length;
      const more = { workload: threeClients('n1:6379'), durationMs: 30_000 };
      expect(onBoth(topology, [version], [slowDisk(at(2000), 'n1', 4000, 24_000)], blocked, more)).toEqual([6, 6]);
    },
  );

  const undone = (target: string) => ({ when: at(100), do: 'undoneRename', target });

  test.each([
    ['redis-6.2', '0'],
    ['redis-7.0', '4'],
  ] as const)('on %s, a key has length %s after a save or full sync followed by a power loss', (version, length) => {
    const topology = topologyOf('two', [{ name: 'n1', directives: [PROMPT] }, { name: 'n2' }]);
    const lose = (node: string, ...argv: string[]) => [
      undone(node),
      command(at(1000), 'n1', 'SET', 'old', 'data'),
      command(at(2000), node, ...argv),
      power(at(3500), node, 500),
      start(at(4500), node),
      command(at(8000), node, 'STRLEN', 'old'),
    ];
    for (const plan of [lose('n1', 'SAVE'), lose('n1', 'BGSAVE'), lose('n2', 'REPLICAOF', 'n1', '6379')])
      expect(onBoth(topology, [version], plan, lastReply)).toEqual(twice(length));
  });

  test('the report explains writes that are lost because a power loss restores the older snapshot', () => {
    const plan = [undone('n1'), command(at(2000), 'n1', 'SAVE'), power(at(3000), 'n1', 500), start(at(4000), 'n1')];
    const causes = (report: RunReport) => JSON.stringify(report).includes('brought back the older file');
    const more = { workload: threeClients('n1:6379'), durationMs: 6000 };
    expect(onBoth(topologyOf('one', [{ name: 'n1' }]), ['redis-6.2'], plan, causes, more)).toEqual([true, true]);
  });

  test.each([
    ['valkey-8', '0'],
    ['valkey-9', '4'],
  ] as const)(
    'a %s replica killed before an AOF rewrite could finish restarts with a key of length %s',
    (version, length) => {
      const topology = apart([
        ['appendonly', 'yes'],
        ['rdb-key-save-delay', '900000'],
      ]);
      const plan = [
        command(at(1000), 'n1', 'MSET', 'old', 'data', 'a', '1', 'b', '2', 'c', '3', 'd', '4'),
        command(at(2000), 'n2', 'REPLICAOF', 'n1', '6379'),
        kill(at(3500), 'n2'),
        start(at(4000), 'n2'),
        command(at(6000), 'n2', 'STRLEN', 'old'),
      ];
      expect(onBoth(topology, [version], plan, lastReply)).toEqual(twice(length));
    },
  );

  test.each([
    ['redis-7.4', false],
    ['valkey-8', true],
  ] as const)('%s saves nodes.conf when it shuts down: %s', (version, saves) => {
    const saved = (_: RunReport, log: string) => log.includes('Saving the cluster configuration file before');
    expect(onBoth(threeAndThree(), [version], [terminate(at(8000), 'n4')], saved)).toEqual([saves, saves]);
  });

  /** Moves the slot of the key `b` from n1 to n2 by sending CLUSTER SETSLOT to n2 only. */
  const handOver = (atMs: number) => [
    command(at(atMs), 'n2', 'CLUSTER', 'SETSLOT', '3300', 'IMPORTING', { idOf: 'n1' }),
    command(at(atMs + 100), 'n2', 'CLUSTER', 'SETSLOT', '3300', 'NODE', { idOf: 'n2' }),
  ];

  test.each([
    ['redis-6.2', '0'],
    ['redis-7.0', '1'],
  ] as const)(
    '%s keeps %s keys in a moved slot when a node learns of the move from the old owner first',
    (version, keys) => {
      const plan = [
        partition(at(8000), [['n2'], ['n3']], 3000),
        ...handOver(8100),
        command(at(8300), 'n2', 'SET', 'b', 'data'),
        partition(at(9000), [['n2'], ['n1', 'n4']], 4500),
        command(at(9100), 'n1', 'CLUSTER', 'BUMPEPOCH'),
        command(at(19_000), 'n2', 'CLUSTER', 'COUNTKEYSINSLOT', '3300'),
      ];
      expect(onBoth(threeAndThree(), [version], plan, lastReply)).toEqual(twice(keys));
    },
  );

  test.each([
    ['redis-7.0', '0'],
    ['valkey-8', '1'],
    ['valkey-9', '0'],
  ] as const)('a %s primary keeps %s keys after it loses its last slot', (version, keys) => {
    const topology = threeAndThree({ directives: [['cluster-allow-replica-migration', 'no']] });
    const plan = [
      command(at(7000), 'n1', 'SET', 'b', 'data'),
      ...['n1', 'n2', 'n3', 'n4', 'n5', 'n6'].map((node) =>
        command(at(8000), node, 'CLUSTER', 'DELSLOTSRANGE', '0', '3299', '3301', '5460'),
      ),
      ...handOver(9100),
      command(at(19_000), 'n1', 'DBSIZE'),
    ];
    expect(onBoth(topology, [version], plan, lastReply)).toEqual(twice(keys));
  });

  const writeMegabytes = (atMs: number) =>
    command(at(atMs), 'n1', 'EVAL', "for i = 1, 40 do redis.call('SET', i, string.rep('x', 1e6)) end", '0');
  /** Returns a plan step that reads an INFO field of n1, rounded to units of 40 MB. */
  const copiesIn = (atMs: number, field: string) =>
    command(at(atMs), 'n1', 'EVAL', `return math.floor(redis.call('INFO'):match('${field}:(%d+)') / 4e7 + 0.5)`, '0');

  test.each([
    ['redis-6.2', '2'],
    ['redis-7.0', '1'],
  ] as const)(
    '%s keeps %s copies of the replication stream for two stalled replicas',
    { tags: 'nightly' },
    (version, copies) => {
      const topology = topologyOf('three', [
        { name: 'n1', directives: [PROMPT] },
        ...['n2', 'n3'].map((name) => ({ name, directives: [['replicaof', 'n1', '6379']] })),
      ]);
      const stalls = [pause(at(3000), 'n2', 5000), pause(at(3000), 'n3', 5000)];
      const plan = [...stalls, writeMegabytes(3500), copiesIn(6000, 'mem_clients_slaves')];
      expect(onBoth(topology, [version], plan, lastReply, { durationMs: 7000 })).toEqual(twice(copies));
    },
  );

  test.each([
    ['redis-6.2', '1'],
    ['redis-7.0', '0'],
  ] as const)('%s keeps %s copies of new writes in its AOF buffers during a rewrite', (version, copies) => {
    const directives = [
      ['appendonly', 'yes'],
      ['rdb-key-save-delay', '900000'],
    ];
    const plan = [
      command(at(500), 'n1', 'MSET', ...'abcdefghijklmnop'),
      command(at(1000), 'n1', 'BGREWRITEAOF'),
      writeMegabytes(1500),
      copiesIn(4000, 'mem_aof_buffer'),
    ];
    const found = onBoth(topologyOf('one', [{ name: 'n1', directives }]), [version], plan, lastReply, {
      durationMs: 5000,
    });
    expect(found).toEqual(twice(copies));
  });

  test('lost and surviving writes are still accounted for after a server loses its configuration file', () => {
    const scenario = loaded({
      name: 'no-configuration',
      topology: { processes: [{ name: 'n1', configFile: 'kept', directives: [['appendonly', 'yes']] }] },
      plan: [
        { when: at(1000), do: 'lyingFsync', target: 'n1', forMs: 14_200 },
        command(at(14_950), 'n1', 'CONFIG', 'REWRITE'),
        power(at(15_000), 'n1', 500),
        start(at(16_000), 'n1'),
      ],
      durationMs: 20_000,
      settlingMs: 1000,
    });
    const runs = Array.from({ length: 8 }, (_, seed) => {
      let log = '';
      const options = {
        binary: [serverOf('redis-8.8')],
        onServerLine: (_node: string, line: string) => void (log += line),
      };
      const { ledger } = runScenario(scenario, seed, options);
      return { hasLostIt: !log.includes('loaded from append only file'), ledger };
    }).filter(({ hasLostIt }) => hasLostIt);
    expect(runs.some(({ ledger }) => ledger.survived > 0)).toBe(true);
    expect(runs.filter(({ ledger }) => ledger.bugs > 0)).toHaveLength(0);
  });

  test('a slow server takes seconds to load its AOF', () => {
    const topology = topologyOf('one', [{ name: 'n1', directives: [['appendonly', 'yes']] }]);
    const plan = [
      command(at(500), 'n1', 'EVAL', "for i = 1, 5000 do redis.call('SET', i, i) end", '0'),
      kill(at(2000), 'n1'),
      start(at(2100), 'n1'),
      slow(at(2100), 'n1', 200, 10_000),
    ];
    const seconds = (_: RunReport, log: string) => Number(/loaded from append only file: (\S+)/.exec(log)?.[1]) > 1;
    expect(onBoth(topology, ['redis-7.0'], plan, seconds)).toEqual([true, true]);
  });

  test.each([
    ['redis-6.2', true, false],
    ['redis-7.0', false, false],
    ['redis-7.0', true, true],
    ['redis-8.8', true, true],
    ['valkey-9', true, true],
  ] as const)(
    '%s restarts after a partial AOF write (earlier rewrite: %s, AOF rejected: %s)',
    (version, rewrites, refuses) => {
      const topology = topologyOf('one', [{ name: 'n1', directives: [['appendonly', 'yes']] }]);
      const plan = [
        ...(rewrites ? [command(at(1000), 'n1', 'BGREWRITEAOF')] : []),
        fullDisk(at(3000), 'n1', 1000, 10),
        command(at(3500), 'n1', 'SET', 'key', 'x'.repeat(10_000)),
        terminate(at(8000), 'n1'),
        start(at(9000), 'n1'),
      ];
      const [engine, binary] = onBoth(topology, [version], plan, ({ outcome }, log) => ({
        refuses: log.includes('Bad file format'),
        isNamed: outcome?.scope.unmodelled?.includes('aof-hole-after-short-write') === true,
      }));
      expect(engine).toEqual({ refuses: false, isNamed: version !== 'redis-6.2' });
      expect(binary?.refuses).toBe(refuses);
    },
  );

  test('the example of the damaged AOF ends with a server that cannot start', () => {
    const lines: string[] = [];
    const scenario = JSON.parse(readFileSync('scenarios/examples/aof-hole.json', 'utf8'));
    runScenario(scenario, 1, { binary: [serverOf('redis-8.8')], onServerLine: (_, line) => lines.push(line) });
    expect(lines.at(-1)).toContain('Bad file format');
  });

  test('reading all keys at the end of a run does not make a real server evict them', () => {
    const directives = [
      ['maxmemory', '4mb'],
      ['maxmemory-policy', 'allkeys-lru'],
    ];
    const writer = client('big', 'register', {
      server: '10.0.0.1:6379',
      keys: 190,
      valueBytes: 10_000,
      operationsPerSecond: 50,
    });
    const more = { workload: { clients: [writer], probes: [] } };
    const found = onBoth(
      topologyOf('one', [{ name: 'n1', directives }]),
      ['redis-7.0'],
      [],
      ({ ledger }) => [ledger.acknowledged > 300, ledger.lost],
      more,
    );
    expect(found).toEqual([
      [true, 0],
      [true, 0],
    ]);
  });

  test('sentinels that reconnect announce their own address', () => {
    const topology = sentinelDeployment({
      replicas: 1,
      sentinels: 3,
      quorum: 2,
      placement: 'apart',
      downAfterMs: 8000,
    });
    const plan = [5000, 9000, 13_000].flatMap((ms) => [kill(at(ms), 'n1'), start(at(ms + 1500), 'n1')]);
    expect(onBoth(topology, ['redis-7.0'], plan, (_, log) => log.includes('ip 0.0.0.0'))).toEqual([false, false]);
  });

  const written = (more: object = {}) => ({
    workload: { clients: [client('c', 'setAdd', { server: 'n1:6379', ...more })], probes: [] },
  });
  const pair = (...directives: string[][]) =>
    topologyOf('two', [
      { name: 'n1', directives: [PROMPT, ...directives] },
      { name: 'n2', directives: [PROMPT, ...directives, ['replicaof', 'n1', '6379']] },
    ]);

  test('a primary that resumes accepts the waiting writes before it sees that its replica has left', () => {
    const plan = [pause(at(10_000), 'n1', 5000), command(at(12_000), 'n2', 'REPLICAOF', 'NO', 'ONE')];
    const topology = pair(['min-replicas-to-write', '1']);
    const found = onBoth(topology, ['redis-7.4'], plan, ({ ledger }) => ledger.acknowledged, written({ timeoutMs: 0 }));
    expect(Math.min(...found)).toBeGreaterThan(130);
  });

  test.each(['valkey-8', 'valkey-9', 'redis-8.8'] as const)(
    'a dual-channel sync on %s is counted as a full sync',
    (version) => {
      const plan = [
        command(at(8000), 'n2', 'REPLICAOF', 'NO', 'ONE'),
        command(at(12_000), 'n1', 'REPLICAOF', 'n2', '6379'),
      ];
      const topology = version === 'redis-8.8' ? pair() : pair(['dual-channel-replication-enabled', 'yes']);
      const read = ({ ledger, syncs }: RunReport) => [ledger.bugs, syncs.full, syncs.partialOk];
      expect(onBoth(topology, [version], plan, read, written())).toEqual([
        [0, 2, 0],
        [0, 2, 0],
      ]);
    },
  );

  test.each([1, 2, 3])('a Valkey 8 dual-channel sync after a role swap is reported as successful (seed %i)', (seed) => {
    const directives = [['dual-channel-replication-enabled', 'yes']];
    const scenario = loaded({
      name: 'dual',
      topology: {
        processes: [
          { name: 'n1', directives },
          { name: 'n2', follows: 'n1', directives },
        ].map((one) => ({ ...one, version: 'valkey-8' })),
      },
      plan: [command(at(8000), 'n2', 'REPLICAOF', 'NO', 'ONE'), command(at(12_000), 'n1', 'REPLICAOF', 'n2', '6379')],
      durationMs: 20_000,
      settlingMs: 1000,
    });
    const { ledger, outcome, explanation } = runScenario(scenario, seed, { binary: [serverOf('valkey-8')] });
    expect([ledger.bugs, outcome?.redundancy]).toMatchObject([0, { value: { state: 'restored' } }]);
    expect(JSON.stringify(explanation)).not.toContain('does not arrive');
  });

  test('extra writes lost because of no-appendfsync-on-rewrite are not reported as a bug', () => {
    const directives = [
      ['appendonly', 'yes'],
      ['no-appendfsync-on-rewrite', 'yes'],
      ['rdb-key-save-delay', '9000000'],
    ];
    const plan = [command(at(5000), 'n1', 'BGSAVE'), power(at(12_000), 'n1', 1000), start(at(14_000), 'n1')];
    const read = ({ ledger }: RunReport) => [ledger.lost > 25, ledger.bugs];
    const found = onBoth(topologyOf('one', [{ name: 'n1', directives }]), ['redis-6.2'], plan, read, written());
    expect(found).toEqual([
      [true, 0],
      [true, 0],
    ]);
  });

  test.each([
    ['a rejected CONFIG SET', 'everysec', ['appendfsync', 'always', 'maxmemory', 'lots']],
    ['the second pair of a CONFIG SET', 'always', ['maxmemory', '0', 'appendfsync', 'no']],
  ])('writes lost in a power loss are not reported as a bug after %s', (_, policy, pairs) => {
    const directives = [
      ['appendonly', 'yes'],
      ['appendfsync', policy],
    ];
    const set = command(at(5000), 'n1', 'CONFIG', 'SET', ...pairs);
    const plan = [set, power(at(11_900), 'n1', 1000), start(at(14_000), 'n1')];
    const read = ({ ledger }: RunReport) => [ledger.lost > 0, ledger.bugs];
    expect(onBoth(topologyOf('one', [{ name: 'n1', directives }]), ['redis-7.0'], plan, read, written())).toEqual([
      [true, 0],
      [true, 0],
    ]);
  });

  test('writes and syncs are still tracked on a server that is configured with another log format', () => {
    const topology = pair(['log-format', 'logfmt'], ['log-timestamp-format', 'iso8601']);
    const read = ({ ledger, syncs }: RunReport) => [ledger.lost, syncs.full];
    expect(onBoth(topology, ['valkey-9'], [], read, { ...written(), durationMs: 3000 })).toEqual([
      [0, 1],
      [0, 1],
    ]);
  });

  test('a server starts with the paths of a Debian configuration', () => {
    const topology = pair(['dir', '/var/lib/redis'], ['logfile', '/var/log/redis/redis-server.log']);
    const plan = [command(at(1000), 'n1', 'SAVE')];
    expect(onBoth(topology, ['redis-6.2'], plan, lastReply, { durationMs: 2000 })).toEqual(twice('OK'));
  });

  test('a plan step that lowers the loglevel of a real binary is rejected', () => {
    const plan = [command(at(1000), 'n2', 'CONFIG', 'SET', 'loglevel', 'warning')];
    expect(() => onBoth(pair(), ['redis-7.4'], plan, lastReply)).toThrow(
      /does not support a step that lowers loglevel/,
    );
  });

  test("a Valkey replica may learn a slot's new owner before its new epoch without a violation", () => {
    const plan = [{ when: at(13_000), do: 'moveSlots', target: 'n3', with: { to: 'n1', slots: 1 } }];
    const read = ({ verdicts }: RunReport) =>
      verdicts.find(({ name }) => name === 'slot-epochs-never-go-back')?.verdict;
    expect(onBoth(threeAndThree(), ['valkey-9'], plan, read, { durationMs: 15_000 })).toEqual(['holds', 'holds']);
  });

  test('the explanation names the replica that cannot load the snapshots of its primary', () => {
    const read = ({ explanation }: RunReport) => explanation?.account?.events.map(({ text }) => text).join(' ');
    const workload = threeClients('n1:6379');
    expect(
      onBoth(pair(), ['redis-7.4', 'redis-6.2'], [{ ...kill(at(18_000), 'n1'), forMs: 500 }], read, { workload }),
    ).toEqual([
      expect.stringContaining(
        'n2 keeps failing to sync with n1. The last attempt ends with "snapshot cannot be loaded',
      ),
      expect.stringContaining(
        'n2 keeps failing to sync with n1. The last attempt ends with "Can\'t handle RDB format version 12',
      ),
    ]);
  });

  test.each(
    fewerInCi(
      [
        ['cluster/resharding-crash-target-empty', 'redis-8.8', true],
        ['cluster/resharding-crash-target-empty', 'redis-7.4', false],
        ['incidents/redis-6194', 'redis-6.2', true],
        ['incidents/redis-6194', 'redis-7.4', false],
      ] as const,
      2,
    ),
  )('%s on %s loses many writes: %s', (name, version, loses) => {
    const { topology, plan, workload, durationMs, settlingMs } = expandScenario(resolvedScenario(name), 1);
    const found = onBoth(topology, [version], plan, ({ ledger }) => ledger.lost > 100, {
      workload,
      durationMs,
      settlingMs,
    });
    expect(found).toEqual([loses, loses]);
  });

  test('the failover of a shard without slots is reported as a failover', () => {
    const topology = threeAndThree();
    const plan = [command(at(8000), 'n1', 'CLUSTER', 'DELSLOTSRANGE', '0', '5460'), kill(at(9000), 'n1')];
    const everywhere = ['n2', 'n3', 'n4', 'n5', 'n6'].map((node) =>
      command(at(8000), node, 'CLUSTER', 'DELSLOTSRANGE', '0', '5460'),
    );
    const found = onBoth(topology, ['valkey-9'], [...everywhere, ...plan], ({ failovers }) => failovers);
    const served = [expect.objectContaining({ replica: 'n5', outcome: 'serves', slots: [] })];
    expect(found).toEqual([served, served]);
  });
};

requireTool('gcc', () =>
  requireVersions(() => describe('version differences on the engine and on real binaries', differences)),
);
