/**
 * The deployments and clients that the Sentinel scenarios share. A deployment is either the bundled Compose file (a
 * primary, two replicas and three sentinels with quorum 2, on separate machines) or built with the same timeouts.
 */
import type { ClientSpec, ProbeSpec, WorkloadSpec } from '../../../sim/model/scenario.ts';
import type { Locator } from '../../../sim/model/topology/serviceLocator.ts';
import { SENTINEL_PORT } from '../../../sim/model/topology/addresses.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { type SentinelClientsOptions, client, sentinelClients } from '../../authoring/plan.ts';
import { PRIMARY_NAME, type SentinelPlan, sentinelTopology } from '../../authoring/topologies.ts';

/**
 * The Compose file with `redis-main`, `redis-replica-1` and `-2`, and `redis-sentinel-1` to `-3`, none of which
 * restarts automatically.
 */
export const COMPOSE = { file: 'sentinel.compose.yaml' } as const;

/** The Sentinel timeouts of the Compose file, which built topologies use too. */
const COMPOSE_TIMEOUTS = { downAfterMs: 3000, failoverTimeoutMs: 18_000 } as const;

/** Enables the AOF, as the Compose file's images do by default, so that a primary restarts with its data. */
export const PERSISTED: readonly (readonly string[])[] = [['appendonly', 'yes']];

/** Starts full syncs without the default 5 s wait for more replicas, which is irrelevant to these scenarios. */
const NO_SYNC_DELAY: readonly (readonly string[])[] = [['repl-diskless-sync-delay', '0']];

export type SentinelDeploymentOptions = Pick<SentinelPlan, 'replicas' | 'sentinels' | 'quorum' | 'placement'> &
  Partial<SentinelPlan>;

/** Builds a Sentinel topology with the Compose file's timeouts and no delay before full syncs. */
export const sentinelDeployment = (plan: SentinelDeploymentOptions): Topology =>
  sentinelTopology({ ...COMPOSE_TIMEOUTS, ...plan, directives: [...NO_SYNC_DELAY, ...(plan.directives ?? [])] });

/** Returns the `host:port` of every sentinel in a topology. */
export const sentinelsOf = (topology: Topology): readonly string[] =>
  topology.processes
    .filter((process) => process.kind === 'sentinel')
    .map((process) => `${process.machine}:${process.port}`);

const COMPOSE_SENTINELS: readonly string[] = [1, 2, 3].map((ordinal) => `redis-sentinel-${ordinal}:${SENTINEL_PORT}`);

/** Returns three clients and an availability probe that find the primary through the Compose file's sentinels. */
export const composeClients = (options: SentinelClientsOptions = {}): WorkloadSpec =>
  sentinelClients(PRIMARY_NAME, COMPOSE_SENTINELS, options);

/** Returns three clients and an availability probe that find the primary through the topology's sentinels. */
export const clientsOf = (topology: Topology, options: SentinelClientsOptions = {}): WorkloadSpec =>
  sentinelClients(PRIMARY_NAME, sentinelsOf(topology), options);

/** Five clients that add to sets of their own, `C1` to `C5`, and a probe in each of their two zones. */
export const fiveClients = (topology: Topology): WorkloadSpec => {
  const locator: Locator = { sentinel: { name: PRIMARY_NAME, sentinels: sentinelsOf(topology), listens: false } };
  const zoneOf = (ordinal: number): string => (ordinal <= 2 ? 'minority' : 'majority');
  const clients = [1, 2, 3, 4, 5].map((ordinal): ClientSpec =>
    client(`C${ordinal}`, 'setAdd', { ...locator, zone: zoneOf(ordinal) }),
  );
  const probes = ['minority', 'majority'].map((zone, index): ProbeSpec => ({
    name: `P${index + 1}`,
    zone,
    ...locator,
  }));
  return { clients, probes };
};

/**
 * Returns a client and probe that look up the primary only once (`C1`, `P1`), and a pair that look it up for each
 * connection (`C2`, `P2`).
 */
export const stubbornAndAsking = (): WorkloadSpec => {
  const service = { name: PRIMARY_NAME, sentinels: COMPOSE_SENTINELS };
  const stubborn: Locator = { sentinelOnce: service };
  const asking: Locator = { sentinel: { ...service, listens: false } };
  return {
    clients: [
      client('C1', 'setAdd', { ...stubborn, zone: 'stubborn' }),
      client('C2', 'setAdd', { ...asking, zone: 'asking' }),
    ],
    probes: [
      { name: 'P1', zone: 'stubborn', ...stubborn },
      { name: 'P2', zone: 'asking', ...asking },
    ],
  };
};
