/**
 * What is wrong with a snapshot, and how a server says it: in Redis's words, since people and programs look for them in
 * its log.
 */
import type { Host } from '../host.ts';

/** The file cannot be loaded. `offset` is where reading stopped. */
export class RdbError extends Error {
  override readonly name: string = 'RdbError';
  readonly offset: number;
  readonly reason: string;
  /** What is logged before it. */
  readonly lead: string | null;
  constructor(reason: string, offset: number, lead: string | null = null) {
    super(`${reason} at offset ${offset}`);
    this.reason = reason;
    this.offset = offset;
    this.lead = lead;
  }
}

/** The data end inside a field. That is no error if the snapshot is still arriving. */
export class RdbEndError extends RdbError {
  constructor(offset: number) {
    super(
      'Unexpected EOF reading RDB file',
      offset,
      'Short read or OOM loading DB. Unrecoverable error, aborting now.',
    );
  }
}

/** It is no snapshot, or one of a later version. */
export class RdbHeaderError extends RdbError {}

/** What a server that loads the snapshot logs. */
export const logDamage = (host: Host, failure: RdbError): void => {
  if (failure.lead !== null) host.log('warning', failure.lead);
  if (!(failure instanceof RdbHeaderError))
    host.log('warning', `Internal error in RDB reading offset ${failure.offset} -> ${failure.reason}`);
};

/** Why a snapshot cannot be loaded, for the last line of the log. */
export const damageReason = (failure: RdbError): string =>
  failure instanceof RdbHeaderError ? 'Invalid argument' : failure.message;
