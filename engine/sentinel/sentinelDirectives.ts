/**
 * Applies the `sentinel …` lines of a configuration file.
 *
 * Invariant: global directives (resolve-hostnames, myid) are applied first, then `monitor`, then directives that
 * refer to primaries; in each group the order of the file is kept. Source: queueSentinelConfig,
 * sentinelHandleConfiguration in sentinel.c of Redis 7.0.
 */
import { type Bytes, EMPTY, lower } from '../core/bytes.ts';
import { SENTINEL_DIRECTIVE, SENTINEL_TEXT } from '../protocol/sentinelNames.ts';
import { createPeer, createPrimary, createReplica, setDownAfter } from './createInstance.ts';
import type { WatchedPrimary } from './instance.ts';
import { leadingEpoch, leadingInt } from './leadingInteger.ts';
import { ID_LENGTH, type Sentinel } from './sentinel.ts';
import { yesOrNo } from './yesOrNo.ts';

export interface LocatedSentinelDirective {
  readonly name: Bytes;
  /** The arguments after `sentinel`. */
  readonly values: readonly Bytes[];
  readonly place: string;
}

/** The error message, or null if the directive was applied. */
type DirectiveResult = string | null;

interface DirectiveRule {
  /** The allowed argument counts. */
  readonly words: readonly number[];
  apply(sentinel: Sentinel, words: readonly Bytes[]): DirectiveResult;
}

/** Applies the directives. Throws the error that `createError` creates for the first invalid directive. */
export const applySentinelDirectives = (
  sentinel: Sentinel,
  directives: readonly LocatedSentinelDirective[],
  createError: (directive: LocatedSentinelDirective, reason: string) => Error,
): void => {
  const isMonitor = (directive: LocatedSentinelDirective): boolean => directiveName(directive) === MONITOR;
  const isGlobal = (directive: LocatedSentinelDirective): boolean => GLOBAL_RULES.has(directiveName(directive));
  const rest = directives.filter((directive) => !isMonitor(directive) && !isGlobal(directive));
  for (const directive of [...directives.filter(isGlobal), ...directives.filter(isMonitor), ...rest]) {
    // `sentinel` without a directive has no effect.
    if (directive.values.length === 0) continue;
    const problem = applyOne(sentinel, directive);
    if (problem !== null) throw createError(directive, problem);
  }
};

const directiveName = ({ values }: LocatedSentinelDirective): Bytes => lower(values[0] ?? EMPTY);

const applyOne = (sentinel: Sentinel, directive: LocatedSentinelDirective): DirectiveResult => {
  const rule = GLOBAL_RULES.get(directiveName(directive)) ?? PRIMARY_RULES.get(directiveName(directive));
  const words = directive.values.slice(1);
  if (rule === undefined || !sentinel.knowsOption(directiveName(directive)) || !rule.words.includes(words.length))
    return 'Unrecognized sentinel configuration statement.';
  return rule.apply(sentinel, words);
};

const MONITOR = 'monitor';

const global = (
  name: string,
  apply: (sentinel: Sentinel, value: Bytes) => DirectiveResult | void,
): readonly [string, DirectiveRule] => [
  name,
  { words: [1], apply: (sentinel, [value]) => apply(sentinel, value as Bytes) ?? null },
];

const flag = (
  name: string,
  plural: string,
  apply: (sentinel: Sentinel, value: boolean) => void,
): readonly [string, DirectiveRule] =>
  global(name, (sentinel, value) => {
    const isOn = yesOrNo(value);
    if (isOn === null) return `Please specify yes or no for the ${name} option${plural}.`;
    apply(sentinel, isOn);
    return null;
  });

const GLOBAL_RULES: ReadonlyMap<string, DirectiveRule> = new Map([
  flag('deny-scripts-reconfig', 's', (sentinel, value) => {
    sentinel.denyScriptsReconfig = value;
  }),
  flag('resolve-hostnames', '', (sentinel, value) => {
    sentinel.resolveHostnames = value;
  }),
  flag('announce-hostnames', '', (sentinel, value) => {
    sentinel.announceHostnames = value;
  }),
  flag(SENTINEL_DIRECTIVE.endOvertaken, '', (sentinel, value) => {
    sentinel.endsOvertakenFailovers = value;
  }),
  global('announce-ip', (sentinel, value) => {
    sentinel.announceIp = value === EMPTY ? sentinel.announceIp : value;
  }),
  global('announce-port', (sentinel, value) => {
    sentinel.announcePort = leadingInt(value);
  }),
  global('sentinel-user', (sentinel, value) => {
    sentinel.sentinelUser = value;
  }),
  global('sentinel-pass', (sentinel, value) => {
    sentinel.sentinelPass = value;
  }),
  global('current-epoch', (sentinel, value) => {
    if (!sentinel.services.bugs.forgetsEpochs)
      sentinel.currentEpoch = Math.max(sentinel.currentEpoch, leadingEpoch(value));
  }),
  global('myid', (sentinel, value) => {
    if (value.length !== ID_LENGTH) return 'Malformed Sentinel id in myid option.';
    sentinel.id = value;
    return null;
  }),
]);

