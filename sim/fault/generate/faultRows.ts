/**
 * Generators of single faults for chaos plans. Each chooses its fault's target, duration and severity.
 *
 * Sentinels and cluster nodes store their votes on disk, so their disks never ignore fsync or lose saved data.
 * Otherwise a node could vote twice because of its disk, which would not be a Redis bug.
 */
import type { RandomStream } from '../../base/random/streams.ts';
import { addressAt } from '../../model/topology/addresses.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import {
  type ChaosRow,
  type PlanContext,
  type StepFields,
  type TopologyTraits,
  always,
  anyApp,
  anyLinkEnd,
  anyServer,
  entry,
  randomDurationMs,
  randomTimeMs,
} from './planContext.ts';
import type { FaultName } from '../../base/text/stepKindName.ts';

type RowFactory = (name: string) => ChaosRow;

/** Builds the generator of a fault with a random start time and duration. */
const lasting =
  (fits: ChaosRow['fits'], parts: (random: RandomStream, planContext: PlanContext) => StepFields): RowFactory =>
  (name) => ({
    name,
    fits,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      const drawn = parts(random, planContext);
      return [entry(at, name, { forMs: randomDurationMs(random), ...drawn })];
    },
  });

/** Builds the generator of an instantaneous fault at a random time. */
const momentary =
  (fits: ChaosRow['fits'], parts: (random: RandomStream, planContext: PlanContext) => StepFields): RowFactory =>
  (name) => ({
    name,
    fits,
    draw: (random, planContext) => [entry(randomTimeMs(random, planContext), name, parts(random, planContext))],
  });

/** Picks a random target: a machine, a zone or a minority of the machines. */
const anyMachines = (random: RandomStream, planContext: PlanContext): string => {
  const choice = random.below(6);
  if (choice === 0 && planContext.zones.length > 1) return `zone ${random.pick(planContext.zones)}`;
  if (choice === 1 && planContext.machines.length > 2) return 'a minority of the machines';
  return anyServer(random, planContext);
};

/** Picks the machines to partition from all others, sometimes with clients on their side. */
const isolatedGroup = (random: RandomStream, planContext: PlanContext): readonly string[] => {
  const app = anyApp(random, planContext.apps);
  if (app !== undefined) return [app];
  const who = anyMachines(random, planContext);
  const zone = /^zone (.+)$/.exec(who)?.[1];
  if (zone !== undefined) return [who, `the clients of zone ${zone}`];
  return planContext.clients.length > 0 && random.below(2) === 0 ? [who, random.pick(planContext.clients)] : [who];
};

const sides = (random: RandomStream, planContext: PlanContext): StepFields => {
  const first = isolatedGroup(random, planContext);
  const isOneWay = random.below(4) === 0;
  const isThree = !isOneWay && planContext.nodes.length > 2 && random.below(5) === 0;
  const groups = isThree ? [first, [random.pick(planContext.nodes)], [THE_OTHERS]] : [first, [THE_OTHERS]];
  return {
    with: isOneWay ? { groups: random.below(2) === 0 ? groups : [...groups].reverse(), oneWay: true } : { groups },
  };
};

/**
 * Whether a deployment may get disk faults such as a full disk. In a cluster, they cannot lead to a double vote,
 * because a node exits if it cannot save nodes.conf.
 */
const hasDisks = ({ hasPlainDisks, deployment }: TopologyTraits): boolean => hasPlainDisks || deployment === 'cluster';

const damagedMachine = ({ damaged }: PlanContext): string => damaged.machine;
const hasNoVotes = ({ hasPlainDisks }: TopologyTraits): boolean => hasPlainDisks;

/** Picks the machine of a data node with no sentinel, so that a disk fault cannot lose a Sentinel vote. */
const nodeDisk = (random: RandomStream, planContext: PlanContext): string => random.pick(planContext.diskMachines);

