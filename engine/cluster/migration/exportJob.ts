/**
 * The source of an atomic slot migration. It serves the slots until the target claims them on the cluster bus.
 *
 *   state                       next state after
 *   connecting                  the connection is open
 *   reading-auth-response       +OK (only with `masterauth`)
 *   reading-establish-response  +OK
 *   waiting-to-snapshot         no child process is running
 *   snapshotting                all keys are sent; writes to the slots follow them from here on
 *   replicating                 REQUEST-PAUSE
 *   waiting-to-pause            few enough writes are left to send: all writes are paused, and PAUSED is sent
 *   failover-paused             REQUEST-FAILOVER: FAILOVER-GRANTED is sent
 *   failover-granted            the target's claim arrives: success
 *
 * Invariant: the handover is granted only while writes have been paused since PAUSED. If the claim does not arrive
 * before the pause times out, writes resume, and are lost if it arrives later.
 * Source: cluster_migrateslots.c of Valkey 9, for behaviour.
 */
import type { Transitions } from '../../core/transitions.ts';
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import { NO_EXPIRY } from '../../keyspace/entry.ts';
import { dumpPayload } from '../../persistence/dumpCommands.ts';
import { ErrorReply, type Reply } from '../../protocol/reply.ts';
import { authCommands } from '../../replication/handshake.ts';
import { addressFor } from '../../replication/primaryConnection.ts';
import type { ClusterNode } from '../clusterNode.ts';
import { type SlotRange, keySlot, slotsIn } from '../slots.ts';
import { ExportLink, type LinkEvent } from './exportLink.ts';
import { type FinalState, Job, type JobDependencies, SILENCE_MESSAGE, UNEXPECTED_MESSAGE, syncSlots } from './job.ts';

type ExportState =
  | 'connecting'
  | 'reading-auth-response'
  | 'reading-establish-response'
  | 'waiting-to-snapshot'
  | 'snapshotting'
  | 'replicating'
  | 'waiting-to-pause'
  | 'failover-paused'
  | 'failover-granted';

const NEXT: Transitions<ExportState> = {
  connecting: ['reading-auth-response', 'reading-establish-response'],
  'reading-auth-response': ['reading-establish-response'],
  'reading-establish-response': ['waiting-to-snapshot'],
  'waiting-to-snapshot': ['snapshotting'],
  snapshotting: ['replicating', 'waiting-to-pause'],
  replicating: ['waiting-to-pause'],
  'waiting-to-pause': ['waiting-to-pause', 'failover-paused'],
  'failover-paused': ['failover-granted'],
  'failover-granted': [],
};

const STREAMING: readonly string[] = ['snapshotting', 'replicating', 'waiting-to-pause'];
/**
 * The write pause for a slot handover, as a multiple of `cluster-manual-failover-timeout`. The pause also lasts at
 * least `CLAIM_MS` after FAILOVER-GRANTED is sent.
 */
const PAUSE_FACTOR = 2;
const CLAIM_MS = 2000;
const LOST_MESSAGE =
  'Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on the target node for more information.';

export class ExportJob extends Job<ExportState> {
  protected readonly next: Transitions<ExportState> = NEXT;
  readonly operation = 'EXPORT';
  /** When this job's write pause times out, or null if the job has not paused writes. */
  pauseEndMs: number | null = null;
  private readonly link: ExportLink;
  private steps = 0;

  constructor(deps: JobDependencies, ranges: readonly SlotRange[], target: ClusterNode) {
    const { cluster } = deps;
    super(deps, cluster.randomName(), ranges, { source: cluster.myself.name, target: target.name }, 'connecting');
    const { host, settings } = cluster.services;
    this.link = new ExportLink(host, addressFor(settings, { host: target.ip, port: target.port }));
  }

  /** Whether the target took ownership of the slots while writes were still paused here, so that it missed no write. */
  get isHandedOver(): boolean {
    return this.state === 'failover-granted' && this.isPaused && this.owner?.name === this.ends?.target;
  }

  /** Forwards a write from the replication stream to the target, if the slot of its keys is being migrated. */
  feed(argv: readonly Bytes[], keys: readonly Bytes[]): void {
    if (!STREAMING.includes(this.state) || !this.has(keySlot(keys[0] as Bytes))) return;
    const id = this.nextCommandId();
    this.link.send(argv);
    this.deps.services.noteKeys(
      'sent',
      keys,
      keys.map(() => id),
    );
  }

  step(): void {
    const { owner } = this;
    if (owner?.name === this.ends?.target) return this.finish('success');
    if (owner?.isMyself !== true) return this.fail('Slots are no longer owned by myself');
    for (const event of this.link.events.splice(0)) if (!this.isFinished) this.handle(event);
    if (this.isFinished) return;
    if (this.state === 'failover-granted') {
      if (!this.isPaused)
        this.fail('Unpaused before migration completed (migration may have succeeded with lost writes)');
    } else if (this.state === 'failover-paused' && !this.isPaused) this.fail('Timed out before streaming completed');
    else if (this.isSilentSince(this.ackReceivedSeconds)) this.fail(SILENCE_MESSAGE);
    else if (this.link.waiting.stream > this.deps.services.bufferBytesMax()) this.fail(LOST_MESSAGE);
    else this.proceed();
  }

