/**
 * Checks that the settings which a fix changes take effect in every file format, also when they are changed twice or
 * override the user's value.
 */
import { diffLines } from 'diff';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import {
  type DeploymentFile,
  importDeployment,
} from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { editFiles } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../../../../../sim/inputs/importers/fix/fix.ts';
import { takesEffect } from '../../../../../../sim/inputs/importers/fix/takesEffect.ts';
import { chartChoiceOf } from '../../../../../../sim/inputs/importers/helm/chartNaming.ts';
import { type Topology, directiveOf } from '../../../../../../sim/model/topology/topology.ts';
import { DEPLOYMENTS, type SampleDeployment } from '../../../../../support/sim/fixedDeployments.ts';

const readerOf =
  ({ beside = {} }: SampleDeployment) =>
  (file: string): string => {
    const text = beside[file];
    if (text === undefined) throw new ScenarioError(`${file}: file not found`);
    return text;
  };

const filesOf = ({ files }: SampleDeployment): readonly DeploymentFile[] =>
  Object.entries(files).map(([file, text]) => ({ file, text }));

const load = (sample: SampleDeployment, files: readonly DeploymentFile[] = filesOf(sample)): Topology =>
  importDeployment(files, readerOf(sample), [], sample.chart === undefined ? {} : { chart: sample.chart });

const fixed = (
  sample: SampleDeployment,
  fix: Fix,
  files: readonly DeploymentFile[] = filesOf(sample),
): readonly DeploymentFile[] => {
  const topology = load(sample, files);
  return editFiles(files, fix, chartChoiceOf(topology), { topology, read: readerOf(sample) }) ?? files;
};

const directive = (line: string): Fix => ({ kind: 'directive', words: line.split(' ') });

const lineCount = (files: readonly DeploymentFile[]): number => files.flatMap(({ text }) => text.split('\n')).length;

const OTHERS: readonly Fix[] = [
  { kind: 'restart' },
  { kind: 'volume' },
  { kind: 'apart' },
  { kind: 'budget', away: 1 },
  { kind: 'liveness', failures: 20 },
  { kind: 'memory', bytes: 2 ** 32 },
  { kind: 'grace', seconds: 120 },
  { kind: 'minReady', seconds: 60 },
];

describe.each(Object.entries(DEPLOYMENTS))('fixes to the deployment: %s', (_name, sample) => {
  const before = load(sample);

  test('an automatic fix sets a Redis directive, and fixing it again replaces the value without adding lines', () => {
    let files = filesOf(sample);
    for (const [name, first, second] of [
      ['min-replicas-max-lag', '1', '3'],
      ['appendfsync', 'always', 'everysec'],
      ['cluster-node-timeout', '2000', '1000'],
      ['client-output-buffer-limit', 'replica 1gb 512mb 60', 'replica 2gb 1gb 120'],
    ] as const) {
      const once = fixed(sample, directive(`${name} ${first}`), files);
      const twice = fixed(sample, directive(`${name} ${second}`), once);
      for (const [edited, value] of [
        [once, first],
        [twice, second],
      ] as const) {
        const after = load(sample, edited);
        const nodes = after.processes.filter(({ kind }) => kind === 'redis');
        expect(nodes.map((node) => directiveOf(node, name)?.join(' '))).toEqual(nodes.map(() => value));
        expect(takesEffect(directive(`${name} ${value}`), load(sample, files), after)).toBe(true);
      }
      expect(lineCount(twice)).toBe(lineCount(once));
      expect(twice.map(({ text }) => text).join()).not.toContain(`${name} ${first}`);
      files = twice;
    }
  });

  test('the appendOnly fix enables the AOF on every data node', () => {
    const nodes = load(sample, fixed(sample, { kind: 'appendOnly' })).processes.filter(({ kind }) => kind === 'redis');
    expect(nodes.map((node) => directiveOf(node, 'appendonly'))).toEqual(nodes.map(() => ['yes']));
  });

  test('automatic fixes to container or pod settings leave the Redis configuration unchanged', () => {
    const loaded = OTHERS.map((fix) => load(sample, fixed(sample, fix)));
    const kept = ({ processes }: Topology): readonly string[] =>
      processes.flatMap(({ name, directives }) => directives.map((words) => `${name} ${words.join(' ')}`));
    for (const after of loaded) expect([after.chart, kept(after)]).toEqual([before.chart, kept(before)]);
  });

  if (before.processes.some(({ kind }) => kind === 'sentinel'))
    test.each([
      ['downAfter', 'down-after-milliseconds'],
      ['failoverTimeout', 'failover-timeout'],
    ] as const)('the %s fix takes effect on every sentinel, and a second value replaces the first', (kind, option) => {
      const once = fixed(sample, { kind, ms: 4321 });
      const twice = fixed(sample, { kind, ms: 1234 }, once);
      for (const [edited, ms] of [
        [once, 4321],
        [twice, 1234],
      ] as const) {
        const after = load(sample, edited);
        const sentinels = after.processes.filter((process) => process.kind === 'sentinel');
        expect(sentinels.map(({ directives }) => directives.findLast((words) => words[1] === option)?.[3])).toEqual(
          sentinels.map(() => String(ms)),
        );
        expect(takesEffect({ kind, ms }, before, after)).toBe(true);
      }
      expect(twice.map(({ text }) => text)).toEqual(once.map(({ text }) => text.replaceAll('4321', '1234')));
    });
});

