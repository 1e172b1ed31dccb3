/** A service with sessions and a rate limit. With `UNSAFE`, a logout does not wait for the replicas. */
// oxlint-disable oxc/no-async-endpoint-handlers -- Express 5 awaits its handlers.
import { randomUUID } from 'node:crypto';
import express from 'express';
import { Redis } from 'ioredis';

const { REDIS_SENTINELS, REDIS_SENTINEL_NAME, UNSAFE } = process.env;
const sentinels = REDIS_SENTINELS.split(',').map((place) => ({
  host: place.split(':')[0],
  port: Number(place.split(':')[1]),
}));
const redis = new Redis({ sentinels, name: REDIS_SENTINEL_NAME }).on('error', () => {});
const COUNT = "redis.call('SET', KEYS[1], 0, 'EX', 60, 'NX') return redis.call('INCR', KEYS[1])";
const keyOf = ({ headers }) => `session:${headers.cookie}`;

express()
  .get('/me', async (request, response) => response.sendStatus((await redis.exists(keyOf(request))) ? 200 : 401))
  .get('/login', async (_, response) => {
    if ((await redis.eval(COUNT, 1, 'logins')) > 9) return response.sendStatus(429);
    const id = randomUUID();
    await redis.set(`session:${id}`, 'ada');
    response.send(id);
  })
  .get('/logout', async (request, response) => {
    const steps = redis.pipeline().del(keyOf(request));
    const [, [, replicas] = []] = await (UNSAFE ? steps : steps.wait(2, 1000)).exec();
    response.sendStatus(UNSAFE || replicas === 2 ? 200 : 503);
  })
  .use((_error, _request, response, _next) => response.sendStatus(503))
  .listen(3000);
