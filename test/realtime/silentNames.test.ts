/**
 * Tests an unresponsive DNS server. Servers and sentinels block during a lookup, and a sentinel does not fail over
 * while NXDOMAIN for its primary is slow. Each process gets its own `resolv.conf` in a mount namespace, which needs
 * root on Linux.
 *
 * @module-tag nightly
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { type RemoteInfo, type Socket, createSocket } from 'node:dgram';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { SENTINEL, SERVER } from '../support/programs.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerKind, freePort, hasRedis } from '../support/redisServer.ts';
import { dnsResponseTo } from './dnsResponse.ts';
import { field, until } from '../support/serverState.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const DNS_PORT = 53;
const NAME = 'primary.test';
/** A `resolv.conf` with which glibc makes two attempts, and waits one second for each. */
const RESOLVER = 'nameserver 127.0.0.1\noptions timeout:1 attempts:2\n';
const STILL_MS = 1500;
/** How long to wait for a failover: many times its duration when NXDOMAIN is returned quickly. */
const FAILOVER_MS = 15_000;

const canMount =
  process.platform === 'linux' &&
  process.getuid?.() === 0 &&
  spawnSync('unshare', ['--mount', 'true'], { stdio: 'ignore' }).status === 0;

const directory = mkdtempSync(join(tmpdir(), 'faultline-names-'));
const programs: ChildProcess[] = [];
let names: Socket;

/** Starts a program in a mount namespace in which `file` is mounted over `target`. */
const launchSeeing = (file: string, target: string, words: readonly string[]): ChildProcess => {
  const program = spawn(
    'unshare',
    ['--mount', 'sh', '-c', `mount --bind "$0" ${target} && exec "$@"`, file, ...words],
    { stdio: 'ignore' },
  );
  programs.push(program);
  return program;
};

const launchWith = (settings: string, ...words: readonly string[]): ChildProcess => {
  const resolver = join(directory, `resolv-${programs.length}.conf`);
  writeFileSync(resolver, settings);
  return launchSeeing(resolver, '/etc/resolv.conf', words);
};

const launch = (...words: readonly string[]): ChildProcess => launchWith(RESOLVER, ...words);

const connected = (port: number): Promise<RawClient> =>
  until(
    () => RawClient.open(port).catch(() => null),
    (client) => client !== null,
  ) as Promise<RawClient>;

/** Returns how long a PING waits, in milliseconds, while another connection runs `command`. */
const standstill = async (port: number, ...command: readonly string[]): Promise<number> => {
  const [asking, other] = [await connected(port), await connected(port)];
  await other.run('PING');
  const answered = asking.run(...command);
  // Let the command reach the server before the PING.
  await new Promise((resolve) => setTimeout(resolve, 100));
  const from = performance.now();
  await other.run('PING');
  const waited = performance.now() - from;
  await answered;
  for (const client of [asking, other]) client.close();
  return waited;
};

