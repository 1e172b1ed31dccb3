/** ioredis and node-redis behind one interface. A command is a list of words, and each call returns promises. */
import { Redis } from 'ioredis';
import { createClient, defineScript } from 'redis';

const SCRIPT = "redis.call('RPUSH', 'log', 'script'); return redis.call('INCR', KEYS[1])";
const RECONNECT_MS = 5;
export const TIMEOUT_MS = 20;

/** A failed command's name, code and message. The message has no address. */
export const errorText = (error) =>
  `${error.constructor.name}(${error.name}, ${error.code}, ${error.message.replace(/[\d.]+:\d+/, 'ADDRESS')})`;

/** Records a client's events, and returns what both libraries have in common. */
const watched = (client, names) => {
  const events = [];
  for (const name of names)
    client.on(name, (value) => events.push(value instanceof Error ? `${name} ${errorText(value)}` : name));
  return { events, next: (name) => new Promise((resolve) => client.once(name, resolve)) };
};

const ioredis =
  (options) =>
  async (place, { reconnectMs = RECONNECT_MS } = {}) => {
    const redis = new Redis({ ...place, retryStrategy: () => reconnectMs, ...options });
    const common = watched(redis, ['connect', 'ready', 'error', 'close', 'reconnecting', 'end']);
    const call = ([name, ...words]) => redis[name.toLowerCase()](...words);
    const lowered = (commands) => commands.map(([name, ...words]) => [name.toLowerCase(), ...words]);
    redis.defineCommand('counted', { numberOfKeys: 1, lua: SCRIPT });
    await common.next('ready');
    return {
      ...common,
      call,
      inOneWrite: (send) => {
        redis.stream.cork();
        const sent = send();
        redis.stream.uncork();
        return sent;
      },
      pipeline: (commands) => redis.pipeline(lowered(commands)).exec(),
      transaction: (commands) => redis.multi(lowered(commands)).exec(),
      script: (key) => redis.counted(key),
      subscribe: (channel, listener) => redis.on('message', (_, text) => listener(text)).subscribe(channel),
      // Only this command has the timeout, so a slow machine cannot make a handshake time out.
      callWithTimeout: (command) => {
        redis.options.commandTimeout = TIMEOUT_MS;
        const result = call(command);
        redis.options.commandTimeout = undefined;
        return result;
      },
      destroy: async () => void (await Promise.all([common.next('end'), redis.disconnect(), redis.stream.destroy()])),
      close: () => redis.disconnect(),
    };
  };

const counted = defineScript({
  SCRIPT,
  NUMBER_OF_KEYS: 1,
  parseCommand: (parser, key) => parser.pushKey(key),
  transformReply: (reply) => reply,
});

const nodeRedis =
  (options) =>
  async (place, { reconnectMs = RECONNECT_MS } = {}) => {
    const socket = { ...place, reconnectStrategy: () => reconnectMs };
    const client = createClient({ socket, scripts: { counted }, ...options });
    const common = watched(client, ['connect', 'ready', 'error', 'reconnecting', 'end']);
    const batch = (commands) => commands.reduce((multi, command) => multi.addCommand(command), client.multi());
    const close = () => client.isOpen && client.destroy();
    await client.connect();
    return {
      ...common,
      call: (command) => client.sendCommand(command),
      // node-redis always joins the commands of one turn.
      inOneWrite: (send) => send(),
      pipeline: (commands) => batch(commands).execAsPipeline(),
      transaction: (commands) => batch(commands).exec(),
      script: (key) => client.counted(key),
      subscribe: (channel, listener) => client.subscribe(channel, listener),
      callWithTimeout: (command) => client.sendCommand(command, { timeout: TIMEOUT_MS }),
      destroy: close,
      close,
    };
  };

/** The functions that connect a client, by library and configuration. The first two have the defaults. */
export const LIBRARIES = {
  ioredis: ioredis({}),
  'node-redis': nodeRedis({}),
  'ioredis without resending': ioredis({ autoResendUnfulfilledCommands: false }),
  'ioredis without retries': ioredis({ maxRetriesPerRequest: 0 }),
  'ioredis with auto-pipelining': ioredis({ enableAutoPipelining: true }),
  'node-redis with RESP2': nodeRedis({ RESP: 2 }),
};
