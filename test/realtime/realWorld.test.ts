/**
 * Runs scenarios on real processes, in network namespaces and behind loopback proxies, and compares them with the
 * simulation. Also checks that runs clean up, even when interrupted. Needs Linux and redis-server. Only the namespace
 * tests use root (or sudo without a password).
 */
import { spawn, spawnSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { PRIMARY_NAME, topologyOf } from '../../scenarios/authoring/topologies.ts';
import type { EnvironmentComparison } from '../../scenarios/cli/documents/compareDocument.ts';
import type { RealReport } from '../../scenarios/node/real/realReport.ts';
import type { NetworkKind } from '../../scenarios/node/real/net/worldNetwork.ts';
import { ownerOf, runNames } from '../../scenarios/node/real/names.ts';
import { everythingHolds } from '../../scenarios/authoring/expectations.ts';
import {
  at,
  boot,
  clog,
  kill,
  lossy,
  newAddress,
  partitionOneWay,
  power,
  start as startProcess,
  terminate,
  threeClients,
} from '../../scenarios/authoring/plan.ts';
import { clusterClients, threeAndThree } from '../../scenarios/catalog/cluster/deployment.ts';
import { clientsOf, sentinelDeployment } from '../../scenarios/catalog/sentinel/deployment.ts';
import type { PlanEntry, Scenario } from '../../sim/model/scenario.ts';
import type { ProcessSpec } from '../../sim/model/topology/topology.ts';
import { COMMAND } from '../support/programs.ts';
import { hasRedis } from '../support/redisServer.ts';
import { reportMissing } from '../support/requireTool.ts';

const isRoot: boolean = process.getuid?.() === 0;
/** Whether the test can create network namespaces as root. In a container even root may lack the permission. */
const canBeRoot: boolean =
  process.platform === 'linux' &&
  spawnSync(isRoot ? 'unshare' : 'sudo', [...(isRoot ? [] : ['-n', 'unshare']), '--net', 'true'], { stdio: 'ignore' })
    .status === 0;
const MISSING: string | null = !hasRedis
  ? 'redis-server: sudo apt-get install redis-server'
  : process.platform === 'linux'
    ? null
    : 'Linux';
const MISSING_FOR_NAMESPACES: string | null =
  MISSING ??
  (canBeRoot ? null : 'root on Linux, and network namespaces: sudo npx vitest run test/realtime/realWorld.test.ts');

interface Ended {
  readonly status: number | null;
  readonly output: string;
  readonly complaint: string;
}

/** Runs faultline as root. If `interruptAfterMs` is set, sends SIGINT that long after the run has begun. */
const faultline = (words: readonly string[], interruptAfterMs: number | null = null): Promise<Ended> =>
  start(
    isRoot ? [process.execPath, COMMAND, ...words] : ['sudo', '-n', process.execPath, COMMAND, ...words],
    interruptAfterMs,
  );

/** Runs faultline as an unprivileged user, and optionally interrupts it with SIGINT. */
const faultlineWithoutRoot = (words: readonly string[], interruptAfterMs: number | null = null): Promise<Ended> =>
  start(
    [
      ...(isRoot ? ['setpriv', '--reuid', '65534', '--regid', '65534', '--clear-groups'] : []),
      process.execPath,
      COMMAND,
      ...words,
    ],
    interruptAfterMs,
  );

const start = ([program = '', ...rest]: readonly string[], interruptAfterMs: number | null): Promise<Ended> =>
  new Promise((resolve) => {
    const child = spawn(program, rest, { stdio: ['ignore', 'pipe', 'pipe'] });
    let output = '';
    let complaint = '';
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
    child.stderr.on('data', (chunk: Buffer) => {
      complaint += chunk.toString();
    });
    const timer =
      interruptAfterMs === null
        ? null
        : setInterval(() => {
            // Wait for the run's directory, except under sudo, where the directory is named after another process ID.
            if (program !== 'sudo' && !existsSync(join(tmpdir(), runNames(child.pid ?? 0, 1).id))) return;
            clearInterval(timer ?? undefined);
            setTimeout(() => child.kill('SIGINT'), interruptAfterMs);
          }, 50);
    child.on('close', (status) => {
      if (timer !== null) clearInterval(timer);
      resolve({ status, output, complaint });
    });
  });

const scenario = (
  name: string,
  plan: readonly PlanEntry[],
  parts: Pick<Scenario, 'topology' | 'workload' | 'durationMs' | 'settlingMs'>,
): Scenario => ({
  name: `real/${name}`,
  teaches: 'What both worlds show.',
  plan,
  expects: { verdicts: everythingHolds },
  ...parts,
});

const sentinels = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  downAfterMs: 1000,
  failoverTimeoutMs: 6000,
  // Keep s3 from being a candidate: three could split the vote, and the next election would be after the run.
  directivesOf: { s3: [['sentinel', 'down-after-milliseconds', PRIMARY_NAME, '60000']] },
});
const cluster = threeAndThree({ nodeTimeoutMs: 2000 });
const server = 'redis-main:6379';

