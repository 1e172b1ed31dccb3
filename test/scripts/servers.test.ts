/** Tests servers in a script: names, TLS, faults and recordings. `test/support/twin` compares them with Node.js. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Redis } from 'ioredis';
import seedrandom from 'seedrandom';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { ignore } from './clients.ts';
import { failureOf, run } from './helpers.ts';

const answer =
  (body: string): http.RequestListener =>
  (_, response) =>
    response.end(body);

const serve = (sim: Simulation, machine: string, handle = answer(machine), host?: string) =>
  sim.spawn(machine, () => once(http.createServer(handle).listen(80, host), 'listening'));

/** Resolves to the body of the response, or to the code of the error. */
const get = (url: string): Promise<string> =>
  fetch(url).then(
    (response) => response.text(),
    (error) => error.cause.code,
  );

describe('addresses', () => {
  test('each machine has its own ports and its own localhost', () =>
    run(async (sim) => {
      for (const machine of ['a', 'b']) await serve(sim, machine);
      expect([await get('http://a/'), await get('http://B/')]).toEqual(['a', 'b']);
      expect(await sim.spawn('a', () => Promise.all([get('http://localhost/'), get('http://b/')]))).toEqual(['a', 'b']);
      expect(await get('http://a:81/')).toBe('ECONNREFUSED');
    }));

  test('a server on 127.0.0.1 refuses other machines', () =>
    run(async (sim) => {
      await serve(sim, 'a', answer('a'), '127.0.0.1');
      expect([await sim.spawn('a', () => get('http://localhost/')), await get('http://a/')]).toEqual([
        'a',
        'ECONNREFUSED',
      ]);
    }));

  test('localhost still leads to Redis on its published port', () =>
    run(async () => {
      await once(http.createServer(answer('own')).listen(3000), 'listening');
      expect([await get('http://localhost:3000/'), await new Redis().ping()]).toEqual(['own', 'PONG']);
    }));

  test('TLS works only if both ends use it', () =>
    run(async (sim) => {
      await serve(sim, 'a');
      const secure = https.createServer((request, response) => response.end(String('encrypted' in request.socket)));
      await sim.spawn('b', () => once(secure.listen(443), 'listening'));
      expect(await get('https://b/')).toBe('true');
      expect(await text((await once(https.get('https://b/'), 'response'))[0])).toBe('true');
      expect([await get('http://b:443/'), await get('https://a:80/')]).toEqual([
        'ECONNRESET',
        expect.stringMatching(/^E[A-Z]+$/),
      ]);
    }));

  test('a server and an agent from outside the body work in every run', async () => {
    const [server, agent] = [http.createServer(answer('shared')), new http.Agent({ keepAlive: true, maxSockets: 1 })];
    const body = async () => {
      await once(server.listen(3000), 'listening');
      expect(await text((await once(http.get('http://localhost:3000/', { agent }), 'response'))[0])).toBe('shared');
    };
    await run(body, { seeds: 3 });
    expect([server.listening, agent.freeSockets, agent.sockets]).toEqual([false, {}, {}]);
  });
});

describe('faults', () => {
  test('a pause delays the response', () =>
    run(async (sim) => {
      await serve(sim, 'a');
      await sim.pause('a', { forMs: 2000 });
      const start = Date.now();
      expect(await get('http://a/')).toBe('a');
      expect(Date.now() - start).toBeCloseTo(2000, -2);
    }));

  test('a partition makes fetch time out, until it is healed', () =>
    run(async (sim) => {
      await serve(sim, 'a');
      await sim.partition('a');
      expect(await get('http://a/')).toBe('UND_ERR_CONNECT_TIMEOUT');
      await sim.heal();
      expect(await get('http://a/')).toBe('a');
    }));

  test('a kill ends the request and closes the port, which a new task can open', () =>
    run(async (sim) => {
      await serve(sim, 'a', ignore);
      const waiting = get('http://a/');
      await sim.sleep(100);
      await sim.kill('a');
      expect([await waiting, await get('http://a/')]).toEqual(['UND_ERR_SOCKET', 'ECONNREFUSED']);
      await serve(sim, 'a');
      expect(await get('http://a/')).toBe('a');
    }));

  test('everyFault hits the commands that a request causes', async () => {
    const error = await failureOf(async (sim) => {
      await serve(sim, 'a', async (_, response) =>
        response.end(String(await new Redis(sim.url).on('error', ignore).incr('n'))),
      );
      const result = await sim.everyFault(async () => (await fetch('http://a/')).text());
      if (result.status === 'fulfilled') expect(result.value).toBe('1');
    });
    expect(error.message).toMatch(/expected '2' to be '1'.*INCR n/s);
  });
});

