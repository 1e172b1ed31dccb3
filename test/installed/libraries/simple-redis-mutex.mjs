import { broken, guarantee, quiet, sweep, waits } from './sweep.mjs';
import { createClient } from 'redis';
import { tryLock } from 'simple-redis-mutex';

const accept = [broken('delayed', 'INCR', 'the token is taken in a later command'), waits({ fault: 'frozen' })];

sweep('simple-redis-mutex issues fencing tokens out of order after a delay', {}, async (sim) => {
  const [first, second] = await Promise.all([1, 2].map(() => quiet(createClient({ url: sim.url })).connect()));
  await tryLock(first, 'other'); // This opens the library's subscriber.
  const { value } = await sim.everyFault(
    async () => {
      const early = tryLock(first, 'file', { timeout: 2000 }).catch(() => [false]);
      await sim.sleep(2500);
      return Promise.all([early, tryLock(second, 'file', { timeout: 60_000 }).catch(() => [false])]);
    },
    { accept },
  );
  const tokens = value.flatMap(([hasLock, release]) => (hasLock ? [release.fencingToken] : []));
  guarantee(tokens.length < 2 || tokens[0] < tokens[1], `tokens ${tokens}`);
});