const scenarios: readonly Scenario[] = [
  // Sentinels discover the replicas with their second INFO, ten seconds after the first.
  scenario('sentinel', [kill(at(13_000), 'the primary')], {
    topology: sentinels,
    workload: clientsOf(sentinels),
    durationMs: 17_000,
    settlingMs: 3500,
  }),
  scenario('cluster', [kill(at(7000), 'n1')], {
    topology: cluster,
    workload: clusterClients(cluster),
    durationMs: 14_000,
    settlingMs: 3500,
  }),
  scenario(
    'replication',
    [
      lossy(at(1500), 'redis-main', 'redis-replica-1', 20, 2000),
      clog(at(1500), 'redis-main', 'redis-replica-2', 50, 2000),
      partitionOneWay(at(4500), ['redis-replica-1'], ['redis-main'], 1500),
      power(at(7500), 'redis-main'),
      boot(at(9000), 'redis-main'),
    ],
    {
      topology: { file: 'replication.compose.yaml' },
      workload: threeClients(server),
      durationMs: 11_500,
      settlingMs: 5500,
    },
  ),
];

/** A topology without `repl-diskless-sync-delay`, so that each sync ends well before the next step or the run's end. */
const withoutSyncDelay = topologyOf('links', [
  { name: 'redis-main', directives: [['repl-diskless-sync-delay', '0']] },
  { name: 'redis-replica-1', follows: 'redis-main' },
  { name: 'redis-replica-2', follows: 'redis-main' },
]);

/** A scenario with further link, DNS and address faults. Both network modes must be able to inject all of them. */
const links: Scenario = scenario(
  'links',
  [
    { when: at(3000), do: 'reset', with: { from: 'redis-main', to: 'redis-replica-1' } },
    {
      when: at(3500),
      do: 'bandwidth',
      with: { from: 'redis-main', to: 'redis-replica-1', bytesPerSecond: 1000 },
      forMs: 1500,
    },
    { when: at(3500), do: 'wrongName', with: { name: 'redis-main' }, forMs: 1000 },
    { when: at(4000), do: 'silentNames', forMs: 500 },
    // Move replica 2, because writes for replica 1 are still queued on its bandwidth-limited link.
    newAddress(at(4500), 'redis-replica-2', '10.0.0.77', 1000),
    startProcess(at(6500), 'redis-replica-2'),
  ],
  { topology: withoutSyncDelay, workload: threeClients(server), durationMs: 7500, settlingMs: 4500 },
);

/** Returns the namespaces and files left by real runs whose process has exited. Runs in progress are ignored. */
const leftovers = (): readonly string[] =>
  ['/run/netns', '/etc/netns', tmpdir()]
    .flatMap((directory) => (existsSync(directory) ? readdirSync(directory) : []))
    .filter((name) => {
      const owner = ownerOf(name);
      return owner !== null && !existsSync(`/proc/${owner}`);
    });

/** Returns the PIDs of processes whose working directory belongs to a run that has exited. */
const strays = (): readonly string[] =>
  readdirSync('/proc').filter((pid) => {
    try {
      const owner = ownerOf(/\/(fl-[^/ ]+)/.exec(readlinkSync(`/proc/${pid}/cwd`))?.[1] ?? '');
      return owner !== null && !existsSync(`/proc/${owner}`);
    } catch {
      return false;
    }
  });

/** Returns a scenario with a single server on the given port. */
const single = (
  name: string,
  port: number,
  directives: ProcessSpec['directives'],
  plan: readonly PlanEntry[] = [],
): Scenario =>
  scenario(name, plan, {
    topology: {
      name,
      machines: [{ name: 'n1', zone: 'z', address: '10.0.0.1' }],
      warnings: [],
      processes: [
        {
          name: 'n1',
          kind: 'redis',
          machine: 'n1',
          port,
          aliases: [],
          directives,
          restart: 'no',
          persistentData: true,
          origin: 'test',
        },
      ],
    },
    workload: threeClients(`n1:${port}`),
    durationMs: 3000,
    settlingMs: 3000,
  });

