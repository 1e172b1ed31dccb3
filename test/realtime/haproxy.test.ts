/**
 * Compares Debian's haproxy with the simulated HAProxy. Both use the same configuration, and run simultaneously in
 * front of the same real servers.
 */
import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type Socket, connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { type LogLevel, bytes } from '../../engine/index.ts';
import { RealHost } from '../../scenarios/node/real/realHost.ts';
import { configLines } from '../../sim/model/proxy/configWords.ts';
import { TcpProxy } from '../../sim/model/proxy/proxy.ts';
import { readProxyConfig } from '../../sim/model/proxy/readConfig.ts';
import { type ServerProcess, eventually, freePort, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireTool } from '../support/requireTool.ts';
import { pathOf } from '../support/tools.ts';
import { dnsResponseTo } from './dnsResponse.ts';
import { openWire } from '../support/rawClient.ts';

const LOCAL = '127.0.0.1';
const ROLE = String.raw`option tcp-check
  tcp-check send PING\r\n
  tcp-check expect string +PONG
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master
  tcp-check send QUIT\r\n
  tcp-check expect string +OK`;
const FAST = 'check inter 200ms fall 1 rise 1';
/** A delay long enough for a wrong health check or timeout to take effect. No test treats it as a deadline. */
const SETTLED_MS = 1500;

const PATIENTLY = { timeout: 60_000, interval: 100 };

interface Proxy {
  readonly port: number;
  /** The time at which the proxy last logged each server state change, such as `a DOWN`. */
  readonly changes: Map<string, number>;
  stop(): Promise<void>;
}

/** Starts a proxy. `resolves` returns whether host names exist; the real proxy queries its name server instead. */
type Start = (text: (port: number) => string, directory: string, resolves: () => boolean) => Promise<Proxy>;

const record = (changes: Proxy['changes'], line: string): void => {
  const [, server, state] = /Server redis\/(\w+) is (UP|DOWN)/.exec(line) ?? [];
  if (server !== undefined) changes.set(`${server} ${state}`, performance.now());
};

const real: Start = async (text, directory) => {
  const port = await freePort();
  const file = join(directory, 'haproxy.cfg');
  writeFileSync(file, text(port));
  const child = spawn(pathOf('haproxy') ?? '', ['-db', '-f', file], { stdio: ['ignore', 'ignore', 'pipe'] });
  const changes: Proxy['changes'] = new Map();
  const exited = once(child, 'exit');
  createInterface(child.stderr).on('line', (line) => record(changes, line));
  const stop = async (): Promise<void> => {
    child.kill('SIGKILL');
    await exited;
  };
  return { port, changes, stop };
};

const ours: Start = async (text, _directory, resolves) => {
  const port = await freePort();
  const changes: Proxy['changes'] = new Map();
  const host = new (class extends RealHost {
    override log(_level: LogLevel, line: string): void {
      record(changes, line);
    }
  })({ address: LOCAL, lookUp: () => ({ addresses: resolves() ? [LOCAL] : [], delayMs: 0 }) });
  const config = readProxyConfig(configLines(text(port), () => undefined).map(({ words }) => words ?? []));
  expect(config.lines.flatMap(({ unmodelled }) => unmodelled)).toEqual([]);
  const proxy = new TcpProxy(host, config, { port, address: bytes(LOCAL), relayed: () => {} });
  host.inTurn(() => proxy.start());
  const stop = async (): Promise<void> => {
    proxy.stop();
    host.kill();
  };
  return { port, changes, stop };
};

/** A connection through a proxy that can report which backend server it reached. */
class Client {
  private readonly socket: Socket;
  readonly closed: Promise<string>;

  constructor({ port }: Proxy) {
    this.socket = connect(port, LOCAL).on('error', () => {});
    this.closed = new Promise((resolve) => this.socket.on('close', () => resolve('closed')));
  }

  async server(): Promise<string> {
    const reply = new Promise<string>((resolve) => this.socket.once('data', (data) => resolve(String(data))));
    this.socket.write('CONFIG GET dbfilename\r\n');
    return (await Promise.race([reply, this.closed])).trim().split('\r\n').at(-1) ?? '';
  }

  close(): void {
    this.socket.destroy();
  }
}

/** Opens four connections in turn, and returns the sorted names of the servers that they reach. */
const reached = async (proxy: Proxy): Promise<string> => {
  const servers: string[] = [];
  for (let count = 0; count < 4; count++) {
    const client = new Client(proxy);
    servers.push(await client.server());
    client.close();
  }
  return servers.sort().join(' ');
};

const accepts = async ({ port }: Proxy): Promise<void> => void (await openWire(port)).destroy();

/** Waits until both proxies have logged a change, such as `a DOWN`. */
const logged = (proxies: readonly Proxy[], change: string): Promise<unknown> =>
  vi.waitUntil(() => proxies.every(({ changes }) => changes.has(change)), PATIENTLY);

interface Bench {
  readonly a: ServerProcess;
  readonly b: ServerProcess;
  /** The real HAProxy, then the simulated one. */
  readonly proxies: readonly Proxy[];
}

