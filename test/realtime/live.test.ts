/** Tests a live simulated deployment (`up`) with clients on real sockets. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { type AddressInfo, type Socket, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { Cluster, Redis } from 'ioredis';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import {
  type LiveDeployment,
  type UpOptions,
  type UpTarget,
  readSavedRun,
  runScenario,
  up,
} from '../../scenarios/api/library.ts';
import { makeCertificates } from '../support/certificates.ts';
import { composeWith, haproxyCfg } from '../support/proxyFiles.ts';
import { RawClient } from '../support/rawClient.ts';
import { isFree, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SentinelDeployment } from '../support/sentinelDeployment.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-live-'));
const running: LiveDeployment[] = [];
afterEach(() => Promise.all(running.splice(0).map((live) => live.close())));
afterAll(() => rmSync(directory, { recursive: true }));

const started = async (target: UpTarget, options?: UpOptions): Promise<LiveDeployment> => {
  const live = await up(target, options);
  running.push(live);
  return live;
};
const portIn = (address: string | undefined): number => Number(address?.split(':').at(-1));
const portOf = (live: LiveDeployment, server: string, client = 0): number =>
  portIn(live.clients[client]?.addresses[server]);
const cli = async (port: number, ...words: string[]): Promise<string> =>
  (await promisify(execFile)('redis-cli', ['-p', String(port), ...words])).stdout.replaceAll('\r', '').trim();
const file = (name: string, text: string): string => {
  writeFileSync(join(directory, name), text);
  return join(directory, name);
};
const places = (text: string | undefined) =>
  (text ?? '').split(',').map((place) => ({ host: '127.0.0.1', port: portIn(place) }));

/** Sends PING on a new connection. Returns the reply, the error code, or `no connection` or `no reply` on timeout. */
const knock = async (port: number, withinMs = 10_000): Promise<string> => {
  const socket = connect(port, '127.0.0.1');
  let seen = 'no connection';
  socket.on('connect', () => socket.write('PING\r\n', () => (seen = 'no reply')));
  const result = new Promise<string>((resolve) => {
    socket
      .on('data', (data) => resolve(String(data).trim()))
      .on('error', ({ code }: NodeJS.ErrnoException) => resolve(String(code)));
  });
  return Promise.race([result, sleep(withinMs, null, { ref: false }).then(() => seen)]).finally(() => socket.destroy());
};

