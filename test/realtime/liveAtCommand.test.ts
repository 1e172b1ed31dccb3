/** Tests faults at commands on real ports: `faultline inject`, `atCommand` of `up`, and the routes of a sweep. */
import { execFile } from 'node:child_process';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { Redis } from 'ioredis';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { type LiveDeployment, type UpTarget, readSavedRun, runScenario, up } from '../../scenarios/api/library.ts';
import { openApi } from '../../scenarios/node/live/openApi.ts';
import { COMMAND } from '../support/programs.ts';
import { requireRedis } from '../support/requireRedis.ts';

const HOUR_MS = 3_600_000;
const PATIENCE = { timeout: 60_000 };

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

const started = async (target: UpTarget = 'standalone'): Promise<LiveDeployment> => {
  const live = await up(target);
  cleanups.push(() => live.close());
  return live;
};

/** Connects a client that sends a command again if its connection is reset. */
const connect = (live: LiveDeployment, server = 'n1'): Redis => {
  const address = live.clients[0]?.addresses[server];
  expect(address).toMatch(/^127\.0\.0\.1:/);
  const redis = new Redis(`redis://${address}`, { retryStrategy: () => 10 });
  cleanups.push(() => redis.disconnect());
  return redis.on('error', () => {});
};

const faultline = (...words: string[]): Promise<{ status: unknown; out: string; errors: string }> =>
  new Promise((resolve) => {
    const env = { ...process.env, FAULTLINE_URL: '', FAULTLINE: COMMAND, NO_COLOR: '1' };
    execFile(process.execPath, [COMMAND, ...words], { env }, (error, out, errors) =>
      resolve({ status: error?.code ?? 0, out, errors }),
    );
  });

const inject = (live: LiveDeployment, ...words: string[]) => faultline('inject', ...words, '--url', live.url);

describe('faultline inject', () => {
  test.each([
    ['requestLost', 1],
    ['replyLost', 2],
  ])('after %s, a retried INCR returns %i', async (fault, count) => {
    const live = await started();
    const redis = connect(live);
    const errors: unknown[] = [];
    redis.on('error', ({ code }: NodeJS.ErrnoException) => errors.push(code));
    expect(await inject(live, fault, 'INCR stock')).toEqual({
      status: 0,
      out: `${fault}: waiting for INCR stock\n`,
      errors: '',
    });
    expect([await redis.incr('other'), live.state().armed.length]).toEqual([1, 1]);
    expect([await redis.incr('stock'), errors, live.state().armed]).toEqual([count, ['ECONNRESET'], []]);
  });

  test('delayed holds the nth match of one client, while other connections work', async () => {
    const live = await started();
    const [slow, other] = [connect(live), connect(live)];
    expect((await inject(live, 'delayed', 'INCR', 'n:*', 'nth=2', 'machine=outside', '--for', '10m')).status).toBe(0);
    await slow.incr('n:1');
    const held = slow.incr('n:1');
    await vi.waitFor(() => expect(live.state().armed).toEqual([]), PATIENCE);
    expect(await other.incrby('n:1', 10)).toBe(11);
    await live.skip(600_000);
    expect(await held).toBe(12);
  });

  test('full refuses writes until its time is over, and keeps the data', async () => {
    const live = await started();
    const redis = connect(live);
    await redis.set('a', 1);
    expect((await inject(live, 'full', 'SET a', '--for', '2m')).status).toBe(0);
    await expect(redis.set('a', 2)).rejects.toThrow(/^OOM /);
    expect(await redis.get('a')).toBe('1');
    await live.skip(121_000);
    expect(await redis.set('a', 3)).toBe('OK');
  });

  test('primaryLost loses an acknowledged write, and the saved run repeats that', async () => {
    const live = await started('sentinel');
    const redis = connect(live);
    await redis.set('before', 1);
    expect((await inject(live, 'primaryLost', 'SET order')).status).toBe(0);
    expect(await redis.set('order', 'paid')).toBe('OK');
    redis.disconnect();
    await live.skip(60_000);
    const promoted = live.state().servers.find(({ role }) => role === 'primary')?.name;
    expect(promoted).toMatch(/n[23]/);
    expect(await connect(live, promoted).mget('before', 'order')).toEqual(['1', null]);
    const { report, saved } = await live.stop();
    expect(report.ledger).toMatchObject({ acknowledged: 2, lost: 1 });
    const { scenario, seed } = readSavedRun(saved, 'saved.json');
    expect(runScenario(scenario, seed).traceHash).toBe(report.traceHash);
  });

  test.each([
    [['paused', 'GET a'], 'paused cannot be done to a real process'],
    [['killed', 'GET a'], 'killed cannot be done to a real process'],
    [['primaryLost', 'SET a'], 'needs a deployment that fails over'],
    [['replyLost'], 'expected a command and at most one key pattern'],
    [['replyLost', 'PING'], 'client libraries send PING themselves'],
    [['replyLost', 'GET a', '--for', '1s'], 'replyLost has no duration'],
    [['replyLost', 'GET a', 'machine=outsid'], 'did you mean outside'],
  ])('%j is refused, and arms nothing', async (words, message) => {
    const live = await started();
    expect(await inject(live, ...words)).toEqual({ status: 2, out: '', errors: expect.stringContaining(message) });
    expect(live.state().armed).toEqual([]);
  });
});

