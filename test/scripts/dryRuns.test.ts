/**
 * The oracle of state outside the body in a sweep. Each case keeps received messages in some store, and checks them in some
 * way. A lost message must fail the test wherever the store is, and code that loses none must pass with the store inside.
 * Only dry runs find the stores in `HIDDEN`.
 */
import assert, { ok } from 'node:assert/strict';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { LRUCache } from 'lru-cache';
import sinon from 'sinon';
import { afterAll, describe, expect, test, vi } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { promiseState } from '../../scenarios/node/errors/promiseState.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, run } from './helpers.ts';

const LOST = { kinds: ['replyLost'] } as const;
const SHORT = { limitMs: 20_000 };
const IDLE = 'what the function does, since the assertions after the call hold even when it does nothing.';
const io = (sim: Simulation) => new Redis(sim.url).on('error', ignore);

const printed = capturePrinted();

interface Store {
  add(): unknown;
  has(): boolean;
}

const folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-dry-'));
afterAll(() => folder.remove());
mkdirSync(join(folder.path, 'node_modules'));
writeFileSync(
  join(folder.path, 'node_modules/outbox.js'),
  `const sent = new Set(); let count = 0;
  module.exports = class { id = count++; add() { sent.add(this.id); } has() { return sent.has(this.id); } };`,
);
const Outbox = createRequire(join(folder.path, 'index.js'))('outbox') as new () => Store;

const HIDDEN: Record<string, () => Store> = {
  "a package's module": (box = new Outbox()) => ({ add: () => box.add(), has: () => box.has() }),
  "the lost 'this' of arrow functions": () => ({ ...STORES['a private counter']?.() }) as Store,
};

const STORES: Record<string, () => Store> = {
  'a global': () => {
    Reflect.set(globalThis, 'hasMail', false);
    return { add: () => Reflect.set(globalThis, 'hasMail', true), has: () => Reflect.get(globalThis, 'hasMail') };
  },
  'a WeakMap': (map = new WeakMap(), key = {}) => ({ add: () => map.set(key, 1), has: () => map.has(key) }),
  'a settled promise': ({ promise, resolve } = Promise.withResolvers<void>()) => ({
    add: () => resolve(),
    has: () => promiseState(promise) === '',
  }),
  'a Sinon spy': (spy = sinon.spy()) => ({ add: () => spy(), has: () => spy.called }),
  'an LRU cache': (cache = new LRUCache({ max: 5 })) => ({ add: () => cache.set('x', 1), has: () => cache.has('x') }),
  'a set': (set = new Set()) => ({ add: () => set.add('x'), has: () => set.has('x') }),
  'a flag in a closure': (isSet = false) => ({ add: () => (isSet = true), has: () => isSet }),
  'a private counter': () =>
    new (class {
      #count = 0;
      add = () => this.#count++;
      has = () => this.#count > 0;
    })(),
};

const CHECKS: Record<string, (store: Store, sim: Simulation, result: PromiseSettledResult<unknown>) => unknown> = {
  'an assertion': (store) => expect(store.has()).toBe(true),
  'an assertion for a fulfilled call': (store, _, { status }) =>
    status === 'rejected' || expect(store.has()).toBe(true),
  'an assertion before one about Redis': async (store, sim) => {
    expect(store.has()).toBe(true);
    expect(await io(sim).get('sent')).toBe('1');
  },
  'an assertion after one about Redis': async (store, sim) => {
    expect(await io(sim).get('sent')).toBe('1');
    expect(store.has()).toBe(true);
  },
  'node:assert, after an assertion about Redis': async (store, sim) => {
    assert.equal(await io(sim).get('sent'), '1');
    ok(store.has());
  },
  'an assertion after one about the value': (store, _, result) => {
    expect(result).toHaveProperty('value', 'done');
    expect(store.has()).toBe(true);
  },
  'one assertion about both': async (store, sim) =>
    expect({ sent: await io(sim).get('sent'), wasReceivedByTheSubscriber: store.has() }).toEqual({
      sent: '1',
      wasReceivedByTheSubscriber: true,
    }),
  'assertions in a loop': async (store, sim) => {
    for (const holds of [(await io(sim).get('sent')) === '1', store.has()]) ok(holds);
  },
  'sim.until': (store, sim) => sim.until(store.has, { timeoutMs: 1000 }),
  'a wait without an end': (store) => store.has() || new Promise(ignore),
  'a plain throw': (store) => store.has() || Promise.reject(new Error('nothing has arrived')),
};

