/** Programs with servers of `net` and `http`, and their clients. None depends on how long anything takes. */
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { closed, opened, stateOf, watch } from './observe.mjs';

const HOST = '127.0.0.1';
const UNCOUNTED = Symbol('uncounted');
const BIG = 20_000_000;

const listening = async (server) => {
  await once(server.listen(0, HOST), 'listening');
  return { host: HOST, port: server.address().port };
};

const stop = (server) => new Promise((resolve) => server.close(resolve));

/** Runs `use` with both ends of a new connection. Each end has its own log, since their events interleave freely. */
const withPair = (options, use) => async (context) => {
  const server = net.createServer(options);
  const accepted = once(server, 'connection');
  const place = await listening(server);
  const [near, [far]] = await Promise.all([opened({ ...place, ...options }), accepted]);
  const logs = [near, far].map((socket) => {
    const lines = [];
    watch(socket, (...values) => lines.push(values));
    return lines;
  });
  const ended = Promise.all([closed(near), closed(far)]);
  await use({ ...context, near, far });
  await Promise.all([ended, stop(server)]);
  for (const [side, lines] of logs.entries()) for (const values of lines) context.log(side, ...values);
};

/** Runs `use` with an HTTP server, which counts its connections. */
const withHttp = (options, handle, use) => async (context) => {
  const server = http.createServer(options, (request, response) => handle(request, response, context.log));
  const place = await listening(server);
  let connections = 0;
  server.on('connection', () => connections++);
  const result = await use({ ...context, server, place, url: `http://${HOST}:${place.port}` });
  if (result !== UNCOUNTED) context.log('connections', connections);
  server.closeAllConnections();
  await stop(server);
};

const get = (url, options = {}) =>
  new Promise((resolve) => http.get(url, options, (response) => resolve(text(response))).on('error', resolve));

/** Reduces the error of `fetch` to what does not depend on ports. */
const failureOf = (error) => `${error.name}: ${error.message}; ${error.cause?.code ?? ''}`;
const fetched = (...args) =>
  fetch(...args)
    .then((response) => response.text())
    .catch(failureOf);

const hello = (_, response) => response.end('hello');
const withoutDate = (reply) => reply.replace(/Date: .*\r\n/, '');

