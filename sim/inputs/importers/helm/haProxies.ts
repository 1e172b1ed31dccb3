/**
 * The HAProxy pods of the chart redis-ha, behind one Service.
 *
 * Invariant: HAProxy sends a new connection to the first pod that reports the primary role and that at least two
 * sentinels report as the primary, whatever the quorum. If there is no such pod, connections are balanced over all pods
 * that report the primary role. Established connections are not moved.
 *
 * Source: DandyDeveloper/charts, redis-ha 4.39: `values.yaml`, `_configs.tpl` and `redis-haproxy-deployment.yaml`, read
 * for their behaviour.
 */
import { type Role, SENTINEL_COMMAND } from '../../../../engine/index.ts';
import { said } from '../../../../engine/core/said.ts';
import { timeMs } from '../../../model/proxy/configValues.ts';
import { escaped } from '../../../model/proxy/configWords.ts';
import { type HealthProbe, KUBERNETES_DELAYS } from '../../../model/topology/platform.ts';
import { pingCheck, roleCheck } from '../../../model/topology/writtenProxies.ts';
import { padToLine } from '../sourceLocation.ts';
import { strategyAt } from '../podUpdate.ts';
import { type Deployed, type ProxyInstance, bypassed, deployProxies, httpHealthCheck } from '../proxy/deployProxies.ts';
import { type ProxyLine, proxyLines } from '../proxy/proxyFile.ts';
import type { RedisHaRelease } from './haPods.ts';
import { budgetOf, podOf, preStopOf, updateOf } from './helmHealth.ts';
import { NAMESPACE, type PodPlacement } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { PODS_MAX, PORT_MAX } from './helmValues.ts';

type Lines = readonly (readonly string[])[];

const TAG = '3.3.10';
const HEALTH_PORT = 8888;
/** The chart's HAProxy queries the sentinels on this port, whatever `sentinel.port` is. */
const SENTINEL_PORT = 26_379;
const GRACE_MS = 30_000;
const FALL_MAX = 1000;
const TIMEOUTS = { connect: '4s', server: '330s', client: '330s', check: '2s', tunnel: '1h' } as const;
const PROBE: HealthProbe = {
  asks: [httpHealthCheck(HEALTH_PORT)],
  delayMs: 5000,
  everyMs: 3000,
  timeoutMs: 1000,
  failures: 3,
  successes: 1,
};

/**
 * Adds the chart's HAProxy pods to `servers` if `haproxy.enabled` is set. `placeOf` gives a pod's placement by index.
 */
export const withHaProxies = (
  reader: HelmReader,
  ha: RedisHaRelease,
  servers: Deployed,
  placeOf: PodPlacement,
): Deployed => {
  if (!reader.boolean('haproxy.enabled', false)) return servers;
  const at = reader.locate('haproxy.enabled');
  const custom = reader.text('haproxy.customConfig', '');
  if (custom.includes('{{')) {
    reader.warn(
      'haproxy.customConfig',
      bypassed(said`the configuration is a template; pass the output of 'helm template'`),
    );
    return servers;
  }
  const lines =
    custom === ''
      ? [
          ...chartLines(reader, ha, servers).map((words) => ({ ...at, words })),
          ...linesAt(reader, ha, servers, 'haproxy.extraConfig'),
        ]
      : linesAt(reader, ha, servers, 'haproxy.customConfig');
  const tag = reader.text('haproxy.image.tag', TAG);
  const group = { at, lines, tag, probedPorts: [HEALTH_PORT], instances: instancesOf(reader, ha, placeOf) };
  return deployProxies(servers, [group], (warning) => reader.note(warning));
};

const instancesOf = (reader: HelmReader, ha: RedisHaRelease, placeOf: PodPlacement): readonly ProxyInstance[] => {
  const set = `${ha.name}-haproxy`;
  const count = reader.integer('haproxy.replicas', 3, 0, PODS_MAX);
  const { pod } = podOf(
    set,
    GRACE_MS,
    budgetOf(reader, 'haproxy.podDisruptionBudget', count, null),
    updateOf(reader, 'haproxy', count, { kind: 'Deployment', ...strategyAt('haproxy.deploymentStrategy', null) }),
    !reader.boolean('haproxy.hardAntiAffinity', true),
  );
  const names = [set, `${set}.${NAMESPACE}`, `${set}.${NAMESPACE}.svc`, `${set}.${NAMESPACE}.svc.cluster.local`];
  if (count > 0)
    reader.warn(
      'haproxy.enabled',
      said`assuming that no HAProxy pod shares a node with a Redis pod (use check --place to test a shared node)`,
    );
  return Array.from({ length: count }, (_, index) => ({
    name: `${set}-${index}`,
    machine: { name: `${set}-${index}`, ...placeOf(index), pod },
    aliases: names,
    services: names,
    restart: 'always',
    restartDelays: KUBERNETES_DELAYS,
    isContainer: true,
    probes: { liveness: PROBE, readiness: PROBE },
    ...preStopOf(reader, 'haproxy.lifecycle', null),
    origin: `${reader.file}: pod ${set}-${index}`,
  }));
};