/** Matches the checks that end a dry run, which cannot show what would have followed. */
const ENDING = /until|wait|throw/;

/** The stores that stay outside a body even if it creates them, and so have no harmless twin. */
const ALWAYS_OUTSIDE = /global|module/;

const refusalOf = (storeName: string): RegExp =>
  storeName in HIDDEN
    ? /state outside the body can hide a failure.*no longer once an earlier run.*inside a package/s
    : /a run has changed state outside the body.*Create it inside the body/s;

const cases = Object.entries({ ...STORES, ...HIDDEN }).flatMap((store) =>
  Object.entries(CHECKS).flatMap((check) =>
    [1, 2].map((call) => [store[0], check[0], call, store[1], check[1]] as const),
  ),
);

describe.for(fewerInCi(cases, { every: 7 }))(
  '%s, checked by %s after call %i',
  ([storeName, checkName, call, makeStore, check]) => {
    const bodyOf =
      (storeOf: () => Store, isLossy: boolean): Body =>
      async (sim) => {
        const [store, redis, subscriber] = [storeOf(), io(sim), io(sim)];
        if (call === 2) await sim.everyFault(() => redis.set('first', 1), LOST);
        if (call === 2) expect(await redis.get('first')).toBe('1');
        await subscriber.on('message', store.add).subscribe('news');
        const send = () => redis.set('sent', 1).then(() => (isLossy ? redis.publish('news', 'x') : store.add()));
        await check(store, sim, await sim.everyFault(() => send().then(() => 'done'), LOST));
      };

    if (!ALWAYS_OUTSIDE.test(storeName))
      test('inside the body, a lost message is found, and correct code passes', async () => {
        expect((await failureOf(bodyOf(makeStore, true), SHORT)).message).toMatch(/1\. replyLost at a message on news/);
        await run(bodyOf(makeStore, false), SHORT);
        expect(printed()).toMatch(
          ENDING.test(checkName)
            ? /does not get (?:to its end|past \S+) without/
            : /^sim.everyFault: replyLost at a message on news fails: .*\nsim.everyFault: passed \d faults? at \d commands?\.\n$/,
        );
      });

    test('outside the body, the test is refused', async () => {
      const store = makeStore();
      const { message } = await failureOf(
        bodyOf(() => store, true),
        SHORT,
      );
      expect(message).toMatch(refusalOf(storeName));
      expect(printed()).toBe('');
    });
  },
);

const ALERTS = Object.entries({ ...STORES, ...HIDDEN }).flatMap((store) =>
  ['rethrows', 'swallows'].map((reaction) => [store[0], reaction, store[1]] as const),
);

describe.for(ALERTS)(
  '%s that only an error path fills, in a function that %s the error',
  ([storeName, reaction, makeStore]) => {
    const options = { kinds: ['requestLost'], recovery: false } as const;
    const bodyOf =
      (storeOf: () => Store, alerted: readonly string[]): Body =>
      async (sim) => {
        const [alerts, redis] = [storeOf(), new Redis(sim.url, { maxRetriesPerRequest: 0 }).on('error', ignore)];
        await redis.ping();
        const write = (key: string) =>
          redis.set(key, 1).catch((error) => {
            if (alerted.includes(key)) alerts.add();
            if (reaction === 'rethrows') throw error;
          });
        const { status } = await sim.everyFault(() => write('order').then(() => write('invoice')), options);
        if (status === 'rejected') expect(alerts.has()).toBe(true);
        else if (reaction === 'swallows')
          expect((await redis.exists('order', 'invoice')) === 2 || alerts.has()).toBe(true);
      };

    if (!ALWAYS_OUTSIDE.test(storeName))
      test('inside the body, a missing alert is found, and correct code passes', async () => {
        expect((await failureOf(bodyOf(makeStore, ['order']), SHORT)).message).toMatch(
          /1\. requestLost at SET invoice/,
        );
        await run(bodyOf(makeStore, ['order', 'invoice']), SHORT);
        expect(printed()).not.toContain('whether state');
      });

    test('outside the body, the test is refused', async () => {
      const store = makeStore();
      const { message } = await failureOf(
        bodyOf(() => store, ['order']),
        SHORT,
      );
      expect(message).toMatch(refusalOf(storeName));
    });
  },
);

