// Uses Redis as LIBRARY, PATTERN and PAYLOAD specify, keeps its own counts of the results, and prints them at the end.
const { LIBRARY, PATTERN, PAYLOAD, REDIS_URL, REDIS_SENTINELS, REDIS_SENTINEL_NAME, REDIS_PASSWORD } = process.env;
const [FROM_MS, UNTIL_MS, COUNT_MS, QUIET_MS] = process.env.TIMES.split(',').map(Number);
const STEP_MS = 50;
const started = Date.now();
const now = () => Date.now() - started;
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const ignore = () => {};
const sentinels = REDIS_SENTINELS?.split(',').map((place) => {
  const [host, port] = place.split(':');
  return { host, port: Number(port) };
});

const connectIoredis = () => {
  const Redis = LIBRARY === 'iovalkey' ? require('iovalkey') : require('ioredis');
  const options = {
    enableOfflineQueue: process.env.QUEUE !== 'no',
    commandTimeout: Number(process.env.TIMEOUT_MS) || undefined,
  };
  const redis = sentinels
    ? new Redis({ ...options, sentinels, name: REDIS_SENTINEL_NAME, password: REDIS_PASSWORD })
    : new Redis(REDIS_URL, options);
  redis.on('error', ignore);
  const client = {
    send: ([name, ...args]) => redis.call(name, ...args),
    transaction: (words) => redis.multi([words]).exec(),
    subscribe: (channel, heard) => redis.on('message', (_channel, text) => heard(text)).subscribe(channel),
  };
  return new Promise((resolve) => redis.once('ready', () => resolve(client)));
};

const connectNodeRedis = async () => {
  const redis = require('redis').createClient({ url: REDIS_URL, disableOfflineQueue: process.env.QUEUE === 'no' });
  await redis.on('error', ignore).connect();
  return {
    send: (words) => redis.sendCommand(words),
    transaction: (words) => redis.multi().addCommand(words).exec(),
    subscribe: (channel, heard) => redis.subscribe(channel, heard),
  };
};

const connect = LIBRARY === 'redis' ? connectNodeRedis : connectIoredis;
const PAYLOADS = {
  unique: (index) => `item-${index}`,
  equal: () => 'item',
  large: (index) => `item-${index} ${'x'.repeat(3000)}`,
  awkward: (index) => `*2\r\n$4\r\n한글 ${index}\0`,
};
const textsIn = (reply) => (typeof reply === 'string' ? [reply] : Object.values(reply ?? {}).flatMap(textsIn));

const own = { calls: 0, failed: 0, acknowledged: [], received: [], empty: 0, conflicts: 0, longestGapMs: 0 };
const FAILED = Symbol('failed');
const counted = (call) =>
  call.catch(() => {
    own.failed++;
    return FAILED;
  });

/** Calls `write` at a steady rate, whether or not earlier calls have ended. */
const produce = async (write) => {
  await sleep(FROM_MS - now());
  let servedMs = now();
  while (now() < UNTIL_MS) {
    const payload = PAYLOADS[PAYLOAD](own.calls++);
    void counted(write(payload)).then((reply) => {
      if (reply === FAILED) return;
      own.acknowledged.push(payload);
      own.longestGapMs = Math.max(own.longestGapMs, now() - servedMs);
      servedMs = now();
    });
    await sleep(STEP_MS);
  }
};

const consume = async (take) => {
  const client = await connect();
  // Stop early, so that no call times out after the counts are printed.
  while (now() < COUNT_MS - 1500) if ((await take(client)) === FAILED) await sleep(STEP_MS);
};

const appended = (client, write) => {
  setTimeout(
    async () => {
      own.stored = await client.send(['lrange', 'log', '0', '-1']);
    },
    COUNT_MS - now() - 500,
  );
  return produce(write);
};

