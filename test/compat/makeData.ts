/**
 * Generates the data directories of a corpus generation with this build's servers and sentinel. `data/written.redis`
 * has the write commands and `data/asked.redis` the queries, one per line. The replies are saved alongside them.
 *
 * Local ports are replaced with 7001 and up, and local directories with `.`.
 */
import { copyFileSync, cpSync, mkdirSync, mkdtempDisposableSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeCluster, withNodes } from '../support/clusterNodes.ts';
import { type ServerProcess, eventually, startServerProcess, withServers } from '../support/redisServer.ts';
import { SentinelDeployment } from '../support/sentinelDeployment.ts';
import { repliesTo, rewriteAof, sendWrites } from './dataSet.ts';

const FIRST_PORT = 7001;
/** The command before which one AOF is rewritten, so that it has an RDB preamble followed by commands. */
const MIDDLE = 'XACK';

/** Generates the data files in `directory`, which must contain `written.redis` and `asked.redis`. */
export const makeData = async (directory: string): Promise<void> => {
  const written = readFileSync(join(directory, 'written.redis'), 'latin1');
  const middle = written.indexOf(`\n${MIDDLE} `) + 1;
  const asked = readFileSync(join(directory, 'asked.redis'), 'latin1');
  const place = (name: string): string => join(directory, name);
  await saveServerFiles(['--appendonly', 'no'], place('snapshot'), ['dump.rdb'], async (server) => {
    sendWrites(server.port, written);
    server.cli('SAVE');
  });
  await withServers([startServerProcess('faultline', [], [], [], null, place('snapshot'))], async (server) => {
    writeFileSync(place('answers.txt'), repliesTo(server.port, asked), 'latin1');
  });
  rmSync(place('snapshot/server.log'));
  await saveServerFiles(
    ['--appendonly', 'yes', '--aof-timestamp-enabled', 'yes'],
    place('append-only'),
    ['appendonlydir'],
    async (server) => {
      sendWrites(server.port, written.slice(0, middle));
      await rewriteAof(server);
      sendWrites(server.port, written.slice(middle));
    },
  );
  await saveServerFiles(
    ['--appendonly', 'yes', '--aof-use-rdb-preamble', 'no'],
    place('append-only-text'),
    ['appendonlydir'],
    async (server) => {
      sendWrites(server.port, written);
      await rewriteAof(server);
    },
  );
  await makeConfiguration(place('configuration'));
  await makeSentinel(place('sentinel.conf'));
  await makeNodes(place('nodes.conf'));
};

/** Starts a server, calls `use`, stops the server and copies its `files` to the directory `place`. */
const saveServerFiles = async (
  directives: readonly string[],
  place: string,
  files: readonly string[],
  use: (server: ServerProcess) => Promise<void>,
): Promise<void> => {
  rmSync(place, { recursive: true, force: true });
  mkdirSync(place, { recursive: true });
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-corpus-'));
  const server = await startServerProcess('faultline', directives, [], [], null, directory.path);
  try {
    await use(server);
  } finally {
    await server.stop('SIGTERM');
  }
  for (const file of files) cpSync(join(directory.path, file), join(place, file), { recursive: true });
};

/**
 * Starts a server from `written.conf` in `place`, applies changes, and saves the files of CONFIG REWRITE and ACL SAVE
 * there.
 */
const makeConfiguration = async (place: string): Promise<void> => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-corpus-'));
  const file = join(directory.path, 'redis.conf');
  copyFileSync(join(place, 'written.conf'), file);
  writeFileSync(join(directory.path, 'users.acl'), 'user default on nopass ~* &* +@all\n');
  await withServers([startServerProcess('faultline', [], [], [file], null, directory.path)], async (server) => {
    sendWrites(server.port, readFileSync(join(place, 'changed.redis'), 'latin1'));
    writeFileSync(
      join(place, 'redis.conf'),
      anonymous(readFileSync(file, 'latin1'), directory.path, [server.port]),
      'latin1',
    );
    copyFileSync(join(directory.path, 'users.acl'), join(place, 'users.acl'));
  });
};

/** Saves a sentinel's configuration after a failover among a primary, two replicas and two sentinels. */
const makeSentinel = (file: string): Promise<void> =>
  SentinelDeployment.with(
    {
      servers: ['faultline', 'faultline', 'faultline'],
      sentinels: ['faultline', 'faultline'],
      quorum: 2,
      lines: [
        'sentinel parallel-syncs mymain 2',
        'sentinel auth-user mymain watcher',
        'sentinel auth-pass mymain secret',
        'sentinel resolve-hostnames yes',
      ],
    },
    async ({ servers, sentinels }) => {
      const [watcher] = sentinels;
      const old = servers[0]?.port ?? 0;
      if (watcher === undefined) throw new Error('no sentinel was started');
      watcher.cli('SENTINEL', 'FAILOVER', 'mymain');
      await eventually(
        () => watcher.configuration(),
        (text) => /config-epoch mymain [1-9]/.test(text) && text.includes(`known-replica mymain 127.0.0.1 ${old}`),
      );
      const ports = [...servers.map(({ port }) => port), ...sentinels.map(({ port }) => port)];
      writeFileSync(file, anonymous(watcher.configuration(), join(watcher.file, '..'), ports), 'latin1');
    },
  );

/** Saves the nodes.conf of a cluster of three primaries, one of which is migrating a slot. */
const makeNodes = (file: string): Promise<void> =>
  withNodes(['faultline', 'faultline', 'faultline'], async (nodes) => {
    await makeCluster(nodes);
    const [first, second] = nodes;
    if (first === undefined || second === undefined) throw new Error('no nodes were started');
    first.cli('CLUSTER', 'SETSLOT', '42', 'MIGRATING', second.name);
    first.cli('CLUSTER', 'SAVECONFIG');
    writeFileSync(
      file,
      anonymous(
        readFileSync(join(first.directory, 'nodes.conf'), 'latin1'),
        first.directory,
        nodes.map(({ port }) => port),
      ),
      'latin1',
    );
  });

const BUS_OFFSET = 10_000;

const anonymous = (text: string, directory: string, ports: readonly number[]): string =>
  ports.reduce(
    (all, port, index) =>
      all
        .replaceAll(String(port + BUS_OFFSET), String(FIRST_PORT + index + BUS_OFFSET))
        .replaceAll(String(port), String(FIRST_PORT + index)),
    text.replaceAll(directory, '.'),
  );
