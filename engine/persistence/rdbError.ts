/**
 * Snapshot loading errors and their log messages. The messages match those of Redis, because operators and tools search
 * logs for them.
 */
import type { Host } from '../host.ts';

/** Thrown if an RDB file cannot be loaded. `offset` is where reading stopped. */
export class RdbError extends Error {
  override readonly name: string = 'RdbError';
  readonly offset: number;
  readonly reason: string;
  /** A line to log before the error itself, if any. */
  readonly lead: string | null;
  constructor(reason: string, offset: number, lead: string | null = null) {
    super(`${reason} at offset ${offset}`);
    this.reason = reason;
    this.offset = offset;
    this.lead = lead;
  }
}

/** Thrown if the data ends inside a field. This is expected while a snapshot is still arriving. */
export class RdbEndError extends RdbError {
  constructor(offset: number) {
    super(
      'Unexpected EOF reading RDB file',
      offset,
      'Short read or OOM loading DB. Unrecoverable error, aborting now.',
    );
  }
}

/** Thrown if the file is not an RDB file, or has an unsupported version. */
export class RdbHeaderError extends RdbError {}

/** Logs a snapshot loading error as Redis does. */
export const logRdbError = (host: Host, failure: RdbError): void => {
  if (failure.lead !== null) host.log('warning', failure.lead);
  if (!(failure instanceof RdbHeaderError))
    host.log('warning', `Internal error in RDB reading offset ${failure.offset} -> ${failure.reason}`);
};

/** Why a snapshot cannot be loaded, for the last line of the log. */
export const rdbErrorReason = (failure: RdbError): string =>
  failure instanceof RdbHeaderError ? 'Invalid argument' : failure.message;
