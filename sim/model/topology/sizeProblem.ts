/** Checks whether a deployment can sustain its declared dataset size and write rate, even without faults. */
import { type Said, said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { amountText, rateText } from '../../base/text/formatValues.ts';
import { directiveBytes, maxmemoryOf } from './memorySizes.ts';
import { type SizeModel, sizeModelIn, sizeTimesOf } from './size.ts';
import { type ProcessSpec, type Topology, directiveOf } from './topology.ts';

/** The largest fraction of a server's throughput that writes may use, since it has other work too. */
const BUSY_SHARE_MAX = 0.9;
const SYNC_HOURS_MAX = 12;
const MS_PER_HOUR = 3600 * MS_PER_SECOND;

/** The number of replicas of each shard. */
export const replicasPerShard = ({ cluster, machines, processes }: Topology): number =>
  cluster?.replicas ??
  processes.filter(
    (process) =>
      process.kind === 'redis' &&
      directiveOf(process, 'replicaof') !== null &&
      machines.every(({ name, pod }) => name !== process.machine || pod?.isSpare !== true),
  ).length;

/** Returns why the deployment cannot sustain its declared size, or null if it can or no size is declared. */
export const sizeProblem = (topology: Topology): Said | null => {
  const model = sizeModelIn(topology);
  if (model === null) return null;
  const nodes = topology.processes.filter(({ kind }) => kind === 'redis');
  const problem =
    nodes
      .map((node) =>
        memoryProblem(node, model.dataBytes, replicasPerShard(topology) > 0 && model.writeBytesPerSecond > 0),
      )
      .find((found) => found !== null) ?? rateProblem(topology, nodes, model);
  return problem === null || model.shards === 1 ? problem : said`${problem} (for each of ${model.shards} shards)`;
};

const memoryProblem = (node: ProcessSpec, dataBytes: number, hasStream: boolean): Said | null => {
  const { origin, memoryBytesMax = Infinity } = node;
  // A replica leaves eviction to its primary, so its own limit applies only once it is promoted.
  const ignoresLimit =
    directiveOf(node, 'replicaof') !== null && directiveOf(node, 'replica-ignore-maxmemory')?.[0] !== 'no';
  const maxmemory = ignoresLimit ? 0 : maxmemoryOf(node);
  const data = amountText(dataBytes);
  if (maxmemory > 0 && dataBytes > maxmemory)
    return said`${origin}: ${data} of data do not fit into maxmemory ${amountText(maxmemory)}`;
  const backlog = hasStream ? (directiveBytes(directiveOf(node, 'repl-backlog-size')?.[0]) ?? 0) : 0;
  if (maxmemory > 0 && dataBytes + backlog > maxmemory)
    return said`${origin}: ${data} of data and the backlog of ${amountText(backlog)} do not fit into maxmemory ${amountText(maxmemory)}`;
  return dataBytes < memoryBytesMax
    ? null
    : said`${origin}: ${data} of data do not fit into the memory limit of ${amountText(memoryBytesMax)}`;
};

const rateProblem = (topology: Topology, nodes: readonly ProcessSpec[], model: SizeModel): Said | null => {
  const { writeBytesPerSecond: rate, speeds } = model;
  const replicas = Math.max(1, replicasPerShard(topology));
  const hasAof = nodes.some((node) => directiveOf(node, 'appendonly')?.[0] === 'yes');
  const limits = [
    ['write', speeds.write],
    ['network', speeds.network / replicas],
    ['disk', hasAof ? speeds.disk : Infinity],
  ] as const;
  const [name, limit = 0] = limits.find(([, speed]) => rate > speed * BUSY_SHARE_MAX) ?? [];
  if (name !== undefined)
    return said`a write rate of ${rateText(rate)} cannot be sustained: the ${name} speed of ${rateText(speeds[name])} allows ${rateText(limit * BUSY_SHARE_MAX)}; set your own with --speeds ${name}=RATE`;
  return sizeTimesOf(model, 1, true).syncMs <= SYNC_HOURS_MAX * MS_PER_HOUR
    ? null
    : said`one full sync of ${amountText(model.dataBytes)} would take more than ${SYNC_HOURS_MAX} hours, which is too long to simulate`;
};