  fail(message: string): void {
    this.message = message;
    this.finish('failed');
  }

  finish(state: FinalState): void {
    this.pauseEndMs = null;
    this.link.close();
    this.transitionTo(state);
  }

  protected override waitingBytes(): number {
    return this.link.waiting.stream;
  }

  /** Changes the state, and emits an instrumentation event so that plan steps can wait for that state. */
  protected override transitionTo(state: ExportState | FinalState): void {
    super.transitionTo(state);
    const { myself, services } = this.deps.cluster;
    services.host.note({
      kind: 'step',
      task: 'moveSlots',
      step: state,
      number: ++this.steps,
      slot: this.ranges[0]?.[0] ?? null,
      node: bytes(`${myself.ip}:${myself.port}`),
    });
  }

  private get isPaused(): boolean {
    return this.pauseEndMs !== null && this.deps.cluster.nowMs <= this.pauseEndMs;
  }

  private proceed(): void {
    const { link } = this;
    const { cluster, services, prevented } = this.deps;
    const { settings } = cluster.services;
    if (this.state === 'waiting-to-snapshot' && !services.hasChild()) this.sendSnapshot();
    if (this.state === 'snapshotting' && link.waiting.snapshot === 0) this.transitionTo('replicating');
    if (this.state === 'waiting-to-pause' && !prevented.pause) {
      const bytesMax = settings.number('slot-migration-max-failover-repl-bytes');
      if (bytesMax < 0 || link.waiting.stream <= bytesMax) {
        this.pauseEndMs = cluster.nowMs + PAUSE_FACTOR * settings.number('cluster-manual-failover-timeout');
        link.send(syncSlots('PAUSED'));
        this.transitionTo('failover-paused');
      }
    }
    const isEstablished = this.state !== 'connecting' && !this.state.startsWith('reading');
    if (isEstablished && this.takeAckDue()) link.send(syncSlots('ACK'));
  }

  private handle(event: LinkEvent): void {
    if (event.kind === 'reply') this.received(event.reply);
    else if (event.kind === 'refused') this.fail(`Unable to connect to target node: ${event.reason}`);
    else if (event.kind === 'opened') {
      const [auth] = authCommands(this.deps.cluster.services.settings);
      this.link.send(auth?.argv ?? this.establishCommand());
      this.transitionTo(auth === undefined ? 'reading-establish-response' : 'reading-auth-response');
      // After FAILOVER-GRANTED the target may own the slots, so keep writes paused even if the connection closes.
    } else if (this.state !== 'failover-granted') this.fail(LOST_MESSAGE);
  }

  private received(reply: Reply): void {
    if (this.state === 'reading-auth-response') {
      if (reply instanceof ErrorReply) return this.fail(`Failed to AUTH to target node: -${reply.text}`);
      this.link.send(this.establishCommand());
      return this.transitionTo('reading-establish-response');
    }
    if (this.state === 'reading-establish-response') {
      if (reply instanceof ErrorReply)
        return this.fail(`Received error during handshake to target: -${reply.text}\r\n`);
      this.link.send(syncSlots('ACK'));
      return this.transitionTo('waiting-to-snapshot');
    }
    const word = Array.isArray(reply) ? (reply as readonly Reply[])[2] : EMPTY;
    if (word === 'ACK') this.ackReceivedSeconds = this.seconds;
    else if (word === 'REQUEST-PAUSE' && STREAMING.includes(this.state)) this.transitionTo('waiting-to-pause');
    else if (word === 'REQUEST-FAILOVER' && this.state === 'failover-paused') this.grant();
    else this.fail(UNEXPECTED_MESSAGE);
  }

  private grant(): void {
    if (!this.isPaused) return this.fail('Unpaused before failover completed');
    this.pauseEndMs = Math.max(this.pauseEndMs ?? 0, this.deps.cluster.nowMs + CLAIM_MS);
    this.link.send(syncSlots('FAILOVER-GRANTED'));
    this.transitionTo('failover-granted');
  }

  /** Sends all keys of the slots. Valkey forks here; encoding the keys immediately yields the same data. */
  private sendSnapshot(): void {
    const { services } = this.deps;
    const { keyspace } = services;
    const keys = slotsIn(this.ranges).flatMap((slot) => keyspace.slotKeys.keys(slot, Infinity));
    for (const key of keys) {
      const entry = keyspace.database(0).peek(key);
      if (entry === undefined) continue;
      const expiry = String(entry.expireAtMs === NO_EXPIRY ? 0 : entry.expireAtMs);
      const argv = ['RESTORE', key, expiry, dumpPayload(entry.value, keyspace), 'REPLACE', 'ABSTTL'];
      this.link.send(argv as Bytes[], 'snapshot');
    }
    this.link.send(syncSlots('SNAPSHOT-EOF'), 'snapshot');
    services.noteKeys(
      'sent',
      keys,
      keys.map(() => this.nextCommandId()),
    );
    this.transitionTo('snapshotting');
  }
}
