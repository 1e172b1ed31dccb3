/** The flags of `check` that describe the user's DNS. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Dns } from '../../../sim/model/topology/dns.ts';
import { parseDuration } from '../../../sim/base/text/parseDuration.ts';

export interface DnsFlags {
  readonly slowDns?: string;
  readonly dnsTtl?: string;
}

const SECONDS_MAX = 600;

/** Parses a duration such as `3s` or `500ms` into milliseconds. Throws a `ConfigError` that names `flag`. */
export const parseDnsTime = (text: string, flag: string): number => {
  const ms = Math.round(parseDuration(text) ?? Infinity);
  if (ms <= SECONDS_MAX * MS_PER_SECOND) return ms;
  throw new ConfigError(
    said`${flag}: expected a duration from 0s to ${SECONDS_MAX}s, such as 3s or 500ms, got '${text}'`,
  );
};

/** Converts `--dns-ttl` and `--slow-dns` to DNS settings. Throws `ConfigError`. */
export const dnsOf = ({ slowDns, dnsTtl }: DnsFlags): Dns => ({
  ...(dnsTtl === undefined ? {} : { ttlMs: parseDnsTime(dnsTtl, '--dns-ttl') }),
  ...(slowDns === undefined ? {} : { unknownNameMs: parseDnsTime(slowDns, '--slow-dns') }),
});

/** Formats the DNS flags as arguments for a replay command. */
export const dnsArguments = ({ slowDns, dnsTtl }: DnsFlags): readonly string[] => [
  ...(slowDns === undefined ? [] : [`--slow-dns ${slowDns}`]),
  ...(dnsTtl === undefined ? [] : [`--dns-ttl ${dnsTtl}`]),
];
