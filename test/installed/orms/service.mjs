/** Stores an order, and queues it after the commit. It also asks Redis inside the transaction. */
import { createServer } from 'node:http';
import { Redis } from 'ioredis';
import { CLIENTS } from './clients.mjs';

const store = await CLIENTS[process.env.CLIENT](process.env.DATABASE_URL);
const redis = new Redis(process.env.REDIS_URL).on('error', () => {});

const order = async (item) => {
  await store.add(item, () => redis.get('price'));
  await redis.sadd('queue', item);
};

createServer(async ({ url }, response) => {
  const work = url === '/' ? store.list().then((rows) => rows.length) : order(url.slice(1));
  const [status, body] = await work.then(
    (value) => [200, value],
    (error) => [500, error.message],
  );
  response.writeHead(status).end(String(body));
}).listen(3000);
