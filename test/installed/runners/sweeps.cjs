/** A sweep that lowers a stock of 5 with `set`, which survives a lost reply, or with `decr`, which does not. */
const { simulate } = require('faultline/test');
const { Redis } = require('ioredis');

exports.sweep = (command, check, onReply = () => {}, accept = [], shared = []) =>
  simulate({ deployment: 'standalone', saveTo: null, shared }, async (sim) => {
    const redis = new Redis(sim.url).on('error', () => {});
    await redis.set('stock', 5);
    const lower = () => (command === 'set' ? redis.set('stock', 4) : redis.decr('stock'));
    await sim.everyFault(() => lower().then(onReply), { kinds: ['replyLost'], accept });
    check(await redis.get('stock'));
  });
