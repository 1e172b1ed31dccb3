/**
 * Lessons on how many sentinels a failover needs: the quorum must agree that the primary is down, and a majority of all
 * known sentinels must elect a leader. Both are required.
 */
import { noLeaderElected, noVotesRequested } from '../../authoring/expectations.ts';
import { at, boot, kill, power, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onDown, onNote, onStep, withQuorum } from './lesson.ts';

const five = sentinelDeployment({ replicas: 2, sentinels: 5, quorum: 4, placement: 'apart', directives: PERSISTED });

/** With quorum 4 of 5 and two sentinels dead, the three survivors are a majority but cannot start a failover. */
export const quorumAndMajority: Lesson = {
  name: 'quorum-and-majority',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/quorum-and-majority',
    teaches:
      'The quorum exceeds the number of live sentinels: three of five see that the primary is dead, but none can start a failover.',
    topology: five,
    workload: clientsOf(five),
    plan: [kill(at(8000), 's4'), kill(at(8000), 's5'), kill(at(12_000), 'n1'), start(at(26_000), 'n1')],
    durationMs: 34_000,
    settlingMs: 15_000,
    expects: {
      verdicts: noVotesRequested,
      failovers: { max: 0 },
      lost: { max: 0 },
      // The outage lasts from the primary's kill until its restart.
      downtimeMs: { min: 13_000, max: 17_000 },
    },
  },
  steps: [
    { key: 'two-die', when: onStep(0), about: ['s4', 's5'] },
    { key: 'primary-dies', when: onStep(2), about: ['n1'] },
    { key: 'first-sdown', when: onDown() },
    { key: 'third-sdown', when: onDown(3) },
    { key: 'returns', when: onStep(3), about: ['n1'] },
  ],
  prediction: {
    after: 'third-sdown',
    options: ['failover', 'nothing', 'refused'],
    answer: 'nothing',
    proof: [
      { figure: 'odown', max: 0 },
      { figure: 'leaders', max: 0 },
      { figure: 'failovers', max: 0 },
    ],
  },
  change: withQuorum(2),
  compareAtMs: 20_000,
  comparisons: [
    { figure: 'odown', a: { max: 0 }, b: { min: 1 } },
    { figure: 'leaders', a: { max: 0 }, b: { min: 1 } },
    { figure: 'failovers', a: { max: 0 }, b: { min: 1, max: 1 } },
    { figure: 'unavailable', a: { min: 13_000 }, b: { max: 8000 } },
  ],
};

const two = sentinelDeployment({ replicas: 1, sentinels: 2, quorum: 1, placement: 'beside', directives: PERSISTED });

/** The surviving sentinel reaches ODOWN alone with quorum 1, but one vote is not a majority of two. */
export const twoSentinels: Lesson = {
  name: 'two-sentinels',
  seed: LESSON_SEED,
  scenario: {
    name: 'lessons/two-sentinels',
    teaches: 'With two sentinels, the survivor requests votes and gets only its own: a majority of two is two.',
    topology: two,
    workload: clientsOf(two),
    plan: [power(at(10_000), 'n1'), boot(at(30_000), 'n1')],
    durationMs: 40_000,
    settlingMs: 20_000,
    expects: {
      // `sentinels-agree` checks only sentinels that have had 40 s to converge, and this run ends too soon.
      verdicts: { ...noLeaderElected, 'sentinels-agree': 'not exercised' },
      failovers: { max: 0 },
      lost: { max: 70 },
      downtimeMs: { min: 19_000, max: 25_000 },
    },
  },
  steps: [
    { key: 'power', when: onStep(0), about: ['n1', 'n1-sentinel'] },
    { key: 'sdown', when: onDown() },
    { key: 'odown', when: onNote('odown') },
    { key: 'own-vote', when: onNote('vote', {}, 1, 'n2-sentinel') },
    { key: 'not-elected', when: onNote('sentinel', { event: '-failover-abort-not-elected' }) },
    { key: 'boot', when: onStep(1), about: ['n1', 'n1-sentinel'] },
  ],
  prediction: {
    after: 'odown',
    options: ['promotes', 'not-elected', 'waits'],
    answer: 'not-elected',
    proof: [
      { figure: 'odown', min: 1 },
      { figure: 'leaders', max: 0 },
      { figure: 'failovers', max: 0 },
    ],
  },
  change: withQuorum(2),
  compareAtMs: 16_000,
  comparisons: [
    { figure: 'odown', a: { min: 1 }, b: { max: 0 } },
    { figure: 'leaders', a: { max: 0 }, b: { max: 0 } },
    { figure: 'failovers', a: { max: 0 }, b: { max: 0 } },
    { figure: 'unavailable', a: { min: 19_000 }, b: { min: 19_000 } },
  ],
};
