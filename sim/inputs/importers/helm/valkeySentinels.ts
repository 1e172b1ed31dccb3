/**
 * Models Sentinel in the Valkey project's chart: the sentinels' own StatefulSet, and the changes to the server pods.
 *
 * Invariant: a starting server asks the sentinels for the primary. If that fails, it asks the other servers, and if
 * that fails too, it keeps its last role. A primary that restarts waits until a healthy replica is promoted. A primary
 * that is terminated first requests a coordinated failover.
 *
 * Source: valkey-io/valkey-helm, `valkey` 1.0: README, `UPGRADE.md`, `docs/internals.md` and the checks in
 * `_helpers.tpl`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import type { AskSentinels, MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import { checkLines } from '../conf/checkLines.ts';
import { SECONDS_MAX } from '../customProbes.ts';
import { LIVENESS_PING, budgetOf, podOf, probesOf } from './helmHealth.ts';
import { memoryOf } from './helmMemory.ts';
import { confLines, placementWithoutPreset, podPlacement, readPassword, readQuorum } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { MS_MAX, PODS_MAX, PORT_MAX } from './helmValues.ts';

type Pods = Pick<Topology, 'machines' | 'processes'>;

/** The Valkey chart's servers before Sentinel is added. */
export interface ValkeyServers extends Pods {
  readonly name: string;
  /** The DNS suffix of Service names. */
  readonly domain: string;
  /** The name that each server announces. */
  readonly hosts: readonly string[];
  /** The password of each ACL user, by user name. */
  readonly passwords: ReadonlyMap<string, string>;
}

const GRACE_MS = 30_000;
const PROBED = { asks: [LIVENESS_PING], defaults: { delay: 0, every: 10, timeout: 1, failures: 3 } } as const;

const msOf = (reader: HelmReader, key: string, seconds: number): number =>
  reader.integer(`sentinel.${key}`, seconds, 0, SECONDS_MAX) * MS_PER_SECOND;

export const withSentinels = (reader: HelmReader, servers: ValkeyServers): Pods => {
  const { name, domain, machines, processes } = servers;
  const count = reader.integer('sentinel.replicas', 3, 1, PODS_MAX);
  const pods = Array.from({ length: count }, (_, index) => `${name}-sentinel-${index}`);
  const hosts = pods.map((pod) => `${pod}.${name}-sentinel-headless.${domain}`);
  const port = reader.integer('sentinel.port', 26_379, 1, PORT_MAX);
  const ask: AskSentinels = {
    primaryName: reader.text('sentinel.masterSet', 'mymaster'),
    sentinels: hosts.map((host) => `${host}:${port}`),
    password: readPassword(reader, 'sentinel.password', 'sentinel.existingSecret'),
    tries: 1,
    pauseMs: 0,
    otherwise: 'directives',
  };
  const minReadyMs = msOf(reader, 'minReadySeconds', 15);
  const update = minReadyMs === 0 ? {} : { update: { strategy: 'rolling', minReadyMs } as const };
  const { places, mayShare } = placementWithoutPreset(reader, 'sentinel');
  // Without a nodeSelector of their own, the sentinels use that of the servers.
  const isInherited = mayShare && reader.find('sentinel.nodeSelector') === null;
  const placeOf = isInherited ? podPlacement(reader, '', () => false) : places;
  const budget = reader.boolean('sentinel.podDisruptionBudget.enabled', false)
    ? budgetOf(reader, 'sentinel.podDisruptionBudget', count, 1)
    : null;
  return {
    machines: [
      ...machines.map((machine) =>
        machine.pod === undefined ? machine : { ...machine, pod: { ...machine.pod, ...update } },
      ),
      ...pods.map((pod, index): MachineSpec => ({
        name: pod,
        ...placeOf(index),
        address: addressAt(machines.length + index),
        ...podOf(`${name}-sentinel`, GRACE_MS, budget, {}, mayShare),
      })),
    ],
    processes: [
      ...processes.map((process, index) => monitored(reader, servers, process, index, ask, port)),
      ...pods.map((pod, index) => sentinel(reader, servers, { pod, host: hosts[index] ?? pod, port }, ask)),
    ],
  };
};

const endpointsOf = ({ hosts, processes }: ValkeyServers): readonly string[] =>
  processes.map(({ port }, index) => `${hosts[index]}:${port}`);