/** Creates the rule for a directive that takes a primary's name followed by `count` arguments. */
const primaryRule = (
  name: string,
  count: number,
  apply: (sentinel: Sentinel, primary: WatchedPrimary, values: readonly Bytes[]) => DirectiveResult | void,
): readonly [string, DirectiveRule] => [
  name,
  {
    words: [count + 1],
    apply: (sentinel, [of, ...values]) => {
      const primary = sentinel.primaries.get(of as Bytes);
      return primary === undefined ? SENTINEL_TEXT.unknownDirectiveName : (apply(sentinel, primary, values) ?? null);
    },
  },
];

const singleValueRule = (
  name: string,
  apply: (primary: WatchedPrimary, value: Bytes, sentinel: Sentinel) => DirectiveResult | void,
): readonly [string, DirectiveRule] =>
  primaryRule(name, 1, (sentinel, primary, [value]) => apply(primary, value as Bytes, sentinel));

const duration = (
  name: string,
  apply: (primary: WatchedPrimary, durationMs: number) => void,
): readonly [string, DirectiveRule] =>
  singleValueRule(name, (primary, value) => {
    const durationMs = leadingInt(value);
    if (durationMs <= 0) return 'negative or zero time parameter.';
    apply(primary, durationMs);
    return null;
  });

const knownReplica = (name: string): readonly [string, DirectiveRule] =>
  primaryRule(name, 2, (sentinel, primary, values) => {
    const [hostname, port] = values as readonly [Bytes, Bytes];
    const replica = createReplica(sentinel, primary, hostname, leadingInt(port));
    return typeof replica === 'string' ? replica : null;
  });

/** The `known-sentinel` directive. Very old files have no run ID; that peer is skipped until its next hello. */
const knownSentinel: DirectiveRule = {
  words: [3, 4],
  apply: (sentinel, words) => {
    const [of, hostname, port, runId] = words as readonly [Bytes, Bytes, Bytes, Bytes | undefined];
    const primary = sentinel.primaries.get(of);
    if (primary === undefined) return SENTINEL_TEXT.unknownDirectiveName;
    if (runId === undefined) return null;
    const peer = createPeer(sentinel, primary, hostname, leadingInt(port), runId);
    return typeof peer === 'string' ? peer : null;
  },
};

const monitor: DirectiveRule = {
  words: [4],
  apply: (sentinel, words) => {
    const [name, hostname, port, quorumText] = words as readonly [Bytes, Bytes, Bytes, Bytes];
    const quorum = leadingInt(quorumText);
    if (quorum <= 0) return 'Quorum must be 1 or greater.';
    const primary = createPrimary(sentinel, name, hostname, leadingInt(port), quorum);
    return typeof primary === 'string' ? primary : null;
  },
};

const script = (
  name: string,
  title: string,
  apply: (primary: WatchedPrimary, path: Bytes) => void,
): readonly [string, DirectiveRule] =>
  singleValueRule(name, (primary, path, sentinel) => {
    if (!sentinel.host.scripts.isExecutable(path)) return `${title} script seems non existing or non executable.`;
    apply(primary, path);
    return null;
  });

const PRIMARY_RULES: ReadonlyMap<string, DirectiveRule> = new Map([
  [MONITOR, monitor],
  duration('down-after-milliseconds', setDownAfter),
  duration('failover-timeout', ({ options }, durationMs) => {
    options.failoverTimeoutMs = durationMs;
  }),
  singleValueRule('parallel-syncs', ({ options }, value) => {
    options.parallelSyncs = leadingInt(value);
  }),
  script('notification-script', 'Notification', ({ options }, path) => {
    options.notificationScript = path;
  }),
  script('client-reconfig-script', 'Client reconfiguration', ({ options }, path) => {
    options.clientReconfigScript = path;
  }),
  singleValueRule('auth-pass', ({ options }, value) => {
    options.authPass = value;
  }),
  singleValueRule('auth-user', ({ options }, value) => {
    options.authUser = value;
  }),
  ...[SENTINEL_DIRECTIVE.rebootPeriod, SENTINEL_DIRECTIVE.rebootPeriodNew].map((name) =>
    singleValueRule(name, ({ options }, value) => {
      const durationMs = leadingInt(value);
      if (durationMs < 0) return 'negative time parameter.';
      options.rebootDownAfterMs = durationMs;
      return null;
    }),
  ),
  singleValueRule('config-epoch', (primary, value, sentinel) => {
    if (sentinel.services.bugs.forgetsEpochs) return;
    primary.configEpoch = leadingEpoch(value);
    sentinel.currentEpoch = Math.max(sentinel.currentEpoch, primary.configEpoch);
  }),
  singleValueRule('leader-epoch', (primary, value, sentinel) => {
    if (!sentinel.services.bugs.forgetsEpochs) primary.leaderEpoch = leadingEpoch(value);
  }),
  knownReplica(SENTINEL_DIRECTIVE.knownReplica),
  knownReplica(SENTINEL_DIRECTIVE.knownReplicaOld),
  ['known-sentinel', knownSentinel],
  primaryRule('rename-command', 2, (_sentinel, { options }, values) => {
    const [from, to] = values as readonly [Bytes, Bytes];
    if (options.renamedCommands.has(lower(from))) return 'Same command renamed multiple times with rename-command.';
    options.renamedCommands.set(lower(from), { from, to });
    return null;
  }),
]);
