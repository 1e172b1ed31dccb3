/** Tests `sim.outage`, and that the call which a failure of an outage prints repeats that failure. */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { EveryFaultOptions, Outage, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { PROMPT, ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, recordingOf, run } from './helpers.ts';

capturePrinted();

type UnderFault = (sim: Simulation, fn: () => unknown) => unknown;

const AsyncFunction = (async () => {}).constructor as new (...parts: string[]) => UnderFault;

const callsIn = ({ message }: Error) => [...message.matchAll(/As a test: +(.*)/g)].map(([, code = '']) => code);
const pasted = (code: string) => new AsyncFunction('sim', 'fn', code);

const connected = async (url: string, options: object = PROMPT) => {
  const redis = new Redis(url, options).on('error', ignore);
  await redis.set('k', 0, 'EX', 60);
  return redis;
};

const keyedUrl = (sim: Simulation) => sim.node(sim.nodes.length > 3 ? 'the primary of key k' : 'primary').url;

test.for<[Outage, string]>([
  ['restarted', 'standalone'],
  ['restarted', 'cluster'],
  ['resetTwice', 'sentinel'],
  ['demoted', 'managed'],
  ['demoted', 'sentinel'],
  ['demoted', 'cluster'],
  ['silent', 'managed'],
  ['silent', 'sentinel'],
  ['silent', 'cluster'],
  ['resharded', 'cluster'],
])('the printed call and the recording repeat %s on %s', async ([kind, deployment]) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-outages-'));
  /** A client of one node that never reconnects notices every outage. */
  const bodyWith =
    (underFault: UnderFault): Body =>
    async (sim) => {
      const redis = await connected(keyedUrl(sim), { retryStrategy: () => null, commandTimeout: 1000 });
      const fromMs = Date.now();
      let outcome = 'skipped';
      await underFault(sim, () => {
        const when = Date.now() - fromMs > 100_000 ? 'late' : 'early';
        return redis.set('k', 1).then(
          (reply) => (outcome = reply),
          ({ message }) => (outcome = `${when}: ${message.replace(/ [\d.:]+/g, '')}`),
        );
      });
      assert.ok(outcome === 'OK', outcome);
    };
  const sweep = bodyWith((sim, fn) => sim.everyFault(fn, { kinds: [kind], recovery: false }));
  const error = (await failureOf(sweep, { deployment, saveTo: folder.path })) as SimulateError;
  expect(callsIn(error)).toHaveLength(kind === 'restarted' ? 2 : 1);
  for (const [index, code] of callsIn(error).entries()) {
    expect(code).toMatch(`await sim.outage('${kind}', fn`);
    const again = (await failureOf(bodyWith(pasted(code)), { deployment })) as SimulateError;
    expect(again.failures[0]?.message).toBe(error.failures[index]?.message);
    expect(again.message).not.toContain('EVAL');
  }
  const { out } = await faultlineAt({}, 'replay', recordingOf(error), '--json');
  expect(JSON.parse(out)).toMatchObject({ replayed: { hashAsSaved: true }, ledger: { lost: 0 } });
});

const FIXED = { ...PROMPT, reconnectOnError: ({ message }: Error) => message.includes('READONLY') && 2 };

test.for<[string, EveryFaultOptions, object, string]>([
  ['hangs', { kinds: ['silent'] }, {}, "outage('silent', fn)"],
  ['lets its first caller wait', { kinds: ['frozen'] }, {}, "outage('frozen', fn, { withinMs: 12000 })"],
  [
    'lets only later callers wait',
    { kinds: ['down'], withinMs: 3000 },
    { maxRetriesPerRequest: 0, retryStrategy: (times: number) => (times < 50 ? 100 : 20_000) },
    "everyFault(fn, { kinds: ['down'], withinMs: 3000 })",
  ],
  ['does not recover', { kinds: ['demoted'] }, PROMPT, "everyFault(fn, { kinds: ['demoted'] })"],
])('the printed call fails for a client that %s, and passes once that is fixed', async ([, options, broken, call]) => {
  const bodyWith =
    (client: object, underFault: UnderFault): Body =>
    async (sim) => {
      const redis = await connected(sim.url, client);
      await underFault(sim, () => redis.set('k', 1));
    };
  const failing = (underFault: UnderFault) =>
    failureOf(bodyWith(broken, underFault), { deployment: 'managed' }) as Promise<SimulateError>;
  const error = await failing((sim, fn) => sim.everyFault(fn, options));
  expect(callsIn(error)).toEqual([`await sim.${call};`]);
  const again = await failing(pasted(`await sim.${call};`));
  expect(error.failures[0]?.message).toContain(again.failures[0]?.message);
  await run(bodyWith(FIXED, pasted(`await sim.${call};`)), { deployment: 'managed' });
});

test('a rejection that only the option optional forbids is repeated with that option', async () => {
  const error = await failureOf(async (sim) => {
    const redis = await connected(sim.url);
    await sim.everyFault(() => redis.get('k'), { kinds: ['resetTwice'], optional: true });
  });
  expect(callsIn(error)).toEqual(["await sim.everyFault(fn, { kinds: ['resetTwice'], optional: true });"]);
});

