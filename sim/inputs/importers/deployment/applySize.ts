/** Applies the dataset size that the user specified, directly or through saved INFO output, to a deployment. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type DatasetSize, resized, shardsOf } from '../../../model/topology/size.ts';
import { type WrittenSize, parseAmount, readSize } from '../../../model/topology/sizeFields.ts';
import { sizeProblem } from '../../../model/topology/sizeProblem.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import { warningFields } from '../warnings.ts';
import type { DeploymentFile } from './deploymentFile.ts';
import { readInfoSize } from './infoSize.ts';

/** How large a deployment is. Without these options, its dataset is tiny. */
export interface SizeChoice {
  /** The dataset size and write rate, such as `{ data: '20GB', writeRate: '30MB/s' }`. It overrides `info`. */
  readonly size?: Partial<WrittenSize>;
  /** Saved output of `redis-cli INFO`, from which size, write rate and measured speeds are taken. */
  readonly info?: readonly DeploymentFile[];
  /** Returns the name to use for a size field in error messages. Default: `size.FIELD`. */
  readonly sizeNames?: (field: string) => string;
}

/**
 * Sets a topology's dataset size, keeping its values for unspecified fields. Throws `ScenarioError` if the size is
 * invalid or too large for the deployment.
 */
export const applySize = (
  topology: Topology,
  { size: given = {}, info = [], sizeNames: nameOf = (field) => `size.${field}` }: SizeChoice,
): Topology => {
  if (info.length === 0 && Object.keys(given).length === 0) return topology;
  const read = info.length === 0 ? null : readInfoSize(info, given.writeRate === undefined, given.data === undefined);
  const known = read === null ? topology.size : scaledToShards(read.size, shardsOf(topology));
  const reject = (field: string, what: Sentence): never => {
    throw new ScenarioError(said`${nameOf(field)}: ${what}`);
  };
  const data = given.data ?? known?.data ?? reject('data', said`is required with a write rate, keys or speeds`);
  const merged = readSize(
    { ...keepingKeySize(known, given), ...given, data, speeds: { ...known?.speeds, ...given.speeds } },
    reject,
  );
  const { notes = [], phrases } = warningFields([], read?.notes ?? []);
  const sized = {
    ...topology,
    size: merged,
    ...(notes.length === 0
      ? {}
      : { notes: [...(topology.notes ?? []), ...notes], phrases: { ...topology.phrases, ...phrases } }),
  };
  const problem = sizeProblem(sized);
  if (problem !== null) throw new ScenarioError(problem);
  return sized;
};

const scaledToShards = (shard: DatasetSize, shards: number): DatasetSize => ({
  ...shard,
  data: shard.data * shards,
  writeRate: shard.writeRate * shards,
  ...(shard.keys === undefined ? {} : { keys: shard.keys * shards }),
});

/** Rescales a known dataset to the requested size and write rate, keeping the size of each key and write. */
const keepingKeySize = (known: DatasetSize | undefined, given: Partial<WrittenSize>): Partial<DatasetSize> =>
  known === undefined
    ? {}
    : resized(
        known,
        parseAmount(given.data ?? known.data, false) ?? known.data,
        parseAmount(given.writeRate ?? known.writeRate, true) ?? known.writeRate,
      );
