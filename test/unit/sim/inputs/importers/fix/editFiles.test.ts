import { describe, expect, test } from 'vitest';
import { editFiles, editsOf } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import type { Fix } from '../../../../../../sim/inputs/importers/fix/fix.ts';
import { placementText } from '../../../../../../sim/inputs/importers/fix/fix.ts';

const edited = (file: string, text: string, fix: Fix): string | null =>
  editFiles([{ file, text }], fix)?.[0]?.text ?? null;

const COMPOSE = `# ours
services:
  main:
    image: docker.io/bitnami/redis:7.2 # as in production
    environment:
      - REDIS_REPLICATION_MODE=master
      - ALLOW_EMPTY_PASSWORD=yes

  replica:
    image: 'bitnami/redis:7.2'
    deploy:
      replicas: 2
    environment:
      REDIS_REPLICATION_MODE: slave
      REDIS_MASTER_HOST: main
      ALLOW_EMPTY_PASSWORD: "yes"

  sentinel:
    image: bitnami/redis-sentinel:7.2
    environment:
      - REDIS_MASTER_HOST=main
      - REDIS_SENTINEL_QUORUM=1
`;

describe('fixes in a Compose file', () => {
  test('a quorum fix changes only the line of the Compose file that sets the quorum', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'quorum', quorum: 2 });
    expect(after).toBe(COMPOSE.replace('QUORUM=1', 'QUORUM=2'));
    expect(editsOf([{ file: 'c.yaml', text: COMPOSE }], [{ file: 'c.yaml', text: after ?? '' }])).toEqual([
      { file: 'c.yaml', line: 22, text: '- REDIS_SENTINEL_QUORUM=2', indent: 6 },
    ]);
  });

  test('a line whose indentation alone changed is not reported as an edit', () => {
    const before = 'a:\n  b:\n      c: 1\n      d: 2\n';
    expect(
      editsOf([{ file: 'c.yaml', text: before }], [{ file: 'c.yaml', text: 'a:\n  b:\n    c: 1\n    d: 3\n' }]),
    ).toEqual([{ file: 'c.yaml', line: 4, text: 'd: 3', indent: 4 }]);
  });

  test('a fix adds environment variables in both list and map syntax', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'directive', words: ['min-replicas-to-write', '1'] });
    expect(after).toContain('      - REDIS_EXTRA_FLAGS=--min-replicas-to-write 1\n');
    expect(after).toContain('      REDIS_EXTRA_FLAGS: --min-replicas-to-write 1\n');
    expect(after).toContain('image: docker.io/bitnami/redis:7.2 # as in production\n');
  });

  test('a password fix updates every service that needs it, and removes ALLOW_EMPTY_PASSWORD', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'password', password: 'secret' }) ?? '';
    expect(after).not.toContain('ALLOW_EMPTY_PASSWORD');
    expect(after.match(/REDIS_PASSWORD[=:] ?\$\{REDIS_PASSWORD:\?\}/g)).toHaveLength(2);
    expect(after.match(/REDIS_MASTER_PASSWORD[=:] ?\$\{REDIS_PASSWORD:\?\}/g)).toHaveLength(2);
  });

  test('a sentinel fix scales up the sentinel service, or adds one if there is none', () => {
    expect(edited('c.yaml', COMPOSE, { kind: 'sentinels', count: 3, quorum: 2 })).toContain(
      '    deploy:\n      replicas: 3\n',
    );
    const without = COMPOSE.slice(0, COMPOSE.indexOf('  sentinel:'));
    const after = edited('c.yaml', without, { kind: 'sentinels', count: 3, quorum: 2 }) ?? '';
    expect(after).toContain('  main-sentinel:\n    image: bitnami/redis-sentinel:7.2\n');
    expect(after).toContain('- REDIS_MASTER_HOST=main\n');
  });

  test('a fix for the official image adds its directives to the command line', () => {
    const text = 'services:\n  cache:\n    image: redis:7.0\n    command: redis-server --save ""\n';
    expect(edited('c.yaml', text, { kind: 'appendOnly' })).toContain(
      'command: redis-server --save "" --appendonly yes\n',
    );
    expect(edited('c.yaml', 'services:\n  cache:\n    image: redis:7.0\n', { kind: 'appendOnly' })).toContain(
      'command:\n      - redis-server\n      - --appendonly\n      - "yes"\n',
    );
  });

  test('arguments added by a fix are quoted like the existing arguments', () => {
    const text = 'services:\n  cache:\n    image: redis:7.0\n    command: ["redis-server", "--save", ""]\n';
    expect(edited('c.yaml', text, { kind: 'directive', words: ['min-replicas-to-write', '1'] })).toContain(
      '["redis-server", "--save", "", "--min-replicas-to-write", "1"]\n',
    );
  });

  test('a password fix adds -a to redis-cli, and does not edit commands that run in a shell', () => {
    const node = 'services:\n  node:\n    image: redis:7.0\n    command: redis-server --cluster-enabled yes\n';
    const password: Fix = { kind: 'password', password: 'secret' };
    const after = edited(
      'c.yaml',
      `${node}  init:\n    image: redis:7.0\n    command: redis-cli --cluster create node:6379 --cluster-yes\n`,
      password,
    );
    expect(after).toContain('command: redis-cli --cluster create node:6379 --cluster-yes -a ${REDIS_PASSWORD:?}\n');
    expect(after).toContain(
      '--cluster-enabled yes --requirepass ${REDIS_PASSWORD:?} --masterauth ${REDIS_PASSWORD:?}\n',
    );
    expect(
      edited('c.yaml', node.replace('redis-server', 'sh -c "redis-server').replace('yes\n', 'yes"\n'), password),
    ).toBeNull();
    expect(edited('c.yaml', node.replace('command: redis-server', 'entrypoint: redis-server'), password)).toContain(
      'yes --requirepass',
    );
  });

  test('a fix preserves the spacing and blank lines of the rest of the file', () => {
    const text = COMPOSE.replace('# ours\n', '# ours\n\n\nx-web:   {image: web, ports: [ 80 ]}   # spaced as it is\n')
      .replace('REDIS_MASTER_HOST: main', 'REDIS_MASTER_HOST:    main')
      .concat('\n\nnetworks: { a: {}, b: {} }\n\n');
    expect(edited('c.yaml', text, { kind: 'quorum', quorum: 2 })).toBe(text.replace('QUORUM=1', 'QUORUM=2'));
    const after = edited('c.yaml', text, { kind: 'directive', words: ['min-replicas-to-write', '1'] }) ?? '';
    expect(
      after
        .split('\n')
        .filter((line) => !line.includes('EXTRA_FLAGS'))
        .join('\n'),
    ).toBe(text);
  });

  test('a volume fix skips a scaled service, whose containers would share the volume', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'volume' }) ?? '';
    expect(after).toContain('- main-data:/bitnami/redis/data');
    expect(after).not.toContain('replica-data');
    expect(after).toContain('volumes:\n  main-data: {}\n');
  });

  test('editFiles returns null for a fix that the Compose file cannot express', () => {
    expect(edited('c.yaml', COMPOSE, { kind: 'place', machines: {}, zones: {} })).toBeNull();
    expect(edited('c.yaml', 'services:\n  app:\n    image: nginx\n', { kind: 'quorum', quorum: 2 })).toBeNull();
  });
});

