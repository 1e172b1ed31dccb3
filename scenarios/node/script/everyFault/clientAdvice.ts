/**
 * Chooses the options that cure a client which a fault has left stuck. It has none if no option is known to help.
 *
 * Invariant: `test/scripts/clientAdvice.test.ts` applies each piece of advice, and its fault must then pass.
 */
import { readFileSync } from 'node:fs';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { ADVISED, type AdvisedOption, TIMEOUT_MS, ioredisTimeout, nodeRedisTimeout } from './advisedOptions.ts';
import type { StuckClient } from './clientWatch.ts';

export interface PlacedOption extends AdvisedOption {
  /** The properties of the client's options in which it is nested, outermost first. */
  readonly path: readonly string[];
}

/** What one fault has shown about one client. It keeps no object of the run. */
export interface ClientAdvice extends Pick<StuckClient, 'machine' | 'line' | 'opener' | 'connectionName' | 'symptom'> {
  readonly library: string;
  readonly fault: string;
  readonly options: readonly PlacedOption[];
}

/** The timeout on a machine with long blocking commands. It outlasts BullMQ's, which wait for up to 10 s. */
const BLOCKING_TIMEOUT_MS = 15_000;
const BLOCK_MICROS_MAX = 10_000 * MICROS_PER_MS;

const placed = (option: AdvisedOption, ...path: readonly string[]): PlacedOption => ({ ...option, path });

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

const ioredisSilenceCure = (client: StuckClient, isValkey: boolean): readonly PlacedOption[] => {
  const { symptom, finds, options, hasUnacknowledged } = client;
  const [timeoutMs, path] = [timeoutMsOf(client), finds === 'cluster' ? ['redisOptions'] : []];
  // In iovalkey and version 5, the subscriber of a cluster does not get its options.
  const isUnconfigurable = options.connectionName?.includes('-cluster(') === true && !isAtLeast(client, 6, 2);
  if (finds === 'address' || isUnconfigurable) return [];
  const hasTimeout = isValkey || isAtLeast(client, 5, 4);
  if (symptom === 'waiting' && hasTimeout && timeoutMs !== null && options.socketTimeout === undefined)
    return [placed(ioredisTimeout(timeoutMs), ...path)];
  const followsPrimary = finds === 'sentinel' && options.role === client.defaults.role;
  if (followsPrimary && options.failoverDetector !== true) return [placed(ADVISED.failoverDetector)];
  return hasUnacknowledged || options.keepAlive === ADVISED.keepAlive.value ? [] : [placed(ADVISED.keepAlive, ...path)];
};

/** A timeout alone would leave its command in the client's queue, and all of them would hit the returning server. */
const ioredisWaitCure = (client: StuckClient, withinMs: number): readonly PlacedOption[] => {
  const usual = ADVISED.commandTimeout;
  const commandTimeout = withinMs > Number(usual.value) ? usual : { ...usual, value: Math.ceil(withinMs / 2) };
  const { finds, options } = client;
  const [timeoutMs, path] = [timeoutMsOf(client), finds === 'cluster' ? ['redisOptions'] : []];
  const timeouts = [
    ...(timeoutMs === null ? [] : [placed(ioredisTimeout(timeoutMs), ...path)]),
    placed(commandTimeout, ...path),
  ];
  // The wait of a client that has these options already has another cause.
  if (finds === 'cluster')
    return options.commandTimeoutIncludesOfflineQueue === false
      ? [...timeouts, placed(ADVISED.commandTimeoutIncludesOfflineQueue), placed(ADVISED.maxRedirections)]
      : [];
  return options.maxRetriesPerRequest === 0 && options.commandTimeout === commandTimeout.value
    ? []
    : [...timeouts, placed(ADVISED.maxRetriesPerRequest), placed(ADVISED.retryStrategy)];
};

const ioredisCure = (client: StuckClient, isValkey: boolean, withinMs: number): readonly PlacedOption[] => {
  const { symptom, file, finds, options, defaults, isRefusalWrapped } = client;
  switch (symptom) {
    case 'gaveUp':
      if (file.endsWith('/cluster/index.js')) return [placed(ADVISED.clusterRetryStrategy)];
      // The client may also have given up on its sentinels.
      return finds === 'sentinel' && options.sentinelRetryStrategy !== defaults.sentinelRetryStrategy
        ? []
        : [placed(ADVISED.retryStrategy)];
    case 'readOnly':
      // A function that looks only at the start of the message misses a wrapped error.
      return finds === 'endpoint' && (!options.reconnectOnError || isRefusalWrapped)
        ? [placed(ADVISED.reconnectOnError)]
        : [];
    case 'unsubscribed':
      return finds !== 'cluster' && options.autoResubscribe === false ? [placed(ADVISED.autoResubscribe)] : [];
    case 'slow':
      return ioredisWaitCure(client, withinMs);
    case 'waiting':
    case 'listening':
      return ioredisSilenceCure(client, isValkey);
  }
};

const nodeRedisCure = (client: StuckClient): readonly PlacedOption[] => {
  const { symptom, finds, options, quietMicros, isSubscriber } = client;
  if (symptom === 'gaveUp') return [placed(ADVISED.reconnectStrategy, 'socket')];
  const [timeoutMs, path] = [timeoutMsOf(client), finds === 'cluster' ? ['defaults'] : []];
  // Without PING, an idle connection times out too. The default strategy never reconnects after a timeout.
  const timingOut = (ms: number): readonly PlacedOption[] => [
    ...((options.pingInterval || Infinity) < ms ? [] : [placed(ADVISED.pingInterval, ...path)]),
    placed(nodeRedisTimeout(ms), ...path, 'socket'),
    placed(ADVISED.reconnectStrategy, ...path, 'socket'),
  ];
  if (symptom === 'slow')
    // The writes of other callers would restart the timeout again and again.
    return finds !== 'sentinel' &&
      quietMicros >= TIMEOUT_MS * MICROS_PER_MS &&
      !(options.disableOfflineQueue && options.socket?.socketTimeout) &&
      isAtLeast(client, finds === 'cluster' ? 6 : 5, finds === 'cluster' ? 0 : 1)
      ? [placed(ADVISED.disableOfflineQueue, ...path), ...timingOut(TIMEOUT_MS)]
      : [];
  if ((symptom !== 'waiting' && symptom !== 'listening') || timeoutMs === null) return [];
  if (isSubscriber && finds === 'cluster') return [];
  // Each write restarts this timeout.
  if (options.socket?.socketTimeout !== undefined || quietMicros < timeoutMs * MICROS_PER_MS) return [];
  // In version 5, a cluster's client keeps reconnecting to the lost node.
  if (!(finds === 'endpoint' ? isAtLeast(client, 5, 1) : finds === 'cluster' && isAtLeast(client, 6, 0))) return [];
  return timingOut(timeoutMs);
};

/** Returns the advice for those clients that an option cures. `fault` has left them stuck, and `withinMs` is the test's own limit. */
export const adviceFor = (
  clients: readonly StuckClient[],
  fault: string,
  withinMs: number = Infinity,
): readonly ClientAdvice[] =>
  clients.flatMap((client) => {
    const { file, machine, line, opener, connectionName, symptom } = client;
    const library = /\/(ioredis|iovalkey)[^/]*\/built\//.exec(file)?.[1] ?? 'node-redis';
    const options =
      library === 'node-redis' ? nodeRedisCure(client) : ioredisCure(client, library === 'iovalkey', withinMs);
    return options.length === 0 ? [] : { library, machine, line, opener, connectionName, symptom, fault, options };
  });
