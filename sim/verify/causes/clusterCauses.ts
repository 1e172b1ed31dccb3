/**
 * Finds the causes of a cluster node's decision that the node does not report itself:
 * - Marking a peer PFAIL is caused by whatever kept that peer from replying.
 * - Marking a peer FAIL is caused by the PFAIL marks that the nodes had set on it.
 * - Accepting a FAIL message is caused by the sender's own FAIL mark.
 * - A vote is caused by the request for it, and an election win by its votes.
 *
 * Invariant: a record about a node is keyed by its cluster node ID, so the record survives a restart of that node. When
 * a process exits, the PFAIL and FAIL marks that it had set on other nodes are discarded.
 */
import { type Bytes, CLUSTER_BY_HAND, type CauseId, type ClusterNote, type Note } from '../../../engine/index.ts';
import type { DisruptionLog } from './disruptionLog.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { ElectionWins } from '../views/electionWins.ts';

export interface ClusterCausesWorld {
  /** Returns the process of the node with this ID, or `null` if there is none. */
  clusterProcess(id: Bytes): SimProcess | null;
  /** Returns the node ID of this process, or `null` if it has none or has not reported it yet. */
  clusterName(process: SimProcess): Bytes | null;
  readonly disruptions: DisruptionLog;
}

type Records = Map<Bytes, Map<SimProcess, CauseId>>;

const NOTHING: readonly CauseId[] = [];

export class ClusterCauses {
  private readonly world: ClusterCausesWorld;
  /**
   * The record in which each process marked a node PFAIL, keyed by that node's ID. `failures` does the same for FAIL.
   */
  private readonly suspicions: Records = new Map();
  private readonly failures: Records = new Map();
  /** The record that started each election, keyed by candidate and epoch. */
  private readonly elections: Map<string, CauseId> = new Map();
  private readonly votes: Map<string, CauseId[]> = new Map();
  private readonly wins: ElectionWins = new ElectionWins();

  constructor(world: ClusterCausesWorld) {
    this.world = world;
  }

  /**
   * Returns the causes of a cluster node's decision, such as the votes behind an election win. Returns an empty list if
   * there is nothing to add to the causes that `note` already lists.
   */
  because(process: SimProcess, note: Note): readonly CauseId[] {
    if (this.world.clusterName(process) === null) return NOTHING;
    switch (note.kind) {
      case 'cluster':
        return this.ofClusterNote(process, note);
      case 'vote':
        return withFoundCauses(note.because, [this.elections.get(ballot(note.candidate, note.epoch))]);
      case 'leader':
        if (note.isForced) return this.operatorCause(process);
        if (this.wins.isRepeated(note)) {
          const failure = this.failures.get(note.name)?.get(process);
          return failure === undefined ? this.operatorCause(process) : [failure];
        }
        return withFoundCauses(NOTHING, [
          this.elections.get(ballot(note.leader, note.epoch)),
          ...(this.votes.get(ballot(note.leader, note.epoch)) ?? []),
        ]);
      default:
        return NOTHING;
    }
  }

  /** Remembers a cluster decision that was recorded with the ID `event`. */
  note(process: SimProcess, note: Note, event: CauseId): void {
    if (this.world.clusterName(process) === null) return;
    if (note.kind === 'vote') {
      const key = ballot(note.candidate, note.epoch);
      this.votes.set(key, [...(this.votes.get(key) ?? []), event]);
    } else if (note.kind === 'leader') this.wins.add(note);
    else if (note.kind === 'cluster') this.remember(process, note, event);
  }

  ended(process: SimProcess): void {
    for (const records of [this.suspicions, this.failures])
      for (const holders of records.values()) holders.delete(process);
  }

  private ofClusterNote(
    process: SimProcess,
    { event, node, detail, reporters = [], because }: ClusterNote,
  ): readonly CauseId[] {
    const said = (records: Records): (CauseId | undefined)[] =>
      reporters.map((reporter) => {
        const other = this.world.clusterProcess(reporter);
        return other === null ? undefined : records.get(node)?.get(other);
      });
    switch (event) {
      case 'pfail':
        return this.silenceCauses(process, node, because);
      case 'fail':
        return withFoundCauses(NOTHING, [this.suspicions.get(node)?.get(process), ...said(this.suspicions)]);
      case 'told':
        return withFoundCauses(NOTHING, said(this.failures));
      case 'election':
        return detail === CLUSTER_BY_HAND
          ? this.operatorCause(process)
          : withFoundCauses(NOTHING, [this.failures.get(node)?.get(process)]);
      case 'down':
        return withFoundCauses(NOTHING, this.missingNodes(process));
      default:
        return NOTHING;
    }
  }

  private remember(process: SimProcess, { event, node, epoch }: ClusterNote, id: CauseId): void {
    if (event === 'pfail') put(this.suspicions, node, process, id);
    else if (event === 'fail' || event === 'told') put(this.failures, node, process, id);
    else if (event === 'recovered') {
      this.suspicions.get(node)?.delete(process);
      this.failures.get(node)?.delete(process);
    } else if (event === 'election') {
      const candidate = this.world.clusterName(process);
      if (candidate !== null) this.elections.set(ballot(candidate, epoch), id);
    }
  }

  /** Returns the latest record for each node that this process has marked PFAIL or FAIL. */
  private missingNodes(process: SimProcess): readonly (CauseId | undefined)[] {
    const nodes = new Set([...this.suspicions.keys(), ...this.failures.keys()]);
    return [...nodes].map((node) => this.failures.get(node)?.get(process) ?? this.suspicions.get(node)?.get(process));
  }

  /**
   * Returns `because` plus the faults that kept `process` from receiving messages from `node`, or an empty list if
   * there are none. `because[0]` is the last message that did arrive.
   */
  private silenceCauses(process: SimProcess, node: Bytes, because: readonly CauseId[]): readonly CauseId[] {
    const [last] = because;
    const other = this.world.clusterProcess(node);
    if (last === undefined || other === null) return NOTHING;
    return withFoundCauses(
      because,
      this.world.disruptions.whySilent(process, other, last).map((hindrance) => hindrance.event),
    );
  }

  /** Returns the cause of a manual failover: the last action applied to the process. */
  private operatorCause(process: SimProcess): readonly CauseId[] {
    const last = this.world.disruptions.lastOn(process);
    return last === undefined ? NOTHING : [last.event];
  }
}

const ballot = (candidate: Bytes, epoch: number): string => `${candidate} ${epoch}`;

/**
 * Returns `because` followed by the defined IDs in `found`. If there are none, returns an empty list, which callers
 * treat as "nothing to add".
 */
const withFoundCauses = (because: readonly CauseId[], found: readonly (CauseId | undefined)[]): readonly CauseId[] => {
  const known = found.filter((id): id is CauseId => id !== undefined);
  return known.length === 0 ? NOTHING : [...because, ...known];
};

const put = (records: Records, node: Bytes, process: SimProcess, id: CauseId): void => {
  const known = records.get(node);
  if (known === undefined) records.set(node, new Map([[process, id]]));
  else known.set(process, id);
};
