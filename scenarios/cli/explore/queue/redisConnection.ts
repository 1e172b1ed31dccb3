/**
 * Connects to the Redis server that coordinates a distributed search. The address may contain a password, so messages
 * never quote it in full.
 *
 * Invariant: a problem with the first connection fails immediately, with a one-line error. During later outages the
 * client waits for a limited time.
 */
import { isIP } from 'node:net';
import { Redis, type RedisOptions } from 'ioredis';
import { ConfigError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { codeOf } from '../../../node/io/files.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { PREFIX } from './sharedSearch.ts';
import { withoutCredentials } from '../../../node/io/credentials.ts';
import { REDIS_PORT } from '../../../../sim/model/topology/addresses.ts';

export interface RedisAddress {
  /** The address without credentials, for messages: `redis://host:6379`. */
  readonly shown: string;
  readonly options: Pick<RedisOptions, 'host' | 'port' | 'db' | 'username' | 'password' | 'tls'>;
}

const CONNECT_MS_MAX = 10_000;
const RETRY_MS = 500;
/** How long to wait for an unavailable server. This exceeds the duration of a failover or a restart. */
const UNAVAILABLE_MS_MAX = 120_000;
/** The event emitted on a client when its server rejects a write with READONLY. */
const DEMOTED = 'demoted';
/** What ioredis's `reconnectOnError` returns to reconnect and retry the command. */
const RECONNECT_AND_RETRY = 2;

/** Parses `redis://[user:password@]host[:port][/database]`, or `rediss://` for TLS. Throws `ConfigError`. */
export const parseRedisAddress = (text: string, flag: string): RedisAddress => {
  const url = URL.canParse(text) ? new URL(text) : null;
  const database = /^\/?(\d{0,4})$/.exec(url?.pathname ?? '')?.[1];
  if (
    url === null ||
    !['redis:', 'rediss:'].includes(url.protocol) ||
    url.hostname === '' ||
    database === undefined ||
    url.search !== ''
  ) {
    throw new ConfigError(
      said`${flag}: expected an address such as redis://host:6379, redis://:PASSWORD@host:6379/0 or rediss://host:6379, got '${withoutCredentials(text)}'`,
    );
  }
  const port = url.port === '' ? REDIS_PORT : Number(url.port);
  const host = url.hostname.replace(/^\[|\]$/g, '');
  // Some endpoints route by the TLS server name (SNI), which ioredis does not send by default. SNI does not allow an IP
  // address as the name.
  const tls = isIP(host) === 0 ? { servername: host } : {};
  return {
    shown: `${url.protocol}//${url.hostname}:${port}${database === '' ? '' : `/${database}`}`,
    options: {
      host,
      port,
      db: Number(database),
      ...(url.username === '' ? {} : { username: decoded(url.username) }),
      ...(url.password === '' ? {} : { password: decoded(url.password) }),
      ...(url.protocol === 'rediss:' ? { tls } : {}),
    },
  };
};

/** Percent-decodes a credential. Returns it unchanged if that fails, since a password may contain a literal `%`. */
const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
};

/** Connects to the server and checks that it accepts writes. Rejects with `ConfigError` otherwise. */
export const connectTo = async ({ shown, options }: RedisAddress): Promise<Redis> => {
  let hasConnected = false;
  let problem: unknown = null;
  const client: Redis = new Redis({
    ...options,
    lazyConnect: true,
    maxRetriesPerRequest: null,
    connectTimeout: CONNECT_MS_MAX,
    retryStrategy: () => (hasConnected ? RETRY_MS : null),
    // Reconnect on READONLY: after a failover, the same host name or proxy may lead to the new primary.
    reconnectOnError: ({ message }) => {
      if (!hasConnected || !message.includes('READONLY')) return false;
      client.emit(DEMOTED);
      return RECONNECT_AND_RETRY;
    },
  });
  // Only errors of the first connection matter. After later errors, the client reconnects.
  client.on('error', (error: unknown) => (problem ??= error));
  await client
    .connect()
    .then(() => (problem === null ? tryWrite(client) : null))
    .catch((error: unknown) => (problem ??= error));
  if (problem !== null) {
    client.disconnect();
    throw new ConfigError(said`${shown}: ${reasonOf(problem)}`);
  }
  hasConnected = true;
  return client;
};

/**
 * Tests that the server accepts writes. The two keys are in different slots, like the keys of a search, so that Redis
 * Cluster fails this test.
 */
const tryWrite = (client: Redis): Promise<number> => client.del(`${PREFIX}:writable`, `${PREFIX}:unsharded`);

/**
 * Whether `error` means that the connection was lost in the middle of a pipeline. ioredis does not retry the rest of
 * such a pipeline.
 */
export const isAborted = (error: unknown): boolean => error instanceof Error && error.name === 'AbortError';

/** Converts a Redis error reply to a `ConfigError` that names the server. Returns other errors unchanged. */
export const withServerContext = (error: unknown, { shown }: RedisAddress): unknown =>
  error instanceof Error && error.name === 'ReplyError' ? new ConfigError(said`${shown}: ${reasonOf(error)}`) : error;

const reasonOf = (problem: unknown): Sentence => {
  const code = codeOf(problem);
  const message = problem instanceof Error ? problem.message : String(problem);
  if (message.startsWith('NOAUTH')) return said`password required: redis://:PASSWORD@host:6379`;
  if (message.startsWith('WRONGPASS')) return said`invalid username or password`;
  if (message.startsWith('READONLY')) return said`this is a read-only replica; use the address of its primary`;
  if (/^(?:CROSSSLOT|CLUSTERDOWN|MOVED)/.test(message))
    return said`a queue cannot run on Redis Cluster; use a server without cluster mode`;
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return said`host not found`;
  if (code === 'ECONNREFUSED') return said`connection refused`;
  if (code === 'ETIMEDOUT') return said`connection timed out`;
  return said`cannot be accessed (${message})`;
};

/** Tracks for how long the server has been unreachable or has refused writes. */
export class OutageTracker {
  private readonly shown: string;
  private since: number | null = null;
  private isDemoted = false;

  /** `warn` is called once each time that the server is found to be a replica. */
  constructor(client: Redis, shown: string, warn: (text: Sentence) => void) {
    this.shown = shown;
    client.on('close', () => (this.since ??= performance.now()));
    client.on(DEMOTED, () => {
      if (!this.isDemoted) warn(said`${shown}: the server has become a read-only replica; waiting for a primary`);
      this.isDemoted = true;
    });
    const onWritten = (): void => {
      this.since = null;
      this.isDemoted = false;
    };
    client.on('ready', () => void tryWrite(client).then(onWritten, () => undefined));
  }

  get isUnavailable(): boolean {
    return this.since !== null;
  }

  /** The reason to give up once the server has been unavailable for `UNAVAILABLE_MS_MAX`, or null until then. */
  get overdue(): Sentence | null {
    if (this.since === null || performance.now() - this.since <= UNAVAILABLE_MS_MAX) return null;
    const seconds = UNAVAILABLE_MS_MAX / MS_PER_SECOND;
    return this.isDemoted
      ? said`${this.shown}: a read-only replica for ${seconds} s`
      : said`${this.shown}: unreachable for ${seconds} s`;
  }
}
