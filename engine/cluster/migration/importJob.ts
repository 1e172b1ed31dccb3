/**
 * The target of an atomic slot migration. It executes and replicates what the source sends, and hides those keys until
 * it takes the slots. Its replicas track the import, so that they hide the keys too and delete them if promoted.
 *
 *   state                 next state after
 *   waiting-for-ack       ACK
 *   receiving-snapshot    SNAPSHOT-EOF: REQUEST-PAUSE is sent
 *   waiting-for-paused    PAUSED: REQUEST-FAILOVER is sent
 *   failover-requested    FAILOVER-GRANTED
 *   failover-granted      the slots are taken with a new epoch, without waiting for replicas: success
 *   cleaning-up           the keys are deleted: failed
 *   occurring-on-primary  the primary's FINISH, or a promotion
 *
 * Source: cluster_migrateslots.c of Valkey 9, for behaviour.
 */
import type { Transitions } from '../../core/transitions.ts';
import { type Bytes, bytes } from '../../core/bytes.ts';
import type { Client } from '../../commands/client.ts';
import { encodeCommand } from '../../protocol/encode.ts';
import { ErrorReply, NO_REPLY, type Reply } from '../../protocol/reply.ts';
import { broadcastPong } from '../messenger.ts';
import { bumpEpoch } from '../slotConfiguration.ts';
import { type SlotRange, slotsIn } from '../slots.ts';
import { type FinalState, Job, type JobDependencies, SILENCE_MESSAGE, UNEXPECTED_MESSAGE, syncSlots } from './job.ts';

type ImportState =
  | 'waiting-for-ack'
  | 'receiving-snapshot'
  | 'waiting-for-paused'
  | 'failover-requested'
  | 'failover-granted'
  | 'cleaning-up'
  | 'occurring-on-primary';

/** The states that an active import enters after a failure or a demotion. */
const INTERRUPTED_STATES = ['cleaning-up', 'occurring-on-primary'] as const;

const NEXT: Transitions<ImportState> = {
  'waiting-for-ack': ['receiving-snapshot', ...INTERRUPTED_STATES],
  'receiving-snapshot': ['waiting-for-paused', ...INTERRUPTED_STATES],
  'waiting-for-paused': ['failover-requested', ...INTERRUPTED_STATES],
  'failover-requested': ['failover-granted', ...INTERRUPTED_STATES],
  'failover-granted': INTERRUPTED_STATES,
  'cleaning-up': ['occurring-on-primary'],
  'occurring-on-primary': ['cleaning-up'],
};

/** For each message from the source: the state that expects it, the next state, and the reply. */
const TRANSITIONS: ReadonlyMap<string, readonly [ImportState, ImportState, string?]> = new Map([
  ['snapshot-eof', ['receiving-snapshot', 'waiting-for-paused', 'REQUEST-PAUSE']],
  ['paused', ['waiting-for-paused', 'failover-requested', 'REQUEST-FAILOVER']],
  ['failover-granted', ['failover-requested', 'failover-granted']],
]);

export class ImportJob extends Job<ImportState> {
  protected readonly next: Transitions<ImportState> = NEXT;
  readonly operation = 'IMPORT';
  /** The connection from the source node. Null if the import has ended, or runs on this node's primary. */
  client: Client | null;
  private wasOnReplica = false;
  private announcedSnapshots: number;

  /** Creates a slot import. `source` is null if the import was read from the replication stream or the AOF. */
  constructor(
    deps: JobDependencies,
    name: Bytes,
    ranges: readonly SlotRange[],
    source: { readonly name: Bytes; readonly client: Client } | null,
  ) {
    const ends = source === null ? null : { source: source.name, target: deps.cluster.myself.name };
    super(deps, name, ranges, ends, source === null ? 'occurring-on-primary' : 'waiting-for-ack');
    this.announcedSnapshots = deps.services.snapshotsBegun();
    this.client = source?.client ?? null;
    if (this.client !== null) this.client.imported = (argv, reply) => this.executed(argv, reply);
  }

  /** Handles a control message from the source. `word` is its name in lower case. */
  received(word: string): void {
    if (word === 'ack') {
      this.ackReceivedSeconds = this.seconds;
      if (this.state === 'waiting-for-ack') this.transitionTo('receiving-snapshot');
      return;
    }
    const [expected, next, answer] = TRANSITIONS.get(word) ?? [];
    if (next === undefined || this.state !== expected) return this.fail(UNEXPECTED_MESSAGE);
    if (answer !== undefined) this.send(answer);
    this.transitionTo(next);
  }

