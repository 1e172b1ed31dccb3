/**
 * Models the `redis-cluster` chart: pods with Bitnami's cluster image. The first pod creates the cluster once all pods
 * reply.
 *
 * Invariant: nodes.conf is on the data volume, so a pod that keeps its volume keeps its node ID, and the image
 * corrects the addresses in it at each start. What a node has rewritten in its configuration is lost with the pod.
 *
 * Source: bitnami/charts, bitnami/redis-cluster: README, `values.yaml`, `templates/redis-statefulset.yaml` and
 * `configmap.yaml`; bitnami/containers, `librediscluster.sh`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import { CLUSTER_PRIMARIES_MIN } from '../../../model/topology/clusterSetup.ts';
import { DNS_PAUSE_MS, DNS_TRIES } from '../images/bitnamiCluster.ts';
import type { ClusterSetup, MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import type { Chart } from './helmChart.ts';
import {
  LIVENESS_PING,
  PING,
  budgetOf,
  graceMsOf,
  podOf as podIn,
  preStopOf,
  probesOf,
  updateOf,
} from './helmHealth.ts';
import { memoryOf } from './helmMemory.ts';
import { NAMESPACE, confLines, podPlacement, readName, readPassword, yesOrNo } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { PODS_MAX, PORT_MAX, isDefaultStartCommand } from './helmValues.ts';

export const clusterPods = (reader: HelmReader, chart: Chart): Pick<Topology, 'machines' | 'processes' | 'cluster'> => {
  checkSupported(reader);
  const name = readName(reader, chart.name);
  const nodes = reader.integer('cluster.nodes', 6, 1, PODS_MAX);
  const pods = Array.from({ length: nodes }, (_, index) => `${name}-${index}`);
  const password = reader.boolean('usePassword', true) ? readPassword(reader, 'password', 'existingSecret') : null;
  const port = reader.integer(
    'redis.containerPorts.redis',
    reader.integer('redis.port', 6379, 1, PORT_MAX),
    1,
    PORT_MAX,
  );
  const domain = `${NAMESPACE}.svc.${reader.text('clusterDomain', 'cluster.local')}`;
  const places = podPlacement(reader, 'redis');
  // The directives that the image sets from environment variables. They replace the user's lines.
  const set = [
    ['port', String(port)],
    ['cluster-enabled', 'yes'],
    ['appendonly', yesOrNo(reader, 'redis.useAOFPersistence', true) ? 'yes' : 'no'],
    ...(password === null
      ? [['protected-mode', 'no']]
      : [
          ['requirepass', password],
          ['masterauth', password],
        ]),
  ];
  const own = [...confLines(reader, 'redis.defaultConfigOverride', ''), ...confLines(reader, 'redis.configmap', '')]
    // Drop `bind`: the chart's configuration binds only the loopback, but the image overrides that.
    .filter(([word]) => word !== 'bind' && !set.some(([other]) => other === word));
  const pod = podIn(
    name,
    graceMsOf(reader, 'redis.terminationGracePeriodSeconds'),
    reader.boolean('pdb.create', true) ? budgetOf(reader, 'pdb', nodes, 1) : null,
    updateOf(reader, 'redis', nodes),
  );
  const supervision = probesOf(reader, 'redis', {
    liveness: { asks: [LIVENESS_PING], defaults: { delay: 5, every: 5, timeout: 5, failures: 5 } },
    readiness: {
      asks: [PING, { command: ['CLUSTER', 'INFO'], wants: ['cluster_state:ok'], once: true }],
      defaults: { delay: 5, every: 5, timeout: 1, failures: 5 },
    },
  });
  const limits = { ...memoryOf(reader, 'redis', 'nano'), ...preStopOf(reader, 'redis.lifecycleHooks', null) };
  return {
    machines: pods.map((name, index): MachineSpec => ({ name, ...places(index), address: addressAt(index), ...pod })),
    processes: pods.map((pod): ProcessSpec => ({
      name: pod,
      kind: 'redis',
      machine: pod,
      port,
      aliases: [`${pod}.${name}-headless`, `${pod}.${name}-headless.${domain}`, name, `${name}.${domain}`],
      directives: [...own, ...set],
      configFile: 'set',
      entrypoint: {
        ask: null,
        waitForPrimaryMs: 0,
        nodes: {
          names: pods.map((other) => `${other}.${name}-headless`),
          tries: DNS_TRIES,
          pauseMs: DNS_PAUSE_MS,
          whileRunning: false,
        },
      },
      restart: 'always',
      persistentData: reader.boolean('persistence.enabled', true),
      origin: `${reader.file}: pod ${pod}`,
      ...supervision,
      ...limits,
    })),
    cluster: setup(reader, pods),
  };
};

const setup = (reader: HelmReader, pods: readonly string[]): ClusterSetup => {
  if (!reader.boolean('cluster.init', true))
    throw reader.error('cluster.init', said`is false, so the cluster is never created`);
  const replicas = reader.integer('cluster.replicas', 1, 0, PODS_MAX);
  const primaries = Math.floor(pods.length / (replicas + 1));
  if (primaries < CLUSTER_PRIMARIES_MIN) {
    throw reader.error(
      'cluster.nodes',
      said`a cluster needs ${CLUSTER_PRIMARIES_MIN} primaries, but ${pods.length} {1|node|nodes} with ${replicas} {2|replica|replicas} per primary {1|gives|give} only ${primaries}`,
    );
  }
  return { create: pods, replicas };
};

const checkSupported = (reader: HelmReader): void => {
  if (reader.boolean('cluster.externalAccess.enabled', false))
    throw reader.error('cluster.externalAccess.enabled', said`is not supported yet`);
  for (const path of ['redis.command', 'redis.args']) {
    const entry = reader.find(path);
    if (entry !== null && !isDefaultStartCommand(entry.value))
      throw reader.error(path, said`changes what is started, which is not supported yet`);
  }
  if (reader.boolean('redis.hostNetwork', false)) throw reader.error('redis.hostNetwork', said`is not supported yet`);
};
