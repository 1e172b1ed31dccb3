/** Decodes a data node's log into events. */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { EventPeer, RoleChange } from '../../../world/events/domainEvent.ts';
import type { Aliases } from './aliases.ts';
import type { Entry } from '../read/logCollector.ts';
import { type LoadedData, type LogHappening, UNSERVED } from './logEvent.ts';
import {
  DEMOTION_MESSAGES,
  ELECTION_MESSAGES,
  type LoggedNode,
  ROLE_CHANGE_MESSAGES,
  START_MESSAGES,
} from './loggedNodes.ts';
import { isNonSentinelClient, senderOf } from './sentinelEvent.ts';

/** The maximum time between the log lines of one role change. */
const CHANGE_MS = MS_PER_SECOND;
/** The maximum time from a primary being marked FAIL until its replica schedules an election. */
const REACTION_MS = 300;
/** The maximum time from a primary being marked FAIL until its replica requests votes. */
const ELECTION_DELAY_MS = 5 * MS_PER_SECOND;
const LOOKAHEAD = 12;
const WARNINGS: readonly string[] = ['warning', 'saveError'];
const SYNC_MESSAGES: readonly string[] = ['resumeAsked', 'syncAsked', 'fullSync', 'channelSync', 'resumed'];
const NOTHING: LoadedData = { source: 'nothing', keys: null, ageSeconds: null };

export class DataNodeLog {
  /** Whether the node is currently a primary, or null until a log line shows its role. */
  isPrimary: boolean | null = null;
  private readonly node: LoggedNode;
  private readonly aliases: Aliases;
  /** The address of the primary that the node replicates from, or ''. */
  private address = '';
  /** The node's former primary, if a sentinel has repointed the node and it has not synced since. */
  private movedFrom = '';
  private isStarting = false;
  private isStopping = false;
  private readonly isInCluster: boolean;
  /** Whether the node started with an existing cluster configuration, as far as its log shows. */
  private isMember: boolean;
  private isManual = false;
  /** Whether the node has requested a partial resync and has no reply yet. */
  private isResuming = false;
  /** The time at which the node's role or primary last changed. `nowMs` is the time of the current line. */
  private changedMs = -Infinity;
  private nowMs = 0;
  /** The IDs of cluster nodes that this node sees as failed and not yet replaced, each with the time of the failure. */
  private readonly failed: Map<string, number> = new Map();
  /** The cluster ID of the node's primary, used if the log does not show the primary's address. */
  private primaryId = '';
  /**
   * The node's last vote in a cluster election. `failed` holds the ID of the only node that was marked FAIL at the time
   * of the vote, and the time of that mark.
   */
  private vote: { readonly candidate: string; readonly ms: number; readonly failed: [string, number] } | null = null;
  private loaded: LoadedData = { ...NOTHING, source: 'unknown' };
  /** The replica that last asked for a sync. */
  private syncRequester = '';
  /** The replicas that have begun a dual-channel sync, and have not yet asked for its stream. */
  private readonly offered: Set<string> = new Set();
  private replicationPosition: { readonly replicationId: string; readonly offset: number } = {
    replicationId: '',
    offset: 0,
  };

  constructor(node: LoggedNode, aliases: Aliases) {
    this.node = node;
    this.aliases = aliases;
    this.isInCluster = node.entries.some(({ name }) => name === 'clusterId' || name === 'clusterState');
    this.isMember = this.isInCluster;
  }

  /** The primary that this node's events concern: the node itself, or the primary that it replicates from. */
  get subject(): string {
    return this.isPrimary === true ? this.node.name : this.aliases.name(this.address || this.primaryId);
  }

  /**
   * Whether the node is starting up at log entry `index`. A primary loads snapshots only at start-up, so a primary that
   * logs an error in loading a snapshot must be starting.
   */
  isStartingAt(index: number): boolean {
    const { name, role } = this.node.entries[index] as Entry;
    return (
      this.isStarting || (name === 'syncFailed' && (role === 'M' || this.findAhead(index, ['fatal']) !== undefined))
    );
  }

