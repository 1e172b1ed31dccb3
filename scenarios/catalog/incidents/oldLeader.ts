/**
 * https://github.com/redis/redis/issues/7145: two nodes are restarted one after the other, while the third cannot
 * follow the first new primary. The sentinel that led the first failover still waits for that third node when the
 * others fail over a second time, back to the old primary. It takes over their epoch but goes on with its own failover:
 * when its candidate is back, it makes that the primary again. From then on two nodes claim one epoch, and the
 * sentinels tell each to follow the other.
 */
import type { PlanEntry } from '../../../sim/scenario.ts';
import { everythingHolds, sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, partition, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, watched } from '../sentinel/deployment.ts';
import type { Incident } from './incident.ts';

const REPORTS: readonly string[] = ['https://github.com/redis/redis/issues/7145'];
const SENTINELS: readonly string[] = ['s1', 's2', 's3'];

const deployed = (lines: readonly (readonly string[])[]) =>
  watched({
    replicas: 2,
    sentinels: 3,
    quorum: 2,
    placement: 'apart',
    directives: PERSISTED,
    failoverTimeoutMs: 60_000,
    directivesOf: {
      n2: [['replica-priority', '10']],
      ...Object.fromEntries(SENTINELS.map((sentinel) => [sentinel, lines])),
    },
  });

const three = deployed([]);
const ending = deployed([['sentinel', 'end-overtaken-failovers', 'yes']]);

/** n3 cannot reach n2, so the failover to n2 stays open. */
export const restartsInTurn: readonly PlanEntry[] = [
  partition(at(8_000), [['n2'], ['n3']], 34_000),
  kill(at(10_000), 'n1'),
  start(at(16_000), 'n1'),
  kill(at(40_000), 'n2'),
  start(at(50_000), 'n2'),
];

const OPERATORS: readonly string[] = [
  'What protects an operator, each tried in runs:',
  [
    '- Restart one node, then wait until no sentinel shows `failover_in_progress` in `SENTINEL MASTER`, and only then restart the next.',
    '- A short `failover-timeout` ends such a failover before the next node is restarted. With 10 s nothing happened, with 30 s, 60 s and' +
      ' 180 s (the default) nobody took writes for 38 s and more.',
    '- `parallel-syncs` changes nothing.',
    '- Alert on a failover that lasts longer than your replicas need for a synchronisation.',
  ].join('\n'),
];

const MAINTAINERS: readonly string[] = [
  'Why it happens: a hello with a newer configuration epoch makes a sentinel take over that epoch (`sentinelProcessHelloMessage`), but it' +
    ' resets its state only if the address differs from the one it has. While a sentinel leads a failover from A to B, the address it has' +
    ' is still A. If the others have failed over from B back to A meanwhile, nothing is reset. The failover to B stays open until B is' +
    ' back, and then B becomes the primary under the epoch of the failover to A. Hellos with equal epochs change nothing.',
  "The remedy: reset also if the address is the same, a failover is in progress, and the epoch heard is greater than that failover's own." +
    ' The option is `sentinel end-overtaken-failovers yes`, for sentinels of this engine only.',
  'What it changes: in 160 runs of this plan and of changed ones nobody took writes for 38.1 s without it (median; 104.5 s at most), and for' +
    ' 8.8 s with it (14.8 s at most). In 400 runs of `sentinel/chaos` with a `failover-timeout` of 60 s it changed nothing.',
  'To see it on real servers: `npx faultline run incidents/redis-7145 --world real`, with `--server` and `--sentinel-server` for another version.' +
    ' By hand:',
  [
    '1. Start A, its replicas B (`replica-priority 10`) and C, and three sentinels with quorum 2, `down-after-milliseconds 3000` and' +
      ' `failover-timeout 60000`.',
    '2. Keep C from reaching B: cut the link, or take PSYNC and SYNC from the user that replicas have on B.',
    '3. Kill A. When B is the primary, start A again, and wait until it follows B.',
    '4. Kill B. When A is the primary, start B again.',
    '5. After ten seconds A and B follow each other.',
  ].join('\n'),
];

export const oldLeader: Incident = {
  reports: REPORTS,
  says: 'The new primary fails while the failover to it is not finished yet. All nodes come back, and there is no primary.',
  today: 'shown',
  notes: OPERATORS,
  scenario: {
    name: 'incidents/redis-7145',
    teaches:
      'Restart the next node only when the failover has ended: the sentinel that leads it goes on with it, whatever the others decide.',
    topology: three,
    workload: clientsOf(three),
    plan: restartsInTurn,
    durationMs: 100_000,
    settlingMs: 40_000,
    expects: { verdicts: everythingHolds, unavailableMs: { min: 30_000 }, failovers: { min: 3 } },
  },
};

export const oldLeaderEnds: Incident = {
  reports: REPORTS,
  says: 'The same with a remedy: a sentinel ends its failover when it hears of a newer one, even if that leads back to the old primary.',
  today: 'remedy',
  notes: MAINTAINERS,
  scenario: {
    name: 'incidents/redis-7145-remedy',
    teaches: 'With end-overtaken-failovers the old leader gives way, and the second restart costs what the first did.',
    topology: ending,
    workload: clientsOf(ending),
    plan: restartsInTurn,
    durationMs: 100_000,
    settlingMs: 40_000,
    expects: {
      verdicts: sentinelsHold,
      unavailableMs: { max: 15_000 },
      failovers: { min: 2, max: 2 },
      lost: { max: 3 },
    },
  },
};
