/**
 * A `RedisFailover` of spotahome's redis-operator: data nodes in a StatefulSet, sentinels in a Deployment, all by their
 * addresses.
 *
 * Always holds: every data node starts as a replica of its own loopback. The operator makes the oldest pod the primary
 * and points everybody at it; after that the sentinels decide, and bring back data nodes that have started again.
 * Source: spotahome/redis-operator, `generator.go`, `checker.go`, `heal.go`, `client.go` and `defaults.go`, read for
 * their behaviour. The operator watches by SENTINEL MONITOR, which forgets what the file said: what the resource does
 * not set has Sentinel's own defaults.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import {
  DOWN_AFTER_MS_DEFAULT,
  FAILOVER_TIMEOUT_MS_DEFAULT,
  SENTINEL_PORT,
  sentinelDirectives,
} from '../../topology/sentinelDirectives.ts';
import type { ProcessSpec, Topology } from '../../topology/topology.ts';
import { ANY_ANSWER } from '../ownProbes.ts';
import { entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { type Manifest, placeIn } from './manifests.ts';
import type { Objects } from './objects.ts';
import { integerIn, linesIn, passwordIn, processIn, refuseGiven, setOf } from './operatorPods.ts';
import { memoryMaxOf } from './podMemory.ts';
import { omitted } from '../omitted.ts';

const PODS_MAX = 100;
const PORT_MAX = 65_535;
const PRIMARY_NAME = 'mymaster';
/** What the operator sets if the resource gives the sentinels no configuration, and no more once it gives any. */
export const SENTINEL_CONFIG: readonly string[] = ['down-after-milliseconds 5000', 'failover-timeout 10000'];
const PROBE = { delayMs: 30_000, timeoutMs: 5000, successes: 1 } as const;

export const FAILOVER_NOTE: Said = omitted(
  'operator',
  said`spotahome's redis-operator reconciles every 30 s and promotes the oldest pod when the sentinels cannot elect a primary: this is not modelled, nor is the failover that it triggers before a pod terminates`,
);

export const redisFailover = (objects: Objects, manifest: Manifest): Pick<Topology, 'machines' | 'processes'> => {
  refuseGiven(objects, manifest, [
    ['spec', 'bootstrapNode'],
    ['spec', 'redis', 'command'],
    ['spec', 'sentinel', 'command'],
    ['spec', 'redis', 'startupConfigMap'],
    ['spec', 'sentinel', 'startupConfigMap'],
  ]);
  const { name, tree } = manifest;
  const count = (part: string): number => integerIn(objects, manifest, ['spec', part, 'replicas'], 3, 0, PODS_MAX) || 3;
  const port = integerIn(objects, manifest, ['spec', 'redis', 'port'], 6379, 1, PORT_MAX);
  const password = passwordIn(objects, manifest, ['spec', 'auth', 'secretPath'], 'password');
  const replicas = count('redis');
  const order = (part: 'redis' | 'sentinel', set: string, pods: number): Parameters<typeof setOf>[1] => ({
    manifest,
    name: `${set}-${name}`,
    service: `${set}-${name}`,
    replicas: pods,
    path: ['spec', part],
    isPreferredApart: true,
    labels: {
      'app.kubernetes.io/name': name,
      'app.kubernetes.io/component': part,
      'app.kubernetes.io/part-of': 'redis-failover',
    },
    awayMax:
      textAt(tree, 'spec', part, 'disablePodDisruptionBudget') === 'true' ? null : pods - (replicas <= 2 ? 1 : 2),
  });
  const data = setOf(objects, order('redis', 'rfr', replicas), 0);
  const watch = setOf(objects, order('sentinel', 'rfs', count('sentinel')), replicas);
  const primary = data.pods[0]?.address ?? '';
  const custom = linesIn(objects, manifest, ['spec', 'redis', 'customConfig']);
  const renames = itemsAt(tree, 'spec', 'redis', 'customCommandRenames').map((item) => [
    'rename-command',
    textAt(item, 'from'),
    textAt(item, 'to'),
  ]);
  const auth =
    password === null
      ? []
      : [
          ['masterauth', password],
          ['requirepass', password],
        ];
  const nodes = data.pods.map((pod, index): ProcessSpec => ({
    ...processIn(pod, manifest),
    kind: 'redis',
    port,
    ...memoryMaxOf(objects.reader, tree, ['spec', 'redis', 'resources']),
    directives: [
      ['protected-mode', 'no'],
      ['port', String(port)],
      ['tcp-keepalive', '60'],
      ['save', '900', '1'],
      ['save', '300', '10'],
      ...renames,
      ...auth,
      ['replica-priority', '100'],
      ...custom,
      ...(index === 0 ? [] : [['replicaof', primary, String(port)]]),
    ],
    configFile: 'rewritten',
    entrypoint: { ask: null, waitForPrimaryMs: 0, follows: `127.0.0.1:${port}` },
    persistentData: entryAt(tree, 'spec', 'redis', 'storage', 'persistentVolumeClaim') !== null,
    ...(entryAt(tree, 'spec', 'redis', 'customLivenessProbe') === null
      ? {
          probes: {
            liveness: {
              ...PROBE,
              everyMs: 15_000,
              failures: 6,
              asks: [{ command: ['PING'], wants: ['PONG', 'NOAUTH'] }],
            },
          },
        }
      : {}),
  }));
  const sentinels = sentinelsOf(objects, manifest, watch, { primary, port, password });
  return { machines: [...data.machines, ...watch.machines], processes: [...nodes, ...sentinels] };
};

