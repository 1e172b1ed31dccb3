/**
 * The deployments of the persistence scenarios: a single node, or a primary with two replicas. Each node has its own
 * machine and a persistent data directory, and by default restarts whenever it exits.
 */
import type { RestartPolicy, Topology } from '../../../sim/model/topology/topology.ts';
import { REDIS_PORT } from '../../../sim/model/topology/addresses.ts';

const ADDRESS_PREFIX = '10.0.0.1';

type Directives = readonly (readonly string[])[];

/** Directives that disable both snapshots and the AOF. */
export const UNPERSISTED: readonly (readonly string[])[] = [
  ['save', ''],
  ['appendonly', 'no'],
];

/** Returns directives that disable snapshots and enable the AOF with the given `appendfsync` policy. */
export const appendOnly = (policy: 'always' | 'everysec' | 'no'): Directives => [
  ['save', ''],
  ['appendonly', 'yes'],
  ['appendfsync', policy],
];

/** Builds a topology with the single node `redis-main`. */
export const loneNode = (directives: Directives): Topology => nodes(['redis-main'], directives, 'always');

/** Builds a topology with the primary `redis-main` and the replicas `redis-replica-1` and `redis-replica-2`. */
export const primaryWithReplicas = (directives: Directives, restart: RestartPolicy = 'always'): Topology =>
  nodes(['redis-main', 'redis-replica-1', 'redis-replica-2'], directives, restart);

const nodes = (names: readonly string[], directives: Directives, restart: RestartPolicy): Topology => ({
  name: names.length === 1 ? 'a lone node' : 'a primary and its replicas',
  machines: names.map((name, index) => ({ name, zone: 'zone-a', address: `${ADDRESS_PREFIX}${index}` })),
  processes: names.map((name, index) => ({
    name,
    kind: 'redis',
    machine: name,
    port: REDIS_PORT,
    aliases: [],
    restart,
    persistentData: true,
    directives: index === 0 ? directives : [...directives, ['replicaof', 'redis-main', String(REDIS_PORT)]],
    origin: `the scenario's ${name}`,
  })),
  warnings: [],
});
