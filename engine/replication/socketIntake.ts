/**
 * A full synchronisation without the disk: the snapshot is read as it comes (`repl-diskless-load`).
 *
 *     on-empty-db  into our own data set, which is empty; if the connection fails, it is emptied again
 *     flushdb      the same, whatever we have (Redis 8.8); in Valkey 9 `flush-before-load`
 *     swapdb       into a second data set, which replaces the old one at the end. If the connection fails, the old one stays.
 *                  The old one is served meanwhile if its replication ID is the primary's, since it is then an earlier state of
 *                  the same data (`async_loading`); else requests are refused, as during any loading
 *
 * Invariant: the replication history changes, and this node's replicas are disconnected, only when its data changes.
 * The read blocks the process: clients are served every `loading-process-events-interval-bytes`, and wait while nothing
 * arrives.
 * Source: replication.c of Redis 7.0 (useDisklessLoad, readSyncBulkPayload), rdb.c (rdbReportError), and a
 * redis-server.
 */
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import { RdbEndError, RdbError, RdbHeaderError, logRdbError } from '../persistence/rdbError.ts';
import { SIGNATURE_BYTES } from '../persistence/rdbFormat.ts';
import { type RdbContents, logLoaded } from '../persistence/rdbReader.ts';
import { RdbStreamReader, type StreamSlice } from '../persistence/rdbStreamReader.ts';
import type { BlockingRead, ReplicationServices } from './services.ts';
import { MARK_LENGTH, SnapshotFraming } from './snapshotFraming.ts';
import {
  FLUSHING,
  type IntakeDependencies,
  LOADING,
  type SnapshotIntake,
  exitForDamage,
  refusesFormat,
} from './snapshotIntake.ts';

/** Whether the next snapshot is to be read from the socket. */
export const loadsFromSocket = ({ settings, keyspace }: ReplicationServices): boolean => {
  const mode = settings.text('repl-diskless-load');
  return mode === 'swapdb' || mode.startsWith('flush') || (mode === 'on-empty-db' && keyspace.size === 0);
};

export class SocketIntake implements SnapshotIntake {
  hasAll = false;
  private readonly deps: IntakeDependencies;
  private readonly framing: SnapshotFraming;
  private readonly swaps: boolean;
  private readonly target: Keyspace;
  private readonly reader: RdbStreamReader;
  private isLoading = false;
  private contents: RdbContents | null = null;
  /** The bytes after the snapshot, and the position where the snapshot ends. */
  private rest: Bytes = EMPTY;
  private end = -1;
  /** The blocking read in progress, or null before and after the snapshot. */
  private reading: BlockingRead | null = null;
  /** Whether the next slice is already scheduled, so that it needs no new data to start. */
  private isBusy = false;
  /** The snapshot position at which loading next yields to serve other clients. */
  private servesAt: number;

  constructor(deps: IntakeDependencies) {
    const { keyspace, settings } = deps.services;
    this.deps = deps;
    this.swaps = settings.text('repl-diskless-load') === 'swapdb';
    this.target = this.swaps ? keyspace.emptyTwin() : keyspace;
    this.reader = new RdbStreamReader(this.target, {
      version: settings.version,
      skipExpiredBeforeMs: null,
      checksum: settings.flag('rdbchecksum'),
    });
    this.servesAt = this.interval();
    this.framing = new SnapshotFraming((part) => this.reader.append(part));
  }

  get ballastBytes(): number {
    return this.swaps ? this.target.ballastBytes : 0;
  }

  receive(chunk: Bytes): void {
    assert(!this.hasAll, 'a connection must be paused once its whole snapshot has arrived');
    const result = this.framing.receive(chunk);
    if (result.state === 'broken') {
      this.fail(result.reason);
      return;
    }
    if (!this.isLoading && this.framing.announced !== null) {
      const { signature } = this.framing;
      const isKnown = signature.length === SIGNATURE_BYTES || result.state === 'done';
      if (!isKnown && this.deps.services.settings.version.behaviour.checksFormatFirst) return;
      if (refusesFormat(this.deps, signature)) return;
      this.begin(this.framing.announced);
    }
    if (result.state === 'done') {
      this.hasAll = true;
      this.rest = result.rest;
      this.end = this.reader.size - result.excess;
      this.deps.connection.pause();
    }
    this.reading?.resetTimeout();
    if (!this.isBusy) this.slice();
  }

  abandon(): void {
    const { services } = this.deps;
    this.endReading();
    if (!this.isLoading) return;
    this.isLoading = false;
    services.abortLoading();
    if (this.swaps) services.host.log('notice', 'MASTER <-> REPLICA sync: Discarding temporary DB in background');
    else services.keyspace.flush(-1, services.settings.flag('replica-lazy-flush'));
  }

