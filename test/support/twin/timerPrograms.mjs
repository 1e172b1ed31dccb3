/** Programs that use the documented behaviour of timers and clocks. None depends on how long anything takes. */
import { AsyncLocalStorage } from 'node:async_hooks';
import crypto from 'node:crypto';
import { ServerResponse } from 'node:http';
import { scheduler, setImmediate as soon, setInterval as every, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { ask, opened } from './observe.mjs';

/** An empty WebAssembly module. */
const MODULE = new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]);

export const TIMER_PROGRAMS = {
  'after I/O, ticks, promises, immediates and timers run in that order': async ({ place, log }) => {
    const socket = await opened(place);
    socket.once('data', () => {
      setTimeout(log, 0, 'timeout');
      setImmediate(log, 'immediate');
      queueMicrotask(() => log('microtask'));
      process.nextTick(log, 'tick');
    });
    await ask(socket, 'PING');
    await sleep(5);
    socket.destroy();
  },
  'a loop of immediates lets timers fire and replies arrive': async ({ place, log }) => {
    const socket = await opened(place);
    const state = { awaited: 2 };
    void sleep(30).then(() => state.awaited--);
    void ask(socket, 'BLPOP absent 0.01').then(() => state.awaited--);
    while (state.awaited > 0) await soon();
    log('done');
    socket.destroy();
  },
  'immediates keep their order, also in a long loop': async ({ log }) => {
    const order = [];
    const loop = async (name) => {
      for (let count = 0; count < 300; count++) order.push(await soon(name));
    };
    await Promise.all([loop('a'), loop('b')]);
    log(order.join(''));
  },
  'refresh restarts a timer that has fired, but not one that was cleared': async ({ log }) => {
    const [fired, cleared] = [setTimeout(log, 1, 'fired'), setInterval(log, 1, 'cleared')];
    clearInterval(cleared);
    await sleep(5);
    log(fired.refresh() === fired, cleared.refresh() === cleared);
    await sleep(5);
    clearTimeout(fired);
    fired.refresh();
    await sleep(5);
  },
  'a callback gets its timer as this, and its arguments': async ({ log }) => {
    for (const set of [setTimeout, setInterval, (call, _, ...values) => setImmediate(call, ...values)])
      await new Promise((resolve) => {
        const timer = set(
          function callback(...values) {
            log(this === timer, values);
            clearInterval(this);
            resolve();
          },
          1,
          'a',
          2,
        );
      });
    await sleep(5);
  },
  'a timer is cleared by its object, its number, close and dispose': async ({ log }) => {
    const ways = [clearTimeout, (timer) => clearInterval(+timer), (timer) => clearTimeout(`${+timer}`)];
    for (const way of [...ways, (timer) => timer.close(), (timer) => timer[Symbol.dispose]()])
      way(setTimeout(log, 1, 'not cleared'));
    for (const way of [clearImmediate, (immediate) => immediate[Symbol.dispose]()])
      way(setImmediate(log, 'not cleared'));
    for (const value of [undefined, null, {}, 'x', 1e9]) log(clearTimeout(value));
    await sleep(5);
  },
  'timers and immediates report whether they are referenced': async ({ log }) => {
    const [timer, immediate] = [setTimeout(() => {}, 1), setImmediate(() => {})];
    for (const one of [timer, immediate])
      log(one.hasRef(), one.unref().hasRef(), one.ref().hasRef(), typeof one.refresh);
    await sleep(5);
    await soon();
    log(timer.hasRef(), immediate.hasRef());
  },
  'a timer set in an interval runs before its next tick': async ({ log }) => {
    await new Promise((resolve) => {
      let ticks = 0;
      const interval = setInterval(() => {
        log('tick');
        if (++ticks === 1) setTimeout(log, 10, 'timeout');
        else resolve(clearInterval(interval));
      }, 10);
    });
    await sleep(15);
  },
  'a callback must be a function': async ({ log }) => {
    for (const set of [setTimeout, setInterval, setImmediate])
      await (async () => set('code'))().catch(({ name, code }) => log(name, code));
  },
  'timers keep the context of their caller': async ({ log }) => {
    const storage = new AsyncLocalStorage();
    for (const set of [setTimeout, setImmediate])
      log(await new Promise((resolve) => storage.run('caller', () => set(() => resolve(storage.getStore())))));
  },
  'promised timers resolve to their value, and reject when aborted': async ({ log }) => {
    log(await sleep(1, 'a'), await soon('b'), await promisify(setTimeout)(1, 'c'), await scheduler.wait(1));
    for await (const value of every(1, 'd')) if (log(value) === undefined) break;
    for (const signal of [AbortSignal.abort('early'), AbortSignal.timeout(2)])
      await sleep(60_000, null, { signal }).catch(({ name, code, cause }) => log(name, code, cause.name ?? cause));
  },
  'all clocks agree': async ({ log }) => {
    const isNow = (ms) => Math.abs(ms - Date.now()) < 3_600_000;
    const format = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'long', timeZone: 'UTC' });
    const parts = format.formatToParts().map(({ value }) => value);
    const response = new ServerResponse({ method: 'GET' }).writeHead(200);
    const times = [format.format(), parts.join(''), /Date: (.*)/.exec(response._header)[1]].map(Date.parse);
    log([performance.timeOrigin + performance.now(), ...times].map(isNow), format.format(0));
    const before = performance.now();
    const { startTime } = performance.mark('start');
    await sleep(20);
    const measures = [performance.measure('a', 'start'), performance.measure('b', { start: 'start' })];
    const isBetween = (ms) => before <= ms && ms <= performance.now();
    log(isBetween(startTime), isBetween(performance.measure('c').duration));
    log(measures.map(({ duration }) => duration > 10 && isBetween(startTime + duration - 1)));
    const { Now } = globalThis.Temporal ?? {};
    const zoned = Now && [Now.instant(), Now.zonedDateTimeISO(), Now.plainDateTimeISO('UTC').toZonedDateTime('UTC')];
    log(
      zoned?.map(({ epochMilliseconds }) => isNow(epochMilliseconds)),
      Now?.plainDateISO().year === zoned?.[1].year,
    );
  },
  'WebAssembly compiles, and reports invalid code': async ({ log }) => {
    const { module, instance } = await WebAssembly.instantiate(MODULE);
    log(module, instance, await WebAssembly.compile(MODULE), await WebAssembly.instantiate(module));
    const response = new Response(MODULE, { headers: { 'content-type': 'application/wasm' } });
    log(Object.keys(await WebAssembly.instantiateStreaming(response)).sort());
    await WebAssembly.compile(new Uint8Array(8)).catch(({ name }) => log(name));
  },
  'a Blob streams, a channel delivers, and an observer is called': async ({ log }) => {
    log(await new Response(new Blob(['a', 'b']).stream()).text(), await new Blob(['c']).text());
    const { port1, port2 } = new MessageChannel();
    port1.postMessage('d');
    log(await new Promise((resolve) => port2.once('message', resolve)));
    port1.close();
    await new Promise((resolve) => {
      new PerformanceObserver((_, observer) => resolve(observer.disconnect())).observe({ type: 'mark' });
      performance.mark('observed');
    });
  },
  'keys have their length, and a UUID of version 7 begins with the time': async ({ log }) => {
    log(crypto.generateKeySync('aes', { length: 128 }).symmetricKeySize);
    const [, high, low] = /^(\w{8})-(\w{4})-7\w{3}-[89ab]\w{3}-\w{12}$/.exec(crypto.randomUUIDv7?.()) ?? [];
    log(Math.abs(Number.parseInt(high + low, 16) - Date.now()) < 3_600_000);
  },
};
