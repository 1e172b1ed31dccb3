import { describe, expect, test } from 'vitest';
import { editFiles, editsOf } from '../../../../../sim/importers/fix/editFiles.ts';
import type { Fix } from '../../../../../sim/importers/fix/fix.ts';
import { placementText } from '../../../../../sim/importers/fix/fix.ts';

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

describe('mends in a compose file', () => {
  test('change the lines that say it, and no others', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'quorum', quorum: 2 });
    expect(after).toBe(COMPOSE.replace('QUORUM=1', 'QUORUM=2'));
    expect(editsOf([{ file: 'c.yaml', text: COMPOSE }], [{ file: 'c.yaml', text: after ?? '' }])).toEqual([
      { file: 'c.yaml', line: 22, text: '- REDIS_SENTINEL_QUORUM=2', indent: 6 },
    ]);
  });

  test('lines that only stand further left or right are none', () => {
    const before = 'a:\n  b:\n      c: 1\n      d: 2\n';
    expect(
      editsOf([{ file: 'c.yaml', text: before }], [{ file: 'c.yaml', text: 'a:\n  b:\n    c: 1\n    d: 3\n' }]),
    ).toEqual([{ file: 'c.yaml', line: 4, text: 'd: 3', indent: 4 }]);
  });

  test('reach variables in lists and in maps', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'directive', words: ['min-replicas-to-write', '1'] });
    expect(after).toContain('      - REDIS_EXTRA_FLAGS=--min-replicas-to-write 1\n');
    expect(after).toContain('      REDIS_EXTRA_FLAGS: --min-replicas-to-write 1\n');
    expect(after).toContain('image: docker.io/bitnami/redis:7.2 # as in production\n');
  });

  test('a password goes to everybody who needs it, and the permission to have none goes', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'password', password: 'secret' }) ?? '';
    expect(after).not.toContain('ALLOW_EMPTY_PASSWORD');
    expect(after.match(/REDIS_PASSWORD[=:] ?\$\{REDIS_PASSWORD:\?\}/g)).toHaveLength(2);
    expect(after.match(/REDIS_MASTER_PASSWORD[=:] ?\$\{REDIS_PASSWORD:\?\}/g)).toHaveLength(2);
  });

  test('sentinels are multiplied, or added where there are none', () => {
    expect(edited('c.yaml', COMPOSE, { kind: 'sentinels', count: 3, quorum: 2 })).toContain(
      '    deploy:\n      replicas: 3\n',
    );
    const without = COMPOSE.slice(0, COMPOSE.indexOf('  sentinel:'));
    const after = edited('c.yaml', without, { kind: 'sentinels', count: 3, quorum: 2 }) ?? '';
    expect(after).toContain('  main-sentinel:\n    image: bitnami/redis-sentinel:7.2\n');
    expect(after).toContain('- REDIS_MASTER_HOST=main\n');
  });

  test('the official image gets its directives on the command line', () => {
    const text = 'services:\n  cache:\n    image: redis:7.0\n    command: redis-server --save ""\n';
    expect(edited('c.yaml', text, { kind: 'appendOnly' })).toContain(
      'command: redis-server --save "" --appendonly yes\n',
    );
    expect(edited('c.yaml', 'services:\n  cache:\n    image: redis:7.0\n', { kind: 'appendOnly' })).toContain(
      'command:\n      - redis-server\n      - --appendonly\n      - "yes"\n',
    );
  });

  test('words are quoted as those beside them are', () => {
    const text = 'services:\n  cache:\n    image: redis:7.0\n    command: ["redis-server", "--save", ""]\n';
    expect(edited('c.yaml', text, { kind: 'directive', words: ['min-replicas-to-write', '1'] })).toContain(
      '["redis-server", "--save", "", "--min-replicas-to-write", "1"]\n',
    );
  });

  test('redis-cli gets what a client needs, and what a shell is told is left alone', () => {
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

  test("spacing and empty lines are nobody else's business", () => {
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

  test('containers of one service share no volume', () => {
    const after = edited('c.yaml', COMPOSE, { kind: 'volume' }) ?? '';
    expect(after).toContain('- main-data:/bitnami/redis/data');
    expect(after).not.toContain('replica-data');
    expect(after).toContain('volumes:\n  main-data: {}\n');
  });

  test('what it cannot say is left to others', () => {
    expect(edited('c.yaml', COMPOSE, { kind: 'place', machines: {}, zones: {} })).toBeNull();
    expect(edited('c.yaml', 'services:\n  app:\n    image: nginx\n', { kind: 'quorum', quorum: 2 })).toBeNull();
  });
});

describe('mends in Helm values', () => {
  const VALUES =
    'cache:\n  # three of them\n  replica:\n    replicaCount: 3\n  commonConfiguration: |-\n    save ""\n  sentinel:\n    enabled: true\n    quorum: 1\n';

  test('under the key of the subchart', () => {
    expect(edited('v.yaml', VALUES, { kind: 'quorum', quorum: 2 })).toBe(VALUES.replace('quorum: 1', 'quorum: 2'));
    expect(edited('v.yaml', VALUES, { kind: 'downAfter', ms: 5000 })).toContain('    downAfterMilliseconds: 5000\n');
    expect(edited('v.yaml', VALUES, { kind: 'failoverTimeout', ms: 20_000 })).toContain('    failoverTimeout: 20000\n');
  });

  test('directives join those that are there', () => {
    expect(edited('v.yaml', VALUES, { kind: 'directive', words: ['min-replicas-to-write', '1'] })).toMatch(
      /commonConfiguration: \|-\n {4}save ""\n {4}min-replicas-to-write 1\n/,
    );
  });
});

describe('mends in Helm values that say little', () => {
  test('a directive keeps the lines that the chart has by itself', () => {
    expect(
      edited('v.yaml', 'sentinel:\n  enabled: true\n', { kind: 'directive', words: ['min-replicas-to-write', '1'] }),
    ).toBe('sentinel:\n  enabled: true\nreplica:\n  configuration: |\n    min-replicas-to-write 1\n');
  });

  test('a volume is for the pods that there are, by the names of their chart', () => {
    expect(edited('v.yaml', 'sentinel:\n  enabled: true\n', { kind: 'volume' })).not.toContain('master');
    expect(edited('v.yaml', 'replica:\n  replicaCount: 2\n', { kind: 'volume' })).toContain(
      'master:\n  persistence:\n    enabled: true\n',
    );
    expect(edited('v.yaml', 'valkey:\n  replica:\n    replicaCount: 2\n', { kind: 'volume' })).toContain(
      '  primary:\n    persistence:\n      enabled: true\n',
    );
  });
});

describe('mends in the values of other charts', () => {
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
    ["Valkey's own", 'valkeyConfig: |\n  save 60 1\n', { kind: 'appendOnly' }, 'save 60 1\n  appendonly yes\n'],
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
  ])('%s', (_what, text, fix, expected) => expect(edited('v.yaml', text, fix)).toContain(expected));

  test('of several files the one that has the last word', () => {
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

describe('mends in configuration files', () => {
  test('the last line of a directive is changed, or one is added', () => {
    expect(edited('redis.conf', 'port 6379\nAppendOnly no\n', { kind: 'appendOnly' })).toBe(
      'port 6379\nappendonly yes\n',
    );
    expect(edited('redis.conf', 'port 6379', { kind: 'appendOnly' })).toBe('port 6379\nappendonly yes');
  });

  test('of a sentinel: for every primary that it watches', () => {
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

test('a placement is a file of its own', () => {
  expect(placementText({ kind: 'place', machines: { m1: ['a', 'b'] }, zones: {} })).toBe('machines:\n  m1: [a, b]\n');
});
