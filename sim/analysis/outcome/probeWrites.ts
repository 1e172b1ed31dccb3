/**
 * Records where the writes of availability probes were executed. The ledger does not track these writes, but a
 * discarded probe write must count as downtime.
 */
import type { Bytes, WriteNote } from '../../../engine/index.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import { type ProbeRecord, probeKey } from '../../world/client/probe.ts';

/** A write's position in a replication history. */
export interface ExecutedWrite {
  readonly id: Bytes;
  readonly offset: number;
  readonly executedBy: NodeView;
  readonly operation: { readonly key: Bytes };
}

type History = Omit<ExecutedWrite, 'offset'>;

interface TrackedProbe {
  readonly operation: ExecutedWrite['operation'];
  /**
   * Each write's replication history, indexed by the value written. Consecutive writes share an object to save memory.
   */
  readonly histories: (History | undefined)[];
  readonly offsets: number[];
}

export class ProbeWrites {
  /** The tracked availability probes, by the address of each probe's machine. */
  private readonly byAddress: Map<Bytes, TrackedProbe> = new Map();
  private readonly byProbe: Map<ProbeRecord, TrackedProbe> = new Map();

  follow(probe: ProbeRecord, address: Bytes): void {
    const followed: TrackedProbe = { operation: { key: probeKey(probe.spec) }, histories: [], offsets: [] };
    this.byAddress.set(address, followed);
    this.byProbe.set(probe, followed);
  }

  executed(view: NodeView, { address, argv, id, offset }: WriteNote): void {
    const followed = this.byAddress.get(address);
    if (followed === undefined || argv.length !== 3) return;
    const { histories, offsets, operation } = followed;
    const last = histories.at(-1);
    const value = Number(argv[2]);
    histories[value] = last?.id === id && last.executedBy === view ? last : { id, executedBy: view, operation };
    offsets[value] = offset;
  }

  find(probe: ProbeRecord, value: number): ExecutedWrite | undefined {
    const followed = this.byProbe.get(probe);
    const history = followed?.histories[value];
    if (history === undefined) return undefined;
    // An object spread would take several times as long, and this runs for every write of a probe.
    const { id, executedBy, operation } = history;
    return { id, executedBy, operation, offset: followed?.offsets[value] ?? 0 };
  }
}
