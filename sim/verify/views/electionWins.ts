/**
 * The last election that each node of a cluster won. A replica keeps the votes of an election for two node timeouts. If
 * it is a replica again within that time and a failover may start, it wins at once with the same votes and the same,
 * outdated epoch. The other nodes ignore its claim, and it steps down when the newer owner claims the slots again. If
 * that owner is dead, it never does.
 *
 * Source: clusterHandleSlaveFailover in cluster.c of Redis 7.0, which resets the votes only when it schedules another
 * election.
 */
import type { Bytes, LeaderNote } from '../../../engine/index.ts';

/** Tells a first win from a repeated one. A takeover ends an election too: its votes may still arrive, and are kept. */
export class ElectionWins {
  /** By node ID. */
  private readonly epochs: Map<Bytes, number> = new Map();

  /** Whether this node has been promoted since this election began. */
  isRepeated({ leader, epoch, isForced }: LeaderNote): boolean {
    return !isForced && epoch <= (this.epochs.get(leader) ?? -1);
  }

  /** Keeps the win. Returns whether it is a repeated one. */
  add(note: LeaderNote): boolean {
    const isRepeated = this.isRepeated(note);
    if (!isRepeated) this.epochs.set(note.leader, note.epoch);
    return isRepeated;
  }
}
