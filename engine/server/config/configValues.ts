/**
 * Parses and checks the values of directives. The error messages are those of redis-server.
 * Source: config.c of Redis 7.0 (the set functions of its kinds of directive), compared by test.
 */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import { parseSafeInteger } from '../../core/integers.ts';
import { readEventClasses } from '../../keyspace/keyEvents.ts';
import { CLIENT_TYPE_REPLICA_OLD } from '../../protocol/wireNames.ts';
import { LONG_MAX, type Parameter } from './parameters.ts';

const BIND_ADDRESSES_MAX = 16;
const HZ_MIN = 1;
const HZ_MAX = 500;
/** The exact digits of `LONG_MAX`, the largest 64-bit integer, which a JavaScript number cannot hold. */
const LONG_MAX_TEXT = '9223372036854775807';
/** The reason why a directive's value is invalid. */
export class InvalidValue {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

export type DirectiveValue = number | boolean | Bytes;

/** Returns the parsed value, or why it is invalid. */
export const parseValue = (parameter: Parameter, value: Bytes): DirectiveValue | InvalidValue => {
  const kind = parameter.kind;
  switch (kind.kind) {
    case 'flag': {
      const word = lower(value);
      if (word === 'yes') return true;
      return word === 'no' ? false : new InvalidValue("argument must be 'yes' or 'no'");
    }
    case 'integer': {
      const number = parseSafeInteger(value);
      if (number === null) return new InvalidValue("argument couldn't be parsed into an integer");
      if (number < kind.min || number > kind.max) {
        return new InvalidValue(
          `argument must be between ${kind.min} and ${kind.max === LONG_MAX ? LONG_MAX_TEXT : kind.max} inclusive`,
        );
      }
      const refusal = parameter.rule?.(value);
      if (refusal instanceof InvalidValue) return refusal;
      // An `hz` value outside the supported range is clamped rather than rejected.
      return parameter.name === 'hz' ? Math.min(Math.max(number, HZ_MIN), HZ_MAX) : number;
    }
    case 'memory': {
      const size = kind.min < 0 && value.startsWith('-') ? parseSafeInteger(value) : parseMemory(value);
      if (size === null) return new InvalidValue('argument must be a memory value');
      return size < kind.min
        ? new InvalidValue(`argument must be between ${kind.min} and ${LONG_MAX_TEXT} inclusive`)
        : size;
    }
    case 'choice': {
      const word = kind.choices.find((choice) => choice.toLowerCase() === lower(value));
      if (word !== undefined) return bytes(word);
      return new InvalidValue(`argument(s) must be one of the following: ${kind.choices.join(', ')}`);
    }
    case 'shutdown':
      return parseShutdownWords(value, kind.choices);
    case 'text':
    case 'words':
      return (parameter.rule ?? CUSTOM_VALIDATORS[parameter.name])?.(value) ?? value;
  }
};

/** Validates a hostname. Its characters are restricted, as it is sent on the cluster bus and written to nodes.conf. */
export const parseHostname = (value: Bytes): Bytes | InvalidValue => {
  if (value.length > HOSTNAME_BYTES_MAX) return new InvalidValue('Hostnames must be less than 256 characters');
  return /^[-.0-9A-Za-z]*$/.test(value)
    ? value
    : new InvalidValue('Hostnames may only contain alphanumeric characters, hyphens or dots');
};

const UNKNOWN_EVENT_CLASS = "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.";
const HOSTNAME_BYTES_MAX = 255;

/** Validates a `replicaof` value: `host port`, `no one`, or empty. */
const parseReplicaof = (value: Bytes): Bytes | InvalidValue => {
  if (value === '' || lower(value) === 'no one') return value;
  const [, port, ...others] = value.split(' ') as Bytes[];
  if (port === undefined || others.length > 0) return new InvalidValue('wrong number of arguments');
  const number = parseSafeInteger(port);
  return number === null || number < 0 || number > PORT_MAX ? new InvalidValue('Invalid master port') : value;
};

const PORT_MAX = 65535;

const parseSave = (value: Bytes): Bytes | InvalidValue => {
  const words = value.split(' ').filter((word) => word !== '');
  if (words.length % 2 !== 0) return new InvalidValue('Invalid save parameters');
  for (let index = 0; index < words.length; index += 2) {
    const seconds = parseSafeInteger(words[index] as Bytes);
    const changes = parseSafeInteger(words[index + 1] as Bytes);
    if (seconds === null || seconds < 1 || changes === null || changes < 0) {
      return new InvalidValue('Invalid save parameters');
    }
  }
  return words.join(' ') as Bytes;
};

const MEMORY_UNITS: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1000,
  kb: 1024,
  m: 1000000,
  mb: 1048576,
  g: 1000000000,
  gb: 1073741824,
};

/** Parses a size with an optional unit. Returns the number of bytes, or `null` if it is invalid. */
export const parseMemory = (value: Bytes): number | null => {
  const parts = /^([0-9]{1,15})([a-z]*)$/.exec(lower(value));
  const unit = parts === null ? undefined : MEMORY_UNITS[parts[2] as string];
  const size = unit === undefined || parts === null ? NaN : Number(parts[1]) * unit;
  return Number.isSafeInteger(size) ? size : null;
};

/** Parses a size or a percentage of `whole` into bytes. Returns null if it is invalid. */
export const memoryOrPercent = (value: Bytes, whole: number): number | null => {
  const percent = /^([0-9]{1,3})%$/.exec(value);
  return percent === null ? parseMemory(value) : Math.floor((whole * Number(percent[1])) / 100);
};

