/** Triggers each refusal of `simulate` from a body that catches the error. The test must fail with it all the same. */
const assert = require('node:assert');
const childProcess = require('node:child_process');
const crypto = require('node:crypto');
const dgram = require('node:dgram');
const dns = require('node:dns');
const { once } = require('node:events');
const fs = require('node:fs');
const http = require('node:http');
const https = require('node:https');
const net = require('node:net');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const tls = require('node:tls');
const { Worker } = require('node:worker_threads');
const zlib = require('node:zlib');
const { simulate } = require('faultline/test');

const ABSENT = join(tmpdir(), 'faultline-absent', 'file');
const ignore = () => {};
const run = (body, options) => simulate({ deployment: 'standalone', saveTo: null, ...options }, body);

/** Returns the function from before Faultline replaced it, as a library that was loaded earlier holds it. */
const original = (call) => {
  const replacement = call[Symbol.for('faultline.replacement')];
  return replacement === undefined ? call : original(replacement.original);
};

/** Each row has the message, the body, and optionally a function that prepares an argument outside it. */
const REFUSALS = [
  [/^net.connect: nothing is simulated at 127.0.0.1:2; mock .* start its server/, () => fetch('http://127.0.0.1:2/')],
  [/^net.connect: nothing is simulated at absent:80; mock/, () => http.get('http://absent/')],
  [/^net.connect: nothing is simulated at absent:443; mock/, () => https.request('https://absent/')],
  [/^net.connect: nothing is simulated at 127.0.0.1:1; mock/, () => net.connect(1, '127.0.0.1')],
  [/connects to absent:6379, but the deployment has no such host/, () => net.connect(6379, 'absent')],
  [/^net.connect: .*Unix sockets such as .*absent.*specify a host and port/, () => net.connect(ABSENT)],
  [/^tls.connect: .*real TLS/, () => original(tls.connect)(6379, 'n1')],
  [/^tls.connect: .*existing socket/, () => tls.connect({ socket: net.connect(6379, 'n1') })],
  [/^server.listen: .*Unix sockets/, () => net.createServer().listen(ABSENT)],
  [/^dgram.send: .*UDP/, () => dgram.createSocket('udp4').send('x', 1, '127.0.0.1')],
  [/^dns.resolve: .*mock it/, () => dns.promises.resolve4('n1')],
  [/^dns.lookupService: .*mock it/, () => dns.lookupService('127.0.0.1', 1, ignore)],
  [/^dns.promises.lookup: .*before the library/, () => original(dns.promises.lookup)('localhost')],
  [/^setTimeout: .*before that library/, () => original(setTimeout)(ignore, 1)],
  [/^child_process.spawn: .*use up/, () => childProcess.spawn(process.execPath, ['--version'])],
  [/^child_process.execFileSync: /, () => childProcess.execFileSync(process.execPath, ['--version'])],
  [/^watch: .*real asynchronous work/, () => fs.watch(__filename).close()],
  [/^process.exit: /, () => process.exit(0)],
  [/^digest: .*synchronous form/, () => original(crypto.subtle.digest).call(crypto.subtle, 'SHA-1', new Uint8Array())],
  [/^generateKeyPair: .*synchronous form/, () => original(crypto.generateKeyPair)('ed25519', ignore)],
  [/^zlib: .*a stream from outside the body/, (_, stream) => stream.write('x'), () => zlib.createGzip()],
  [/^Atomics.waitAsync: .*threads/, () => Atomics.waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)],
  [/^Worker: .*real asynchronous work/, () => new Worker('', { eval: true }).unref()],
  [/^worker.postMessage: .*threads/, (_, worker) => worker.postMessage(1), () => new Worker('', { eval: true })],
  [/^the body awaited a promise that real work has settled/, (_, { settled }) => settled(), settledOutside],
  [/^socket.write: .*real connections/, (_, socket) => socket.connect(6379, 'n1'), withRealHandle],
  [/^this client works only in the run/, (_, [socket]) => socket.write('PING\r\n'), ofAnotherRun],
  [/^'a' uses a client of the machine 'test'/, borrow],
  [/^this client belongs to a task of 'a' that was killed/, inherit],
];

const connected = async () => {
  const socket = net.connect(6379, 'n1').on('error', ignore);
  await once(socket, 'connect');
  return socket;
};

/** Returns a socket that has its native handle, but no connection, which `simulate` would wait for. */
function withRealHandle() {
  return Object.assign(net.connect({ host: 'waiting', port: 1, lookup: ignore }).unref(), { connecting: false });
}

async function ofAnotherRun() {
  const sockets = [];
  await run(async () => sockets.push(await connected()));
  return sockets;
}

async function borrow(sim) {
  const socket = await connected();
  await sim.partition('a');
  await sim.spawn('a', () => socket.write('PING\r\n'));
}

async function inherit(sim) {
  const socket = await sim.spawn('a', connected);
  await sim.kill('a');
  await sim.spawn('a', () => socket.write('PING\r\n'));
}

/** Returns a function whose promise is settled by a callback from outside the body. */
function settledOutside() {
  const waiting = [];
  const poll = (count) => {
    for (const resolve of waiting.splice(0)) resolve();
    if (count > 0) setImmediate(poll, count - 1).unref();
  };
  poll(1000);
  return { settled: () => new Promise((resolve) => waiting.push(resolve)) };
}

module.exports = async () => {
  for (const [message, call, prepare] of REFUSALS) {
    const prepared = await prepare?.();
    const body = async (sim) => {
      await (async () => call(sim, prepared))().catch(ignore);
      await sim.sleep(10);
    };
    await assert.rejects(run(body, { machines: ['a'] }), { message }, String(message));
  }
  await run(async () => {
    await assert.rejects(run(ignore), /cannot be called inside the body of another/);
    process.stdout.write('printed by the body\n');
    await new Promise((resolve) => process.stderr.write('reported by the body\n', resolve));
  });
};
