/**
 * Derives a real cluster node's instrumentation events. Slots and epochs come from `nodes.conf`, failover decisions
 * from the node's log, and votes from its cluster bus connections.
 */
import { mark } from '../../../../engine/core/marks.ts';
import {
  type Bytes,
  CLUSTER_BY_HAND,
  type ClusterNote,
  EMPTY,
  type Host,
  SLOTS,
  bytes,
} from '../../../../engine/index.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import type { ConnectionObserver } from '../kernel/kernelObserver.ts';
import type { LogMessageHandlers } from '../../../../sim/world/events/logMessages.ts';

/**
 * The layout of a cluster bus message header: its signature, field offsets and size, and the message type of a vote.
 */
const BUS = { signature: 'RCmb', length: 4, type: 12, epoch: 20, sender: 40, size: 80, vote: 6 } as const;
const SETS_SLOTS = /^(?:addslots|delslots|setslot|flushslots|reset|forget)/i;
/**
 * Matches the line that Valkey logs when it deletes the keys of a slot that it does not own. It does so when it starts
 * as a primary or is promoted.
 */
const DROPS_SLOT = /^I (?:have keys for|am importing keys from .* to) slot (\d+), .*Deleting keys in the slot/;

interface Member {
  readonly id: Bytes;
  /** The node's endpoint, as `address:port`. */
  readonly place: Bytes;
  readonly isSelf: boolean;
  readonly primary: Bytes;
  readonly epoch: number;
  /** The node's slot ranges, as written in `nodes.conf`. */
  readonly ranges: readonly string[];
}

const membersIn = (text: string): readonly Member[] =>
  text.split('\n').flatMap((line) => {
    const [id = '', address = '', flags = '', primary = '', , , epoch, , ...ranges] = line.split(' ');
    const member = {
      id: bytes(id),
      place: bytes(address.split('@')[0] ?? ''),
      isSelf: flags.includes('myself'),
      primary: bytes(primary),
      epoch: Number(epoch),
      ranges: ranges.filter((range) => /^\d/.test(range)),
    };
    return id.length === 40 ? [member] : [];
  });

export class ClusterNode {
  readonly rules: LogMessageHandlers;
  importing: readonly number[] = [];
  migrating: readonly number[] = [];
  private readonly host: Host;
  private readonly directory: SimDirectory;
  private readonly path: Bytes;
  private members: readonly Member[] = [];
  private owners: readonly (Bytes | null)[] = new Array<null>(SLOTS).fill(null);
  private readonly assigned: Set<number> = new Set();
  /**
   * The slot owners that Valkey has logged for CLUSTER SETSLOT but not yet saved. Valkey replicates that command, and
   * may write `nodes.conf` only later.
   */
  private readonly pendingOwners: Map<number, string> = new Map();
  /** The members' slot ranges as one string, to detect when `owners` needs updating. */
  private layout = '';
  private readonly dropped: number[] = [];
  private epochs = '';
  private ownEpoch = 0;
  private currentEpoch = 0;
  private readonly onClaimed: (slots: ReadonlySet<number>) => void;
  private isChanged = false;
  private isCommanded = false;
  private isManual = false;
  private election: { readonly epoch: number; readonly primary: Bytes; readonly voters: Set<string> } | null = null;

  /** `onClaimed` is called with the slots that this node loses to another node while it remains a primary. */
  constructor(host: Host, directory: SimDirectory, path: Bytes, onClaimed: (slots: ReadonlySet<number>) => void) {
    this.host = host;
    this.directory = directory;
    this.path = path;
    this.onClaimed = onClaimed;
    this.rules = {
      failed: (node) => this.note('fail', node),
      toldFailed: (_, node) => this.note('told', node),
      failCleared: (node) => this.note('recovered', node),
      clusterState: (state) => this.note(state === 'ok' ? 'ok' : 'down', this.self?.id ?? ''),
      manualAccepted: () => (this.isManual = true),
      slotAssigned: (slot, owner) => this.pendingOwners.set(Number(slot), owner),
      manualTimedOut: () => (this.isManual = false),
      electionStarted: (epoch) => this.startElection(Number(epoch)),
      voteGranted: (node, epoch) => this.voted(bytes(node), Number(epoch)),
      electionWon: () => this.won(false),
      takeover: () => this.won(true),
      voteDenied: (node, reason) => this.denied(node, reason),
      cannotFailOver: (reason) => reason.startsWith('Disconnected from') && mark(host, 'clusterDataTooOld'),
    };
  }