const sentinelsOf = (
  objects: Objects,
  manifest: Manifest,
  watch: ReturnType<typeof setOf>,
  { primary, port, password }: { readonly primary: string; readonly port: number; readonly password: string | null },
): readonly ProcessSpec[] => {
  const { tree } = manifest;
  const own = sentinelConfig(objects, manifest);
  const setting = (option: string, otherwise: number): number => Number(own.get(option) ?? otherwise);
  return watch.pods.map((pod): ProcessSpec => ({
    ...processIn(pod, manifest),
    kind: 'sentinel',
    port: SENTINEL_PORT,
    ...memoryMaxOf(objects.reader, tree, ['spec', 'sentinel', 'resources']),
    directives: sentinelDirectives({
      primaryName: PRIMARY_NAME,
      primaryHost: primary,
      primaryPort: port,
      quorum: Math.floor(watch.pods.length / 2) + 1,
      port: SENTINEL_PORT,
      downAfterMs: setting('down-after-milliseconds', DOWN_AFTER_MS_DEFAULT),
      failoverTimeoutMs: setting('failover-timeout', FAILOVER_TIMEOUT_MS_DEFAULT),
      parallelSyncs: setting('parallel-syncs', 1),
      primaryPassword: password ?? undefined,
      resolvesNames: false,
      announcesNames: false,
    }),
    // An init container copies the file; the operator then points the new sentinel at the primary.
    configFile: 'ofPod',
    persistentData: false,
    ...askOthers(
      watch.pods.filter((other) => other !== pod).map((other) => other.name),
      PRIMARY_NAME,
      null,
    ),
    ...(entryAt(tree, 'spec', 'sentinel', 'customLivenessProbe') === null
      ? {
          probes: {
            liveness: { ...PROBE, everyMs: 10_000, failures: 3, asks: [{ command: ['PING'], wants: ANY_ANSWER }] },
          },
        }
      : {}),
  }));
};

/** A sentinel that is made anew hears of the primary that the others know. */
export const askOthers = (
  others: readonly string[],
  primaryName: string,
  password: string | null,
): Pick<ProcessSpec, 'entrypoint'> =>
  others.length === 0
    ? {}
    : {
        entrypoint: {
          ask: {
            primaryName,
            sentinels: others.map((name) => `${name}:${SENTINEL_PORT}`),
            password,
            tries: 1,
            pauseMs: 0,
            otherwise: 'directives',
          },
          waitForPrimaryMs: 0,
        },
      };

const sentinelConfig = ({ reader }: Objects, manifest: Manifest): ReadonlyMap<string, string> => {
  const path = ['spec', 'sentinel', 'customConfig'];
  const given = itemsAt(manifest.tree, ...path);
  if (given.length === 0) return new Map(SENTINEL_CONFIG.map((text) => text.split(' ') as [string, string]));
  return new Map(
    given.map((item) => {
      const [, option = '', value = ''] =
        /^\s*(down-after-milliseconds|failover-timeout|parallel-syncs)\s+(\d{1,9})\s*$/.exec(
          item.kind === 'scalar' ? String(item.value) : '',
        ) ?? [];
      if (option === '')
        throw reader.errorAt(
          { ...placeIn(manifest, ...path), line: item.line },
          said`must be down-after-milliseconds, failover-timeout or parallel-syncs, followed by a number: other settings are not supported yet`,
        );
      return [option, value];
    }),
  );
};
