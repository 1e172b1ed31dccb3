/**
 * A managed service as its clients see it: one endpoint that resolves to the primary. Providers do not publish how they
 * detect a failure, so the time until the endpoint moves is an input.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type ObjectField, type ValidationContext, object, or } from '../../base/schema/field.ts';
import { name, whole } from '../../base/schema/parameters.ts';
import { type Topology, directiveOf } from './topology.ts';

/** A managed service with one endpoint. It manages a primary and its replicas. */
export interface ManagedServiceSpec {
  /** The DNS name that clients connect to. */
  readonly endpoint: string;
  /** The assumed time from the loss of the primary until the endpoint resolves to a new primary. */
  readonly delayMs: number;
}

export const MANAGED_DEFAULT: ManagedServiceSpec = { endpoint: 'primary-endpoint', delayMs: 5000 };

/** The name of the service's process and machine. */
export const MANAGED_NAME = 'managed-service';

const FAILOVER_DELAY_MS_MAX = 600_000;

/** The field `managed` of a topology. */
export const MANAGED: ObjectField = object<ManagedServiceSpec>(
  'Managed',
  'a managed Redis service with one endpoint; when the primary is lost, the service promotes a replica and points the endpoint to it',
  {
    endpoint: or(
      MANAGED_DEFAULT.endpoint,
      name("the DNS name of the managed service's endpoint, which clients connect to"),
    ),
    delayMs: or(
      MANAGED_DEFAULT.delayMs,
      whole('ms', 'the assumed time from the loss of the primary until the endpoint resolves to a new primary', {
        max: FAILOVER_DELAY_MS_MAX,
      }),
    ),
  },
);

/** Checks that the topology suits its managed service, if it has one. */
export const checkManaged = (topology: Topology, { reject }: ValidationContext): Topology => {
  const { managed, machines, processes, cluster, operator, proxies } = topology;
  if (managed === undefined) return topology;
  const primaries = processes.filter((process) => directiveOf(process, 'replicaof') === null);
  const names = [
    ...machines.map((machine) => machine.name),
    ...processes.flatMap((process) => [process.name, ...process.aliases]),
  ];
  if (primaries.length !== 1 || new Set(processes.map(({ port }) => port)).size > 1)
    reject('managed', said`needs exactly one primary and its replicas, all on the same port, and no sentinels`);
  else if ((cluster ?? operator ?? proxies) !== undefined)
    reject('managed', said`cannot be combined with a cluster, an operator or proxies`);
  for (const taken of [managed.endpoint, MANAGED_NAME].filter((one) => names.includes(one)))
    reject('managed', said`'${taken}' is specified twice`);
  return topology;
};

/** The `host:port` that clients connect to; null if the deployment is not managed. */
export const managedEndpoint = ({ managed, processes: [first] }: Topology): string | null =>
  managed === undefined || first === undefined ? null : `${managed.endpoint}:${first.port}`;

/** Returns the topology with a different failover delay. Throws `ConfigError` if it is not a managed service. */
export const withFailoverDelay = (topology: Topology, delayMs: number): Topology => {
  const { managed } = topology;
  if (managed === undefined)
    throw new ConfigError(
      said`${topology.name}: only a managed service has a failover delay; see docs/guides/managed.md`,
    );
  return { ...topology, managed: { ...managed, delayMs } };
};
