/** Makes real binaries log each RDB and AOF message, and checks that they behave as the message table describes. */
import { chmodSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explanationOf, rowOf } from '../../../../sim/inputs/logs/messages/messageTable.ts';
import { PERSISTENCE_MESSAGES } from '../../../../sim/inputs/logs/messages/persistenceMessages.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { machine, sleep } from '../../../support/machine/testMachine.ts';
import { type Case, ServerUnderTest, simulatedDisk, testRows } from './processCases.ts';

/** Saves one key, and restarts the server on a changed snapshot or AOF. */
const restartOn = async (
  server: ServerUnderTest,
  kind: 'rdb' | 'aof' | 'base',
  change: (text: string) => string | null,
  directives = '',
): Promise<void> => {
  const { files } = machine();
  const mode = kind === 'rdb' ? '' : '--appendonly yes';
  const aof = server.version === 'redis-6.2' ? 'appendonly.aof' : 'appendonlydir/appendonly.aof.1.incr.aof';
  const path = `${server.directory}/${{ aof, base: 'appendonlydir/appendonly.aof.1.base.rdb', rdb: 'dump.rdb' }[kind]}`;
  await server.start(mode);
  server.cli('SET k value');
  server.signal('SIGTERM');
  await server.end();
  const changed = change(files.read(path));
  files.remove(path);
  if (changed !== null) files.write(path, changed);
  server.launch(server.words(`${mode} ${directives}`));
};

/** Starts a background save or rewrite and signals its child, which sleeps for two minutes after its first key. */
const signalChild = async (server: ServerUnderTest, command: string, signal: NodeJS.Signals): Promise<void> => {
  await server.start('--appendonly yes --rdb-key-save-delay 120000000 --crash-log-enabled no');
  server.cli('SET k v');
  server.cli(command);
  process.kill(Number(await server.prints(/started by pid ([1-9]\d*)\n/)), signal);
};

