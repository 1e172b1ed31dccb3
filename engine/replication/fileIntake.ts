/**
 * Receives a full sync through a file: the snapshot is written to the RDB file and loaded from there. During the load,
 * requests are refused and the connection is paused. If the disk fails, the attempt ends and the next starts from
 * scratch; if the whole snapshot had arrived, older versions have already flushed their data. If the file is corrupt,
 * the process exits.
 * Source: replication.c of Redis 7.0 (readSyncBulkPayload).
 */
import { ballastBytes } from '../core/ballast.ts';
import { HostFileError, type Timer } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { replOffset } from '../core/units.ts';
import {
  FLUSHING,
  type IntakeDependencies,
  LOADING,
  type SnapshotIntake,
  exitForDamage,
  refusesFormat,
} from './snapshotIntake.ts';
import { SnapshotTransfer } from './snapshotTransfer.ts';
import { removeSyncFile } from './syncFile.ts';

const UNWANTED = 'Removing the RDB file obtained from the master. This replica has persistence disabled';

export class FileIntake implements SnapshotIntake {
  hasAll = false;
  readonly ballastBytes = 0;
  private readonly deps: IntakeDependencies;
  private readonly transfer: SnapshotTransfer;
  private isAnnounced = false;
  /** The timer that resumes the connection once the disk has written the last chunk's simulated data volume. */
  private diskTimer: Timer | null = null;

  /** Opens the temporary snapshot file. Throws `HostFileError` if that fails. */
  constructor(deps: IntakeDependencies) {
    this.deps = deps;
    this.transfer = new SnapshotTransfer(deps.services.host);
  }

  receive(chunk: Bytes): void {
    assert(!this.hasAll, 'a connection must be paused while its snapshot is loaded');
    const {
      owner,
      services: { host },
    } = this.deps;
    const { framing } = this.transfer;
    try {
      const result = this.transfer.receive(chunk);
      if (!this.isAnnounced && framing.announced !== null) {
        this.isAnnounced = true;
        host.log('notice', `MASTER <-> REPLICA sync: ${framing.announced} to disk`);
      }
      if (result.state === 'broken') {
        host.log('warning', result.reason);
        owner.failed(result.reason);
      } else if (result.state === 'done') this.load(result.rest);
      else this.waitForDisk(chunk);
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      host.log(
        'warning',
        'Write error or short write writing to the DB dump file needed for MASTER <-> ' +
          `REPLICA synchronization: ${failure.message}`,
      );
      owner.failed('the snapshot cannot be written');
    }
  }

  abandon(): void {
    assert(!this.hasAll, 'the link must not be cut while a snapshot is loaded');
    this.stopWaiting();
    this.transfer.abandon();
  }

  private waitForDisk(chunk: Bytes): void {
    const {
      connection,
      services: { host },
    } = this.deps;
    const waitMs = host.ballast?.begin('store', ballastBytes(chunk));
    if (waitMs === undefined || waitMs === 0) return;
    this.stopWaiting();
    connection.pause();
    this.diskTimer = host.setTimer(waitMs, () => connection.resume());
  }

  private stopWaiting(): void {
    if (this.diskTimer !== null) this.deps.services.host.clearTimer(this.diskTimer);
  }

  private load(rest: Bytes): void {
    const { services, owner, connection, id, offset } = this.deps;
    const { host, settings } = services;
    const path = settings.text('dbfilename');
    this.stopWaiting();
    services.stopSaving('a file');
    const problem = this.transfer.finish(path, settings.version.behaviour.syncsSnapshotName);
    if (problem !== null) {
      if (!settings.version.behaviour.storesBeforeEmptying) this.flushDespiteFailure();
      host.log('warning', problem);
      owner.failed('the snapshot cannot be kept');
      return;
    }
    host.note({ kind: 'saved', id, offset: replOffset(offset) });
    owner.discardHistory();
    if (refusesFormat(this.deps, this.transfer.framing.signature)) {
      removeSyncFile(services, UNWANTED);
      return;
    }
    this.hasAll = true;
    connection.pause();
    host.log('notice', FLUSHING);
    services.empty(owner.progress, () => this.loadFile(path, rest));
  }

  /** Flushes the data although the snapshot could not be stored, as older versions flush before they find that out. */
  private flushDespiteFailure(): void {
    const {
      services: { host, keyspace, settings },
      owner,
    } = this.deps;
    owner.discardHistory();
    host.log('notice', FLUSHING);
    keyspace.flush(-1, settings.flag('replica-lazy-flush'));
    owner.emptied();
    host.log('notice', LOADING);
  }

  private loadFile(path: Bytes, rest: Bytes): void {
    const { services, owner, connection } = this.deps;
    const { host } = services;
    host.log('notice', LOADING);
    services.load(
      path,
      () => owner.progress(),
      (result) => {
        if (!result.ok && result.isDamaged) {
          exitForDamage(services, result.reason);
          return;
        }
        this.hasAll = false;
        if (result.ok) {
          removeSyncFile(services, UNWANTED);
          connection.resume();
          owner.loaded(result.auxiliary, rest);
          return;
        }
        host.log('warning', `Failed trying to load the MASTER synchronization DB from disk: ${result.reason}`);
        owner.emptied();
        owner.failed('snapshot cannot be loaded');
        removeSyncFile(services, UNWANTED);
      },
    );
  }
}
