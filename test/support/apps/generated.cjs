// A test application whose behaviour the PROGRAM variable describes: see test/gate/apps/programs.ts. It prints each
// attempt and its result, so that a test knows what happened independently of Faultline.
const { REDIS_URL, REDIS_SENTINELS, REDIS_SENTINEL_NAME, REDIS_NODES } = process.env;
const { library, work, reaction, heartbeat, subscriber, worker, exitsAtMs } = JSON.parse(process.env.PROGRAM);
const started = Date.now();
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const ignore = () => {};
const tell = (what, number = 0) => console.log(what, number, Date.now() - started);
const placesIn = (text) =>
  text.split(',').map((place) => ({ host: place.split(':')[0], port: Number(place.split(':')[1]) }));

/** The delay before a client reconnects; null if it never does. */
const DELAYS_MS = { givesUp: null, hangs: 600_000, slowly: 7000 };

const ioredis = (delayMs, fails) => {
  const Redis = require('ioredis');
  const retry = () => delayMs;
  // Without a retry limit, ioredis still sends a timed-out call once it has reconnected.
  const maxRetriesPerRequest = work.keepsCalls ? null : 0;
  const options = { retryStrategy: retry, ...(fails && { maxRetriesPerRequest, commandTimeout: 1500 }) };
  const redis = REDIS_NODES
    ? new Redis.Cluster(placesIn(REDIS_NODES), { redisOptions: fails ? { commandTimeout: 1500 } : {} })
    : REDIS_SENTINELS
      ? new Redis({ ...options, sentinels: placesIn(REDIS_SENTINELS), name: REDIS_SENTINEL_NAME })
      : new Redis(REDIS_URL, options);
  redis.on('error', ignore);
  return {
    ready: new Promise((resolve) => redis.once('ready', resolve)),
    send: ([name, ...words]) => redis.call(name, ...words),
    transaction: (words) => redis.multi([['call', ...words]]).exec(),
    subscribe: (channel, heard) => redis.on('message', heard).subscribe(channel),
    close: () => redis.disconnect(),
  };
};

const nodeRedis = (delayMs, fails) => {
  const socket = { reconnectStrategy: delayMs ?? false };
  const redis = require('redis').createClient({ url: REDIS_URL, socket, disableOfflineQueue: fails });
  return {
    ready: redis.on('error', ignore).connect().catch(ignore),
    send: (words) => redis.sendCommand(words),
    transaction: (words) => redis.multi().addCommand(words).exec(),
    subscribe: (channel, heard) => redis.subscribe(channel, heard),
    close: () => redis.isOpen && redis.destroy(),
  };
};

/** Creates a raw socket client that Faultline does not recognise. Each call has its own connection and a timeout. */
const plain = () => {
  const [{ host, port }] = placesIn(new URL(REDIS_URL).host);
  const exchange = (...commands) =>
    new Promise((resolve, reject) => {
      const socket = require('node:net').connect(port, host).on('error', reject);
      const timer = setTimeout(() => socket.destroy(new Error('timeout')), 1500);
      let text = '';
      socket.on('close', () => [clearTimeout(timer), reject(new Error('closed'))]);
      socket.on('data', (chunk) => {
        text += chunk;
        if (!text.endsWith('+PONG\r\n')) return;
        if (/^-/m.test(text)) reject(new Error(text));
        else resolve();
        socket.destroy();
      });
      socket.write(
        [...commands, ['PING']].map((words) => `${words.map((word) => `"${word}"`).join(' ')}\r\n`).join(''),
      );
    });
  return { send: exchange, transaction: (words) => exchange(['MULTI'], words, ['EXEC']) };
};

const connect = (delayMs = 200, fails = false) => (library === 'redis' ? nodeRedis : ioredis)(delayMs, fails);

// In a cluster of three shards, these hash tags are on different shards.
const TAGS = REDIS_NODES ? ['{b}', '{c}', '{a}'] : [''];
const COMMANDS = {
  set: (client, key) => client.send(['SET', key, 'paid']),
  get: (client, key) => client.send(['GET', key]),
  transaction: (client, key) => client.transaction(['SET', key, 'paid']),
  script: (client, key) => client.send(['EVAL', "return redis.call('INCR', KEYS[1])", '1', key]),
  confirmed: (client, key) => client.send(['SET', key, 'paid']).then(() => client.send(work.confirm)),
};

const doWork = async () => {
  const client = work.isPlain
    ? plain()
    : connect(DELAYS_MS[reaction], work.fails || ['ends', 'crashes', 'abandons'].includes(reaction));
  await client.ready;
  const loop = { isOver: false, abandoned: null };
  for (let number = 0; !loop.isOver; number++) {
    const tag = TAGS[number % TAGS.length];
    if (tag === loop.abandoned) {
      await sleep(work.everyMs);
      continue;
    }
    tell('asked', number);
    const call = COMMANDS[work.command](client, `order:${number}${tag}`).then(
      () => tell('ok', number),
      (error) => {
        tell('failed', number);
        if (reaction === 'crashes') throw error;
        loop.isOver = reaction === 'ends';
        if (reaction === 'abandons') loop.abandoned ??= tag;
      },
    );
    if (work.waits) await call;
    await sleep(work.everyMs * (work.isRandom ? -Math.log(1 - Math.random()) : 1));
  }
  tell('ended');
};

const beat = (client = connect()) =>
  setInterval(() => client.send([heartbeat, 'heartbeat', 1].map(String)).catch(ignore), 500);

const listen = (channel) => {
  const client = connect(subscriber === 'dies' ? null : 200);
  client.ready.then(() => client.subscribe(channel, ignore)).catch(ignore);
  return client;
};

const publish = (client = connect()) => {
  let visitors = 0;
  if (subscriber !== 'leaves') listen('news');
  setInterval(() => {
    if (subscriber === 'leaves') setTimeout(listen(`visitor:${++visitors}`).close, 2500);
    client.send(['PUBLISH', subscriber === 'leaves' ? `visitor:${visitors - 1}` : 'news', 'hello']).catch(ignore);
  }, 700);
};

const takeJobs = async (producer = connect(), consumer = connect(200, worker === 'dies')) => {
  let jobs = 0;
  setInterval(() => producer.send(['LPUSH', 'jobs', `job ${++jobs}`]).catch(ignore), 400);
  await consumer.ready;
  for (;;) {
    const job = await consumer.send(['BRPOP', 'jobs', '1']).catch(() => false);
    if (job === false && worker === 'dies') return tell('died');
    if (job === false) await sleep(200);
  }
};

tell('started');
doWork();
if (heartbeat) beat();
if (subscriber) publish();
if (worker) takeJobs();
if (exitsAtMs)
  setTimeout(() => {
    tell('exits');
    process.exit(0);
  }, exitsAtMs);