describe('a live deployment', () => {
  // The deployment shares this thread, so it finds all three events waiting, as it does on a busy machine.
  test.for(['waiter', 'pusher'])('a closed client takes no element, if the %s was served last', async (last) => {
    const port = portOf(await started('standalone'), 'n1');
    const call = async (socket: Socket, line: string) => {
      socket.setNoDelay().write(line);
      return String((await once(socket, 'data'))[0]);
    };
    const pusher = connect(port, '127.0.0.1');
    const taken = [];
    for (let round = 0; round < 10; round++) {
      const waiter = connect(port, '127.0.0.1');
      for (const socket of last === 'waiter' ? [pusher, waiter] : [waiter, pusher]) await call(socket, 'DEL a b\r\n');
      waiter.write('BRPOPLPUSH a b 0\r\n');
      waiter.destroy();
      await call(pusher, 'LPUSH a job\r\n');
      taken.push(await call(pusher, 'LLEN b\r\n'));
    }
    pusher.destroy();
    expect(taken).toEqual(Array(10).fill(':0\r\n'));
  });

  test('clients that send a command and end their side at the same moment each get the reply', async () => {
    const port = portOf(await started('standalone'), 'n1');
    const sockets = [0, 1, 2].map(() => connect(port, '127.0.0.1'));
    for (const socket of sockets) {
      socket.write('PING\r\n');
      await once(socket, 'data');
    }
    const replies = sockets.map(async (socket, index) => (await socket.end(`ECHO ${index}\r\n`).toArray()).join(''));
    expect(await Promise.all(replies)).toEqual([0, 1, 2].map((index) => `$1\r\n${index}\r\n`));
  });

  test('a killed server refuses connections, and a powered-off, partitioned or paused server is silent', async () => {
    const live = await started('replication');
    const seen = [];
    for (const step of [
      ...['kill', 'power', 'pause'].map((fault) => ({ do: fault, target: 'n2' })),
      { do: 'partition', with: { groups: [['n2']] } },
    ]) {
      await live.inject(step);
      seen.push(await knock(portOf(live, 'n2'), 1500));
      await live.heal();
      await live.wait('healthy');
      seen.push(await knock(portOf(live, 'n2')));
    }
    const silent = process.platform === 'linux' ? 'no connection' : 'no reply';
    expect(seen).toEqual(['ECONNREFUSED', silent, 'no reply', silent].flatMap((during) => [during, '+PONG']));
  });

  test('writes lost in a minority partition are reported per client, and the saved run replays identically', async () => {
    const live = await started('sentinel', { clients: ['minority', 'majority'] });
    const cutOff = await RawClient.open(portOf(live, 'n1'));
    const sentinels = places(live.clients[1]?.env['REDIS_SENTINELS']);
    await live.inject({ do: 'partition', with: { groups: [['primary', 'minority']] } });
    for (let count = 0; count < 25; count++) await cutOff.run('SADD', 'members', `minority ${count}`);
    await live.wait('failover');
    const other = new Redis({ sentinels, name: 'mymain' });
    await other.sadd('members', 'majority');
    await live.heal();
    await live.skip(15_000);
    expect(await other.smembers('members')).toEqual(['majority']);
    other.disconnect();
    expect((await live.report()).ledger).toMatchObject({ acknowledged: 26, lost: 25 });
    const { report, saved } = await live.stop();
    expect(report.apps?.map(({ name, writes }) => [name, writes?.lost])).toEqual([
      ['minority', 25],
      ['majority', 0],
    ]);
    expect(saved && runScenario(saved.scenario, saved.seed).traceHash).toBe(report.traceHash);
  });

  test(
    'the reported downtime matches the outage that a cluster client measures after a primary is killed',
    { tags: 'nightly', repeats: 2 },
    async () => {
      const live = await started('cluster');
      const client = new Cluster(places(live.env['REDIS_NODES']), { retryDelayOnFailover: 50, maxRedirections: 1 }).on(
        'error',
        () => {},
      );
      let outageMs = 0;
      await Promise.all(['b', 'c'].map((key) => client.set(key, 1)));
      await live.inject({ do: 'kill', target: 'primary of key b' });
      const killedAt = performance.now();
      while (outageMs === 0) {
        await client.set('c', 1).catch(() => {});
        if (await client.set('b', 1).catch(() => sleep(50))) outageMs = performance.now() - killedAt;
      }
      client.disconnect();
      const own = (await live.stop()).report.outcome?.availability.groups.find(({ name }) => name === 'outside');
      expect(outageMs).toBeGreaterThan(2000);
      expect(own?.downtime).toMatchObject({ value: { totalMs: expect.closeTo(outageMs, -3) } });
    },
  );

  test('after a reset, a live deployment has the same ports, no data and clocks at the real time', async () => {
    const live = await started('standalone', { require: 'lost<=0%' });
    const port = portOf(live, 'n1');
    const first = await RawClient.open(port);
    await first.run('SET', 'a', '1');
    await live.inject({ do: 'kill', target: 'primary' });
    const beforeMs = Date.now();
    await live.reset();
    const second = await RawClient.open(port);
    expect(await second.run('DBSIZE')).toBe(0);
    const [seconds] = String(await second.run('TIME')).split(',');
    expect(Number(seconds)).toBeGreaterThan(beforeMs / 1000 - 3);
    expect(Number(seconds)).toBeLessThan(Date.now() / 1000 + 3);
    await second.run('SET', 'a', '2');
    const { ok, usedRuns, reportedRun, report, requirement } = await live.stop();
    expect([ok, usedRuns, reportedRun, report.ledger.lost]).toEqual([false, 2, 1, 1]);
    expect(requirement?.reasons.map(({ text }) => text)).toEqual([expect.stringMatching(/^run 1: .*lost/)]);
    expect(await Promise.all([port, portIn(new URL(live.url).host)].map(isFree))).toEqual([true, true]);
  });

  test('commands sent to a live deployment cannot reach the real network or disk', async () => {
    let visits = 0;
    const bystander = createServer((socket) => socket.end(() => visits++)).listen(0, '127.0.0.1');
    await once(bystander, 'listening');
    const port = String((bystander.address() as AddressInfo).port);
    const folder = mkdtempSync(join(directory, 'dir-'));
    const live = await started(file('open.conf', 'protected-mode no\nenable-protected-configs yes\n'));
    const client = await RawClient.open(portIn(live.env['REDIS_PORT']));
    await client.run('SET', 'a', '1');
    await client.run('MIGRATE', '127.0.0.1', port, 'a', '0', '100');
    await client.run('CONFIG', 'SET', 'dir', folder);
    await client.run('SAVE');
    await client.run('REPLICAOF', '127.0.0.1', port);
    await live.skip(3000);
    expect(await client.run('ROLE')).toEqual(expect.arrayContaining(['slave']));
    bystander.close();
    expect([visits, readdirSync(folder), existsSync('dump.rdb')]).toEqual([0, [], false]);
  });

  test.each([
    ['a paused server', 'pause', `*3\r\n$3\r\nSET\r\n$1\r\na\r\n$60000\r\n${'x'.repeat(60_000)}\r\n`],
    ['replies that are never read', 'heal', 'GET big\r\nPING '.padEnd(1000, 'x') + '\r\n'],
  ])('a live deployment throttles a flooding client and still serves others, given %s', async (_, fault, line) => {
    const live = await started('replication');
    await (await RawClient.open(portOf(live, 'n1'))).run('SET', 'big', 'x'.repeat(20_000));
    const socket = connect(portOf(live, 'n1'), '127.0.0.1')
      .on('error', () => {})
      .pause();
    await once(socket, 'connect');
    await live.inject({ do: fault, target: 'n1' });
    let sent = 0;
    const isDrained = () => Promise.race([once(socket, 'drain').then(() => true), sleep(3000)]);
    while (sent < 200e6 && (socket.write(line) || (await isDrained()))) sent += line.length;
    expect(sent).toBeLessThan(40e6);
    expect(await knock(portOf(live, 'n2'))).toBe('+PONG');
    socket.destroy();
  });

  test('a live deployment serves clients through HAProxy, and its saved run replays identically', async () => {
    file('haproxy.cfg', haproxyCfg(['main:6379', 'copy:6379']));
    const live = await started(file('proxied.yaml', composeWith()));
    const client = await RawClient.open(portIn(live.env['REDIS_PORT']));
    expect(await client.run('INCR', 'n')).toBe(1);
    const { saved, report } = await live.stop();
    const again = runScenario(readSavedRun(JSON.parse(JSON.stringify(saved)), 'run.json').scenario, 1);
    expect([again.traceHash, again.ledger.survived]).toEqual([report.traceHash, 1]);
  });
});

