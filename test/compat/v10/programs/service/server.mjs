/** A web service that counts its requests in Redis. */
import { createServer } from 'node:http';
import { Redis } from 'ioredis';

const redis = new Redis(process.env.REDIS_URL).on('error', () => {});

createServer(async (request, response) => {
  if (request.url === '/crash') process.exit(3);
  response.end(String(await redis.incr(process.argv[2]).catch(() => 'failed')));
}).listen(Number(process.env.PORT));