const TCP_PROGRAMS = {
  'a server has its events and its address': async ({ log }) => {
    const server = net.createServer();
    for (const event of ['listening', 'close', 'error']) server.on(event, (...values) => log(event, ...values));
    log(server.listening, server.address());
    const { port } = await listening(server);
    log(server.listening, server.address().address, server.address().family, port > 0);
    log(await stop(server), server.listening, server.address(), await stop(server));
  },
  'a port is known at once, and can be used again after close': async ({ log }) => {
    const server = net.createServer().listen(0);
    const { port } = server.address();
    await stop(server);
    await once(server.listen(port, HOST), 'listening');
    log(server.address().port === port);
    await stop(server);
  },
  'a port in use and a foreign address are errors': async ({ log }) => {
    const server = net.createServer();
    const { port } = await listening(server);
    log(...(await once(net.createServer().listen(port, HOST), 'error')));
    log(...(await once(net.createServer().listen(port, '192.0.2.1'), 'error')));
    await stop(server);
  },
  'a closed server refuses connections': async ({ log }) => {
    const server = net.createServer();
    const place = await listening(server);
    await stop(server);
    await closed(watch(net.connect(place), log));
  },
  'a server closes when its last connection does': async ({ log, settle }) => {
    const server = net.createServer((socket) => socket.resume());
    const place = await listening(server);
    const [socket] = await Promise.all([opened(place), once(server, 'connection')]);
    log(await new Promise((resolve) => server.getConnections((_, count) => resolve(count))));
    const stopped = stop(server).then(() => log('stopped'));
    await settle();
    log('ending', stateOf(socket.end()));
    await stopped;
  },
  'connections beyond maxConnections are dropped': async ({ log }) => {
    const server = Object.assign(
      net.createServer((socket) => socket.resume()),
      { maxConnections: 1 },
    );
    const place = await listening(server);
    const [first] = await Promise.all([opened(place), once(server, 'connection')]);
    const [[dropped]] = await Promise.all([once(server, 'drop'), closed(watch(net.connect(place), log).resume())]);
    log(Object.keys(dropped));
    first.destroy();
    await stop(server);
  },
  'both ends know each other': withPair({}, ({ near, far, log }) => {
    log(stateOf(far), far.remotePort === near.localPort, far.localPort === near.remotePort, far.localAddress);
    far.resume();
    near.resume().end();
  }),
  'a half-closed connection still carries the reply': withPair(
    { allowHalfOpen: true },
    async ({ near, far, log, settle }) => {
      let question = '';
      await once(
        far.on('data', (chunk) => (question += chunk)),
        'end',
        void near.end('question'),
      );
      await settle();
      log(question, stateOf(far));
      far.end('answer');
      log(await text(near));
    },
  ),
  'without allowHalfOpen, an end is answered with an end': withPair({}, async ({ near, far, log }) => {
    far.resume();
    log(await text(near.end('x')));
  }),
  'a reset is an error at the other end': withPair({}, ({ near, far }) => {
    far.resume();
    near.resetAndDestroy();
  }),
  'writing to a destroyed peer fails': withPair({ allowHalfOpen: true }, async ({ near, far, settle }) => {
    far.destroy();
    await once(near.resume(), 'end');
    for (let count = 0; count < 2; count++) await settle(void near.write('x'));
  }),
  'a paused reader holds back the writer, and gets every byte': withPair(
    { pauseOnConnect: true },
    async ({ near, far, log, settle }) => {
      const data = Buffer.from(Uint8Array.from({ length: BIG }, (_, index) => index % 251));
      log(near.write(data, () => log('written')));
      await settle();
      log('reading', far.bytesRead);
      near.resume().end();
      log(Buffer.concat(await far.toArray()).equals(data));
    },
  ),
  'an idle socket times out, and stays open': withPair({}, async ({ near, far }) => {
    await once(far.setTimeout(20), 'timeout');
    near.resume();
    far.resume().end();
  }),
};

