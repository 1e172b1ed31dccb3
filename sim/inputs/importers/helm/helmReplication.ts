/**
 * Models Bitnami's `redis` chart without sentinels: one primary and, with `architecture: replication`, replicas that
 * connect to it by name. No replica is ever promoted.
 *
 * Invariant: the pods have no configuration file, so CONFIG REWRITE is refused and restarts use the initial settings.
 *
 * Source: bitnami/charts, bitnami/redis: README, `start-master.sh` and `start-replica.sh` of
 * `templates/scripts-configmap.yaml`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { REDIS_PORT, addressAt } from '../../../model/topology/addresses.ts';
import type { MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import type { Chart } from './helmChart.ts';
import {
  LIVENESS,
  LIVENESS_PING,
  PING,
  READINESS,
  STARTUP,
  budgetOf,
  graceMsOf,
  podOf as podIn,
  preStopOf,
  probesOf,
  updateOf,
} from './helmHealth.ts';
import { memoryOf } from './helmMemory.ts';
import { NAMESPACE, confLines, podPlacement, readName, readPassword, sectionOptions } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { COMMON_CONFIGURATION, PODS_MAX, PORT_MAX, checkSupported, warnOfUnused } from './helmValues.ts';

/** One of the chart's two sets of pods. */
interface PodSet {
  /** The values section that configures this set of pods. */
  readonly section: 'master' | 'replica';
  /** The base name of the set's pods, and the name of its Service. */
  readonly name: string;
  readonly count: number;
}

export const replicatedPods = (reader: HelmReader, chart: Chart): Pick<Topology, 'machines' | 'processes'> => {
  checkSupported(reader);
  warnOfUnused(reader);
  const name = readName(reader, chart.name);
  if (reader.integer('master.count', 1, 0, PODS_MAX) !== 1)
    throw reader.error('master.count', said`values other than 1 are not supported yet`);
  const isAlone = reader.text('architecture', 'replication') === 'standalone';
  const sets: readonly PodSet[] = [
    { section: 'master', name: `${name}-${chart.product === 'valkey' ? 'primary' : 'master'}`, count: 1 },
    ...(isAlone
      ? []
      : [
          {
            section: 'replica',
            name: `${name}-replicas`,
            count: reader.integer('replica.replicaCount', 3, 0, PODS_MAX),
          } as const,
        ]),
  ];
  const cluster = `${NAMESPACE}.svc.${reader.text('clusterDomain', 'cluster.local')}`;
  const common: Common = {
    name,
    cluster,
    domain: `${name}-headless.${cluster}`,
    primary: `${sets[0]?.name}-0`,
    usesNames: reader.boolean('useHostnames', true),
    password: reader.boolean('auth.enabled', true)
      ? readPassword(reader, 'auth.password', 'auth.existingSecret')
      : null,
  };
  const machines: MachineSpec[] = [];
  const processes: ProcessSpec[] = [];
  for (const set of sets) {
    const places = podPlacement(reader, set.section);
    const pod = podIn(
      set.name,
      graceMsOf(reader, `${set.section}.terminationGracePeriodSeconds`),
      reader.boolean(`${set.section}.pdb.create`, true) ? budgetOf(reader, `${set.section}.pdb`, set.count, 1) : null,
      updateOf(reader, set.section, set.count, {
        kind: reader.text(`${set.section}.kind`, 'StatefulSet'),
        storageClass: reader.text(`${set.section}.persistence.storageClass`, ''),
        hasVolume: reader.boolean(`${set.section}.persistence.enabled`, true),
      }),
    );
    for (let index = 0; index < set.count; index++) {
      const machine: MachineSpec = {
        name: `${set.name}-${index}`,
        ...places(index),
        address: addressAt(machines.length),
        ...pod,
      };
      machines.push(machine);
      processes.push(podOf(reader, set, machine, common));
    }
  }
  return { machines, processes };
};

/** Settings that all pods share. */
interface Common {
  readonly name: string;
  /** The DNS suffix of Service names. `domain` is the suffix of pod names. */
  readonly cluster: string;
  readonly domain: string;
  /** The name of the primary pod, from which all replicas replicate. */
  readonly primary: string;
  readonly usesNames: boolean;
  readonly password: string | null;
}

const podOf = (
  reader: HelmReader,
  { section, name: setName }: PodSet,
  machine: MachineSpec,
  common: Common,
): ProcessSpec => {
  const { name: pod, address } = machine;
  const { password, usesNames, domain } = common;
  const port = String(portOf(reader, section));
  const isReplica = section === 'replica';
  const aliases = [`${pod}.${domain}`, `${pod}.${common.name}-headless`, setName, `${setName}.${common.cluster}`];
  return {
    name: pod,
    kind: 'redis',
    machine: pod,
    port: Number(port),
    aliases,
    directives: [
      ['port', port],
      ...(password === null
        ? [['protected-mode', 'no']]
        : [
            ['requirepass', password],
            ['masterauth', password],
          ]),
      ...confLines(reader, 'commonConfiguration', COMMON_CONFIGURATION),
      ...confLines(reader, `${section}.configuration`, ''),
      ...(isReplica
        ? [
            ['replica-announce-port', port],
            ['replica-announce-ip', usesNames ? `${pod}.${domain}` : address],
          ]
        : []),
      ...sectionOptions(reader, section),
      ...(isReplica
        ? [['replicaof', usesNames ? `${common.primary}.${domain}` : addressAt(0), String(portOf(reader, 'master'))]]
        : []),
    ],
    configFile: 'none',
    restart: 'always',
    persistentData: reader.boolean(`${section}.persistence.enabled`, true),
    origin: `${reader.file}: pod ${pod}`,
    ...memoryOf(reader, section, 'nano'),
    ...preStopOf(reader, `${section}.lifecycleHooks`, null),
    ...podProbes(reader, section, isReplica ? `${common.primary}.${domain}:${portOf(reader, 'master')}` : null),
    // Without sentinels, even the headless Service resolves only to ready pods.
    services: aliases,
  };
};

/**
 * Returns a pod's probes. A replica's probes also ping the address `primary`, so the replica is restarted if the
 * primary is down.
 */
const podProbes = (
  reader: HelmReader,
  section: PodSet['section'],
  primary: string | null,
): Pick<ProcessSpec, 'probes'> => {
  const isAlive = { command: LIVENESS_PING.command, wants: ['PONG', 'LOADING'] };
  return probesOf(reader, section, {
    startup: { asks: [LIVENESS_PING], defaults: { ...STARTUP, isOff: primary === null } },
    liveness: {
      asks: [LIVENESS_PING, ...(primary === null ? [] : [{ ...isAlive, server: primary }])],
      defaults: LIVENESS,
    },
    readiness: { asks: [PING, ...(primary === null ? [] : [{ ...PING, server: primary }])], defaults: READINESS },
  });
};

const portOf = (reader: HelmReader, section: PodSet['section']): number =>
  reader.integer(`${section}.containerPorts.redis`, REDIS_PORT, 1, PORT_MAX);