  step(): void {
    if (!this.deps.cluster.myself.isPrimary) return this.track();
    if (this.state === 'occurring-on-primary')
      this.fail(this.wasOnReplica ? 'A failover occurred during slot import' : 'Process restarted');
    else if (this.client !== null) this.proceed(this.client);
    if (this.state === 'cleaning-up') this.cleanUp();
  }

  fail(message: string): void {
    const { myself, services } = this.deps.cluster;
    if (this.state === 'cleaning-up') return;
    if (!myself.isPrimary || services.isLoading()) return this.finish('failed', message);
    this.message = message;
    this.disconnect();
    this.transitionTo('cleaning-up');
  }

  finish(state: FinalState, message: string): void {
    this.message = message;
    this.disconnect();
    this.transitionTo(state);
  }

  /**
   * Marks the import as running on this replica's primary. The imported keys stay, even after a demotion, because
   * deleting them is up to the primary.
   */
  private track(): void {
    this.wasOnReplica = true;
    if (this.state === 'occurring-on-primary') return;
    this.disconnect();
    this.ends = null;
    this.transitionTo('occurring-on-primary');
  }

  private proceed(client: Client): void {
    const { services, prevented } = this.deps;
    const { owner } = this;
    if (owner?.isMyself === true) this.fail('Slots were unexpectedly assigned to myself during import');
    else if (owner?.name !== this.ends?.source) this.fail('Slots are no longer owned by source node');
    else if (this.state === 'failover-granted' && !prevented.failover) this.takeSlots();
    else if (client.closed)
      this.fail('Connection lost to source. Check CLUSTER GETSLOTMIGRATIONS on the source node for more information.');
    else if (this.isSilentSince(Math.floor(client.lastInteractionMs / 1000))) this.fail(SILENCE_MESSAGE);
    else if (this.state !== 'waiting-for-ack' && this.takeAckDue()) this.send('ACK');
    // Unlike Valkey's, our snapshots omit running imports, so replicate ESTABLISH again after each snapshot starts.
    if (this.client === null || this.announcedSnapshots === services.snapshotsBegun()) return;
    this.announcedSnapshots = services.snapshotsBegun();
    services.propagate(this.establishCommand());
  }

  private executed(argv: readonly Bytes[], reply: Reply): void {
    const { services } = this.deps;
    if (reply instanceof ErrorReply) {
      this.deps.cluster.services.host.log('warning', `A command of slot import ${this.name} failed: ${reply.text}`);
      return this.fail(
        reply.code === 'OOM'
          ? 'Ran out of memory (OOM) during slot import'
          : 'Failed to process command during slot migration. Check logs for more information',
      );
    }
    const keys = reply === NO_REPLY ? [] : services.writtenKeys(argv);
    if (keys.length === 0) return;
    const id = this.nextCommandId();
    services.noteKeys(
      'imported',
      keys,
      keys.map(() => id),
    );
  }

  private takeSlots(): void {
    const { cluster } = this.deps;
    bumpEpoch(cluster);
    for (const range of this.ranges) {
      cluster.commandedSlots.add(...range);
      cluster.setOwner(...range, cluster.myself);
      cluster.unclaimed.delete(...range);
    }
    cluster.saveDurably();
    cluster.mustUpdate = true;
    broadcastPong(cluster, 'all');
    this.finishWithReplicas('success');
  }

  private cleanUp(): void {
    const { cluster, services } = this.deps;
    const { keyspace } = services;
    const keys = slotsIn(this.ranges)
      .filter((slot) => cluster.owners.at(slot) !== cluster.myself)
      .flatMap((slot) => keyspace.slotKeys.keys(slot, Infinity));
    for (const key of keys) {
      keyspace.database(0).remove(key, true);
      services.propagate([bytes('UNLINK'), key]);
    }
    services.noteKeys('discarded', keys, []);
    this.finishWithReplicas('failed');
  }

  private finishWithReplicas(state: 'success' | 'failed'): void {
    const { message } = this;
    this.finish(state, message);
    const details = message === '' ? [] : ['MESSAGE', message];
    this.deps.services.propagate(syncSlots('FINISH', 'STATE', state, 'NAME', this.name, ...details));
  }

  private send(word: string): void {
    this.client?.push(encodeCommand(syncSlots(word)));
  }

  private disconnect(): void {
    if (this.client !== null) this.deps.services.drop(this.client, 'its slot import has ended');
    this.client = null;
  }
}