  /**
   * Updates the role from a line's role letter (M or S), unless a role change is about to be logged. Call this before
   * `decode`.
   */
  follow(index: number): readonly LogHappening[] {
    const { role, ms } = this.node.entries[index] as Entry;
    this.nowMs = ms;
    // While a replica is being repointed, it briefly has no primary and logs with the role letter M.
    const isBetween = this.node.entries
      .slice(Math.max(0, index - 1), index + 1)
      .some((entry) => entry.name === 'linkLost' && ms - entry.ms < CHANGE_MS);
    // A replica logs its promotion with the role letter S. So an S just before a promotion does mean replica, even if
    // no demotion was logged.
    const changes = role === 'S' ? DEMOTION_MESSAGES : ROLE_CHANGE_MESSAGES;
    const isTold =
      this.isStarting ||
      isBetween ||
      (role === 'S' && this.isPrimary === true && ms - this.changedMs <= CHANGE_MS) ||
      this.findAhead(index, [...START_MESSAGES, ...changes]) !== undefined;
    const { isPrimary: wasPrimary } = this;
    if ((role === 'M' || role === 'S') && !isTold) this.isPrimary = role === 'M';
    return wasPrimary === null || wasPrimary === this.isPrimary ? [] : [{ kind: 'roleDiffers' }];
  }

  decode(index: number): readonly LogHappening[] {
    const entry = this.node.entries[index] as Entry;
    return (
      this.decodeProcess(entry, index) ??
      this.decodeRoleChange(entry, index) ??
      this.decodeReplica(entry, index) ??
      this.decodePrimary(entry, index) ??
      this.decodeCluster(entry, index) ?? [{ kind: WARNINGS.includes(entry.name) ? 'warning' : 'alive' }]
    );
  }

  private peer(address: string): EventPeer {
    return { other: this.aliases.name(address), address };
  }

  /** Returns the first entry from `index` onwards that has one of `names` and is logged within `spanMs`. */
  private findAhead(index: number, names: readonly string[], spanMs: number = CHANGE_MS): Entry | undefined {
    const { entries } = this.node;
    const ms = entries[index]?.ms ?? 0;
    return entries
      .slice(index, index + LOOKAHEAD)
      .find((entry) => entry.ms - ms <= spanMs && names.includes(entry.name));
  }