  private get self(): Member | undefined {
    return this.members.find(({ isSelf }) => isSelf);
  }

  /**
   * Reports the slots whose keys the node deletes, according to a log line. The report needs a replication offset, so
   * it waits until the node has loaded its data (`isLoaded`).
   */
  logged(message: string, isLoaded: boolean): void {
    const slot = DROPS_SLOT.exec(message)?.[1];
    if (slot !== undefined) this.dropped.push(Number(slot));
    if (isLoaded && this.dropped.length > 0) this.onClaimed(new Set(this.dropped.splice(0)));
  }

  /** Returns an observer that counts the failover votes on a connection, if it carries cluster bus messages. */
  busObserver(): ConnectionObserver {
    let begun = '';
    const read = (chunk: Bytes): void => {
      for (begun += chunk; begun.length >= BUS.type;) {
        const header = Buffer.from(begun.slice(0, BUS.size), 'latin1');
        const length = begun.startsWith(BUS.signature)
          ? Math.max(BUS.type, header.readUInt32BE(BUS.length))
          : begun.length;
        if (begun.length < length) return;
        if (begun.startsWith(BUS.signature)) this.countVote(header.subarray(0, length));
        begun = begun.slice(length);
      }
    };
    return { read, wrote: () => undefined };
  }

  commanded([, subcommand, slot, how]: readonly Bytes[]): void {
    // After SETSLOT NODE, report the slot even if its owner is unchanged.
    if (/^setslot node$/i.test(`${subcommand} ${how}`)) this.assigned.add(Number(slot));
    this.isCommanded ||= SETS_SLOTS.test(subcommand ?? '');
  }

  changed(path: Bytes): void {
    this.isChanged ||= path === this.path;
  }

  /**
   * Called when the server is about to wait for events. Rereads `nodes.conf` if it has changed. The server saves the
   * file before it waits, so the file is complete.
   */
  idle(): void {
    if (this.isChanged) this.read();
    this.isCommanded = false;
    this.assigned.clear();
  }

