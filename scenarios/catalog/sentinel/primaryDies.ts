/**
 * Scenarios in which the primary fails and the sentinels promote a replica automatically. The primary is killed, loses
 * power during packet loss, is partitioned, or blocks in a command for longer than `down-after-milliseconds`. Each time
 * it returns as a primary, and the sentinels demote it.
 *
 * The outage consists of 3 s until SDOWN, 0.1 to 1 s until a sentinel starts the failover, the election, the promotion,
 * and the time until clients query the sentinels again.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, boot, command, kill, lossy, partition, power, start } from '../../authoring/plan.ts';
import { COMPOSE, clientsOf, composeClients, sentinelDeployment } from './deployment.ts';

/**
 * The expected outage of a failover. Detection takes at least 3 s, and the longest of 200 runs took 6.3 s. The upper
 * margin allows a client two more attempts of a second each.
 */
const OUTAGE_MS = { min: 3000, max: 9000 } as const;

const common = { topology: COMPOSE, workload: composeClients(), durationMs: 60_000, settlingMs: 45_000 } as const;

export const primaryKilled: Scenario = {
  ...common,
  name: 'sentinel/primary-killed',
  teaches:
    'A killed primary is replaced within seconds by majority vote; when it restarts, it is demoted to a replica.',
  plan: [kill(at(20_000), 'the primary'), start(at(40_000), 'redis-main')],
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // After the kill, the primary's kernel still sends the acknowledged writes to the replicas.
    lost: { max: 0 },
    // Measured: 4.2 to 4.6 s.
    downtimeMs: OUTAGE_MS,
  },
};

/** The packet loss between the primary and its replicas, which makes the replication lag large enough to measure. */
const LOSS_PERCENT = 30;

export const primaryPowerLoss: Scenario = {
  ...common,
  name: 'sentinel/primary-power-loss',
  teaches:
    'Sentinel makes failover automatic, not lossless: writes that the primary had not replicated before it died are lost.',
  plan: [
    lossy(at(15_000), 'redis-main', 'redis-replica-1', LOSS_PERCENT, 10_000),
    lossy(at(15_000), 'redis-main', 'redis-replica-2', LOSS_PERCENT, 10_000),
    power(at(20_000), 'the primary'),
    boot(at(40_000), 'redis-main'),
  ],
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // Measured: 0 to 63 writes, below 6 in half of the runs. The bound is all writes made during the packet loss.
    lost: { max: 150 },
    // Measured: 4.9 to 6.3 s. A machine without power closes no connections, so clients wait for their 1 s timeout.
    downtimeMs: OUTAGE_MS,
  },
};

const sleepers = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [['enable-debug-command', 'yes']],
});
const SLEEP_SECONDS = 10;

export const primaryPaused: Scenario = {
  ...common,
  name: 'sentinel/primary-paused',
  teaches:
    'A command that runs longer than down-after triggers a failover: the old primary resumes as a primary and is then demoted.',
  topology: sleepers,
  workload: clientsOf(sleepers),
  // Start at 20.4 s: on a whole second, the outage would end right at a probe's timeout, making its measured length
  // unstable.
  plan: [command(at(20_400), 'the primary', 'DEBUG', 'SLEEP', String(SLEEP_SECONDS))],
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // Writes buffered during the sleep are executed after their clients time out, so they are never acknowledged.
    lost: { max: 0 },
    // Measured: 4.9 s.
    downtimeMs: OUTAGE_MS,
  },
};

/** C1 is partitioned together with the old primary, and does not subscribe to the sentinels' announcements. */
export const primaryIsolated: Scenario = {
  ...common,
  name: 'sentinel/primary-isolated',
  teaches:
    'During a partition, the old primary keeps accepting writes alongside the new one; all of them are discarded.',
  plan: [
    partition(
      at(20_000),
      [
        ['redis-main', 'C1'],
        ['redis-replica-1', 'redis-replica-2', 'the sentinels', 'C2', 'C3', 'P1'],
      ],
      25_000,
    ),
  ],
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    // Measured: 370 to 374 writes, ten a second for the 25 s partition and the 12 s until the old primary is demoted.
    lost: { min: 300, max: 450 },
    downtimeMs: OUTAGE_MS,
  },
};
