/**
 * Makes real binaries log each process and client message, and checks that they behave as the message table describes.
 */
import { chmodSync } from 'node:fs';
import { expect, test } from 'vitest';
import { knownPart, rowOf } from '../../../../sim/inputs/logs/messages/messageTable.ts';
import { PROCESS_MESSAGES } from '../../../../sim/inputs/logs/messages/processMessages.ts';
import { START_FAILURE_MESSAGES } from '../../../../sim/inputs/logs/messages/startMessages.ts';
import { machine, sleep } from '../../../support/machine/testMachine.ts';
import { type Case, ServerUnderTest, simulatedDisk, testRows } from './processCases.ts';

const CASES: readonly Case[] = [
  {
    title: 'a missing ACL file prevents the start',
    rows: ['acl-invalid'],
    run: async (server) => {
      server.launch(server.words('--aclfile missing.acl'));
      await server.logs('acl-invalid', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a server without memory for a thread does not start',
    rows: ['threads-unavailable'],
    isReal: true,
    run: async (server) => {
      server.launch(server.words(), ['prlimit', '--stack=8000000000', '--as=4000000000']);
      await server.logs('threads-unavailable', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'SIGTERM is also logged as the request of a user',
    rows: ['shutdown-signal', 'shutdown-requested'],
    run: async (server) => {
      await server.start();
      server.signal('SIGTERM');
      expect(await server.logs('shutdown-signal')).toContain('SIGTERM');
      await server.logs('shutdown-requested');
      expect(await server.end()).toBe(0);
    },
  },
  {
    title: 'SIGINT shuts a server down cleanly',
    rows: ['shutdown-signal'],
    isReal: true,
    run: async (server) => {
      await server.start();
      server.signal('SIGINT');
      expect(await server.logs('shutdown-signal')).toContain('SIGINT');
      expect(await server.end()).toBe(0);
    },
  },
  {
    title: 'a server that cannot save keeps running',
    rows: ['shutdown-failed'],
    run: async (server) => {
      await server.start();
      simulatedDisk().isFull = true;
      server.signal('SIGTERM');
      await server.logs('shutdown-failed');
      expect(server.cli('PING')).toBe('PONG');
    },
  },
  {
    title: 'a crash saves nothing',
    rows: ['crash-signal'],
    isReal: true,
    run: async (server) => {
      await server.start('--crash-memcheck-enabled no');
      expect(server.cli('SET k v')).toBe('OK');
      server.signal('SIGSEGV');
      expect(await server.logs('crash-signal')).toContain('signal 11');
      expect(await server.end()).not.toBe(0);
      expect(machine().files.list(server.directory)).toEqual([]);
    },
  },
  {
    title: 'a failed allocation aborts the server',
    rows: ['out-of-memory'],
    run: async (server) => {
      await server.start();
      await server.send('DEBUG OOM\r\n');
      expect(await server.logs('out-of-memory')).toContain('TB of memory');
      expect(rowOf(await server.prints(/(Guru .*)/), 'primary')?.id).toBe('out-of-memory');
      expect(await server.end()).not.toBe(0);
    },
  },
  {
    title: 'a failed assertion aborts the server',
    rows: ['assertion-failed'],
    run: async (server) => {
      await server.start();
      await server.send('DEBUG ASSERT\r\n');
      await server.logs('assertion-failed');
      expect(await server.end()).not.toBe(0);
    },
  },
  {
    title: 'a replica that cannot save aborts at the next write',
    rows: ['replica-disk-panic'],
    except: 'redis-6.2',
    run: async (server) => {
      const primary = new ServerUnderTest(server.version, await machine().freePort());
      await primary.start();
      await server.start(`--replicaof 127.0.0.1 ${primary.port}`);
      await server.prints(/Finished with success/);
      simulatedDisk().isFull = true;
      server.cli('BGSAVE');
      await server.prints(/Background saving error/);
      primary.cli('SET k v');
      await server.logs('replica-disk-panic', 'replica');
      expect(await server.end()).not.toBe(0);
    },
  },
  {
    title: 'a server exits if its port is in use',
    rows: ['address-in-use', 'listen-failed'],
    run: async (server) => {
      await new ServerUnderTest(server.version, server.port).start();
      server.launch();
      expect(await server.logs('address-in-use', 'starting')).toContain(`127.0.0.1:${server.port},`);
      await server.logs('listen-failed', 'starting');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a server cannot bind an address that its host lacks',
    rows: ['address-not-local'],
    run: async (server) => {
      server.launch(server.words('--bind 10.0.0.5'));
      expect(await server.logs('address-not-local', 'starting')).toContain('10.0.0.5,');
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'an unknown directive prevents the start',
    rows: ['config-invalid'],
    run: async (server) => {
      server.launch(server.words('--maxmemroy'));
      await server.logs('config-invalid', null);
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'a missing configuration file prevents the start',
    rows: ['config-unreadable'],
    run: async (server) => {
      server.launch(['missing.conf', ...server.words()]);
      await server.logs('config-unreadable', null);
      expect(await server.end()).toBe(1);
    },
  },
  {
    title: 'CONFIG REWRITE needs a writable directory',
    rows: ['config-rewrite-failed'],
    isReal: true,
    run: async (server) => {
      machine().files.write(`${server.directory}/redis.conf`, '');
      server.launch(['redis.conf', ...server.words()]);
      await server.prints(/Ready to accept/);
      chmodSync(server.directory, 0o500);
      const reply = server.cli('CONFIG REWRITE');
      chmodSync(server.directory, 0o700);
      expect(reply).toContain('ERR');
      await server.logs('config-rewrite-failed');
    },
  },
  {
    title: 'a server starts without arguments',
    rows: ['no-config-file'],
    run: async (server) => {
      server.launch([]);
      await server.logs('no-config-file', 'starting');
      await server.prints(/Ready to accept/);
    },
  },
  {
    title: 'a server starts despite low limits',
    rows: ['tcp-backlog', 'maxclients-reduced'],
    isReal: true,
    run: async (server) => {
      await server.start('--tcp-backlog 2147483647', ['prlimit', '--nofile=256']);
      expect(await server.logs('tcp-backlog', 'starting')).toContain('instead of 2147483647');
      expect(await server.logs('maxclients-reduced', 'starting')).toContain('at most 224 clients');
      expect(server.cli('CONFIG GET maxclients')).toBe('maxclients\n224');
    },
  },
  {
    title: 'an HTTP health check is disconnected',
    rows: ['http-request'],
    run: async (server) => {
      await server.start();
      await server.send('GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n');
      await server.logs('http-request');
      expect(server.cli('PING')).toBe('PONG');
    },
  },
  {
    title: 'a subscriber is dropped at its limit',
    rows: ['subscriber-output-buffer'],
    run: async (server) => {
      await server.start('--client-output-buffer-limit pubsub 64kb 0 0');
      const closed = server.send('SUBSCRIBE news\r\n');
      await sleep(100);
      server.cli('EVAL', "for i = 1, 200 do redis.call('PUBLISH', 'news', ARGV[1]) end", '0', 'x'.repeat(1000));
      await closed;
      expect(await server.logs('subscriber-output-buffer')).toMatch(/127\.0\.0\.1:\d+, whose [\d.]+ KB/);
    },
  },
  {
    title: 'a command runs although its reply exceeds the limit',
    rows: ['client-output-buffer'],
    run: async (server) => {
      await server.start('--client-output-buffer-limit normal 64kb 0 0');
      server.cli('RPUSH k', ...Array.from({ length: 200 }, () => 'x'.repeat(1000)));
      await server.send('LPOP k 200\r\n');
      await server.logs('client-output-buffer');
      expect(server.cli('EXISTS k')).toBe('0');
    },
  },
  {
    title: 'a command that exceeds the query buffer does not run',
    rows: ['query-buffer'],
    run: async (server) => {
      await server.start('--client-query-buffer-limit 1mb');
      expect(() => server.cli('SET k', 'x'.repeat(1_200_000))).toThrow(/closed|reset/i);
      await server.logs('query-buffer');
      expect(server.cli('EXISTS k')).toBe('0');
    },
  },
  {
    title: 'clients get BUSY during a slow script',
    rows: ['slow-script'],
    isReal: true,
    run: async (server) => {
      await server.start('--lua-time-limit 10');
      void server.send('EVAL "while true do end" 0\r\n');
      await server.logs('slow-script');
      expect(server.cli('GET k')).toContain('BUSY');
      expect(server.cli('SCRIPT KILL')).toBe('OK');
    },
  },
];

const reason = 'It depends on a setting of the whole host, which the simulation does not have.';

testRows([...PROCESS_MESSAGES, ...START_FAILURE_MESSAGES], CASES, {
  'locale-invalid': { reason: 'Redis 7.0 ignores the error; context.test.ts produces it.', text: 'locale' },
  'overcommit-disabled': { reason, text: 'Memory overcommit must be enabled!' },
  'transparent-huge-pages': { reason, text: 'You have Transparent Huge Pages (THP) support enabled' },
});

test.each([
  ['Creating Server TCP listening socket *:6379: bind: Address already in use', 'address-in-use'],
  [
    'WARNING overcommit_memory is set to 0! Background save may fail under low memory condition.',
    'overcommit-disabled',
  ],
  ['WARNING you have Transparent Huge Pages (THP) support enabled in your kernel.', 'transparent-huge-pages'],
  ['Guru Meditation: "Redis aborting for OUT OF MEMORY" #server.c:3852', 'out-of-memory'],
])('the older log message "%s" is recognised as %s', (message, id) => {
  expect(rowOf(message, null)?.id).toBe(id);
});

test('a failure to bind the IPv6 loopback address is not reported as a problem', () => {
  const message =
    'Warning: Could not create server TCP listening socket ::1:6379: bind: Cannot assign requested address';
  expect(rowOf(message, 'starting')).toBeUndefined();
});

test.each([
  "Fatal error, can't open config file '/data/redis-server --requirepass hunter2': No such file or directory",
  'Closing client that reached max query buffer length: id=5 addr=10.0.0.9:50312 (qbuf initial bytes: "AUTH hunter2")',
])('the password is removed from the log message "%s"', (message) => {
  expect(knownPart(message)).not.toBe('');
  expect(knownPart(message)).not.toContain('hunter2');
});
