/** How commands and other parts read the configuration. Names are Redis's newer ones (`replica-…`). */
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

/** The port for our replicas and for sentinels. */
export const replicationPort = (settings: Settings): number => {
  const secure = settings.flag('tls-replication') ? settings.number('tls-port') : 0;
  return secure === 0 ? settings.number('port') : secure;
};
