/** How sentinels find each other, and how a client finds the primary. */
import { at, kill, start } from '../../authoring/plan.ts';
import { PERSISTED, sentinelDeployment } from '../sentinel/deployment.ts';
import { LESSON_SEED, type Lesson, onArrival, onFlight, onNote, scriptedApp } from './lesson.ts';
import { SENTINEL_COMMAND, SENTINEL_EVENT } from '../../../sim/base/protocolNames.ts';

const topology = sentinelDeployment({
  replicas: 1,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
});

export const discovery: Lesson = {
  name: 'discovery',
  seed: LESSON_SEED,
  diagram: { shows: ['peers'] },
  scenario: {
    name: 'lessons/discovery',
    teaches: 'Sentinels find each other through Pub/Sub on the data nodes, and clients ask them for the primary.',
    topology,
    workload: scriptedApp(topology, [
      [11_000, 's2', `SENTINEL ${SENTINEL_COMMAND.primaryAddress} mymain`],
      [11_500, 'n1', 'SET x 5'],
      [12_000, 's2', `SUBSCRIBE ${SENTINEL_EVENT.switchPrimary}`],
      [20_000, 'n2', 'SET x 6'],
    ]),
    plan: [kill(at(13_000), 'n1'), start(at(21_000), 'n1')],
    durationMs: 22_000,
    settlingMs: 15_000,
    expects: { verdicts: { 'ledger-no-bugs': 'holds' }, failovers: { min: 1, max: 1 } },
  },
  steps: [
    { key: 'alone', when: { ...onNote('sentinel', { event: '+monitor' }, 3), afterMs: 1500 } },
    { key: 'hello', when: onFlight('any', 'n1', 'hello from=') },
    { key: 'relayed', when: onArrival('n1', 's3', 'hello from=') },
    { key: 'asks', when: onFlight('app', 's2', SENTINEL_COMMAND.primaryAddress) },
    { key: 'address', when: onArrival('s2', 'app', '10.0.0.1') },
    { key: 'notified', when: onArrival('s2', 'app', '10.0.0.2') },
    { key: 'write', when: onArrival('n2', 'app', 'OK') },
  ],
  prediction: {
    after: 'alone',
    options: ['broadcast', 'operator', 'channel'],
    answer: 'channel',
    proof: [{ figure: 'knownSentinels', min: 2, max: 2 }],
  },
  change: { kind: 'setting', process: 'data', directive: 'rename-command', value: 'PUBLISH hidden' },
  compareAtMs: 12_500,
  comparisons: [
    { figure: 'knownSentinels', a: { min: 2, max: 2 }, b: { max: 0 } },
    { figure: 'failovers', a: { min: 1, max: 1 }, b: { max: 0 } },
  ],
};