test('a failure of both down and frozen prints a call for each', async () => {
  const error = await failureOf(async (sim) => {
    const redis = await connected(sim.url, { maxRetriesPerRequest: null });
    await sim.everyFault(() => redis.get('k'), { kinds: ['down', 'frozen'] });
  });
  expect(error.message).toMatch(
    /down: The call.*frozen: The call.*sim.outage\('down', .*\n +await sim.outage\('frozen', /s,
  );
});

test('the printed call says that its key has a random ID', async () => {
  const body: Body = async (sim) => {
    const redis = await connected(keyedUrl(sim), { retryStrategy: () => null });
    const { status } = await sim.everyFault(() => redis.set(`{k}:${crypto.randomUUID()}`, 1), {
      kinds: ['demoted'],
      recovery: false,
    });
    expect(status).toBe('fulfilled');
  };
  expect(callsIn(await failureOf(body, { deployment: 'cluster' }))[0]).toMatch(/key: '\{k\}:.* \/\/ This key varies/);
});

test('several outages follow each other in one run, and each calls its function once', async () => {
  const seen: unknown[] = [];
  await run(async (sim) => {
    const redis = await connected(sim.url);
    for (const kind of ['down', 'frozen', 'restarted', 'emptied'] as const) {
      let calls = 0;
      const { status } = await sim.outage(kind, () => (calls++, redis.get('k')));
      seen.push([kind, calls, status, await sim.node('primary').call('GET', 'k')]);
    }
  });
  expect(seen).toEqual([
    ['down', 1, 'rejected', '0'],
    ['frozen', 1, 'rejected', '0'],
    ['restarted', 1, 'rejected', '0'],
    ['emptied', 1, 'fulfilled', null],
  ]);
});

test('the printed call names the group of an independent server', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-outages-'));
  const deployment = join(folder.path, 'compose.yaml');
  writeFileSync(deployment, "services:\n  cache: { image: 'redis:7.0' }\n  queue: { image: 'redis:7.0' }\n");
  for (const name of ['cache', 'queue']) {
    const bodyWith =
      (underFault: UnderFault): Body =>
      async (sim) => {
        const redis = await connected(sim.node(name).url, {});
        await underFault(sim, () => redis.get('k'));
      };
    const sweep = bodyWith((sim, fn) => sim.everyFault(fn, { kinds: ['frozen'] }));
    const [code = ''] = callsIn(await failureOf(sweep, { deployment }));
    expect((await failureOf(bodyWith(pasted(code)), { deployment })).message).toMatch(/^While Redis was away/);
  }
});

test('downAtStart lets a program exit at its start, but not after the call', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-outages-'));
  const file = join(folder.path, 'service.mjs');
  writeFileSync(
    file,
    `import { connect } from 'node:net';
    import { createServer } from 'node:http';
    connect(6379, new URL(process.env.REDIS_URL).hostname, () =>
      createServer(({ url }, response) => (url === '/exit' ? process.exit(3) : response.end('up'))).listen(3000));`,
  );
  const error = await failureOf(async (sim) => {
    const program = await sim.start('a', file, { port: 3000 });
    const result = await sim.outage('downAtStart', async () => (await fetch('http://a:3000/')).text());
    expect([result, program.exits]).toEqual([{ status: 'fulfilled', value: 'up' }, [1]]);
    await fetch('http://a:3000/exit').catch(ignore);
  });
  expect(error.message).toMatch(/^the program on a exited with status 3/);
});

test.for<[string, string, RegExp]>([
  ['standalone', "'slient', fn", /no fault named 'slient'; did you mean silent/],
  ['standalone', "'down'", /the second argument/],
  ['standalone', "'down', fn, { forMs: 1 }", /forMs/],
  ['standalone', "'down', fn, { long: true }", /long applies only to restarted/],
  ['standalone', "'down', fn, { target: 'a' }", /no data node matches 'a' now/],
  ['standalone', "'demoted', fn", /demoted needs a deployment that fails over/],
  ['standalone', "'resharded', fn", /resharded needs a key in a cluster/],
  ['standalone', "'downAtStart', fn", /downAtStart needs a program of sim.start/],
  ['standalone', "'down', () => { throw new TypeError('a mistake'); }", /^a mistake/],
  ['cluster', "'silent', fn", /name a key that the function uses/],
  ['cluster', "'demoted', fn, { key: 'b' }", /did not use the slot of the option key/],
])('on %s, sim.outage(%s) fails the test even if its error is caught', async ([deployment, words, message]) => {
  const error = await failureOf(
    async (sim) => {
      const redis = await connected(keyedUrl(sim));
      await pasted(`await sim.outage(${words}).catch(() => {});`)(sim, () => redis.get('k'));
    },
    { deployment },
  );
  expect(error.message).toMatch(message);
});

test('an outage that no client can feel fails the test', async () => {
  const error = await failureOf((sim) => sim.outage('restarted', () => connected(sim.url), { long: true }));
  expect(error.message).toMatch(/^sim.outage: restarted could not be tried, since no client was connected/);
});

test('a client that reconnects without a pause fails the test', async () => {
  const error = await failureOf(async (sim) => {
    const clients = Array.from({ length: 5 }, () => connected(sim.url, { retryStrategy: () => 0 }));
    await Promise.all(clients);
    await sim.outage('down', () => {});
  });
  expect(error.message).toMatch(/^after the fault, a client floods the server/);
});
