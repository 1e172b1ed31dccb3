/**
 * Generators of single faults for chaos plans, which choose the target, duration and severity. Sentinels and cluster
 * nodes store their votes on disk, so their disks never ignore fsync or lose data: a double vote would then be the
 * disk's fault, not that of Redis.
 */
import type { RandomStream } from '../../random/streams.ts';
import { addressAt } from '../../topology/addresses.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import {
  type ChaosRow,
  type PlanContext,
  type StepFields,
  type TopologyTraits,
  anyApp,
  anyLinkEnd,
  anyServer,
  entry,
  randomDurationMs,
  randomTimeMs,
} from './ground.ts';
import type { FaultName } from '../../text/kindName.ts';

const always = (): boolean => true;

type RowFactory = (name: string) => ChaosRow;

/** Builds the generator of a fault with a random start time and duration. */
const lasting =
  (fits: ChaosRow['fits'], parts: (draws: RandomStream, planContext: PlanContext) => StepFields): RowFactory =>
  (name) => ({
    name,
    fits,
    draw: (draws, planContext) => {
      const at = randomTimeMs(draws, planContext);
      const drawn = parts(draws, planContext);
      return [entry(at, name, { forMs: randomDurationMs(draws), ...drawn })];
    },
  });

/** Builds the generator of an instantaneous fault at a random time. */
const momentary =
  (fits: ChaosRow['fits'], parts: (draws: RandomStream, planContext: PlanContext) => StepFields): RowFactory =>
  (name) => ({
    name,
    fits,
    draw: (draws, planContext) => [entry(randomTimeMs(draws, planContext), name, parts(draws, planContext))],
  });

/** Picks a random target: a machine, a zone or a minority of the machines. */
const anyMachines = (draws: RandomStream, planContext: PlanContext): string => {
  const choice = draws.below(6);
  if (choice === 0 && planContext.zones.length > 1) return `zone ${draws.pick(planContext.zones)}`;
  if (choice === 1 && planContext.machines.length > 2) return 'a minority of the machines';
  return anyServer(draws, planContext);
};

/** Picks the machines to partition from all others, sometimes with clients on their side. */
const isolatedGroup = (draws: RandomStream, planContext: PlanContext): readonly string[] => {
  const app = anyApp(draws, planContext.apps);
  if (app !== undefined) return [app];
  const who = anyMachines(draws, planContext);
  const zone = /^zone (.+)$/.exec(who)?.[1];
  if (zone !== undefined) return [who, `the clients of zone ${zone}`];
  return planContext.clients.length > 0 && draws.below(2) === 0 ? [who, draws.pick(planContext.clients)] : [who];
};

const sides = (draws: RandomStream, planContext: PlanContext): StepFields => {
  const first = isolatedGroup(draws, planContext);
  const isOneWay = draws.below(4) === 0;
  const isThree = !isOneWay && planContext.nodes.length > 2 && draws.below(5) === 0;
  const groups = isThree ? [first, [draws.pick(planContext.nodes)], [THE_OTHERS]] : [first, [THE_OTHERS]];
  return {
    with: isOneWay ? { groups: draws.below(2) === 0 ? groups : [...groups].reverse(), oneWay: true } : { groups },
  };
};

/** Whether disk faults are allowed. They are safe in a cluster, where a node exits if it cannot save nodes.conf. */
const hasDisks = ({ hasPlainDisks, deployment }: TopologyTraits): boolean => hasPlainDisks || deployment === 'cluster';

const damagedMachine = ({ damaged }: PlanContext): string => damaged.machine;
const hasNoVotes = ({ hasPlainDisks }: TopologyTraits): boolean => hasPlainDisks;

/** Picks the machine of a data node with no sentinel, so that a disk fault cannot lose a Sentinel vote. */
const nodeDisk = (draws: RandomStream, planContext: PlanContext): string => draws.pick(planContext.diskMachines);

