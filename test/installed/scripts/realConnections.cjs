/**
 * Tries each way of using, in a body, a client that was opened outside it. The oracle is a real server that keeps every
 * byte that it receives. The client libraries are loaded before Faultline, which is the harder order.
 */
const assert = require('node:assert');
const { EventEmitter, on, once } = require('node:events');
const { mkdtempSync, rmSync } = require('node:fs');
const http = require('node:http');
const http2 = require('node:http2');
const net = require('node:net');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { Readable } = require('node:stream');
const tls = require('node:tls');
const { Redis } = require('ioredis');
const { Redis: Valkey } = require('iovalkey');
const { createClient, createClientPool } = require('redis');

const keptWrite = net.Socket.prototype.write;
const { simulate } = require('faultline/test');

const MARK = 'sent-by-the-body';
const REFUSAL = /socket\.write: the simulation does not support real connections/;
const ignore = () => {};

/** TLS with a pre-shared key needs no certificate. */
const PSK = { ciphers: 'PSK-AES128-GCM-SHA256', maxVersion: 'TLSv1.2' };
const KEY = Buffer.alloc(16, 7);
const TLS_CLIENT = { ...PSK, pskCallback: () => ({ psk: KEY, identity: 'test' }), checkServerIdentity: ignore };

/** Starts a server that replies OK to each command. It resets connections while `isDown` is set. */
const startServer = async (transport) => {
  const state = { received: '', isDown: false, sockets: [] };
  const serve = (socket) => {
    state.sockets.push(socket.on('error', ignore));
    if (state.isDown) return socket.destroy();
    return socket.on('data', (data) => {
      state.received += data;
      socket.write('+OK\r\n'.repeat(String(data).match(/^\*\d+\r$/gm)?.length ?? 0));
    });
  };
  const server =
    transport === 'TLS' ? tls.createServer({ ...PSK, pskCallback: () => KEY }, serve) : net.createServer(serve);
  const folder = mkdtempSync(join(tmpdir(), 'faultline-real-'));
  const path = join(folder, 's');
  await once(server.listen(transport === 'a Unix socket' ? { path } : { host: '127.0.0.1', port: 0 }), 'listening');
  const place = transport === 'a Unix socket' ? { path } : { host: '127.0.0.1', port: server.address().port };
  const stop = () => {
    for (const socket of state.sockets) socket.destroy();
    server.close();
    rmSync(folder, { recursive: true });
  };
  return Object.assign(state, { place, tls: transport === 'TLS' ? TLS_CLIENT : undefined, stop });
};

const command = (text) => `*1\r\n$${text.length}\r\n${text}\r\n`;

const bare = (send) => (server) => {
  const socket = server.tls ? tls.connect({ ...server.place, ...server.tls }) : net.connect(server.place);
  const ping = () => once(socket, 'data', void socket.write(command('PING')));
  return { ping, send: () => send(socket), close: () => socket.on('error', ignore).destroy() };
};

/** A client of no known library, which keeps commands until it has connected. */
const queueing = (server) => {
  const [client, queue] = [bare((socket) => socket)(server), []];
  const socket = client.send();
  let isReady = false;
  socket.once('connect', () => {
    isReady = true;
    for (const text of queue) socket.write(text);
  });
  return { ...client, send: () => (isReady ? socket.write(command(MARK)) : queue.push(command(MARK))) };
};

const ioredis = (Client, send, options) => (server) => {
  const retrying = { retryStrategy: () => 5, maxRetriesPerRequest: null };
  const client = new Client({ ...server.place, tls: server.tls, ...retrying, ...options }).on('error', ignore);
  return { ping: () => client.ping(), send: () => send(client), close: () => client.disconnect() };
};

const nodeRedis = (create, send) => (server) => {
  const socket = { ...server.place, ...(server.tls && { tls: true, ...server.tls }), reconnectStrategy: () => 5 };
  const client = create({ socket, RESP: 2 }).on('error', ignore);
  const connected = client.connect();
  return { ping: () => connected.then(() => client.ping()), send: () => send(client), close: () => client.destroy() };
};

/** Sends through a loop that was started outside the body, and that the body only wakes. */
const throughWorker = (open) => (server) => {
  const [client, jobs] = [open(server), new EventEmitter()];
  void (async () => {
    for await (const job of on(jobs, 'job')) await (async () => client.send(job))().catch(ignore);
  })();
  return { ...client, send: () => jobs.emit('job') };
};

/** A client that opens a connection for each request. */
const oneShot = (server) => {
  const open = () => bare((socket) => socket.on('error', ignore).once('connect', () => socket.write(MARK)))(server);
  return { ping: () => new Promise((resolve) => setTimeout(resolve, 50)), send: () => open().send(), close: ignore };
};

