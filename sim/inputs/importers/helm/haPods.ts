/**
 * Models the redis-ha chart: a StatefulSet whose pods each run a data node and a sentinel, and a Service per pod that
 * provides its address.
 *
 * Invariant: when a pod is created, an init container asks the sentinels for the primary and writes both configurations
 * (`sim/world/machine/haInit.ts`). If no sentinel replies, the first pod is the primary. A container that restarts in its pod
 * keeps its configuration file.
 *
 * Source: DandyDeveloper/charts, charts/redis-ha: `values.yaml`, `templates/_configs.tpl` and
 * `redis-ha-statefulset.yaml`, read for their behaviour.
 */
import { toHex, utf8 } from '../../../../engine/core/bytes.ts';
import { said } from '../../../../engine/core/said.ts';
import { sha256 } from '../../../../engine/core/sha.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import { checkLines } from '../conf/checkLines.ts';
import { type ConfLine, lineOfWords, readConf } from '../conf/redisConf.ts';
import { padToLine } from '../sourceLocation.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import type { HealthQuestion } from '../../../model/topology/platform.ts';
import type { Entrypoint, MachineSpec, ProcessSpec } from '../../../model/topology/topology.ts';
import type { Chart } from './helmChart.ts';
import {
  LIVENESS_PING,
  PING,
  type ProbeDefaults,
  budgetOf,
  graceMsOf,
  podOf as podIn,
  preStopOf,
  probesOf,
  updateOf,
} from './helmHealth.ts';
import { memoryOf } from './helmMemory.ts';
import { NAMESPACE, podPlacement, readName, readPassword } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { MS_MAX, PODS_MAX, PORT_MAX } from './helmValues.ts';
import { SECONDS_MAX } from '../customProbes.ts';
import type { Deployed } from '../proxy/deployProxies.ts';
import { withHaProxies } from './haProxies.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';

/** The chart's default `redis.config`, into which the user's values are merged. */
const CONFIG: Readonly<Record<string, string>> = {
  maxmemory: '0',
  'maxmemory-policy': 'volatile-lru',
  'min-replicas-max-lag': '5',
  'min-replicas-to-write': '1',
  rdbchecksum: 'yes',
  rdbcompression: 'yes',
  'repl-diskless-sync': 'yes',
  save: '900 1',
};
/** The init container queries the sentinels three times, four to six seconds apart, and pings the primary each time. */
const TRIES = 3;
const PAUSE_MS = 5000;
const ID_LENGTH = 40;
const PROBE_DEFAULTS: ProbeDefaults = { delay: 30, every: 15, timeout: 15, failures: 5 };
/** A probe check that passes for a primary, or for a replica that is connected to its primary. */
const PRIMARY_OR_CONNECTED: HealthQuestion = { command: ['ROLE'], wants: ['master', ' connected '] };
/** How long the preStop hook waits for the failover that it requests. */
const HOOK_MS = 30_000;
/** The number of consecutive checks without a reply after which the redis-ha chart's sidecar resets a sentinel. */
const RESET_AFTER = 5;

export interface RedisHaRelease {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly port: number;
  readonly sentinelPort: number;
  readonly group: string;
  readonly password: string | null;
  readonly sentinelPassword: string | null;
  readonly persistentData: boolean;
  readonly resolvesNames: boolean;
  readonly announcesNames: boolean;
}

