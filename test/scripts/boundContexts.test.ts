/** Tests code that a body calls through an asynchronous context from outside it, as node-redis does for its timeouts. */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { EventEmitterAsyncResource } from 'node:events';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import { ignore } from './clients.ts';
import { run } from './helpers.ts';

type InContext = (call: () => unknown) => unknown;

/** Each function captures the current context, and returns a function that calls its argument in that context. */
const BINDERS: Record<string, () => InContext> = {
  'AsyncResource.bind': () => AsyncResource.bind((call: () => unknown) => call()),
  'AsyncLocalStorage.snapshot': () => AsyncLocalStorage.snapshot(),
  runInAsyncScope: () => {
    const resource = new AsyncResource('Library');
    return (call) => resource.runInAsyncScope(call);
  },
  EventEmitterAsyncResource: () => {
    const emitter = new EventEmitterAsyncResource({ name: 'Library' }).on('call', (call) => call());
    return (call) => emitter.emit('call', call);
  },
};

describe.for(Object.entries(BINDERS))('a context of %s', ([, capture]) => {
  const waitsIn = async (inContext: InContext): Promise<void> => {
    const start = Date.now();
    const end: number = await new Promise((resolve) => inContext(() => setTimeout(() => resolve(Date.now()), 5000)));
    expect(end - start).toSatisfy((ms: number) => ms >= 5000 && ms <= 5002);
  };

  test('from before the body has the simulated clock', () => {
    const inContext = capture();
    return run(() => waitsIn(inContext), { limitMs: 10_000 });
  });

  test('from an earlier run has the clock of the present run', () => {
    let inContext: InContext;
    return run(() => waitsIn((inContext ??= capture())), { seeds: 2, limitMs: 10_000, shared: ['inContext'] });
  });

  test("keeps the values of the user's own storage", () => {
    const storage = new AsyncLocalStorage();
    const inContext = storage.run('bound', capture);
    return run(() => {
      const seen: unknown[] = [];
      storage.run('caller', () => inContext(() => seen.push(storage.getStore())));
      expect(seen).toEqual(['bound']);
    });
  });
});

test('a command that node-redis cannot send times out in simulated time', () =>
  run(
    async (sim) => {
      const client = createClient({ url: sim.url, commandOptions: { timeout: 3000 } }).on('error', ignore);
      await client.connect();
      await sim.kill('n1');
      await sim.until(() => !client.isReady);
      const start = Date.now();
      await expect(client.get('k')).rejects.toSatisfy((error: Error) => error.constructor.name === 'TimeoutError');
      expect(Date.now() - start).toSatisfy((ms: number) => ms >= 3000 && ms <= 3002);
    },
    { limitMs: 10_000 },
  ));