describe('the control API', () => {
  const ask = (url: string, method = 'GET', body = '', headers = {}) =>
    new Promise<[number | undefined, Record<string, unknown>]>((resolve, reject) => {
      const sent = request(url, { method, headers, agent: false }, async (response) =>
        resolve([response.statusCode, JSON.parse(String(Buffer.concat(await response.toArray())))]),
      );
      sent.on('error', reject).end(body);
    });

  test('the control API responds to every request as its OpenAPI file describes', async () => {
    const { url } = await started('sentinel');
    const api = JSON.parse(readFileSync('openapi.json', 'utf8'));
    const ajv = new Ajv2020({ strict: false }).addSchema(api, 'api');
    const bodies = {
      '/inject': { do: 'kill', target: 'primary' },
      '/skip': { ms: 20_000 },
      '/wait': { event: 'failover' },
      '/state': null,
      '/events': null,
      '/report': null,
      '/heal': {},
      '/reset': {},
      '/missing-commands': {},
    };
    expect(Object.keys(api.paths)).toEqual(expect.arrayContaining(Object.keys(bodies)));
    for (const [path, body] of Object.entries(bodies)) {
      const operation = api.paths[path][body === null ? 'get' : 'post'];
      const [status, reply] = await ask(
        url + path,
        body === null ? 'GET' : 'POST',
        body === null ? '' : JSON.stringify(body),
      );
      const returned = operation.responses[200].content['application/json'].schema.$ref;
      expect([path, status, ajv.validate(`api${returned}`, reply), ajv.errors]).toEqual([path, 200, true, null]);
      expect(ajv.validate(operation.requestBody?.content['application/json'].schema ?? {}, body)).toBe(true);
    }
    expect((await ask(`${url}/openapi.json`))[1]).toEqual(api);
  });

  test('the control API rejects invalid or unauthorised requests without changing the deployment', async () => {
    const live = await started('sentinel');
    const { url } = live;
    const kill = '{"do":"kill","target":"primary"}';
    const answers = await Promise.all([
      ask(`${new URL(url).origin}/inject`, 'POST', kill),
      ask(`${url.slice(0, -1)}x/inject`, 'POST', kill),
      ask(`${url}/inject`, 'POST', kill, { host: 'example.test' }),
      ask(`${url}/inject`, 'POST', kill, { origin: 'http://example.test' }),
      ask(`${url}/inject`, 'POST', kill, { origin: 'null' }),
      ask(`${url}/inject`),
      ask(`${url}/kill`, 'POST'),
      ask(`${url}/inject`, 'POST', '{"do":'),
      ask(`${url}/inject`, 'POST', '{"do":"kill","target":"primray"}'),
      ask(`${url}/skip`, 'POST', '{"ms":-1}'),
      ask(`${url}/wait`, 'POST', '{"event":"failovr"}'),
      ask(`${url}/inject`, 'POST', ' '.repeat(70_000)),
      ask(`${url}/wait`, 'POST', '{"event":"failover","timeoutMs":50}'),
    ]);
    expect(answers.map(([status]) => status)).toEqual([
      401, 401, 403, 403, 403, 405, 404, 400, 400, 400, 400, 413, 409,
    ]);
    expect(answers.every(([, { error }]) => typeof error === 'string')).toBe(true);
    expect(live.state()).toMatchObject({ isHealthy: true, faults: [] });
  });
});

