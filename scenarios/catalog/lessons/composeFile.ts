/** A lesson that runs the bundled Compose file, and reads `INFO sentinel` before, during and after a failover. */
import { at, kill, start } from '../../authoring/plan.ts';
import { SENTINEL_EVENT } from '../../../sim/base/protocolNames.ts';
import { COMPOSE, composeClients } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onNote } from './lesson.ts';

const { clients, probes } = composeClients();

export const composeFile: Lesson = {
  name: 'compose-file',
  seed: LESSON_SEED,
  diagram: { shows: [] },
  scenario: {
    name: 'lessons/compose-file',
    teaches: 'Three services of a Compose file become six containers. INFO sentinel counts dead nodes too.',
    topology: COMPOSE,
    workload: { clients: clients.slice(0, 1).map((one) => ({ ...one, name: 'app' })), probes },
    plan: [kill(at(20_000), 'redis-main'), start(at(32_000), 'redis-main')],
    durationMs: 36_000,
    settlingMs: 15_000,
    expects: { verdicts: { 'ledger-no-bugs': 'holds' }, failovers: { min: 1, max: 1 } },
  },
  steps: [
    { key: 'replicas', when: { ...onNote('history', { reason: 'full-sync' }, 2), afterMs: 1500 } },
    { key: 'sentinels', when: { ...onNote('history', { reason: 'full-sync' }, 2), afterMs: 6000 } },
    { key: 'before', when: { ...onNote('history', { reason: 'full-sync' }, 2), afterMs: 10_000 } },
    { key: 'down', when: onNote('odown') },
    { key: 'after', when: { ...onNote('sentinel', { event: SENTINEL_EVENT.switchPrimary }, 3), afterMs: 4000 } },
  ],
  prediction: {
    after: 'down',
    options: ['odown', 'one', 'two'],
    answer: 'two',
    proof: [{ figure: 'failovers', min: 1, max: 1 }],
  },
  change: {
    kind: 'setting',
    process: 'sentinels',
    directive: 'sentinel down-after-milliseconds mymain',
    value: '60000',
  },
  compareAtMs: 30_000,
  comparisons: [{ figure: 'failovers', a: { min: 1, max: 1 }, b: { max: 0 } }],
};
