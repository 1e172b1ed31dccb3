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
  type Ground,
  type Parts,
  type Shape,
  anyApp,
  anyEnd,
  anybody,
  entry,
  lengthFrom,
  timeIn,
} from './ground.ts';
import type { FaultName } from '../../text/kindName.ts';

const always = (): boolean => true;

type Drawing = (name: string) => ChaosRow;

/** Builds the generator of a fault with a random start time and duration. */
const lasting =
  (fits: ChaosRow['fits'], parts: (draws: RandomStream, ground: Ground) => Parts): Drawing =>
  (name) => ({
    name,
    fits,
    draw: (draws, ground) => {
      const at = timeIn(draws, ground);
      const drawn = parts(draws, ground);
      return [entry(at, name, { forMs: lengthFrom(draws), ...drawn })];
    },
  });

/** Builds the generator of an instantaneous fault at a random time. */
const momentary =
  (fits: ChaosRow['fits'], parts: (draws: RandomStream, ground: Ground) => Parts): Drawing =>
  (name) => ({ name, fits, draw: (draws, ground) => [entry(timeIn(draws, ground), name, parts(draws, ground))] });

/** Picks a random target: a machine, a zone or a minority of the machines. */
const anyMachines = (draws: RandomStream, ground: Ground): string => {
  const choice = draws.below(6);
  if (choice === 0 && ground.zones.length > 1) return `zone ${draws.pick(ground.zones)}`;
  if (choice === 1 && ground.machines.length > 2) return 'a minority of the machines';
  return anybody(draws, ground);
};

/** Picks the machines to partition from all others, sometimes with clients on their side. */
const apart = (draws: RandomStream, ground: Ground): readonly string[] => {
  const app = anyApp(draws, ground.apps);
  if (app !== undefined) return [app];
  const who = anyMachines(draws, ground);
  const zone = /^zone (.+)$/.exec(who)?.[1];
  if (zone !== undefined) return [who, `the clients of zone ${zone}`];
  return ground.clients.length > 0 && draws.below(2) === 0 ? [who, draws.pick(ground.clients)] : [who];
};

const sides = (draws: RandomStream, ground: Ground): Parts => {
  const first = apart(draws, ground);
  const isOneWay = draws.below(4) === 0;
  const isThree = !isOneWay && ground.nodes.length > 2 && draws.below(5) === 0;
  const groups = isThree ? [first, [draws.pick(ground.nodes)], [THE_OTHERS]] : [first, [THE_OTHERS]];
  return {
    with: isOneWay ? { groups: draws.below(2) === 0 ? groups : [...groups].reverse(), oneWay: true } : { groups },
  };
};

/** Whether disk faults are allowed. They are safe in a cluster, where a node exits if it cannot save nodes.conf. */
const hasDisks = ({ hasPlainDisks, deployment }: Shape): boolean => hasPlainDisks || deployment === 'cluster';

const hit = ({ damaged }: Ground): string => damaged.machine;
const hasNoVotes = ({ hasPlainDisks }: Shape): boolean => hasPlainDisks;

/** Picks the machine of a data node with no sentinel, so that a disk fault cannot lose a Sentinel vote. */
const nodeDisk = (draws: RandomStream, ground: Ground): string => draws.pick(ground.diskMachines);

