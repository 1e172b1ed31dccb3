/**
 * https://github.com/redis/redis/issues/7145: two nodes are restarted in turn, while the third cannot reach the first
 * new primary. The leader of the first failover is still waiting for that third node when the other sentinels fail over
 * again, back to the old primary. It adopts their epoch but continues its own failover, and makes its candidate the
 * primary again when that node returns. Two nodes are then primary in the same epoch, and the sentinels make each a
 * replica of the other.
 */
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { everythingHolds, sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, partition, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import type { Incident } from './incident.ts';

const REPORTS: readonly string[] = ['https://github.com/redis/redis/issues/7145'];
const SENTINELS: readonly string[] = ['s1', 's2', 's3'];

const deployed = (lines: readonly (readonly string[])[]) =>
  sentinelDeployment({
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

/** Restarts n1 and then n2. n3 cannot reach n2, so the failover to n2 is still in progress at the second restart. */
export const restartsInTurn: readonly PlanEntry[] = [
  partition(at(8_000), [['n2'], ['n3']], 34_000),
  kill(at(10_000), 'n1'),
  start(at(16_000), 'n1'),
  kill(at(40_000), 'n2'),
  start(at(50_000), 'n2'),
];

const OPERATORS: readonly string[] = [
  'Mitigations for operators, each tested in runs:',
  [
    '- Restart one node, then wait until no sentinel shows `failover_in_progress` in `SENTINEL MASTER`, and only then restart the next.',
    '- A short `failover-timeout` ends the stalled failover before the next node is restarted. With 10 s the problem did not occur; with 30 s, 60 s and 180 s (the default), writes were down for 38 s or more.',
    '- `parallel-syncs` has no effect.',
    '- Alert on any failover that takes longer than your replicas need to sync.',
  ].join('\n'),
];

const MAINTAINERS: readonly string[] = [
  "Root cause: a hello message with a newer config epoch makes a sentinel adopt that epoch (`sentinelProcessHelloMessage`), but the sentinel resets its state only if the primary's address differs from the one it has stored. While a sentinel leads a failover from A to B, its stored address is still A. If the other sentinels have meanwhile failed over from B back to A, nothing is reset. The failover to B stays open until B returns, and B then becomes the primary under the epoch of the failover to A. Hello messages with equal epochs have no effect.",
  "Fix: also reset when the address is the same, a failover is in progress, and the received epoch is greater than that failover's epoch. The option is `sentinel end-overtaken-failovers yes`, and only this engine's sentinels support it.",
  'Effect: in 160 runs of this plan and variations of it, the median downtime was 38.1 s without the fix (maximum 104.5 s) and 8.8 s with it (maximum 14.8 s). In 400 runs of `sentinel/chaos` with a `failover-timeout` of 60 s, it made no difference.',
  `To reproduce it on real Redis, run \`${FAULTLINE} run incidents/redis-7145 --world real\`; add \`--server\` and \`--sentinel-server\` to use another version. To reproduce it manually:`,
  [
    '1. Start A, its replicas B (`replica-priority 10`) and C, and three sentinels with quorum 2, `down-after-milliseconds 3000` and' +
      ' `failover-timeout 60000`.',
    '2. Prevent C from syncing with B: cut the link, or revoke PSYNC and SYNC from the replication user on B.',
    '3. Kill A. When B is the primary, restart A and wait until it replicates from B.',
    '4. Kill B. When A is the primary, restart B.',
    '5. After ten seconds, A and B are replicas of each other.',
  ].join('\n'),
];

export const oldLeader: Incident = {
  reports: REPORTS,
  says: 'The new primary fails before the failover to it has finished. All nodes come back, but there is no primary.',
  today: 'shown',
  notes: OPERATORS,
  scenario: {
    name: 'incidents/redis-7145',
    teaches:
      'Restart the next node only after the failover has finished: its leader keeps going, regardless of what the other sentinels decide.',
    topology: three,
    workload: clientsOf(three),
    plan: restartsInTurn,
    durationMs: 100_000,
    settlingMs: 40_000,
    expects: { verdicts: everythingHolds, downtimeMs: { min: 30_000 }, failovers: { min: 3 } },
  },
};

export const oldLeaderEnds: Incident = {
  reports: REPORTS,
  says: 'The same incident with a fix: a sentinel aborts its failover when it learns of a newer one, even one that leads back to the old primary.',
  today: 'remedy',
  notes: MAINTAINERS,
  scenario: {
    name: 'incidents/redis-7145-remedy',
    teaches:
      'With end-overtaken-failovers the old leader steps down, and the second restart costs no more than the first.',
    topology: ending,
    workload: clientsOf(ending),
    plan: restartsInTurn,
    durationMs: 100_000,
    settlingMs: 40_000,
    expects: { verdicts: sentinelsHold, downtimeMs: { max: 15_000 }, failovers: { min: 2, max: 2 }, lost: { max: 3 } },
  },
};
