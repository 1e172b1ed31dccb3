/** Read access to the server's configuration. Settings use Redis's newer names (`replica-…`). */
import type { Bytes } from '../core/bytes.ts';
import type { Version } from '../versions.ts';

export interface Settings {
  /** The Redis or Valkey version. */
  readonly version: Version;
  /** Returns a numeric setting. Sizes are in bytes, and durations are in the directive's own unit. */
  number(name: string): number;
  flag(name: string): boolean;
  text(name: string): Bytes;
}

/** Returns the port to announce to replication peers and sentinels: the TLS port if replication uses TLS. */
export const replicationPort = (settings: Settings): number => {
  const secure = settings.flag('tls-replication') ? settings.number('tls-port') : 0;
  return secure === 0 ? settings.number('port') : secure;
};
