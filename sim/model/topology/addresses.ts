/** IPv4 addresses for machines that do not specify one, and Redis's default ports. */

export const REDIS_PORT = 6379;
export const SENTINEL_PORT = 26_379;

/** The number of hosts in a /24 network: the last octet ranges from 1 to 254. */
const HOSTS_PER_NETWORK = 254;

/** Returns the address for a zero-based index: 10.0.0.1 to 10.0.0.254, then 10.0.1.1 and so on. */
export const addressAt = (index: number): string =>
  `10.0.${Math.floor(index / HOSTS_PER_NETWORK)}.${(index % HOSTS_PER_NETWORK) + 1}`;

const IPV4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/;

/** Whether `text` has the form of an IPv4 address. */
export const isAddress = (text: string): boolean => IPV4.test(text);

/** Whether `host` is `localhost` or a loopback address. */
export const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || (isAddress(host) && host.startsWith('127.'));
