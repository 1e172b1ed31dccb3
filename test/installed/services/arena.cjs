/** Starts Arena as its documentation says. */
const { Queue } = require('bullmq');
const { REDIS_SENTINELS, REDIS_SENTINEL_NAME: name } = process.env;

const sentinels = REDIS_SENTINELS.split(',').map((place) => ({ host: place.split(':')[0], port: place.split(':')[1] }));
require('bull-arena')({
  BullMQ: Queue,
  queues: [{ type: 'bullmq', name: 'mail', hostId: 'main', redis: { sentinels, name } }],
});
