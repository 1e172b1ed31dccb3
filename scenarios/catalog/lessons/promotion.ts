/**
 * Lessons on promotion: `replica-priority` outranks the amount of data, and SENTINEL FAILOVER does not pause writes on
 * the old primary.
 */
import { failoverForced, sentinelsHold } from '../../authoring/expectations.ts';
import { at, command, kill, partition, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onNote, onStep } from './lesson.ts';

const ranked = sentinelDeployment({
  replicas: 3,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  directivesOf: { n4: [['replica-priority', '0']] },
});

/** Three replicas compete: n2 has all the data, n3 lacks six seconds, and n4 has all the data but priority 0. */
export const whichReplica: Lesson = {
  name: 'which-replica',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/which-replica',
    teaches:
      'At equal priority the replica with the most data is promoted; a smaller replica-priority wins regardless of data, and 0 is never promoted.',
    topology: ranked,
    workload: clientsOf(ranked),
    plan: [partition(at(8000), [['n1'], ['n3']], 20_000), kill(at(14_000), 'n1'), start(at(28_000), 'n1')],
    durationMs: 36_000,
    settlingMs: 20_000,
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { max: 0 },
      downtimeMs: { min: 3000, max: 8000 },
    },
  },
  steps: [
    { key: 'cut', when: onStep(0), about: ['n1', 'n3'] },
    { key: 'kill', when: onStep(1), about: ['n1'] },
    { key: 'leader', when: onNote('leader'), about: ['n2', 'n3', 'n4'] },
    { key: 'selected', when: onNote('selected') },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 2) },
  ],
  prediction: {
    after: 'leader',
    options: ['n2', 'n3', 'n4', 'any'],
    answer: 'n2',
    proof: [
      { figure: 'chosen', is: 'n2' },
      { figure: 'lost', max: 0 },
    ],
  },
  change: { kind: 'setting', process: 'n3', directive: 'replica-priority', value: '10' },
  compareAtMs: 21_000,
  comparisons: [
    { figure: 'chosen', a: { is: 'n2' }, b: { is: 'n3' } },
    { figure: 'lost', a: { max: 0 }, b: { min: 100 } },
  ],
};

const served = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [['min-replicas-max-lag', '3']],
});

/** After SENTINEL FAILOVER in a healthy deployment, the old primary accepts 30 writes a second that are later lost. */
export const manualFailover: Lesson = {
  name: 'manual-failover',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/manual-failover',
    teaches:
      'SENTINEL FAILOVER does not pause writes: the old primary accepts them until the sentinels demote it, and they are lost.',
    topology: served,
    workload: clientsOf(served),
    plan: [command(at(10_000), 'a sentinel', 'SENTINEL', 'FAILOVER', 'mymain')],
    durationMs: 32_000,
    settlingMs: 20_000,
    expects: {
      verdicts: failoverForced,
      failovers: { min: 1, max: 1 },
      // Thirty writes a second for the eleven seconds until the old primary is demoted.
      lost: { min: 250, max: 420 },
      downtimeMs: { min: 8000, max: 15_000 },
    },
  },
  steps: [
    { key: 'command', when: onStep(0) },
    { key: 'leader', when: onNote('leader') },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 2), about: ['n1'] },
    { key: 'failover-end', when: onNote('sentinel', { event: '+failover-end' }) },
    { key: 'demoted', when: onNote('role', { role: 'replica' }, 1, 'n1') },
  ],
  prediction: {
    after: 'promoted',
    options: ['none', 'few', 'seconds'],
    answer: 'seconds',
    proof: [
      { figure: 'lost', min: 250 },
      { figure: 'unavailable', max: 1000 },
    ],
  },
  change: { kind: 'setting', process: 'data', directive: 'min-replicas-to-write', value: '1' },
  compareAtMs: 16_000,
  comparisons: [
    { figure: 'lost', a: { min: 250 }, b: { max: 150 } },
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { min: 1, max: 1 } },
  ],
};
