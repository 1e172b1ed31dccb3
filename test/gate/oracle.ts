/**
 * A deliberately simple test oracle. It derives a run's data loss, downtime and redundancy only from what its own
 * clients saw (`observers.ts`) and the time of the fault. It shares no code with the write ledger or `sim/analysis/outcome`.
 */
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import {
  type Observations,
  type OracleWriter,
  POLL_MS,
  type Poll,
  TIMEOUT_MS,
  WRITE_MS,
  type Write,
} from './observers.ts';

export interface Loss {
  /** The extent of the loss. `tail` is the last writes before the fault. `discarded` includes writes made after it. */
  readonly kind: 'none' | 'tail' | 'discarded' | 'shard' | 'dataset';
  /** The time from the first lost write to the last. */
  readonly spanMs: number;
  /** Whether writes were still being discarded when the fault ended. */
  readonly isOngoing: boolean;
}

export interface ObservedAvailability {
  readonly recovery: 'recovered' | 'afterRepair' | 'never';
  /** The total duration of all outages. `sinceMs` is the start of the last outage. */
  readonly totalMs: number;
  readonly sinceMs: number;
  /**
   * The allowed difference from another client's downtime: for each outage, one write interval at each end plus a
   * failed connection attempt.
   */
  readonly toleranceMs: number;
}

export type Replicas =
  | { readonly state: 'none' | 'kept' | 'degraded' }
  | { readonly state: 'restored'; readonly atMs: number };

export interface OracleOutcome {
  /** The data loss, or null if some keys could not be read back. */
  readonly loss: Loss | null;
  /** The availability for the most affected writer that is not partitioned. */
  readonly service: ObservedAvailability;
  readonly writers: readonly (OracleWriter & ObservedAvailability)[];
  readonly replicas: Replicas;
  /** Whether some keys could not be read back at the end of the recovery phase. */
  readonly needsRestart: boolean;
}

/**
 * Creates one oracle writer for each zone and partition side that has clients. Returns the writers, and the scenario
 * with each writer added to the same partition groups as those clients.
 */
export const withWriters = (
  scenario: ResolvedScenario,
): { readonly scenario: ResolvedScenario; readonly writers: readonly OracleWriter[] } => {
  const steps = stepsOf(scenario);
  const partitioned = steps.flatMap(groupsOf).flat();
  const places = new Map<string, OracleWriter>();
  for (const { name, zone } of [...scenario.workload.clients, ...scenario.workload.probes]) {
    const isCutOff = partitioned.includes(name);
    const place = `oracle-${zone}${isCutOff ? '-cut-off' : ''}`;
    places.set(place, { name: place, zone, isCutOff, twins: [...(places.get(place)?.twins ?? []), name] });
  }
  const writers = [...places.values()];
  const widened = (group: readonly string[]): readonly string[] => [
    ...group,
    ...writers.filter(({ twins }) => twins.some((twin) => group.includes(twin))).map(({ name }) => name),
  ];
  const plan = steps.map((step) =>
    groupsOf(step).length === 0 ? step : { ...step, with: { ...step.with, groups: groupsOf(step).map(widened) } },
  );
  return { scenario: { ...scenario, plan }, writers };
};

export const stepsOf = ({ name, plan }: ResolvedScenario): readonly PlanEntry[] => {
  if (!Array.isArray(plan)) throw new Error(`${name}: the oracle needs a fixed plan`);
  return plan as readonly PlanEntry[];
};

const groupsOf = (step: PlanEntry): readonly (readonly string[])[] =>
  (step.with?.['groups'] ?? []) as readonly (readonly string[])[];

/**
 * Derives a run's outcome from the observations. `faultMs` is the time of the fault, and `repairMs` the start of the
 * recovery phase.
 */
export const truthOf = (
  { writes, polls, reads }: Observations,
  writers: readonly OracleWriter[],
  faultMs: number,
  repairMs: number,
): OracleOutcome => {
  const shards = [...new Set(writes.map(({ shard }) => shard))];
  const [first = {}, last = first] = reads;
  const found = new Set(Object.values(last).flat());
  const isLost = ({ isAcknowledged, shard, key }: Write): boolean => isAcknowledged && shard in last && !found.has(key);
  const wiped = shards.filter((shard) =>
    writes.filter((one) => one.shard === shard && one.isAcknowledged && one.repliedMs < faultMs).every(isLost),
  );
  // Writes that a later crash destroys do not count as downtime. A shard that lost everything crashed after them.
  const isDiscarded = (one: Write): boolean => isLost(one) && one.sentMs > faultMs && !wiped.includes(one.shard);
  const lost = writes.filter((one) => isLost(one) && one.sentMs < repairMs);
  const times = lost.map(({ repliedMs }) => repliedMs);
  const loss: Loss = {
    kind:
      lost.length === 0
        ? 'none'
        : wiped.length === shards.length
          ? 'dataset'
          : wiped.length > 0
            ? 'shard'
            : lost.some(isDiscarded)
              ? 'discarded'
              : 'tail',
    spanMs: lost.length === 0 ? 0 : Math.max(...times) - Math.min(...times),
    isOngoing: lost.some(({ sentMs }) => sentMs >= repairMs - WRITE_MS),
  };
  const served = writers.map((writer) => {
    const lanes = shards.map((shard) =>
      writes
        .filter((one) => one.writer === writer.name && one.shard === shard)
        .sort((left, right) => left.sentMs - right.sentMs),
    );
    return { ...writer, ...serviceOf(lanes, (one) => one.isAcknowledged && !isDiscarded(one), repairMs) };
  });
  const [service] = served
    .filter(({ isCutOff }) => !isCutOff)
    .sort(
      (left, right) =>
        RECOVERIES.indexOf(right.recovery) - RECOVERIES.indexOf(left.recovery) || right.totalMs - left.totalMs,
    );
  if (service === undefined || !writes.some((one) => one.isAcknowledged && one.repliedMs < faultMs))
    throw new Error('the oracle was not served before the fault');
  return {
    loss: shards.every((shard) => shard in last) ? loss : null,
    service,
    writers: served,
    replicas: replicasOf(polls, shards.length, faultMs),
    needsRestart: !shards.every((shard) => shard in first),
  };
};