  read(): void {
    const { host, pendingOwners } = this;
    const text = this.directory.find(this.path)?.content.read() ?? '';
    this.isChanged = false;
    // Reuse the known ID strings, because comparing slot owners is fast if equal IDs are the same string object.
    const known = new Map(this.members.map(({ id }) => [id, id]));
    this.members = membersIn(text).map((member) => ({ ...member, id: known.get(member.id) ?? member.id }));
    this.importing = [...text.matchAll(/\[(\d+)-<-/g)].map(([, slot]) => Number(slot));
    this.migrating = [...text.matchAll(/\[(\d+)->-/g)].map(([, slot]) => Number(slot));
    const { self } = this;
    if (self === undefined) return;
    const current = Number(/^vars currentEpoch (\d+)/m.exec(text)?.[1] ?? 0);
    this.currentEpoch = current;
    // For a replica, `nodes.conf` shows its primary's config epoch rather than its own.
    const isPrimary = self.primary === '-';
    if (isPrimary) this.ownEpoch = self.epoch;
    const epochs = `${self.id} ${current} ${this.ownEpoch}`;
    if (epochs !== this.epochs) host.note({ kind: 'epoch', name: self.id, current, config: this.ownEpoch });
    this.epochs = epochs;
    const layout = this.members.flatMap(({ id, ranges }) => (ranges.length === 0 ? [] : `${id} ${ranges.join()}`));
    if (layout.sort().join() !== this.layout || this.assigned.size > 0) this.readOwners(self, isPrimary);
    this.layout = layout.join();
    for (const [slot, owner] of pendingOwners) if (this.owners[slot] === owner) pendingOwners.delete(slot);
  }

  private readOwners(self: Member, isPrimary: boolean): void {
    const { host, isCommanded, pendingOwners, assigned, owners: before } = this;
    const owners = new Array<Bytes | null>(SLOTS).fill(null);
    this.owners = owners;
    const noteSlots = (
      slots: readonly number[],
      owner: Bytes | null,
      configEpoch: number,
      byCommand: boolean = isCommanded,
    ): void => {
      if (slots.length > 0) host.note({ kind: 'slots', slots, owner, configEpoch, byCommand, because: [] });
    };
    for (const { id, ranges, epoch } of this.members) {
      const [seen, commanded]: [number[], number[]] = [[], []];
      for (const range of ranges) {
        const [from = 0, to = from] = range.split('-').map(Number);
        owners.fill(id, from, to + 1);
        for (let slot = from; slot <= to; slot++)
          if (before[slot] !== id || (assigned.size > 0 && assigned.has(slot)))
            (pendingOwners.size > 0 && pendingOwners.get(slot) === id ? commanded : seen).push(slot);
      }
      noteSlots(seen, id, epoch);
      noteSlots(commanded, id, epoch, true);
    }
    const [freed, lost]: [number[], number[]] = [[], []];
    for (let slot = 0; slot < SLOTS; slot++) {
      if (before[slot] === owners[slot]) continue;
      if (owners[slot] === null) freed.push(slot);
      else if (before[slot] === self.id) lost.push(slot);
    }
    noteSlots(freed, null, 0);
    const claimed = isPrimary && !isCommanded ? lost.filter((slot) => !pendingOwners.has(slot)) : [];
    if (claimed.length > 0) this.onClaimed(new Set(claimed));
  }

  private note(event: ClusterNote['event'], node: string, detail: string = '', epoch: number = 0): void {
    this.host.note({ kind: 'cluster', event, node: bytes(node), detail, epoch, because: [] });
  }

  private startElection(epoch: number): void {
    const primary = this.self?.primary ?? EMPTY;
    this.election = { epoch, primary, voters: new Set() };
    this.note('election', primary, this.isManual ? CLUSTER_BY_HAND : '', epoch);
  }

  private countVote(message: Buffer): void {
    const { election } = this;
    const isVote = message.length >= BUS.size && message.readUInt16BE(BUS.type) === BUS.vote;
    if (!isVote || election === null) return;
    const [voter, epoch] = [message.toString('latin1', BUS.sender, BUS.size), message.readUInt32BE(BUS.epoch)];
    if (epoch < election.epoch || election.voters.has(voter)) return;
    election.voters.add(voter);
    this.host.voteCounted?.(bytes(voter), epoch);
  }

  private voted(candidate: Bytes, epoch: number): void {
    const name = this.members.find(({ id }) => id === candidate)?.primary ?? EMPTY;
    this.host.note({ kind: 'vote', name, epoch, voter: this.self?.id ?? EMPTY, candidate, because: [] });
  }

  private denied(candidate: string, reason: string): void {
    const instance = this.members.find(({ id }) => id === candidate)?.place;
    if (instance !== undefined) this.host.obstacle?.({ kind: 'voteDenied', instance, reason });
  }

  private won(isForced: boolean): void {
    const { self, election } = this;
    const known = this.members.filter(({ ranges }) => ranges.length > 0).length;
    this.isManual = false;
    if (self === undefined) return;
    this.host.note({
      kind: 'leader',
      name: self.primary,
      epoch: isForced ? this.currentEpoch + 1 : (election?.epoch ?? 0),
      leader: self.id,
      votes: isForced ? 0 : (election?.voters.size ?? 0),
      known,
      quorum: Math.floor(known / 2) + 1,
      isForced,
      because: [],
    });
  }
}
