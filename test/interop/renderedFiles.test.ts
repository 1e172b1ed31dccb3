/**
 * Deployment files import to the same topology as the output of the tools that resolve them: `docker-compose config`
 * and `kubectl kustomize`. Neither needs a daemon or a cluster.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { type YAMLMap, parseDocument, visit } from 'yaml';
import { readerBeside } from '../../scenarios/node/io/files.ts';
import { COMPOSE_KEYS } from '../../sim/inputs/importers/unread/composeKeys.ts';
import { type DeploymentFile, importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { editFiles } from '../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../sim/inputs/importers/fix/fix.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { type Texts, withoutOrigins } from '../support/deploymentTexts.ts';
import { refusalOf } from '../support/sim/refusalOf.ts';
import { reportMissing } from '../support/requireTool.ts';

const root = mkdtempSync(join(tmpdir(), 'faultline-rendered-'));
afterAll(() => rmSync(root, { recursive: true }));

const folderWith = (files: Texts): string => {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
};

type Run = (folder: string, words: readonly string[]) => string;

/** Registers the tests if `.ci/install` has installed the program, and one skipped test if not. */
const requireProgram = (name: string, tests: (run: Run) => void): void => {
  const program = resolve('build/tools/bin', name);
  if (!existsSync(program)) reportMissing(`${name}: .ci/install gets it`);
  else
    tests((cwd, words) => execFileSync(program, words, { cwd, encoding: 'utf8', env: { HOME: root }, stdio: 'pipe' }));
};

const load = (folder: string, ...files: readonly string[]): Topology =>
  importDeployment(
    files.map((file, index) => ({
      file,
      text: readFileSync(join(folder, file), 'utf8'),
      ...(index > 0 ? { isChange: true } : {}),
    })),
    readerBeside(folder),
  );

const loadOutput = (folder: string, text: string): Topology =>
  importDeployment([{ file: 'rendered.yaml', text }], readerBeside(folder));

/**
 * Returns the topology without its order and generated addresses. Compose sorts the services, and the importer assigns
 * addresses in service order.
 */
const inAnyOrder = ({ machines, processes, cluster, published = [] }: Topology): unknown => ({
  machines: new Set(
    machines.map(({ address, ...machine }) => (address.startsWith('10.0.0.') ? machine : { ...machine, address })),
  ),
  processes: new Set(processes.map(({ origin: _origin, ...process }) => process)),
  cluster,
  published: new Set(published),
});

const SEEDS = readdirSync('scenarios/seeds').filter((name) => name.endsWith('.compose.yaml'));

const PROJECTS: Readonly<Record<string, Texts>> = {
  ...Object.fromEntries(
    SEEDS.map((name) => [name, { 'compose.yaml': readFileSync(join('scenarios/seeds', name), 'utf8') }]),
  ),
  'variables and env_file': {
    'compose.yaml': `services:
  main:
    image: bitnami/redis:\${TAG:-7.0}
    env_file: [redis.env]
    environment: { REDIS_AOF_ENABLED: "\${AOF:-\${FALLBACK:-yes}}" }
    mem_limit: 256m
    stop_grace_period: 1m30s
    restart: on-failure:3
`,
    '.env': 'TAG=7.2\nFALLBACK=no\nWORD="open sesame"\n',
    'redis.env': '# ours\nREDIS_PASSWORD=${WORD}\nREDIS_AOF_ENABLED=yes\n',
  },
  'extends, include and mounted files': {
    'compose.yaml': `include: [copies/compose.yaml]
services:
  main:
    extends: { file: common.yaml, service: redis }
    volumes: ["./main.conf:/etc/redis.conf:ro"]
    ports: ["127.0.0.1:7000:6379"]
`,
    'common.yaml':
      'services:\n  redis: { image: "redis:7.4", command: /etc/redis.conf, volumes: ["./common.conf:/etc/redis.conf"], restart: always }\n',
    'common.conf': 'maxmemory 1mb\n',
    'main.conf': 'maxmemory 2mb\n',
    'copies/compose.yaml':
      'services:\n  copy: { image: "redis:7.4", command: /c/r.conf, volumes: ["./conf:/c"], deploy: { replicas: 2 } }\n',
    'copies/conf/r.conf': 'replicaof main 6379\n',
  },
  'an override file': {
    'compose.yaml': `services:
  main: { image: "redis:7.0", command: --appendonly yes, restart: always, tmpfs: [/data], labels: [faultline.zone=a] }
`,
    'compose.prod.yaml':
      'services:\n  main: { command: [redis-server, --save, ""], tmpfs: !reset [], labels: { faultline.machine: m1 } }\n',
  },
  'anchors, scripts and extra_hosts': {
    'compose.yaml': `x-redis: &redis { image: "redis:7.2", extra_hosts: ["db:172.30.0.10"] }
services:
  main: { <<: *redis, networks: { default: { ipv4_address: 172.30.0.10 } } }
  copy: { <<: *redis, command: [sh, -c, "HOST=db; exec redis-server --replicaof $$HOST 6379"] }
  own: { image: "bitnami/redis:7.2", command: redis-server --dir /bitnami --replicaof main 6379 }
networks: { default: { ipam: { config: [{ subnet: 172.30.0.0/24 }] } } }
`,
  },
};

