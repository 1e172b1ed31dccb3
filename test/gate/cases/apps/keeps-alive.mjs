// An idle client that only TCP keepalive can tell of a power loss.
import { Redis } from 'ioredis';

const redis = new Redis(process.env.REDIS_URL, { keepAlive: 2000 }).on('error', ({ message }) => console.log(message));
await redis.set('k', 'v');
