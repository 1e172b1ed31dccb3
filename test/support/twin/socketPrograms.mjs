/** Programs that use the documented behaviour of `net.Socket`. None depends on how long anything takes. */
import { AsyncLocalStorage } from 'node:async_hooks';
import dns from 'node:dns';
import { once } from 'node:events';
import net from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ask, closed, opened, stateOf, watch } from './observe.mjs';

const PING = 'PING\r\n';
const QUIT = 'QUIT\r\n';
const BIG = 20_000_000;

const attempt = (log, call) => {
  try {
    log(typeof call());
  } catch (error) {
    log(error);
  }
};

export const SOCKET_PROGRAMS = {
  'a socket is a net.Socket, and its state follows its life': async ({ place, log }) => {
    const socket = watch(new net.Socket(), log);
    log(socket instanceof net.Socket, socket instanceof Duplex, stateOf(socket), JSON.stringify(socket.address()));
    log(stateOf(socket.connect(place.port, place.host, () => log('callback'))));
    await once(socket, 'ready');
    log(stateOf(socket), socket.remotePort === place.port, socket.address().port === socket.localPort);
    log(await ask(socket, 'PING'), stateOf(socket.end()));
    await closed(socket);
    log(stateOf(socket));
  },
  'a reply that arrives before there is a listener is kept': async ({ place, log, settle }) => {
    const socket = await opened(place);
    socket.write(PING);
    await settle();
    log(stateOf(socket), await once(socket, 'data'));
    socket.destroy();
  },
  'a socket can be read in paused mode, iterated and piped': async ({ place, log }) => {
    const [paused, iterated, piped] = [await opened(place), await opened(place), await opened(place)];
    paused.write(PING);
    await once(paused, 'readable');
    log(paused.read(2), paused.read(100), paused.read());
    paused.destroy();
    log(
      (
        await iterated
          .end(PING + PING)
          .setEncoding('hex')
          .toArray()
      ).join(''),
    );
    const sink = new PassThrough();
    await pipeline(piped.end(PING), sink);
    log(sink.read());
  },
  'a signal destroys the socket': async ({ place, log }) => {
    const controller = new AbortController();
    const socket = watch(await opened({ ...place, signal: controller.signal }), log);
    controller.abort('enough');
    await closed(socket);
    await closed(watch(net.connect({ ...place, signal: controller.signal }), log));
  },
  'events run in the context of the call that connected': async ({ place, log }) => {
    const storage = new AsyncLocalStorage();
    const socket = storage.run('connecting', () => net.connect(place));
    for (const event of ['connect', 'data', 'end', 'close']) socket.on(event, () => log(event, storage.getStore()));
    await once(socket, 'connect');
    storage.run('writing', () => socket.write(QUIT));
    await closed(socket);
    await new Promise((end) => storage.run('lookup', () => dns.lookup(place.host, () => end(log(storage.getStore())))));
  },
  'a refused connection fails its writes': async ({ closedPlace, log }) => {
    const socket = watch(net.connect(await closedPlace()), log);
    log(socket.write(PING, (error) => log('first', error)));
    socket.write(PING, (error) => log('second', error));
    await closed(socket);
    log(stateOf(socket));
  },
  'writing after destroy or end fails as documented': async ({ place, log, settle }) => {
    const [destroyed, ended] = [watch(await opened(place), log), watch(await opened(place), log)];
    log(destroyed.destroy().write(PING));
    destroyed.write(PING, (error) => log(error));
    await settle();
    log(ended.end().write(PING, (error) => log(error)));
    await closed(ended);
    await closed(watch(new net.Socket(), log).end(PING));
  },
  'a closed socket connects again': async ({ place, log }) => {
    const socket = watch(net.connect(place), log).on('data', log);
    await closed(socket.end(PING));
    await closed(socket.connect(place).end('ECHO again\r\n'));
  },
  'a pause before the connection holds the data': async ({ place, log, settle }) => {
    const socket = net.connect(place).on('data', log).pause();
    socket.write(PING);
    await settle();
    log(stateOf(socket));
    await once(socket.resume(), 'data');
    socket.destroy();
  },
  'allowHalfOpen keeps the socket writable after the end': async ({ place, log, settle }) => {
    const socket = watch(await opened({ ...place, allowHalfOpen: true }), log).resume();
    socket.write(QUIT);
    for (let count = 0; count < 3; count++) {
      await settle();
      log(stateOf(socket));
      socket.write(PING, (error) => log('written', error));
    }
    await settle();
  },
  'the option lookup chooses the address': async ({ place, log }) => {
    for (const autoSelectFamily of [true, false]) {
      const lookup = (name, { all }, done) => {
        log(name, all);
        done(null, all ? [{ address: place.host, family: 4 }] : place.host, 4);
      };
      await closed(
        watch(net.connect({ ...place, host: 'my.cache', lookup, autoSelectFamily }), log)
          .end()
          .resume(),
      );
    }
    const lookup = (_name, _options, done) => done(Object.assign(new Error('no name'), { code: 'MINE' }));
    await closed(watch(net.connect({ ...place, host: 'my.cache', lookup }), log));
  },
  'cork holds writes back until uncork': async ({ place, log, settle }) => {
    const socket = (await opened(place)).setEncoding('latin1').on('data', log);
    socket.cork();
    socket.write('ECHO ', () => log('first'));
    socket.write('e96869', 'hex');
    socket.write(new Uint8Array([13, 10]), () => log('last'));
    await settle();
    log(stateOf(socket));
    socket.uncork();
    await settle();
    socket.destroy();
  },
  'a large write waits for room, and a large reply for its reader': async ({ place, log }) => {
    const socket = watch(await opened(place), log);
    log(socket.write(`*2\r\n$4\r\nECHO\r\n$${BIG}\r\n${'x'.repeat(BIG)}\r\n`, (error) => log('written', error)));
    log(socket.writableNeedDrain, socket.writableLength);
    await once(socket, 'drain');
    let length = 0;
    for await (const chunk of socket) if ((length += chunk.length) >= BIG + 13) break;
    log(length, socket.bytesRead);
    await closed(socket);
  },
  'the option onread gets the data in its own buffer': async ({ place, log }) => {
    const callback = (count, buffer) => log(count, buffer.subarray(0, count));
    await closed(watch(net.connect({ ...place, onread: { buffer: Buffer.alloc(4), callback } }), log).end(PING));
  },
  'an idle socket reports a timeout, and stays open': async ({ place, log }) => {
    const socket = await opened(place);
    socket.setTimeout(60_000, log).setTimeout(0, log);
    await once(
      socket.setTimeout(5, () => log('once')),
      'timeout',
    );
    log(socket.timeout, stateOf(socket));
    socket.write(PING);
    await once(socket, 'timeout');
    log(socket.setTimeout(0).timeout, await once(socket, 'data'));
    socket.destroy();
  },
  'destroy, destroySoon and resetAndDestroy close the socket': async ({ place, log }) => {
    const ways = [
      (socket) => socket.destroy(new Error('mine')),
      (socket) => socket.destroySoon(),
      (socket) => socket.resetAndDestroy(),
    ];
    for (const way of ways)
      for (const isConnecting of [false, true]) {
        const socket = watch(isConnecting ? net.connect(place) : await opened(place), log);
        way(socket);
        log(socket.destroyed);
        await closed(socket);
      }
  },
  'close comes after the immediates of its iteration': async ({ place, log }) => {
    const [first, second] = [await opened(place), await opened(place)];
    await ask(first, 'PING');
    first.destroy().on('close', () => log('first closes'));
    setImmediate(() => {
      log('immediate');
      second.destroy().on('close', () => log('second closes'));
      setImmediate(log, 'next immediate');
    });
    await closed(second);
    await new Promise(setImmediate);
  },
  'finish comes before the immediates of its iteration': async ({ place, log }) => {
    const socket = await opened(place);
    await ask(socket, 'PING');
    setImmediate(log, 'immediate');
    await closed(socket.end(() => log('finish')));
  },
  'invalid arguments are errors': async ({ place, log }) => {
    const socket = await opened(place);
    for (const value of [null, 7, {}]) attempt(log, () => socket.write(value));
    for (const value of [-1, 'long']) attempt(log, () => socket.setTimeout(value));
    for (const port of [undefined, -1, 70_000, {}]) attempt(log, () => new net.Socket().connect({ ...place, port }));
    log(
      [socket.setNoDelay(), socket.setKeepAlive(true, 5000), socket.unref(), socket.ref()].map((one) => one === socket),
    );
    socket.destroy();
  },
};
