/**
 * Lessons on Redis Cluster availability. Only primaries vote, so a majority of them must be up simultaneously. With
 * `cluster-require-full-coverage`, one slot range that no replica may take over stops all the others.
 */
import type { WorkloadSpec } from '../../../sim/model/scenario.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { clusterHolds, clusterUnelected } from '../../authoring/expectations.ts';
import { at, kill, partition, start } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from '../cluster/deployment.ts';
import { LESSON_SEED, type Lesson, onNote, onStep } from './lesson.ts';

/** Returns a workload with one set client and one register client, which shows the effect and simulates faster. */
const twoClients = (topology: Topology): WorkloadSpec => {
  const { clients, probes } = clusterClients(topology);
  return { probes, clients: clients.filter(({ name }) => name === 'C1' || name === 'C3') };
};

const patient = threeAndThree({ nodeTimeoutMs: 5000, directives: [['appendonly', 'yes']] });

/** A second primary dies 4 s after the first, before the 5 s node timeout lets the first be replaced. */
export const lostMajority: Lesson = {
  name: 'lost-majority',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/lost-majority',
    teaches:
      'If a second primary dies before the first is replaced, there is no majority left: no replica can be elected.',
    topology: patient,
    workload: twoClients(patient),
    plan: [kill(at(6000), 'n1'), kill(at(10_000), 'n2'), start(at(18_000), 'n1')],
    durationMs: 30_000,
    settlingMs: 5000,
    expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 15_000, max: 26_000 } },
  },
  steps: [
    { key: 'first', when: onStep(0), about: ['n1', 'n5'] },
    { key: 'second', when: onStep(1), about: ['n2', 'n6'] },
    { key: 'pfail', when: onNote('cluster', { event: 'pfail' }, 1, 'n3') },
    { key: 'down', when: onNote('cluster', { event: 'down' }, 1, 'n3'), about: ['n5', 'n6'] },
    { key: 'returns', when: onStep(2), about: ['n1'] },
    { key: 'fail', when: onNote('cluster', { event: 'fail' }) },
    { key: 'elected', when: onNote('role', { role: 'primary' }, 2, 'n6') },
  ],
  prediction: {
    after: 'pfail',
    options: ['both', 'one', 'none'],
    answer: 'none',
    proof: [{ figure: 'unavailable', min: 12_000 }],
  },
  change: { kind: 'setting', process: 'data', directive: 'cluster-node-timeout', value: '1000' },
  compareAtMs: 17_500,
  comparisons: [
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { min: 2, max: 2 } },
    { figure: 'unavailable', a: { min: 12_000 }, b: { max: 8000 } },
  ],
};

/** A replica's data age is limited to one ping period plus this many node timeouts. Redis's default is 10. */
const VALIDITY_FACTOR = 5;
const NODE_TIMEOUT_MS = 1000;

const covered = threeAndThree({
  nodeTimeoutMs: NODE_TIMEOUT_MS,
  directives: [
    ['appendonly', 'yes'],
    ['repl-ping-replica-period', '1'],
    ['repl-timeout', '3'],
    ['cluster-replica-validity-factor', String(VALIDITY_FACTOR)],
  ],
});

/** The replica n5 has been partitioned from n1 for eleven seconds when n1 dies, so it is too stale to be elected. */
export const coverageAndValidity: Lesson = {
  name: 'coverage-and-validity',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/coverage-and-validity',
    teaches:
      'A replica with stale data does not start an election, and one slot range without an owner takes all slots down.',
    topology: covered,
    workload: twoClients(covered),
    plan: [partition(at(4000), [['n1'], ['n5']], 17_000), kill(at(15_000), 'n1'), start(at(22_000), 'n1')],
    durationMs: 26_000,
    settlingMs: 5000,
    expects: { verdicts: clusterUnelected, lost: { max: 0 }, downtimeMs: { min: 7500, max: 12_000 } },
  },
  steps: [
    { key: 'cut', when: onStep(0), about: ['n1', 'n5'] },
    { key: 'kill', when: onStep(1), about: ['n1'] },
    { key: 'fail', when: onNote('cluster', { event: 'fail' }), about: ['n5'] },
    { key: 'down', when: onNote('cluster', { event: 'down' }, 1, 'n2'), about: ['n3'] },
    { key: 'too-old', when: onNote('mark', { name: 'clusterDataTooOld' }, 1, 'n5') },
    { key: 'returns', when: onStep(2), about: ['n1'] },
  ],
  prediction: {
    after: 'kill',
    options: ['takes-over', 'two-thirds', 'nothing'],
    answer: 'nothing',
    proof: [
      { figure: 'failovers', max: 0 },
      { figure: 'unavailable', min: 7500 },
    ],
  },
  change: { kind: 'setting', process: 'data', directive: 'cluster-replica-validity-factor', value: '0' },
  compareAtMs: 20_000,
  comparisons: [
    { figure: 'failovers', a: { max: 0 }, b: { min: 1, max: 1 } },
    { figure: 'unavailable', a: { min: 7500 }, b: { max: 5000 } },
    { figure: 'lost', a: { max: 0 }, b: { min: 30 } },
  ],
};