const RECOVERIES: readonly ObservedAvailability['recovery'][] = ['recovered', 'afterRepair', 'never'];

interface Outage {
  readonly fromMs: number;
  toMs: number;
}

/** Returns a writer's availability. `lanes` has its writes to each shard in order. An outage of any shard counts. */
const serviceOf = (
  lanes: readonly (readonly Write[])[],
  isService: (write: Write) => boolean,
  repairMs: number,
): ObservedAvailability => {
  const started = lanes.map((lane) => lane.slice(lane.findIndex(({ isAcknowledged }) => isAcknowledged) + 1));
  const outages: Outage[] = [];
  for (const outage of started
    .flatMap((lane) => outagesOf(lane, isService))
    .sort((left, right) => left.fromMs - right.fromMs)) {
    const previous = outages.at(-1);
    if (previous !== undefined && outage.fromMs <= previous.toMs) previous.toMs = Math.max(previous.toMs, outage.toMs);
    else outages.push(outage);
  }
  // Ignore temporary outages that begin in the recovery phase. The repair causes them, after the clients have stopped.
  const counted = outages.filter(({ fromMs, toMs }) => fromMs < repairMs || toMs === Infinity);
  const { fromMs = 0, toMs = 0 } = counted.at(-1) ?? {};
  const waitMs = Math.min(
    TIMEOUT_MS,
    Math.max(
      ...started
        .flat()
        .filter(({ sentMs }) => sentMs < repairMs)
        .map(({ sentMs, repliedMs }) => repliedMs - sentMs),
    ),
  );
  // A cluster client can wait for a dead node twice: once to fetch the slot map, and once to write.
  const attempts = lanes.length > 1 ? 2 : 1;
  return {
    recovery: toMs === Infinity ? 'never' : toMs > repairMs ? 'afterRepair' : 'recovered',
    sinceMs: fromMs,
    totalMs: counted.reduce((sum, outage) => sum + outage.toMs - outage.fromMs, 0),
    toleranceMs: Math.max(1, counted.length) * (2 * WRITE_MS + attempts * waitMs),
  };
};

/** Returns the outages, each from sending a failed write to the reply to the next successful write. */
const outagesOf = (lane: readonly Write[], isService: (write: Write) => boolean): readonly Outage[] => {
  const outages: Outage[] = [];
  for (const write of lane) {
    const open = outages.find(({ toMs }) => toMs === Infinity);
    if (open === undefined && !isService(write)) outages.push({ fromMs: write.sentMs, toMs: Infinity });
    if (open !== undefined && isService(write)) open.toMs = write.repliedMs;
  }
  return outages;
};

const replicasOf = (polls: readonly Poll[], shards: number, faultMs: number): Replicas => {
  const servers = Math.max(0, ...polls.map((poll) => Object.keys(poll.servers).length));
  if (servers <= shards) return { state: 'none' };
  const lastBad = polls.findLast(
    (poll, index) => poll.atMs > faultMs && !isInSync(poll, polls[index - 1], servers, shards),
  );
  return lastBad === undefined
    ? { state: 'kept' }
    : lastBad === polls.at(-1)
      ? { state: 'degraded' }
      : { state: 'restored', atMs: lastBad.atMs + POLL_MS / 2 };
};

/**
 * Returns whether all servers replied, each shard has one primary, and each replica has reached its primary's offset of
 * the previous poll.
 */
const isInSync = (poll: Poll, previous: Poll | undefined, servers: number, shards: number): boolean => {
  const infos = Object.entries(poll.servers);
  const primaries = infos.filter(([, info]) => info['role'] === 'master');
  return (
    infos.length === servers &&
    primaries.length === shards &&
    infos.every(
      ([, info]) =>
        info['role'] === 'master' ||
        (info['master_link_status'] === 'up' &&
          primaries.some(
            ([name, primary]) =>
              primary['master_replid'] === info['master_replid'] &&
              Number(info['slave_repl_offset']) >=
                Math.min(
                  Number(primary['master_repl_offset']),
                  Number(previous?.servers[name]?.['master_repl_offset'] ?? 0),
                ),
          )),
    )
  );
};
