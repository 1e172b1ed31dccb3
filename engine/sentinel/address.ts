/**
 * The address of an instance: the name that was configured, the IP address that it resolved to, the port. If names are
 * not resolved, both are the same IP address. Source: sentinelAddr in sentinel.c of Redis 7.0.
 */
import { type Bytes, lower } from '../core/bytes.ts';

export interface InstanceAddress {
  readonly hostname: Bytes;
  /** The resolved IP address. Empty until the name has been resolved. */
  readonly ip: Bytes;
  readonly port: number;
}

export const sameAddress = (left: InstanceAddress, right: InstanceAddress): boolean =>
  left.port === right.port && (left.ip === right.ip || lower(left.hostname) === lower(right.hostname));
