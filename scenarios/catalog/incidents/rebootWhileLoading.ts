/**
 * https://github.com/redis/redis/issues/4561: a restarted primary loads its data for minutes. It replies LOADING to
 * PING, which Sentinel accepts, so it is not replaced and no client is served. Redis 7.0 adds
 * `master-reboot-down-after-period` (https://github.com/redis/redis/pull/9438), but its default of 0 keeps the old
 * behaviour.
 *
 * The scenarios mimic a long load by slowing down the whole primary for a while.
 */
import { SENTINEL_DIRECTIVE } from '../../../sim/base/protocolNames.ts';
import type { Scenario } from '../../../sim/model/scenario.ts';
import { noVotesRequested, sentinelsHold } from '../../authoring/expectations.ts';
import { at, client, kill, slow, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment, sentinelsOf } from '../sentinel/deployment.ts';
import { PRIMARY_NAME, type SentinelPlan } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

const PERIOD_MS = 200;

const loading = (
  name: string,
  teaches: string,
  sentinelLines: readonly (readonly string[])[],
  expects: Scenario['expects'],
): Scenario => {
  const directivesOf: NonNullable<SentinelPlan['directivesOf']> = Object.fromEntries(
    ['s1', 's2', 's3'].map((sentinel) => [sentinel, sentinelLines]),
  );
  const topology = sentinelDeployment({
    replicas: 1,
    sentinels: 3,
    quorum: 2,
    placement: 'apart',
    directives: PERSISTED,
    directivesOf,
    downAfterMs: 8000,
  });
  const locator = { sentinel: { name: PRIMARY_NAME, sentinels: sentinelsOf(topology), listens: true } };
  return {
    name,
    teaches,
    topology,
    workload: {
      clients: ['C1', 'C2'].map((one) => client(one, 'setAdd', { ...locator, operationsPerSecond: 1000 })),
      probes: clientsOf(topology).probes,
    },
    plan: [kill(at(14_000), 'n1'), start(at(14_050), 'n1'), slow(at(14_050), 'n1', 230, 14_000)],
    durationMs: 30_000,
    settlingMs: 30_000,
    expects,
  };
};

export const rebootWhileLoading: Incident = {
  reports: ['https://github.com/redis/redis/issues/4561'],
  says: 'A restarted primary takes minutes to load its data and replies LOADING, which counts as a valid reply: there is no failover and no service.',
  today: 'shown',
  scenario: loading(
    'incidents/redis-4561',
    'Sentinel treats a primary that replies LOADING as healthy: while it loads, no client is served and no failover starts.',
    [],
    {
      verdicts: { ...noVotesRequested, 'loads-own-prefix': 'holds' },
      failovers: { max: 0 },
      lost: { max: 0 },
      downtimeMs: { min: 11_000 },
    },
  ),
};

export const rebootIsDown: Incident = {
  reports: ['https://github.com/redis/redis/pull/9438'],
  says: 'Sentinel gains a timeout after which a restarted primary that still replies LOADING is marked down.',
  today: 'mended',
  scenario: loading(
    'incidents/redis-9438',
    'With master-reboot-down-after-period, a restarted primary that is still loading is replaced like a dead one.',
    [['sentinel', SENTINEL_DIRECTIVE.rebootPeriod, PRIMARY_NAME, String(PERIOD_MS)]],
    { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, downtimeMs: { min: 2000, max: 14_000 } },
  ),
};