  private begin(announced: string): void {
    const { services, owner, id } = this.deps;
    const { host, history, keyspace, settings } = services;
    this.isLoading = true;
    host.log('notice', `MASTER <-> REPLICA sync: ${announced} to parser`);
    services.stopSaving('the socket');
    if (!this.swaps) {
      owner.discardHistory();
      host.log('notice', FLUSHING);
      const hadData = keyspace.size > 0;
      keyspace.flush(-1, settings.flag('replica-lazy-flush'));
      if (hadData) owner.emptied();
    }
    host.log('notice', LOADING);
    const isAsync = this.swaps && history.id === id && settings.version.behaviour.servesWhileSwapping;
    if (isAsync) mark(host, 'servedWhileSwapping');
    services.startLoading(isAsync);
    this.reading = services.blockOn(this.deps.connection, () => this.fail('Connection timed out'));
  }

  private endReading(): void {
    this.reading?.end();
    this.reading = null;
    this.isBusy = false;
  }

  private interval(): number {
    const bytes = this.deps.services.settings.number('loading-process-events-interval-bytes');
    return bytes === 0 ? Infinity : bytes;
  }

  /** Parses one slice of the snapshot data that has arrived. */
  private slice(): void {
    const { services, connection } = this.deps;
    const { ballastBytes } = this.target;
    let slice: StreamSlice;
    try {
      slice =
        this.contents === null
          ? this.reader.slice(this.hasAll, this.servesAt)
          : { state: 'done', keys: 0, contents: this.contents };
    } catch (failure) {
      if (!(failure instanceof RdbError)) throw failure;
      logRdbError(services.host, failure);
      // A truncated snapshot means a failed connection. Neither that nor an unsupported format counts as corruption.
      if (failure instanceof RdbEndError || failure instanceof RdbHeaderError) this.fail(failure.message);
      else this.stopForDamage(failure.message);
      return;
    }
    services.host.cost('keyLoaded', slice.keys);
    this.reading?.resetTimeout();
    if (slice.state === 'done') this.contents = slice.contents;
    const waitMs = services.host.ballast?.begin('parse', this.target.ballastBytes - ballastBytes) ?? 0;
    if (slice.state === 'more' || waitMs > 0) {
      connection.pause();
      this.scheduleNextSlice(waitMs);
      return;
    }
    if (this.hasAll) this.finish();
    else if (this.contents !== null && this.reader.size - this.contents.end >= MARK_LENGTH && this.framing.isMarked) {
      this.fail('Replication stream EOF marker is broken');
    } else connection.resume();
  }

  /** Schedules the next slice. `waitMs` is the remaining simulated time of the previous slice. */
  private scheduleNextSlice(waitMs: number): void {
    const read = (): void => {
      this.isBusy = false;
      this.slice();
    };
    this.isBusy = true;
    if (this.reader.position < this.servesAt && waitMs === 0) this.reading?.continueNextTurn(read);
    else {
      this.deps.owner.progress();
      while (this.servesAt <= this.reader.position) this.servesAt += this.interval();
      this.reading?.serveOthers(read, waitMs);
    }
  }

  private finish(): void {
    const { services, owner, connection } = this.deps;
    const { host, keyspace } = services;
    const { contents } = this;
    assert(contents !== null, 'a snapshot that has arrived must be read to its end, or have failed');
    if (contents.end !== this.end) {
      this.fail('Replication stream EOF marker is broken');
      return;
    }
    logLoaded(host, contents);
    if (this.swaps) {
      owner.discardHistory();
      host.log('notice', 'MASTER <-> REPLICA sync: Swapping active DB with loaded DB');
      keyspace.takeOver(this.target);
      host.log('notice', 'MASTER <-> REPLICA sync: Discarding old DB in background');
    }
    const problem = keyspace.libraries.replaceAll(contents.libraries);
    if (problem !== null) host.log('warning', `Failed loading functions: ${problem}`);
    this.isLoading = false;
    this.hasAll = false;
    this.endReading();
    services.finishLoading(contents, () => {
      connection.resume();
      owner.loaded(contents.auxiliary, this.rest);
    });
  }

  private fail(reason: string): void {
    const { host } = this.deps.services;
    if (this.isLoading) mark(host, 'disklessLoadFailed');
    host.log(
      'warning',
      this.isLoading ? `Failed trying to load the MASTER synchronization DB from socket: ${reason}` : reason,
    );
    this.hasAll = false;
    this.deps.owner.failed(reason);
  }

  /** Stops receiving and exits the process, because the snapshot is corrupt. */
  private stopForDamage(reason: string): void {
    this.hasAll = true;
    this.deps.connection.pause();
    exitForDamage(this.deps.services, reason);
  }
}
