/** Decodes the domain events of data nodes: role changes, replication and cluster failovers. */
import { type Bytes, CLUSTER_BY_HAND, type ClusterNote, type Note, type Obstacle } from '../../../engine/index.ts';
import type { DomainEventBody, EventPeer, Origin, Refusal, RoleChange } from './domainEvent.ts';

type NoteOf<Kind extends Note['kind']> = Extract<Note, { readonly kind: Kind }>;

/** The minimum interval between reports of an event that can recur on every request or tick. */
export const REPEAT_MS = 1000;

const MARKS: Readonly<Record<string, 'tooOld' | 'ASK' | 'MOVED' | Refusal>> = {
  clusterDataTooOld: 'tooOld',
  clusterAskAnswered: 'ASK',
  clusterMovedAnswered: 'MOVED',
  minReplicasRefused: 'NOREPLICAS',
  misconfRefused: 'MISCONF',
  loadingRefused: 'LOADING',
  readOnlyRefused: 'READONLY',
};

const SHARE = /^(\d+) of (\d+)/;

const NOTHING: readonly DomainEventBody[] = [];

type Overflow = Obstacle & { readonly kind: 'overflowed' };

interface NodeState {
  /** Whether the node has reported a role since it last started. */
  hasRole: boolean;
  /** Whether the node's last known role was primary, even if it is now down. Null before its first start. */
  isPrimary: boolean | null;
  primary: string | null;
  isEmpty: boolean;
  /** Whether the node has discarded its data for a snapshot that it has not loaded yet. */
  hasDiscarded: boolean;
  link: NoteOf<'sync'>['state'];
  readonly repeatedAt: Map<string, number>;
  /** The node's last cluster node ID. `hasId` is whether it has reported one since it last started. */
  id: string | null;
  hasId: boolean;
  /**
   * Set when a replica's output buffer has overflowed, until this node disconnects the replica and so identifies it.
   */
  overflow: Overflow | null;
}

export class DataNodeDecoder {
  private readonly peerAt: (address: Bytes) => EventPeer;
  private readonly nodes: Map<string, NodeState> = new Map();

  constructor(peerAt: (address: Bytes) => EventPeer) {
    this.peerAt = peerAt;
  }

  decode({ node, atMs }: Origin, note: Note): readonly DomainEventBody[] {
    switch (note.kind) {
      case 'role':
        return [this.ofRole(this.stateOf(node), note)];
      case 'history':
        return ofHistory(this.stateOf(node), note);
      case 'sync':
        return [ofLink(this.stateOf(node), note)];
      case 'replica': {
        const state = this.stateOf(node);
        const { overflow } = state;
        if (overflow === null || note.event !== 'dropped') return NOTHING;
        state.overflow = null;
        return [{ ...overflow, ...this.peerAt(note.replica) }];
      }
      case 'epoch': {
        const state = this.stateOf(node);
        const isNew = !state.hasId && state.id !== null && state.id !== note.name;
        Object.assign(state, { id: note.name, hasId: true });
        return isNew ? [{ kind: 'newId' }] : NOTHING;
      }
      case 'vote':
        return [voted(note)];
      case 'leader':
        return [elected(this.peerAt(note.name), note)];
      case 'cluster':
        return [{ ...this.ofCluster(note), text: note.detail }];
      case 'slots':
        return [{ kind: 'slotsAssigned', owner: note.owner, slots: note.slots, isByCommand: note.byCommand }];
      case 'mark': {
        if (note.name === 'memoryFull' || note.name === 'memoryFreed') return [{ kind: note.name }];
        const kind = MARKS[note.name];
        if (kind === undefined) return NOTHING;
        const { repeatedAt } = this.stateOf(node);
        if (atMs < (repeatedAt.get(kind) ?? -Infinity) + REPEAT_MS) return NOTHING;
        repeatedAt.set(kind, atMs);
        return [{ kind }];
      }
      default:
        return NOTHING;
    }
  }

  overflowed(node: string, overflow: Overflow): void {
    this.stateOf(node).overflow = overflow;
  }