let directory = '';
const fileOf = (name: string): string => join(directory, `real-${name}.json`);
const save = (one: Scenario): string => {
  const file = fileOf(one.name.slice('real/'.length));
  writeFileSync(file, JSON.stringify(one));
  return file;
};
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'real-world-test-'));
  chmodSync(directory, 0o755);
  mkdirSync(join(directory, 'kept'));
  chmodSync(join(directory, 'kept'), 0o777);
  for (const one of [...scenarios, links]) save(one);
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const showsLinks = (network: NetworkKind): void =>
  it(
    'a real run injects connection resets, bandwidth limits, DNS faults and address changes',
    { tags: 'nightly' },
    async ({ expect: expectHere }) => {
      const trace = join(directory, 'kept', `${network}.jsonl`);
      const { status, output, complaint } = await (network === 'proxies' ? faultlineWithoutRoot : faultline)([
        'run',
        fileOf('links'),
        '--world',
        'real',
        '--network',
        network,
        '--json',
        '--trace',
        trace,
      ]);
      expectHere({ status, complaint }).toEqual({
        status: 0,
        complaint: `--trace: real processes do not emit events, so ${trace} is not written; server logs are written to ${trace}.logs\n`,
      });
      const report = JSON.parse(output) as RealReport;
      expectHere([report.logs, existsSync(trace)]).toEqual([`${trace}.logs`, false]);
      expectHere(readFileSync(join(`${trace}.logs`, 'redis-main.log'), 'utf8')).toContain(
        'Ready to accept connections',
      );
      expectHere(report.network).toBe(network);
      expectHere(report.limits.length > 0).toBe(network === 'proxies');
      expectHere(report.notDone).toEqual([]);
      expectHere(report.strikes.filter(({ resolved }) => resolved === null)).toEqual([]);
      // Both replicas resync: one after its connection reset, the other after its address change.
      expectHere(report.syncs.full + report.syncs.partialOk).toBeGreaterThanOrEqual(2);
      expectHere(report.verdicts.find(({ name }) => name === 'convergence')?.detail).toBe('3 nodes agree');
    },
  );

const namespaceTests = (): unknown =>
  describe.concurrent('real runs in network namespaces', () => {
    it(
      'real runs have the same verdicts and kinds of events as the simulation',
      { tags: 'nightly' },
      async ({ expect: expectHere }) => {
        const { status, output, complaint } = await faultline([
          'compare',
          ...scenarios.map(({ name }) => fileOf(name.slice('real/'.length))),
          '--runs',
          '1',
          '--seeds',
          '3',
          '--parallel',
          '3',
          '--json',
          '--quiet',
        ]);
        expectHere(complaint).toBe('');
        expectHere(status).toBeLessThanOrEqual(1);
        const comparisons = JSON.parse(output) as readonly EnvironmentComparison[];
        expectHere(comparisons.map((one) => one.scenario)).toEqual(scenarios.map(({ name }) => name));
        for (const { scenario: name, verdicts, figures, notDone } of comparisons) {
          expectHere(
            verdicts.filter(({ differs }) => differs),
            name,
          ).toEqual([]);
          expectHere(notDone, name).toEqual([]);
          const shown = verdicts.filter(({ counts }) => counts['real']?.['holds'] === 1).map((row) => row.name);
          expectHere(shown, name).toEqual(expectHere.arrayContaining(['convergence', 'service-restored']));
          for (const { name: figure, spreads } of figures) {
            // Compare only whether each metric has a value. `npm run fidelity` compares the times.
            expectHere(spreads['real'] === null, `${name}: ${figure}`).toBe(spreads['virtual'] === null);
          }
        }
      },
    );

    showsLinks('namespaces');

    it(
      'the terminate fault stops both a real and a simulated server cleanly with SIGTERM',
      { tags: 'nightly' },
      async ({ expect: expectHere }) => {
        const asked = save(single('asked', 7641, [['appendonly', 'yes']], [terminate(at(1500), 'n1', { forMs: 500 })]));
        for (const world of ['real', 'virtual']) {
          const { strikes, ledger } = JSON.parse(
            (await faultline(['run', asked, '--world', world, '--json'])).output,
          ) as RealReport;
          expectHere(strikes.map(({ outcome }) => outcome)).toEqual([
            expectHere.stringMatching(/^exited with status 0, \d+ ms after SIGTERM$/),
          ]);
          expectHere([ledger.lost, ledger.acknowledged > 20]).toEqual([0, true]);
        }
      },
    );

    it('a real run cleans up when it is interrupted', async ({ expect: expectHere }) => {
      const { status, output, complaint } = await faultline(
        ['run', fileOf('sentinel'), '--world', 'real', '--json'],
        5000,
      );
      expectHere({ status, output }).toEqual({ status: 2, output: '' });
      expectHere(complaint).toMatch(/^faultline: interrupted by SIGINT; cleanup complete\n$/);
    });

    it('an unusable --server and an unknown --world each give a one-line error', async ({ expect: expectHere }) => {
      const none = await faultline(['run', fileOf('sentinel'), '--world', 'real', '--server', '/nowhere/redis-server']);
      expectHere(none).toMatchObject({
        status: 2,
        output: '',
        complaint: expectHere.stringMatching(
          /^faultline: --server: '\/nowhere\/redis-server' could not be run as a Redis server\n$/,
        ),
      });
      const wrong = await faultline(['run', fileOf('sentinel'), '--world', 'imaginary']);
      expectHere(wrong).toMatchObject({
        status: 2,
        complaint: "faultline: --world: must be virtual or real, not 'imaginary'\n",
      });
    });
  });

