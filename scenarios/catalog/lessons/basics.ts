/** The lessons that open the first three chapters: one write, one replica, and one successful failover. */
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, client, command, kill, partition, start } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import {
  LESSON_SEED,
  type Lesson,
  onArrival,
  onDown,
  onFlight,
  onNote,
  onStep,
  scriptedApp,
  withDisks,
} from './lesson.ts';

const writer = (fromMs: number, untilMs: number): Lesson['scenario']['workload'] => ({
  clients: [{ ...client('C1', 'setAdd', { server: 'n1:6379', operationsPerSecond: 1 }), fromMs, untilMs }],
  probes: [],
});

/** Builds a client that sets `x` on n1 at the given times, as on the web UI's first screen. */
const app = (
  topology: Topology,
  values: readonly (readonly [ms: number, x: number])[],
): Lesson['scenario']['workload'] =>
  scriptedApp(
    topology,
    values.map(([ms, x]) => [ms, 'n1', `SET x ${x}`]),
  );

const alone = withDisks(topologyOf('one server', [{ name: 'n1' }]));

const oneWriteScenario: Lesson['scenario'] = {
  name: 'lessons/one-write',
  teaches: 'OK means that a write is in memory: without persistence, a restart loses it.',
  topology: alone,
  workload: writer(2000, 3000),
  plan: [kill(at(5000), 'n1'), start(at(7000), 'n1')],
  durationMs: 9000,
  settlingMs: 3000,
  expects: { verdicts: { 'ledger-no-bugs': 'holds' }, lost: { min: 1, max: 1 } },
};

/** A lesson that shows that an OK reply only means that the write is in memory. */
export const oneWrite: Lesson = {
  name: 'one-write',
  seed: LESSON_SEED,
  scenario: oneWriteScenario,
  staged: {
    ...oneWriteScenario,
    name: 'lessons/one-write-app',
    workload: app(alone, [[2500, 5]]),
    expects: { verdicts: { 'ledger-no-bugs': 'holds' } },
  },
  steps: [
    { key: 'request', when: onFlight('app', 'n1', 'SET x 5') },
    { key: 'write', when: { event: { kind: 'complete' } }, about: ['app', 'n1'] },
    { key: 'kill', when: onStep(0), about: ['n1'] },
    { key: 'restart', when: onNote('history', { reason: 'start' }, 2), about: ['n1'] },
  ],
  prediction: {
    after: 'write',
    options: ['gone', 'kept', 'resent'],
    answer: 'gone',
    proof: [
      { figure: 'acknowledged', min: 1, max: 1 },
      { figure: 'lost', min: 1, max: 1 },
    ],
  },
  change: { kind: 'setting', process: 'data', directive: 'appendonly', value: 'yes' },
  compareAtMs: 8000,
  comparisons: [
    { figure: 'acknowledged', a: { min: 1, max: 1 }, b: { min: 1, max: 1 } },
    { figure: 'lost', a: { min: 1, max: 1 }, b: { max: 0 } },
  ],
};

const PAIR = [
  ['repl-diskless-sync-delay', '0'],
  ['min-replicas-max-lag', '2'],
];
const pair = topologyOf('a primary and a replica', [
  { name: 'n1', directives: PAIR },
  { name: 'n2', follows: 'n1', directives: PAIR },
]);

const oneReplicaScenario: Lesson['scenario'] = {
  name: 'lessons/one-replica',
  teaches: 'A primary replies OK without waiting for its replica; a replica that was partitioned catches up later.',
  topology: pair,
  workload: writer(3000, 12_000),
  plan: [partition(at(6000), [['n1', 'C1'], ['n2']], 7000), command(at(20_000), 'n2', 'ROLE')],
  durationMs: 22_000,
  settlingMs: 5000,
  expects: { verdicts: { 'ledger-no-bugs': 'holds', convergence: 'holds' }, lost: { max: 0 } },
};