describe('atCommand of up', () => {
  test('a fault that has begun leaves the result ok', async () => {
    const live = await started();
    expect(await live.atCommand('INCR a', 'replyLost', { nth: 2 })).toMatchObject({ atMs: null });
    const redis = connect(live);
    expect([await redis.incr('a'), await redis.incr('a')]).toEqual([1, 3]);
    const result = await live.stop();
    expect([result.ok, result.unfired]).toEqual([true, undefined]);
  });

  test('a fault that never begins fails the result, even after heal and reset', async () => {
    const live = await started();
    await live.atCommand('INCR a', 'requestLost');
    await live.heal();
    await live.reset();
    expect(await connect(live).incr('a')).toBe(1);
    expect(await live.stop()).toMatchObject({ ok: false, unfired: [{ with: { command: 'INCR a' } }] });
  });

  test("a scenario's own fault need not begin in a run without a client", async () => {
    const step = { when: { atMs: 0 }, do: 'atCommand', with: { command: 'INCR a', fault: 'replyLost' } } as const;
    const file = { name: 'lost', topology: { processes: [{ name: 'n1' }] }, plan: [step] };
    const live = await started(file as unknown as UpTarget);
    await live.reset();
    expect(await connect(live).incr('a')).toBe(2);
    expect((await live.stop()).ok).toBe(true);
  });

  test.each(['paused', 'killed', 'killedBefore'] as const)('%s is refused', async (fault) => {
    await expect((await started()).atCommand('GET a', fault)).rejects.toThrow('use it in simulate()');
  });
});

requireRedis(() =>
  describe('faultline up -- COMMAND', () => {
    const script = (key: string): string =>
      `node "$FAULTLINE" inject replyLost 'INCR a'; redis-cli -u "$REDIS_URL" INCR ${key}; true`;
    const UNFIRED = "the fault replyLost at 'INCR a' never began, because its command did not come";

    test('exits with status 0 if the fault has begun', async () => {
      expect((await faultline('up', 'standalone', '--', 'sh', '-c', script('a'))).status).toBe(0);
    });

    test.each([
      ['--quiet', 'out', `FAILED: ${UNFIRED}`],
      ['--json', 'errors', UNFIRED],
    ])('exits with status 1 and says why if the fault never begins, also with %s', async (flag, stream, text) => {
      expect(await faultline('up', 'standalone', flag, '--', 'sh', '-c', script('b'))).toMatchObject({
        status: 1,
        [stream]: expect.stringContaining(text),
      });
    });
  }),
);

const ajv = new Ajv2020({ strict: false }).addSchema(openApi(), 'api');

/** Sends a request to a route of the sweep, and checks the reply against its schema. */
const post = async (live: LiveDeployment, route: 'begin' | 'end' | 'check', body: object = {}): Promise<object> => {
  const response = await fetch(`${live.url}/sweep/${route}`, { method: 'POST', body: JSON.stringify(body) });
  const reply = (await response.json()) as object;
  const schema = response.ok ? { begin: 'RoundBegun', end: 'RoundEnded', check: 'RoundChecked' }[route] : 'Error';
  expect(ajv.validate(`api#/components/schemas/${schema}`, reply), ajv.errorsText()).toBe(true);
  return { status: response.status, ...reply };
};

/** Runs one round, and returns both replies as one object. */
const round = async (live: LiveDeployment, body: object, code: () => Promise<unknown>): Promise<object> => {
  const begun = await post(live, 'begin', body);
  await code();
  return { ...begun, ...(await post(live, 'end')) };
};

const refusal = (status: number, text: string): object => ({ status, error: expect.stringContaining(text) });