const ROW_FACTORIES: Readonly<Record<FaultName, RowFactory | null>> = {
  power: lasting(always, (draws, planContext) => ({
    target: anyMachines(draws, planContext),
    forMs: randomDurationMs(draws, 500),
  })),
  kill: momentary(always, (draws, planContext) => ({
    target: anyApp(draws, planContext.killableApps) ?? anyServer(draws, planContext),
  })),
  pause: lasting(always, (draws, planContext) => ({
    target: anyApp(draws, planContext.apps) ?? anyServer(draws, planContext),
  })),
  slow: lasting(always, (draws, planContext) => ({
    target: anyServer(draws, planContext),
    with: { times: draws.pick([5, 20, 100]) },
  })),
  recreate: lasting(always, (draws, planContext) => ({
    target: anyServer(draws, planContext),
    forMs: randomDurationMs(draws, 500),
  })),
  // If two nodes change their addresses while they cannot reach each other, they never find each other again. Redis 7.0
  // has this flaw.
  newAddress: lasting(
    ({ deployment }) => deployment === 'cluster',
    (draws, { damaged }) => ({
      target: damaged.machine,
      forMs: randomDurationMs(draws, 500),
      with: { address: addressAt(200 + draws.below(50)) },
    }),
  ),
  partition: lasting(always, sides),
  clog: lasting(always, (draws, planContext) => ({
    target: anyLinkEnd(draws, planContext),
    with: { delayMs: draws.pick([10, 100, 500, 2000]) },
  })),
  lossy: lasting(always, (draws, planContext) => ({
    target: anyLinkEnd(draws, planContext),
    with: { percent: draws.pick([1, 10, 30, 60]) },
  })),
  bandwidth: lasting(always, (draws, planContext) => ({
    target: anyLinkEnd(draws, planContext),
    with: { bytesPerSecond: draws.pick([1000, 10_000, 100_000]) },
  })),
  reset: momentary(always, (draws, planContext) => ({ target: anyLinkEnd(draws, planContext) })),
  clockJump: momentary(always, (draws, planContext) => {
    const byMs = draws.pick([100, 500, 2000, 10_000, 60_000, CHAOS_BOUNDS.clockJumpMsMax]);
    return {
      target: anyApp(draws, planContext.apps) ?? anyServer(draws, planContext),
      with: { byMs: draws.below(2) === 0 ? byMs : -byMs },
    };
  }),
  drift: lasting(always, (draws, planContext) => {
    const ppm = draws.pick([100, 1000, 10_000, CHAOS_BOUNDS.driftPpmMax]);
    return {
      target: anyApp(draws, planContext.apps) ?? anyServer(draws, planContext),
      with: { ppm: draws.below(2) === 0 ? ppm : -ppm },
    };
  }),
  silentNames: lasting(always, () => ({})),
  slowNames: lasting(always, (draws) => ({ with: { delayMs: draws.pick([100, 1000, 4000]) } })),
  wrongName: lasting(always, (draws, planContext) => {
    const name = draws.pick([...planContext.nodes, ...planContext.sentinels]);
    return { with: draws.below(2) === 0 ? { name } : { name, to: draws.pick(planContext.nodes) } };
  }),
  slowDisk: lasting(always, (draws, planContext) => ({
    target: anyServer(draws, planContext),
    with: { byMs: draws.pick([50, 500, 3000]) },
  })),
  stuckDisk: lasting(always, (draws, planContext) => ({ target: anyServer(draws, planContext) })),
  fullDisk: lasting(hasDisks, (draws, planContext) => ({
    target: nodeDisk(draws, planContext),
    with: { roomBytes: draws.pick([0, 1000]) },
  })),
  ioError: lasting(hasNoVotes, (draws, planContext) => ({
    target: nodeDisk(draws, planContext),
    with: { on: draws.pick(['write', 'sync']) },
  })),
  undoneRename: lasting(hasDisks, (draws, planContext) => ({ target: nodeDisk(draws, planContext) })),
  lyingFsync: withPower(hasNoVotes),
  tornWrites: withPower(hasDisks),
  bitRot: (name) => ({
    name,
    fits: ({ hasAof }) => hasAof,
    draw: (draws, planContext) => {
      const at = randomTimeMs(draws, planContext);
      return [
        entry(at, 'bitRot', {
          target: planContext.damaged.node,
          with: { file: 'appendonlydir/appendonly.aof.1.incr.aof' },
        }),
        entry(at, 'power', { target: damagedMachine(planContext), forMs: randomDurationMs(draws, 500) }),
      ];
    },
  }),
  jitter: null,
  terminate: null,
};

/** The generators of single faults. Reordering them changes the plans that seeds produce. */
export const FAULT_ROWS: readonly ChaosRow[] = Object.entries(ROW_FACTORIES).flatMap(
  ([name, row]) => row?.(name) ?? [],
);

/** Builds the generator of a disk fault followed by a power loss, without which the fault would go unnoticed. */
function withPower(fits: ChaosRow['fits']): RowFactory {
  return (name) => ({
    name,
    fits,
    draw: (draws, planContext) => {
      const at = randomTimeMs(draws, planContext);
      const forMs = randomDurationMs(draws, 1000);
      const powerAt = at + draws.below(Math.floor(forMs / CHAOS_BOUNDS.gapMsMin)) * CHAOS_BOUNDS.gapMsMin;
      return [
        entry(at, name, { target: damagedMachine(planContext), forMs }),
        entry(powerAt, 'power', { target: damagedMachine(planContext), forMs: randomDurationMs(draws, 500) }),
      ];
    },
  });
}

/** Generates a random fault with a duration, for use in a pair of faults. */
export const randomLastingFault = (
  draws: RandomStream,
  planContext: PlanContext,
  at: number,
): ReturnType<typeof entry> => {
  const kind = draws.pick(['power', 'pause', 'partition', 'clog']);
  const forMs = randomDurationMs(draws, 500);
  if (kind === 'partition') return entry(at, kind, { forMs, ...sides(draws, planContext) });
  const target = anyServer(draws, planContext);
  return entry(at, kind, {
    target,
    forMs,
    ...(kind === 'clog' ? { with: { delayMs: draws.pick([100, 500, 2000]) } } : {}),
  });
};
