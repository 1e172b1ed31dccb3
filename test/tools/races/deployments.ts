/**
 * Generated deployments in which a primary may return without its data at about the time of its failover. Even numbers
 * are Kubernetes, whose pods start in 2 s, and odd numbers are Compose, whose containers start in half a second.
 */
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import type { DeploymentFile } from '../../../sim/index.ts';
import { composeFile } from '../../gate/deployments.ts';
import { sample } from '../../support/sample.ts';

export interface RaceDeployment {
  readonly file: DeploymentFile;
  /** The faults to check: a restart of the primary, its replacement, and a rolling update if the platform has one. */
  readonly faults: readonly string[];
}

const anyPods = fc.record({
  downAfterMs: fc.constantFrom(1000, 1500, 2000, 3000, 5000),
  failoverTimeoutMs: fc.constantFrom(5000, 10_000, 180_000),
  readySeconds: fc.constantFrom(1, 4, 10),
  syncDelay: fc.constantFrom(0, 1, 5),
  persistence: fc.constantFrom('--appendonly yes', '--save ""', '--save "5 1"'),
  hasClaim: fc.constantFrom(false, false, false, true),
  sentinels: fc.constantFrom('sidecars', 'apart'),
  monitors: fc.constantFrom('mem-0.mem', "$(getent hosts mem-0.mem | cut -d' ' -f1)"),
  asks: fc.constantFrom(false, false, true),
  version: fc.constantFrom('6.2', '7.2', '7.4'),
});

type Pods = typeof anyPods extends fc.Arbitrary<infer Value> ? Value : never;

const manifests = (pods: Pods): string => {
  const { downAfterMs, failoverTimeoutMs, readySeconds, syncDelay, persistence, hasClaim, sentinels, monitors } = pods;
  const container = (name: string, lines: readonly string[]) => ({
    name,
    image: `redis:${pods.version}`,
    command: ['sh', '-c', `${lines.join('\n')}\n`],
  });
  const start = `exec redis-server ${persistence} --repl-diskless-sync-delay ${syncDelay}`;
  const watchers = sentinels === 'apart' ? 'watch' : 'mem';
  const asking = [
    `leader=$(timeout 2 redis-cli -h ${watchers} -p 26379 sentinel get-master-addr-by-name main | head -n 1)`,
    `if [ -n "$leader" ]; then ${start} --replicaof "$leader" 6379; fi`,
  ];
  const server = {
    ...container('redis', [
      ...(pods.asks ? asking : []),
      `if [ "$(hostname)" = mem-0 ]; then ${start}; fi`,
      `${start} --replicaof mem-0.mem 6379`,
    ]),
    readinessProbe: { exec: { command: ['redis-cli', 'ping'] }, periodSeconds: readySeconds },
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  const settings = [
    'resolve-hostnames yes',
    'announce-hostnames yes',
    `monitor main ${monitors} 6379 2`,
    `down-after-milliseconds main ${downAfterMs}`,
    `failover-timeout main ${failoverTimeoutMs}`,
  ];
  const sentinel = container('sentinel', [
    'cat > /etc/s.conf <<END',
    ...settings.map((line) => `sentinel ${line}`),
    'END',
    'exec redis-sentinel /etc/s.conf',
  ]);
  const set = (name: string, spec: object, more: object = {}): readonly object[] => [
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name },
      spec: {
        serviceName: name,
        replicas: 3,
        selector: { matchLabels: { app: name } },
        template: { metadata: { labels: { app: name } }, spec },
        ...more,
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { clusterIP: 'None', selector: { app: name }, ports: [{ port: 6379 }, { port: 26_379 }] },
    },
  ];
  return [
    ...set(
      'mem',
      {
        containers: sentinels === 'apart' ? [server] : [server, sentinel],
        ...(hasClaim ? {} : { volumes: [{ name: 'data', emptyDir: {} }] }),
      },
      hasClaim ? { volumeClaimTemplates: [{ metadata: { name: 'data' } }] } : {},
    ),
    ...(sentinels === 'apart' ? set('watch', { containers: [sentinel] }) : []),
  ]
    .map((object) => stringify(object, { lineWidth: 0 }))
    .join('---\n');
};

const ofManifests = anyPods.map((pods): RaceDeployment => ({
  file: { file: 'pods.yaml', text: manifests(pods) },
  faults: ['mem-0/restart', 'mem-0/replace', 'mem/rolling-update'],
}));

const ofChart = fc
  .record({ downAfterMilliseconds: fc.constantFrom(1000, 2000, 5000), enabled: fc.boolean(), aof: fc.boolean() })
  .map(({ downAfterMilliseconds, enabled, aof }): RaceDeployment => ({
    file: {
      file: 'values.yaml',
      text: stringify({
        sentinel: { enabled: true, downAfterMilliseconds },
        replica: { persistence: { enabled } },
        ...(aof ? {} : { commonConfiguration: 'appendonly no\nsave ""' }),
      }),
    },
    faults: ['redis-node-0/restart', 'redis-node-0/replace', 'redis-node/rolling-update'],
  }));

const ofCompose = fc
  .record({
    kind: fc.constantFrom('sentinel', 'sentinel', 'sentinel', 'cluster', 'replication'),
    persistence: fc.constantFrom('none', 'none', 'rdb', 'everysec'),
    hasVolumes: fc.boolean(),
    restart: fc.constant('always'),
    replicas: fc.constantFrom(1, 2),
    downAfterMs: fc.constantFrom(200, 300, 500, 1000, 2000, 5000),
  })
  .map((settings): RaceDeployment => {
    const primary = settings.kind === 'cluster' ? 'node1' : 'main';
    return { file: composeFile(settings), faults: [`${primary}/restart`, `${primary}/replace`] };
  });

/** Generates a deployment deterministically from its number. */
export const deploymentNumber = (number: number): RaceDeployment => {
  const source = number % 2 === 1 ? ofCompose : number % 10 === 8 ? ofChart : ofManifests;
  return sample(source, { seed: fc.hash(`race ${number}`), numRuns: 1, unbiased: true })[0] as RaceDeployment;
};
