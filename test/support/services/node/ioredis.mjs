/** Counts each request with ioredis or iovalkey. */
import { createServer } from 'node:http';

const [subscriber, library] = process.argv.slice(2);
const { Redis } = await import(library);

const client = new Redis(process.env.REDIS_URL, {
  // BEGIN client
  // END client
}).on('error', () => {});

if (subscriber !== 'none') {
  const news = client.duplicate().on('error', () => {});
  await news.subscribe('news');
  if (subscriber === 'advised') setInterval(() => news.ping().catch(() => {}), 1000);
}

createServer((_, response) => {
  client.incr('visits').then(
    () => response.end(),
    (error) => {
      if (error.message.includes('READONLY')) client.disconnect(true);
      response.writeHead(503).end(error.message);
    },
  );
}).listen(process.env.PORT, '127.0.0.1');
