/**
 * An HTTP service on ioredis or node-redis that behaves as its plan specifies. `service.py` is the same for redis-py.
 *
 *     node service.mjs PLAN [set-up]
 */
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';

const plan = JSON.parse(process.argv[2]);
const { REDIS_URL, REDIS_SENTINELS, REDIS_SENTINEL_NAME, PORT } = process.env;
const library = await (plan.library === 'ioredis' ? import('ioredis') : import('redis'));

const TIMEOUT_MS = 2000;
const PAUSE_MS = 200;
const ignore = () => {};
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const crash = (error) =>
  new Promise(() =>
    setImmediate(() => {
      throw error;
    }),
  );

const openIoredis = ({ reconnects, hasTimeout, resends, leavesReplica }) => {
  const options = {
    ...(hasTimeout && { commandTimeout: TIMEOUT_MS, socketTimeout: 2.5 * TIMEOUT_MS }),
    maxRetriesPerRequest: resends ? 20 : 0,
    retryStrategy: () => (reconnects ? PAUSE_MS : null),
    reconnectOnError: ({ message }) => leavesReplica && message.includes('READONLY'),
  };
  const sentinels = REDIS_SENTINELS?.split(',')
    .map((place) => place.split(':'))
    .map(([host, port]) => ({ host, port: Number(port) }));
  const redis = sentinels
    ? new library.Redis({ sentinels, name: REDIS_SENTINEL_NAME, ...options })
    : new library.Redis(REDIS_URL, options);
  redis.on('error', ignore);
  const batch = async (queue, commands) => {
    for (const words of commands) queue.call(...words);
    for (const [error] of await queue.exec()) if (error) throw error;
  };
  return {
    call: (words) => redis.call(...words),
    pipeline: (commands) => batch(redis.pipeline(), commands),
    multi: (commands) => batch(redis.multi(), commands),
    subscribe: (channel) => redis.subscribe(channel),
    close: () => redis.disconnect(),
  };
};

/** node-redis neither limits the wait for a reply, nor retries, nor leaves a replica. So this wrapper does. */
const openNodeRedis = ({ reconnects, hasTimeout, resends, leavesReplica }) => {
  // Without an address, the library would connect to port 6379.
  if (REDIS_URL === undefined) throw new Error('this service needs REDIS_URL');
  const create = () => {
    const client = library.createClient({ url: REDIS_URL, socket: { reconnectStrategy: reconnects && PAUSE_MS } });
    client.on('error', ignore).connect().catch(ignore);
    return client;
  };
  let redis = create();
  const close = () => redis.isOpen && redis.destroy();
  const attempt = async (send) => {
    const [used, late] = [redis, Promise.withResolvers()];
    const timer = hasTimeout ? setTimeout(() => late.reject(new Error('no reply in time')), TIMEOUT_MS) : undefined;
    try {
      return await Promise.race([send(used), late.promise]);
    } catch (error) {
      const isStuck = error.message === 'no reply in time' || (leavesReplica && error.message.includes('READONLY'));
      if (isStuck && reconnects && used === redis) {
        close();
        redis = create();
      }
      throw error;
    } finally {
      clearTimeout(timer);
    }
  };
  const guarded = (send) => attempt(send).catch((error) => (resends ? attempt(send) : Promise.reject(error)));
  const queued = (client, commands) => commands.reduce((queue, words) => queue.addCommand(words), client.multi());
  return {
    call: (words) => guarded((client) => client.sendCommand(words)),
    pipeline: (commands) => guarded((client) => queued(client, commands).execAsPipeline()),
    multi: (commands) => guarded((client) => queued(client, commands).exec()),
    subscribe: (channel) => guarded((client) => client.subscribe(channel, ignore)),
    close,
  };
};

const open = plan.library === 'ioredis' ? openIoredis : openNodeRedis;
/** Opens a client that fails for good when its connection does. */
const openOnce = () => open({ reconnects: false, hasTimeout: true, resends: false, leavesReplica: false });

const createGroup = (client, key) =>
  client.call(['XGROUP', 'CREATE', key, 'workers', '$', 'MKSTREAM']).catch((error) => {
    if (!error.message.includes('BUSYGROUP')) throw error;
  });
