/**
 * Describes a Kubernetes operator that manages a deployment, and the probes, hooks and restart behaviour of the pods
 * that it creates. The reconcile loops are in `sim/world/operators`.
 *
 * Invariant: explicit machine and process settings are kept (except `restart`), so applying the defaults twice changes
 * nothing. Source, read for its behaviour and not run: spotahome/redis-operator at 632aa3da (`generator.go`);
 * OT-CONTAINER-KIT/redis-operator at 5dd04e17 (`k8sutils/statefulset.go`, `redisreplication_sentinel.go`).
 */
import { INFO_REPLICATION, SENTINEL_COMMAND } from '../../../engine/index.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { type HealthProbe, type HealthProbes, KUBERNETES_DELAYS, type Pod, type PreStop } from './platform.ts';
import { sentinelServices } from './sentinelService.ts';
import { type ProcessSpec, type Topology, passwordOf } from './topology.ts';

/** The custom resources whose reconcile loops are modelled. */
export const OPERATED_RESOURCES = ['RedisFailover', 'RedisReplication', 'RedisSentinel', 'RedisCluster'] as const;

export type OperatedResource = (typeof OPERATED_RESOURCES)[number];

/** A Kubernetes operator. It runs on a machine of its own, and manages all servers of the deployment. */
export interface KubeOperator {
  /**
   * - `RedisFailover`: spotahome's operator, with data nodes and sentinels.
   * - `RedisReplication`: OT-CONTAINER-KIT's operator. Sentinels, if there are any, are embedded in this resource.
   * - `RedisSentinel`: a `RedisReplication` whose sentinels are a resource of their own.
   * - `RedisCluster`: a cluster of OT-CONTAINER-KIT's operator.
   */
  readonly resource: OperatedResource;
  /** The name of the operator's process and machine, which faults can target. */
  readonly name: string;
  /**
   * The name of the Service that selects the pods which the operator has labelled as primary. It must be one of the
   * initial primary's `aliases`.
   */
  readonly primaryService?: string;
  /**
   * Settings that the operator applies with CONFIG SET. A restarted server lacks them until the next reconcile pass.
   */
  readonly directives?: ProcessSpec['directives'];
}

/** The default name of an operator. */
export const KUBE_OPERATOR_NAME = 'redis-operator';

/** The interval between passes of a reconcile loop. A healthy cluster is reconciled more often. */
export const RECONCILE_EVERY_MS = 30_000;

/** Returns the name of the operator and the version of its source that was modelled. */
export const operatorSoftware = ({ resource }: Pick<KubeOperator, 'resource'>): string =>
  resource === 'RedisFailover'
    ? 'spotahome/redis-operator 1.3.0-rc (632aa3da)'
    : 'OT-CONTAINER-KIT/redis-operator 0.26 (5dd04e17)';

const GRACE_MS = 30_000;
/** The part of the grace period that OT-CONTAINER-KIT's preStop hook leaves unused. */
const HEADROOM_MS = 10_000;

/** Kubernetes' default probe timing. */
const DEFAULT_PROBE_TIMING = { delayMs: 0, everyMs: 10_000, timeoutMs: 1000, failures: 3, successes: 1 } as const;
const DELAYED_PROBE_TIMING = { ...DEFAULT_PROBE_TIMING, delayMs: 30_000, timeoutMs: 5000 } as const;

/** The probe that OT-CONTAINER-KIT's operator uses for both liveness and readiness. */
export const PONG_PROBE: HealthProbe = { ...DEFAULT_PROBE_TIMING, asks: [{ command: ['PING'], wants: ['PONG'] }] };

