/**
 * The lines that CONFIG REWRITE writes for each directive.
 * Source: config.c of Redis 7.0 (the rewrite functions of its kinds of directive), compared by test.
 */
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import { type OptionOf, type RewrittenLine, type RewrittenOption, quoted } from '../../persistence/configRewrite.ts';
import { CLIENT_TYPE_REPLICA, CLIENT_TYPE_REPLICA_OLD } from '../../protocol/wireNames.ts';
import type { Config, CurrentDirectiveValue } from './config.ts';
import { PARAMETERS, type Parameter } from './parameters.ts';

/** Directives that CONFIG REWRITE omits if they are empty. */
const ABSENT_WHEN_EMPTY: readonly string[] = [
  'unixsocket',
  'pidfile',
  'replica-announce-ip',
  'masteruser',
  'masterauth',
  'requirepass',
  'bind-source-addr',
  'server_cpulist',
  'bio_cpulist',
  'aof_rewrite_cpulist',
  'bgsave_cpulist',
  'cluster-announce-ip',
  'cluster-announce-hostname',
  'replicaof',
];
/** Numeric directives that are stored as text. CONFIG REWRITE does not quote them. */
const UNQUOTED: readonly string[] = ['unixsocketperm', 'maxmemory-clients'];

/** Directives that exist only in configuration files. CONFIG REWRITE keeps their lines. */
const ONLY_IN_FILES: readonly string[] = ['include', 'rename-command', 'user', 'loadmodule'];

const UNITS: readonly (readonly [number, string])[] = [
  [1073741824, 'gb'],
  [1048576, 'mb'],
  [1024, 'kb'],
];

/** Formats a size with the largest unit (gb, mb or kb) that divides it exactly. */
const memory = (text: string): string => {
  const size = Number(text);
  const unit = size === 0 ? undefined : UNITS.find(([factor]) => size % factor === 0);
  return unit === undefined ? text : `${size / unit[0]}${unit[1]}`;
};

/** Returns the CONFIG REWRITE lines of every directive, followed by the ACL users unless `aclfile` is set. */
export const configLines = (config: Config): RewrittenOption[] => [...directiveLines(config), userLines(config)];

export const directiveLines = (config: Config): RewrittenOption[] =>
  Array.from(config.present(), (present): RewrittenOption => {
    const { parameter, value, isDefault, isComputed } = present;
    // Reuse precomputed lines for defaults: most directives never change.
    const usual = isDefault && !isComputed && value === parameter.default ? DEFAULT_OPTIONS.get(parameter) : undefined;
    if (usual !== undefined) return usual;
    // Omit `replicaof` in cluster mode: nodes.conf records the primary, and the directive is rejected at start-up.
    return {
      name: parameter.name,
      lines: parameter.name === 'replicaof' && config.flag('cluster-enabled') ? [] : linesOf(present),
    };
  });

export const userLines = (config: Config): RewrittenOption => ({
  name: 'user',
  lines:
    config.text('aclfile') !== EMPTY
      ? []
      : config.acl.list().map((user) => ({ text: bytes(`user ${user.name} ${user.describe()}`), isForced: true })),
});

/** Returns a function that maps a line of the old configuration file to the name of its directive. */
export const optionOf =
  (config: Config): OptionOf =>
  (words) => {
    const name = words[0] as Bytes;
    return ONLY_IN_FILES.includes(name) ? name : config.writtenName(name);
  };

const linesOf = (present: CurrentDirectiveValue): readonly RewrittenLine[] => {
  const {
    parameter: { name, kind },
    value,
    isDefault,
  } = present;
  if (value === EMPTY && (ABSENT_WHEN_EMPTY.includes(name) || name.startsWith('tls-'))) return [];
  const one = (text: string, isForced = !isDefault): readonly RewrittenLine[] => [
    { text: bytes(`${name} ${text}`), isForced },
  ];
  switch (name) {
    case 'save':
      return saveLines(value);
    case 'client-output-buffer-limit':
      return outputLimitLines(present);
    case 'bind':
      return isDefault ? [] : one(value === EMPTY ? '""' : value);
    // An empty value must be quoted, or Redis would use the default.
    case 'latency-tracking-info-percentiles':
      return one(value === EMPTY ? '""' : value, true);
    // `dir` is always written, because relative paths depend on it.
    case 'dir':
      return one(quoted(value), present.isComputed || !isDefault);
    default:
      break;
  }
  if (kind.kind === 'memory') return one(memory(value));
  if (kind.kind === 'text' && !UNQUOTED.includes(name)) return one(quoted(value));
  return one(value === EMPTY ? '""' : value);
};

/** Returns one `save` line per save point. With none, returns `save ""`, which disables the default save points. */
const saveLines = (value: Bytes): readonly RewrittenLine[] => {
  const words = value.split(' ');
  if (value === EMPTY) return [{ text: bytes('save ""'), isForced: true }];
  return Array.from({ length: words.length / 2 }, (_, index) => ({
    text: bytes(`save ${words[index * 2]} ${words[index * 2 + 1]}`),
    isForced: true,
  }));
};

/** Returns one `client-output-buffer-limit` line per client class: class, hard limit, soft limit, seconds. */
const outputLimitLines = ({ parameter, value }: CurrentDirectiveValue): readonly RewrittenLine[] => {
  const defaults = parameter.default.split(' ');
  const words = value.split(' ');
  return Array.from({ length: words.length / 4 }, (_, index) => {
    const [kind, hard, soft, seconds] = words.slice(index * 4, index * 4 + 4) as [string, string, string, string];
    const isForced = [kind, hard, soft, seconds].some((word, place) => word !== defaults[index * 4 + place]);
    const spelled = kind === CLIENT_TYPE_REPLICA_OLD ? CLIENT_TYPE_REPLICA : kind;
    return { text: bytes(`${parameter.name} ${spelled} ${memory(hard)} ${memory(soft)} ${seconds}`), isForced };
  });
};

const DEFAULT_OPTIONS: ReadonlyMap<Parameter, RewrittenOption> = new Map(
  PARAMETERS.map((parameter) => [
    parameter,
    {
      name: parameter.name,
      lines: linesOf({ parameter, value: bytes(parameter.default), isDefault: true, isComputed: false }),
    },
  ]),
);
