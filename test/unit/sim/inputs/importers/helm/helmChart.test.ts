/** Tests the detection of the chart that a values file belongs to, even if the file sets very few values. */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (text: string): Topology => importDeployment([{ file: 'v.yaml', text }], noOtherFiles);

describe('minimal Helm values', () => {
  test.each<[string, string, string, number]>([
    ['an empty map', '{}\n', 'redis-master-0', 4],
    ['an enabled subchart', 'redis: { enabled: true }\n', 'redis-master-0', 4],
    [
      "a subchart alongside an application's values",
      'replicaCount: 2\nimage: { repository: shop/web }\nredis: { enabled: true }\n',
      'redis-master-0',
      4,
    ],
    ['a cluster with all its defaults', 'redis-cluster: {}\n', 'redis-cluster-0', 6],
    ['a key without a value', 'redis-cluster:\n', 'redis-cluster-0', 6],
    [
      'a top-level persistence.size, which only redis-cluster has',
      'persistence: { size: 8Gi }\n',
      'redis-cluster-0',
      6,
    ],
    ['persistence.size under the redis key', 'redis: { persistence: { size: 8Gi } }\n', 'redis-master-0', 4],
    ['only comments', '# replicas: 3\n', 'redis-master-0', 4],
    ['the haproxy key of redis-ha', 'haproxy: { enabled: true }\n', 'redis-ha-server-0', 6],
    ['the password key of Bitnami before version 14', 'redis: { password: x }\n', 'redis-master-0', 3],
    ['only the subchart name valkey', 'valkey: { enabled: true }\n', 'valkey-primary-0', 4],
  ])('the chart is inferred from minimal values: %s', (_what, text, first, count) => {
    const { processes } = load(text);
    expect([processes[0]?.name, processes.length]).toEqual([first, count]);
  });

  test('the importer warns only when it has to guess the chart', () => {
    expect(load('{}').warnings).toContain("v.yaml:1: file: does not identify its chart; assuming Bitnami's redis");
    expect(load('redis-cluster: {}\n').warnings.filter((warning) => warning.includes('assuming'))).toEqual([]);
  });

  test("the command /run.sh, as older chart versions set it, is accepted as the image's start script", () => {
    expect(load('master: { command: /run.sh }\nreplica: { command: ["/run.sh"] }\n').processes).toHaveLength(4);
  });

  test("a custom probe or hook replaces the chart's, or is dropped with a warning if unsupported", () => {
    const own = (text: string): Topology => load(`auth: { password: x }\n${text}`);
    const replica = ({ processes }: Topology): unknown => processes.find(({ name }) => name === 'redis-replicas-0');
    expect(
      replica(
        own(
          'replica:\n  customLivenessProbe: { periodSeconds: 3, exec: { command: [redis-cli, ping] } }\n  lifecycleHooks: { preStop: { exec: { command: [sleep, "5"] } } }\n',
        ),
      ),
    ).toMatchObject({ probes: { liveness: { everyMs: 3000, timeoutMs: 1000 } }, preStop: { sleepMs: 5000 } });
    const strange = own(
      'replica:\n  customLivenessProbe: { exec: { command: [/mine.sh] } }\n  lifecycleHooks: { preStop: { exec: { command: [/mine.sh] } } }\n',
    );
    expect(replica(strange)).not.toHaveProperty('probes.liveness');
    expect(strange.warnings.slice(-2)).toEqual([
      'v.yaml:4: replica.lifecycleHooks.preStop: is not supported and has no effect in the simulation',
      'v.yaml:3: replica.customLivenessProbe: is not supported and is not run: only redis-cli ping is supported',
    ]);
  });
});

describe('values that no supported chart accepts', () => {
  test.each<[string, string, RegExp]>([
    [
      "an application's Redis connection settings",
      'redis: { host: cache, port: 6379 }\n',
      /^v\.yaml:1: file: is not in a supported format/,
    ],
    [
      'a disabled subchart',
      'redis:\n  enabled: false\n',
      /^v\.yaml:2: redis: is disabled: this release does not install Redis/,
    ],
    [
      "groundhog2k's chart",
      'haMode: { enabled: true }\n',
      /^v\.yaml:1: haMode: belongs to groundhog2k's redis or valkey chart, whose values are not supported; /,
    ],
    [
      'a KeyDB chart',
      'nodes: 3\nactiveReplicas: "yes"\n',
      /^v\.yaml:2: activeReplicas: belongs to Enapter's keydb chart/,
    ],
    [
      "an operator's chart",
      'redisReplication: { clusterSize: 3 }\n',
      /^v\.yaml:1: redisReplication: belongs to an OT-CONTAINER-KIT redis-operator chart/,
    ],
    [
      'two enabled subcharts',
      'redis: { enabled: true }\nredis-cluster:\n  enabled: true\n',
      /^v\.yaml:3: redis-cluster: is one of several deployments in this file \(redis is another\); /,
    ],
  ])('values that do not install exactly one supported chart are rejected: %s', (_what, text, message) =>
    expect(refusalOf(() => load(text))).toMatch(message),
  );
});
