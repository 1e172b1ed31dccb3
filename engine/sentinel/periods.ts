/** Sentinel's periods and limits in milliseconds. SENTINEL DEBUG can change them. Source: sentinel.c of Redis 7.0. */
import { RECONF_TIMEOUT_PARAMETER } from '../protocol/sentinelNames.ts';

export interface Periods {
  info: number;
  ping: number;
  ask: number;
  publish: number;
  defaultDownAfter: number;
  defaultFailoverTimeout: number;
  tiltTrigger: number;
  tilt: number;
  replicaReconf: number;
  minLinkReconnect: number;
  election: number;
  scriptMaxRuntime: number;
  scriptRetryDelay: number;
}

export const newPeriods = (): Periods => ({
  info: 10_000,
  ping: 1000,
  ask: 1000,
  publish: 2000,
  defaultDownAfter: 30_000,
  defaultFailoverTimeout: 180_000,
  tiltTrigger: 2000,
  tilt: 30_000,
  replicaReconf: 10_000,
  minLinkReconnect: 15_000,
  election: 10_000,
  scriptMaxRuntime: 60_000,
  scriptRetryDelay: 30_000,
});

/** The parameter names of SENTINEL DEBUG, in the order of its reply. */
export const PERIOD_NAMES: readonly (readonly [string, keyof Periods])[] = [
  ['info-period', 'info'],
  ['ping-period', 'ping'],
  ['ask-period', 'ask'],
  ['publish-period', 'publish'],
  ['default-down-after', 'defaultDownAfter'],
  ['default-failover-timeout', 'defaultFailoverTimeout'],
  ['tilt-trigger', 'tiltTrigger'],
  ['tilt-period', 'tilt'],
  [RECONF_TIMEOUT_PARAMETER, 'replicaReconf'],
  ['min-link-reconnect-period', 'minLinkReconnect'],
  ['election-timeout', 'election'],
  ['script-max-runtime', 'scriptMaxRuntime'],
  ['script-retry-delay', 'scriptRetryDelay'],
];

/** The maximum number of unanswered commands on a link, per primary that shares it. */
export const PENDING_COMMANDS_MAX = 100;
/** The base frequency of the sentinel's timer. Each tick picks a random frequency between this and twice this. */
export const TICK_HZ = 10;
