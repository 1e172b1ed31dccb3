/** The first lessons on Redis Cluster: where a key is, one successful failover, and one slot that moves. */
import { addNode, at, kill, moveSlots, start } from '../../authoring/plan.ts';
import { threeAndThree } from '../cluster/deployment.ts';
import { LESSON_SEED, type Lesson, onArrival, onFlight, onNote, onStep, scriptedApp } from './lesson.ts';

const NODE_TIMEOUT_MS = 2000;
const SLOT_OF_B = 3300;

const expects = { verdicts: { 'ledger-no-bugs': 'holds' } } as const;
const common = { nodeTimeoutMs: NODE_TIMEOUT_MS, directives: [['appendonly', 'yes']] };

const three = threeAndThree({ ...common, replicasEach: 0 });

export const slots: Lesson = {
  name: 'slots',
  seed: LESSON_SEED,
  diagram: { shows: [], keys: ['b', 'c', 'x'] },
  scenario: {
    name: 'lessons/slots',
    teaches: 'Each key belongs to one of 16,384 slots. A node that does not own the slot replies MOVED.',
    topology: three,
    workload: scriptedApp(three, [
      [6000, 'n1', 'SET b 1'],
      [7000, 'n1', 'SET x 5'],
      [7500, 'n3', 'SET x 5'],
      [8500, 'n1', 'MSET b 2 c 2'],
      [9500, 'n1', 'MSET b 2 {b}c 2'],
      [16_000, 'n1', 'SET b 3'],
    ]),
    plan: [kill(at(11_000), 'n3'), start(at(17_000), 'n3')],
    durationMs: 21_000,
    settlingMs: 3000,
    expects,
  },
  steps: [
    { key: 'own', when: onArrival('n1', 'app', 'OK') },
    { key: 'other', when: onFlight('app', 'n1', 'SET x 5') },
    { key: 'moved', when: onArrival('n1', 'app', 'MOVED') },
    { key: 'again', when: onArrival('n3', 'app', 'OK') },
    { key: 'crossslot', when: onArrival('n1', 'app', 'CROSSSLOT') },
    { key: 'tag', when: onArrival('n1', 'app', 'OK', 2) },
    { key: 'down', when: onArrival('n1', 'app', 'CLUSTERDOWN') },
  ],
  prediction: {
    after: 'other',
    options: ['stores', 'forwards', 'redirects'],
    answer: 'redirects',
    proof: [{ figure: 'redirects', min: 1, max: 1 }],
  },
  change: { kind: 'setting', process: 'data', directive: 'cluster-require-full-coverage', value: 'no' },
  compareAtMs: 16_100,
  comparisons: [{ figure: 'acknowledged', a: { min: 3, max: 3 }, b: { min: 4, max: 4 } }],
};

const six = threeAndThree(common);

export const clusterFailover: Lesson = {
  name: 'cluster-failover',
  seed: LESSON_SEED,
  diagram: { shows: ['busPort'] },
  scenario: {
    name: 'lessons/cluster-failover',
    teaches:
      'Nodes gossip about a silent primary, a majority of the primaries marks it FAIL, and they elect its replica.',
    topology: six,
    workload: scriptedApp(six, [
      [6000, 'n1', 'SET b 1'],
      [14_000, 'n5', 'SET b 2'],
    ]),
    plan: [kill(at(8000), 'n1'), start(at(16_000), 'n1')],
    durationMs: 21_000,
    settlingMs: 3000,
    expects: { ...expects, failovers: { min: 1, max: 1 } },
  },
  steps: [
    { key: 'gossip', when: onFlight('n2', 'n1', 'PING', 6) },
    { key: 'kill', when: onStep(0) },
    { key: 'pfail', when: onNote('cluster', { event: 'pfail' }, 1, 'n2') },
    { key: 'report', when: onFlight('n2', 'n3', 'pfail=n1') },
    { key: 'fail', when: onFlight('n3', 'any', 'FAIL node') },
    { key: 'request', when: onFlight('n5', 'any', 'AUTH_REQUEST') },
    { key: 'elected', when: { ...onNote('role', { role: 'primary' }, 2, 'n5'), afterMs: 50 } },
    { key: 'rejoins', when: { ...onNote('history', { reason: 'full-sync' }, 1, 'n1'), afterMs: 1000 } },
  ],
  prediction: {
    after: 'pfail',
    options: ['itself', 'everyone', 'primaries'],
    answer: 'primaries',
    proof: [{ figure: 'chosen', is: 'n5' }],
  },
  change: { kind: 'setting', process: 'data', directive: 'cluster-node-timeout', value: '15000' },
  compareAtMs: 14_100,
  comparisons: [
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { max: 0 } },
    { figure: 'acknowledged', a: { min: 2, max: 2 }, b: { min: 1, max: 1 } },
  ],
};

const four = threeAndThree({ ...common, replicasEach: 0, spares: 1 });

export const resharding: Lesson = {
  name: 'resharding',
  seed: LESSON_SEED,
  diagram: { shows: [] },
  scenario: {
    name: 'lessons/resharding',
    teaches: 'A slot moves to a new node key by key. Meanwhile, ASK sends clients to the keys that have moved.',
    topology: four,
    workload: scriptedApp(four, [
      [4900, 'n1', 'SET hello 1'],
      [5000, 'n1', 'SET {b}c 1'],
      [5100, 'n1', 'SET b 1'],
      [16_500, 'n1', 'SET b 2'],
      [17_000, 'n4', 'ASKING'],
      [17_001, 'n4', 'SET b 2'],
      [17_500, 'n1', 'SET {b}c 2'],
      [27_000, 'n1', 'SET b 3'],
      [27_500, 'n4', 'SET b 3'],
    ]),
    plan: [
      addNode(at(7000), 'n4', 'n1'),
      moveSlots(at(12_000), 'n1', 'n4', `${SLOT_OF_B}-${SLOT_OF_B}`, { perMigrate: 1, pauseMs: 2000 }),
      kill(at(29_000), 'n4'),
      start(at(29_100), 'n4'),
    ],
    durationMs: 32_000,
    settlingMs: 3000,
    expects,
  },
  steps: [
    { key: 'meet', when: onFlight('n4', 'n1', 'MEET') },
    { key: 'open', when: onNote('step', { step: 'migrating' }) },
    { key: 'first', when: onNote('step', { step: 'keys' }) },
    { key: 'ask', when: onArrival('n1', 'app', 'ASK') },
    { key: 'both', when: onArrival('n1', 'app', 'OK', 4) },
    { key: 'owner', when: onNote('step', { step: 'source' }) },
    { key: 'moved', when: onArrival('n1', 'app', 'MOVED') },
  ],
  prediction: {
    after: 'first',
    options: ['waits', 'creates', 'ask'],
    answer: 'ask',
    proof: [
      { figure: 'redirects', min: 2, max: 2 },
      { figure: 'lost', max: 0 },
    ],
  },
  change: { kind: 'setting', process: 'n4', directive: 'appendonly', value: 'no' },
  compareAtMs: 31_600,
  comparisons: [{ figure: 'lost', a: { max: 0 }, b: { min: 2 } }],
};