const CASES: readonly Case[] = [
  {
    title: 'a full disk blocks writes until a save succeeds',
    rows: ['save-disk-full', 'save-failed'],
    run: async (server) => {
      await server.start();
      simulatedDisk().isFull = true;
      server.cli('BGSAVE');
      await server.logs('save-disk-full');
      await server.logs('save-failed');
      expect(server.cli('SET k v')).toContain('MISCONF');
      simulatedDisk().isFull = false;
      server.cli('BGSAVE');
      await server.prints(/terminated with success/);
      expect(server.cli('SET k v')).toBe('OK');
    },
  },
  {
    title: 'a failed SAVE does not block writes',
    rows: ['save-file-error'],
    run: async (server) => {
      await server.start();
      simulatedDisk().failsWrites = true;
      server.cli('SAVE');
      await server.logs('save-file-error');
      expect(server.cli('SET k v')).toBe('OK');
    },
  },
  {
    title: 'the data can be copied out after its directory is deleted',
    rows: ['save-file-error', 'save-failed'],
    isReal: true,
    run: async (server) => {
      await server.start('--repl-diskless-sync yes --repl-diskless-sync-delay 0');
      server.cli('SET k rescued');
      machine().files.remove(server.directory);
      server.cli('BGSAVE');
      await server.logs('save-file-error');
      await server.logs('save-failed');
      expect(server.cli('--rdb -')).toContain('rescued');
    },
  },
  {
    title: 'a directory without write permission takes no snapshot and no AOF',
    rows: ['save-not-permitted', 'save-failed', 'aof-open-failed'],
    isReal: true,
    run: async (server) => {
      chmodSync(server.directory, 0o500);
      await server.start();
      server.cli('BGSAVE');
      expect(await server.logs('save-not-permitted')).toContain(server.directory);
      await server.logs('save-failed');
      expect(server.cli('SET k v')).toContain('MISCONF');
      await server.kill();
      server.launch(server.words('--appendonly yes'));
      await server.logs('aof-open-failed', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a directory for SSH keys is told apart',
    rows: ['save-in-system-directory'],
    isReal: true,
    run: async (server) => {
      const directory = `${server.directory}/.ssh`;
      machine().files.makeDirectory(directory);
      chmodSync(directory, 0o500);
      await server.start('--dir .ssh');
      server.cli('SAVE');
      expect(await server.logs('save-in-system-directory')).toContain(directory);
    },
  },
  {
    title: 'a snapshot cannot replace a directory',
    rows: ['save-rename-failed', 'save-failed'],
    isReal: true,
    run: async (server) => {
      await server.start();
      machine().files.makeDirectory(`${server.directory}/dump.rdb`);
      server.cli('BGSAVE');
      expect(await server.logs('save-rename-failed')).toContain('dump.rdb');
      await server.logs('save-failed');
      expect(server.cli('SET k v')).toContain('MISCONF');
    },
  },
  {
    title: 'a killed save blocks writes',
    rows: ['save-child-killed'],
    isReal: true,
    run: async (server) => {
      await signalChild(server, 'BGSAVE', 'SIGKILL');
      await server.logs('save-child-killed');
      expect(server.cli('SET k v')).toContain('MISCONF');
    },
  },
  {
    title: 'a crashed save blocks writes',
    rows: ['save-child-crashed'],
    isReal: true,
    run: async (server) => {
      await signalChild(server, 'BGSAVE', 'SIGSEGV');
      expect(await server.logs('save-child-crashed')).toContain('crashed (SIGSEGV)');
      expect(server.cli('SET k v')).toContain('MISCONF');
    },
  },
  {
    title: 'a killed rewrite does not block writes',
    rows: ['rewrite-child-killed'],
    isReal: true,
    run: async (server) => {
      await signalChild(server, 'BGREWRITEAOF', 'SIGKILL');
      await server.logs('rewrite-child-killed');
      expect(server.cli('SET k v')).toBe('OK');
    },
  },
  {
    title: 'a crashed rewrite does not block writes',
    rows: ['rewrite-failed'],
    isReal: true,
    run: async (server) => {
      await signalChild(server, 'BGREWRITEAOF', 'SIGSEGV');
      await server.logs('rewrite-failed');
      expect(server.cli('SET k v')).toBe('OK');
    },
  },
  {
    title: 'a failed AOF write blocks writes, and is retried',
    rows: ['aof-write-failed'],
    run: async (server) => {
      await server.start('--appendonly yes');
      simulatedDisk().isFull = true;
      server.cli('SET k v');
      await server.logs('aof-write-failed');
      expect(server.cli('SET k v')).toContain('MISCONF');
      simulatedDisk().isFull = false;
      await server.prints(/looks solved/);
      expect(server.cli('SET k v')).toBe('OK');
    },
  },
  {
    title: 'a failed AOF write ends a server with appendfsync always',
    rows: ['aof-write-fatal'],
    run: async (server) => {
      await server.start('--appendonly yes --appendfsync always');
      simulatedDisk().isFull = true;
      await server.send('SET k v\r\n');
      await server.logs('aof-write-fatal');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a slow fsync is counted',
    rows: ['aof-slow-fsync'],
    run: async (server) => {
      await server.start('--appendonly yes');
      simulatedDisk().syncDelays.add({ micros: 5_000_000 });
      for (let count = 0; count < 10; count++) {
        server.cli('INCR k');
        await sleep(500);
      }
      await server.logs('aof-slow-fsync');
      expect(server.cli('INFO persistence')).toMatch(/aof_delayed_fsync:[1-9]/);
    },
  },
  {
    title: 'a server loads the AOF up to an incomplete command',
    rows: ['aof-truncated', 'data-loaded'],
    run: async (server) => {
      await restartOn(server, 'aof', (text) => `${text}*2\r\n$3\r\nDE`);
      await server.logs('aof-truncated', 'starting');
      await server.logs('data-loaded', 'starting');
      expect(server.cli('GET k')).toBe('value');
    },
  },
  {
    title: 'aof-load-truncated no refuses an incomplete command',
    rows: ['aof-unexpected-end'],
    run: async (server) => {
      await restartOn(server, 'aof', (text) => text.slice(0, -4), '--aof-load-truncated no');
      await server.logs('aof-unexpected-end', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a damaged AOF prevents the start',
    rows: ['aof-corrupt'],
    run: async (server) => {
      await restartOn(server, 'aof', (text) => text.replace('*3', '?3'));
      await server.logs('aof-corrupt', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  ...(
    [
      ['aof-base-unreadable', 'base', (text) => `OTHER${text.slice(5)}`],
      ['aof-base-failed', 'base', (text) => `REDIS0079${text.slice(9)}`],
      ['aof-file-missing', 'base', () => null],
      ['aof-unknown-command', 'aof', (text) => text.replace('SET', 'NEW')],
    ] satisfies [string, 'base' | 'aof', (text: string) => string | null][]
  ).map(([id, kind, change]): Case => ({
    title: `the message ${id} ends the start`,
    rows: [id],
    except: 'redis-6.2',
    run: async (server) => {
      await restartOn(server, kind, change);
      await server.logs(id, 'starting');
      expect(await server.end()).toBe(1);
    },
  })),
  {
    title: 'a snapshot in a newer format prevents the start',
    rows: ['rdb-version-at-start', 'rdb-version', 'load-failed'],
    run: async (server) => {
      await restartOn(server, 'rdb', (text) => `REDIS0079${text.slice(9)}`);
      expect(await server.logs('rdb-version-at-start', 'starting')).toContain('format 79');
      await server.logs('rdb-version', null);
      await server.logs('load-failed', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a replica of a newer primary keeps retrying',
    rows: ['rdb-version-in-sync'],
    except: 'redis-8.8',
    run: async (server) => {
      const primary = new ServerUnderTest('redis-8.8', await machine().freePort());
      await primary.start();
      await server.start(`--replicaof 127.0.0.1 ${primary.port}`);
      await server.logs('rdb-version-in-sync', 'replica');
      await server.prints(/handle RDB format.*handle RDB format/s);
      expect(server.cli('INFO replication')).toContain('master_link_status:down');
    },
  },
  {
    title: 'a file that is not a snapshot prevents the start',
    rows: ['rdb-signature'],
    run: async (server) => {
      await restartOn(server, 'rdb', () => 'This is a text file.');
      await server.logs('rdb-signature', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a changed snapshot prevents the start',
    rows: ['rdb-checksum'],
    run: async (server) => {
      await restartOn(server, 'rdb', (text) => text.replace('value', 'VALUE'));
      await server.logs('rdb-checksum', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'an incomplete snapshot prevents the start',
    rows: ['rdb-short-read'],
    run: async (server) => {
      await restartOn(server, 'rdb', (text) => text.slice(0, -12));
      await server.logs('rdb-short-read', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'clients get LOADING during a load',
    rows: ['data-loaded'],
    run: async (server) => {
      // A loading server replies after every 2 MB.
      await server.start('--rdbcompression no');
      server.cli('DEBUG POPULATE 500 key 15000');
      server.cli('SAVE');
      await server.kill();
      server.launch(server.words('--key-load-delay 10000'));
      await server.prints(/Loading RDB/);
      expect(server.cli('GET k')).toContain('LOADING');
      expect(await server.logs('data-loaded', 'starting')).toMatch(/took 5\.\d+ s/);
    },
  },
];

const reason = 'A fork never fails in the simulation, and the limit on processes does not apply to root.';

testRows(PERSISTENCE_MESSAGES, CASES, {
  'save-fork-failed': { reason, text: "Can't save in background: fork: " },
  'rewrite-fork-failed': { reason, text: "Can't rewrite append only file in background: fork: " },
});

test.each([
  ['Cannot allocate memory', 'vm.overcommit_memory'],
  ['Out of memory', 'vm.overcommit_memory'],
  ['Resource temporarily unavailable', 'ulimit -u'],
])('the advice for a fork that fails with "%s" names %s', (error, advice) => {
  const message = `Can't save in background: fork: ${error}`;
  const row = rowOf(message, 'primary');
  expect(row && renderMessage(explanationOf(row, message, '').next)).toContain(advice);
});

test.each(['saving', 'AOF rewrite'])('a cancelled background %s is not reported as a problem', (job) => {
  expect(rowOf(`Background ${job} terminated by signal 10`, 'primary')).toBeUndefined();
});
