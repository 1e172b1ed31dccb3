/** Where the writes of availability probes were executed. The ledger does not follow them, but a discarded one must not count as service. */
import type { Bytes, WriteNote } from '../../engine/index.ts';
import type { NodeView } from '../check/views/nodeView.ts';
import { type ProbeRecord, probeKey } from '../client/probe.ts';

/** A write's place in a replication history. */
export interface ExecutedWrite {
  readonly id: Bytes;
  readonly offset: number;
  readonly executedBy: NodeView;
  readonly operation: { readonly key: Bytes };
}

interface Followed {
  readonly operation: ExecutedWrite['operation'];
  /** By the value written. */
  readonly writes: (ExecutedWrite | undefined)[];
}

export class ProbeWrites {
  /** By the address of the probe's machine. */
  private readonly byAddress: Map<Bytes, Followed> = new Map();
  private readonly byProbe: Map<ProbeRecord, Followed> = new Map();

  follow(probe: ProbeRecord, address: Bytes): void {
    const followed: Followed = { operation: { key: probeKey(probe.spec) }, writes: [] };
    this.byAddress.set(address, followed);
    this.byProbe.set(probe, followed);
  }

  executed(view: NodeView, { address, argv, id, offset }: WriteNote): void {
    const followed = this.byAddress.get(address);
    if (followed === undefined || argv.length !== 3) return;
    followed.writes[Number(argv[2])] = { id, offset, executedBy: view, operation: followed.operation };
  }

  find(probe: ProbeRecord, value: number): ExecutedWrite | undefined {
    return this.byProbe.get(probe)?.writes[value];
  }
}
