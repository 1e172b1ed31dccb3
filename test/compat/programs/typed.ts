/** The library in strict TypeScript: options are taken as they are written here, and what comes back has these types. */
import {
  type CheckFactory,
  type ClientSpec,
  type Exploration,
  type ExploreOptions,
  type FailureClass,
  type LostWrite,
  type PlanEntry,
  type ResolvedScenario,
  type RunOptions,
  type RunReport,
  type SavedRun,
  type Scenario,
  type SentinelService,
  type Topology,
  type Verdict,
  type WorkloadFactory,
  clusterHolds,
  clusterTopology,
  everythingHolds,
  explore,
  expectHolds,
  findScenario,
  partition,
  partitionOneWay,
  power,
  runScenario,
  saveRun,
  sentinelClients,
  sentinelPlaces,
  sentinelServices,
  sentinelTopology,
  sentinelsHold,
  shrink,
  topologyOf,
} from 'faultline';
import {
  type Bytes,
  type Host,
  type Ms,
  type Reply,
  type ServerOptions,
  bytes,
  ms,
  startServer,
} from 'faultline/engine';
import { type ScenarioOptions, scenarios } from 'faultline/arbitraries';
import { RedisClient } from 'faultline/sim';

const watched: Topology = sentinelTopology({
  name: 'watched',
  primaries: 1,
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  downAfterMs: 2000,
  failoverTimeoutMs: 10_000,
  parallelSyncs: 1,
  directives: [['appendonly', 'yes']],
  directivesOf: { n1: [['replica-priority', '10']] },
  zones: ['zone-a', 'zone-b'],
  restart: 'on-failure',
});
const slots: Topology = clusterTopology({
  name: 'slots',
  primaries: 3,
  replicasEach: 1,
  spares: 1,
  zones: ['zone-a'],
  nodeTimeoutMs: 2000,
  directives: [],
  directivesOf: {},
  restart: 'no',
});
const services: readonly SentinelService[] = sentinelServices(watched);

const plan: readonly PlanEntry[] = [
  power({ atMs: 6000 }, 'the primary', 5000),
  partition({ atMicros: 12_000_000 }, [['n1'], ['the others']], 1000),
  partitionOneWay(
    { after: { kind: 'note.role', node: 'n2', fields: { role: 'primary' } }, nth: 1, delayMs: 10 },
    ['n1'],
    ['n2'],
    100,
  ),
];
const reader: ClientSpec = {
  name: 'C4',
  zone: 'zone-a',
  kind: 'reader',
  operationsPerSecond: 5,
  timeoutMs: 500,
  readsFrom: 'replicas',
  sentinel: { name: services[0]?.name ?? '', sentinels: sentinelPlaces(watched), listens: true },
};
const { clients, probes } = sentinelClients('mymain', sentinelPlaces(watched), { listens: true, zone: 'zone-a' });
const verdicts: Readonly<Record<string, Verdict>> = { ...everythingHolds, ...sentinelsHold, ...clusterHolds };
const scenario: ResolvedScenario = {
  name: 'compat/typed',
  teaches: '',
  topology: watched,
  workload: { clients: [...clients, reader], probes },
  plan,
  durationMs: 15_000,
  settlingMs: 20_000,
  expects: {
    verdicts: { convergence: verdicts['convergence'] ?? 'holds' },
    lost: { min: 0 },
    failovers: { max: 2 },
    tolerance: { percent: 20 },
  },
};

export const check: CheckFactory = ({ history, now }) => ({
  name: 'typed',
  isSafety: false,
  finish: ({ serving }) => ({
    verdict: 'holds',
    detail: `${typeof serving} at ${now()}`,
    comparisons: history.calls.length,
  }),
});
export const workload: WorkloadFactory = ({ scenario: { name } }) => ({
  name: 'W1',
  zone: 'zone-a',
  keys: [{ key: bytes(name), isSet: false }],
  program: (host: Host): void => {
    const pause: Ms = ms(100);
    const client = new RedisClient(host, 1000, {
      opened: () => undefined,
      lost: (reason: string) => host.log('notice', reason),
      message: (_channel: Bytes, _text: Bytes) => undefined,
    });
    host.setTimer(pause, () =>
      client.send([bytes('PING')], (reply: Reply | undefined) => host.log('notice', String(reply))),
    );
  },
});
export const served = (host: Host, options: ServerOptions): string => typeof startServer(host, [], options);

const options: RunOptions = {
  checks: [check],
  workloads: [],
  bugs: [],
  replay: 'by hand',
  writeTrace: (line: string) => void line.length,
};
const report: RunReport = runScenario(scenario, 1, options);
const lost: readonly LostWrite[] = report.ledger.lostWrites;
const causes: readonly string[] = lost.flatMap(({ chain }) =>
  chain.map(({ node, atMs, what, rule }) => `${node} ${atMs.toFixed(0)} ${what} ${rule ?? 'a bug'}`),
);
const kept: SavedRun = saveRun(scenario, report.seed, report.traceHash, {
  failure: { check: 'typed', cause: causes.join() },
  planted: [],
});
if (kept.failure?.check !== 'typed' || report.zones[0]?.writeMs === undefined)
  throw new Error('the run is not what it was');

export const search = async (): Promise<Exploration> => {
  const named: Scenario | null = findScenario('replication/link-cut');
  const asked: ExploreOptions = {
    scenario: named ?? 'replication/link-cut',
    seeds: [1],
    workers: 1,
    saveTo: null,
    checks: [check, new URL('file:///own.mjs')],
    workloads: [workload],
    bugs: ['votesTwice'],
    property: ({ unavailableMs, nodes, syncs }: RunReport) =>
      unavailableMs > 1000 ? `${nodes.length} nodes, ${syncs.full} snapshots` : undefined,
    onProgress: (done: number) => void done,
  };
  const found = await explore(asked);
  expectHolds(found);
  return found;
};
export const smaller = (failure: FailureClass): number =>
  shrink({ ...scenario, plan }, 1, failure, (one, seed) => runScenario(one, seed), {
    runsMax: 5,
    onProgress: ({ pass, entries }) => void `${pass}${entries}`,
  }).runs;
export const drawn = (bounds: ScenarioOptions): string => typeof scenarios(bounds);
export const plain: Topology = topologyOf('plain', [{ name: slots.name, follows: 'n1', directives: [['save', '']] }]);
