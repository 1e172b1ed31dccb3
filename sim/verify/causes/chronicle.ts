/**
 * The decisions of a run and their causes, collected during the run. A node that finds another one silent notes the
 * last message that it had from it. Here we add what stopped the next message: the fault, the action or the end of a
 * process since then.
 *
 * Always holds: it is the same whether or not a trace is written.
 */
import { type Bytes, type CauseId, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import type { SimProcess } from '../../machine/simProcess.ts';
import { CauseIndex, type CauseRecord, type CauseRecords, decisionOf, shortName, faultRecord } from './causeRecord.ts';
import { ClusterCauses, type ClusterCausesWorld } from './clusterCauses.ts';

export interface ChronicleWorld extends ClusterCausesWorld {
  /** The process at `host:port`; null: there is none. */
  find(place: Bytes): SimProcess | null;
  /** The primary that a data node follows, as `host:port`. */
  followed(process: SimProcess): Bytes | null;
}

const NOTHING: readonly CauseId[] = [];

export class Chronicle implements CauseRecords {
  private readonly world: ChronicleWorld;
  private readonly index: CauseIndex = new CauseIndex();
  private readonly cluster: ClusterCauses;
  /** By name and sentinel: the record in which that sentinel found the primary to be subjectively down. */
  private readonly silent: Map<Bytes, Map<SimProcess, CauseId>> = new Map();
  /** By sentinel and name: the primary that it believes in. */
  private readonly primaries: Map<SimProcess, Map<Bytes, Bytes>> = new Map();

  constructor(world: ChronicleWorld) {
    this.world = world;
    this.cluster = new ClusterCauses(world);
  }

  /** Causes to add to those that the note names itself; empty for most notes. */
  because(process: SimProcess, note: Note): readonly CauseId[] {
    switch (note.kind) {
      case 'sentinel':
        if (note.event === SENTINEL_EVENT.odown && note.name !== null)
          return this.agreed(process, note.name, note.because);
        if (note.event === SENTINEL_EVENT.tryFailover) return this.told(process, note.because);
        return note.event === SENTINEL_EVENT.sdown ? this.silence(process, note.instance, note.because) : NOTHING;
      case 'odown':
        return this.agreed(process, note.name, note.because);
      case 'sync':
        return note.state === 'connect' ? this.silence(process, this.world.followed(process), note.because) : NOTHING;
      case 'replica':
        return note.event === 'dropped' ? this.silence(process, note.replica, note.because) : NOTHING;
      default:
        return this.cluster.because(process, note);
    }
  }

  /** A note was recorded as `event`, at `at`, inside `parent`. */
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

  /** A process ended. */
  ended(process: SimProcess): void {
    for (const silent of this.silent.values()) silent.delete(process);
    this.primaries.delete(process);
    this.cluster.ended(process);
  }

  find(id: number): CauseRecord | undefined {
    const hindrance = this.world.hindrances.find(id as CauseId);
    return hindrance === undefined ? this.index.find(id) : faultRecord(id, hindrance.at, 0, hindrance.what);
  }

  inside(event: number, node: string): readonly CauseRecord[] {
    return this.index.inside(event, node);
  }

  /** `because` begins with the last message from the other node. */
  private silence(process: SimProcess, place: Bytes | null, because: readonly CauseId[]): readonly CauseId[] {
    const [last] = because;
    const other = place === null ? null : this.world.find(place);
    if (last === undefined || other === null) return NOTHING;
    const found = this.world.hindrances.whySilent(process, other, last).map((hindrance) => hindrance.event);
    return found.length === 0 ? NOTHING : [...because, ...found];
  }

  /** A failover without a cause was ordered: the cause is the last thing that an operator did to the sentinel. */
  private told(process: SimProcess, because: readonly CauseId[]): readonly CauseId[] {
    const last = because.some((cause) => cause > 0) ? undefined : this.world.hindrances.lastOn(process);
    return last === undefined ? NOTHING : [last.event];
  }

  /** The other sentinels that had found it down when they last told this one. */
  private agreed(process: SimProcess, name: Bytes, because: readonly CauseId[]): readonly CauseId[] {
    const lastWord = Math.max(0, ...because);
    const others = [...(this.silent.get(name) ?? [])].flatMap(([other, event]) =>
      other !== process && event < lastWord ? [event] : [],
    );
    return others.length === 0 ? NOTHING : [...because, ...others];
  }

  private remember(process: SimProcess, event: string, name: Bytes | null, instance: Bytes | null, id: CauseId): void {
    // Replicas and other sentinels can be down too; only the primary matters here.
    if (name === null || instance === null || this.primaries.get(process)?.get(name) !== instance) return;
    if (event === SENTINEL_EVENT.sdown) {
      this.silent.set(name, (this.silent.get(name) ?? new Map<SimProcess, CauseId>()).set(process, id));
    } else if (event === SENTINEL_EVENT.noSdown || event === SENTINEL_EVENT.switchPrimary)
      this.silent.get(name)?.delete(process);
  }
}