/** Returns the probes of a RedisFailover's containers. `primaryName` is the name that its sentinels monitor. */
export const failoverProbes = (
  kind: ProcessSpec['kind'],
  primaryName: string,
): Required<Pick<HealthProbes, 'liveness' | 'readiness'>> =>
  kind === 'redis'
    ? {
        liveness: { ...DELAYED_PROBE_TIMING, everyMs: 15_000, failures: 6, asks: PONG_PROBE.asks },
        readiness: {
          ...DELAYED_PROBE_TIMING,
          asks: [
            {
              command: ['INFO', 'replication'],
              wants: ['role:'],
              rejects: [`${INFO_REPLICATION.primarySyncInProgress}:1`, `${INFO_REPLICATION.primaryHost}:127.0.0.1`],
            },
          ],
        },
      }
    : {
        liveness: { ...DELAYED_PROBE_TIMING, asks: PONG_PROBE.asks },
        readiness: {
          ...DELAYED_PROBE_TIMING,
          asks: [
            {
              command: ['SENTINEL', SENTINEL_COMMAND.primaryAddress, primaryName],
              wants: ['.', 'nil'],
              rejects: ['127.0.0.1'],
            },
          ],
        },
      };

/** Turns the topology's machines into the pods that its operator would create. */
export const withOperatedPods = <Type extends Pick<Topology, 'machines' | 'processes' | 'operator'>>(
  topology: Type,
): Type => {
  const { operator, processes } = topology;
  if (operator === undefined) return topology;
  const machines = topology.machines.map((machine) => ({
    ...machine,
    pod: machine.pod ?? podOf(operator, processes.find((process) => process.machine === machine.name)?.kind),
  }));
  return {
    ...topology,
    machines,
    processes: processes.map((process): ProcessSpec => {
      const graceMs = machines.find(({ name }) => name === process.machine)?.pod.graceMs ?? GRACE_MS;
      return {
        isContainer: true,
        restartDelays: KUBERNETES_DELAYS,
        ...containerOf(operator, process, topology, graceMs),
        ...process,
        restart: 'always',
      };
    }),
  };
};

const podOf = ({ resource }: KubeOperator, kind: ProcessSpec['kind'] = 'redis'): Pod => {
  const pod = { set: kind, graceMs: GRACE_MS };
  if (resource !== 'RedisFailover') return pod;
  return kind === 'redis'
    ? { ...pod, update: { strategy: 'operator' } }
    : { ...pod, update: { strategy: 'rolling', surgeMax: 1 }, inDeployment: true };
};

const containerOf = (
  { resource }: KubeOperator,
  process: ProcessSpec,
  topology: Pick<Topology, 'processes'>,
  graceMs: number,
): Partial<ProcessSpec> => {
  const [service] = sentinelServices(topology);
  const isFailover = resource === 'RedisFailover';
  const probes = isFailover
    ? failoverProbes(process.kind, service?.name ?? '')
    : { liveness: PONG_PROBE, readiness: PONG_PROBE };
  if (process.kind === 'sentinel') {
    // Clients reach the sentinels through a Service, which excludes a sentinel that is not ready.
    if (isFailover) return { configFile: 'ofPod', probes, services: [process.name] };
    return { configFile: 'rewritten', ...(resource === 'RedisSentinel' ? { probes } : {}) };
  }
  const file = { configFile: 'rewritten', probes } as const;
  if (resource === 'RedisCluster') return { ...file, preStop: { failover: { script: 'cluster' } } };
  const entrypoint = { ask: null, waitForPrimaryMs: 0, follows: isFailover ? `127.0.0.1:${process.port}` : null };
  if (service === undefined || resource === 'RedisSentinel') return { ...file, entrypoint };
  // The preStop hook knows only its own server's password, so it can log in to the sentinels only if they have the same
  // password.
  const { password } = service;
  const sentinelAccess = {
    sentinels: service.sentinels,
    primaryName: service.name,
    ...(!isFailover && password === passwordOf(process) ? { password } : {}),
  };
  const preStop: PreStop = {
    failover: isFailover
      ? { script: 'sleep', ...sentinelAccess, waitMs: 31_000 }
      : { script: 'demotion', ...sentinelAccess, waitMs: Math.max(MS_PER_SECOND, graceMs - HEADROOM_MS) },
  };
  return { ...file, entrypoint, preStop };
};
