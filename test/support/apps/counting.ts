/** Increments a counter in Redis and prints each value. The count continues after the application restarts. */
import { Redis } from 'ioredis';

const redis = new Redis(process.env['REDIS_URL'] as string);
setInterval(async () => console.log(`${await redis.incr('count')} from ${process.env['COLOUR']}`), 200);