describe('fixes in Helm values', () => {
  const VALUES =
    'cache:\n  # three of them\n  replica:\n    replicaCount: 3\n  commonConfiguration: |-\n    save ""\n  sentinel:\n    enabled: true\n    quorum: 1\n';

  test('a fix of Helm values is written under the key of the subchart', () => {
    expect(edited('v.yaml', VALUES, { kind: 'quorum', quorum: 2 })).toBe(VALUES.replace('quorum: 1', 'quorum: 2'));
    expect(edited('v.yaml', VALUES, { kind: 'downAfter', ms: 5000 })).toContain('    downAfterMilliseconds: 5000\n');
    expect(edited('v.yaml', VALUES, { kind: 'failoverTimeout', ms: 20_000 })).toContain('    failoverTimeout: 20000\n');
  });

  test('a directive fix is appended to an existing commonConfiguration', () => {
    expect(edited('v.yaml', VALUES, { kind: 'directive', words: ['min-replicas-to-write', '1'] })).toMatch(
      /commonConfiguration: \|-\n {4}save ""\n {4}min-replicas-to-write 1\n/,
    );
  });
});

describe('fixes in minimal Helm values', () => {
  test("a directive fix does not overwrite the chart's default configuration", () => {
    expect(
      edited('v.yaml', 'sentinel:\n  enabled: true\n', { kind: 'directive', words: ['min-replicas-to-write', '1'] }),
    ).toBe('sentinel:\n  enabled: true\nreplica:\n  configuration: |\n    min-replicas-to-write 1\n');
  });

  test("a volume fix enables persistence only for deployed pods, using the chart's key names", () => {
    expect(edited('v.yaml', 'sentinel:\n  enabled: true\n', { kind: 'volume' })).not.toContain('master');
    expect(edited('v.yaml', 'replica:\n  replicaCount: 2\n', { kind: 'volume' })).toContain(
      'master:\n  persistence:\n    enabled: true\n',
    );
    expect(edited('v.yaml', 'valkey:\n  replica:\n    replicaCount: 2\n', { kind: 'volume' })).toContain(
      '  primary:\n    persistence:\n      enabled: true\n',
    );
  });
});

