/**
 * Tracks a real server's replication ID and offset, and which earlier ID each new one continues. The ID and offset are
 * read from the server's memory, and the reason for each new ID from its log.
 *
 * A server without a backlog does not advance its offset. Each write then adds 1 to the reported offset, so that it has
 * a distinct position, as with the built-in engine.
 */
import { type Bytes, EMPTY, type HistoryReason, type Host, type Role, replOffset } from '../../../../engine/index.ts';
import { NO_ID } from '../../../../engine/replication/history.ts';
import type { Position } from '../kernel/kernelObserver.ts';

export interface ReplicationPosition {
  readonly id: Bytes;
  readonly offset: number;
}

/** An advance of the replication stream by `bytes`, ending at this position. */
interface StreamAdvance extends ReplicationPosition {
  readonly bytes: number;
}

const STEPS_KEPT = 4096;
/** The length of `REPLCONF GETACK *`, which follows the writes in the stream if a client has sent WAIT. */
const GETACK_BYTES = 37;

/**
 * Returns the two possible numbers of write bytes in an increase of the replication offset: the whole increase, or the
 * increase without a trailing `REPLCONF GETACK`.
 */
export const writeBytesOf = ({ bytes }: StreamAdvance): readonly number[] => [bytes, bytes - GETACK_BYTES];

/**
 * Returns the replication ID and offset partway through the offset increase `step`: after `bytes` of its `total` bytes
 * of writes.
 */
export const positionWithin = (step: StreamAdvance, bytes: number, total: number): ReplicationPosition => ({
  id: step.id,
  offset: bytes === total ? step.offset : step.offset - step.bytes + bytes,
});

/** A zero digest, because the data of a real server cannot be hashed. */
const NO_DIGEST = { digestLo: 0, digestHi: 0 } as const;

export class History {
  /** The last reported replication position, or null until the server has loaded its data. */
  place: ReplicationPosition | null = null;
  role: Role = 'primary';
  private readonly host: Host;
  private position: Position | null = null;
  private hasBacklog = false;
  private uncounted = 0;
  private readonly steps: StreamAdvance[] = [];

  constructor(host: Host) {
    this.host = host;
  }

  moved(position: Position): void {
    this.position = position;
    if (position.id === this.place?.id) this.advance();
  }

  /** Returns and clears the recent advances of the replication stream. */
  takeSteps(): StreamAdvance[] {
    return this.steps.splice(0);
  }

  /**
   * Records executed writes, given their lengths in bytes, and returns the replication position of each. If the offset
   * grew by exactly their total length, each gets its own offset. Otherwise all get the latest offset.
   */
  wroteAll(lengths: readonly number[]): readonly (ReplicationPosition | null)[] {
    const places = lengths.map(() => this.wrote());
    const step = this.steps.at(-1);
    const total = lengths.reduce((sum, length) => sum + length, 0);
    if (!this.hasBacklog || step === undefined || step.offset !== this.place?.offset) return places;
    if (!writeBytesOf(step).includes(total)) return places;
    let bytes = 0;
    return lengths.map((length) => positionWithin(step, (bytes += length), total));
  }

  /** Records that the server has executed a write, and returns the write's replication position. */
  wrote(): ReplicationPosition | null {
    if (this.hasBacklog || this.place?.id !== this.position?.id) return this.place;
    this.uncounted++;
    this.advance();
    return this.place;
  }

  /** Starts the history at server start-up. `loaded` is the position of the data loaded from disk, if any. */
  started(loaded: ReplicationPosition | null): void {
    this.hasBacklog = this.position?.hasFormerId === true;
    this.begin(loaded === null ? 'start' : 'load', loaded);
  }

  changed(reason: Exclude<HistoryReason, 'start' | 'load'>): void {
    if (this.place === null) return;
    if (reason !== 'promotion') this.hasBacklog = reason !== 'backlogExpired';
    this.begin(reason, reason === 'emptied' || reason === 'full-sync' ? null : this.place);
  }

  /** If the replication ID changed without a log line, records the new ID as continuing the same data. */
  settle(): void {
    const { place, position } = this;
    if (place !== null && place.id !== NO_ID && place.id !== position?.id) this.begin('newBacklog', place);
  }

  private advance(): void {
    const { place, position, role } = this;
    const offset = replOffset((position?.offset ?? 0) + this.uncounted);
    if (place === null || offset <= place.offset) return;
    this.place = { id: place.id, offset };
    if (this.steps.push({ id: place.id, offset, bytes: offset - place.offset }) > 2 * STEPS_KEPT)
      this.steps.splice(0, STEPS_KEPT);
    this.host.note({ kind: 'stream', id: place.id, offset, chunk: EMPTY, role, digestLo: 0, digestHi: 0 });
  }

  private begin(reason: HistoryReason, parent: ReplicationPosition | null): void {
    const { id, offset } = reason === 'emptied' || this.position === null ? { id: NO_ID, offset: 0 } : this.position;
    this.place = { id, offset };
    this.uncounted = 0;
    this.host.note({
      kind: 'history',
      reason,
      id,
      offset: replOffset(offset),
      parent: parent?.id ?? null,
      parentOffset: replOffset(parent?.offset ?? 0),
      ...NO_DIGEST,
      because: [],
    });
  }
}
