/** The causes for which a real server cannot load its files, or does not stop. They need the real machine. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { VersionName } from '../../../../engine/versions.ts';
import { freePort } from '../../../support/redisServer.ts';
import { serverOf } from '../../../support/versionPrograms.ts';
import { ServerUnderTest } from '../messages/processCases.ts';
import { untilReply } from '../messages/rowCases.ts';
import type { Cause, Situation } from './trial.ts';

/** The first two keys are in the base file of an AOF, and the others follow it. */
const KEYS = ['base1', 'base2', 'incr1', 'incr2', 'incr3'];
const AOF = '--appendonly yes --appendfsync always';

interface Files {
  /** The version that writes the files, if another one reads them. */
  readonly writer?: VersionName;
  readonly writing?: string;
  readonly reading?: string;
  readonly isSnapshot?: true;
  readonly lastCommand?: string;
  /** Changes the file whose name matches, or deletes it by returning null. Before Redis 7, an AOF is one file. */
  readonly damage?: readonly [file: RegExp, change: (text: string) => string | null];
  readonly covered?: Situation['covered'];
}

const pathsIn = (directory: string): string[] =>
  readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

const contentsOf = (directory: string): string =>
  JSON.stringify(pathsIn(directory).map((path) => [path, readFileSync(path, 'latin1')]));

const keysOf = (server: ServerUnderTest): string[] => server.cli('KEYS *').split('\n');

const writeKeys = async (server: ServerUnderTest, { isSnapshot, lastCommand }: Files): Promise<void> => {
  server.cli('MSET base1 value');
  server.cli('MSET base2 value');
  if (!isSnapshot) {
    server.cli('BGREWRITEAOF');
    await server.prints(/AOF rewrite finished/);
  }
  for (const key of KEYS.slice(2)) server.cli(`SET ${key} value`);
  if (lastCommand !== undefined) server.cli(lastCommand);
  server.cli(isSnapshot ? 'SHUTDOWN SAVE' : 'SHUTDOWN NOSAVE');
  await server.end();
};

const filesSituation = async (reader: VersionName, files: Files): Promise<Situation> => {
  const { writer = reader, writing = '', reading = '', damage, covered = {} } = files;
  const author = new ServerUnderTest(writer, await freePort());
  const [{ directory }, mode, servers] = [author, files.isSnapshot ? '' : AOF, [author]];
  /** Returns the log of a start on the files, and the keys that the server then has. */
  const load = async (version: VersionName, directives: string) => {
    const server = new ServerUnderTest(version, await freePort());
    servers.push(server);
    server.launch(server.words(`${mode} --dir ${directory} ${directives}`));
    const keys = (await server.isReady()) ? keysOf(server) : [];
    if (keys.length > 0 && rewrites) {
      server.cli('BGREWRITEAOF');
      await server.prints(/AOF rewrite finished/);
    }
    await server.kill();
    return { log: server.log(), keys };
  };
  let [rewrites, next] = [false, () => load(reader, reading)];
  await author.start(`${mode} ${writing}`);
  await writeKeys(author, files);
  if (damage !== undefined) {
    const path = pathsIn(directory).find((one) => damage[0].test(one)) ?? join(directory, 'appendonly.aof');
    const changed = damage[1](readFileSync(path, 'latin1'));
    if (changed === null) rmSync(path);
    else writeFileSync(path, changed, 'latin1');
  }
  const { log } = await next();
  const found = contentsOf(directory);
  const named = pathsIn(directory).find((path) => log.trimEnd().split('\n').at(-1)?.includes(basename(path)));
  const fix = (path: string | undefined): boolean => {
    const tool = join(dirname(serverOf(reader)), 'redis-check-aof');
    return path !== undefined && spawnSync(tool, ['--fix', path], { input: 'y\n' }).status === 0;
  };
  const away = (path: string): void => {
    mkdirSync(join(directory, 'away'), { recursive: true });
    if (existsSync(path)) renameSync(path, join(directory, 'away', basename(path)));
  };
  const mustStart = async (): Promise<void> => {
    const { log: again } = await next();
    if (!again.includes('Ready to accept')) throw new Error(`the server does not start:\n${again}`);
  };
  return {
    logs: { 'server.log': log },
    keys: KEYS,
    covered,
    steps: {
      // If the tool refuses the manifest, a reader tries the file that the message names.
      fixAof: () => fix(pathsIn(directory).find((path) => /\.manifest$|\/appendonly\.aof$/.test(path))) || fix(named),
      loadTruncated: () => (next = () => load(reader, `${reading} --aof-load-truncated yes`)),
      runWriter: () => damage === undefined && (next = () => load(writer, writing)) && mustStart(),
      moveFile: () => (away(named ?? join(directory, 'dump.rdb')), mustStart()),
      moveFiles: () => {
        for (const name of ['dump.rdb', 'appendonlydir', 'appendonly.aof']) away(join(directory, name));
        return mustStart();
      },
      rewriteAof: async () => {
        rewrites = true;
        await next();
      },
    },
    // A server may shorten a file in one start, and succeed only in the next.
    survivors: async () => {
      await next();
      return contentsOf(directory) === found ? KEYS : (await next()).keys;
    },
    end: async () => {
      for (const server of servers) await server.kill();
      for (const server of servers) rmSync(server.directory, { recursive: true, force: true });
    },
  };
};

const cause = (title: string, rows: readonly string[], files: Files, except: readonly VersionName[] = []): Cause => ({
  title,
  rows,
  except,
  arrange: (version) => filesSituation(version, files),
});

