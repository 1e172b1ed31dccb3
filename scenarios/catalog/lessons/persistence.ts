/** A lesson that compares RDB snapshots with the AOF: data loss, file size and load time. */
import { at, command, kill, start } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import { LESSON_SEED, type Lesson, onArrival, onNote, onStep, scriptedApp, withDisks } from './lesson.ts';

/** The number of INCR commands, enough for the AOF to take several milliseconds to load. */
const VISITS = 5000;

const topology = withDisks(topologyOf('one server', [{ name: 'n1', directives: [['appendonly', 'yes']] }]));

export const rdbAndAof: Lesson = {
  name: 'rdb-and-aof',
  seed: LESSON_SEED,
  diagram: { shows: ['files'] },
  scenario: {
    name: 'lessons/rdb-and-aof',
    teaches: 'A snapshot is small and loads quickly, but lacks later writes. The AOF has them, and grows with each.',
    topology,
    workload: scriptedApp(topology, [
      [2000, 'n1', 'SET x 1'],
      // Use a transaction to keep the AOF's size realistic: the simulator adds an annotation for each write, but only
      // one for a whole transaction.
      [3000, 'n1', 'MULTI'],
      [3010, 'n1', 'INCR visits', VISITS],
      [3100, 'n1', 'EXEC'],
      [6000, 'n1', 'SET x 2'],
    ]),
    plan: [command(at(5000), 'n1', 'BGSAVE'), kill(at(9000), 'n1'), start(at(10_000), 'n1')],
    durationMs: 12_000,
    settlingMs: 2000,
    expects: { verdicts: { 'ledger-no-bugs': 'holds' } },
  },
  steps: [
    { key: 'write', when: onArrival('n1', 'app', 'OK') },
    { key: 'count', when: { event: { kind: 'complete' }, nth: 2, afterMs: 500 } },
    { key: 'snapshot', when: onNote('saved') },
    { key: 'later', when: onArrival('n1', 'app', 'OK', 3) },
    { key: 'kill', when: onStep(1) },
    { key: 'load', when: { ...onNote('history', { reason: 'load' }), afterMs: 50 } },
  ],
  prediction: {
    after: 'later',
    options: ['snapshot', 'aof', 'both'],
    answer: 'aof',
    proof: [
      { figure: 'lost', max: 0 },
      { figure: 'fileBytes', min: 100_000 },
    ],
  },
  change: { kind: 'setting', process: 'data', directive: 'appendonly', value: 'no' },
  compareAtMs: 11_000,
  comparisons: [
    { figure: 'lost', a: { max: 0 }, b: { min: 1, max: 1 } },
    { figure: 'fileBytes', a: { min: 100_000 }, b: { min: 1, max: 500 } },
    { figure: 'loadMs', a: { min: 2 }, b: { max: 0 } },
  ],
};
