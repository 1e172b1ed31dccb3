import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { ImageVersions } from '../../../../../sim/inputs/importers/imageVersions.ts';

const versionOf = (product: 'redis' | 'valkey', tag: string): string =>
  new ImageVersions(null).of({ product, tag }).version ?? 'redis-7.0';

test.each([
  ['redis', '5.0.14', 'redis-6.2'],
  ['redis', '6', 'redis-6.2'],
  ['redis', '6.2-alpine', 'redis-6.2'],
  ['redis', '7.0.15', 'redis-7.0'],
  ['redis', '7.2.5-debian-12-r0', 'redis-7.2'],
  ['redis', '7', 'redis-7.4'],
  ['redis', '7.4', 'redis-7.4'],
  ['redis', '8.0.1', 'redis-8.2'],
  ['redis', '8.4-alpine', 'redis-8.2'],
  ['redis', '8.6.2', 'redis-8.8'],
  ['redis', '8', 'redis-8.8'],
  ['redis', '10.0', 'redis-8.8'],
  ['redis', 'latest', 'redis-8.8'],
  ['redis', '', 'redis-8.8'],
  ['redis', 'alpine', 'redis-8.8'],
  ['valkey', '7.2', 'redis-7.2'],
  ['valkey', '8.1-bookworm', 'valkey-8.1'],
  ['valkey', '9', 'valkey-9'],
  ['valkey', 'latest', 'valkey-9'],
] as const)('the image %s:%s is simulated as %s', (product, tag, version) =>
  expect(versionOf(product, tag)).toBe(version),
);

const COMPOSE =
  'services:\n  a: { image: "redis:7.2" }\n  b: { image: "redis", command: redis-server --replicaof a 6379 }\n  c: { image: "redis:6.2", command: redis-server --replicaof a 6379 }\n';

test('each server gets the version of its image, and a note reports an assumed version', () => {
  const { processes, notes } = importDeployment([{ file: 'a.yaml', text: COMPOSE }], noOtherFiles);
  expect(processes.map(({ version }) => version)).toEqual(['redis-7.2', 'redis-8.8', 'redis-6.2']);
  expect(notes?.slice(0, 2)).toEqual([
    'the images correspond to Redis 6.2, Redis 7.2, Redis 8.8',
    'redis without a tag does not identify a version; assuming Redis 8.8',
  ]);
});

test('--as sets one version for all servers, whatever their images', () => {
  const as = (version: 'redis-7.0' | 'valkey-9') =>
    importDeployment([{ file: 'a.yaml', text: COMPOSE }], noOtherFiles, [], { as: version });
  expect(as('valkey-9').processes.map(({ version }) => version)).toEqual(['valkey-9', 'valkey-9', 'valkey-9']);
  expect(as('valkey-9').notes?.[0]).toBe('everything runs as Valkey 9');
  expect(as('redis-7.0').processes.every((process) => !('version' in process))).toBe(true);
  expect(as('redis-7.0').notes?.[0]).toBe(
    'everything runs as Redis 7.0.15, whatever the images say; --as has another version',
  );
});
