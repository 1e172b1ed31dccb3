/** Runs that make a deployment do the work that takes long at its declared size: a full sync, or a fork. */
import { said } from '../../engine/core/said.ts';
import { MS_PER_MINUTE, MS_PER_SECOND } from '../../engine/core/units.ts';
import { directiveBytes } from '../../sim/model/topology/memorySizes.ts';
import { duration } from '../../sim/base/text/formatValues.ts';
import { type SizeModel, type SizeTimes, sizeModelIn, sizeTimesOf } from '../../sim/model/topology/size.ts';
import { replicasPerShard } from '../../sim/model/topology/sizeProblem.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../sim/model/topology/topology.ts';
import { FAULT_MS } from './caseScenario.ts';
import type { Proof } from './findings/finding.ts';
import { planProof } from './findings/proofs.ts';
import { replicationsOf } from './replications.ts';
import { clusterPrimariesOf, primaryOf } from '../../sim/inputs/importers/roles.ts';

const BACKLOG_BYTES_DEFAULT = 1_048_576;
/** The longest disconnection that is simulated to make a replica fall out of the backlog. */
const DISCONNECTED_MS_MAX = 60 * MS_PER_MINUTE;
const DISCONNECTED_MS_MIN = 5000;
/** The time simulated after the fault, to cover the reconnection, the diskless sync delay and a failover. */
const AFTERWARDS_MS = 45_000;

/** The size model and time estimates of a deployment with a declared size, based on its first primary. */
export interface SizedDeployment {
  readonly model: SizeModel;
  readonly primary: ProcessSpec;
  /** The estimated times when one replica syncs. `timesOfAll` is for all replicas syncing simultaneously. */
  readonly times: SizeTimes;
  readonly timesOfAll: SizeTimes;
  readonly backlogBytes: number;
}

/** Returns a deployment's size estimates, or null if no size is declared or the primary is unclear. */
export const sizedOf = (topology: Topology): SizedDeployment | null => {
  const model = sizeModelIn(topology);
  const primary = primaryOf(topology) ?? clusterPrimariesOf(topology)[0];
  if (model === null || primary === undefined) return null;
  const isDiskless =
    (directiveOf(primary, 'repl-diskless-sync')?.[0] ?? (primary.version === 'redis-6.2' ? 'no' : 'yes')) === 'yes';
  return {
    model,
    primary,
    times: sizeTimesOf(model, 1, isDiskless),
    timesOfAll: sizeTimesOf(model, replicasPerShard(topology), isDiskless),
    backlogBytes: directiveBytes(directiveOf(primary, 'repl-backlog-size')?.[0]) ?? BACKLOG_BYTES_DEFAULT,
  };
};

const lasting = (proof: Proof | null, forMs: number): Proof | null =>
  proof && { ...proof, scenario: { ...proof.scenario, durationMs: FAULT_MS + Math.ceil(forMs) + AFTERWARDS_MS } };

/**
 * Builds a run that disconnects a replica from its primary for `forMs`. Yields null if no replica is on another
 * machine.
 */
export const disconnected =
  (forMs: number) =>
  (topology: Topology): Proof | null => {
    const link = replicationsOf(topology).find(({ primary, replica }) => primary.machine !== replica.machine);
    if (link === undefined) return null;
    const [from, to] = [link.primary.machine, link.replica.machine];
    const proof = planProof(said`${link.replica.name} is disconnected for ${duration(forMs)}`, () => [
      { do: 'reset', with: { from, to } },
      { do: 'partition', with: { groups: [[from], [to]] }, forMs },
    ]);
    return lasting(proof(topology), forMs);
  };

/**
 * Builds a run in which a replica falls out of the backlog and needs a full sync, or null if that would take too long.
 */
export const fullSync = (topology: Topology): Proof | null => {
  const sized = sizedOf(topology);
  if (sized === null) return null;
  const seconds = Math.ceil((1.5 * sized.backlogBytes) / sized.model.writeBytesPerSecond);
  const forMs = Math.max(DISCONNECTED_MS_MIN, seconds * MS_PER_SECOND);
  return forMs > DISCONNECTED_MS_MAX ? null : disconnected(forMs)(topology);
};

/** Builds a run in which the primary runs BGSAVE, forking as it does for save points, AOF rewrites and full syncs. */
export const backgroundSave = (topology: Topology): Proof | null => {
  const sized = sizedOf(topology);
  if (sized === null) return null;
  const { name } = sized.primary;
  const proof = planProof(said`${name} runs BGSAVE`, () => [
    { do: 'command', target: name, with: { argv: ['BGSAVE', 'SCHEDULE'] }, mayMiss: true },
  ]);
  return lasting(proof(topology), Math.min(sized.times.saveMs, 2 * DISCONNECTED_MS_MAX));
};
