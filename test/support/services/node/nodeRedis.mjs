/** Counts each request with node-redis. */
import { createServer } from 'node:http';
import { createClient } from 'redis';

const [subscriber, url] = [process.argv[2], process.env.REDIS_URL];

const client = createClient({
  url,
  // BEGIN client
  // END client
}).on('error', () => {});
await client.connect();

if (subscriber !== 'none') {
  const news = (subscriber === 'advised' ? client.duplicate() : createClient({ url })).on('error', () => {});
  await news.connect();
  await news.subscribe('news', () => {});
}

createServer((_, response) => {
  client.incr('visits').then(
    () => response.end(),
    (error) => {
      if (error.message.includes('READONLY')) client.sendCommand(['QUIT']).catch(() => {});
      response.writeHead(503).end(error.message);
    },
  );
}).listen(process.env.PORT, '127.0.0.1');