const ROW_FACTORIES: Readonly<Record<FaultName, RowFactory | null>> = {
  power: lasting(always, (random, planContext) => ({
    target: anyMachines(random, planContext),
    forMs: randomDurationMs(random, 500),
  })),
  kill: momentary(always, (random, planContext) => ({
    target: anyApp(random, planContext.killableApps) ?? anyServer(random, planContext),
  })),
  pause: lasting(always, (random, planContext) => ({
    target: anyApp(random, planContext.apps) ?? anyServer(random, planContext),
  })),
  slow: lasting(always, (random, planContext) => ({
    target: anyServer(random, planContext),
    with: { times: random.pick([5, 20, 100]) },
  })),
  recreate: lasting(always, (random, planContext) => ({
    target: anyServer(random, planContext),
    forMs: randomDurationMs(random, 500),
  })),
  // Change only one machine's address. In Redis 7.0, two cluster nodes that both change address while partitioned never
  // find each other again.
  newAddress: lasting(
    ({ deployment }) => deployment === 'cluster',
    (random, { damaged }) => ({
      target: damaged.machine,
      forMs: randomDurationMs(random, 500),
      with: { address: addressAt(200 + random.below(50)) },
    }),
  ),
  partition: lasting(always, sides),
  clog: lasting(always, (random, planContext) => ({
    target: anyLinkEnd(random, planContext),
    with: { delayMs: random.pick([10, 100, 500, 2000]) },
  })),
  lossy: lasting(always, (random, planContext) => ({
    target: anyLinkEnd(random, planContext),
    with: { percent: random.pick([1, 10, 30, 60]) },
  })),
  bandwidth: lasting(always, (random, planContext) => ({
    target: anyLinkEnd(random, planContext),
    with: { bytesPerSecond: random.pick([1000, 10_000, 100_000]) },
  })),
  reset: momentary(always, (random, planContext) => ({ target: anyLinkEnd(random, planContext) })),
  clockJump: momentary(always, (random, planContext) => {
    const byMs = random.pick([100, 500, 2000, 10_000, 60_000, CHAOS_BOUNDS.clockJumpMsMax]);
    return {
      target: anyApp(random, planContext.apps) ?? anyServer(random, planContext),
      with: { byMs: random.below(2) === 0 ? byMs : -byMs },
    };
  }),
  drift: lasting(always, (random, planContext) => {
    const ppm = random.pick([100, 1000, 10_000, CHAOS_BOUNDS.driftPpmMax]);
    return {
      target: anyApp(random, planContext.apps) ?? anyServer(random, planContext),
      with: { ppm: random.below(2) === 0 ? ppm : -ppm },
    };
  }),
  silentNames: lasting(always, () => ({})),
  slowNames: lasting(always, (random) => ({ with: { delayMs: random.pick([100, 1000, 4000]) } })),
  wrongName: lasting(always, (random, planContext) => {
    const name = random.pick([...planContext.nodes, ...planContext.sentinels]);
    return { with: random.below(2) === 0 ? { name } : { name, to: random.pick(planContext.nodes) } };
  }),
  slowDisk: lasting(always, (random, planContext) => ({
    target: anyServer(random, planContext),
    with: { byMs: random.pick([50, 500, 3000]) },
  })),
  stuckDisk: lasting(always, (random, planContext) => ({ target: anyServer(random, planContext) })),
  fullDisk: lasting(hasDisks, (random, planContext) => ({
    target: nodeDisk(random, planContext),
    with: { roomBytes: random.pick([0, 1000]) },
  })),
  ioError: lasting(hasNoVotes, (random, planContext) => ({
    target: nodeDisk(random, planContext),
    with: { on: random.pick(['write', 'sync']) },
  })),
  undoneRename: lasting(hasDisks, (random, planContext) => ({ target: nodeDisk(random, planContext) })),
  lyingFsync: withPower(hasNoVotes),
  tornWrites: withPower(hasDisks),
  bitRot: (name) => ({
    name,
    fits: ({ hasAof }) => hasAof,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      return [
        entry(at, 'bitRot', {
          target: planContext.damaged.node,
          with: { file: 'appendonlydir/appendonly.aof.1.incr.aof' },
        }),
        entry(at, 'power', { target: damagedMachine(planContext), forMs: randomDurationMs(random, 500) }),
      ];
    },
  }),
  jitter: null,
  atCommand: null,
  terminate: null,
};

/** The generators of single faults. Reordering them changes the plans that seeds produce. */
export const FAULT_ROWS: readonly ChaosRow[] = Object.entries(ROW_FACTORIES).flatMap(
  ([name, row]) => row?.(name) ?? [],
);

/**
 * Builds the generator of a disk fault followed by a power loss. Without the power loss, the disk fault would have no
 * visible effect.
 */
function withPower(fits: ChaosRow['fits']): RowFactory {
  return (name) => ({
    name,
    fits,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      const forMs = randomDurationMs(random, 1000);
      const powerAt = at + random.below(Math.floor(forMs / CHAOS_BOUNDS.gapMsMin)) * CHAOS_BOUNDS.gapMsMin;
      return [
        entry(at, name, { target: damagedMachine(planContext), forMs }),
        entry(powerAt, 'power', { target: damagedMachine(planContext), forMs: randomDurationMs(random, 500) }),
      ];
    },
  });
}

/** Generates a random fault with a duration, for use in a pair of faults. */
export const randomLastingFault = (
  random: RandomStream,
  planContext: PlanContext,
  at: number,
): ReturnType<typeof entry> => {
  const kind = random.pick(['power', 'pause', 'partition', 'clog']);
  const forMs = randomDurationMs(random, 500);
  if (kind === 'partition') return entry(at, kind, { forMs, ...sides(random, planContext) });
  const target = anyServer(random, planContext);
  return entry(at, kind, {
    target,
    forMs,
    ...(kind === 'clog' ? { with: { delayMs: random.pick([100, 500, 2000]) } } : {}),
  });
};