export const haPods = (reader: HelmReader, chart: Chart): Deployed => {
  checkSupported(reader);
  const name = readName(reader, chart.name);
  const count = reader.integer('replicas', 3, 1, PODS_MAX);
  const announcesNames = reader.boolean('sentinel.announceHostnames', false);
  const group = reader.text('redis.masterGroupName', 'mymaster');
  if (!/^[\w.-]{1,63}$/.test(group))
    throw reader.error('redis.masterGroupName', said`'${group}' is not a valid primary name for Sentinel`);
  const ha: RedisHaRelease = {
    name,
    group,
    announcesNames,
    resolvesNames: reader.boolean('sentinel.resolveHostnames', false),
    hosts: Array.from({ length: count }, (_, index) =>
      announcesNames ? `${name}-announce-${index}.${NAMESPACE}.svc` : addressAt(index),
    ),
    port: reader.integer('redis.port', 6379, 1, PORT_MAX),
    sentinelPort: reader.integer('sentinel.port', 26_379, 1, PORT_MAX),
    password: reader.boolean('auth', false) ? readPassword(reader, 'redisPassword', 'existingSecret') : null,
    sentinelPassword: reader.boolean('sentinel.auth', false)
      ? readPassword(reader, 'sentinel.password', 'sentinel.existingSecret')
      : null,
    persistentData: reader.boolean('persistentVolume.enabled', true) || reader.text('hostPath.path', '') !== '',
  };
  const config = configLines(reader);
  const places = podPlacement(reader, '', (path) =>
    path === 'affinity'
      ? /topologyKey:\s*\S*zone/.test(reader.text(path, ''))
      : reader.boolean(`${path}.enabled`, false) && /^$|zone$/.test(reader.text(`${path}.topologyKey`, '')),
  );
  const pods = ha.hosts.map((_, index) => `${name}-server-${index}`);
  // Peers reach a pod through its own Service, so its address survives when the pod is recreated.
  const { pod: common } = podIn(
    `${name}-server`,
    graceMsOf(reader, 'redis.terminationGracePeriodSeconds', 60),
    budgetOf(reader, 'podDisruptionBudget', count, null),
    updateOf(reader, 'redis', count),
  );
  const servers: Deployed = {
    machines: pods.map((pod, index): MachineSpec => ({
      name: pod,
      ...places(index),
      address: addressAt(index),
      pod: { ...common, keepsAddress: true },
    })),
    processes: pods.flatMap((pod, index) => [
      dataNode(reader, ha, config, pod, index),
      sentinel(reader, ha, pod, index),
    ]),
  };
  return withHaProxies(reader, ha, servers, places);
};

const dataNode = (
  reader: HelmReader,
  ha: RedisHaRelease,
  config: ProcessSpec['directives'],
  pod: string,
  index: number,
): ProcessSpec => {
  const {
    name,
    port,
    password,
    hosts: [first = ''],
  } = ha;
  // Like the chart, search `ro_replicas` for the pod's ordinal as a substring.
  const isReadOnly = reader.text('ro_replicas', '').includes(String(index));
  return {
    name: pod,
    kind: 'redis',
    machine: pod,
    port,
    aliases: [
      `${name}-announce-${index}.${NAMESPACE}.svc`,
      `${name}-announce-${index}`,
      `${pod}.${name}`,
      name,
      `${name}.${NAMESPACE}.svc`,
    ],
    directives: [
      ['port', String(port)],
      ...config,
      ...(password === null
        ? []
        : [
            ['requirepass', password],
            ['masterauth', password],
          ]),
      ...(index === 0 ? [] : [['replicaof', first, String(port)]]),
      ['replica-announce-port', String(port)],
      ['replica-announce-ip', ha.hosts[index] ?? ''],
      ...(isReadOnly ? [['replica-priority', '0']] : []),
    ],
    ...common(reader, ha, pod),
    ...memoryOf(reader, 'redis'),
    ...probesOf(reader, 'redis', {
      startup: { asks: [PING, PRIMARY_OR_CONNECTED], defaults: PROBE_DEFAULTS },
      liveness: { asks: [LIVENESS_PING], defaults: PROBE_DEFAULTS },
      readiness: { asks: [PING, PRIMARY_OR_CONNECTED], defaults: PROBE_DEFAULTS },
    }),
    ...preStopOf(reader, 'redis.lifecycle', {
      handOver: {
        sentinelPort: ha.sentinelPort,
        primaryName: ha.group,
        password: ha.sentinelPassword,
        orders: true,
        waitMs: HOOK_MS,
        endsIfRefused: true,
        awaitsDemotion: true,
      },
    }),
    sidecar: {
      everyMs: reader.integer('splitBrainDetection.interval', 60, 1, SECONDS_MAX) * MS_PER_SECOND,
      recheckMs: reader.integer('splitBrainDetection.retryInterval', 10, 0, SECONDS_MAX) * MS_PER_SECOND,
      resetAfter: RESET_AFTER,
    },
  };
};

