/** Tests which conditions make `simulate` fail, and the contents of its error. */
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type Socket, createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { LIBRARIES, connect, ignore } from './clients.ts';
import { type Body, failureOf, recordingOf, run } from './helpers.ts';

let saveTo = '';
beforeEach(() => void (saveTo = mkdtempSync(join(tmpdir(), 'faultline-scripts-'))));
afterEach(() => {
  rmSync(saveTo, { recursive: true });
  vi.unstubAllEnvs();
});

test("simulate adds the seed, the actions and a replayable recording to the test's own error", async () => {
  const error = await failureOf(
    async (sim) => {
      const redis = new Redis(sim.sentinel);
      await redis.set('k', 'v');
      await sim.partition('primary');
      await sim.wait('failover');
      await sim.heal();
      await sim.wait('healthy');
      expect(await redis.get('k')).toBe('v');
    },
    { deployment: 'sentinel', seeds: 50, saveTo },
  );
  expect(error).toMatchObject({ name: 'AssertionError', actual: null, expected: 'v' });
  expect(error.stack).toMatch(
    /^AssertionError: expected null to be 'v'.*with seed 1,.*SET k v.*then lost.*FAULTLINE_SEED=1.*faultline view .*failures-simulate-adds-the-seed-.*-seed-1.json.*failures.test.ts/s,
  );
  expect(error.message).not.toContain('not deterministic');
  const { out, status } = await faultlineAt({ cwd: saveTo }, 'replay', recordingOf(error), '--json');
  expect(JSON.parse(out)).toMatchObject({ ledger: { lost: 1 }, replayed: { hashAsSaved: true, failsAsSaved: null } });
  expect(out).toContain("a replay does not run the test's assertions; run the test with FAULTLINE_SEED=1");
  expect(status).toBe(1);
  const replayed = await faultlineAt({ cwd: saveTo }, 'replay', recordingOf(error));
  expect(replayed.out).toContain(/What the test did:.*?\n\n/s.exec(error.message)?.[0]);
  expect(replayed.out).not.toMatch(/--progress|[Ww]rites fail/);
  expect(JSON.parse(readFileSync(recordingOf(error), 'utf8')).test).toMatchObject({
    steps: ["partition('primary')", "wait('failover')", 'heal()', "wait('healthy')"].map((call) => ({
      code: `await sim.${call};`,
    })),
    failure: { code: "expect(await redis.get('k')).toBe('v');", place: expect.stringMatching(/failures.test.ts:\d+$/) },
  });
});

test.each<[string, RegExp, Body]>([
  ['a promise that never settles', /did not finish within 5 s/, () => new Promise(ignore)],
  ['a rejection with undefined', /^no reason was given/, () => Promise.reject(undefined)],
  ['a rejection with an object', /code: 7/, () => Promise.reject({ code: 7 })],
  ['a frozen error', /^cold.*seed 1/s, () => Promise.reject(Object.freeze(new Error('cold')))],
  [
    "a task's error, even if caught,",
    /^task/,
    (sim) => sim.spawn('a', () => Promise.reject(new Error('task'))).catch(ignore),
  ],
  [
    'a violated sim.always assertion, even if caught,',
    /'sum' is violated: 3/,
    (sim) =>
      sim
        .sleep(1)
        .then(() => sim.always('sum', false, '3'))
        .catch(ignore),
  ],
  ['a promise as a condition', /is an await missing/, (sim) => sim.always('x', Promise.resolve(false) as never)],
  ['a sim.sometimes assertion that is never true', /never true in any seed: 'x'/, (sim) => sim.sometimes('x', false)],
  ['calling sim.chaos without await', /ended before the first fault/, (sim) => void sim.chaos(3)],
  ['killing the process of the test body', /body was killed/, (sim) => sim.kill('test')],
  ['process.exit', /^process.exit/, () => process.exit(0)],
  [
    'a condition that is false for a moment',
    /'runs' is violated/,
    async (sim) => {
      sim.always('runs', () => sim.state().servers[0]?.state === 'running');
      await sim.pause('n1', { forMs: 1 });
      await sim.sleep(1000);
    },
  ],
  [
    'a busy loop that waits for the clock',
    /never lets simulated time pass/,
    () => {
      for (const start = Date.now(); Date.now() === start;);
    },
  ],
])('%s makes simulate fail', async (_, message, body) =>
  expect((await failureOf(body, { limitMs: 5000 })).message).toMatch(message),
);

