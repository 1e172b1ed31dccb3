import { connect, guarantee, sweep, waits } from './sweep.mjs';
import { RateLimiterRedis } from 'rate-limiter-flexible';

sweep('concurrent calls of rate-limiter-flexible get no more than its points', {}, async (sim) => {
  const limiters = [0, 1, 2].map(() => new RateLimiterRedis({ storeClient: connect(sim), points: 2, duration: 600 }));
  const consume = () => Promise.allSettled(limiters.map((limiter) => limiter.consume('user')));
  const { value } = await sim.everyFault(consume, { accept: [waits()] });
  const allowed = value.filter(({ status }) => status === 'fulfilled').length;
  guarantee(allowed <= 2, `${allowed} allowed`);
});