  private decodeProcess(
    { name, groups: [first = '', second = ''], role }: Entry,
    index: number,
  ): readonly LogHappening[] | null {
    if (name === 'clusterId') this.isMember = first.startsWith('Node');
    if (START_MESSAGES.includes(name)) {
      // Start-up logs several lines, so report only the first. A repeated `starting` line is a new attempt.
      if (this.isStarting && name !== 'starting') return null;
      [this.isStarting, this.isStopping, this.loaded, this.address] = [true, false, NOTHING, ''];
      return [{ kind: 'starting' }];
    }
    switch (name) {
      case 'loaded':
        this.loaded = first === 'disk' ? { ...this.loaded, source: 'snapshot' } : { ...NOTHING, source: 'aof' };
        return [{ kind: 'dataLoaded', forMs: Number(second) * MS_PER_SECOND }];
      case 'loading': {
        // If no later line reports that loading finished, report the load here. Do so only at start-up, because a
        // replica also loads a snapshot in a full sync.
        this.isStarting ||= first === '';
        const next = this.findAhead(index + 1, ['loading', 'loaded', 'starting'], Infinity);
        return this.isStarting && (next?.name ?? 'starting') === 'starting' ? [{ kind: 'dataLoaded', forMs: 0 }] : null;
      }
      case 'keysLoaded':
        this.loaded = { ...this.loaded, keys: Number(first) };
        return null;
      case 'snapshotAge':
        this.loaded = { ...this.loaded, ageSeconds: Number(first) };
        return null;
      case 'ready':
        return this.isStarting || index < LOOKAHEAD ? [this.started(role, index)] : null;
      case 'signalled':
      case 'shutdownRequested':
        if (this.isStopping) return null;
        this.isStopping = true;
        return [{ kind: 'stopping', text: first }];
      case 'shutdownFailed':
        // A failed shutdown is logged in two lines, so skip the second.
        if (this.node.entries[index - 1]?.name === name) return null;
        this.isStopping = false;
        return [{ kind: 'shutdownFailed' }];
      case 'finalFsync':
        return [{ kind: 'syncedAtExit' }];
      case 'aofTruncated':
        return [{ kind: 'truncated' }];
      case 'replicasInSync':
        return first === second ? [{ kind: 'allInSync' }] : null;
      case 'lagging':
        return [{ kind: 'lagging', ...this.peer(first), bytes: Number(second) }];
      case 'exiting':
        return [{ kind: 'ended', end: { kind: 'exit' } }];
      case 'crashed':
      case 'fatal':
        return [{ kind: 'crashed', reason: first.replace(/\.$/, '') }];
      case 'aofTailRefused':
        return [{ kind: 'crashed', reason: (this.node.entries[index] as Entry).message.split('.')[0] ?? '' }];
      case 'saveFailed':
      case 'aofFailed':
        return [{ kind: 'MISCONF', text: first }];
      case 'saveSucceeded':
        return [{ kind: this.node.entries[index - 1]?.name === 'finalSave' ? 'savedAtExit' : 'writable' }];
      case 'aofRecovered':
        return [{ kind: 'writable' }];
      case 'slowFsync':
        return [{ kind: 'slowDisk' }];
      case 'slowScript':
        return [{ kind: 'slowScript', forMs: Number(first) }];
      default:
        return null;
    }
  }

  private started(role: string, index: number): LogHappening {
    // A cluster's replica starts as a primary, and reads its role a moment later.
    const next = this.isMember
      ? this.findAhead(index, ['connecting', 'following', 'reconfigured'], 2 * CHANGE_MS)
      : undefined;
    const isReplica = role === '' ? this.findAhead(index, ['connecting']) !== undefined : role === 'S';
    this.isStarting = false;
    const { loaded } = this;
    const change = this.changed(
      'started',
      !isReplica && next?.name !== 'connecting' && this.address === '',
      this.address,
    );
    return { ...change, isEmpty: loaded.source === 'nothing' || loaded.keys === 0, loaded, subject: this.node.name };
  }

  private changed(change: RoleChange['change'], isPrimary: boolean, address: string): RoleChange {
    const [wasPrimary, former] = [this.isPrimary, this.address || null];
    [this.isPrimary, this.changedMs] = [isPrimary, this.nowMs];
    [this.address, this.primaryId] = [address, ''];
    const primary = address === '' ? null : this.aliases.name(address);
    return { kind: 'role', change, isPrimary, wasPrimary, primary, address: address || null, former, isEmpty: false };
  }

  private isLoading(index: number): boolean {
    return (
      this.findAhead(index, ['ready', 'starting', 'connecting'])?.name === 'ready' ||
      (this.isStarting && this.findAhead(index, ['following']) === undefined)
    );
  }

  /** Identifies the sender of the command that a log line quotes: a named sentinel, an unknown sentinel or a client. */
  private orderedBy(entry: Entry | undefined): { readonly by?: string } {
    const client = entry?.groups[1] ?? '';
    const sender = senderOf(client);
    if (sender !== '') return { by: this.aliases.owner(sender) ?? 'sentinel' };
    if (entry?.groups[0] === 'failover' || !client.includes(' multi=')) return {};
    return { by: isNonSentinelClient(client) ? 'client' : 'sentinel' };
  }

