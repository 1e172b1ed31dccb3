/**
 * Invariant `aof-data-matches`: a server that restarts cleanly from its AOF has the data that it had.
 *
 * At the end, a server's data is read and its files are copied, at a moment when a shutdown would add nothing to its
 * AOF. `sim/run/restartCopy.ts` starts the same server on that copy. Not compared: damaged disks, AOFs that are being
 * rewritten, nodes that CLUSTER RESET has emptied, and keys of slots that the node does not serve.
 */
import type { Bytes } from '../../../engine/index.ts';
import { type AdminScript, sleepFor } from '../../world/client/cluster/clusterAdmin.ts';
import { SimDirectory } from '../../world/disk/simDirectory.ts';
import { joinMessages, phrase } from '../../base/text/phrase.ts';
import type { DefectName, DefectTracker } from '../excuses/defects.ts';
import type { NamedResult } from '../excuses/excuses.ts';
import type { NodeView } from '../views/nodeView.ts';
import {
  type DatasetFinding,
  type Difference,
  comparisonResult,
  differencesOf,
  findingOf,
  keyOf,
} from './differences.ts';
import type { ContentAspect } from './readContent.ts';
import { type Dataset, hasCompleteAof, readDataset, readInfo } from './readDataset.ts';

export const AOF_DATA_CHECK = 'aof-data-matches';

const READS_MAX = 3;
const NEXT_READ_MS = 100;

/** A server's data and files at the same moment. */
export interface AofCopy {
  readonly view: NodeView;
  readonly data: Dataset;
  readonly files: SimDirectory;
}

/** The data after a restart, or the line of the log that says why the server exited. */
export type Restarted = Dataset | { readonly line: string };

export interface ComparedAof {
  readonly keys: number;
  readonly findings: readonly DatasetFinding[];
}

/** Copies a server's data and files. Returns null if it has no complete AOF, or the AOF kept changing. */
export function* copyAof(view: NodeView, endpoint: Bytes): AdminScript<AofCopy | null> {
  const { process } = view;
  if (process.machine.disk.isDamaged || view.resets.size > 0) return null;
  for (let reads = 0; reads < READS_MAX; reads++) {
    const before = yield* readInfo(endpoint);
    if (!hasCompleteAof(before)) return null;
    const data = yield* readDataset(endpoint);
    if (data === null) return null;
    const files = new SimDirectory(process.directoryName);
    files.copyFrom(process.directory);
    const after = yield* readInfo(endpoint);
    if (hasCompleteAof(after) && ['run_id', 'aof_current_size'].every((name) => before.get(name) === after.get(name)))
      return { view, data, files };
    yield* sleepFor(NEXT_READ_MS);
  }
  return null;
}

const defectOf = ({ process }: NodeView, { aspect }: Difference): DefectName | null => {
  if (aspect === 'entriesRead') return 'entriesRead';
  return process.transactionOpenSince === null ? null : 'openTransaction';
};

export const compareAof = (
  { view, data }: AofCopy,
  restarted: Restarted,
  ignored: readonly ContentAspect[],
): ComparedAof => {
  const node = view.name;
  if ('line' in restarted) {
    const detail = joinMessages([phrase('dataset.notLoaded', { node }), phrase('dataset.logged', restarted)]);
    return { keys: 0, findings: [{ detail, rank: -1, defect: null }] };
  }
  const findings = differencesOf(data, restarted, [view], ignored)
    .filter((difference) => difference.aspect === 'libraries' || keyOf(difference)?.type !== undefined)
    .map((one) =>
      findingOf(one, defectOf(view, one), (difference) => phrase('dataset.ofRestart', { node, difference })),
    );
  return { keys: [...restarted.keys.values()].filter(({ type }) => type !== undefined).length, findings };
};

export const aofDataMatches = (
  compared: readonly ComparedAof[],
  nodes: readonly NodeView[],
  defects: DefectTracker,
): NamedResult => ({
  name: AOF_DATA_CHECK,
  isSafety: true,
  ...comparisonResult(
    compared.flatMap(({ findings }) => findings),
    { keys: compared.reduce((sum, { keys }) => sum + keys, 0), what: phrase('compared.reloadedKeys') },
    defects,
    nodes.map(({ process }) => process),
  ),
});
