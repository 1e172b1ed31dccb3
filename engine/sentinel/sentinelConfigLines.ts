/**
 * The `sentinel` lines of the configuration file: directives that differ from their defaults, and the state that must
 * survive a restart. Once a failover has promoted a replica, that replica is written as the primary.
 *
 * Only `announce-ip` is quoted, as in Redis: a password with a space makes the file unreadable.
 * Source: rewriteConfigSentinelOption in sentinel.c of Redis 7.0.
 */
import { type Bytes, EMPTY, bytes, lower } from '../core/bytes.ts';
import { type RewrittenOption, quoted } from '../persistence/configRewrite.ts';
import { SENTINEL_DIRECTIVE } from '../protocol/sentinelNames.ts';
import { type InstanceAddress, sameAddress } from './address.ts';
import type { WatchedPrimary } from './instance.ts';
import type { Sentinel } from './sentinel.ts';
import { yesOrNoText } from './yesOrNo.ts';

const SENTINEL = 'sentinel';

/** A directive and its values, without the word `sentinel`. */
type DirectiveLine = readonly [directive: string, ...values: readonly (string | number)[]];

/**
 * Returns one entry per `sentinel` line, in the order in which new lines are appended. An empty entry for every
 * directive follows, so that the rewrite removes lines that no longer apply.
 */
export const sentinelConfigLines = (sentinel: Sentinel): readonly RewrittenOption[] => [
  option(['myid', sentinel.id]),
  option(['deny-scripts-reconfig', yesOrNoText(sentinel.denyScriptsReconfig)], !sentinel.denyScriptsReconfig),
  option(['resolve-hostnames', yesOrNoText(sentinel.resolveHostnames)], sentinel.resolveHostnames),
  option(['announce-hostnames', yesOrNoText(sentinel.announceHostnames)], sentinel.announceHostnames),
  ...(sentinel.endsOvertakenFailovers ? [option([SENTINEL_DIRECTIVE.endOvertaken, 'yes'])] : []),
  ...[...sentinel.primaries.values()]
    .flatMap((primary) => primaryLines(sentinel, primary))
    .map((words) => option(words)),
  ...globalLines(sentinel).map((words) => option(words)),
  ...DIRECTIVES.map((directive) => ({ name: `${SENTINEL} ${directive}`, lines: [] })),
];

/** Returns the name of the option that an existing line of the file sets. */
export const sentinelOptionOf = (words: readonly Bytes[]): string => {
  const directive = lower(words[1] ?? EMPTY);
  if (directive === SENTINEL_DIRECTIVE.rebootPeriodNew) return `${SENTINEL} ${SENTINEL_DIRECTIVE.rebootPeriod}`;
  return `${SENTINEL} ${directive === SENTINEL_DIRECTIVE.knownReplicaOld ? SENTINEL_DIRECTIVE.knownReplica : directive}`;
};

const DIRECTIVES: readonly string[] = [
  'myid',
  'deny-scripts-reconfig',
  'resolve-hostnames',
  'announce-hostnames',
  SENTINEL_DIRECTIVE.endOvertaken,
  'monitor',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
  'notification-script',
  'client-reconfig-script',
  'auth-pass',
  'auth-user',
  SENTINEL_DIRECTIVE.rebootPeriod,
  'config-epoch',
  'leader-epoch',
  SENTINEL_DIRECTIVE.knownReplica,
  'known-sentinel',
  'rename-command',
  'current-epoch',
  'announce-ip',
  'announce-port',
  'sentinel-user',
  'sentinel-pass',
];

/** Builds the entry for one line. Unless `isForced`, the line is written only if the file already sets the option. */
const option = (words: DirectiveLine, isForced = true): RewrittenOption => ({
  name: `${SENTINEL} ${words[0]}`,
  lines: [{ text: bytes(`${SENTINEL} ${words.join(' ')}`), isForced }],
});

const primaryLines = (sentinel: Sentinel, primary: WatchedPrimary): readonly DirectiveLine[] => {
  const { name, options, currentAddress: at, downAfterMs } = primary;
  const { periods } = sentinel;
  const given = (directive: string, value: Bytes | null): readonly DirectiveLine[] =>
    value === null ? [] : [[directive, name, value]];
  const unless = (directive: string, value: number, usual: number): readonly DirectiveLine[] =>
    value === usual ? [] : [[directive, name, value]];
  return [
    ['monitor', name, hostForConfigFile(sentinel, at), at.port, options.quorum],
    ...unless('down-after-milliseconds', downAfterMs, periods.defaultDownAfter),
    ...unless('failover-timeout', options.failoverTimeoutMs, periods.defaultFailoverTimeout),
    ...unless('parallel-syncs', options.parallelSyncs, 1),
    ...given('notification-script', options.notificationScript),
    ...given('client-reconfig-script', options.clientReconfigScript),
    ...given('auth-pass', options.authPass),
    ...given('auth-user', options.authUser),
    ...unless(SENTINEL_DIRECTIVE.rebootPeriod, options.rebootDownAfterMs, 0),
    ['config-epoch', name, primary.configEpoch],
    ['leader-epoch', name, primary.leaderEpoch],
    ...[...primary.replicas.values()].map(({ address }): DirectiveLine => {
      // The promoted replica is written as the primary, and the old primary in its place as a replica.
      const shown = sameAddress(address, at) ? primary.address : address;
      return [SENTINEL_DIRECTIVE.knownReplica, name, hostForConfigFile(sentinel, shown), shown.port];
    }),
    ...[...primary.sentinels.values()].map(({ address, name: runId }): DirectiveLine => [
      'known-sentinel',
      name,
      hostForConfigFile(sentinel, address),
      address.port,
      runId,
    ]),
    ...[...options.renamedCommands.values()].map(({ from, to }): DirectiveLine => ['rename-command', name, from, to]),
  ];
};

/**
 * Returns the host to write to the file. An unresolved hostname is written as it is, because an empty address could not
 * be read back.
 */
const hostForConfigFile = (sentinel: Sentinel, address: InstanceAddress): Bytes =>
  address.ip === EMPTY ? address.hostname : sentinel.announcedHost(address);

const globalLines = (sentinel: Sentinel): readonly DirectiveLine[] => {
  const { announceIp, announcePort, sentinelUser, sentinelPass } = sentinel;
  const given = (directive: string, value: Bytes, text: string): readonly DirectiveLine[] =>
    value === EMPTY ? [] : [[directive, text]];
  return [
    ['current-epoch', sentinel.currentEpoch],
    ...(announceIp === null ? [] : [['announce-ip', quoted(announceIp)] as const]),
    ...(announcePort === 0 ? [] : [['announce-port', announcePort] as const]),
    ...given('sentinel-user', sentinelUser, sentinelUser),
    ...given('sentinel-pass', sentinelPass, sentinelPass),
  ];
};