test('an endless chain of promises makes simulate fail', { tags: 'nightly' }, async () => {
  const { message } = await failureOf(async () => {
    for (;;) await Promise.reject(new Error('offline')).catch(ignore);
  });
  expect(message).toContain('never lets simulated time pass');
});

test('sim.sometimes passes if at least one seed satisfies it, and is ignored when FAULTLINE_SEED is set', async () => {
  const body: Body = (sim) => sim.sometimes('second', sim.seed === 2);
  await expect(run(body, { seeds: 3 })).resolves.toBe(undefined);
  vi.stubEnv('FAULTLINE_SEED', '1');
  await expect(run(body, { seeds: 3 })).resolves.toBe(undefined);
});

test('a violated built-in invariant fails a test that has no assertions', async () => {
  const body: Body = async (sim) => {
    for (let count = 0; count < 100; count++) await sim.node('n1').call('INCR', 'n');
  };
  await run(body, { deployment: 'replication' });
  const { message } = await failureOf(body, { deployment: 'replication', bugs: ['offsetNotAdvanced'] });
  expect(message).toMatch(/: violated.*violates a built-in invariant/s);
});

test("a test that ends before its scenario's plan has finished fails", async () =>
  expect((await failureOf(ignore, { deployment: 'sentinel/primary-killed' })).message).toContain(
    'must outlast that plan',
  ));

test('nondeterminism from state outside the test body is reported with the first differing command', async () => {
  let id = 0;
  const { message } = await failureOf(
    async (sim) => {
      await sim.node('n1').call('SET', 'k', ++id);
      throw new Error('wrong');
    },
    { shared: ['id'] },
  );
  expect(message).toMatch(
    /not deterministic.*first run: +at [01][\d.]* s, 'test' sends "SET k 1".*second run: .*"SET k 2"/s,
  );
});

test('a failure that does not reproduce on the rerun still fails the test', async () => {
  let runs = 0;
  expect((await failureOf(() => expect(++runs).toBe(2), { shared: ['runs'] })).message).toMatch(
    /not deterministic.*the test passes/s,
  );
});

test('a failure that an earlier seed has caused is not blamed on its own seed', async () => {
  let isCached = false;
  const body: Body = () => {
    expect(isCached).toBe(false);
    isCached = true;
  };
  const { message } = await failureOf(body, { seeds: 2, shared: ['isCached'] });
  expect(message).toMatch(
    /failed with seed 2,.*State outlives the body: seed 1 passed, but fails when it is run again/s,
  );
  expect(message).not.toContain('Repeat this seed');
});

/** Returns a body that calls `alert` whenever a pause delays a reply, and then calls `judge`. */
const alerting =
  (alert: () => void, judge: () => void): Body =>
  async (sim) => {
    const redis = new Redis(sim.url, { commandTimeout: 300 }).on('error', ignore);
    await redis.ping();
    setInterval(() => redis.incr('n').catch(alert), 250);
    await sim.chaos(3, { kinds: ['pause'] });
    judge();
  };

test('a mock from outside the body does not keep a failure from shrinking to its fault', async () => {
  const alert = vi.fn();
  const { message } = await failureOf(
    alerting(alert, () => expect(alert).not.toHaveBeenCalled()),
    { machines: [] },
  );
  expect(message).toMatch(/It needs 1 of the 3 random faults.*\n.* pause n1/);
});

test('if a variable from outside the body fails every rerun, the first run is shown, and no fault is excused', async () => {
  let isAlerted = false;
  const body = alerting(
    () => (isAlerted = true),
    () => expect(isAlerted).toBe(false),
  );
  const { message } = await failureOf(body, { machines: [], shared: ['isAlerted'] });
  expect(message).toMatch(/Either it needs none, or state outlives the body.*n1 is paused/s);
});

