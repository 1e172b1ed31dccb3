/**
 * Models the Valkey project's chart: one pod or, with `replica.enabled`, a primary (always the first pod) and its
 * replicas. Only sentinels promote a replica: see `valkeySentinels.ts`. `HelmReader` translates the keys for version
 * 1.0.
 *
 * Invariant: an init container writes the configuration when a pod is created. The AOF is off unless `valkeyConfig`
 * enables it.
 *
 * Source: valkey-io/valkey-helm, valkey: `values.yaml`, `templates/init_config.yaml`, `statefulset.yaml` and
 * `_helpers.tpl`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import type { MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import type { Chart } from './helmChart.ts';
import { LIVENESS_PING, type ProbeDefaults, budgetOf, graceMsOf, podOf as podIn, probesOf } from './helmHealth.ts';
import { omitted } from '../omitted.ts';
import { readUpdate } from '../podUpdate.ts';
import { memoryOf } from './helmMemory.ts';
import { NAMESPACE, confLines, podPlacement, readName, readPassword } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { PODS_MAX, PORT_MAX } from './helmValues.ts';
import { withSentinels } from './valkeySentinels.ts';

/** The default server port. Before chart version 1.0, the servers always listen on it. */
const PORT = 6379;
const REPLICAS = 2;
const PROBE_DEFAULTS: ProbeDefaults = { delay: 0, every: 10, timeout: 1, failures: 3 };

export const valkeyPods = (reader: HelmReader, chart: Chart): Pick<Topology, 'machines' | 'processes'> => {
  checkSupported(reader, chart);
  const name = readName(reader, chart.name);
  const isReplicated = reader.boolean('replica.enabled', false);
  const count = isReplicated ? podCount(reader, chart) : 1;
  const places = podPlacement(reader, '');
  const port = chart.kind === 'valkey' ? PORT : reader.integer('service.port', PORT, 1, PORT_MAX);
  const users = readUsers(reader);
  const own = confLines(reader, 'valkeyConfig', '');
  const pods = Array.from({ length: count }, (_, index) => (isReplicated ? `${name}-${index}` : name));
  const cluster = `${NAMESPACE}.svc.${reader.text('clusterDomain', 'cluster.local')}`;
  const hostOf = (pod: string): string => `${pod}.${name}-headless.${cluster}`;
  const persistentData = isReplicated || isStored(reader);
  const pod = podIn(
    name,
    graceMsOf(reader, 'terminationGracePeriodSeconds'),
    isReplicated && reader.boolean('podDisruptionBudget.enabled', false)
      ? budgetOf(reader, 'podDisruptionBudget', count, 1)
      : null,
    isReplicated
      ? {}
      : readUpdate(reader, {
          kind: 'Deployment',
          replicas: count,
          type: 'deploymentStrategy',
          options: null,
          minReady: null,
          hasVolume: persistentData,
          storageClass: reader.text('dataStorage.className', ''),
        }),
  );
  const supervision = probesOf(reader, '', {
    startup: { asks: [LIVENESS_PING], defaults: PROBE_DEFAULTS },
    liveness: { asks: [LIVENESS_PING], defaults: PROBE_DEFAULTS },
    readiness: { asks: [LIVENESS_PING], defaults: { ...PROBE_DEFAULTS, isOff: true } },
  });
  const memory = memoryOf(reader, '');
  const servers = {
    machines: pods.map((name, index): MachineSpec => ({ name, ...places(index), address: addressAt(index), ...pod })),
    processes: pods.map((pod, index): ProcessSpec => ({
      name: pod,
      kind: 'redis',
      machine: pod,
      port,
      // The main Service selects only the first pod; the read Service selects all pods.
      aliases: [
        ...(isReplicated ? [hostOf(pod), `${name}-headless`, `${name}-read`] : []),
        ...(index === 0 ? [name, `${name}.${cluster}`] : []),
      ].filter((alias) => alias !== pod),
      directives: [
        ['port', String(port)],
        ['protected-mode', 'no'],
        ...(index === 0 ? [] : replicaDirectives(reader, hostOf(pods[0] ?? ''), hostOf(pod), users)),
        ...(isReplicated ? minReplicas(reader) : []),
        ...own,
        ...users.lines,
      ],
      configFile: 'ofPod',
      restart: 'always',
      persistentData,
      ...(!persistentData &&
        reader.boolean('dataStorage.enabled', false) && {
          dataDirectory: { path: '/data', missingValue: 'dataStorage.requestedSize' },
        }),
      origin: `${reader.file}: pod ${pod}`,
      ...supervision,
      ...memory,
      ...(index === 0 && (isReplicated || supervision.probes?.readiness !== undefined)
        ? { services: [name, `${name}.${cluster}`] }
        : {}),
    })),
  };
  return isReplicated && reader.boolean('sentinel.enabled', false)
    ? withSentinels(reader, { ...servers, name, domain: cluster, hosts: pods.map(hostOf), passwords: users.passwords })
    : servers;
};