describe.skipIf(!canMount || !hasRedis)('an unresponsive DNS server (needs redis-server, and root on Linux)', () => {
  beforeAll(async () => {
    names = createSocket('udp4');
    await new Promise<void>((resolve, reject) => {
      names.once('error', reject);
      names.bind(DNS_PORT, '127.0.0.1', resolve);
    });
  });

  afterAll(() => {
    for (const program of programs) program.kill('SIGKILL');
    names.close();
    rmSync(directory, { recursive: true });
  });

  it.each(KINDS)('REPLICAOF with a host name blocks a %s server while DNS does not respond', async (kind) => {
    const port = await freePort();
    const options = ['--port', String(port), '--bind', '127.0.0.1', '--dir', directory, '--save', ''];
    launch(...(kind === 'redis' ? ['redis-server'] : [process.execPath, SERVER]), ...options);
    expect(await standstill(port, 'REPLICAOF', NAME, '7001')).toBeGreaterThan(STILL_MS);
  });

  it.each(KINDS)('SENTINEL MONITOR with a host name blocks a %s sentinel while DNS does not respond', async (kind) => {
    const port = await freePort();
    const file = join(directory, `${kind}.conf`);
    writeFileSync(file, `port ${port}\nbind 127.0.0.1\nsentinel resolve-hostnames yes\n`);
    launch(...(kind === 'redis' ? ['redis-server', file, '--sentinel'] : [process.execPath, SENTINEL, file]));
    expect(await standstill(port, 'SENTINEL', 'MONITOR', 'mymain', NAME, '7001', '1')).toBeGreaterThan(STILL_MS);
  });

  it.each(KINDS)(
    "a %s sentinel still votes on its primary by host name after the name's address changes",
    async (kind) => {
      const [primary, port] = [await freePort(), await freePort()];
      const [hosts, file] = [join(directory, `hosts-${port}`), join(directory, `${port}.conf`)];
      launch('redis-server', '--bind', '127.0.0.1', '--dir', directory, '--save', '', '--port', String(primary));
      (await connected(primary)).close();
      writeFileSync(hosts, `127.0.0.1 ${NAME}\n`);
      writeFileSync(
        file,
        `port ${port}\nbind 127.0.0.1\nsentinel resolve-hostnames yes\nsentinel monitor m ${NAME} ${primary} 2\n`,
      );
      const words = kind === 'redis' ? ['redis-server', file, '--sentinel'] : [process.execPath, SENTINEL, file];
      const program = launchSeeing(hosts, '/etc/hosts', words);
      onTestFinished(() => void program.kill('SIGKILL'));
      const sentinel = await connected(port);
      await until(
        async () => String(await sentinel.run('SENTINEL', 'MASTER', 'm')),
        (text) => text.includes('flags,master,'),
      );
      // The sentinel's links stay up, so it only resolves the new address and never connects to it.
      writeFileSync(hosts, `127.0.0.2 ${NAME}\n`);
      const candidate = 'a'.repeat(40);
      const ask = async (name: string, epoch: number): Promise<string> =>
        String(
          await sentinel.run('SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', name, String(primary), String(epoch), candidate),
        );
      // Ask several times: the engine resolves the name in the background, and uses the result for the next request.
      for (const epoch of [1, 2, 3]) {
        expect(await ask(NAME, epoch)).toBe(`0,${candidate},${epoch}`);
        await new Promise((resolve) => setTimeout(resolve, 200));
      }
      expect(await ask('127.0.0.3', 4)).toBe('0,*,0');
      sentinel.close();
    },
  );

  it.concurrent.for(KINDS.flatMap((kind) => [[kind, 0, 'master', '0'] as const, [kind, 3000, 'slave', '1'] as const]))(
    'with a %s sentinel and NXDOMAIN for the dead primary after %i ms, the replica ends as %s',
    async ([kind, denialMs, role, tilt], context) => {
      // The mock DNS server resolves the primary's name only while the primary runs, as for a container.
      const host = `${kind}-${role}`;
      let exists = true;
      let isServing = true;
      const respond = (query: Buffer, { port, address }: RemoteInfo): void => {
        if (!query.includes(host)) return;
        const response = dnsResponseTo(query, exists);
        setTimeout(() => isServing && names.send(response, port, address), exists ? 0 : denialMs);
      };
      names.on('message', respond);
      const own: ChildProcess[] = [];
      context.onTestFinished(() => {
        isServing = false;
        names.off('message', respond);
        for (const program of own) program.kill('SIGKILL');
      });
      const [primary, replica, port] = [await freePort(), await freePort(), await freePort()];
      const server = [
        'redis-server',
        '--bind',
        '127.0.0.1',
        '--dir',
        directory,
        '--save',
        '',
        '--repl-diskless-sync-delay',
        '0',
      ];
      const container = launch(...server, '--port', String(primary));
      const follows = ['--replicaof', '127.0.0.1', String(primary), '--dbfilename', `${host}.rdb`];
      own.push(container, launch(...server, '--port', String(replica), ...follows));
      (await connected(replica)).close();
      await until(
        () => field({ port: replica }, 'master_link_status'),
        (status) => status === 'up',
      );
      const file = join(directory, `${port}.conf`);
      writeFileSync(
        file,
        `port ${port}\nbind 127.0.0.1\nsentinel resolve-hostnames yes\nsentinel monitor m ${host}.test ${primary} 1\nsentinel down-after-milliseconds m 3000\n`,
      );
      const words = kind === 'redis' ? ['redis-server', file, '--sentinel'] : [process.execPath, SENTINEL, file];
      own.push(launchWith('nameserver 127.0.0.1\n', ...words));
      const sentinel = await connected(port);
      await until(
        async () => String(await sentinel.run('SENTINEL', 'REPLICAS', 'm')),
        (text) => text.includes('master-link-status,ok'),
      );
      sentinel.close();
      exists = false;
      container.kill('SIGKILL');
      await new Promise((resolve) => setTimeout(resolve, FAILOVER_MS));
      expect([await field({ port: replica }, 'role'), await field({ port }, 'sentinel_tilt')]).toEqual([role, tilt]);
    },
  );
});
