/**
 * Tracks the last election that each cluster node won, to recognise a known Redis defect. An elected replica keeps the
 * election's votes for two node timeouts. If the node becomes a replica again within that time and may start a
 * failover, it wins immediately with the same votes and the same, outdated epoch. The other nodes ignore its claim to
 * the slots. It steps down when the owner with the newer epoch claims the slots again, and never steps down if that
 * owner is dead.
 *
 * Source: clusterHandleSlaveFailover in cluster.c of Redis 7.0, which resets the votes only when it schedules another
 * election.
 */
import type { Bytes, LeaderNote } from '../../../engine/index.ts';

/**
 * Detects a cluster replica that promotes itself again with the votes of an earlier election. A manual takeover also
 * counts as a win, because the replica keeps votes that arrive after it.
 */
export class ElectionWins {
  /** The epoch of each node's last win, by node ID. */
  private readonly epochs: Map<Bytes, number> = new Map();

  /** Whether this win reuses old votes: the node has already been promoted in this epoch or a later one. */
  isRepeated({ leader, epoch, isForced }: LeaderNote): boolean {
    return !isForced && epoch <= (this.epochs.get(leader) ?? -1);
  }

  /** Records a win, and returns whether it repeats an earlier win. */
  add(note: LeaderNote): boolean {
    const isRepeated = this.isRepeated(note);
    if (!isRepeated) this.epochs.set(note.leader, note.epoch);
    return isRepeated;
  }
}