const monitored = (
  reader: HelmReader,
  servers: ValkeyServers,
  { services: _services, ...process }: ProcessSpec,
  index: number,
  ask: AskSentinels,
  sentinelPort: number,
): ProcessSpec => {
  const { name, hosts, processes } = servers;
  const failoverWaitMs = msOf(reader, 'restartFailoverWaitSeconds', 120);
  const places = endpointsOf(servers).filter((_, other) => other !== index);
  // Copy the replication credentials to the first pod, since it may become a replica too.
  const login = (processes[1]?.directives ?? []).filter(([word]) => word === 'masterauth' || word === 'masteruser');
  const startup = process.probes?.startup;
  const handOver = {
    sentinelHost: `${name}-sentinel`,
    sentinelPort,
    primaryName: ask.primaryName,
    password: ask.password,
    orders: true,
    isCoordinated: true,
    waitMs: msOf(reader, 'preStopFailoverTimeoutSeconds', 20),
  };
  return {
    ...process,
    directives: [...(index === 0 ? [['replica-announce-ip', hosts[0] ?? ''], ...login] : []), ...process.directives],
    configFile: 'rewritten',
    entrypoint: {
      ask: { ...ask, servers: { places, waitMs: 0 }, keepsRole: true, failoverWaitMs },
      waitForPrimaryMs: 0,
    },
    // A restarted primary waits for a failover. In the real chart, that wait continues even if the startup probe
    // restarts the container. The simulation gets the same effect by allowing the probe more failures.
    ...(startup === undefined
      ? {}
      : {
          probes: {
            ...process.probes,
            startup: { ...startup, failures: startup.failures + Math.ceil(failoverWaitMs / startup.everyMs) },
          },
        }),
    ...(reader.boolean('sentinel.preStopFailover', true) ? { preStop: { handOver } } : {}),
  };
};

const sentinel = (
  reader: HelmReader,
  servers: ValkeyServers,
  { pod, host, port }: { readonly pod: string; readonly host: string; readonly port: number },
  ask: AskSentinels,
): ProcessSpec => {
  const { name, hosts, processes, passwords } = servers;
  const user = reader.text('sentinel.monitorUser', '') || reader.text('replica.replicationUser', 'default');
  if (passwords.size > 0 && !passwords.has(user))
    throw reader.error(
      'sentinel.monitorUser',
      said`the user '${user}' is not in auth.aclUsers, which the chart rejects`,
    );
  const directives = sentinelDirectives({
    primaryName: ask.primaryName,
    primaryHost: hosts[0] ?? '',
    primaryPort: processes[0]?.port ?? 0,
    quorum: readQuorum(reader, 'sentinel.masterSet', ask.sentinels.length),
    downAfterMs: reader.integer('sentinel.downAfterMilliseconds', 5000, 1, MS_MAX),
    failoverTimeoutMs: reader.integer('sentinel.failoverTimeout', 60_000, 1, MS_MAX),
    parallelSyncs: reader.integer('sentinel.parallelSyncs', 1, 1, MS_MAX),
    port,
    password: ask.password ?? undefined,
    primaryUser: passwords.has(user) && user !== 'default' ? user : undefined,
    primaryPassword: passwords.get(user),
    resolvesNames: true,
    announcesNames: true,
    announceIp: host,
    more: confLines(reader, 'sentinel.extraConfig', '', 'sentinel'),
  });
  const at = reader.locate('sentinel.extraConfig');
  const lines = checkLines(
    directives.map((words) => ({ words, at })),
    'sentinel',
    reader.file,
    (warning) => reader.note(warning),
  );
  const others = ask.sentinels.filter((place) => !place.startsWith(`${host}:`));
  const found = { places: endpointsOf(servers), waitMs: msOf(reader, 'startupTimeoutSeconds', 60) };
  const isStored = reader.boolean('sentinel.persistence.enabled', false);
  return {
    name: pod,
    kind: 'sentinel',
    machine: pod,
    port,
    aliases: [host, `${name}-sentinel`],
    directives: lines.map(({ words }) => words),
    configFile: isStored ? 'kept' : 'ofPod',
    ...(isStored || others.length === 0
      ? {}
      : { entrypoint: { ask: { ...ask, sentinels: others, servers: found }, waitForPrimaryMs: 0 } }),
    restart: 'always',
    persistentData: isStored,
    origin: `${reader.file}: pod ${pod}`,
    services: [`${name}-sentinel`],
    ...memoryOf(reader, 'sentinel'),
    ...probesOf(reader, 'sentinel', { startup: PROBED, liveness: PROBED }),
  };
};