describe('recordings', () => {
  let saveTo = '';
  beforeEach(() => void (saveTo = mkdtempSync(join(tmpdir(), 'faultline-servers-'))));
  afterEach(() => {
    rmSync(saveTo, { recursive: true });
    vi.unstubAllEnvs();
  });

  /** Checks that the saved run of a seed replays exactly, and returns its text. */
  const replayed = async (seed: number): Promise<string> => {
    const file = readdirSync(saveTo).find((name) => name.endsWith(`-seed-${seed}.json`)) ?? '';
    const { out } = await faultlineAt({ cwd: saveTo }, 'replay', file, '--json');
    expect(JSON.parse(out).replayed).toMatchObject({ hashAsSaved: true });
    expect(out).not.toContain('diverge');
    return readFileSync(join(saveTo, file), 'utf8');
  };

  test('keep the method, path and status, but no body, header, query or secret', async () => {
    vi.stubEnv('API_TOKEN', 'hidden-in-the-path');
    const body = async (sim: Simulation) => {
      await serve(sim, 'a', (_, response) => response.writeHead(201, { cookie: 'hidden' }).end('hidden'));
      await fetch('http://a/me?q=hidden', { method: 'POST', headers: { authorization: 'hidden' }, body: 'hidden' });
      await fetch(`http://a/keys/${process.env['API_TOKEN']}`);
      throw new Error('stop');
    };
    await failureOf(body, { saveTo });
    const saved = JSON.stringify({ ...JSON.parse(await replayed(1)), test: null });
    for (const label of ['"POST /me"', '"201"', '"GET /keys/']) expect(saved).toContain(label);
    expect(saved).not.toContain('hidden');
  });

  test.for([
    ['an oversized piece', [[1, 'send', 0, 2 ** 20 + 1, '']]],
    ['a label with a control character', [[1, 'send', 0, 1, '\u001B']]],
    ['a port without its choice of TLS', [[1, 'listen', 0, '0.0.0.0', 80]]],
    ['more data than a replay can hold', Array.from({ length: 513 }, () => [1, 'send', 0, 2 ** 20, ''])],
  ] as const)('are rejected with %s', async ([, arrivals]) => {
    await failureOf(() => expect.fail('stop'), { saveTo });
    const file = join(saveTo, readdirSync(saveTo).join());
    const saved = JSON.parse(readFileSync(file, 'utf8'));
    saved.scenario.workload.outside[0].arrivals = arrivals;
    writeFileSync(file, JSON.stringify(saved));
    const { errors } = await faultlineAt({ cwd: saveTo }, 'replay', file);
    expect(errors).toContain(`arrivals[${arrivals.length - 1}]: is not a valid arrival`);
  });

  const FAULTS = ['partition', 'pause', 'resetConnections', 'kill', 'power', 'heal'] as const;

  test.for(Array.from({ length: 20 }, (_, index) => index + 1))(
    'generated traffic under faults arrives in order and replays: seed %i',
    async (seed) => {
      const body = async (sim: Simulation) => {
        const random = seedrandom(`traffic ${seed}`);
        const below = (count: number) => Math.floor(random() * count);
        const echo = () => net.createServer((socket) => socket.on('error', ignore).pipe(socket)).listen(7);
        const streams: { sent: string; received: string; socket: net.Socket }[] = [];
        let isDown = true;
        for (let step = 0; step < 30; step++) {
          if (isDown) await sim.heal().then(() => sim.spawn('a', () => void echo()));
          isDown = false;
          if (step % 5 === 0) {
            const stream = { sent: '', received: '', socket: net.connect(7, 'a').on('error', ignore) };
            stream.socket.setEncoding('latin1').on('data', (chunk) => (stream.received += chunk));
            streams.push(stream);
          }
          const stream = streams[below(streams.length)] as (typeof streams)[0];
          const data = String.fromCodePoint(below(256), step).repeat(2 ** below(17));
          if (stream.socket.writable) stream.socket.write(((stream.sent += data), data), 'latin1');
          if (below(20) === 0) stream.socket.end();
          await sim.sleep(below(3) * below(300));
          const fault = step > 5 ? FAULTS[below(4 * FAULTS.length)] : undefined;
          if (fault !== undefined) await sim[fault]('a');
          isDown = fault === 'kill' || fault === 'power';
        }
        expect(streams[0]?.received).toBeTruthy();
        for (const { sent, received } of streams) expect(sent.startsWith(received)).toBe(true);
        throw new Error('stop');
      };
      expect((await failureOf(body, { saveTo, seeds: [seed] })).message).toMatch(/^stop/);
      await replayed(seed);
    },
  );
});

test('a garbage collection does not disturb a body that leaves responses unread', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  await expect(
    run(async (sim) => {
      await sim.spawn('a', () => void http.createServer((_, response) => response.end('unread')).listen(80));
      for (let count = 0; count < 3; count++) {
        await fetch('http://a/').then(() => sim.sleep(1000));
        collect();
        await sim.sleep(1000);
      }
    }),
  ).resolves.toBeUndefined();
});