requireRedis(() =>
  describe('redis-cli on a live deployment', () => {
    const masked = (text: string): string => text.replaceAll(/127\.0\.0\.1:\d+/g, 'ADDRESS');
    const namesIn = (text: string): string[] => text.split('\n').map((line) => line.replace(/:.*/, ''));

    test.each(['standalone', 'replication'])('redis-cli can write to the %s example deployment', async (name) => {
      const { env } = await started(`scenarios/seeds/${name}.compose.yaml`);
      const port = portIn(env['REDIS_PORT']);
      expect([await cli(port, 'SET', 'a', '1'), await cli(port, 'KEYS', '*')]).toEqual(['OK', 'a']);
    });

    test('the Sentinel example deployment gives redis-cli the same INFO as real sentinels', async () => {
      const live = await started('scenarios/seeds/sentinel.compose.yaml');
      const port = portOf(live, 'redis-sentinel-1');
      const plan = { servers: ['redis', 'redis', 'redis'], sentinels: ['redis', 'redis', 'redis'], quorum: 2 } as const;
      await SentinelDeployment.with(plan, async ({ sentinels: [real] }) => {
        expect(masked(await cli(port, 'INFO', 'sentinel'))).toBe(
          masked(await cli(real?.port ?? 0, 'INFO', 'sentinel')),
        );
      });
      const [, primary] = (await cli(port, 'SENTINEL', 'get-master-addr-by-name', 'mymain')).split('\n');
      expect(await cli(Number(primary), 'SET', 'a', '1')).toBe('OK');
    });

    test('redis-cli follows redirections in the cluster example deployment, and checks and reshards it', async () => {
      const live = await started('scenarios/seeds/cluster.compose.yaml');
      const port = portOf(live, 'redis-node-0');
      await withServers([startServerProcess('redis', ['--cluster-enabled', 'yes'])], async (real) => {
        const ours = await cli(port, 'CLUSTER', 'INFO');
        expect(namesIn(ours)).toEqual(expect.arrayContaining(namesIn(await cli(real?.port ?? 0, 'CLUSTER', 'INFO'))));
        expect(ours).toMatch(/cluster_state:ok[^]*cluster_known_nodes:6/);
      });
      const owner = portOf(live, 'redis-node-2');
      expect(await cli(port, 'SET', 'foo', '1')).toBe(`MOVED 12182 127.0.0.1:${owner}`);
      const key = 'k596';
      expect([await cli(port, 'CLUSTER', 'KEYSLOT', key), await cli(owner, '-c', 'SET', key, '1')]).toEqual([
        '0',
        'OK',
      ]);
      await cli(port, 'SET', `{${key}}gone`, '1');
      await cli(port, 'DEL', `{${key}}gone`);
      const [from, to] = await Promise.all([port, owner].map((one) => cli(one, 'CLUSTER', 'MYID')));
      const reshard = `reshard 127.0.0.1:${port} --cluster-from ${from} --cluster-to ${to} --cluster-slots 1 --cluster-yes`;
      await cli(port, '--cluster', ...reshard.split(' '));
      expect(await cli(owner, 'GET', key)).toBe('1');
      expect((await live.stop()).report.ledger).toMatchObject({ acknowledged: 3, survived: 1, superseded: 2 });
    });

    test('a live TLS deployment needs a server certificate, and refuses clients without a certificate', async () => {
      const { authority, certificate, key } = makeCertificates(directory);
      const conf = file(
        'tls.conf',
        'protected-mode no\nport 0\ntls-port 6379\ntls-cert-file a\ntls-key-file b\ntls-ca-cert-file c\n',
      );
      await expect(up(conf)).rejects.toThrow(/uses TLS.*--tls-cert/);
      await expect(up(conf, { tls: { cert: key, key } })).rejects.toThrow(/not a certificate/);
      const live = await started(conf, { tls: { cert: certificate, key, ca: authority } });
      const [port, tls] = [portIn(live.env['REDIS_PORT']), ['--tls', '--cacert', authority]];
      expect(live.env['REDIS_URL']).toBe(`rediss://127.0.0.1:${port}`);
      expect(await cli(port, ...tls, '--cert', certificate, '--key', key, 'SET', 'a', '1')).toBe('OK');
      await expect(cli(port, ...tls, 'PING')).rejects.toThrow('Command failed');
      await expect(cli(port, 'PING')).rejects.toThrow('Command failed');
    });
  }),
);

test('a live deployment has fault methods such as clog and heal, and rejects a misspelt fault name', async () => {
  const live = await started('standalone');
  expect(await live.clog('primary', { delayMs: 5, forMs: 100 })).toMatchObject({
    resolved: 'n1',
    entry: { do: 'clog', target: 'the current primary', forMs: 100, with: { delayMs: 5 } },
  });
  expect((await live.heal('primary')).entry.target).toBe('the current primary');
  // @ts-expect-error: a misspelt fault
  await expect(live.inject({ do: 'kil', target: 'n1' })).rejects.toThrow('kill');
});