  ended(node: string): void {
    const state = this.nodes.get(node);
    if (state !== undefined)
      Object.assign(state, { hasRole: false, hasId: false, hasDiscarded: false, link: 'none', overflow: null });
  }

  private stateOf(node: string): NodeState {
    const state = this.nodes.get(node) ?? {
      hasRole: false,
      isPrimary: null,
      primary: null,
      isEmpty: false,
      hasDiscarded: false,
      link: 'none',
      repeatedAt: new Map(),
      id: null,
      hasId: false,
      overflow: null,
    };
    this.nodes.set(node, state);
    return state;
  }

  private ofRole(state: NodeState, { role, primary: address }: NoteOf<'role'>): RoleChange {
    const { hasRole, isPrimary: wasPrimary, primary: former, isEmpty } = state;
    const isPrimary = role === 'primary';
    Object.assign(state, { hasRole: true, isPrimary, primary: address });
    const change = !hasRole ? 'started' : isPrimary === wasPrimary ? 'unchanged' : isPrimary ? 'promoted' : 'demoted';
    const primary = address === null ? null : this.peerAt(address).other;
    return { kind: 'role', change, isPrimary, wasPrimary, primary, address, former, isEmpty };
  }

  private ofCluster({ event, node, detail, epoch, isReplaced }: ClusterNote): DomainEventBody {
    if (event === 'ok' || event === 'down')
      return { kind: event === 'ok' ? 'clusterUp' : 'clusterDown', address: node };
    const peer = this.peerAt(node);
    const isPrimary = this.nodes.get(peer.other)?.isPrimary === true;
    switch (event) {
      case 'pfail':
        return { kind: 'suspected', ...peer, isPrimary };
      case 'recovered':
        return { kind: 'cleared', ...peer, isPrimary };
      case 'told':
        return { kind: 'toldFailed', ...peer };
      case 'election':
        return { kind: 'candidate', ...peer, epoch, isManual: detail === CLUSTER_BY_HAND };
      case 'fail': {
        const share = SHARE.exec(detail);
        const counts = share === null ? {} : { agreeing: Number(share[1]), of: Number(share[2]) };
        return { kind: 'failed', ...peer, isPrimary, ...counts, ...(isReplaced === true ? { isReplaced: true } : {}) };
      }
    }
  }
}

const ofHistory = (
  state: NodeState,
  { reason, id, offset, digestLo, digestHi }: NoteOf<'history'>,
): readonly DomainEventBody[] => {
  const isFull = reason === 'full-sync';
  const discards = (isFull || reason === 'emptied') && !state.hasDiscarded;
  state.isEmpty = reason === 'start' && digestLo === 0 && digestHi === 0;
  state.hasDiscarded = reason === 'emptied';
  return [
    ...(discards ? [{ kind: 'discarded', isEarly: !isFull } as const] : []),
    ...(isFull || reason === 'partial-sync' ? [{ kind: 'synced', isFull, replicationId: id, offset } as const] : []),
  ];
};

const ofLink = (state: NodeState, { state: link, detail: text }: NoteOf<'sync'>): DomainEventBody => {
  const before = state.link;
  state.link = link;
  if (link === 'connected') return { kind: 'linked', text };
  if (link === 'transfer') return { kind: 'syncBegan', text };
  if (link === 'connect' && before === 'transfer') return { kind: 'syncFailed', text };
  if (link === 'connect' && (before === 'connecting' || before === 'handshake') && text !== 'REPLICAOF')
    return { kind: 'connectFailed', text };
  return { kind: link === 'connect' && before === 'connected' ? 'linkLost' : 'connecting', text };
};

export const voted = ({ epoch, voter, candidate }: NoteOf<'vote'>): DomainEventBody => ({
  kind: 'voted',
  epoch,
  voter,
  candidate,
});

export const elected = (
  peer: EventPeer,
  { epoch, votes, known, quorum, isForced }: NoteOf<'leader'>,
): DomainEventBody => ({ kind: 'elected', ...peer, epoch, votes, known, quorum, isForced });