test('a run that passed while faults were removed is repeated before the others are blamed', async () => {
  let [runs, alerts] = [0, 0];
  const judge = () => expect(alerts === 0 && runs < 4).toBe(true);
  const body = alerting(() => alerts++, judge);
  const { message } = await failureOf((sim) => ((alerts = 0), runs++, body(sim)), {
    machines: [],
    shared: ['alerts', 'runs'],
  });
  expect(message).toMatch('State outlives the body: seed 1 passed with fewer faults');
});

test('a failure that needs no fault says so if an earlier seed still passes', async () => {
  const body: Body = (sim) => sim.chaos(1).then(() => expect(sim.seed).toBe(1));
  expect((await failureOf(body, { seeds: 2 })).message).toMatch(
    'It also fails without any random fault, as shown here',
  );
});

describe.for(LIBRARIES)('a check with %s that the body does not await', (library) => {
  const checking = (expected: string | null): readonly Body[] => {
    const check = async (sim: Simulation) =>
      expect(await (await connect(library, 'sentinel', sim)).get('k')).toBe(expected);
    return [(sim) => [1, 2].forEach(() => check(sim)), (sim) => void sim.spawn('a', () => check(sim))];
  };

  test('fails the test if it is wrong', async () => {
    for (const body of checking('v'))
      expect((await failureOf(body, { deployment: 'sentinel', seeds: [2] })).message).toMatch(
        "expected null to be 'v'",
      );
  });

  test('fails the test also if the client has to reconnect first', async () => {
    const { message } = await failureOf(async (sim) => {
      const client = await connect(library, 'standalone', sim);
      await client.set('k', 'v');
      await sim.kill('n1', { forMs: 1000 });
      await sim.sleep(100);
      ['k'].forEach(async (key) => expect(await client.get(key)).toBe('v'));
    });
    expect(message).toMatch("expected null to be 'v'");
  });

  test('passes if it is right', async () => {
    for (const body of checking(null)) await expect(run(body, { deployment: 'sentinel' })).resolves.toBe(undefined);
  });
});

test('after the body, timers do not fire, endless loops stop, and errors of closed clients are ignored', () =>
  run(async (sim) => {
    const [busy, closed] = [new Redis(sim.url), new Redis(sim.url)];
    await closed.ping();
    setTimeout(() => expect.fail('a timer'), 1);
    void sim.spawn('a', async () => {
      for (;;) await busy.incr('n');
    });
    void closed.blpop('queue', 0);
    closed.disconnect();
  }));

test.each([
  ['a plain error', () => Promise.reject(new Error('the status is 500'))],
  ['a TypeError', () => JSON.parse('null').field],
  ['a string', () => Promise.reject('wrong' as unknown as Error)],
  ['an error with a code', () => Promise.reject(Object.assign(new Error('wrong'), { code: 'E_WRONG' }))],
])('a check that was not awaited fails the test with %s', async (_, check) => {
  for (const library of LIBRARIES) {
    const { message } = await failureOf(async (sim) => {
      const client = await connect(library, 'standalone', sim);
      ['k'].forEach(async (key) => client.get(key).then(check));
    });
    expect(message).toContain('Nothing caught this error');
  }
});

test('after the body, a connection that fails is ignored, also as the cause of another error', () =>
  run(async (sim) => {
    await sim.spawn('a', () => createServer((socket) => void socket.resetAndDestroy()).listen(80));
    void fetch('http://a/');
    const client = await createClient({ url: sim.url }).connect();
    void client.blPop('queue', 0).catch((cause) => Promise.reject(new Error('wrapped', { cause })));
    void client.ping().then(() => client.destroy(), ignore);
    void new Redis(sim.url).call('GET');
  }));

test('a mock of the clock does not outlive the body that it has ended', async () => {
  const { message } = await failureOf(async (sim) => {
    vi.spyOn(Date, 'now').mockReturnValue(1);
    await sim.sleep(10);
  });
  expect(message).toContain('fake timers are active');
  expect(Date.now()).toBeGreaterThan(1);
});

