/**
 * The base class for both ends of an atomic slot migration, with the record that CLUSTER GETSLOTMIGRATIONS shows.
 * Source: cluster_migrateslots.c of Valkey 9, for behaviour; replies of Valkey 9.1.0.
 */
import { type Transitions, assertTransition } from '../../core/transitions.ts';
import { assert } from '../../core/errors.ts';
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import type { MovedNote } from '../../core/notes.ts';
import { MS_PER_SECOND } from '../../core/units.ts';
import type { Client } from '../../commands/client.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { MapReply, type Reply } from '../../protocol/reply.ts';
import type { ClusterNode } from '../clusterNode.ts';
import type { ClusterState } from '../clusterState.ts';
import { type SlotRange, slotsIn } from '../slots.ts';

/** The services that the server provides to slot migrations. */
export interface MigrationServices {
  readonly keyspace: Keyspace;
  /** Returns the keys of a write command, or an empty list for any other command. */
  writtenKeys(argv: readonly Bytes[]): readonly Bytes[];
  /** Calls `listener` with each command that enters the replication stream. Null removes the listener. */
  watchStream(listener: ((argv: readonly Bytes[]) => void) | null): void;
  /** Adds a command to the replication stream and the AOF. */
  propagate(argv: readonly Bytes[]): void;
  /** Pauses writes until `untilMs`. Null ends the pause. */
  pauseWrites(untilMs: number | null): void;
  /** Emits an instrumentation event for the migration stage of these keys, at the current replication offset. */
  noteKeys(stage: MovedNote['stage'], keys: readonly Bytes[], checksums: readonly Bytes[]): void;
  drop(client: Client, reason: string): void;
  /** Returns the hard output buffer limit for replicas, which also applies to migrations. */
  bufferBytesMax(): number;
  hasChild(): boolean;
  /** The number of snapshots that child processes have begun. */
  snapshotsBegun(): number;
}

export interface JobDependencies {
  readonly cluster: ClusterState;
  readonly services: MigrationServices;
  /** The migration steps that DEBUG SLOTMIGRATION has blocked. */
  readonly prevented: { pause: boolean; failover: boolean };
}

/** The node IDs of a migration's source and target. */
export interface MigrationEnds {
  readonly source: Bytes;
  readonly target: Bytes;
}

export type FinalState = 'success' | 'failed' | 'cancelled';

const FINAL_STATES: readonly string[] = ['success', 'failed', 'cancelled'];

export const UNEXPECTED_MESSAGE = 'Unexpected state machine transition';
export const SILENCE_MESSAGE = 'Timed out after too long with no interaction';

/** Builds a CLUSTER SYNCSLOTS message, sent between source and target, or from the target to its replicas. */
export const syncSlots = (...words: readonly (string | number)[]): readonly Bytes[] =>
  ['CLUSTER', 'SYNCSLOTS', ...words].map((word) => bytes(String(word)));

export abstract class Job<State extends string = string> {
  abstract readonly operation: 'IMPORT' | 'EXPORT';
  readonly name: Bytes;
  readonly ranges: readonly SlotRange[];
  state: State | FinalState;
  /** The allowed transitions between non-final states. A final state may follow any of them. */
  protected abstract readonly next: Transitions<State>;
  protected readonly deps: JobDependencies;
  /** The source and target, or null on a node that only tracks its primary's import. */
  protected ends: MigrationEnds | null;
  protected message = '';
  protected ackReceivedSeconds: number;
  private readonly createdSeconds: number;
  private updatedSeconds: number;
  private ackSentSeconds: number;
  private commands = 0;
  private knownOwner: { readonly map: unknown; readonly owner: ClusterNode | null } | null = null;

  constructor(
    deps: JobDependencies,
    name: Bytes,
    ranges: readonly SlotRange[],
    ends: MigrationEnds | null,
    state: State,
  ) {
    this.deps = deps;
    this.name = name;
    this.ranges = ranges;
    this.ends = ends;
    this.state = state;
    this.createdSeconds = this.seconds;
    this.updatedSeconds = this.seconds;
    this.ackReceivedSeconds = this.seconds;
    this.ackSentSeconds = this.seconds;
  }

  /** Advances the job. Called at the end of every event loop turn until the job is finished. */
  abstract step(): void;
  abstract fail(message: string): void;

  get isFinished(): boolean {
    return FINAL_STATES.includes(this.state);
  }

  has(slot: number): boolean {
    return this.ranges.some(([first, last]) => slot >= first && slot <= last);
  }

  describe(): Reply {
    const { ends } = this;
    const fields: Readonly<Record<string, string | number>> = {
      name: this.name,
      operation: this.operation,
      slot_ranges: this.rangesText,
      ...(ends === null ? {} : { target_node: ends.target, source_node: ends.source }),
      create_time: this.createdSeconds,
      last_update_time: this.updatedSeconds,
      last_ack_time: this.ackReceivedSeconds,
      state: this.state,
      message: this.message,
      cow_size: 0,
      remaining_repl_size: this.waitingBytes(),
    };
    return new MapReply(
      Object.entries(fields).map(([name, value]) => [bytes(name), typeof value === 'number' ? value : bytes(value)]),
    );
  }

  /** The bytes of writes that have not been sent to the target yet. */
  protected waitingBytes(): number {
    return 0;
  }

  protected get seconds(): number {
    return Math.floor(this.deps.cluster.nowMs / MS_PER_SECOND);
  }

  /** The node that owns all slots of the job; null if there are several, or none. */
  protected get owner(): ClusterNode | null {
    const { owners, ownedRanges: map } = this.deps.cluster;
    if (this.knownOwner?.map === map) return this.knownOwner.owner;
    const [owner = null, ...others] = new Set(slotsIn(this.ranges).map((slot) => owners.at(slot)));
    this.knownOwner = { map, owner: others.length === 0 ? owner : null };
    return this.knownOwner.owner;
  }

  protected establishCommand(): readonly Bytes[] {
    const source = this.ends?.source ?? EMPTY;
    return syncSlots('ESTABLISH', 'SOURCE', source, 'NAME', this.name, 'SLOTSRANGE', ...this.ranges.flat());
  }

  /**
   * Returns an ID for the next migrated key or write. Source and target generate the same sequence of IDs, so their
   * instrumentation events can be matched.
   */
  protected nextCommandId(): Bytes {
    return bytes(`${this.name}:${++this.commands}`);
  }

  /** Returns true if an ACK is due, which is on the first call in each second. */
  protected takeAckDue(): boolean {
    const { seconds, ackSentSeconds } = this;
    this.ackSentSeconds = seconds;
    return seconds !== ackSentSeconds;
  }

  protected isSilentSince(seconds: number): boolean {
    return this.seconds - seconds > this.deps.cluster.services.settings.number('repl-timeout');
  }

  protected transitionTo(state: State | FinalState): void {
    assert(!this.isFinished, 'a finished migration must not change its state');
    if (!FINAL_STATES.includes(state)) assertTransition(this.next, this.state as State, state as State);
    const { host } = this.deps.cluster.services;
    const job = `{name: ${this.name}, operation: ${this.operation.toLowerCase()}, slots: ${this.rangesText}}`;
    host.log('notice', `Slot migration ${job} state transition: ${this.state} -> ${state}`);
    this.state = state;
    this.updatedSeconds = this.seconds;
    if (!this.isFinished) return;
    host.log(
      state === 'failed' ? 'warning' : 'notice',
      `Slot migration ${job} finished. State: ${state}, Message: ${this.message}`,
    );
  }

  private get rangesText(): string {
    return this.ranges.map((range) => range.join('-')).join(' ');
  }
}
