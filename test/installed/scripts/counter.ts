/** The service that `cases.cjs` starts. It connects at import, and counts requests. */
import { createServer } from 'node:http';
import { createClient } from 'redis';

const url: string | undefined = process.env['REDIS_URL'];
const redis = await createClient({ url })
  .on('error', () => {})
  .connect();
createServer(async (_, response) => response.end(String(await redis.incr('n')))).listen(80);
