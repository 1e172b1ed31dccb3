/** A lesson that steps through `incidents/redis-7145`: a second node restarts before the first failover has ended. */
import { oldLeader, restartsInTurn } from '../incidents/oldLeader.ts';
import { LESSON_SEED, type Lesson, onNote, onStep } from './lesson.ts';

export const oneRestartAtATime: Lesson = {
  name: 'one-restart-at-a-time',
  seed: LESSON_SEED,
  scenario: {
    ...oldLeader.scenario,
    plan: restartsInTurn,
    name: 'lessons/one-restart-at-a-time',
    teaches:
      'A failover that is still waiting for one replica has not finished: a second restart during that time can leave no primary at all.',
  },
  steps: [
    { key: 'cut', when: onStep(0), about: ['n2', 'n3'] },
    { key: 'first', when: onStep(1), about: ['n1'] },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 1, 'n2') },
    { key: 'back', when: onNote('role', { role: 'replica' }, 1, 'n1') },
    { key: 'second', when: onStep(3), about: ['n2'] },
    { key: 'again', when: onStep(4), about: ['n1', 'n2'] },
    { key: 'old-leader', when: onNote('sentinel', { event: '+failover-end' }, 2) },
    { key: 'circle', when: onNote('role', { role: 'replica' }, 2, 'n1'), about: ['n1', 'n2'] },
    { key: 'third', when: onNote('leader', {}, 3) },
  ],
  prediction: {
    after: 'again',
    options: ['n1', 'n2', 'both', 'nobody'],
    answer: 'nobody',
    proof: [
      { figure: 'unavailable', min: 30_000 },
      { figure: 'failovers', min: 3 },
    ],
  },
  change: { kind: 'setting', process: 'sentinels', directive: 'sentinel failover-timeout mymain', value: '10000' },
  compareAtMs: 70_000,
  comparisons: [
    { figure: 'failovers', a: { min: 3 }, b: { min: 2, max: 2 } },
    { figure: 'unavailable', a: { min: 30_000 }, b: { max: 15_000 } },
  ],
};