const follow = (replica: ServerProcess, primary: ServerProcess): string =>
  replica.cli('REPLICAOF', LOCAL, String(primary.port));

/**
 * Runs `use` with both proxies in front of a primary `a` and its replica `b`. In the configuration `lines`, `@a` and
 * `@b` stand for their addresses, and `@name` for the host name and port of `b`.
 */
const onBench = (
  lines: string,
  use: (bench: Bench) => Promise<void>,
  resolves: () => boolean = () => false,
): Promise<void> =>
  withServers(
    ['a', 'b'].map((name) => startServerProcess('redis', ['--dbfilename', name])),
    async (...servers) => {
      const [a, b] = servers as [ServerProcess, ServerProcess];
      follow(b, a);
      const text = (port: number): string =>
        `defaults\n  timeout connect 1s\n  timeout client 1m\n  timeout server 1m\n  timeout check 500ms\nlisten redis\n  bind ${LOCAL}:${port}\n  ${lines}\n`
          .replaceAll('@name', `b.test:${b.port}`)
          .replaceAll('@a', `${LOCAL}:${a.port}`)
          .replaceAll('@b', `${LOCAL}:${b.port}`);
      const proxies = await Promise.all([real, ours].map((start) => start(text, a.directory, resolves)));
      try {
        await vi.waitFor(() => Promise.all(proxies.map(accepts)), PATIENTLY);
        await use({ a, b, proxies });
      } finally {
        await Promise.all(proxies.map((proxy) => proxy.stop()));
      }
    },
  );

const both = (options = '', ofB = ''): string =>
  `server a @a ${FAST} ${options}\n  server b @b ${FAST} ${options} ${ofB}`;
const promote = ({ b }: Bench): unknown => b.cli('REPLICAOF', 'NO', 'ONE');
const swap = (bench: Bench): unknown => [promote(bench), follow(bench.a, bench.b)];
const killA = ({ a }: Bench): unknown => a.stop();
const nothing = (): void => {};
const NAMING = (count: number): string =>
  `use-server b if { srv_is_up(b) } { nbsrv(others) ge ${count} }\nbackend others\n  server x @a ${FAST}\n  server y @b ${FAST}`;

const ROUTES: readonly (readonly [string, string, (bench: Bench) => unknown, string])[] = [
  ['the role check selects the primary', `${ROLE}\n  ${both()}`, nothing, 'a a a a'],
  ['and follows a failover', `${ROLE}\n  ${both()}`, swap, 'b b b b'],
  ['two primaries share the connections', `${ROLE}\n  ${both()}`, promote, 'a a b b'],
  ['unless the balance is first', `balance first\n  ${ROLE}\n  ${both()}`, promote, 'a a a a'],
  ['without a server, clients are closed', `${ROLE}\n  ${both()}`, killA, 'closed closed closed closed'],
  ['a plain check passes a replica', both(), nothing, 'a a b b'],
  ['so does redis-check', `option redis-check\n  ${both()}`, nothing, 'a a b b'],
  ['steps need option tcp-check', `${ROLE.replace('option tcp-check', '')}\n  ${both()}`, nothing, 'a a b b'],
  [
    'a regular expression',
    `${ROLE.replace('string role:master', 'rstring role:(slave|x)')}\n  ${both()}`,
    nothing,
    'b b b b',
  ],
  [
    'a negation waits for the end',
    `${ROLE.replace('string role:master', '! string role:slave')}\n  ${both()}`,
    nothing,
    'closed closed closed closed',
  ],
  [
    'unless min-recv is set',
    `${ROLE.replace('string role:master', 'min-recv 30 ! string role:slave')}\n  ${both()}`,
    nothing,
    'a a a a',
  ],
  ['weights', both('', 'weight 3'), nothing, 'a b b b'],
  ['a backup server is idle', both('', 'backup'), nothing, 'a a a a'],
  ['until the others are down', both('', 'backup'), killA, 'b b b b'],
  ['a use-server rule decides', `${ROLE}\n  ${both()}\n  ${NAMING(2)}`, promote, 'b b b b'],
  ['if none matches, all primaries are used', `${ROLE}\n  ${both()}\n  ${NAMING(3)}`, promote, 'a a b b'],
  ['a rule for a server that is down is skipped', `${ROLE}\n  ${both()}\n  use-server b if TRUE`, nothing, 'a a a a'],
  ['unchecked servers stay in use', 'retries 0\n  server a @a\n  server b @b', killA, 'b b closed closed'],
  ['redispatch tries another', 'option redispatch\n  server a @a\n  server b @b', killA, 'b b b b'],
];

const SESSIONS: readonly (readonly [string, string, (bench: Bench) => unknown, string])[] = [
  ['stays with a demoted server', `${ROLE}\n  ${both()}`, swap, 'a'],
  ['is closed by on-marked-down', `${ROLE}\n  ${both('on-marked-down shutdown-sessions')}`, swap, 'closed'],
  ['is closed when idle', `timeout server 500ms\n  ${ROLE}\n  ${both()}`, nothing, 'closed'],
  [
    'unless timeout tunnel is longer',
    `timeout server 500ms\n  timeout tunnel 1h\n  ${ROLE}\n  ${both()}`,
    nothing,
    'a',
  ],
];

