/**
 * The text of the client options that a sweep advises, with their prices. `faultline new` writes the same text.
 *
 * Invariant: `advisedOptions.test.ts` keeps the manual and the examples equal to it.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';

export interface AdvisedOption {
  readonly name: string;
  /** A time in milliseconds, or code. */
  readonly value: number | string;
  /** The lines that say what the option costs, or where it does not help. */
  readonly price: readonly string[];
  /** The option whose price no longer applies beside this one. */
  readonly covers?: string;
}

export const TIMEOUT_MS = 5000;
const BACKOFF = '(times) => Math.min(times * 100, 2000)';

export const optionCode = ({ name, value }: AdvisedOption): string => `${name}: ${value}`;

export const ioredisTimeout = (timeoutMs: number): AdvisedOption => ({
  name: 'socketTimeout',
  value: timeoutMs,
  price: [
    'After a socketTimeout, the client sends its unanswered commands again, so a write can run twice.',
    `That also happens if Redis or your process stalls for ${timeoutMs / MS_PER_SECOND} s.`,
    'A command that always takes or blocks that long is repeated without end.',
  ],
});

export const nodeRedisTimeout = (timeoutMs: number): AdvisedOption => ({
  name: 'socketTimeout',
  value: timeoutMs,
  price: [
    'After a socketTimeout, unanswered commands fail although they may have run, so a retry can repeat a write.',
    `That also happens if Redis stalls or a command blocks for ${timeoutMs / MS_PER_SECOND} s. Each write restarts the timeout.`,
  ],
});

type OptionName =
  | 'socketTimeout'
  | 'commandTimeout'
  | 'maxRetriesPerRequest'
  | 'commandTimeoutIncludesOfflineQueue'
  | 'maxRedirections'
  | 'disableOfflineQueue'
  | 'reconnectOnError'
  | 'keepAlive'
  | 'failoverDetector'
  | 'autoResubscribe'
  | 'retryStrategy'
  | 'clusterRetryStrategy'
  | 'pingInterval'
  | 'reconnectStrategy';

const endlessRetry = (name: OptionName): AdvisedOption => ({
  name,
  value: BACKOFF,
  price: [`With this ${name}, the client never gives up, not even on a wrong address.`],
});

/** The last three are of node-redis, and the others of ioredis and iovalkey. Advice lists them in this order. */
export const ADVISED: Readonly<Record<OptionName, AdvisedOption>> = {
  socketTimeout: ioredisTimeout(TIMEOUT_MS),
  commandTimeout: {
    name: 'commandTimeout',
    value: 2000,
    price: [
      'After a commandTimeout, the call fails although its command may still run. A worker that blocks needs its own client.',
    ],
  },
  maxRetriesPerRequest: {
    name: 'maxRetriesPerRequest',
    value: 0,
    price: [
      'With maxRetriesPerRequest: 0, a lost connection fails its calls too. Nothing is sent again, so no backlog builds up.',
    ],
    covers: 'socketTimeout',
  },
  commandTimeoutIncludesOfflineQueue: { name: 'commandTimeoutIncludesOfflineQueue', value: 'true', price: [] },
  maxRedirections: {
    name: 'maxRedirections',
    value: 2,
    price: ['With maxRedirections: 2, a call fails during a failover, and does not wait for its end.'],
  },
  // Before Redis 7, the error of a script has READONLY in its middle. With 2, ioredis sends the refused command again.
  reconnectOnError: {
    name: 'reconnectOnError',
    value: "(error) => error.message.includes('READONLY') && 2",
    price: ['With reconnectOnError, a write waits for as long as the address leads to a replica.'],
  },
  keepAlive: {
    name: 'keepAlive',
    value: 30_000,
    price: [
      'keepAlive notices after 40 s that a machine is gone, but not that a server is frozen.',
      'For that, a subscriber needs socketTimeout, and a PING every few seconds.',
    ],
  },
  failoverDetector: {
    name: 'failoverDetector',
    value: 'true',
    price: ['failoverDetector keeps connections to the sentinels, and sends unanswered commands again at a failover.'],
  },
  autoResubscribe: { name: 'autoResubscribe', value: 'true', price: [] },
  retryStrategy: endlessRetry('retryStrategy'),
  clusterRetryStrategy: endlessRetry('clusterRetryStrategy'),
  disableOfflineQueue: {
    name: 'disableOfflineQueue',
    value: 'true',
    price: ['With disableOfflineQueue, a call fails whenever the client is not connected, so no backlog builds up.'],
  },
  pingInterval: { name: 'pingInterval', value: 1000, price: [] },
  reconnectStrategy: endlessRetry('reconnectStrategy'),
};
