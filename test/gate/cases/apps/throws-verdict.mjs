// Ends with an error that is no AssertionError.
import { Redis } from 'ioredis';

await new Redis(process.env.REDIS_URL).set('k', 'v');
setTimeout(() => {
  throw new Error('k is gone');
}, 20_000);