describe('HAProxy', () =>
  requireTool('haproxy', () =>
    requireTool('redis-server', () => {
      test.concurrent.each(ROUTES)(
        'the simulated HAProxy routes connections like the real one: %s',
        (_, lines, change, servers) =>
          onBench(lines, async (bench) => {
            await change(bench);
            await sleep(SETTLED_MS);
            // Retry, because on a busy machine a health check can time out and remove a server until the next check.
            await vi.waitFor(
              async () => expect(await Promise.all(bench.proxies.map(reached))).toEqual([servers, servers]),
              PATIENTLY,
            );
          }),
      );

      test.concurrent.each(SESSIONS)(
        'in both the real and the simulated HAProxy, an established connection %s',
        (_, lines, change, server) =>
          onBench(lines, async (bench) => {
            await logged(bench.proxies, 'b DOWN');
            const clients = await vi.waitFor(async () => {
              const opened = bench.proxies.map((proxy) => new Client(proxy));
              expect(await Promise.all(opened.map((client) => client.server()))).toEqual(['a', 'a']);
              return opened;
            }, PATIENTLY);
            await change(bench);
            if (change === swap) for (const state of ['b UP', 'a DOWN']) await logged(bench.proxies, state);
            await (server === 'closed' ? Promise.all(clients.map(({ closed }) => closed)) : sleep(SETTLED_MS));
            expect(await Promise.all(clients.map((client) => client.server()))).toEqual([server, server]);
            for (const client of clients) client.close();
          }),
      );

      test(
        'a server whose name resolves again gets connections until its first failed health check',
        { tags: 'nightly' },
        async () => {
          let exists = false;
          const names = createSocket('udp4');
          names.on('message', (query, { port }) => names.send(dnsResponseTo(query, exists), port, LOCAL));
          await once(names.bind(0, LOCAL), 'listening');
          const resolvers = `resolvers dns\n  nameserver mock ${LOCAL}:${names.address().port}\n  timeout resolve 200ms\n  timeout retry 200ms\n  hold nx 500ms\n  hold valid 200ms`;
          const server =
            'server b @name check inter 500ms fall 20 rise 20 resolvers dns resolve-prefer ipv4 init-addr none';
          const use = async ({ proxies }: Bench): Promise<void> => {
            const reach = (servers: string): Promise<void> =>
              vi.waitFor(async () => expect(await Promise.all(proxies.map(reached))).toEqual([servers, servers]), {
                timeout: 8000,
                interval: 50,
              });
            // `b` is a replica, so it never passes a check. In round two, it was DOWN when its name stopped resolving.
            for (let round = 0; round < 2; round++) {
              exists = true;
              await reach('b b b b');
              await reach('closed closed closed closed');
              exists = false;
              await sleep(2 * SETTLED_MS + 1000);
            }
          };
          await onBench(`timeout check 2s\n  ${ROLE}\n  ${server}\n${resolvers}`, use, () => exists).finally(() =>
            names.close(),
          );
        },
      );

      // A replica fails each check by timeout, and a dead server immediately. The time ranges allow for any phase of
      // the check cycle. The cases run one at a time, because blocking calls would delay the simulated proxy.
      test.each([
        ['inter 1s fall 1 rise 1', 2000, { promoted: [0, 3000], demoted: [2000, 3000], killed: [0, 1000] }],
        ['', 2000, { promoted: [2000, 6000], demoted: [10_000, 12_000], killed: [4000, 6000] }],
        ['inter 1s', 0, { promoted: [1000, 3000], demoted: [5000, 6000], killed: [2000, 3000] }],
      ])(
        'real and simulated HAProxy mark servers UP and DOWN on time with "%s" and timeout check %d',
        { tags: 'nightly', repeats: 2 },
        (options, checkMs, windows) =>
          onBench(
            `timeout check ${checkMs}\n  ${ROLE}\n  server a @a check ${options}\n  server b @b check ${options}`,
            async (bench) => {
              const SLACK_MS = 400;
              const noticed = async (
                change: string,
                act: () => unknown,
                [min = 0, max = 0]: readonly number[],
              ): Promise<void> => {
                await act();
                const since = performance.now();
                const times = (): number[] => bench.proxies.map(({ changes }) => (changes.get(change) ?? NaN) - since);
                for (const time of await eventually(times, (all) => all.every((one) => !Number.isNaN(one)))) {
                  expect(time, change).toBeGreaterThan(min - SLACK_MS);
                  expect(time, change).toBeLessThan(max + SLACK_MS);
                }
              };
              // At startup, one failed health check marks a server DOWN.
              await noticed('b DOWN', nothing, [0, 4500]);
              await noticed('b UP', () => promote(bench), windows.promoted);
              await noticed('a DOWN', () => follow(bench.a, bench.b), windows.demoted);
              for (const { changes } of bench.proxies) changes.clear();
              await noticed('b DOWN', () => bench.b.stop(), windows.killed);
            },
          ),
      );
    }),
  ));
