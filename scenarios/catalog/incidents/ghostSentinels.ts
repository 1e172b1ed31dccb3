/**
 * Incidents in which a sentinel loses its configuration file, and so its ID, and is counted as an additional sentinel.
 *
 * - https://github.com/redis/redis/issues/6194, https://github.com/redis/redis/issues/8786: a sentinel that
 *   returned at the same address was counted twice. Since 7.0 the old entry is removed.
 * - https://github.com/redis/redis/issues/7753: a sentinel that returns at a new address is still counted again,
 *   until the live sentinels are no longer a majority. SENTINEL RESET removes the stale entries.
 */
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, boot, command, kill, newAddress, power, recreate, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import { PRIMARY_NAME } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

/** Builds a deployment whose sentinel containers have no volume. */
const fileless = (placement: 'apart' | 'beside'): Topology => {
  const kept = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement, directives: PERSISTED });
  return {
    ...kept,
    processes: kept.processes.map((process): ProcessSpec =>
      process.kind === 'sentinel' ? { ...process, persistentData: false } : process,
    ),
  };
};

const times = { durationMs: 100_000, settlingMs: 30_000 } as const;

const sidecars = fileless('beside');

export const sameAddressForgotten: Incident = {
  reports: ['https://github.com/redis/redis/issues/6194', 'https://github.com/redis/redis/issues/8786'],
  says: 'A sentinel that restarts at its old address with a new ID is counted twice.',
  today: 'mended',
  scenario: {
    ...times,
    name: 'incidents/redis-6194',
    teaches:
      'A sentinel with a new ID at an old address replaces the old entry: three sentinels are known, and two of them can fail over.',
    topology: sidecars,
    workload: clientsOf(sidecars),
    plan: [recreate(at(15_000), 'n1-sentinel', 2000), power(at(40_000), 'n1'), boot(at(80_000), 'n1')],
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { max: 3 },
      downtimeMs: { min: 3000, max: 12_000 },
    },
  },
};

const apart = fileless('apart');
/** Steps that recreate the container of s1 while its pod restarts at a new address. */
const elsewhere: readonly PlanEntry[] = [
  recreate(at(14_000), 's1', 4000),
  newAddress(at(15_000), 's1', '10.0.0.61', 2000),
];
const twoDie: readonly PlanEntry[] = [kill(at(40_000), 's1'), kill(at(40_000), 'n1'), start(at(80_000), 'n1')];

export const ghostSentinels: Incident = {
  reports: ['https://github.com/redis/redis/issues/7753'],
  says: 'Sentinels are counted again each time their containers are replaced, until the live ones can no longer form a majority.',
  today: 'shown',
  scenario: {
    ...times,
    name: 'incidents/redis-7753',
    teaches:
      'A sentinel that restarted once with a new ID and address counts twice: when it dies, the remaining two are not a majority of four.',
    topology: apart,
    workload: clientsOf(apart),
    plan: [...elsewhere, ...twoDie],
    // No failover is possible, so the outage ends only when the primary restarts.
    expects: {
      verdicts: { 'service-restored': 'holds' },
      failovers: { max: 0 },
      lost: { max: 0 },
      downtimeMs: { min: 39_000, max: 48_000 },
    },
  },
};

export const ghostsForgotten: Incident = {
  reports: ['https://github.com/redis/redis/issues/7753'],
  says: 'Running SENTINEL RESET on each sentinel removes the entries of sentinels that no longer exist.',
  today: 'shown',
  scenario: {
    ...times,
    name: 'incidents/redis-7753-reset',
    teaches: 'After SENTINEL RESET only live sentinels are known: two out of three elect a leader.',
    topology: apart,
    workload: clientsOf(apart),
    plan: [
      ...elsewhere,
      ...['s2', 's3'].map((name) => command(at(25_000), name, 'SENTINEL', 'RESET', PRIMARY_NAME)),
      ...twoDie,
    ],
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { max: 0 },
      downtimeMs: { min: 3000, max: 12_000 },
    },
  },
};