const finish = (client, key, job) => job && client.call(['INCR', `${key}:done`]);

/** One turn of each kind of worker. */
const TURNS = {
  heartbeat: (client, key) => client.call(['INCR', key]).then(() => sleep(2 * PAUSE_MS)),
  subscriber: (client) => client.call(['PING']).then(() => sleep(PAUSE_MS)),
  consumer: async (client, key) => finish(client, key, await client.call(['BLPOP', key, '0.5'])),
  poller: async (client, key) => (await finish(client, key, await client.call(['LPOP', key])), sleep(PAUSE_MS)),
  group: (client, key) => client.call(['XREADGROUP', 'GROUP', 'workers', 'w', 'BLOCK', '500', 'STREAMS', key, '>']),
};

const work = async ({ kind, key, onError }) => {
  // On a busy machine, the first attempt can time out while the process is still starting.
  let hasStarted = false;
  for (let hasGroup = false; ; await sleep(PAUSE_MS)) {
    const client = openOnce();
    try {
      if (kind === 'subscriber') await client.subscribe(key);
      if (kind === 'group' && !(hasGroup && onError === 'reconnect')) await createGroup(client, key);
      hasGroup = true;
      for (; ; hasStarted = true) await TURNS[kind](client, key);
    } catch (error) {
      process.stderr.write(`${kind}: ${error.message}\n`);
      if (!hasStarted) continue;
      if (onError === 'crash') await crash(error);
      if (onError === 'stop') return;
    } finally {
      client.close();
    }
  }
};

const serve = async () => {
  const client = open({ ...plan, reconnects: true });
  const hashes = new Map();
  let isDisabled = false;
  let hasServed = false;

  const evalSha = async ([, script, ...rest], reloads) => {
    if (!hashes.has(script)) hashes.set(script, await client.call(['SCRIPT', 'LOAD', script]));
    return client
      .call(['EVALSHA', hashes.get(script), ...rest])
      .catch((error) =>
        reloads && error.message.includes('NOSCRIPT') ? client.call(['EVAL', script, ...rest]) : Promise.reject(error),
      );
  };
  const send = async (via, commands) => {
    if (via === 'pipeline' || via === 'multi') return client[via](commands);
    for (const words of commands) await (via === 'plain' ? client.call(words) : evalSha(words, via === 'sha'));
  };
  const runSteps = async (id) => {
    for (const { via, commands, onError } of plan.steps) {
      const filled = commands.map((words) => words.map((word) => word.replace('<id>', id)));
      const attempt = () =>
        send(via, filled).catch((error) =>
          onError === 'retry' ? sleep(PAUSE_MS).then(attempt) : Promise.reject(error),
        );
      try {
        await attempt();
      } catch (error) {
        // The first request, too, can time out while the process is still starting.
        if (onError === 'crash' && hasServed) await crash(error);
        if (onError === 'fail' || onError === 'crash') throw error;
        isDisabled ||= onError === 'disable';
        return;
      }
    }
  };
  const handle = async (id) => {
    if (isDisabled) return 200;
    if (plan.needs && (await client.call(['GET', plan.needs])) === null) return 404;
    if (plan.lock && (await client.call(['SET', plan.lock, id, 'NX', 'PX', '1500'])) === null) return 409;
    try {
      await runSteps(id);
    } finally {
      if (plan.lock) await client.call(['DEL', plan.lock]);
    }
    return 200;
  };

  if (plan.probesAtStart) await client.call(['PING']).catch(() => (isDisabled = true));
  for (const worker of plan.workers) void work(worker);
  createServer(async (_, response) => {
    const id = randomUUID();
    const status = await handle(id).catch((error) => (process.stderr.write(`request: ${error.message}\n`), 503));
    hasServed ||= status < 400;
    response.writeHead(status).end(id);
  }).listen(Number(PORT), process.env.LISTEN_ON ?? '127.0.0.1');
};

if (process.argv[3] === 'set-up') {
  const client = openOnce();
  await client.call(['SET', plan.needs, '4']);
  client.close();
} else await serve();
