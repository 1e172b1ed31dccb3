/**
 * Pools with one connection, by name. `open` returns `query`, and `reserve` if other code can take the connection out of
 * the pool, which resolves to the function that returns it.
 */
const net = require('node:net');

const ignore = () => {};
const LOGIN = { user: 'test', database: 'test' };

const pg = (place) => {
  const pool = new (require('pg').Pool)({ ...place, ...LOGIN, max: 1 }).on('error', ignore);
  return pool.on('connect', (client) => client.on('error', ignore));
};
const mysql = (name, place) => require(name).createPool({ ...place, ...LOGIN, connectionLimit: 1 });
const releaser = (connection) => () => connection.release();
const calledBack = (pool) => (text) =>
  new Promise((resolve, reject) => void pool.query(text, (error) => (error ? reject(error) : resolve())));

const postgres = (load) => async (place) => {
  const sql = (await load())({ ...place, ...LOGIN, max: 1, fetch_types: false, backoff: () => 0.05 });
  return { query: (text) => sql.unsafe(text).execute(), reserve: () => sql.reserve().then(releaser) };
};

/** A client in the user's own code, which sends one request at a time and reconnects after a delay. */
const ownClient = (place) => {
  const queue = [];
  let [socket, isBusy] = [null, true];
  const next = () => void ((isBusy = queue.length > 0) && socket.write(queue[0].text));
  const connect = () => {
    socket = net.connect(place, next).on('error', ignore);
    socket.on('data', () => next(queue.shift().resolve()));
    socket.on('close', () => {
      isBusy = true;
      setTimeout(connect, 200);
    });
  };
  connect();
  return { query: (text) => new Promise((resolve) => void (queue.push({ text, resolve }) && !isBusy && next())) };
};

const pool = (protocol, open) => ({ protocol, open });

module.exports = {
  pg: pool('postgres', (place) => {
    const own = pg(place);
    return { query: (text) => own.query(text), reserve: () => own.connect().then(releaser) };
  }),
  'pg with callbacks': pool('postgres', (place) => {
    const own = pg(place);
    return { query: calledBack(own), reserve: () => own.connect().then(releaser) };
  }),
  mysql2: pool('mysql', (place) => {
    const own = mysql('mysql2', place);
    return { query: calledBack(own), reserve: () => own.promise().getConnection().then(releaser) };
  }),
  'mysql2/promise': pool('mysql', (place) => {
    const own = mysql('mysql2/promise', place);
    return { query: (text) => own.query(text), reserve: () => own.getConnection().then(releaser) };
  }),
  mongodb: pool('mongo', ({ host, port }) => {
    const url = `mongodb://${host}:${port}/test?maxPoolSize=1&minHeartbeatFrequencyMS=50`;
    const orders = new (require('mongodb').MongoClient)(url).db().collection('orders');
    return { query: (text) => orders.deleteMany({ text }) };
  }),
  'postgres.js': pool(
    'postgres',
    postgres(async () => (await import('postgres')).default),
  ),
  'postgres.js 3': pool(
    'postgres',
    postgres(() => require('postgres3')),
  ),
  knex: pool('postgres', (place) => {
    const options = { client: 'pg', version: '16', connection: { ...place, ...LOGIN }, pool: { min: 0, max: 1 } };
    const knex = require('knex')({ ...options, log: { warn: ignore, error: ignore } });
    const reserve = () => knex.client.acquireConnection().then((one) => () => knex.client.releaseConnection(one));
    return { query: async (text) => knex.raw(text), reserve };
  }),
  sequelize: pool('mysql', ({ host, port }) => {
    const options = { databaseVersion: '8.0.0', logging: false, pool: { max: 1 } };
    const own = new (require('sequelize').Sequelize)(`mysql://test@${host}:${port}/test`, options);
    return { query: (text) => own.query(text), reserve: () => own.transaction().then((one) => () => one.rollback()) };
  }),
  'generic-pool': pool('postgres', (place) => {
    const create = async () => {
      const client = new (require('pg').Client)({ ...place, ...LOGIN }).on('error', ignore);
      return client.connect().then(() => client);
    };
    const own = require('generic-pool').createPool({ create, destroy: (client) => client.end() }, { max: 1 });
    const reserve = () => own.acquire().then((client) => () => own.release(client));
    return { query: (text) => own.use((client) => client.query(text)), reserve };
  }),
  'a client of its own': pool('lines', ownClient),
};