test('a failure that needs two tasks to be paused shrinks to those two faults', async () => {
  const { message } = await failureOf(
    async (sim) => {
      const late = new Set();
      for (const name of ['a', 'b'])
        void sim.spawn(name, async () => {
          for (;;) {
            const before = Date.now();
            await sim.sleep(500);
            if (Date.now() - before > 501) late.add(name);
            expect(late.size).toBeLessThan(2);
          }
        });
      await sim.chaos(20, { kinds: ['pause', 'reset'] });
    },
    { seeds: 10 },
  );
  expect(message).toMatch(/It needs 2 of the \d+ random faults.*\n.* pause [ab].*\n.* pause [ab]/);
});

test('a shrunk failure lists the restart that sim.chaos performs after a power loss', async () => {
  const { message } = await failureOf(async (sim) => {
    await sim.node('n1').call('SET', 'k', 'v');
    await sim.chaos(3, { kinds: ['power'] });
    expect(await sim.node('n1').call('GET', 'k')).toBe('v');
  });
  expect(message).toMatch(/It needs 1 of the 2 .*\n.* power n1, forMs: \d+\n.* start n1\n/);
});

test('a saved recording contains neither passwords nor secret environment variables', async () => {
  const [password, token] = ['hunter2-Xk29-long', 'tok-91ac03be77d2'];
  vi.stubEnv('SHOP_TOKEN', token);
  const { message } = await failureOf(
    async (sim) => {
      const redis = new Redis({ host: 'n1', password });
      await redis.set('k', `${password} ${token}`);
      throw new Error(`${await new Redis(sim.url).get('k')}`);
    },
    { settings: { requirepass: password }, saveTo },
  );
  const [own, ...added] = message.split('\n');
  expect(own).toBe('[redacted] [redacted]');
  const saved = readFileSync(join(saveTo, readdirSync(saveTo).join()), 'utf8');
  expect(saved).toContain('redacted-1');
  expect(saved + added.join()).not.toMatch(/hunter|tok-/);
});

test('a sleep of 30 days does not return early', async () => {
  const { message } = await failureOf((sim) => sim.sleep(30 * 24 * 3600 * 1000), { limitMs: 1000 });
  expect(message).toMatch(/^the body did not finish within 1 s/);
});

test.for<[string, RegExp, Body]>([
  [
    'large values',
    /more than 256 MiB/,
    async (sim) => {
      const redis = new Redis(sim.url).on('error', ignore);
      for (;;) await redis.set('page', 'x'.repeat(4_000_000));
    },
  ],
  [
    'many faults',
    /more than 1,000 faults/,
    async (sim) => {
      for (;;) await sim.resetConnections('a').then(() => sim.sleep(1));
    },
  ],
])('a run that is too large through %s is refused after one attempt, with its limit', async ([, limit, body]) => {
  let runs = 0;
  expect((await failureOf((sim) => (runs++, body(sim)))).message).toMatch(limit);
  expect(runs).toBe(1);
});

test("a folder of failures that cannot be written does not replace the test's error", async () => {
  writeFileSync(join(saveTo, 'file'), '');
  const { message } = await failureOf(() => expect.fail('the stock is wrong'), { saveTo: join(saveTo, 'file') });
  expect(message).toMatch(/^the stock is wrong.*The recording was not saved: .*not a writable directory/s);
});

test('a client of an earlier run that retries each error at once fails the test, instead of hanging it', async () => {
  let socket: Socket | undefined;
  const body: Body = async (sim) => {
    const ask = () => void socket?.write('*1\r\n$4\r\nPING\r\n');
    socket ??= createConnection(sim.node('n1').port, 'n1').on(
      'data',
      (reply) => String(reply).startsWith('-') && ask(),
    );
    ask();
    await sim.sleep(100);
  };
  expect((await failureOf(body, { seeds: 2, shared: ['socket'] })).message).toMatch(
    /^this client works only in the run of simulate/,
  );
});
