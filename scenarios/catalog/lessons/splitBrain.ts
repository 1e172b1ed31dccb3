/**
 * Lessons on split brain: what happens to the writes on the minority side of a partition, and what limits their loss.
 */
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, partition } from '../../authoring/plan.ts';
import { clientsOf, fiveClients, sentinelDeployment } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onDown, onNote, onStep } from './lesson.ts';

const topology = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' });

/** C1 is partitioned together with the old primary, and does not subscribe to the sentinels' announcements. */
export const splitBrain: Lesson = {
  name: 'split-brain',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/split-brain',
    teaches:
      'A partitioned primary keeps replying OK after it has been replaced; the writes it accepted are discarded.',
    topology,
    workload: clientsOf(topology),
    plan: [
      partition(
        at(10_000),
        [
          ['n1', 'C1'],
          ['n2', 'n3', 'the sentinels', 'C2', 'C3', 'P1'],
        ],
        15_000,
      ),
    ],
    durationMs: 45_000,
    settlingMs: 20_000,
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { min: 150, max: 350 },
      downtimeMs: { min: 3000, max: 9000 },
    },
  },
  steps: [
    { key: 'cut', when: onStep(0), about: ['n1', 'C1'] },
    { key: 'sdown', when: onDown() },
    { key: 'leader', when: onNote('leader') },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 2), about: ['n1'] },
    { key: 'demoted', when: onNote('role', { role: 'replica' }, 1, 'n1') },
    { key: 'overwritten', when: onNote('history', { reason: 'full-sync' }, 1, 'n1') },
  ],
  prediction: {
    after: 'promoted',
    options: ['merged', 'discarded', 'refused'],
    answer: 'discarded',
    proof: [
      { figure: 'lost', min: 150 },
      { figure: 'failovers', min: 1 },
    ],
  },
  change: {
    kind: 'setting',
    process: 'sentinels',
    directive: 'sentinel down-after-milliseconds mymain',
    value: '30000',
  },
  compareAtMs: 20_000,
  comparisons: [
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { max: 0 } },
    { figure: 'lost', a: { min: 150 }, b: { max: 0 } },
    { figure: 'unavailable', a: { max: 9000 }, b: { min: 14_000 } },
  ],
};

const MAX_LAG_S = 5;

const five = sentinelDeployment({
  replicas: 4,
  sentinels: 5,
  quorum: 3,
  placement: 'beside',
  directives: [
    ['min-replicas-to-write', '1'],
    ['min-replicas-max-lag', String(MAX_LAG_S)],
  ],
});

/** One replica on the old primary's side of the partition is enough to satisfy `min-replicas-to-write 1`. */
export const minReplicas: Lesson = {
  name: 'min-replicas',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/min-replicas',
    teaches:
      'min-replicas-to-write 1 does not limit data loss when a replica is partitioned together with the primary.',
    topology: five,
    workload: fiveClients(five),
    plan: [
      partition(
        at(10_000),
        [
          ['n1', 'n2', 'C1', 'C2', 'P1'],
          ['n3', 'n4', 'n5', 'C3', 'C4', 'C5', 'P2'],
        ],
        20_000,
      ),
    ],
    durationMs: 45_000,
    settlingMs: 30_000,
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { min: 350, max: 800 },
      // The primary's side rejects writes only at start-up, until a replica has synced. The partition does not affect
      // it.
      downtimeMs: { min: 3000, max: 30_000 },
    },
  },
  steps: [
    { key: 'cut', when: onStep(0), about: ['n1', 'n2', 'C1', 'C2'] },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 2), about: ['n1'] },
    { key: 'demoted', when: onNote('role', { role: 'replica' }, 1, 'n1') },
  ],
  prediction: {
    after: 'promoted',
    options: ['after-lag', 'goes-on', 'at-once'],
    answer: 'goes-on',
    proof: [{ figure: 'lost', min: 400 }],
  },
  change: { kind: 'setting', process: 'data', directive: 'min-replicas-to-write', value: '2' },
  compareAtMs: 22_000,
  comparisons: [
    { figure: 'lost', a: { min: 400 }, b: { min: 60, max: 200 } },
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { min: 1, max: 1 } },
    { figure: 'unavailable', a: { max: 8000 }, b: { min: 14_000 } },
  ],
};