const LIBRARIES = {
  ioredis: ioredis(Redis, (client) => client.set('k', MARK)),
  'node-redis': nodeRedis(createClient, (client) => client.set('k', MARK)),
  iovalkey: ioredis(Valkey, (client) => client.set('k', MARK)),
  'an ioredis pipeline': ioredis(Redis, (client) => client.pipeline().set('k', MARK).set('l', MARK).exec()),
  'automatic pipelining': ioredis(Redis, (client) => client.set('k', MARK), { enableAutoPipelining: true }),
  'a node-redis transaction': nodeRedis(createClient, (client) => client.multi().set('k', MARK).exec()),
  'a node-redis pool': nodeRedis(createClientPool, (pool) => pool.set('k', MARK)),
  'a worker of ioredis': throughWorker(ioredis(Redis, (client) => client.set('k', MARK))),
  'a worker of node-redis': throughWorker(nodeRedis(createClient, (client) => client.set('k', MARK))),
  'a node-redis subscription': nodeRedis(createClient, (client) => client.subscribe(MARK, ignore)),
};
const OTHERS = {
  'socket.write': bare((socket) => socket.write(MARK)),
  'socket.end': bare((socket) => socket.end(MARK)),
  'a corked socket': bare((socket) => (socket.cork(), socket.write(MARK), socket.uncork())),
  'a pipe into a socket': bare((socket) => Readable.from([MARK]).pipe(socket, { end: false })),
  'a write function from before Faultline': bare((socket) => keptWrite.call(socket, MARK)),
  'a queue of its own': queueing,
  'a worker with a socket': throughWorker(bare((socket) => socket.write(MARK))),
  'a worker that connects': throughWorker(oneShot),
};

/** The body catches every error, and does not wait for a reply, as code with a fallback would. */
const refusalOf = (send) =>
  simulate({ deployment: 'standalone', saveTo: null }, async () => {
    await Promise.race([(async () => send())().catch(ignore), new Promise((resolve) => process.nextTick(resolve))]);
  }).then(
    () => 'passed',
    (error) => error.message,
  );

const attempt = async (open, transport, state, title) => {
  const server = await startServer(transport);
  server.isDown = state === 'reconnecting';
  const [client, isLibrary] = [open(server), Object.values(LIBRARIES).includes(open)];
  try {
    if (state === 'ready') await client.ping();
    assert.match(
      await refusalOf(client.send),
      open === queueing && state === 'connecting'
        ? /writes to state that a real timer or listener|real connections/
        : REFUSAL,
      title,
    );
    server.isDown = false;
    // A later command flushes whatever the client has kept. A socket that was refused in mid-write may stay stuck.
    const pinged = client.ping();
    await (isLibrary ? pinged : Promise.race([pinged.catch(ignore), new Promise((end) => setTimeout(end, 300))]));
    assert.ok(!server.received.includes(MARK), `${title}: the real server received the body's bytes`);
  } finally {
    client.close();
    server.stop();
  }
};

/** Checks a client of `server`, which must not get a request from the body. `open` returns the function that sends one. */
const attemptHttp = async (server, open, refusal) => {
  const paths = [];
  server.on('request', (request, response) => response.end(String(paths.push(request.url))));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { get, close } = open(`http://127.0.0.1:${server.address().port}`);
  try {
    await get('/before');
    assert.match(await refusalOf(() => get(`/${MARK}`)), refusal);
    assert.deepEqual(paths, ['/before']);
  } finally {
    close();
    server.close();
    server.closeAllConnections?.();
  }
};

const keptAlive = (url) => {
  const agent = new http.Agent({ keepAlive: true });
  const get = async (path) => {
    const [response] = await once(new http.ClientRequest(url + path, { agent }).end(), 'response');
    await response.toArray();
  };
  return { get, close: () => agent.destroy() };
};

const fetching = (url) => ({ get: async (path) => (await fetch(url + path)).text(), close: ignore });

const session = (url) => {
  const client = http2.connect(url);
  return { get: (path) => client.request({ ':path': path }).end().toArray(), close: () => client.destroy() };
};

/** Tries every combination, or with a larger `stride` only every so many of them. */
module.exports = async (stride) => {
  let count = 0;
  for (const transport of ['TCP', 'TLS', 'a Unix socket'])
    for (const [name, open] of Object.entries({ ...LIBRARIES, ...OTHERS }))
      for (const state of ['ready', 'connecting', ...(name in LIBRARIES ? ['reconnecting'] : [])])
        if (count++ % stride === 0) await attempt(open, transport, state, `${name} on ${transport}, ${state}`);
  await attemptHttp(http.createServer(), keptAlive, /nothing is simulated at/);
  await attemptHttp(http.createServer(), fetching, /nothing is simulated at/);
  await attemptHttp(http2.createServer(), session, /does not support HTTP\/2/);
};