const hold = async () => {
  const client = await connect();
  await sleep(FROM_MS - now());
  while (now() < UNTIL_MS) {
    if (
      (await counted(client.send(['set', 'lock:report', PAYLOADS[PAYLOAD](own.calls++), 'NX', 'PX', '3000']))) === 'OK'
    ) {
      own.acknowledged.push('');
      if (holders++ > 0) own.conflicts++;
      await sleep(1700);
      holders--;
      await counted(client.send(['del', 'lock:report']));
    }
    await sleep(130);
  }
};
let holders = 0;

const PATTERNS = {
  command: (client) => appended(client, (payload) => client.send(['rpush', 'log', payload])),
  script: (client) =>
    appended(client, (payload) =>
      client.send(['eval', 'return redis.call("rpush", KEYS[1], ARGV[1])', '1', 'log', payload]),
    ),
  transaction: (client) => appended(client, (payload) => client.transaction(['rpush', 'log', payload])),
  list: (client) => {
    void consume(async (consumer) => {
      const reply = await counted(consumer.send(['blpop', 'jobs', '1']));
      if (Array.isArray(reply)) own.received.push(reply[1]);
      return reply;
    });
    return produce((payload) => client.send(['rpush', 'jobs', payload]));
  },
  stream: async (client) => {
    const create = ['xgroup', 'create', 'orders', 'workers', '0', 'MKSTREAM'];
    await client.send(create);
    void consume(async (consumer) => {
      const read = ['xreadgroup', 'GROUP', 'workers', 'one', 'COUNT', '5', 'BLOCK', '1000', 'STREAMS', 'orders', '>'];
      const reply = await counted(consumer.send(read));
      if (reply === FAILED) return counted(consumer.send(create)).then(() => FAILED);
      const texts = textsIn(reply);
      for (const [index, text] of texts.entries()) {
        if (text !== 'payload') continue;
        own.received.push(texts[index + 1]);
        void counted(consumer.send(['xack', 'orders', 'workers', texts[index - 1]]));
      }
      return reply;
    });
    return produce((payload) => client.send(['xadd', 'orders', '*', 'payload', payload]));
  },
  pubsub: async (client) => {
    await (await connect()).subscribe('news', (text) => own.received.push(text));
    return produce((payload) => client.send(['publish', 'news', payload]));
  },
  publish: (client) => produce((payload) => client.send(['publish', 'news', payload])),
  lock: () => Promise.all([hold(), sleep(FROM_MS + 700).then(hold)]),
};

const QUEUES = {
  bull: (heard) => {
    const queue = new (require('bull'))('mail', REDIS_URL).on('error', ignore);
    void queue.process(async (job) => heard(job));
    return (payload) => queue.add({ payload });
  },
  bullmq: (heard) => {
    const { Queue, Worker } = require('bullmq');
    new Worker('mail', async (job) => heard(job), { connection: { url: REDIS_URL } }).on('error', ignore);
    const queue = new Queue('mail', { connection: { url: REDIS_URL } }).on('error', ignore);
    return (payload) => queue.add('send', { payload });
  },
};

const repeats = (texts) => texts.length - new Set(texts).size;

setTimeout(async () => {
  // In real time, wait for the worker to catch up. A job in transit would be in one count but not in the other.
  for (let seen = QUIET_MS ? -1 : Infinity; seen < own.received.length; await sleep(QUIET_MS))
    seen = own.received.length;
  const { acknowledged, received, stored, ...counts } = own;
  const distinct = new Set(received);
  console.log(
    JSON.stringify({
      ...counts,
      acknowledged: acknowledged.length,
      received: received.length,
      receivedTwice: repeats(received),
      missed: acknowledged.filter((text) => !distinct.has(text)).length,
      stored: stored?.length,
      storedTwice: stored && repeats(stored),
    }),
  );
}, COUNT_MS);

// If a job's ID survives but its data is lost, Bull calls the worker with an empty job that was never added.
const work = ({ data }) => void (data.payload === undefined ? own.empty++ : own.received.push(data.payload));

if (LIBRARY in QUEUES) void produce(QUEUES[LIBRARY](work));
else void connect().then(PATTERNS[PATTERN]);