const [INCR, BASE, OLD] = [/\.incr\./, /\.base\./, ['redis-6.2'] as const];
const [STRICT, AS_TEXT] = ['--aof-load-truncated no', '--aof-use-rdb-preamble no'];
const losing = (incompleteEnd: string[], afterDamage: string[] = incompleteEnd) => ({ incompleteEnd, afterDamage });

/** A primary runs an endless script that has written. It restarts on its snapshot, and its replica follows. */
const endlessScript = async (version: VersionName): Promise<Situation> => {
  const [primary, replica] = [
    new ServerUnderTest(version, await freePort()),
    new ServerUnderTest(version, await freePort()),
  ];
  const directives = '--lua-time-limit 10 --repl-diskless-sync yes --repl-diskless-sync-delay 0';
  const until = (command: string, part: string) =>
    untilReply({ cli: (...words) => replica.cli(words.join(' ')) }, command, part);
  await primary.start(directives);
  await replica.start(`--replicaof 127.0.0.1 ${primary.port}`);
  await until('INFO replication', 'link_status:up');
  for (const command of ['SET saved value', 'SAVE', 'SET unsaved value']) primary.cli(command);
  await until('GET unsaved', 'value');
  void primary.send(`EVAL "redis.call('set', 'k', 1) while true do end" 0\r\n`);
  await primary.prints(/script detected/);
  return {
    logs: { 'primary.log': primary.log() },
    keys: ['saved', 'unsaved'],
    // The replica has the unsaved write, so a reader expects to keep it unless the advice names the replicas.
    covered: { replicasToo: ['unsaved'] },
    steps: {
      stopUnsaved: async (advice) => {
        void primary.send(`SHUTDOWN NOSAVE${advice.includes('NOW') && version !== 'redis-6.2' ? ' NOW' : ''}\r\n`);
        await primary.end();
        await primary.start(directives);
        await replica.prints(/Finished with success[^]*Finished with success/);
      },
    },
    survivors: async () => keysOf(replica),
    end: async () => {
      for (const server of [primary, replica]) {
        await server.kill();
        rmSync(server.directory, { recursive: true, force: true });
      }
    },
  };
};

export const FILE_CAUSES: readonly Cause[] = [
  cause('an intact AOF is loaded', ['data-loaded'], {}),
  cause('the last write to the AOF was interrupted', ['aof-unexpected-end'], {
    damage: [INCR, (text) => text.slice(0, -4)],
    reading: STRICT,
    covered: losing(['incr3']),
  }),
  cause('the AOF ends inside a transaction', ['aof-unexpected-end'], {
    damage: [INCR, (text) => `${text}*1\r\n$5\r\nMULTI\r\n`],
    reading: STRICT,
  }),
  cause('a length in the middle of the AOF is damaged', ['aof-unexpected-end'], {
    damage: [INCR, (text) => text.replace('$5\r\nincr2', '$5000\r\nincr2')],
    reading: STRICT,
    covered: losing([], ['incr2', 'incr3']),
  }),
  cause(
    'a copy of the base file was cut short',
    ['aof-unexpected-end'],
    {
      writing: AS_TEXT,
      damage: [BASE, (text) => text.slice(0, -4)],
      reading: STRICT,
      covered: losing(['base1', 'base2']),
    },
    OLD,
  ),
  cause('bytes in the middle of the AOF are damaged', ['aof-corrupt'], {
    damage: [INCR, (text) => text.replace('*3\r\n$3\r\nSET\r\n$5\r\nincr2', '\0\0\0\0')],
    covered: losing([], ['incr2', 'incr3']),
  }),
  cause('the start of a base file of commands is damaged', ['aof-corrupt'], {
    writing: AS_TEXT,
    damage: [BASE, (text) => `?${text.slice(1)}`],
    covered: losing([], KEYS),
  }),
  cause(
    'the start of a base snapshot is damaged',
    ['aof-base-unreadable'],
    { damage: [BASE, (text) => `?${text.slice(1)}`] },
    OLD,
  ),
  cause('Valkey 9 wrote the AOF', ['aof-base-unreadable'], { writer: 'valkey-9' }, [...OLD, 'valkey-9']),
  cause('a newer Redis wrote the AOF', ['rdb-version-at-start', 'aof-base-failed'], { writer: 'redis-8.8' }, [
    ...OLD,
    'redis-8.8',
  ]),
  cause('a newer Redis wrote the snapshot', ['rdb-version-at-start'], { writer: 'redis-8.8', isSnapshot: true }, [
    'redis-8.8',
  ]),
  cause('Valkey 9 wrote the snapshot', ['rdb-signature', 'load-failed'], { writer: 'valkey-9', isSnapshot: true }, [
    'valkey-9',
  ]),
  cause(
    'the AOF has a command of a newer version',
    ['aof-unknown-command'],
    { writer: 'redis-8.8', writing: AS_TEXT, lastCommand: 'HSETEX hash EX 1000 FIELDS 1 name value' },
    [...OLD, 'redis-8.8', 'valkey-9'],
  ),
  cause('a command of the AOF has been renamed', ['aof-unknown-command'], { reading: '--rename-command SET hidden' }),
  cause('a file of the AOF is missing', ['aof-file-missing'], { damage: [BASE, () => null] }, OLD),
  cause('a snapshot was changed', ['rdb-checksum'], {
    isSnapshot: true,
    damage: [/dump/, (text) => text.replace('value', 'VALUE')],
  }),
  cause('a snapshot was cut short', ['rdb-short-read'], {
    isSnapshot: true,
    damage: [/dump/, (text) => text.slice(0, -12)],
  }),
  { title: 'a script that has written does not end', rows: ['slow-script'], arrange: endlessScript },
];
