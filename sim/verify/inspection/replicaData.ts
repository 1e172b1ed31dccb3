/**
 * Invariant `replica-data-matches`: at the end, a replica that is in sync with its primary has the same data.
 *
 * The primary and the replica are read one after the other, so a difference counts only if a second read shows it too.
 * Replicas that are writable or evict on their own are not compared. Nor are the keys of a slot that the primary is
 * importing, because the replicas of Redis 8.8 do not list them.
 */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import { type AdminScript, sleepFor } from '../../world/client/cluster/clusterAdmin.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { DefectName, DefectTracker } from '../excuses/defects.ts';
import type { NamedResult } from '../excuses/excuses.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type Difference, comparisonResult, differencesOf, findingOf, keyOf } from './differences.ts';
import type { ContentAspect } from './readContent.ts';
import { readDataset } from './readDataset.ts';

export const REPLICA_DATA_CHECK = 'replica-data-matches';

/** The delay before the second read, which lets the replication stream arrive. */
const SECOND_READ_MS = 300;

export interface ComparedReplica {
  readonly primary: NodeView;
  readonly replica: NodeView;
  readonly keys: number;
  readonly differences: readonly Difference[];
}

/** Compares a replica's data with its primary's. Returns null if either could not be read. */
export function* compareReplica(
  primary: NodeView,
  replica: NodeView,
  endpointOf: (view: NodeView) => Bytes,
  ignored: readonly ContentAspect[],
): AdminScript<ComparedReplica | null> {
  const importing = primary.process.server?.importingSlots() ?? [];
  const counts = ({ own, copy }: Difference): boolean =>
    own === undefined || copy !== undefined || !importing.includes(keySlot(own.key));
  function* read(): AdminScript<ComparedReplica | null> {
    const own = yield* readDataset(endpointOf(primary));
    const copy = yield* readDataset(endpointOf(replica));
    if (own === null || copy === null) return null;
    const differences = differencesOf(own, copy, [primary, replica], ignored).filter(counts);
    return { primary, replica, keys: own.keys.size, differences };
  }
  const first = yield* read();
  if (first === null || first.differences.length === 0) return first;
  yield* sleepFor(SECOND_READ_MS);
  const second = yield* read();
  const found = new Set(first.differences.map((difference) => keyOf(difference)?.key));
  return second === null
    ? null
    : { ...second, differences: second.differences.filter((difference) => found.has(keyOf(difference)?.key)) };
}

/** Returns the known Redis or Valkey defect that can cause this difference between replica and primary, or null. */
const defectOf = ({ primary, replica }: ComparedReplica, { aspect }: Difference): DefectName | null => {
  if (aspect === 'entriesRead') return 'entriesRead';
  if (primary.mayDiffer || replica.mayDiffer) return 'lostSlotKept';
  return aspect === 'expiry' ? 'relativeExpiry' : null;
};

/**
 * Builds the result of `replica-data-matches`. `nodes` must list all data nodes, because the data may have passed
 * through any of them, and a known defect of any of them can explain a difference.
 */
export const replicaDataMatches = (
  compared: readonly ComparedReplica[],
  nodes: readonly NodeView[],
  defects: DefectTracker,
): NamedResult => {
  const findings = compared.flatMap((pair) =>
    pair.differences.map((one) =>
      findingOf(one, defectOf(pair, one), (difference) =>
        phrase('dataset.ofReplica', { node: pair.replica.name, primary: pair.primary.name, difference }),
      ),
    ),
  );
  const keys = compared.reduce((sum, pair) => sum + pair.keys, 0);
  const processes = nodes.map(({ process }) => process);
  const result = comparisonResult(findings, { keys, what: phrase('compared.keys') }, defects, processes);
  return { name: REPLICA_DATA_CHECK, isSafety: true, ...result };
};
