/** Sets each key that it reads from standard input with ioredis or node-redis, and prints `ok` or the error. */
import { createInterface } from 'node:readline';
import Redis from 'ioredis';
import { createClient } from 'redis';

const [library, settings] = process.argv.slice(2);
const url = process.env.REDIS_URL;
const isRecommended = settings === 'recommended';

const ioredis = () => {
  const options = {
    socketTimeout: 1000,
    connectTimeout: 1000,
    reconnectOnError: ({ message }) => message.startsWith('READONLY'),
  };
  return new Redis(url, isRecommended ? options : {}).on('error', () => {});
};

const nodeRedis = () => {
  const options = { socket: { socketTimeout: 1000, connectTimeout: 1000, reconnectStrategy: false } };
  const created = createClient({ url, ...(isRecommended ? options : {}) });
  return created.on('error', () => {}).connect();
};

let client = null;
for await (const key of createInterface(process.stdin)) {
  try {
    client ??= library === 'ioredis' ? ioredis() : await nodeRedis();
    await client.set(key, '1');
    process.stdout.write('ok\n');
  } catch (error) {
    process.stdout.write(`${error}\n`);
    if (library === 'ioredis' || !isRecommended) continue;
    if (client?.isOpen) client.destroy();
    client = null;
  }
}
