import { connect, guarantee, sweep, waits } from './sweep.mjs';
import { RedisRateLimiter } from 'rolling-rate-limiter';

sweep('processes that share a rolling-rate-limiter allow no more than its limit', {}, async (sim) => {
  const options = { namespace: 'limit:', interval: 600_000, maxInInterval: 2 };
  const limiters = [0, 1, 2].map(() => new RedisRateLimiter({ client: connect(sim), ...options }));
  const { value } = await sim.everyFault(
    () =>
      Promise.allSettled(
        limiters.map(async (limiter, index) => (await sim.sleep(100 * (index + 1)), limiter.limit('user'))),
      ),
    { accept: [waits()] },
  );
  const allowed = value.filter(({ value: isBlocked }) => isBlocked === false).length;
  guarantee(allowed <= 2, `${allowed} allowed`);
});
