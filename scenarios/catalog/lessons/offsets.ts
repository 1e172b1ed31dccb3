/** A lesson on the replication ID, offsets and backlog, with one partial resync and one full sync. */
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import { at, partition } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';
import { LESSON_SEED, type Lesson, onArrival, onFlight, onNote, scriptedApp } from './lesson.ts';

/** The ping period is long because the primary's pings would advance the offset between the writes. */
const directives = [
  ['repl-diskless-sync-delay', '0'],
  ['repl-ping-replica-period', '50'],
  ['repl-backlog-size', '16kb'],
];

const topology = topologyOf('a primary and a replica', [
  { name: 'n1', directives },
  { name: 'n2', follows: 'n1', directives },
]);

/**
 * Partitions the replica and resets its connection. A partition alone would only delay the stream, as TCP retransmits.
 */
const breakLink = (ms: number): readonly PlanEntry[] => [
  partition(at(ms), [['n1', 'app'], ['n2']], 2500),
  { when: at(ms + 1), do: 'reset', with: { from: 'n1', to: 'n2' } },
];

export const offsets: Lesson = {
  name: 'offsets',
  seed: LESSON_SEED,
  diagram: { shows: ['offsets'] },
  scenario: {
    name: 'lessons/offsets',
    teaches: 'A replica that reconnects gets only the bytes that it lacks, if the backlog still has them.',
    topology,
    workload: scriptedApp(topology, [
      [3050, 'n1', 'SET x 1'],
      [5000, 'n1', 'SET x 2'],
      [11_000, 'n1', `SET photo ${'#'.repeat(60_000)}`],
    ]),
    plan: [...breakLink(4000), ...breakLink(10_000)],
    durationMs: 17_000,
    settlingMs: 3000,
    expects: { verdicts: { 'ledger-no-bugs': 'holds', convergence: 'holds' } },
  },
  steps: [
    { key: 'write', when: onArrival('n1', 'n2', 'SET x 1') },
    { key: 'behind', when: onArrival('n1', 'app', 'OK', 2) },
    { key: 'asks', when: onFlight('n2', 'n1', 'PSYNC', 2) },
    { key: 'partial', when: onArrival('n1', 'n2', 'SET x 2') },
    { key: 'overflow', when: onArrival('n1', 'app', 'OK', 3) },
    { key: 'refused', when: onFlight('n1', 'n2', 'FULLRESYNC', 2) },
    { key: 'full', when: onNote('history', { reason: 'full-sync' }, 2, 'n2') },
  ],
  prediction: {
    after: 'overflow',
    options: ['missing', 'backlog', 'snapshot'],
    answer: 'snapshot',
    proof: [{ figure: 'fullSyncs', min: 2, max: 2 }],
  },
  change: { kind: 'setting', process: 'data', directive: 'repl-backlog-size', value: '1mb' },
  compareAtMs: 12_000,
  comparisons: [
    { figure: 'partialSyncs', a: { min: 1, max: 1 }, b: { min: 2, max: 2 } },
    { figure: 'fullSyncs', a: { min: 2, max: 2 }, b: { min: 1, max: 1 } },
  ],
};
