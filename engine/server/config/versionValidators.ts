/**
 * Directives with custom validators, for versions other than Redis 7.0.
 * Source: CONFIG SET of these versions, compared by test.
 */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import { readEventClasses } from '../../keyspace/keyEvents.ts';
import { InvalidValue, parseHostname } from './configValues.ts';
import { type Parameter, text, words } from './parameters.ts';

/** Defines a text directive whose value is stored unchanged unless `problemOf` returns an error. */
const checked = (name: string, problemOf: (value: Bytes) => string | null): Parameter => ({
  ...text(name),
  rule: (value) => {
    const problem = problemOf(value);
    return problem === null ? value : new InvalidValue(problem);
  },
});

export const NODE_NAME: Parameter = checked('cluster-announce-human-nodename', (value) =>
  /[!#$%&()*+;<>?@[\]^{|}~]/.test(value) ? 'Announced human node name contained invalid character' : null,
);

const ADDRESSES: Readonly<Record<4 | 6, RegExp>> = {
  4: /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/,
  6: /^[\da-f]*:[\da-f]*:[\d.:a-f]*$/i,
};

export const clientAddress = (family: 4 | 6): Parameter =>
  checked(`cluster-announce-client-ipv${family}`, (value) =>
    value === '' || ADDRESSES[family].test(value) ? null : `Invalid IPv${family} address`,
  );

export const ANNOUNCED_IP: Parameter = {
  ...text('cluster-announce-ip'),
  rule: (value) => (ADDRESSES[6].test(value) ? value : parseHostname(value)),
};

export const powerOfTwo = (parameter: Parameter): Parameter => ({
  ...parameter,
  rule: (value) =>
    (Number(value) & (Number(value) - 1)) === 0 ? value : new InvalidValue(`${parameter.name} must be a power of two`),
});

const STATISTICS: readonly string[] = ['cpu', 'net', 'mem'];
const STATISTICS_WORDS: readonly string[] = ['no', 'yes', ...STATISTICS];

export const SLOT_STATS: Parameter = {
  ...words('cluster-slot-stats-enabled', 'no'),
  rule: (value) => {
    const given = lower(value).split(' ');
    if (!given.every((word) => STATISTICS_WORDS.includes(word)))
      return new InvalidValue(`argument(s) must be one of the following: ${STATISTICS_WORDS.join(', ')}`);
    const chosen = STATISTICS.filter((word) => given.includes(word) || given.includes('yes'));
    return bytes(chosen.length === STATISTICS.length ? 'yes' : chosen.join(' ') || 'no');
  },
};

/**
 * Defines `notify-keyspace-events` for a version. The event classes in `further` are accepted but never published.
 * `lacking` is a class of Redis 7.0 that the version rejects.
 */
export const eventClasses = (further: string, lacking?: string): Parameter => ({
  ...text('notify-keyspace-events'),
  rule: (value) => {
    const known = readEventClasses(bytes([...value].filter((letter) => !further.includes(letter)).join('')));
    return known === null || (lacking !== undefined && value.includes(lacking))
      ? new InvalidValue(
          `Invalid event class character. Use '${'Ag$lshzxeKEtmdn'.replace(lacking ?? '', '')}${further}'.`,
        )
      : bytes(known + [...further].filter((letter) => value.includes(letter)).join(''));
  },
});