const DRAWINGS: Readonly<Record<FaultName, Drawing | null>> = {
  power: lasting(always, (draws, ground) => ({ target: anyMachines(draws, ground), forMs: lengthFrom(draws, 500) })),
  kill: momentary(always, (draws, ground) => ({
    target: anyApp(draws, ground.killableApps) ?? anybody(draws, ground),
  })),
  pause: lasting(always, (draws, ground) => ({ target: anyApp(draws, ground.apps) ?? anybody(draws, ground) })),
  slow: lasting(always, (draws, ground) => ({
    target: anybody(draws, ground),
    with: { times: draws.pick([5, 20, 100]) },
  })),
  recreate: lasting(always, (draws, ground) => ({ target: anybody(draws, ground), forMs: lengthFrom(draws, 500) })),
  // If two nodes change their addresses while they cannot reach each other, they never find each other again. Redis 7.0
  // has this flaw.
  newAddress: lasting(
    ({ deployment }) => deployment === 'cluster',
    (draws, { damaged }) => ({
      target: damaged.machine,
      forMs: lengthFrom(draws, 500),
      with: { address: addressAt(200 + draws.below(50)) },
    }),
  ),
  partition: lasting(always, sides),
  clog: lasting(always, (draws, ground) => ({
    target: anyEnd(draws, ground),
    with: { delayMs: draws.pick([10, 100, 500, 2000]) },
  })),
  lossy: lasting(always, (draws, ground) => ({
    target: anyEnd(draws, ground),
    with: { percent: draws.pick([1, 10, 30, 60]) },
  })),
  bandwidth: lasting(always, (draws, ground) => ({
    target: anyEnd(draws, ground),
    with: { bytesPerSecond: draws.pick([1000, 10_000, 100_000]) },
  })),
  reset: momentary(always, (draws, ground) => ({ target: anyEnd(draws, ground) })),
  clockJump: momentary(always, (draws, ground) => {
    const byMs = draws.pick([100, 500, 2000, 10_000, 60_000, CHAOS_BOUNDS.clockJumpMsMax]);
    return {
      target: anyApp(draws, ground.apps) ?? anybody(draws, ground),
      with: { byMs: draws.below(2) === 0 ? byMs : -byMs },
    };
  }),
  drift: lasting(always, (draws, ground) => {
    const ppm = draws.pick([100, 1000, 10_000, CHAOS_BOUNDS.driftPpmMax]);
    return {
      target: anyApp(draws, ground.apps) ?? anybody(draws, ground),
      with: { ppm: draws.below(2) === 0 ? ppm : -ppm },
    };
  }),
  silentNames: lasting(always, () => ({})),
  slowNames: lasting(always, (draws) => ({ with: { delayMs: draws.pick([100, 1000, 4000]) } })),
  wrongName: lasting(always, (draws, ground) => {
    const name = draws.pick([...ground.nodes, ...ground.sentinels]);
    return { with: draws.below(2) === 0 ? { name } : { name, to: draws.pick(ground.nodes) } };
  }),
  slowDisk: lasting(always, (draws, ground) => ({
    target: anybody(draws, ground),
    with: { byMs: draws.pick([50, 500, 3000]) },
  })),
  stuckDisk: lasting(always, (draws, ground) => ({ target: anybody(draws, ground) })),
  fullDisk: lasting(hasDisks, (draws, ground) => ({
    target: nodeDisk(draws, ground),
    with: { roomBytes: draws.pick([0, 1000]) },
  })),
  ioError: lasting(hasNoVotes, (draws, ground) => ({
    target: nodeDisk(draws, ground),
    with: { on: draws.pick(['write', 'sync']) },
  })),
  undoneRename: lasting(hasDisks, (draws, ground) => ({ target: nodeDisk(draws, ground) })),
  lyingFsync: withPower(hasNoVotes),
  tornWrites: withPower(hasDisks),
  bitRot: (name) => ({
    name,
    fits: ({ hasAof }) => hasAof,
    draw: (draws, ground) => {
      const at = timeIn(draws, ground);
      return [
        entry(at, 'bitRot', { target: ground.damaged.node, with: { file: 'appendonlydir/appendonly.aof.1.incr.aof' } }),
        entry(at, 'power', { target: hit(ground), forMs: lengthFrom(draws, 500) }),
      ];
    },
  }),
  jitter: null,
  terminate: null,
};

/** The generators of single faults. Reordering them changes the plans that seeds produce. */
export const FAULT_ROWS: readonly ChaosRow[] = Object.entries(DRAWINGS).flatMap(([name, row]) => row?.(name) ?? []);

/** Builds the generator of a disk fault followed by a power loss, without which the fault would go unnoticed. */
function withPower(fits: ChaosRow['fits']): Drawing {
  return (name) => ({
    name,
    fits,
    draw: (draws, ground) => {
      const at = timeIn(draws, ground);
      const forMs = lengthFrom(draws, 1000);
      const powerAt = at + draws.below(Math.floor(forMs / CHAOS_BOUNDS.gapMsMin)) * CHAOS_BOUNDS.gapMsMin;
      return [
        entry(at, name, { target: hit(ground), forMs }),
        entry(powerAt, 'power', { target: hit(ground), forMs: lengthFrom(draws, 500) }),
      ];
    },
  });
}

/** Generates a random fault with a duration, for use in a pair of faults. */
export const drawLasting = (draws: RandomStream, ground: Ground, at: number): ReturnType<typeof entry> => {
  const kind = draws.pick(['power', 'pause', 'partition', 'clog']);
  const forMs = lengthFrom(draws, 500);
  if (kind === 'partition') return entry(at, kind, { forMs, ...sides(draws, ground) });
  const target = anybody(draws, ground);
  return entry(at, kind, {
    target,
    forMs,
    ...(kind === 'clog' ? { with: { delayMs: draws.pick([100, 500, 2000]) } } : {}),
  });
};