const HTTP_PROGRAMS = {
  'a request and its response have the same bytes': withHttp(
    {},
    async (request, response, log) => {
      log(
        request.method,
        request.url,
        request.rawHeaders.filter((word) => !word.includes(HOST)),
        await text(request),
      );
      response.writeHead(201, { 'X-Own': 'yes' }).end('made');
    },
    async ({ url, log }) => {
      const [response] = await once(http.request(`${url}/a?b=c`, { method: 'POST' }).end('body'), 'response');
      log(response.statusCode, Object.keys(response.headers).sort(), await text(response));
      log(Math.abs(Date.parse(response.headers.date) - Date.now()) < 60_000);
      const reply = await fetch(`${url}/d`, { method: 'PUT', body: 'other' });
      log(reply.status, [...reply.headers.keys()], await reply.text());
    },
  ),
  'the Date header can be replaced or left out': withHttp(
    {},
    ({ url }, response) => {
      if (url === '/none') response.sendDate = false;
      if (url === '/set') response.setHeader('Date', 'set');
      response.writeHead(200, url === '/given' ? { date: 'given' } : url === '/list' ? ['Date', 'listed'] : {}).end();
    },
    async ({ place, log }) => {
      for (const path of ['/none', '/set', '/given', '/list'])
        log(JSON.stringify(await text((await opened(place)).end(`GET ${path} HTTP/1.0\r\n\r\n`))));
    },
  ),
  'agents and fetch keep their connections alive': withHttp({}, hello, async ({ url, log, settle }) => {
    const agent = new http.Agent({ keepAlive: true });
    for (const options of [{}, {}, { agent }, { agent }, { agent: false }])
      log(await get(url, options), await settle());
    for (let count = 0; count < 3; count++) log(await fetched(url), await settle());
    agent.destroy();
  }),
  'an agent queues requests beyond maxSockets': withHttp({}, hello, async ({ url, log }) => {
    const agent = new http.Agent({ keepAlive: true, maxSockets: 2 });
    log(await Promise.all(Array.from({ length: 7 }, () => get(url, { agent }))));
    agent.destroy();
  }),
  'a server ends an idle connection after keepAliveTimeout': withHttp(
    { keepAliveTimeout: 1 },
    hello,
    async ({ place, log }) => {
      const socket = await opened(place);
      socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n');
      log(JSON.stringify(withoutDate(await text(socket))));
    },
  ),
  'a request that does not arrive in time gets 408': withHttp(
    { headersTimeout: 300, requestTimeout: 600, connectionsCheckingInterval: 20 },
    (request) => request.resume(),
    async ({ place, log }) => {
      const starts = ['', 'GET / HT', 'POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nhalf'];
      const ask = async (start) => {
        const socket = await opened(place);
        socket.write(start);
        return JSON.stringify(await text(socket));
      };
      log(await Promise.all(starts.map(ask)));
    },
  ),
  'a slow response is no request timeout': withHttp(
    { headersTimeout: 500, requestTimeout: 500, connectionsCheckingInterval: 20 },
    (_, response) => setTimeout(() => response.end('late'), 700),
    async ({ url, log }) => log(await get(url)),
  ),
  'a request that cannot be parsed gets 400': withHttp({}, hello, async ({ place, log }) =>
    log(JSON.stringify(await text((await opened(place)).end('nonsense\r\n\r\n')))),
  ),
  'a connection that ends early is an error': withHttp(
    {},
    ({ url, socket }, response) => (url === '/' ? socket.destroy() : response.write('half', () => socket.destroy())),
    async ({ url, log }) => {
      log(await get(url), await get(`${url}/half`).catch((error) => error));
      log(await fetched(url), await fetched(`${url}/half`));
    },
  ),
  'a client that gives up is noticed': withHttp(
    {},
    () => {},
    async ({ server, url, log }) => {
      for (const start of [
        (signal) => get(url, { signal }).then(({ code }) => code),
        (signal) => fetched(url, { signal }),
      ]) {
        const controller = new AbortController();
        const [result, [, response]] = [start(controller.signal), await once(server, 'request')];
        controller.abort();
        log(await result, await once(response, 'close'), response.writableFinished);
      }
      // Whether fetch has connected again by now is a race.
      return UNCOUNTED;
    },
  ),
  'a request times out': withHttp(
    {},
    () => {},
    async ({ url, log }) => {
      const request = http.get(url, { timeout: 200 });
      await once(request, 'timeout');
      log(...(await once(request.destroy(), 'error')));
    },
  ),
  'fetch is refused by a closed port': async ({ log }) => {
    const server = http.createServer();
    const { port } = await listening(server);
    await stop(server);
    log(await fetched(`http://${HOST}:${port}`), await get(`http://${HOST}:${port}`));
  },
  'large bodies stream in both directions': withHttp(
    {},
    (request, response) => request.pipe(response),
    async ({ url, log }) => {
      const body = Array.from({ length: 500_000 }, (_, index) => index).join();
      log((await fetched(url, { method: 'POST', body })) === body);
    },
  ),
  'an upgrade hands over the socket': withHttp({}, hello, async ({ server, url, log }) => {
    server.on('upgrade', (_, socket) => {
      socket.write('HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n');
      socket.pipe(socket);
    });
    const [, socket] = await once(http.get(url, { headers: { Connection: 'Upgrade', Upgrade: 'echo' } }), 'upgrade');
    log(await text(socket.end('echoed')));
  }),
};

export const SERVER_PROGRAMS = { ...TCP_PROGRAMS, ...HTTP_PROGRAMS };
