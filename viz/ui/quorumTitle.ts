/** Describes the run of a cell of the quorum table, whose scenario is named after its numbers, as in `quorum/5-3-3`. */
import { text } from '../texts/text.ts';

const SENTINEL_CELL = /^quorum\/(\d+)-(\d+)-(\d+)$/;
const CLUSTER_CELL = /^quorum\/cluster-(\d+)-(\d+)-(\d+)-([a-z-]+)$/;

/** Returns null for any other scenario. */
export const quorumTitle = (scenario: string): string | null => {
  const [isSentinel, sentinels, quorum, failed] = SENTINEL_CELL.exec(scenario) ?? [];
  if (isSentinel !== undefined)
    return text('top.quorum', { sentinels: Number(sentinels), quorum: Number(quorum), failed: Number(failed) });
  const [isCluster, primaries, replicas, lost, order] = CLUSTER_CELL.exec(scenario) ?? [];
  if (isCluster === undefined) return null;
  const counts = { primaries: Number(primaries), replicas: Number(replicas), failed: Number(lost) };
  return text(order === 'at-once' ? 'top.clusterAtOnce' : 'top.clusterInTurn', counts);
};
