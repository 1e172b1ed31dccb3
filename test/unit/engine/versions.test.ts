/** Tests the behaviour changes between server versions, before and after each change. */
import { beforeEach, expect, test } from 'vitest';
import { bytes } from '../../../engine/index.ts';
import { commandNames } from '../../../engine/server/catalogue/commandNames.ts';
import { VERSION_NAMES, type VersionName, versionOf } from '../../../engine/versions.ts';
import { EngineDeployment, PORT, textOf } from '../../support/engineDeployment.ts';

let deployment: EngineDeployment;
beforeEach(() => {
  deployment = new EngineDeployment();
});

test('a behaviour change in Redis 7.2 applies to all later Redis versions and to Valkey', () => {
  expect(VERSION_NAMES.filter((name) => versionOf(name).behaviour.waitsForOwnWrites)).toEqual([
    'redis-7.2',
    'redis-7.4',
    'redis-8.2',
    'redis-8.8',
    'valkey-8',
    'valkey-8.1',
    'valkey-9',
  ]);
});

/** Replication between versions, as on real Redis 7.0 to 8.8.0 and Valkey 9.1.2 with `repl-diskless-sync yes`. */
test.each<[follower: VersionName, primary: VersionName, isUp: boolean]>([
  ['redis-7.0', 'redis-7.2', false],
  ['redis-7.0', 'redis-8.2', false],
  ['redis-7.0', 'valkey-9', false],
  ['redis-8.2', 'redis-7.0', true],
  ['redis-8.2', 'valkey-9', true],
  ['valkey-9', 'redis-7.0', true],
  ['valkey-9', 'redis-8.2', false],
  ['valkey-9', 'valkey-8', true],
  ['valkey-8', 'valkey-9', true],
  ['redis-7.2', 'valkey-8', true],
  ['redis-8.8', 'redis-8.2', true],
  ['redis-8.2', 'redis-8.8', false],
  ['valkey-9', 'redis-8.8', false],
])('a %s replica can sync from a %s primary: %s', (follower, version, isUp) => {
  const primary = deployment.server('primary', '', undefined, version);
  const replica = deployment.server('replica', `replicaof ${primary.machine.address} ${PORT}`, undefined, follower);
  deployment.world.run(5);
  expect(deployment.session(replica).ask('INFO', 'replication')).toContain(
    `master_link_status:${isUp ? 'up' : 'down'}`,
  );
});

test.each<[VersionName, string, string, string]>([
  ['redis-7.0', '7.0.15', '1048576', ''],
  ['redis-8.2', '8.2.3', '1048576', ''],
  ['redis-8.8', '8.8.0', '1048576', ''],
  ['valkey-9', '7.2.4', '10485760', 'valkey_version:9.1.0'],
])('%s reports its version in INFO, and has its default backlog size', (version, compatible, backlog, more) => {
  const session = deployment.session(deployment.server('server', '', undefined, version));
  expect(session.ask('INFO', 'server')).toContain(`redis_version:${compatible}\r\n`);
  expect(session.ask('INFO', 'server')).toContain(more);
  expect(session.ask('CONFIG', 'GET', 'repl-backlog-size')).toEqual(['repl-backlog-size', backlog]);
});

test.each<[VersionName, number]>([
  ['redis-7.0', 0],
  ['redis-7.2', 1],
])("WAIT after a read waits for another client's write only before Redis 7.2 (%s)", (version, acknowledged) => {
  const primary = deployment.server('primary', '', undefined, version);
  const replica = deployment.server('replica', `replicaof ${primary.machine.address} ${PORT}`, undefined, version);
  deployment.world.run(2);
  const [writer, reader] = [deployment.session(primary), deployment.session(primary)];
  replica.process.pause();
  writer.ask('SET', 'key', 'value');
  reader.ask('GET', 'key');
  expect(reader.ask('WAIT', '1', '200')).toBe(acknowledged);
});