/** Returns the lines that the fix adds and removes, prefixed with `+` and `-`. */
const changeOf = (sample: SampleDeployment, fix: Fix): string =>
  fixed(sample, fix)
    .flatMap(({ file, text }) => diffLines(sample.files[file] ?? '', text))
    .map(({ added, removed, value }) => (added || removed ? value.replace(/^(?=.)/gm, added ? '+' : '-') : ''))
    .join('');

const values = (text: string, chart: string): SampleDeployment => ({ files: { 'v.yaml': text }, chart });
const sampleNamed = (name: string): SampleDeployment => DEPLOYMENTS[name] ?? { files: {} };

test.each<[string, SampleDeployment, Fix, string]>([
  [
    'the default of commonConfiguration, which may load modules',
    values('architecture: standalone\n', 'bitnami/redis@24.0.4'),
    directive('maxmemory 1gb'),
    '+master:\n+  configuration: |\n+    maxmemory 1gb\n',
  ],
  [
    'the default of commonConfiguration when that already sets the directive',
    values('sentinel:\n  enabled: true\n', 'bitnami/redis'),
    directive('save 60 1'),
    '+replica:\n+  extraFlags:\n+    - --save\n+    - "60"\n+    - "1"\n',
  ],
  [
    'the requests and limits of a preset',
    values('architecture: standalone\nmaster:\n  resourcesPreset: small\n', 'bitnami/redis'),
    { kind: 'memory', bytes: 2 ** 31 },
    '+  resources:\n+    requests:\n+      cpu: 500m\n+      memory: 512Mi\n+      ephemeral-storage: 50Mi\n+    limits:\n+      cpu: 750m\n+      memory: 2Gi\n+      ephemeral-storage: 2Gi\n',
  ],
  [
    'the output buffer limits of other client classes',
    values('redis:\n  config:\n    client-output-buffer-limit:\n    - pubsub 1mb 0 0\n', 'dandydev/redis-ha'),
    directive('client-output-buffer-limit replica 1gb 0 0'),
    '+    - replica 1gb 0 0\n',
  ],
  [
    'the size of a volume',
    values('dataStorage:\n  requestedSize: 50Gi\n', 'valkey/valkey@0.11.0'),
    { kind: 'volume' },
    '+  enabled: true\n',
  ],
  [
    'the variables that a service gets from an anchor',
    sampleNamed('Compose, Bitnami with anchors'),
    directive('appendfsync always'),
    '-    REDIS_EXTRA_FLAGS: --maxmemory 1gb --appendfsync no\n+    REDIS_EXTRA_FLAGS: --maxmemory 1gb --appendfsync always\n',
  ],
  [
    'the lines of a folded command',
    {
      files: {
        'c.yaml':
          'services:\n  a:\n    image: redis\n    command: >\n      redis-server\n      --appendfsync no\n      --port 7000\n',
      },
    },
    directive('appendfsync always'),
    '-      --appendfsync no\n+      --appendfsync always\n',
  ],
  [
    'the commands of clients whose host is called redis-server',
    {
      files: {
        'c.yaml':
          'services:\n  redis-server: { image: "redis:${TAG:-7.4}" }\n  app: { image: shop, command: wait-for redis-server }\n  ping: { image: redis, command: redis-cli -h redis-server ping }\n',
      },
    },
    { kind: 'appendOnly' },
    '-  redis-server: { image: "redis:${TAG:-7.4}" }\n+  redis-server: { image: "redis:${TAG:-7.4}", command: [redis-server, --appendonly, "yes"] }\n',
  ],
  [
    'a values file whose chart already has the value by default',
    values('{}\n', 'bitnami/redis'),
    { kind: 'appendOnly' },
    '',
  ],
  [
    'the ending of each line',
    { files: { 'c.yaml': 'services:\r\n  a:\n    image: redis\r\n' } },
    { kind: 'restart' },
    '+    restart: unless-stopped\r\n',
  ],
])('a fix preserves %s', (_what, sample, fix, change) => {
  expect(changeOf(sample, fix)).toBe(change);
});

test('the volume fix gives separate volumes to services that share their mounts through an anchor', () => {
  const sample = {
    files: {
      'c.yaml':
        'services:\n  a: &a\n    image: redis:8\n    volumes: [./logs:/logs]\n  b:\n    <<: *a\n    command: --replicaof a 6379\n',
    },
  };
  expect(changeOf(sample, { kind: 'volume' })).toBe(
    '-    volumes: [./logs:/logs]\n+    volumes: [./logs:/logs, a-data:/data]\n+    volumes:\n+      - ./logs:/logs\n+      - b-data:/data\n+volumes:\n+  a-data: {}\n+  b-data: {}\n',
  );
});

test('a fix counts as ineffective if it would override the Redis flags set in an env_file', () => {
  const sample = {
    files: { 'c.yaml': 'services:\n  a: { image: bitnami/redis, env_file: a.env }\n' },
    beside: { 'a.env': 'ALLOW_EMPTY_PASSWORD=yes\nREDIS_EXTRA_FLAGS=--maxmemory 1gb\n' },
  };
  const fix = directive('appendfsync always');
  const after = load(sample, fixed(sample, fix));
  expect(directiveOf(after.processes[0] ?? { directives: [] }, 'appendfsync')).toEqual(['always']);
  expect([takesEffect(fix, load(sample), after), takesEffect(fix, after, load(sample))]).toEqual([false, false]);
});