  private decodeRoleChange(
    { name, groups: [first = '', second = ''], ms, role }: Entry,
    index: number,
  ): readonly LogHappening[] | null {
    // A replica that loads its snapshot at start-up logs the same message as a primary that is demoted.
    if (!ROLE_CHANGE_MESSAGES.includes(name) || (name === 'demoting' && this.isLoading(index))) return null;
    this.isStarting = false;
    const { subject } = this;
    if (DEMOTION_MESSAGES.includes(name)) {
      const address =
        this.findAhead(index, ['connecting', 'following'])?.groups[0] ?? (name === 'reconfigured' ? first : '');
      const by = name === 'reconfigured' ? { by: 'cluster' } : this.orderedBy(this.findAhead(index, ['following']));
      const wasPrimary =
        this.isPrimary ??
        ((role === 'M' && name === 'reconfigured') || this.findAhead(index, ['demoting']) !== undefined);
      const isUnordered = this.findAhead(index, ['following', 'reconfigured']) === undefined;
      if (wasPrimary)
        return [{ ...this.changed('demoted', false, address), ...by, isUnordered, subject: this.node.name }];
      const isNew =
        name !== 'demoting' && (address !== this.address || (name === 'following' && ms - this.changedMs > CHANGE_MS));
      return isNew ? [{ ...this.changed('unchanged', false, address), ...by }] : null;
    }
    const branched: readonly LogHappening[] =
      name === 'branched' ? [{ kind: 'branched', replicationId: first, offset: Number(second) }] : [];
    const isElected = ELECTION_MESSAGES.includes(name);
    // Without an election, a cluster replica becomes a primary only by leaving the cluster, which is not a promotion.
    if (this.isPrimary === true || (this.isInCluster && !isElected)) return branched;
    const by = isElected ? { by: 'cluster' } : this.orderedBy(this.findAhead(index, ['promoted']));
    const requested: readonly LogHappening[] =
      name === 'takeover' ? [{ kind: 'requested', text: 'CLUSTER FAILOVER TAKEOVER' }] : [];
    this.isManual = false;
    return [...requested, ...branched, { ...this.changed('promoted', true, ''), ...by, subject }];
  }