describe('the routes of a sweep', () => {
  test('a sweep tries each fault at the command of its first round, across resets', async () => {
    const live = await started();
    const results: unknown[] = [];
    const order = async (): Promise<unknown> => results.push(await connect(live).incr('a'));
    const summary = '5 faults at 1 command.';
    expect(await round(live, {}, order)).toMatchObject({ fault: null, faults: 5, summary, applies: true });
    for (const [number, kind, forMs, reaction] of [
      [1, 'requestLost', null, 'The client sent it again; it ran once.'],
      [2, 'replyLost', null, 'The client sent it again; it ran twice, with the replies 1 and then 2.'],
      [3, 'delayed', 200, ''],
    ]) {
      await live.reset();
      const fault = { kind, forMs, pattern: 'INCR a', client: 'outside', nth: 1 };
      expect(await round(live, { number }, order)).toMatchObject({ fault, faults: 5, reaction, applies: true });
    }
    expect(results).toEqual([1, 1, 2, 1]);
    await live.reset();
    expect(await post(live, 'begin', { number: 4 })).toMatchObject({ fault: { kind: 'delayed', forMs: 3000 } });
  });

  test('a fault names the entries that cover it, also after a warm-up round', async () => {
    const live = await started();
    expect(await post(live, 'begin', { warmUp: true })).toMatchObject(refusal(409, 'no sweep to keep'));
    const redis = connect(live);
    const accept = ['GET a:2', 'GET a:*', undefined].map((at) => ({ fault: 'replyLost', at }));
    await round(live, { kinds: ['replyLost'], accept }, () => redis.get('a:1').then(() => redis.get('a:2')));
    expect(await round(live, { warmUp: true }, () => redis.ping())).toMatchObject({ fault: null, faults: 2 });
    expect(await post(live, 'begin', { number: 1 })).toMatchObject({
      fault: { coveredBy: [1, 2], at: 'GET a:1', atAnyId: 'GET a:*' },
    });
  });

  test('a round ends only when the command of a client that has left is delivered', async () => {
    const live = await started();
    await round(live, { kinds: ['delayed'], lengthsMs: [600_000] }, () => connect(live).incr('a'));
    await round(live, { number: 1 }, async () => {
      const redis = connect(live);
      redis.incr('a').catch(() => {});
      await vi.waitFor(() => expect(live.state().armed).toEqual([]), PATIENCE);
      redis.disconnect();
    });
    expect(await connect(live).get('a')).toBe('2');
  });

  test('the fault primaryLost does not apply without a quorum', async () => {
    const live = await started('sentinel');
    const redis = connect(live);
    const kinds = ['primaryLost', 'replyLost'];
    expect(await round(live, { kinds }, () => redis.set('a', 1).then(() => redis.get('a')))).toMatchObject({
      faults: 3,
    });
    await Promise.all([live.kill('s2'), live.kill('s3')]);
    expect(await round(live, { number: 2 }, () => redis.set('a', 1).then(() => redis.disconnect()))).toMatchObject({
      fault: { kind: 'primaryLost' },
      applies: false,
    });
  });

  test.each([
    [{ number: 0 }, 'number'],
    [{ kinds: [] }, 'kinds'],
    [{ kinds: ['killed'] }, 'kinds'],
    [{ kinds: ['downAtStart'] }, 'kinds'],
    [{ withinMs: -1 }, 'withinMs'],
    [{ lengthsMs: [0] }, 'lengthsMs'],
    [{ lengthsMs: [HOUR_MS + 1] }, 'lengthsMs'],
    [{ repeats: 0 }, 'repeats'],
    [{ timeoutMs: 0 }, 'timeoutMs'],
    [{ accept: [{ fault: 'silent', at: 'GET a' }] }, 'is an outage'],
    [{ kind: 'delayed' }, 'kind'],
    [{ accept: [{ fault: 'delayed', at: 'GET a b' }] }, 'at most one key pattern'],
    [{ warmUp: true, number: 1 }, 'has no number'],
    [{ number: 1, repeats: 2 }, 'belong to the first round'],
  ])('a round with %j is invalid', async (body, text) => {
    expect(await post(await started(), 'begin', body)).toMatchObject(refusal(400, text));
  });

  test('silent leaves old connections silent, the ports follow the new address, and a reset undoes it', async () => {
    const live = await started('managed');
    const before = live.state();
    const options = { kinds: ['silent'], timeoutMs: 300 };
    await round(live, options, () => connect(live).set('a', 1));
    expect(await post(live, 'check')).toMatchObject({ hang: null, unrecovered: null, problems: [] });
    expect(await post(live, 'check')).toMatchObject(refusal(409, 'no round of a sweep has ended'));
    const old = connect(live);
    await old.ping();
    expect(await round(live, { number: 1 }, () => old.get('a'))).toMatchObject({
      fault: { kind: 'silent' },
      applies: true,
      python: ["for fault in faultline.every_fault(kinds=['silent']):"],
    });
    expect(await post(live, 'check')).toMatchObject({ hang: expect.stringContaining('300 ms for a reply to GET a') });
    expect(await connect(live).info('replication')).toContain('master_link_status:up');
    await live.reset();
    expect(live.state()).toMatchObject({ isHealthy: true, faults: [], clients: before.clients });
    expect(await connect(live).set('a', 2)).toBe('OK');
  });

  test('down and frozen end when the code is too slow, or has ended, and the check has their rows', async () => {
    const live = await started();
    const redis = connect(live);
    await round(live, { kinds: ['down', 'frozen'], withinMs: 100 }, () => redis.set('a', 1));
    expect(await round(live, { number: 2 }, () => redis.get('a'))).toMatchObject({
      fault: { kind: 'frozen', forMs: null },
    });
    expect(await post(live, 'check')).toMatchObject({ slow: expect.stringContaining('waited more than 100 ms') });

    await round(live, { kinds: ['down'], withinMs: HOUR_MS }, () => redis.get('a'));
    await post(live, 'begin', { number: 1 });
    expect(live.state().servers).toMatchObject([{ state: 'down' }]);
    await post(live, 'end', { error: 'refused' });
    expect(await redis.get('a')).toBe('1');
    expect(await post(live, 'check')).toMatchObject({
      slow: null,
      rows: [{ fault: 'down', got: 'error', error: 'refused' }],
      table: [expect.stringMatching(/^Outage/), expect.stringMatching(/^down +an error: refused .* not judged$/)],
    });
  });

  test('a round that is abandoned does not leave the servers frozen', async () => {
    const live = await started();
    const redis = connect(live);
    await round(live, { kinds: ['frozen'], withinMs: HOUR_MS }, () => redis.set('a', 1));
    await post(live, 'begin', { number: 1 });
    await post(live, 'begin', { warmUp: true });
    expect(await redis.get('a')).toBe('1');
  });

  test('an outage counts only for the clients that are connected before it', async () => {
    const live = await started('managed');
    const clients: Redis[] = [];
    const read = () => {
      const redis = connect(live);
      clients.push(redis);
      return redis.get('a');
    };
    const options = { kinds: ['demoted'], accept: [{}] };
    const first = await round(live, options, () => Promise.all([read(), read()]));
    expect(first).toMatchObject({ faults: 1, outages: 1, notTried: [] });
    for (const one of clients.splice(0)) one.disconnect();
    await live.reset();
    expect(await round(live, { number: 1 }, read)).toMatchObject({
      fault: { coveredBy: [0] },
      applies: false,
      whyNot: 'no client was connected',
    });
    for (const one of clients.splice(0)) one.disconnect();
    await live.reset();
    await read();
    expect(await round(live, { number: 1 }, read)).toMatchObject({
      applies: true,
      notTried: [expect.stringContaining('demoted for a connection that the block opens')],
    });
  });

  test('a round needs a fault of the current sweep', async () => {
    const live = await started();
    expect(await post(live, 'begin', { number: 1 })).toMatchObject(refusal(409, 'the sweep has no fault 1'));
    await round(live, { kinds: ['replyLost'] }, () => connect(live).get('a'));
    expect(await post(live, 'begin', { number: 2 })).toMatchObject(refusal(409, 'the sweep has no fault 2'));
    await post(live, 'begin');
    expect(await post(live, 'begin', { number: 1 })).toMatchObject(refusal(409, 'the sweep has no fault 1'));
  });

  test('a round cannot end before it begins, twice, or after a reset', async () => {
    const live = await started();
    const notRunning = refusal(409, 'no round of a sweep is running');
    expect(await post(live, 'end')).toMatchObject(notRunning);
    await round(live, {}, () => connect(live).get('a'));
    expect(await post(live, 'end')).toMatchObject(notRunning);
    expect(await round(live, {}, () => live.reset())).toMatchObject(notRunning);
  });

  test.each(['reset', 'close'] as const)('%s interrupts the end of a round', async (method) => {
    const live = await started();
    await post(live, 'begin');
    await connect(live).get('a');
    const ending = live.sweep.end();
    await Promise.all([expect(ending).rejects.toThrow(/the deployment .* stopped/), live[method]()]);
  });

  test('a sweep without a fault to try is an error, and so is a round without its command', async () => {
    const live = await started();
    const redis = connect(live);
    expect(await round(live, {}, () => redis.ping())).toMatchObject(refusal(409, 'no command was sent'));
    expect(await round(live, { kinds: ['primaryLost'] }, () => redis.set('a', 1))).toMatchObject(
      refusal(409, 'none of the kinds applies'),
    );
    await round(live, {}, () => redis.get('a'));
    for (const number of [1, 3])
      expect(await round(live, { number }, () => redis.get('b'))).toMatchObject(
        refusal(409, 'did not send the command GET a'),
      );
  });
});
