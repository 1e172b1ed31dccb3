/**
 * Collects the decisions that nodes make in a run, such as marking a peer down, and their causes. When a node finds a
 * peer unresponsive, it reports only the last message that it received from the peer. This module adds what blocked the
 * next message: a later fault, operator action or process exit.
 *
 * Invariant: the records are the same whether or not a trace is written.
 */
import { type Bytes, type CauseId, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { CauseIndex, type CauseRecord, type CauseRecords, decisionOf, shortName, faultRecord } from './causeRecord.ts';
import { ClusterCauses, type ClusterCausesWorld } from './clusterCauses.ts';

export interface DecisionLogDependencies extends ClusterCausesWorld {
  /** Returns the process at `host:port`, or null if there is none. */
  find(endpoint: Bytes): SimProcess | null;
  /** Returns the `host:port` of the primary that a data node replicates from. */
  followed(process: SimProcess): Bytes | null;
}

const NOTHING: readonly CauseId[] = [];

export class DecisionLog implements CauseRecords {
  private readonly world: DecisionLogDependencies;
  private readonly index: CauseIndex = new CauseIndex();
  private readonly cluster: ClusterCauses;
  /** The record in which each sentinel marked a primary SDOWN, keyed by primary name and then by sentinel. */
  private readonly sdownRecords: Map<Bytes, Map<SimProcess, CauseId>> = new Map();
  /** The primary's address as each sentinel sees it, keyed by sentinel and then by primary name. */
  private readonly primaries: Map<SimProcess, Map<Bytes, Bytes>> = new Map();

  constructor(world: DecisionLogDependencies) {
    this.world = world;
    this.cluster = new ClusterCauses(world);
  }

  /**
   * Returns the causes that `note` itself lists, plus the faults and earlier decisions that this log finds behind it.
   * Returns an empty list if the log finds nothing to add.
   */
  because(process: SimProcess, note: Note): readonly CauseId[] {
    switch (note.kind) {
      case 'sentinel':
        if (note.event === SENTINEL_EVENT.odown && note.name !== null)
          return this.quorumCauses(process, note.name, note.because);
        if (note.event === SENTINEL_EVENT.tryFailover) return this.operatorCause(process, note.because);
        return note.event === SENTINEL_EVENT.sdown ? this.silenceCauses(process, note.instance, note.because) : NOTHING;
      case 'odown':
        return this.quorumCauses(process, note.name, note.because);
      case 'sync':
        return note.state === 'connect'
          ? this.silenceCauses(process, this.world.followed(process), note.because)
          : NOTHING;
      case 'replica':
        return note.event === 'dropped' ? this.silenceCauses(process, note.replica, note.because) : NOTHING;
      default:
        return this.cluster.because(process, note);
    }
  }

  /** Handles an instrumentation event that was recorded with the ID `event` at time `at`, during the event `parent`. */
  note(process: SimProcess, note: Note, event: CauseId, at: number, parent: CauseId): void {
    if (note.kind === 'sentinel') this.remember(process, note.event, note.name, note.instance, event);
    else if (note.kind === 'belief' && note.name !== undefined && note.primary !== null) {
      this.primaries.set(
        process,
        (this.primaries.get(process) ?? new Map<Bytes, Bytes>()).set(note.name, note.primary),
      );
    }
    const decision = decisionOf(process.name, note, (id) => this.world.clusterProcess(id)?.name ?? shortName(id));
    if (decision !== null) {
      const found = this.because(process, note);
      const because = found.length > 0 ? found : 'because' in note ? note.because : NOTHING;
      this.index.add({ id: event, at, parent, node: process.name, because, ...decision });
    }
    this.cluster.note(process, note, event);
  }

  /** Discards the state kept for a process that has exited. */
  ended(process: SimProcess): void {
    for (const silent of this.sdownRecords.values()) silent.delete(process);
    this.primaries.delete(process);
    this.cluster.ended(process);
  }

  find(id: number): CauseRecord | undefined {
    const hindrance = this.world.disruptions.find(id as CauseId);
    return hindrance === undefined ? this.index.find(id) : faultRecord(id, hindrance.at, 0, hindrance.what);
  }

  inside(event: number, node: string): readonly CauseRecord[] {
    return this.index.inside(event, node);
  }

  /**
   * Returns `because` plus the faults that kept `process` from receiving messages from `endpoint`, or an empty list if
   * there are none. `because[0]` is the last message that did arrive.
   */
  private silenceCauses(process: SimProcess, endpoint: Bytes | null, because: readonly CauseId[]): readonly CauseId[] {
    const [last] = because;
    const other = endpoint === null ? null : this.world.find(endpoint);
    if (last === undefined || other === null) return NOTHING;
    const found = this.world.disruptions.whySilent(process, other, last).map((hindrance) => hindrance.event);
    return found.length === 0 ? NOTHING : [...because, ...found];
  }

  /** Attributes a failover with no recorded cause to the operator's last action on the sentinel. */
  private operatorCause(process: SimProcess, because: readonly CauseId[]): readonly CauseId[] {
    const last = because.some((cause) => cause > 0) ? undefined : this.world.disruptions.lastOn(process);
    return last === undefined ? NOTHING : [last.event];
  }

  /**
   * Finds the causes of an ODOWN: `because`, plus the other sentinels' SDOWN decisions. Only decisions made before the
   * last reply that this sentinel received can have counted towards its quorum.
   */
  private quorumCauses(process: SimProcess, name: Bytes, because: readonly CauseId[]): readonly CauseId[] {
    const lastWord = Math.max(0, ...because);
    const others = [...(this.sdownRecords.get(name) ?? [])].flatMap(([other, event]) =>
      other !== process && event < lastWord ? [event] : [],
    );
    return others.length === 0 ? NOTHING : [...because, ...others];
  }

  private remember(process: SimProcess, event: string, name: Bytes | null, instance: Bytes | null, id: CauseId): void {
    // Replicas and other sentinels can be down too; only the primary matters here.
    if (name === null || instance === null || this.primaries.get(process)?.get(name) !== instance) return;
    if (event === SENTINEL_EVENT.sdown) {
      this.sdownRecords.set(name, (this.sdownRecords.get(name) ?? new Map<SimProcess, CauseId>()).set(process, id));
    } else if (event === SENTINEL_EVENT.noSdown || event === SENTINEL_EVENT.switchPrimary)
      this.sdownRecords.get(name)?.delete(process);
  }
}