const proxyTests = (): unknown =>
  describe.concurrent('real runs behind proxies, without root', () => {
    showsLinks('proxies');

    it(
      'a real failover without root has the same verdicts and events as a simulated one',
      { tags: 'nightly' },
      async ({ expect: expectHere }) => {
        const { output, complaint } = await faultlineWithoutRoot([
          'compare',
          fileOf('sentinel'),
          '--runs',
          '1',
          '--seeds',
          '3',
          '--json',
          '--quiet',
        ]);
        expectHere(complaint).toBe('');
        const { network, verdicts, figures, notDone } = JSON.parse(output) as EnvironmentComparison & {
          readonly network: string;
        };
        expectHere({ network, notDone, differs: verdicts.filter(({ differs }) => differs) }).toEqual({
          network: 'proxies',
          notDone: [],
          differs: [],
        });
        for (const { name, spreads } of figures) {
          expectHere(spreads['real'] === null, name).toBe(spreads['virtual'] === null);
        }
      },
    );

    it('without root, an interrupted run cleans up and --network namespaces is refused', async ({
      expect: expectHere,
    }) => {
      const { status, output, complaint } = await faultlineWithoutRoot(
        ['run', fileOf('sentinel'), '--world', 'real', '--json'],
        2000,
      );
      expectHere({ status, output, complaint }).toEqual({
        status: 2,
        output: '',
        complaint: 'faultline: interrupted by SIGINT; cleanup complete\n',
      });
      const refused = await faultlineWithoutRoot([
        'run',
        fileOf('sentinel'),
        '--world',
        'real',
        '--network',
        'namespaces',
      ]);
      expectHere(refused).toMatchObject({
        status: 2,
        output: '',
        complaint: expectHere.stringMatching(/^faultline: --network namespaces: requires root.*--network proxies\n$/),
      });
    });

    it('a real run gives a one-line error if a server exits at startup or its port is in use', async ({
      expect: expectHere,
    }) => {
      const other = createServer();
      const port = await new Promise<number>((resolve) => {
        other.listen(0, '0.0.0.0', () => resolve((other.address() as AddressInfo).port));
      });
      const taken = await faultlineWithoutRoot(['run', save(single('taken', port, [])), '--world', 'real']);
      other.close();
      expectHere(taken).toMatchObject({
        status: 2,
        output: '',
        complaint: expectHere.stringMatching(
          new RegExp(
            `^faultline: n1(?:: cannot listen on 127[.0-9]+:${port} .*| exited immediately after starting .*)\\n$`,
          ),
        ),
      });
      const wrong = await faultlineWithoutRoot([
        'run',
        save(single('wrong', port, [['unixsocket', '/no/such/folder/redis.sock']])),
        '--world',
        'real',
      ]);
      expectHere(wrong).toMatchObject({
        status: 2,
        output: '',
        complaint: expectHere.stringMatching(/^faultline: n1 exited immediately after starting \(status 1\): .*\n$/),
      });
    });
  });

/** Registers the tests, or reports the missing prerequisite: as a skipped test, or as a failure if it is required. */
const withAll = (missing: string | null, tests: () => unknown): void => {
  if (missing === null) tests();
  else reportMissing(missing);
};

withAll(MISSING_FOR_NAMESPACES, namespaceTests);
withAll(MISSING, proxyTests);
// This suite runs after the concurrent ones, whose first run has removed any older leftovers.
if (MISSING === null)
  describe('cleanup after real runs', () =>
    it('real runs leave no namespace, file or process behind', () =>
      expect([...leftovers(), ...strays()]).toEqual([])));
