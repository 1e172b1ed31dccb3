/** A small Express service. */
const express = require('express');
const { Redis } = require('ioredis');

const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
express()
  .use(express.json())
  .get('/', async (_, response) => response.json(await redis.incr('n')))
  .listen(80);