const parseMemoryOrPercent = (value: Bytes): Bytes | InvalidValue => {
  const size = memoryOrPercent(value, 100);
  if (size === null) return new InvalidValue('argument must be a memory or percent value');
  if (value.endsWith('%') && size > 100) return new InvalidValue('percentage argument must be less or equal to 100');
  return value.endsWith('%') ? value : bytes(String(size));
};

/** Returns a validator that accepts a plain file or directory name, but not a path. */
const fileName =
  (name: string, what: 'filename' | 'dirname', mayBeEmpty: boolean) =>
  (value: Bytes): Bytes | InvalidValue => {
    if (value === '' && !mayBeEmpty) return new InvalidValue(`${name} can't be empty`);
    return value.includes('/') ? new InvalidValue(`${name} can't be a path, just a ${what}`) : value;
  };

const parseBind = (value: Bytes): Bytes | InvalidValue =>
  value.split(' ').length > BIND_ADDRESSES_MAX ? new InvalidValue('Too many bind addresses specified.') : value;

const parseFileMode = (value: Bytes): Bytes | InvalidValue =>
  /^[0-7]{1,4}$/.test(value)
    ? (value.replace(/^0+(?=.)/, '') as Bytes)
    : new InvalidValue("argument couldn't be parsed as an octal number");

const parseShutdownWords = (value: Bytes, choices: readonly string[]): Bytes | InvalidValue => {
  const words = lower(value).split(' ');
  if (!words.every((word) => choices.includes(word))) {
    return new InvalidValue(`argument(s) must be one of the following: ${choices.join(', ')}`);
  }
  if (words.includes('save') && words.includes('nosave'))
    return new InvalidValue("shutdown options SAVE and NOSAVE can't be used simultaneously");
  return choices
    .filter((word) => words.includes(word) && (word !== 'default' || words.every((one) => one === word)))
    .join(' ') as Bytes;
};

const parsePercentiles = (value: Bytes): Bytes | InvalidValue => {
  const numbers = value
    .split(' ')
    .filter((word) => word !== '')
    .map((word) => (/^-?[0-9]+(\.[0-9]*)?$/.test(word) ? Number(word) : NaN));
  if (numbers.some((number) => number !== number))
    return new InvalidValue('Invalid latency-tracking-info-percentiles parameters');
  if (numbers.some((number) => number < 0 || number > 100)) {
    return new InvalidValue('latency-tracking-info-percentiles parameters should sit between [0.0,100.0]');
  }
  return numbers.map(String).join(' ') as Bytes;
};

const OOM_SCORES = 3;
const OOM_SCORE_MAX = 2000;

const parseOomScores = (value: Bytes): Bytes | InvalidValue => {
  const words = value.split(' ') as Bytes[];
  if (words.length !== OOM_SCORES) return new InvalidValue('wrong number of arguments');
  const isScore = (word: Bytes): boolean => {
    const score = parseSafeInteger(word);
    return score !== null && score >= -OOM_SCORE_MAX && score <= OOM_SCORE_MAX;
  };
  return words.every(isScore)
    ? value
    : new InvalidValue(
        `Invalid oom-score-adj-values, elements must be between -${OOM_SCORE_MAX} and ${OOM_SCORE_MAX}.`,
      );
};

/** Validates `client-output-buffer-limit`: groups of client class, hard limit, soft limit and seconds. */
const parseOutputLimitGroups = (value: Bytes): Bytes | InvalidValue => {
  const words = value.split(' ').filter((word) => word !== '') as Bytes[];
  if (words.length % 4 !== 0) return new InvalidValue('Wrong number of arguments in buffer limit configuration.');
  for (let index = 0; index < words.length; index += 4) {
    const [kind, hard, soft, seconds] = words.slice(index, index + 4) as [Bytes, Bytes, Bytes, Bytes];
    if (!LIMITED_CLIENTS.includes(lower(kind)))
      return new InvalidValue('Invalid client class specified in buffer limit configuration.');
    if (parseMemory(hard) === null || parseMemory(soft) === null || !/^[0-9]{1,9}$/.test(seconds)) {
      return new InvalidValue('Error in hard, soft or soft_seconds setting in buffer limit configuration.');
    }
  }
  return value;
};

const LIMITED_CLIENTS: readonly string[] = ['normal', CLIENT_TYPE_REPLICA_OLD, 'replica', 'pubsub'];

const TITLE_VARIABLES: readonly string[] = [
  'title',
  'listen-addr',
  'server-mode',
  'port',
  'tls-port',
  'unixsocket',
  'config-file',
];

const parseTitleTemplate = (value: Bytes): Bytes | InvalidValue => {
  const isKnown = [...value.matchAll(/\{([^}]*)\}?/g)].every(
    ([whole, name = '']) => whole.endsWith('}') && TITLE_VARIABLES.includes(name),
  );
  return value !== '' && isKnown ? value : new InvalidValue('template format is invalid or contains unknown variables');
};

/** The custom validator of each directive that needs one. */
const CUSTOM_VALIDATORS: Readonly<Record<string, (value: Bytes) => Bytes | InvalidValue>> = {
  'cluster-announce-hostname': parseHostname,
  'maxmemory-clients': parseMemoryOrPercent,
  'notify-keyspace-events': (value) => readEventClasses(value) ?? new InvalidValue(UNKNOWN_EVENT_CLASS),
  dbfilename: fileName('dbfilename', 'filename', true),
  appendfilename: fileName('appendfilename', 'filename', false),
  appenddirname: fileName('appenddirname', 'dirname', false),
  bind: parseBind,
  replicaof: parseReplicaof,
  save: parseSave,
  unixsocketperm: parseFileMode,
  'latency-tracking-info-percentiles': parsePercentiles,
  'oom-score-adj-values': parseOomScores,
  'client-output-buffer-limit': parseOutputLimitGroups,
  'proc-title-template': parseTitleTemplate,
};
