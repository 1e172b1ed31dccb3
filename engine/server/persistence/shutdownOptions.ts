/** The options of a shutdown, as SHUTDOWN and `shutdown-on-sigterm` give them. */

export interface ShutdownOptions {
  /** Whether to save a snapshot, or null to save only if there are save points. */
  readonly save: boolean | null;
  /** Whether to exit without waiting for replicas (NOW). */
  readonly isNow: boolean;
  /** Whether to exit even if saving fails (FORCE). */
  readonly isForced: boolean;
  /** Whether a cluster primary with slots refuses to exit unless forced (SAFE). */
  readonly isSafe: boolean;
  /** Whether a cluster primary asks a replica to take over (FAILOVER). */
  readonly failsOver: boolean;
}

/** Parses the arguments of SHUTDOWN or `shutdown-on-sigterm`, which must be in lower case. */
export const shutdownOptions = (words: readonly string[]): ShutdownOptions => ({
  save: words.includes('save') ? true : words.includes('nosave') ? false : null,
  isNow: words.includes('now'),
  isForced: words.includes('force'),
  isSafe: words.includes('safe'),
  failsOver: words.includes('failover'),
});