test.each<[VersionName, boolean]>([
  ['redis-7.0', false],
  ['redis-7.2', true],
])('in %s, a client killed during BGSAVE sees its connection close immediately: %s', (version, isLost) => {
  const server = deployment.server('server', 'rdb-key-save-delay 10000', undefined, version);
  const [operator, dropped] = [deployment.session(server), deployment.session(server)];
  operator.ask('DEBUG', 'POPULATE', '200');
  operator.ask('BGSAVE');
  operator.ask('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
  deployment.world.run(0.5);
  expect(dropped.isLost).toBe(isLost);
  deployment.world.run(3);
  expect(dropped.isLost).toBe(true);
});

test.each<[VersionName, RegExp]>([
  ['redis-7.0', /unknown subcommand 'SETINFO'/],
  ['redis-7.2', /^OK$/],
])('CLIENT SETINFO and WAITAOF exist only from Redis 7.2 on (%s)', (version, answer) => {
  const session = deployment.session(
    deployment.server('server', 'appendonly yes\nappendfsync always', undefined, version),
  );
  expect(textOf(session.ask('CLIENT', 'SETINFO', 'lib-name', 'mine'))).toMatch(answer);
  expect(session.ask('CLIENT', 'INFO')).toEqual(
    version === 'redis-7.0' ? expect.not.stringContaining('lib-name') : expect.stringContaining('lib-name=mine'),
  );
  const [, reached] = session.pipeline(['SET', 'k', 'v'], ['WAITAOF', '1', '0', '0']);
  if (version === 'redis-7.0') expect(textOf(reached)).toMatch(/^ERR unknown command 'WAITAOF'/);
  else expect(reached).toEqual([1, 0]);
});

test('WAITAOF replies when the first AOF rewrite ends, if its write was already synced', () => {
  const session = deployment.session(deployment.server('server', 'rdb-key-save-delay 1000000', undefined, 'redis-7.2'));
  session.ask('MSET', 'a', '1', 'b', '2');
  session.ask('CONFIG', 'SET', 'appendonly', 'yes');
  const beganMs = deployment.world.kernel.now / 1000;
  expect(session.pipeline(['SET', 'k', 'v'], ['WAITAOF', '1', '0', '4500'])[1]).toEqual([1, 0]);
  expect(deployment.world.kernel.now / 1000 - beganMs).toSatisfy((ms: number) => ms > 2000 && ms < 3500);
});

/** The fsync intervals are measured under continuous writes. */
test.each<[VersionName, boolean]>([
  ['redis-7.2', false],
  ['redis-7.4', true],
])('in %s, appendfsync everysec waits a full second after the first fsync: %s', (version, isWhole) => {
  const server = deployment.server('server', 'appendonly yes', undefined, version);
  const session = deployment.session(server);
  const syncedMs: number[] = [];
  for (let count = 0; count < 300; count++) {
    const seen = server.notes.length;
    session.ask('SET', 'k', String(count));
    deployment.world.run(0.01);
    if (server.notes.slice(seen).some((note) => note.kind === 'logged' && note.state === 'synced'))
      syncedMs.push(deployment.world.kernel.now / 1000);
  }
  const [first = 0, second = 0, third = 0] = syncedMs;
  // Allow 50 ms of slack for disk latency.
  expect(second - first >= 950).toBe(isWhole);
  expect(Math.round((third - second) / 100)).toBe(10);
});

/** The node has many keys when it receives REPLICAOF, so the full sync takes a while to flush them. */
test.each<[VersionName, boolean]>([
  ['redis-7.4', false],
  ['redis-8.2', true],
])('in %s, a replica replies LOADING while it flushes its old data: %s', (version, answers) => {
  const primary = deployment.server('primary', '', undefined, version);
  const replica = deployment.server('replica', '', undefined, version);
  const session = deployment.session(replica);
  session.ask('DEBUG', 'POPULATE', '300000');
  session.ask('REPLICAOF', primary.machine.address, String(PORT));
  const { kernel } = deployment.world;
  let silentMs = 0;
  const heard = new Set<string>();
  for (const begin = kernel.now; kernel.now - begin < 3_000_000;) {
    const asked = kernel.now;
    heard.add(textOf(session.ask('PING')).split(' ')[0] as string);
    silentMs = Math.max(silentMs, (kernel.now - asked) / 1000);
    deployment.world.run(0.01);
  }
  expect(silentMs < 200).toBe(answers);
  expect(heard.has('LOADING')).toBe(answers);
  expect(session.ask('DBSIZE')).toBe(0);
});

/** The replica loads slowly, and the primary has only a small output buffer and backlog for it. */
test.each<[VersionName, boolean]>([
  ['redis-7.4', false],
  ['redis-8.2', true],
])('in %s, a replica keeps receiving the replication stream while it loads a snapshot: %s', (version, reaches) => {
  const primary = deployment.server(
    'primary',
    'client-output-buffer-limit replica 100kb 0 0\nrepl-backlog-size 16kb',
    undefined,
    version,
  );
  const session = deployment.session(primary);
  session.ask('DEBUG', 'POPULATE', '1000');
  const replica = deployment.server(
    'replica',
    `replicaof ${primary.machine.address} ${PORT}\nkey-load-delay 2000\nloading-process-events-interval-bytes 1024`,
    undefined,
    version,
  );
  for (let count = 0; count < 300; count++) {
    session.ask('SET', `k${count}`, 'x'.repeat(1000));
    deployment.world.run(0.005);
  }
  deployment.world.run(8);
  const drops = primary.notes.filter((note) => note.kind === 'replica' && note.event === 'dropped');
  expect(drops.length === 0).toBe(reaches);
  if (reaches) expect(deployment.session(replica).ask('DBSIZE')).toBe(1300);
});

/** The directives come from the configuration files that ship with each version. */
test.each<[VersionName, string]>([
  ['redis-7.2', 'set-max-listpack-entries 128\nset-max-listpack-value 64\nlocale-collate ""'],
  ['redis-7.4', 'server-cpulist 0-7:2'],
  ['redis-8.2', 'set-max-listpack-entries 128\nhide-user-data-from-log yes'],
  ['redis-8.8', 'lookahead 8'],
  ['valkey-8', 'dual-channel-replication-enabled no\nhide-user-data-from-log yes'],
  ['valkey-9', 'primaryauth secret'],
])('%s accepts its newer directives, which Redis 7.0 rejects', (version, lines) => {
  const session = deployment.session(deployment.server('server', lines, undefined, version));
  const [name = ''] = lines.split(' ');
  expect(session.ask('CONFIG', 'GET', name)).toEqual([name, /^\S+ (\S+)/.exec(lines)?.[1]]);
  expect(() => deployment.server('older', lines)).toThrow('Bad directive or wrong number of arguments');
});

test.each<[VersionName, string]>([
  ['redis-7.0', '0.10000000000000001'],
  ['redis-7.2', '0.1'],
])('%s formats the score 0.1 as %s', (version, text) => {
  const session = deployment.session(deployment.server('server', '', undefined, version));
  session.ask('ZADD', 'z', '0.1', 'm');
  expect([session.ask('ZSCORE', 'z', 'm'), session.ask('ZRANGE', 'z', '0', '-1', 'WITHSCORES')]).toEqual([
    text,
    ['m', text],
  ]);
});

test.each<[VersionName, string]>([
  ['redis-8.8', 'flushdb'],
  ['valkey-9', 'flush-before-load'],
])('%s loads a snapshot from the socket with repl-diskless-load %s, even if it has data', (version, mode) => {
  const primary = deployment.server('primary', '', undefined, version);
  deployment.session(primary).ask('SET', 'new', '1');
  const replica = deployment.server('replica', `repl-diskless-load ${mode}\nsave ""`, undefined, version);
  const session = deployment.session(replica);
  session.ask('SET', 'old', '1');
  session.ask('REPLICAOF', primary.machine.address, String(PORT));
  deployment.world.run(5);
  expect(session.ask('KEYS', '*')).toEqual(['new']);
  expect(replica.process.directory.find(bytes('dump.rdb'))).toBeNull();
});

test.each([
  ['allkeys-lru', 0],
  ['allkeys-lrm', 20],
])('in redis-8.8 with %s, a key that was just read has an idle time of %i s', (policy, idleSeconds) => {
  const session = deployment.session(deployment.server('server', `maxmemory-policy ${policy}`, undefined, 'redis-8.8'));
  session.ask('SET', 'key', 'value');
  deployment.world.run(20);
  session.ask('GET', 'key');
  expect(session.ask('OBJECT', 'IDLETIME', 'key')).toBe(idleSeconds);
  session.ask('APPEND', 'key', 's');
  expect(session.ask('OBJECT', 'IDLETIME', 'key')).toBe(0);
});

test('redis-8.8 truncates slow log entries to the configured argument count and length', () => {
  const session = deployment.session(
    deployment.server(
      'server',
      'slowlog-log-slower-than 0\nslowlog-entry-max-argc 3\nslowlog-entry-max-string-len 4',
      undefined,
      'redis-8.8',
    ),
  );
  session.ask('MGET', 'a long key', 'b', 'c');
  expect(session.ask('SLOWLOG', 'GET', '1')).toEqual([
    expect.arrayContaining([['MGET', 'a lo... (6 more bytes)', '... (2 more arguments)']]),
  ]);
});

test.each(VERSION_NAMES.slice(1))('the list of the commands of %s equals the table of its server', (version) => {
  const session = deployment.session(deployment.server('server', '', undefined, version));
  const listed = [...commandNames(versionOf(version))].filter((name) => !name.startsWith('sentinel'));
  expect(new Set(listed)).toEqual(new Set(session.ask('COMMAND', 'LIST') as readonly string[]));
});

test('the list of the commands of redis-6.2 lacks those that Redis 7.0 has added', () => {
  const listed = commandNames(versionOf('redis-6.2'));
  const names = ['getdel', 'client|info', 'lmpop', 'function', 'cluster|shards'];
  expect(names.filter((name) => listed.has(name))).toEqual(['getdel', 'client|info']);
});
