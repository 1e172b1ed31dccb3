/**
 * Error replies that contain the product name. Probes and clients match their text, so Valkey needs its own wording.
 * Source: the strings of these errors in redis-server 7.0.15 and valkey-server 8.0.1.
 */
import { type ErrorReply, error } from '../../protocol/reply.ts';
import type { Version } from '../../versions.ts';

export interface ProductErrors {
  readonly loading: ErrorReply;
  /** The BUSY errors for a running script and for a running function. */
  readonly busy: Readonly<Record<'script' | 'function', ErrorReply>>;
  readonly notSaved: ErrorReply;
  readonly notSavedForScripts: ErrorReply;
  readonly noScript: ErrorReply;
}

const errorsOf = (name: string, noScript: string): ProductErrors => ({
  loading: error(`LOADING ${name} is loading the dataset in memory`),
  busy: {
    script: error(`BUSY ${name} is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.`),
    function: error(`BUSY ${name} is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE.`),
  },
  notSaved: error(
    `MISCONF ${name} is configured to save RDB snapshots, but it's currently unable to persist to disk. ` +
      'Commands that may modify the data set are disabled, because this instance is configured to report errors during ' +
      `writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the ${name} logs for details ` +
      'about the RDB error.',
  ),
  notSavedForScripts: error(
    `MISCONF ${name} is configured to save RDB snapshots, but it's currently unable to persist to disk. Writable ` +
      "scripts are blocked. Use 'no-writes' flag for read only scripts.",
  ),
  noScript: error(noScript),
});

const ERRORS: Readonly<Record<Version['product'], ProductErrors>> = {
  redis: errorsOf('Redis', 'NOSCRIPT No matching script. Please use EVAL.'),
  valkey: errorsOf('Valkey', 'NOSCRIPT No matching script.'),
};

export const productErrors = ({ product }: Version): ProductErrors => ERRORS[product];