/**
 * Returns the pod address that HAProxy expects in a sentinel's reply, which replaces `REPLACE_ANNOUNCE<n>` in the
 * chart's configuration. A trailing CRLF keeps 10.0.0.1 from matching 10.0.0.10.
 */
const announced = ({ name, resolvesNames }: RedisHaRelease, { machines }: Deployed, index: number): string =>
  resolvesNames ? `${name}-announce-${index}.${NAMESPACE}.svc` : escaped(`${machines[index]?.address}\r\n`);

/**
 * Reads the user's HAProxy configuration at `path`, substituting the init container's placeholders and the pod's
 * variables.
 */
const linesAt = (reader: HelmReader, ha: RedisHaRelease, servers: Deployed, path: string): readonly ProxyLine[] => {
  const { file, line } = reader.locate(path);
  const variables = new Map([
    ['AUTH', ha.password],
    ['SENTINELAUTH', ha.sentinelPassword],
  ]);
  const completed = (word: string): string =>
    word
      .replace(/^REPLACE_ANNOUNCE(\d{1,3})$/, (_, index: string) => announced(ha, servers, Number(index)))
      .replace(/REPLACE_ANNOUNCE(\d{1,3})/, (_, index: string) => `${ha.name}-announce-${index}`)
      // The values do not give the release's name or namespace, so accept any in the name of an announce Service.
      .replace(
        /^[\w-]+-announce-(\d{1,3})(?:\.[\w.-]+)?(?=:\d+$)/,
        (_, index: string) => `${ha.name}-announce-${index}`,
      );
  return proxyLines(file, padToLine(reader.text(path, ''), line), (name) => variables.get(name) ?? undefined).map(
    (one) => ({ ...one, words: one.words.map(completed) }),
  );
};

const chartLines = (reader: HelmReader, ha: RedisHaRelease, servers: Deployed): Lines => {
  const time = (path: string, otherwise: string): string => {
    const value = reader.text(`haproxy.${path}`, otherwise);
    if (timeMs(value) === null)
      throw reader.error(`haproxy.${path}`, said`'${value}' is not a valid duration, such as 500ms or 4s`);
    return value;
  };
  const checked = ['check', 'inter', time('checkInterval', '1s')];
  const fall = String(reader.integer('haproxy.checkFall', 1, 1, FALL_MAX));
  const pods = ha.hosts.map((_, index) => index);
  const serversAt = (port: number, ...options: readonly string[]): Lines =>
    pods.map((pod) => ['server', `R${pod}`, `${ha.name}-announce-${pod}:${port}`, ...checked, ...options]);
  const listening = (role: Role, port: number): Lines => [
    ['listen', role],
    ['bind', `:${port}`],
    ...(reader.boolean('haproxy.stickyBalancing', false) ? [['balance', 'source']] : []),
    ...roleCheck(role, ha.password),
    ...serversAt(ha.port, 'fall', fall, 'rise', '1'),
  ];
  const naming = (pod: number): Lines => [
    ['backend', `names-${pod}`],
    ...pingCheck(ha.sentinelPassword),
    ['tcp-check', 'send', escaped(`SENTINEL ${SENTINEL_COMMAND.primaryAddress} ${ha.group}\r\n`)],
    ['tcp-check', 'expect', 'string', announced(ha, servers, pod)],
    ['tcp-check', 'send', escaped('QUIT\r\n')],
    ...serversAt(SENTINEL_PORT),
  ];
  return [
    ['defaults'],
    ...Object.entries(TIMEOUTS).map(([name, value]) => ['timeout', name, time(`timeout.${name}`, value)]),
    ['listen', 'health'],
    ['mode', 'http'],
    ['bind', `:${HEALTH_PORT}`],
    ...(ha.sentinelPort === SENTINEL_PORT ? pods.flatMap(naming) : []),
    // Make the simulated HAProxy listen directly on the Kubernetes Service's port, the only port that clients see.
    ...listening('primary', reader.integer('haproxy.servicePort', 6379, 1, PORT_MAX)),
    ...pods.map((pod) => `use-server R${pod} if { nbsrv(names-${pod}) ge 2 }`.split(' ')),
    ...(reader.boolean('haproxy.readOnly.enabled', false)
      ? listening('replica', reader.integer('haproxy.readOnly.port', 6380, 1, PORT_MAX))
      : []),
  ];
};
