/** What the sockets of applications and of `simulate` both know about TCP in Node.js. Source: its `net` documentation. */
import type { KeepAliveTiming } from '../../../engine/host.ts';
import { type NetError, ms } from '../../../engine/index.ts';

export const SOCKET_ERROR_CODES: Readonly<Record<NetError, string>> = {
  refused: 'ECONNREFUSED',
  timeout: 'ETIMEDOUT',
  reset: 'ECONNRESET',
  unreachable: 'EHOSTUNREACH',
  inUse: 'EADDRINUSE',
  badAddress: 'EADDRNOTAVAIL',
};

/** Returns the timing of `setKeepAlive`. By default, Node.js gives up after ten probes that are a second apart. */
export const keepAliveOf = (idleMs: number, intervalMs: number = 1000, probes: number = 10): KeepAliveTiming => [
  ms(idleMs),
  ms(intervalMs),
  probes,
];

export interface ConnectOptions {
  readonly host?: string;
  readonly port?: number | string;
  readonly path?: string;
  readonly timeout?: number;
  readonly keepAlive?: boolean;
  readonly keepAliveInitialDelay?: number;
}

/** Normalises the arguments of `net.connect` to an options object. */
export const connectOptionsOf = ([first, second]: readonly unknown[]): ConnectOptions => {
  if (typeof first === 'object' && first !== null) return first;
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { path: first };
  return { port: Number(first), ...(typeof second === 'string' ? { host: second } : {}) };
};