/** A lesson that shows that a primary replies without waiting for its replica. */
export const oneReplica: Lesson = {
  name: 'one-replica',
  seed: LESSON_SEED,
  scenario: oneReplicaScenario,
  staged: {
    ...oneReplicaScenario,
    name: 'lessons/one-replica-app',
    workload: app(pair, [
      [3500, 1],
      [5000, 2],
      [7500, 3],
      [9500, 4],
      [11_500, 5],
    ]),
    plan: [partition(at(6000), [['n1', 'app'], ['n2']], 7000), command(at(20_000), 'n2', 'ROLE')],
  },
  steps: [
    { key: 'request', when: onFlight('app', 'n1', 'SET x 2') },
    { key: 'reply', when: onFlight('n1', 'app', 'OK', 2) },
    { key: 'copy', when: onArrival('n1', 'n2', 'SET x 2') },
    { key: 'cut', when: onStep(0), about: ['n1', 'n2'] },
    { key: 'behind', when: { event: { kind: 'complete' }, nth: 5 }, about: ['n1', 'n2'] },
    { key: 'heals', when: { event: { kind: 'heal' } }, about: ['n1', 'n2'] },
    { key: 'caught-up', when: onStep(1), about: ['n2'] },
  ],
  prediction: {
    after: 'cut',
    options: ['waits', 'error', 'ok'],
    answer: 'ok',
    proof: [
      { figure: 'acknowledged', min: 5, max: 5 },
      { figure: 'lost', max: 0 },
    ],
  },
  change: { kind: 'setting', process: 'n1', directive: 'min-replicas-to-write', value: '1' },
  compareAtMs: 11_600,
  comparisons: [
    { figure: 'acknowledged', a: { min: 5, max: 5 }, b: { max: 4 } },
    { figure: 'lost', a: { max: 0 }, b: { max: 0 } },
  ],
};

const guarded = sentinelDeployment({ replicas: 1, sentinels: 3, quorum: 2, placement: 'apart' });
const { clients, probes } = clientsOf(guarded);

const oneFailoverScenario: Lesson['scenario'] = {
  name: 'lessons/one-failover',
  teaches: 'Sentinels detect a dead primary, agree on it, elect a leader, and promote the replica.',
  topology: guarded,
  workload: { clients: clients.slice(0, 1), probes },
  plan: [kill(at(8000), 'n1'), start(at(16_000), 'n1')],
  durationMs: 32_000,
  settlingMs: 15_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 0 },
    downtimeMs: { min: 3000, max: 8000 },
  },
};

/** A lesson that follows a successful Sentinel failover from start to finish. */
export const oneFailover: Lesson = {
  name: 'one-failover',
  // Avoid seed 1, with which two sentinels request votes at the same time.
  seed: 2,
  scenario: oneFailoverScenario,
  staged: {
    ...oneFailoverScenario,
    name: 'lessons/one-failover-app',
    workload: { clients: clients.slice(0, 1).map((one) => ({ ...one, name: 'app' })), probes },
  },
  steps: [
    { key: 'kill', when: { ...onStep(0), afterMs: 300 }, about: ['n1'] },
    { key: 'sdown', when: onDown() },
    { key: 'agree', when: onDown(2) },
    { key: 'odown', when: onNote('odown') },
    { key: 'leader', when: onNote('leader') },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 1, 'n2') },
    { key: 'rejoins', when: onNote('history', { reason: 'full-sync' }, 1, 'n1') },
  ],
  prediction: {
    after: 'sdown',
    options: ['restarts', 'itself', 'agree'],
    answer: 'agree',
    proof: [
      { figure: 'odown', min: 1 },
      { figure: 'leaders', min: 1, max: 1 },
      { figure: 'chosen', is: 'n2' },
    ],
  },
  change: {
    kind: 'setting',
    process: 'sentinels',
    directive: 'sentinel down-after-milliseconds mymain',
    value: '1000',
  },
  compareAtMs: 10_800,
  comparisons: [
    { figure: 'unavailable', a: { min: 3000 }, b: { max: 3000 } },
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { min: 1, max: 1 } },
    { figure: 'lost', a: { max: 0 }, b: { max: 0 } },
  ],
};
