/** A lesson on sentinels as sidecars: losing a pod takes down both its Redis and its sentinel. */
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { at, boot, power } from '../../authoring/plan.ts';
import { PERSISTED, sentinelDeployment } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onNote, onStep, scriptedApp } from './lesson.ts';
import { SENTINEL_EVENT } from '../../../sim/base/protocolNames.ts';

const beside = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'beside',
  directives: PERSISTED,
  restart: 'always',
});
const pod = { set: 'redis', graceMs: 30_000, keepsAddress: true };
const topology: Topology = { ...beside, machines: beside.machines.map((machine) => ({ ...machine, pod })) };

export const pods: Lesson = {
  name: 'pods',
  seed: LESSON_SEED,
  diagram: { shows: [] },
  scenario: {
    name: 'lessons/pods',
    teaches: 'A pod takes its sentinel down with its Redis, so three pods survive the loss of one, and not of two.',
    topology,
    workload: scriptedApp(topology, [
      [5000, 'n1', 'SET x 5'],
      [19_000, 'n2', 'SET x 6'],
    ]),
    plan: [power(at(12_000), 'n1'), boot(at(22_000), 'n1')],
    durationMs: 36_000,
    settlingMs: 5000,
    expects: { verdicts: { 'ledger-no-bugs': 'holds' }, failovers: { min: 1, max: 1 } },
  },
  steps: [
    { key: 'power', when: { ...onStep(0), afterMs: 300 } },
    { key: 'leader', when: onNote('leader') },
    { key: 'promoted', when: onNote('sentinel', { event: SENTINEL_EVENT.switchPrimary }, 2) },
    { key: 'rejoins', when: onNote('history', { reason: 'full-sync' }, 1, 'n1') },
  ],
  prediction: {
    after: 'power',
    options: ['kubernetes', 'sentinels', 'nothing'],
    answer: 'sentinels',
    proof: [{ figure: 'failovers', min: 1, max: 1 }],
  },
  change: {
    kind: 'setting',
    process: 'sentinels',
    directive: 'sentinel down-after-milliseconds mymain',
    value: '60000',
  },
  compareAtMs: 19_100,
  comparisons: [{ figure: 'failovers', a: { min: 1, max: 1 }, b: { max: 0 } }],
};