const FIXES: readonly Fix[] = [
  { kind: 'directive', words: ['appendfsync', 'always'] },
  { kind: 'appendOnly' },
  { kind: 'downAfter', ms: 4000 },
  { kind: 'restart' },
  { kind: 'volume' },
  { kind: 'grace', seconds: 120 },
];

describe('docker-compose config', () =>
  requireProgram('docker-compose', (run) => {
    test.each(Object.entries(PROJECTS))(
      'a Compose project and its docker-compose config output import as the same deployment: %s',
      (_name, files) => {
        const folder = folderWith(files);
        const given = Object.keys(files).filter((name) => name.startsWith('compose.'));
        const output = run(folder, [...given.flatMap((name) => ['-f', name]), 'config']);
        expect(inAnyOrder(loadOutput(folder, output))).toEqual(inAnyOrder(load(folder, ...given)));
      },
    );

    test.each(Object.entries(PROJECTS))(
      'a fixed Compose project and its docker-compose config output import as the same deployment: %s',
      (_name, files) => {
        const given = Object.keys(files).filter((name) => name.startsWith('compose.'));
        const fixed = FIXES.reduce<readonly DeploymentFile[]>(
          (before, fix) => editFiles(before, fix) ?? before,
          given.map((file) => ({ file, text: files[file] ?? '' })),
        );
        const folder = folderWith({ ...files, ...Object.fromEntries(fixed.map(({ file, text }) => [file, text])) });
        const output = run(folder, [...given.flatMap((name) => ['-f', name]), 'config']);
        expect(inAnyOrder(loadOutput(folder, output))).toEqual(inAnyOrder(load(folder, ...given)));
        // The project with common.yaml gets no fix, because its server is defined in files that are not passed.
        expect(output.includes('appendfsync')).toBe(!('common.yaml' in files));
      },
    );
  }));

interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly oneOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: unknown;
}

