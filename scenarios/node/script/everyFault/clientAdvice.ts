/**
 * Names the option that cures a client which a fault has left stuck. It says nothing if no option is known to help.
 *
 * Invariant: `test/scripts/clientAdvice.test.ts` applies each piece of advice, and its fault must then pass.
 */
import { readFileSync } from 'node:fs';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import type { StuckClient } from './clientWatch.ts';

interface Cure {
  /** The properties to add to the client's options, as code. */
  readonly code: string;
  readonly price?: string;
}

const TIMEOUT_MS = 5000;
/** The timeout on a machine with long blocking commands. It outlasts BullMQ's, which wait for up to 10 s. */
const BLOCKING_TIMEOUT_MS = 15_000;
const BLOCK_MICROS_MAX = 10_000 * MICROS_PER_MS;
const BACKOFF = '(times) => Math.min(times * 100, 2000)';

const SYMPTOM_TEXTS: Readonly<Record<StuckClient['symptom'], string>> = {
  gaveUp: 'has stopped reconnecting',
  readOnly: 'stays connected to the former primary',
  unsubscribed: 'has reconnected without its subscriptions',
  waiting: 'waits on a dead connection',
  listening: 'listens on a dead connection',
};

/** Whether the client's package has at least this version. */
const isAtLeast = ({ file }: StuckClient, major: number, minor: number): boolean => {
  try {
    const manifest = readFileSync(file.replace(/^(.*)\/(?:built|dist\/lib)\/.*$/, '$1/package.json'), 'utf8');
    const [own = 0, ownMinor = 0] = (JSON.parse(manifest) as { version: string }).version.split('.').map(Number);
    return own > major || (own === major && ownMinor >= minor);
  } catch {
    return false;
  }
};

/** Returns a socket timeout that outlasts the machine's blocking commands, or null if they may block for too long. */
const timeoutMsOf = ({ blockMicros }: StuckClient): number | null =>
  2 * blockMicros <= TIMEOUT_MS * MICROS_PER_MS
    ? TIMEOUT_MS
    : blockMicros <= BLOCK_MICROS_MAX
      ? BLOCKING_TIMEOUT_MS
      : null;

const blockingPrice = (timeoutMs: number): string =>
  `A command that blocks for ${timeoutMs / MS_PER_SECOND} s then breaks its connection too.`;

const ioredisSilenceCure = (client: StuckClient, hasTimeout: boolean): Cure | null => {
  const { symptom, finds, options } = client;
  const timeoutMs = timeoutMsOf(client);
  // In version 5, the subscriber of a cluster does not get its options.
  if (finds === 'address' || options.connectionName?.includes('-cluster(') === true) return null;
  if (symptom === 'waiting' && hasTimeout && timeoutMs !== null && options.socketTimeout === undefined) {
    const code = `socketTimeout: ${timeoutMs}`;
    return { code: finds === 'cluster' ? `redisOptions: { ${code} }` : code, price: blockingPrice(timeoutMs) };
  }
  const followsPrimary = finds === 'sentinel' && options.role === client.defaults.role;
  return followsPrimary && options.failoverDetector !== true ? { code: 'failoverDetector: true' } : null;
};

const ioredisCure = (client: StuckClient, hasTimeout: boolean): Cure | null => {
  const { symptom, file, finds, options, defaults } = client;
  switch (symptom) {
    case 'gaveUp':
      if (file.endsWith('/cluster/index.js')) return { code: `clusterRetryStrategy: ${BACKOFF}` };
      // The client may also have given up on its sentinels.
      return finds === 'sentinel' && options.sentinelRetryStrategy !== defaults.sentinelRetryStrategy
        ? null
        : { code: `retryStrategy: ${BACKOFF}` };
    case 'readOnly':
      // With 2, ioredis sends the refused command again.
      return finds === 'endpoint' && !options.reconnectOnError
        ? { code: "reconnectOnError: (error) => error.message.startsWith('READONLY') && 2" }
        : null;
    case 'unsubscribed':
      return finds !== 'cluster' && options.autoResubscribe === false ? { code: 'autoResubscribe: true' } : null;
    case 'waiting':
    case 'listening':
      return ioredisSilenceCure(client, hasTimeout);
  }
};

const nodeRedisCure = (client: StuckClient): Cure | null => {
  const { symptom, finds, options, quietMicros } = client;
  if (symptom === 'gaveUp') return { code: `socket: { reconnectStrategy: ${BACKOFF} }` };
  const timeoutMs = timeoutMsOf(client);
  if ((symptom !== 'waiting' && symptom !== 'listening') || timeoutMs === null) return null;
  if (symptom === 'listening' && finds === 'cluster') return null;
  // Each write restarts this timeout.
  if (options.socket?.socketTimeout !== undefined || quietMicros < timeoutMs * MICROS_PER_MS) return null;
  // In version 5, a cluster's client keeps reconnecting to the lost node.
  if (!(finds === 'endpoint' ? isAtLeast(client, 5, 1) : finds === 'cluster' && isAtLeast(client, 6, 0))) return null;
  // Without PING, an idle connection times out too. The default strategy never reconnects after a timeout.
  const ping = (options.pingInterval || Infinity) < timeoutMs ? '' : 'pingInterval: 1000, ';
  const code = `${ping}socket: { socketTimeout: ${timeoutMs}, reconnectStrategy: ${BACKOFF} }`;
  return {
    code: finds === 'cluster' ? `defaults: { ${code} }` : code,
    price: `${blockingPrice(timeoutMs)} Each write restarts the timeout.`,
  };
};

const linesOf = (client: StuckClient): readonly string[] => {
  const { file, machine, line, symptom } = client;
  const library = /\/(ioredis|iovalkey)[^/]*\/built\//.exec(file)?.[1] ?? 'node-redis';
  const cure =
    library === 'node-redis'
      ? nodeRedisCure(client)
      : ioredisCure(client, library === 'iovalkey' || isAtLeast(client, 5, 4));
  if (cure === null) return [];
  const place = `${machine === BODY_MACHINE ? '' : ` of '${machine}'`}${line === undefined ? '' : ` (${line})`}`;
  return [
    `The ${library} client${place} ${SYMPTOM_TEXTS[symptom]}. Set in its options:`,
    `  ${cure.code},`,
    ...(cure.price === undefined ? [] : [cure.price]),
  ];
};

const CLIENTS_MAX = 3;

/** Returns the lines of advice for the first few stuck clients that an option cures. */
export const adviceLines = (clients: readonly StuckClient[]): readonly string[] => {
  const distinct = new Map(clients.map(linesOf).map((lines) => [lines.join('\n'), lines]));
  distinct.delete('');
  return [...distinct.values()].slice(0, CLIENTS_MAX).flat();
};
