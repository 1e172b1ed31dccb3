/**
 * `node queuedQuery.cjs POOL STATE BODY ORDER [CHECK]` brings a pool into a state, runs a body, and then lets the pool send all
 * that it has kept. It prints how the test ended, and whether the server has received the body's query.
 */
const { setImmediate: nextIteration, setTimeout: sleep } = require('node:timers/promises');
const pools = require('./pools.cjs');
const { startServer } = require('./stubServers.cjs');

const [name, state, body, order, check = 'flush'] = process.argv.slice(2);
const MARK = 'DELETE FROM orders';
/** How long a pool gets to send what it has kept, if it no longer replies. */
const FLUSH_MS = 1500;
const ignore = () => {};

const until = async (isMet) => {
  while (!isMet()) await nextIteration();
};

const occupy = (pool, server) => {
  server.holds = (request) => request.includes('slow');
  pool.query('SELECT slow()').catch(ignore);
  return until(() => server.held.length > 0);
};

let hasBegun = false;

/** Each may resolve to a function that ends the state. */
const STATES = {
  unused: ignore,
  idle: (pool) => pool.query('SELECT 1').then(ignore),
  busy: occupy,
  'busy for a moment': async (pool, server) => {
    await occupy(pool, server);
    setTimeout(server.release, 200);
  },
  'busy once the body has begun': async (pool, server) => {
    await pool.query('SELECT 1');
    void until(() => hasBegun).then(() => occupy(pool, server));
  },
  reserved: (pool) => pool.query('SELECT 1').then(pool.reserve),
  connecting: (pool, server) => {
    server.holds = () => true;
    pool.query('SELECT 1').catch(ignore);
    return until(() => server.held.length > 0);
  },
  reconnecting: async (pool, server) => {
    await pool.query('SELECT 1');
    server.isDown = true;
    for (const socket of server.sockets) socket.destroy();
    await sleep(20);
    pool.query('SELECT 2').catch(ignore);
    await sleep(20);
  },
};

const BODIES = {
  awaits: (pool) => pool.query(MARK),
  forgets: (pool) => void (async () => pool.query(MARK))().catch(ignore),
  ignores: ignore,
};

/** A long query also flushes a buffer of writes. */
const outcomeOf = (pool) => pool.query(`SELECT '${'-'.repeat(2000)}'`).then(() => 'works', String);

/** What happens outside the body afterwards. */
const CHECKS = {
  flush: (pool) => Promise.race([outcomeOf(pool).then(() => outcomeOf(pool)), sleep(FLUSH_MS, 'hangs')]),
  'same pool': outcomeOf,
  'new pool': async (_, server) => outcomeOf(await pools[name].open(server.place)),
};

const main = async () => {
  if (order === 'first') require('faultline/test');
  const server = await startServer(pools[name].protocol);
  const pool = await pools[name].open(server.place);
  const end = await STATES[state](pool, server);
  const options = { deployment: 'standalone', saveTo: null };
  const error = await require('faultline/test')
    .simulate(options, async (sim) => {
      hasBegun = true;
      if (state === 'busy once the body has begun') while (server.held.length === 0) await sim.sleep(1);
      await BODIES[body](pool);
    })
    .then(
      () => null,
      ({ message }) => message.replace(`:${server.place.port}`, ':PORT'),
    );
  // A library that has lost a reserved connection may throw.
  process.on('uncaughtException', ignore);
  server.release();
  await Promise.resolve(end?.()).catch(ignore);
  const after = await CHECKS[check](pool, server);
  console.log(JSON.stringify({ error, isSent: server.received.includes(MARK), after }));
  process.exit();
};

void main();