const sentinel = (reader: HelmReader, ha: RedisHaRelease, pod: string, index: number): ProcessSpec => {
  const {
    name,
    group,
    port,
    sentinelPort: own,
    hosts: [first = ''],
  } = ha;
  const setting = (key: string, otherwise: number): number =>
    reader.integer(`sentinel.config.${key}`, otherwise, 1, MS_MAX);
  return {
    name: `${pod}-sentinel`,
    kind: 'sentinel',
    machine: pod,
    port: own,
    aliases: [],
    directives: sentinelDirectives({
      primaryName: group,
      primaryHost: first,
      primaryPort: port,
      quorum: reader.integer('sentinel.quorum', 2, 1, MS_MAX),
      port: own,
      downAfterMs: setting('down-after-milliseconds', 10_000),
      failoverTimeoutMs: setting('failover-timeout', 180_000),
      parallelSyncs: setting('parallel-syncs', 5),
      password: ha.sentinelPassword ?? undefined,
      primaryPassword: ha.password ?? undefined,
      resolvesNames: ha.resolvesNames,
      announcesNames: ha.announcesNames,
      announceIp: ha.hosts[index],
      announcePort: own,
      id: toHex(sha256(utf8(`${name}\n${name}\nindex: ${index}`))).slice(0, ID_LENGTH),
    }),
    ...common(reader, ha, pod),
    ...memoryOf(reader, 'sentinel'),
    ...probesOf(reader, 'sentinel', {
      startup: { asks: [PING], defaults: { ...PROBE_DEFAULTS, delay: 5, every: 10, failures: 3 } },
      liveness: { asks: [PING], defaults: PROBE_DEFAULTS },
      readiness: { asks: [PING], defaults: { ...PROBE_DEFAULTS, successes: 3 } },
    }),
    ...preStopOf(reader, 'sentinel.lifecycle', null),
  };
};

/** Returns the settings that a pod's server and sentinel containers share. */
const common = (
  reader: HelmReader,
  ha: RedisHaRelease,
  pod: string,
): Pick<ProcessSpec, 'configFile' | 'entrypoint' | 'restart' | 'persistentData' | 'origin'> => {
  const entrypoint: Entrypoint = {
    ask: {
      primaryName: ha.group,
      sentinels: ha.hosts.map((host) => `${host}:${ha.sentinelPort}`),
      password: ha.sentinelPassword,
      tries: TRIES,
      pauseMs: PAUSE_MS,
      otherwise: 'directives',
      mustAnswer: true,
      forcesFailover: true,
    },
    waitForPrimaryMs: 0,
  };
  return {
    configFile: 'ofPod',
    entrypoint,
    restart: 'always',
    persistentData: ha.persistentData,
    origin: `${reader.file}: pod ${pod}`,
  };
};

/** Converts `redis.config` to directives as the chart does: sorted by name, with one line per item of a list. */
const configLines = (reader: HelmReader): ProcessSpec['directives'] => {
  const at = reader.locate('redis.config');
  const given = reader.find('redis.config')?.value;
  if (given !== undefined && given.kind !== 'map') throw reader.error('redis.config', said`must be a map`);
  const names = [...new Set([...Object.keys(CONFIG), ...(given?.entries.keys() ?? [])])].sort();
  const lines = names.flatMap((name): readonly ConfLine[] => {
    const entry = given?.entries.get(name);
    if (entry === undefined) return [lineOfWords([name, ...(CONFIG[name] ?? '').split(' ')], at)];
    const items = entry.value.kind === 'list' ? entry.value.items : [entry.value];
    return items.flatMap((item) => {
      if (item.kind !== 'scalar') throw reader.error(`redis.config.${name}`, said`must be a single value`);
      return item.value === null
        ? []
        : readConf(padToLine(`${name} ${item.value}`, item.line), at.file, () => 'unknown', `${at.key}.${name}`);
    });
  });
  return checkLines(lines, 'redis', at.file, (warning) => reader.note(warning)).map(({ words }) => words);
};

const checkSupported = (reader: HelmReader): void => {
  for (const path of ['redis.customConfig', 'sentinel.customConfig', 'redis.tlsPort', 'sentinel.tlsPort']) {
    if (reader.text(path, '') !== '') throw reader.error(path, said`is not supported yet`);
  }
  const bound = reader.text('sentinel.bind', '').trim() || '*';
  if (!bound.split(/\s+/).some((address) => /^["']?-?(?:\*|0\.0\.0\.0)["']?$/.test(address)))
    throw reader.error('sentinel.bind', said`is not supported yet`);
  for (const path of ['redis.customCommand', 'redis.customArgs', 'sentinel.customCommand', 'sentinel.customArgs']) {
    if (reader.texts(path).length > 0)
      throw reader.error(path, said`changes what is started, which is not supported yet`);
  }
};