  private decodeReplica(
    { name, groups: [first = '', second = ''], message }: Entry,
    index: number,
  ): readonly LogHappening[] | null {
    const history = { replicationId: first, offset: Number(second) };
    const last = this.node.entries
      .slice(Math.max(0, index - LOOKAHEAD), index)
      .findLast((entry) => entry.name !== 'routine');
    const refusal = this.isResuming ? [{ kind: 'resumeRefused' } as const] : [];
    if (SYNC_MESSAGES.includes(name)) this.isResuming = name === 'resumeAsked';
    if (name === 'resumed' || name === 'fullSync') this.movedFrom = '';
    switch (name) {
      case 'connecting': {
        const order = this.findAhead(index, ['following']);
        const isNew =
          (this.address !== '' || (this.isPrimary !== true && order?.groups[0] === first)) &&
          first !== this.address &&
          !this.isStarting;
        const by = this.orderedBy(order);
        if (isNew) this.movedFrom = (by.by ?? 'client') === 'client' ? '' : this.address;
        const change = isNew ? [{ ...this.changed('unchanged', false, first), ...by }] : [];
        this.address = first;
        return [...change, { kind: 'connecting', subject: this.aliases.name(first) }];
      }
      case 'connectFailed':
        return [{ kind: 'connectFailed', text: first }];
      case 'connectTimedOut':
        return [{ kind: 'connectFailed', text: 'timeout' }];
      case 'rejected':
      case 'syncFailed':
        if (first.includes('RDB format') && this.isStartingAt(index)) return [{ kind: 'crashed', reason: first }];
        return [{ kind: 'syncFailed', text: first, ...(last?.name === 'receiving' && { transfer: last }) }];
      case 'historyChanged':
        // The new primary continues the old primary's replication history under a new ID, which indicates a promotion.
        return this.movedFrom === '' || this.aliases.owner(this.address)
          ? null
          : [{ kind: 'promotionSeen', ...this.peer(this.address), subject: this.aliases.name(this.movedFrom) }];
      case 'resumeAsked':
        this.replicationPosition = history;
        return [{ kind: 'resumeAsked', ...history }];
      case 'fullSync':
        [this.replicationPosition, this.loaded] = [history, { ...NOTHING, source: 'snapshot' }];
        return [...refusal, { kind: 'syncBegan' }, { kind: 'historyGiven', ...history }];
      case 'channelSync':
        this.loaded = { ...NOTHING, source: 'snapshot' };
        return [...refusal, { kind: 'syncBegan' }];
      case 'channelJoined':
        this.replicationPosition = { ...history, offset: history.offset - 1 };
        return [{ kind: 'historyGiven', ...this.replicationPosition }];
      case 'flushing':
        return [{ kind: 'discarded', isEarly: false }];
      case 'fullSyncDone':
        return [{ kind: 'synced', isFull: true, ...this.replicationPosition, loaded: this.loaded }];
      case 'resumed':
        // A dual-channel sync ends by resuming the stream.
        if (this.node.entries[index + 1]?.name === 'channelStreamed') return [];
        return [{ kind: 'synced', isFull: false, ...this.replicationPosition }];
      case 'linkTimedOut':
        return [{ kind: 'linkLost', text: 'timeout' }];
      case 'linkLost': {
        // A replica drops the link itself after a timeout, and when its role changes.
        const before = this.node.entries[index - 1]?.name ?? '';
        const isOwn =
          ['linkTimedOut', ...ROLE_CHANGE_MESSAGES].includes(before) ||
          this.findAhead(index, ROLE_CHANGE_MESSAGES, 50) !== undefined;
        return isOwn ? null : [{ kind: 'linkLost', text: message }];
      }
      default:
        return null;
    }
  }

  private decodePrimary({ name, groups: [first = ''], message }: Entry, index: number): readonly LogHappening[] | null {
    switch (name) {
      case 'replicaAsks':
        this.syncRequester = first;
        return null;
      case 'resumeRefused': {
        const [, asked, known] = /second ID was (\d+), but I can reply up to (\d+)/.exec(first) ?? [];
        const bytes = Number(asked) - Number(known);
        return [
          { ...this.peer(this.syncRequester), ...(bytes > 0 ? { kind: 'ahead', bytes } : { kind: 'otherHistory' }) },
        ];
      }
      case 'snapshotStarted':
        return [{ kind: name }];
      case 'channelOffered':
        this.offered.add(first);
        return null;
      case 'replicaLost':
      case 'replicaTimedOut':
      case 'replicaOnline':
      case 'resumeAccepted':
      case 'backlogLacking':
        // In a dual-channel sync, a partial resync is a step of the full sync.
        if (this.offered.delete(first) && name === 'resumeAccepted') return [];
        return [{ kind: name, ...this.peer(first || this.syncRequester) }];
      case 'overflowed': {
        // Only the next line names the replica. The limit is not logged.
        const replica =
          this.findAhead(index, ['replicaLost'])?.groups[0] ||
          this.syncRequester ||
          (/ addr=(\S+):/.exec(message)?.[1] ?? '');
        return [{ kind: 'overflowed', ...this.peer(replica), bytes: Number(first), limitBytes: 0 }];
      }
      case 'handoverRequested':
        return [{ kind: 'requested', text: 'FAILOVER' }];
      default:
        return null;
    }
  }