describe('fixes in the values of other charts', () => {
  test.each<[string, string, Fix, string]>([
    [
      'redis-ha',
      'redis-ha: { replicas: 3, haproxy: {} }\n',
      { kind: 'downAfter', ms: 5000 },
      'down-after-milliseconds: 5000',
    ],
    [
      'redis-ha, a directive',
      'redis:\n  masterGroupName: x\n',
      { kind: 'directive', words: ['min-replicas-to-write', '2'] },
      'min-replicas-to-write: "2"',
    ],
    [
      'the official Valkey chart',
      'valkeyConfig: |\n  save 60 1\n',
      { kind: 'appendOnly' },
      'save 60 1\n  appendonly yes\n',
    ],
    [
      'redis-cluster',
      'cluster:\n  nodes: 6\n',
      { kind: 'password', password: 'x' },
      'usePassword: true\nexistingSecret: redis-password\n',
    ],
    [
      'Bitnami before version 14',
      'cluster:\n  slaveCount: 2\n',
      { kind: 'sentinels', count: 3, quorum: 2 },
      'slaveCount: 3\n',
    ],
  ])('a fix uses the value keys of the chart: %s', (_what, text, fix, expected) =>
    expect(edited('v.yaml', text, fix)).toContain(expected),
  );

  test('with several values files, a fix edits the last file that sets the value', () => {
    const files = [
      { file: 'a.yaml', text: 'sentinel:\n  enabled: true\n  quorum: 1\n' },
      { file: 'b.yaml', text: 'sentinel:\n  quorum: 1\n' },
      { file: 'c.yaml', text: 'image: {}\n' },
    ];
    expect(editFiles(files, { kind: 'quorum', quorum: 2 })?.map(({ text }) => text.includes('quorum: 2'))).toEqual([
      false,
      true,
      false,
    ]);
  });
});

describe('fixes in configuration files', () => {
  test('a fix in redis.conf replaces the existing line of a directive, or appends a line', () => {
    expect(edited('redis.conf', 'port 6379\nAppendOnly no\n', { kind: 'appendOnly' })).toBe(
      'port 6379\nappendonly yes\n',
    );
    expect(edited('redis.conf', 'port 6379', { kind: 'appendOnly' })).toBe('port 6379\nappendonly yes');
  });

  test('a fix in sentinel.conf applies to every monitored primary', () => {
    const text =
      'sentinel monitor a 10.0.0.1 6379 1\nsentinel monitor b 10.0.0.2 6379 1\nsentinel down-after-milliseconds a 100\n';
    expect(edited('sentinel.conf', text, { kind: 'quorum', quorum: 2 })).toBe(text.replaceAll('6379 1', '6379 2'));
    expect(edited('sentinel.conf', text, { kind: 'downAfter', ms: 5000 })).toBe(
      text.replace('a 100', 'a 5000').replace(/monitor b.*\n/, '$&sentinel down-after-milliseconds b 5000\n'),
    );
    expect(edited('sentinel.conf', text, { kind: 'failoverTimeout', ms: 20_000 })).toBe(
      text.replace(/monitor (.).*\n/g, '$&sentinel failover-timeout $1 20000\n'),
    );
    expect(edited('sentinel.conf', text, { kind: 'appendOnly' })).toBeNull();
  });
});

test("a fix that moves processes between machines is written as YAML that lists each machine's processes", () => {
  expect(placementText({ kind: 'place', machines: { m1: ['a', 'b'] }, zones: {} })).toBe('machines:\n  m1: [a, b]\n');
});