/** Yields the path and the keys of each map in a JSON Schema that allows no other keys. */
function* closedMaps(schema: Schema, root: Schema, path: string): Generator<readonly [string, readonly string[]]> {
  const { $ref, oneOf = [], items, properties, patternProperties = {}, additionalProperties } = schema;
  const referred = $ref === undefined ? [] : [root.$defs?.[$ref.replace(/.*\//, '')]];
  for (const same of [...referred, ...oneOf, items]) if (same !== undefined) yield* closedMaps(same, root, path);
  if (properties !== undefined && additionalProperties === false) yield [path, Object.keys(properties).sort()];
  const named = Object.entries(patternProperties).flatMap(([key, one]) => (key === '^x-' ? [] : [['*', one] as const]));
  for (const [key, one] of [...Object.entries(properties ?? {}), ...named])
    yield* closedMaps(one, root, path === '' ? key : `${path}.${key}`);
}

describe('the keys of docker-compose', () =>
  requireProgram('docker-compose', (run) => {
    test('each known map has the keys of the schema in the program', () => {
      const program = readFileSync('build/tools/bin/docker-compose');
      const start = program.lastIndexOf('{', program.indexOf('"Compose Specification"'));
      const schema = JSON.parse(program.toString('utf8', start, program.indexOf('\n}', start) + 2)) as Schema;
      const real = new Map(closedMaps(schema, schema, ''));
      for (const [path, keys] of COMPOSE_KEYS) expect([path, keys.toSorted()]).toEqual([path, real.get(path)]);
    });

    const TEXT = `x-base: &base { image: "redis:7.4" }
services:
  main:
    <<: *base
    environment: { A: b }
    labels: { a: b }
    deploy: { resources: { limits: { memory: 1g } }, restart_policy: { condition: any } }
    healthcheck: { test: redis-cli ping }
    volumes: [{ type: volume, source: data, target: /data, volume: { nocopy: true } }]
    networks: { back: { aliases: [db] } }
    ports: [{ target: 6379 }]
  web:
    build: { context: ., args: { A: b } }
    profiles: [web]
    depends_on: { main: { condition: service_started } }
    logging: { options: { tag: a } }
volumes: { data: { driver_opts: { type: none } } }
networks: { back: { ipam: { config: [{ subnet: 172.30.0.0/24 }] } } }
`;
    const refuses = (read: () => unknown, pattern: RegExp): boolean => {
      try {
        read();
        return false;
      } catch (error) {
        return pattern.test(String(error));
      }
    };

    test.each(['unheard', 'x-unheard'])('the key %s is refused in the same maps', (key) => {
      const document = parseDocument(TEXT);
      const maps: YAMLMap[] = [];
      visit(document, { Map: (_, map) => void maps.push(map) });
      const verdicts = maps.map((map) => {
        map.set(key, 'a');
        const folder = folderWith({ 'compose.yaml': String(document) });
        map.delete(key);
        return [
          refuses(() => load(folder, 'compose.yaml'), /does not accept this key/),
          refuses(() => run(folder, ['config']), /additional propert/i),
        ];
      });
      expect(verdicts.map(([own]) => own)).toEqual(verdicts.map(([, real]) => real));
      expect(verdicts.some(([own]) => own)).toBe(key === 'unheard');
    });

    test('a profile with an empty name is active by default', () => {
      const folder = folderWith({ 'compose.yaml': 'services: { main: { image: redis, profiles: ["", db] } }\n' });
      expect(run(folder, ['config', '--services'])).toBe('main\n');
      expect(load(folder, 'compose.yaml').processes).toHaveLength(1);
    });
  }));

const BASE: Texts = {
  'base/kustomization.yaml': `resources: [set.yaml]
configMapGenerator: [{ name: config, files: [redis.conf] }]
secretGenerator: [{ name: word, literals: [WORD=base, SIZE=1mb] }]
`,
  'base/redis.conf': 'appendonly yes\n',
  'base/set.yaml': `apiVersion: v1
kind: Service
metadata: { name: cache }
spec: { clusterIP: None, selector: { app: cache } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache }
spec:
  serviceName: cache
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      containers:
        - name: redis
          image: redis:7.0
          args: [/etc/redis/redis.conf, --requirepass, $(WORD), --maxmemory, $(SIZE)]
          envFrom: [{ secretRef: { name: word } }]
          volumeMounts: [{ name: config, mountPath: /etc/redis }]
      volumes: [{ name: config, configMap: { name: config } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec: { template: { spec: { containers: [{ name: web, image: shop/web }] } } }
`,
  'live/own.conf': 'save ""\n',
  'live/word.env': '# ours\nWORD=live\n',
  'part/kustomization.yaml':
    'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nimages: [{ name: redis, newName: valkey/valkey, newTag: "8.1" }]\n',
};

const overlay = (change: string): string =>
  folderWith({ ...BASE, 'live/kustomization.yaml': `resources: [../base]\n${change}\n` });

describe('kubectl kustomize', () =>
  requireProgram('kubectl', (run) => {
    test.each([
      '',
      'namespace: shop',
      'images: [{ name: redis, newTag: "7.4" }]\nreplicas: [{ name: cache, count: 3 }]',
      'components: [../part]',
      'labels: [{ pairs: { tier: data }, includeSelectors: true }]',
      'configMapGenerator: [{ name: config, behavior: replace, files: [redis.conf=own.conf] }]',
      'secretGenerator: [{ name: word, behavior: merge, envs: [word.env] }]',
      'patches: [{ target: { name: web }, patch: "- { op: add, path: /spec/replicas, value: 2 }" }]',
    ])('a Kustomize overlay with %j and its kubectl kustomize output import as the same deployment', (change) => {
      const folder = overlay(change);
      expect(withoutOrigins(loadOutput(folder, run(folder, ['kustomize', 'live'])))).toEqual(
        withoutOrigins(load(folder, 'live/kustomization.yaml')),
      );
    });

    test('the error for an unsupported Kustomize patch suggests a kubectl command whose output can be imported', () => {
      const folder = overlay(
        'patches: [{ target: { kind: StatefulSet }, patch: "- { op: add, path: /spec/replicas, value: 2 }" }]',
      );
      const [, words = ''] =
        /kubectl (.*) \| npx --no -- faultline check -$/.exec(
          refusalOf(() => load(folder, 'live/kustomization.yaml')),
        ) ?? [];
      expect(loadOutput(folder, run(folder, words.split(' '))).processes.map(({ name }) => name)).toEqual([
        'cache-0',
        'cache-1',
      ]);
    });
  }));