test('a pass says so if the assertions for a rejection end a dry run', async () => {
  await run(async (sim) => {
    const redis = new Redis(sim.url, { maxRetriesPerRequest: 0 }).on('error', ignore);
    let hasAlerted = false;
    const write = () => redis.set('k', 1).catch((error) => ((hasAlerted = true), Promise.reject(error)));
    const { status } = await sim.everyFault(write, LOST);
    if (status === 'rejected' && !hasAlerted) throw new Error('no alert');
  });
  expect(printed()).toMatch(
    /Not judged: .*whether state inside a package hides a failure, since the body does not get/,
  );
});

test.for<[string, string, (sim: Simulation, result: PromiseSettledResult<unknown>) => unknown]>([
  ['no assertion', IDLE, ignore],
  ['an assertion that always holds', IDLE, async (sim) => expect(await io(sim).get('other')).toBeNull()],
  [
    'only an assertion about the value',
    '',
    (_, result) => expect(result).toEqual({ status: 'fulfilled', value: 'OK' }),
  ],
  [
    'an assertion about the value, and one about Redis',
    '',
    async (sim, result) => {
      expect(result).toMatchObject({ value: 'OK' });
      expect(await io(sim).get('k')).toBe('v');
    },
  ],
  [
    'assertions only for some values',
    '',
    (_, result) => 'value' in result && result.value === 'OK' && expect(1).toBe(1),
  ],
  ['a soft assertion', '', async (sim) => expect.soft(await io(sim).get('k')).toBe('v')],
  [
    'a snapshot',
    'whether state inside a package hides a failure, since the body uses a snapshot.',
    async (sim) => expect(await io(sim).get('k')).toMatchInlineSnapshot(`"v"`),
  ],
  [
    'a loop that polls without a pause',
    'whether state inside a package hides a failure, since the body floods the server without the function.',
    async (sim) => {
      const redis = io(sim);
      while ((await redis.get('k')) === null);
    },
  ],
])('the line of a pass says what a body with %s has shown', async ([, remark, check]) => {
  await run(async (sim) => check(sim, await sim.everyFault(() => io(sim).set('k', 'v'), LOST)));
  expect(printed()).toBe(`sim.everyFault: passed 1 fault at 1 command.\n${remark && `  Not judged: ${remark}\n`}`);
});

test('a hook that a dry run has added cannot fail the test', ({ onTestFinished }) =>
  run(async (sim) => {
    let value: string | null = null;
    onTestFinished(() => expect(value).toBe('v'));
    await sim.everyFault(() => io(sim).set('k', 'v'), LOST);
    value = await io(sim).get('k');
  }));

test('an assertion that a module has kept during a dry run still throws in later runs', async () => {
  let equal: typeof assert.equal | undefined;
  const { message } = await failureOf(
    async (sim) => {
      await sim.everyFault(() => io(sim).incr('n'), LOST);
      equal ??= assert.equal;
      Reflect.apply(equal, assert, [await io(sim).get('n'), '1']);
    },
    { shared: ['equal'] },
  );
  expect(message).toMatch(/1\. replyLost at INCR n/);
});

test('only the first seed has dry runs, and a repeated fault has none', async () => {
  const seeds: number[] = [];
  const body: Body = async (sim) => {
    seeds.push(sim.seed);
    await sim.everyFault(() => io(sim).set('k', 'v'), LOST);
    expect(await io(sim).get('k')).toBe('v');
  };
  await run(body, { seeds: 2 });
  vi.stubEnv('FAULTLINE_FAULT', '1');
  await run(body, { seeds: [3] });
  expect(seeds).toEqual([1, 1, 1, 1, 1, 2, 2, 2, 3, 3, 3]);
});
