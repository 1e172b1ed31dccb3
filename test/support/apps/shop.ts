/** A web service that takes orders: each is counted in Redis, and paid by another service over HTTP. */
import { createServer } from 'node:http';
import { Redis } from 'ioredis';

const redis = new Redis(process.env['REDIS_URL'] ?? '', {
  commandTimeout: Number(process.env['COMMAND_TIMEOUT']) || undefined,
});
redis.on('error', () => {});

createServer(async (request, response) => {
  try {
    const number = await redis.incr('orders');
    const paid = await fetch(`http://payments/${number}`, { method: 'POST' });
    response
      .writeHead(paid.ok ? 201 : 502, { 'content-type': 'application/json' })
      .end(JSON.stringify({ number, path: request.url }));
  } catch {
    response.writeHead(503).end('try again');
  }
}).listen(3000);
