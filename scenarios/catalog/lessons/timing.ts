/**
 * Lessons on Sentinel's timeouts: `down-after-milliseconds` limits how slow a primary may be, and `failover-timeout`
 * sets how long the other sentinels wait after their leader dies.
 */
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, command, kill, start } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onDown, onNote, onStep } from './lesson.ts';

const sleepers = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [['enable-debug-command', 'yes']],
});

/** A slow command blocks the primary, which the sentinels cannot distinguish from a dead primary. */
export const slowCommand: Lesson = {
  name: 'slow-command',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/slow-command',
    teaches: 'A command that runs longer than down-after-milliseconds triggers a failover.',
    topology: sleepers,
    workload: clientsOf(sleepers),
    plan: [command(at(10_000), 'the primary', 'DEBUG', 'SLEEP', '9')],
    durationMs: 32_000,
    settlingMs: 20_000,
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { max: 0 },
      downtimeMs: { min: 3000, max: 8000 },
    },
  },
  steps: [
    { key: 'sleep', when: { strike: 0, afterMs: 200 }, about: ['n1'] },
    { key: 'sdown', when: onDown() },
    { key: 'odown', when: onNote('odown') },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 2) },
    { key: 'demoted', when: onNote('role', { role: 'replica' }, 1, 'n1') },
  ],
  prediction: {
    after: 'sdown',
    options: ['waits', 'replaced', 'killed'],
    answer: 'replaced',
    proof: [{ figure: 'failovers', min: 1, max: 1 }],
  },
  change: {
    kind: 'setting',
    process: 'sentinels',
    directive: 'sentinel down-after-milliseconds mymain',
    value: '15000',
  },
  compareAtMs: 17_000,
  comparisons: [
    { figure: 'odown', a: { min: 1 }, b: { max: 0 } },
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { max: 0 } },
    { figure: 'unavailable', a: { max: 8000 }, b: { min: 8500 } },
    { figure: 'lost', a: { max: 0 }, b: { max: 0 } },
  ],
};

const crowd = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  failoverTimeoutMs: 12_000,
});

/** The elected leader dies. The other two sentinels are a majority, but wait twice `failover-timeout` to retry. */
export const failoverTimeout: Lesson = {
  name: 'failover-timeout',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/failover-timeout',
    teaches:
      'When the elected leader dies, the sentinels that voted for it wait twice failover-timeout before they retry.',
    topology: crowd,
    workload: clientsOf(crowd),
    plan: [
      kill(at(8000), 'n1'),
      kill({ after: { kind: 'note.leader' } }, 'the sentinel leader'),
      start(at(42_000), 'n1'),
    ],
    durationMs: 50_000,
    settlingMs: 20_000,
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { max: 0 },
      downtimeMs: { min: 26_000, max: 33_000 },
    },
  },
  steps: [
    { key: 'kill', when: onStep(0), about: ['n1'] },
    { key: 'vote', when: onNote('vote') },
    { key: 'leader-dies', when: onStep(1) },
    { key: 'second-leader', when: onNote('leader', {}, 2) },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 2) },
  ],
  prediction: {
    after: 'leader-dies',
    options: ['at-once', 'after-timeout', 'after-twice', 'never'],
    answer: 'after-twice',
    // The outage is 3 s until the first election, plus 24 s until the retry.
    proof: [
      { figure: 'unavailable', min: 26_000 },
      { figure: 'failovers', min: 1, max: 1 },
    ],
  },
  change: { kind: 'setting', process: 'sentinels', directive: 'sentinel failover-timeout mymain', value: '3000' },
  compareAtMs: 25_000,
  comparisons: [
    { figure: 'leaders', a: { min: 2 }, b: { min: 2 } },
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { min: 1, max: 1 } },
    { figure: 'unavailable', a: { min: 26_000 }, b: { max: 16_000 } },
  ],
};
