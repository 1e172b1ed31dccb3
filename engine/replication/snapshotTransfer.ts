/**
 * Writes an arriving snapshot to a temporary file, and replaces the old snapshot by it when it is complete. Source:
 * replication.c of Redis 7.0 (readSyncBulkPayload).
 */
import { type File, type Host, HostFileError } from '../host.ts';
import { type Bytes, bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { type FramingResult, SnapshotFraming } from './snapshotFraming.ts';

export class SnapshotTransfer {
  readonly temporaryPath: Bytes;
  readonly framing: SnapshotFraming;
  private readonly host: Host;
  private readonly file: File;
  private written = 0;
  private isClosed = false;
  private isInPlace = false;

  /** Creates the temporary file. Throws `HostFileError` on a disk error, as does `receive`. */
  constructor(host: Host) {
    this.host = host;
    this.temporaryPath = bytes(`temp-${Math.floor(host.wallMs() / 1000)}.${host.pid}.rdb`);
    this.file = host.files.open(this.temporaryPath, 'create');
    this.framing = new SnapshotFraming((part) => {
      this.file.append(part);
      this.written += part.length;
    });
  }

  /** Takes a chunk. When the result is `done`, the file holds the snapshot and nothing else. */
  receive(chunk: Bytes): FramingResult {
    const result = this.framing.receive(chunk);
    if (result.state === 'done') {
      const size = this.written - result.excess;
      if (result.excess > 0) this.file.truncate(size);
      assert(this.file.size() === size, 'the file must hold the whole snapshot and nothing else');
    }
    return result;
  }

  /** Fsyncs the complete file and renames it to `path`. Returns the error message for the log, or null on success. */
  finish(path: Bytes, syncsDirectory: boolean = true): string | null {
    const { files } = this.host;
    return (
      this.failure('sync the temp DB to disk', () => this.file.syncNow()) ??
      this.failure(`rename the temp DB into ${path}`, () => {
        this.close();
        files.rename(this.temporaryPath, path);
        this.isInPlace = true;
      }) ??
      (syncsDirectory ? this.failure(`sync DB directory ${path}`, () => files.syncDirectory(bytes('.'))) : null)
    );
  }

  private failure(what: string, act: () => void): string | null {
    try {
      act();
      return null;
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      return `Failed trying to ${what} in MASTER <-> REPLICA synchronization: ${failure.message}`;
    }
  }

  /** Removes the temporary file, unless it has been renamed already. Throws nothing. */
  abandon(): void {
    if (this.isInPlace) return;
    this.close();
    try {
      this.host.files.remove(this.temporaryPath);
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      this.host.log('warning', `Cannot remove ${this.temporaryPath}: ${failure.message}`);
    }
  }

  private close(): void {
    if (!this.isClosed) this.file.close();
    this.isClosed = true;
  }
}
