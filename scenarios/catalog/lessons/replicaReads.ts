/** A lesson on replicas without sentinels: reading from them, a chain of them, and promoting one by hand. */
import { at, command, kill, partition } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import { LESSON_SEED, type Lesson, onArrival, onNote, onStep, scriptedApp } from './lesson.ts';

const directives: readonly (readonly string[])[] = [['repl-diskless-sync-delay', '0']];

const topology = topologyOf('a chain of replicas', [
  { name: 'n1', directives },
  { name: 'n2', follows: 'n1', directives },
  { name: 'n3', follows: 'n2', directives },
]);

export const replicaReads: Lesson = {
  name: 'replica-reads',
  seed: LESSON_SEED,
  diagram: { shows: [] },
  scenario: {
    name: 'lessons/replica-reads',
    teaches: 'A replica serves reads, even stale ones, and becomes a primary only when it is told to.',
    topology,
    workload: scriptedApp(topology, [
      [4000, 'n1', 'SET x 1'],
      [5000, 'n3', 'GET x'],
      [6000, 'n3', 'SET x 9'],
      [8000, 'n1', 'SET x 2'],
      [9000, 'n2', 'GET x'],
      [22_000, 'n2', 'SET x 3'],
    ]),
    plan: [
      partition(at(7000), [['n1'], ['n2']], 3000),
      { when: at(7001), do: 'reset', with: { from: 'n1', to: 'n2' } },
      kill(at(13_000), 'n1'),
      command(at(19_000), 'n2', 'REPLICAOF', 'NO', 'ONE'),
    ],
    durationMs: 24_000,
    settlingMs: 3000,
    expects: { verdicts: { 'ledger-no-bugs': 'holds' } },
  },
  steps: [
    { key: 'chain', when: onArrival('n2', 'n3', 'SET x 1') },
    { key: 'read', when: onArrival('n3', 'app', '1') },
    { key: 'readonly', when: onArrival('n3', 'app', 'READONLY') },
    { key: 'behind', when: onArrival('n1', 'app', 'OK', 2) },
    { key: 'stale', when: onArrival('n2', 'app', '1') },
    { key: 'kill', when: { ...onStep(2), afterMs: 5000 } },
    { key: 'promoted', when: onNote('role', { role: 'primary' }, 1, 'n2') },
    { key: 'follows', when: onArrival('n2', 'n3', 'SET x 3') },
  ],
  prediction: {
    after: 'behind',
    options: ['new', 'old', 'error'],
    answer: 'old',
    proof: [{ figure: 'lastRead', is: '1' }],
  },
  change: { kind: 'setting', process: 'data', directive: 'replica-serve-stale-data', value: 'no' },
  compareAtMs: 9002,
  comparisons: [{ figure: 'lastRead', a: { is: '1' }, b: { is: 'MASTERDOWN' } }],
};