/** Returns the number of server pods. From chart version 1.0, `replica.replicas` includes the primary. */
const podCount = (reader: HelmReader, { kind }: Chart): number => {
  if (kind === 'valkey') return reader.integer('replica.replicas', REPLICAS, 0, PODS_MAX - 1) + 1;
  const count = reader.integer('replica.replicas', REPLICAS + 1, 1, PODS_MAX);
  if (count > 1 || !reader.boolean('sentinel.enabled', false)) return count;
  reader.warn(
    'replica.replicas',
    said`is 1, but the chart counts the primary too and rejects fewer than 2 with Sentinel; assuming 2`,
  );
  return 2;
};

/** Returns the directives that only replicas have. */
const replicaDirectives = (
  reader: HelmReader,
  primary: string,
  own: string,
  { passwords }: Users,
): ProcessSpec['directives'] => {
  const user = reader.text('replica.replicationUser', 'default');
  const password = passwords.get(user);
  return [
    ['replicaof', primary, String(reader.integer('service.port', PORT, 1, PORT_MAX))],
    ['replica-announce-ip', own],
    ...(reader.boolean('replica.disklessSync', false)
      ? [
          ['repl-diskless-sync', 'yes'],
          ['repl-diskless-sync-delay', '5'],
        ]
      : []),
    ...(password === undefined
      ? []
      : [
          ['masterauth', password],
          ['masteruser', user],
        ]),
  ];
};

const minReplicas = (reader: HelmReader): ProcessSpec['directives'] => {
  const wanted = reader.integer('replica.minReplicasToWrite', 0, 0, PODS_MAX);
  return wanted === 0
    ? []
    : [
        ['min-replicas-to-write', String(wanted)],
        ['min-replicas-max-lag', String(reader.integer('replica.minReplicasMaxLag', 10, 0, PORT_MAX))],
      ];
};

interface Users {
  readonly lines: ProcessSpec['directives'];
  /** The password of each ACL user, by user name. */
  readonly passwords: ReadonlyMap<string, string>;
}

/** Reads the ACL users as `user` directives. The real chart writes them to an ACL file. */
const readUsers = (reader: HelmReader): Users => {
  if (!reader.boolean('auth.enabled', false)) return { lines: [], passwords: new Map() };
  const given = reader.find('auth.aclUsers')?.value;
  const names = given?.kind === 'map' ? [...given.entries.keys()] : [];
  const config = confLines(reader, 'auth.aclConfig', '');
  if (names.length === 0 && config.length === 0)
    throw reader.error('auth.enabled', said`is true without auth.aclUsers or auth.aclConfig, which the chart rejects`);
  const passwords = new Map(
    names.map((name) => {
      const at = `auth.aclUsers.${name}`;
      if (!/^[\w-]{1,63}$/.test(name)) throw reader.error('auth.aclUsers', said`'${name}' is not a valid name`);
      return [name, readPassword(reader, `${at}.password`, 'auth.usersExistingSecret')];
    }),
  );
  const lines = [...passwords].map(([name, password]) => [
    'user',
    name,
    'on',
    `>${password}`,
    ...reader
      .text(`auth.aclUsers.${name}.permissions`, '')
      .split(/\s+/)
      .filter((rule) => rule !== ''),
  ]);
  return { lines: [...lines, ...config], passwords };
};

const isStored = (reader: HelmReader): boolean => {
  const isSet = (key: string): boolean => reader.text(`dataStorage.${key}`, '') !== '';
  return (
    (reader.boolean('dataStorage.enabled', false) && isSet('requestedSize')) ||
    isSet('persistentVolumeClaimName') ||
    isSet('hostPath')
  );
};

const checkSupported = (reader: HelmReader, { kind }: Chart): void => {
  const isReplicated = reader.boolean('replica.enabled', false);
  if (reader.boolean('replica.sentinel.enabled', false))
    throw reader.error(
      'replica.sentinel',
      said`is not supported; version 1.0 of the chart has these values under sentinel`,
    );
  if (reader.boolean('sentinel.enabled', false) && (kind === 'valkey' || !isReplicated))
    throw reader.error('sentinel.enabled', said`requires replica.enabled and version 1.0 of the chart`);
  if (reader.boolean('haproxy.enabled', false))
    reader.warn('haproxy.enabled', omitted('proxy', said`is not modelled: simulated clients query the sentinels`));
  if (isReplicated && reader.text('replica.persistence.size', '') === '') {
    reader.warn('replica.persistence.size', said`is missing, and the chart does not install replicas without it`);
  }
  const port = reader.integer('service.port', PORT, 1, PORT_MAX);
  if (isReplicated && port !== PORT && kind === 'valkey')
    reader.warn(
      'service.port',
      said`is ${port}, so replicas connect to that port, but the primary listens on ${PORT}: they never reach it`,
    );
};
