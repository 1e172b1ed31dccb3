/**
 * Builds a sentinel's configuration as directives, with a list of arguments for each line. All importers and scenario
 * scripts use this module, so the order is always the same.
 *
 * Invariant: settings about host names come before the first `sentinel monitor`, since that line already resolves a
 * name.
 * Source: sentinel.conf of Redis 7.0.
 */
import type { ProcessSpec } from './topology.ts';

type Directives = ProcessSpec['directives'];

/** Redis's default for `down-after-milliseconds`. */
export const DOWN_AFTER_MS_DEFAULT = 30_000;
export const FAILOVER_TIMEOUT_MS_DEFAULT = 180_000;

export interface SentinelConfiguration {
  /** The name under which the primary is monitored. */
  readonly primaryName: string;
  readonly primaryHost: string;
  readonly primaryPort: number;
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
  /** The sentinel's own port. */
  readonly port: number;
  /** The password that clients need to connect to the sentinel. */
  readonly password?: string | undefined;
  /** The user with which the sentinel logs in to the data nodes. `primaryPassword` is the password. */
  readonly primaryUser?: string | undefined;
  readonly primaryPassword?: string | undefined;
  /** Whether host names are resolved, and announced instead of addresses. Both are off by default. */
  readonly resolvesNames: boolean;
  readonly announcesNames: boolean;
  readonly announceIp?: string | undefined;
  readonly announcePort?: number | undefined;
  /** The sentinel's ID, 40 hexadecimal digits. By default it is generated at the first start. */
  readonly id?: string;
  readonly knownReplicas?: readonly { readonly host: string; readonly port: number }[];
  readonly knownSentinels?: readonly { readonly host: string; readonly port: number; readonly id: string }[];
  /** Extra directives, added at the end. */
  readonly more?: Directives;
}

const KNOWN_REPLICA = 'known-replica';

export const sentinelDirectives = (config: SentinelConfiguration): Directives => {
  const name = config.primaryName;
  const sentinelLine = (words: readonly (string | number)[], isGiven: boolean = true): Directives =>
    isGiven ? [['sentinel', ...words.map(String)]] : [];
  const optionalLine = (option: string, value: string | number | undefined): Directives =>
    value === undefined ? [] : sentinelLine([option, value]);
  return [
    ['port', String(config.port)],
    ...(config.password === undefined ? [] : [['requirepass', config.password]]),
    ...sentinelLine(['resolve-hostnames', 'yes'], config.resolvesNames),
    ...sentinelLine(['announce-hostnames', 'yes'], config.announcesNames),
    ...optionalLine('announce-ip', config.announceIp),
    ...optionalLine('announce-port', config.announcePort),
    ...optionalLine('myid', config.id),
    ...sentinelLine(['monitor', name, config.primaryHost, config.primaryPort, config.quorum]),
    ...sentinelLine(['down-after-milliseconds', name, config.downAfterMs]),
    ...sentinelLine(['failover-timeout', name, config.failoverTimeoutMs]),
    ...sentinelLine(['parallel-syncs', name, config.parallelSyncs]),
    ...sentinelLine(['auth-user', name, config.primaryUser ?? ''], config.primaryUser !== undefined),
    ...sentinelLine(['auth-pass', name, config.primaryPassword ?? ''], config.primaryPassword !== undefined),
    ...(config.knownReplicas ?? []).flatMap(({ host, port }) => sentinelLine([KNOWN_REPLICA, name, host, port])),
    ...(config.knownSentinels ?? []).flatMap(({ host, port, id }) =>
      sentinelLine(['known-sentinel', name, host, port, id]),
    ),
    ...(config.more ?? []),
  ];
};

/** Returns the primary's address from the first `sentinel monitor` directive, or null if there is none. */
export const monitoredServer = (directives: Directives): { readonly host: string; readonly port: number } | null => {
  const words = directives.find(isMonitor);
  return words === undefined ? null : { host: words[3] ?? '', port: Number(words[4]) };
};

/**
 * Points `sentinel monitor` at `host:port`. If that server was listed as a `known-replica`, the old primary takes its
 * place in that line.
 */
export const withMonitored = (directives: Directives, host: string, port: number): Directives => {
  const old = monitoredServer(directives);
  return directives.map((words) => {
    if (isMonitor(words)) return [...words.slice(0, 3), host, String(port), ...words.slice(5)];
    const isNewPrimary = words[1] === KNOWN_REPLICA && words[3] === host && words[4] === String(port);
    return isNewPrimary && old !== null ? [...words.slice(0, 3), old.host, String(old.port)] : words;
  });
};

const isMonitor = (words: readonly string[]): boolean => words[0] === 'sentinel' && words[1] === 'monitor';
