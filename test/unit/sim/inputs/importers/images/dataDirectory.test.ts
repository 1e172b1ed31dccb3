/** Tests whether the data of a Compose service outlives its container. */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import type { VersionName } from '../../../../../../engine/index.ts';
import { importDeployment } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';

const load = (service: string, dockerfile: string = '', as?: VersionName): Topology =>
  importDeployment(
    [{ file: 'c.yaml', text: `services:\n  a: { ${service} }\nvolumes: { data: }\n` }],
    (file) => {
      if (file.endsWith('Dockerfile')) return dockerfile;
      throw new ScenarioError(`${file}: file not found`);
    },
    [],
    as === undefined ? {} : { as },
  );

const keeps = (...given: Parameters<typeof load>): boolean | undefined => load(...given).processes[0]?.persistentData;

const isWarned = ({ warnings }: Topology): boolean => warnings.some((text) => text.includes('declares no volume'));

const DIGEST = `@sha256:${'0'.repeat(64)}`;

describe('the data directory without a mount', () => {
  test.each(['redis:6.2', 'redis:7', 'redis:7-alpine', 'redis:7.4.2', `mirror.example/library/redis:7.4${DIGEST}`])(
    'the image %s keeps its data in an anonymous volume',
    (image) => {
      expect([keeps(`image: "${image}"`), isWarned(load(`image: "${image}"`))]).toEqual([true, false]);
    },
  );

  test.each([
    'redis',
    'redis:latest',
    'redis:alpine',
    'redis:8',
    'redis:8.2-alpine',
    'redis:20.1',
    `redis${DIGEST}`,
    'valkey/valkey',
    'valkey/valkey:7.2',
    'valkey/valkey:9.0',
  ])('the image %s is assumed to declare no volume, and gives a warning unless /data is mounted', (image) => {
    expect([keeps(`image: "${image}"`), isWarned(load(`image: "${image}"`))]).toEqual([false, true]);
    const mounted = load(`image: "${image}", volumes: ["data:/data"]`);
    expect([mounted.processes[0]?.persistentData, isWarned(mounted)]).toEqual([true, false]);
  });

  test.each(['redis/redis-stack-server:7.4.0-v1', 'redis/redis-stack:6.2.6-v9', 'bitnami/redis:7.2'])(
    'the image %s does not keep its data without a mount',
    (image) => {
      expect(keeps(`image: "${image}", environment: [ALLOW_EMPTY_PASSWORD=yes]`)).toBe(false);
    },
  );

  test('--as does not change whether an image declares a volume', () => {
    expect([keeps('image: "redis:7.4"', '', 'valkey-9'), keeps('image: "redis:8"', '', 'redis-7.0')]).toEqual([
      true,
      false,
    ]);
  });
});

test.each([
  ['FROM redis:7.4', true],
  ['FROM redis:8', false],
  ['FROM redis:8\nVOLUME /data', true],
  ['FROM valkey/valkey:9.0\nENV D=/data\nVOLUME ["/logs", "$D/"]', true],
  ['FROM redis:8\nVOLUME /database', false],
  ['FROM redis:8 AS base\nVOLUME /data\nFROM base', true],
  ['FROM redis:8 AS other\nVOLUME /data\nFROM redis:8', false],
  ['FROM redis:8\nCOPY seed/ /data/', false],
  ['FROM redis:7.4\nWORKDIR /app', false],
  ['FROM redis:8\nWORKDIR /app\nVOLUME /app', true],
  ['FROM bitnami/redis:7.2\nENV ALLOW_EMPTY_PASSWORD=yes\nVOLUME /bitnami/redis/data', true],
])(
  'a service built from the Dockerfile %j keeps its data when its container is replaced: %s',
  (dockerfile, expected) => {
    expect(keeps('build: .', dockerfile)).toBe(expected);
  },
);

const STACK = 'image: redis/redis-stack-server, volumes: ["data:/data"]';
const SWARM = 'image: "redis:7.4", deploy: { update_config: { order: stop-first } }';

test.each([
  ['image: "redis:8", volumes: [/data]', true],
  ['image: "redis:7.4", working_dir: /tmp', false],
  ['image: "redis:8", working_dir: /srv, volumes: ["data:/srv"]', true],
  [STACK, true],
  [`${STACK}, environment: [REDIS_DATA_DIR=/tmp]`, false],
  [`${STACK}, command: redis-server`, false],
  [`${STACK}, command: redis-server --dir /data`, true],
  [SWARM, false],
  [`${SWARM}, volumes: [/data]`, false],
  [`${SWARM}, volumes: ["data:/data"]`, true],
])('a Compose service with %s keeps its data when its container is replaced: %s', (service, expected) => {
  expect(keeps(service)).toBe(expected);
});
