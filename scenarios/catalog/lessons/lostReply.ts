/** A lesson on a command whose reply is lost: the retry counts twice, unless the command is safe to repeat. */
import { at } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import { LESSON_SEED, type Lesson, onArrival, onFlight, onStep, scriptedApp } from './lesson.ts';

const topology = topologyOf('one server', [{ name: 'n1' }]);
const RETRY_MS = 4000;

/** The app sends `deposit`, loses the reply, and retries on a new connection. It then sends `read`. */
const deposits = (name: string, deposit: string, read: string): Lesson['scenario'] => ({
  name,
  teaches: 'A client that gets no reply cannot know whether its command ran, so a retry may run it twice.',
  topology,
  workload: scriptedApp(
    topology,
    [
      [1000, 'n1', 'SET currency EUR'],
      [2500, 'n1', deposit],
      [RETRY_MS, 'n1', deposit],
      [5000, 'n1', read],
    ],
    [RETRY_MS],
  ),
  plan: [{ when: at(2000), do: 'atCommand', with: { command: deposit.split(' ')[0] ?? '', fault: 'replyLost' } }],
  durationMs: 8000,
  settlingMs: 1000,
  expects: { verdicts: { 'ledger-no-bugs': 'holds' } },
});

export const lostReply: Lesson = {
  name: 'lost-reply',
  seed: LESSON_SEED,
  diagram: { shows: [] },
  scenario: deposits('lessons/lost-reply', 'INCRBY balance 10', 'GET balance'),
  steps: [
    { key: 'request', when: onFlight('app', 'n1', 'INCRBY') },
    { key: 'lost', when: { ...onStep(0), afterMs: 500 } },
    { key: 'retry', when: onFlight('app', 'n1', 'INCRBY', 2) },
    { key: 'twice', when: onArrival('n1', 'app', '20', 2) },
  ],
  prediction: {
    after: 'retry',
    options: ['ten', 'twenty', 'error'],
    answer: 'twenty',
    proof: [{ figure: 'lastRead', is: '20' }],
  },
  change: {
    kind: 'variant',
    scenario: deposits('lessons/lost-reply-with-id', 'HSET deposits d1 10', 'HGET deposits d1'),
  },
  compareAtMs: 4002,
  comparisons: [{ figure: 'lastRead', a: { is: '20' }, b: { is: '10' } }],
};
