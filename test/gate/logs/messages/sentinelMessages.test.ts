/** Makes real binaries log each Sentinel message, and checks that they behave as the message table describes. */
import { expect } from 'vitest';
import { SENTINEL_MESSAGES } from '../../../../sim/inputs/logs/messages/sentinelMessages.ts';
import { withDirectory } from '../../../support/clusterNodes.ts';
import { machine, sleep } from '../../../support/machine/testMachine.ts';
import { freePort, startServerProcess, withServers } from '../../../support/redisServer.ts';
import { deploySentinel, monitor } from './deployments.ts';
import { type RowCase, alarmsOf, exitStatusOf, launch, testRows, untilReply } from './rowCases.ts';

const addressOf = ({ port }: { readonly port: number }): string => `127.0.0.1:${port}`;

const CASES: readonly RowCase[] = [
  {
    title: 'a paused primary is replaced, and loses its later writes',
    rows: ['sdown-primary', 'odown', 'primary-switched', 'sdown-replica', 'converted-to-replica'],
    run: async (kind, logged) => {
      const { primary, replica, sentinel } = await deploySentinel(kind);
      primary.signal('SIGSTOP');
      expect(await logged(sentinel, 'sdown-primary')).toContain(addressOf(primary));
      expect(await logged(sentinel, 'odown')).toContain(addressOf(primary));
      expect(await logged(sentinel, 'primary-switched')).toContain(`${addressOf(replica)} as the primary of orders`);
      expect(await logged(sentinel, 'sdown-replica')).toContain(addressOf(primary));
      primary.signal('SIGCONT');
      expect(primary.cli('SET', 'late', 'value')).toBe('OK');
      expect(await logged(sentinel, 'converted-to-replica')).toContain(`replicate from ${addressOf(replica)}`);
      await untilReply(primary, 'INFO replication', 'link_status:up');
      expect(primary.cli('DBSIZE')).toBe('0');
    },
  },
  {
    title: 'a sentinel that is gone still counts for the majority',
    rows: ['sdown-sentinel', 'not-elected', 'failover-delayed'],
    run: async (kind, logged) => {
      const { primary, replica, sentinel } = await deploySentinel(kind);
      const other = await monitor(kind, primary);
      await untilReply(sentinel, 'INFO sentinel', 'sentinels=2');
      expect(alarmsOf([primary, replica, sentinel, other])).toEqual([]);
      await other.stop();
      expect(await logged(sentinel, 'sdown-sentinel')).toContain(addressOf(other));
      await primary.stop();
      await logged(sentinel, 'not-elected');
      expect(await logged(sentinel, 'failover-delayed')).toMatch(/until \d\d:\d\d:\d\d on/);
      expect(sentinel.cli('SENTINEL', 'CKQUORUM', 'orders')).toContain('NOQUORUM');
    },
  },
  {
    title: 'a replica with priority 0 is not promoted, and a reset without a primary forgets it',
    rows: ['no-good-replica', 'sentinel-reset', 'monitoring-removed'],
    run: async (kind, logged) => {
      const { primary, replica, sentinel } = await deploySentinel(kind, '--replica-priority', '0');
      await primary.stop();
      await logged(sentinel, 'no-good-replica');
      expect(replica.cli('ROLE')).toMatch(/^slave/);
      sentinel.cli('SENTINEL', 'RESET', 'orders');
      await logged(sentinel, 'sentinel-reset');
      await sleep(11_000);
      expect(sentinel.cli('INFO', 'sentinel')).toContain('slaves=0');
      sentinel.cli('SENTINEL', 'REMOVE', 'orders');
      expect(await logged(sentinel, 'monitoring-removed')).toContain(`orders at ${addressOf(primary)}`);
    },
  },
  {
    title: 'a renamed CONFIG prevents a promotion',
    rows: ['promotion-timed-out'],
    run: async (kind, logged) => {
      const { primary, replica, sentinel } = await deploySentinel(kind, '--rename-command', 'CONFIG', 'hidden');
      await primary.stop();
      await logged(sentinel, 'promotion-timed-out');
      expect(replica.cli('ROLE')).toMatch(/^slave/);
    },
  },
  {
    title: 'a stale known-replica makes the primary its own replica',
    rows: ['own-replica'],
    run: async (kind, logged) => {
      const primary = await startServerProcess(kind);
      const sentinel = await monitor(kind, primary, `sentinel known-replica orders 127.0.0.1 ${primary.port}`);
      expect(await logged(sentinel, 'own-replica')).toContain(addressOf(primary));
      await untilReply(primary, 'SET key value', 'READONLY');
    },
  },
  {
    title: 'a replica with the wrong primary is redirected',
    rows: ['replica-redirected'],
    run: async (kind, logged) => {
      const { primary, replica, sentinel } = await deploySentinel(kind);
      replica.cli('REPLICAOF', '127.0.0.1', String(await freePort()));
      expect(await logged(sentinel, 'replica-redirected')).toContain(`replicate from ${addressOf(primary)}`);
      await untilReply(replica, 'INFO replication', 'link_status:up');
    },
  },
  {
    title: 'a sentinel marks nothing down for 30 s after a pause',
    rows: ['tilt'],
    run: async (kind, logged) => {
      const primary = await startServerProcess(kind);
      const directory = machine().files.temporary('sentinel');
      const file = `${directory}/sentinel.conf`;
      machine().files.write(
        file,
        `sentinel monitor orders 127.0.0.1 ${primary.port} 1\nsentinel down-after-milliseconds orders 2000\n`,
      );
      const sentinel = launch(kind, directory, [file, '--sentinel', '--port', String(await freePort())]);
      await sleep(1000);
      sentinel.signal('SIGSTOP');
      await primary.stop();
      await sleep(2100);
      sentinel.signal('SIGCONT');
      await logged(sentinel, 'tilt');
      await sleep(29_000);
      expect(sentinel.log()).not.toContain('+sdown');
      await sleep(2000);
      expect(sentinel.log()).toContain('+sdown');
    },
  },
  {
    title: 'a sentinel exits at its start if it cannot resolve its primary',
    rows: ['hostname-unresolved'],
    absentFrom: 'redis-6.2',
    run: async (kind, logged) => {
      const directory = machine().files.temporary('sentinel');
      const file = `${directory}/sentinel.conf`;
      machine().files.write(file, `sentinel monitor orders missing.invalid ${await freePort()} 1\n`);
      const sentinel = launch(kind, directory, [file, '--sentinel', '--port', String(await freePort())]);
      expect(await logged(sentinel, 'hostname-unresolved')).toContain('missing.invalid');
      expect(await exitStatusOf(sentinel)).toBe(1);
    },
  },
  {
    title: 'a sentinel exits without a configuration file',
    rows: ['sentinel-file-required'],
    run: async (kind, logged) => {
      const sentinel = launch(kind, machine().files.temporary('sentinel'), [
        '--sentinel',
        '--port',
        String(await freePort()),
      ]);
      await logged(sentinel, 'sentinel-file-required');
      expect(await exitStatusOf(sentinel)).toBe(1);
    },
  },
  {
    title: 'a sentinel keeps running when it cannot save its file',
    rows: ['sentinel-file-unsaved'],
    needsRealMachine: true,
    run: async (kind, logged) => {
      await withDirectory(async (directory) => {
        const file = `${directory}/sentinel.conf`;
        machine().files.write(file, '');
        await withServers([startServerProcess(kind, [], [], [file, '--sentinel'])], async (sentinel) => {
          machine().files.remove(directory);
          sentinel.cli('SENTINEL', 'FLUSHCONFIG');
          await logged(sentinel, 'sentinel-file-unsaved');
          expect(sentinel.cli('PING')).toBe('PONG');
        });
      });
    },
  },
  {
    title: 'a sentinel returns with another address, and then with another ID',
    rows: ['sentinel-address-changed', 'sentinel-id-changed'],
    run: async (kind, logged) => {
      const primary = await startServerProcess(kind);
      const id = `sentinel myid ${'b2'.repeat(20)}`;
      const [sentinel, first] = [await monitor(kind, primary), await monitor(kind, primary, id)];
      await untilReply(sentinel, 'INFO sentinel', 'sentinels=2');
      await first.stop();
      const moved = await monitor(kind, primary, id);
      expect(await logged(sentinel, 'sentinel-address-changed')).toContain(
        `b2b2b2b2 announced the address ${addressOf(moved)}`,
      );
      await moved.stop();
      machine().files.write(moved.file, moved.configuration().replace(id, `sentinel myid ${'c3'.repeat(20)}`));
      await moved.restart(kind);
      expect(await logged(sentinel, 'sentinel-id-changed')).toMatch(new RegExp(`${addressOf(moved)}.*b2b2b2b2`));
    },
  },
];

testRows(SENTINEL_MESSAGES, CASES, [
  {
    id: 'sentinel-file-mounted',
    reason: 'needs the privilege to mount a file',
    constant: 'WARNING: Sentinel was not able to save the new configuration on disk!!!: ',
  },
]);