  /**
   * Infers that the candidate this node voted for was promoted, if `hasWon` is true. Callers set it if the cluster came
   * up right after the vote, or if the failed node returned without slots.
   */
  private inferPromotion(hasWon: boolean): readonly LogHappening[] {
    const { vote } = this;
    if (!hasWon || vote === null || !this.failed.delete(vote.failed[0])) return [];
    this.vote = null;
    return [{ kind: 'promotionSeen', ...this.peer(vote.candidate), subject: this.aliases.name(vote.failed[0]) }];
  }

  private decodeCluster(
    { name, groups: [first = '', second = ''], ms }: Entry,
    index: number,
  ): readonly LogHappening[] | null {
    const about = (id: string): EventPeer & { readonly subject: string } => ({
      ...this.peer(id),
      subject: this.aliases.name(id),
    });
    const [failed] = this.failed;
    switch (name) {
      case 'failed':
        this.failed.set(first, ms);
        return [{ kind: 'failed', ...about(first) }];
      case 'toldFailed':
        this.failed.set(second, ms);
        return [{ kind: 'toldFailed', ...about(second), by: this.aliases.name(first) }];
      case 'failCleared': {
        const [isPrimary, { vote }] = [second.includes('nobody is serving'), this];
        const isReplaced = !isPrimary && vote?.failed[0] === first && vote.ms - vote.failed[1] < ELECTION_DELAY_MS;
        const promotion = this.inferPromotion(isReplaced && !this.aliases.owner(vote.candidate));
        this.failed.delete(first);
        return [...promotion, { kind: 'cleared', ...about(first), isPrimary, text: second }];
      }
      case 'clusterState':
        return first === 'ok'
          ? [...this.inferPromotion(ms - (this.vote?.ms ?? 0) <= CHANGE_MS), { kind: 'clusterUp', address: '' }]
          : [
              {
                kind: 'clusterDown',
                address: '',
                text: this.node.entries[index + 1]?.name === 'slotUnserved' ? UNSERVED : '',
              },
            ];
      case 'manualAccepted':
        this.isManual = true;
        return [{ kind: 'requested', text: first === 'Forced' ? 'CLUSTER FAILOVER FORCE' : 'CLUSTER FAILOVER' }];
      case 'manualPaused':
        // Report the manual failover here if the log begins after the line with its request.
        if (this.isManual) return null;
        this.isManual = true;
        return [{ kind: 'requested', text: 'CLUSTER FAILOVER' }];
      case 'manualRequested':
        return [
          { kind: 'requested', text: 'CLUSTER FAILOVER', receiver: this.aliases.name(first), subject: this.node.name },
        ];
      case 'handoverAborted':
      case 'manualTimedOut':
        this.isManual = false;
        return [{ kind: 'timedOut', ...this.peer(this.address) }];
      case 'electionDelayed': {
        // A replica schedules an election as soon as its primary fails, so the node that just failed is its primary.
        const [only, other] = [...this.failed].filter(([, sinceMs]) => ms - sinceMs < REACTION_MS);
        if (only !== undefined && other === undefined && !this.isManual) this.primaryId = only[0];
        return null;
      }
      case 'electionStarted':
        return [{ kind: 'candidate', ...this.peer(this.address), epoch: Number(first), isManual: this.isManual }];
      case 'voteGranted':
        this.vote = failed === undefined || this.failed.size > 1 ? null : { candidate: first, ms, failed };
        return [{ kind: 'voted', epoch: Number(second), voter: this.node.name, candidate: this.aliases.name(first) }];
      case 'voteDenied':
        return [{ kind: 'voteDenied', ...this.peer(first), reason: second }];
      case 'cannotFailOver':
        return [first.startsWith('Disconnected from') ? { kind: 'tooOld' } : { kind: 'cannotFailOver', text: first }];
      case 'votesCounted':
        return [{ kind: 'votesCounted', needed: Number(first), votes: Number(second) }];
      case 'shardFailover':
        return [{ kind: 'promotionSeen', ...this.peer(second), subject: this.aliases.name(first) }];
      default:
        return null;
    }
  }
}
