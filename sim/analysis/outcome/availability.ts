/**
 * The downtime of each group of clients, and of the deployment.
 *
 * An availability probe is a client that writes and reads at short intervals. The probes in a zone measure the downtime
 * for the clients in that zone, and form one group with them. A client that had more downtime than the probes forms its
 * own group, and so does each application instance. The deployment's downtime is that of the most affected group,
 * excluding groups that a fault isolated.
 */
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { said } from '../../../engine/index.ts';
import { instant } from '../../base/text/formatValues.ts';
import { groupBy } from '../../base/groupBy.ts';
import {
  type Availability,
  type ClientGroup,
  type Downtime,
  type Measurement,
  type Span,
  measured,
  notMeasured,
  statement,
} from '../../model/results/outcome.ts';
import { type PartitionSpan, sideOf } from './partitions.ts';
import type { AppReport, OutageSource } from '../../model/report.ts';
import { compareSeverity, downtimeSeverity, withUnresumed, worstDowntimeOf, worstOf } from './severity.ts';
import { LATE_MS, covers, endOf, lengthWithin, unionOf, without } from './spans.ts';

/** The outages that one availability probe, client or application experienced. */
export interface ServiceRecord {
  readonly name: string;
  /** All outages, including the periods in which acknowledged writes were later discarded. */
  readonly outages: readonly Span[];
  readonly discarded: readonly Span[];
}

export interface ZonedService extends ServiceRecord {
  readonly zone: string;
}

export interface ClientService extends ZonedService {
  /** When the client sent its first write (`fromMs`) and its last write (`toMs`). */
  readonly fromMs: number;
  readonly toMs: number;
  /** When the workload stops the client, if it sets a time. */
  readonly untilMs?: number | undefined;
  /** The client's usual interval between writes to one shard, which limits the precision of its measurement. */
  readonly resolutionMs: number;
  /** Whether a replica rejected one of the client's writes. */
  readonly hasMetReplica: boolean;
  /** Whether the client connects to a fixed address that no availability probe uses. */
  readonly hasOwnAddress?: boolean;
}

export interface AppService extends ServiceRecord {
  /** Why the application's downtime cannot be measured, or null if it can. */
  readonly unmeasured: Phrase | null;
  /** The total length of the outages, excluding periods of discarded writes. An open outage counts to the run's end. */
  readonly unservedMs: number;
  /** The command and server at which each of the longest outages began, the longest first. */
  readonly sources: readonly OutageSource[];
  readonly progress?: AppReport['progress'];
  readonly otherWork?: Phrase | null;
  /** Names work that may have died unseen, if there is any. */
  readonly unresumed?: Phrase | null;
}

export interface AvailabilityEvidence {
  readonly probes: readonly ZonedService[];
  readonly clients: readonly ClientService[];
  readonly apps: readonly AppService[];
  readonly partitions: readonly PartitionSpan[];
  /** Machines and processes that a fault hit. */
  readonly targets: ReadonlySet<string>;
  /**
   * The times at which a server was killed while it served clients. Empty unless some server is in a sync or load loop
   * that would continue after the run.
   */
  readonly loopKillsMs?: readonly number[];
  /** The periods in which a managed service's endpoint pointed to no working primary. */
  readonly interruptions?: readonly Span[] | undefined;
  /** When the last step of the plan took effect. */
  readonly lastStepMs?: number;
  /**
   * When the remaining faults were ended so that the deployment could recover (`repairMs`), and when the time allowed
   * for that recovery was over (`endMs`).
   */
  readonly repairMs: number;
  readonly endMs: number;
}

/** A client group, together with its side in each network partition. */
type SidedGroup = Omit<ClientGroup, 'isCutOff'> & { readonly side: string };

export const availabilityOf = ({
  probes,
  clients,
  apps,
  partitions,
  targets,
  loopKillsMs = [],
  interruptions,
  lastStepMs = 0,
  repairMs,
  endMs,
}: AvailabilityEvidence): Availability => {
  const sideFor = (name: string): string => partitions.map((partition) => sideOf(partition, name)).join();
  const group = (kind: ClientGroup['kind'], name: string, services: readonly ServiceRecord[]): SidedGroup => {
    const outages = withEndlessLoop(unionOf(services.flatMap((service) => service.outages)), loopKillsMs);
    return {
      kind,
      name,
      members: services.map((service) => service.name),
      side: sideFor(services[0]?.name ?? name),
      downtime: measured(downtimeOf(outages, repairMs)),
      outages,
      discarded: unionOf(services.flatMap(({ discarded }) => discarded)),
    };
  };
  const zones = groupBy(probes, ({ zone }) => zone).map((here) => group('zone', here[0].zone, here));
  const zoneOf = (client: ClientService): SidedGroup | undefined =>
    zones.find(({ name, side }) => name === client.zone && side === sideFor(client.name));
  const alike = clients.filter((client) => matchesZone(client, zoneOf(client)));
  const builtIn = [
    ...zones.map((zone) => ({
      ...zone,
      members: [...alike.filter((client) => zoneOf(client) === zone).map(({ name }) => name), ...zone.members],
    })),
    ...clients
      .filter((client) => !alike.includes(client))
      .map((client) =>
        unlessStopped(
          group('client', client.name, [withEstimatedEnd(client, zoneOf(client), partitions)]),
          client,
          repairMs,
          endMs <= repairMs || (probes.length > 0 && !mayHaveRecovered(client, zones)),
        ),
      ),
  ];
  const main = mainSide(builtIn, zones.length > 0 ? zones : builtIn);
  const instances = apps.map((app): SidedGroup => {
    const own = group('application', app.name, [app]);
    const of = (outages: readonly Span[]): Measurement<Downtime> =>
      app.unmeasured === null ? measured(downtimeOf(outages, repairMs)) : notMeasured(app.unmeasured);
    const beyond = interruptions && { beyondDelay: of(without(own.outages, interruptions)) };
    return { ...own, downtime: withUnresumed(of(own.outages), app.unresumed && statement(app.unresumed)), ...beyond };
  });
  const isHit = ({ name, side }: SidedGroup): boolean => targets.has(name) || (main !== undefined && side !== main);
  const groups = [
    ...builtIn.map((one) => toClientGroup(one, one.side !== main)),
    // Exclude instances that a fault hit directly from the overall downtime, unless it hit every instance.
    ...instances.map((instance) => toClientGroup(instance, isHit(instance) && !instances.every(isHit))),
  ];
  const downtime = worstDowntime(groups);
  const isUnwatched =
    probes.length + apps.length === 0 &&
    downtime.measured &&
    'totalMs' in downtime.value &&
    clients.every(({ toMs }) => toMs < lastStepMs);
  const unwatched = isUnwatched && notMeasured(phrase('unmeasured.unwatched', { at: instant(lastStepMs) }));
  return { downtime: unwatched || downtime, groups, endMs };
};

/**
 * Marks a client's downtime as not measured if the client stopped during an outage, since it never saw the outage end.
 * The downtime stays measured if the client ran until the faults were ended (`repairMs`), and the outage is known to
 * last to the end of the run (`isEndless`).
 */
const unlessStopped = (group: SidedGroup, client: ClientService, repairMs: number, isEndless: boolean): SidedGroup => {
  const { name, untilMs = Infinity } = client;
  const last = group.outages.at(-1);
  if (last?.toMs !== null || (untilMs >= repairMs && isEndless)) return group;
  const why = said`${name} was not served from ${instant(last.fromMs)} until it stopped at ${instant(Math.min(untilMs, repairMs))}`;
  return { ...group, downtime: notMeasured(why) };
};

/**
 * If a restart loop caused two or more outages, marks the last of them as endless. The server would be killed again
 * after the run. `killsMs` lists the times at which the loop killed a server.
 */
const withEndlessLoop = (outages: readonly Span[], killsMs: readonly number[]): readonly Span[] => {
  const caused = outages.filter((span) =>
    killsMs.some((atMs) => covers({ ...span, fromMs: span.fromMs - LATE_MS }, atMs)),
  );
  const last = caused.at(-1);
  return last === undefined || caused.length < 2
    ? outages
    : [...outages.slice(0, outages.indexOf(last)), { ...last, toMs: null }];
};

const toClientGroup = ({ side: _side, ...group }: SidedGroup, isCutOff: boolean): ClientGroup => ({
  ...group,
  isCutOff,
});

/** Returns the client group with the worst downtime, among the groups that no fault isolated. */
export const worstGroup = (groups: readonly ClientGroup[]): ClientGroup | undefined =>
  worstOf(
    groups.filter(({ isCutOff }) => !isCutOff),
    ({ downtime }) => downtimeSeverity(downtime),
  );

export const worstDowntime = (groups: readonly ClientGroup[]): Measurement<Downtime> =>
  worstDowntimeOf(groups.flatMap(({ isCutOff, downtime }) => (isCutOff ? [] : [downtime]))) ??
  notMeasured(phrase('unmeasured.noClients'));

export interface DowntimeLengths {
  /** The deployment's downtime, or `null` if it was not measured. An open outage counts up to the end of the run. */
  readonly downtimeMs: number | null;
  /** The downtime of the most affected clients that a fault isolated. Absent if they had no downtime. */
  readonly cutOffMs?: number;
}

/** Returns the downtime as plain numbers, for rankings, distributions and charts. */
export const downtimeLengths = ({ groups, endMs }: Availability): DowntimeLengths => {
  const known = groups.filter(({ downtime }) => downtime.measured);
  const lengthOf = ({ outages }: ClientGroup): number => lengthWithin(outages, 0, endMs);
  const worst = worstGroup(known);
  const cutOffMs = Math.max(0, ...known.filter(({ isCutOff }) => isCutOff).map(lengthOf));
  return { downtimeMs: worst === undefined ? null : lengthOf(worst), ...(cutOffMs === 0 ? {} : { cutOffMs }) };
};

export const downtimeOf = (outages: readonly Span[], repairMs: number): Downtime => {
  const last = outages.at(-1);
  if (last === undefined) return { recovery: 'uninterrupted', totalMs: 0 };
  const besides = (span: Span): number =>
    lengthWithin(
      outages.filter((other) => other !== span),
      0,
      Infinity,
    );
  if (last.toMs === null) return { recovery: 'never', sinceMs: Math.floor(last.fromMs), otherMs: besides(last) };
  const unrepaired = outages.find((span) => covers(span, repairMs));
  return unrepaired === undefined
    ? { recovery: 'recovered', totalMs: lengthWithin(outages, 0, last.toMs) }
    : {
        recovery: 'afterRepair',
        sinceMs: Math.floor(unrepaired.fromMs),
        untilMs: Math.ceil(endOf(unrepaired)),
        otherMs: besides(unrepaired),
      };
};

/**
 * Returns the majority side of the network partitions: the side with the most client groups from `voters`. A tie goes
 * to the side with less downtime.
 */
const mainSide = (groups: readonly SidedGroup[], voters: readonly SidedGroup[]): string | undefined => {
  const sides = groupBy(voters, ({ side }) => side).map((members) => {
    const [{ side }] = members;
    const worst =
      worstOf(
        groups.filter((group) => group.side === side),
        ({ downtime }) => downtimeSeverity(downtime),
      ) ?? members[0];
    return { side, size: members.length, severity: downtimeSeverity(worst.downtime) };
  });
  return sides.sort((left, right) => right.size - left.size || compareSeverity(left.severity, right.severity))[0]?.side;
};

/**
 * Returns whether a client is still failing at the end because its fixed address leads to a replica. The availability
 * probes use other addresses, so their recovery does not show that this client recovered.
 */
const isStranded = ({ hasMetReplica, hasOwnAddress = false, outages }: ClientService): boolean =>
  hasMetReplica && hasOwnAddress && outages.at(-1)?.toMs === null;

/** Whether the service returned only after a client's last write, so that the client may have recovered with it. */
const mayHaveRecovered = (client: ClientService, zones: readonly SidedGroup[]): boolean =>
  !isStranded(client) &&
  zones.some(({ outages }) => outages.some((span) => span.toMs !== null && covers(span, client.toMs)));

/** Whether a client had no more downtime than the availability probes in its zone, within its measuring precision. */
const matchesZone = (client: ClientService, zone: SidedGroup | undefined): boolean => {
  if (zone === undefined || isStranded(client)) return false;
  const { outages, fromMs, toMs, resolutionMs } = client;
  const ownMs = lengthWithin(outages, fromMs, toMs);
  // A proxy can send one client to a replica and the probes to the primary.
  if (client.hasMetReplica && ownMs > 0 && zone.outages.length === 0) return false;
  const excessMs =
    lengthWithin(unionOf([...outages, ...zone.outages]), fromMs, toMs) - lengthWithin(zone.outages, fromMs, toMs);
  // A client without downtime, such as one that uses only unaffected shards, needs no group of its own.
  return ownMs === 0 || excessMs <= (LATE_MS + resolutionMs) * Math.max(1, zone.outages.length);
};

/**
 * Estimates the end of an outage that was still in progress when the client stopped. Clients stop when the faults are
 * ended, but availability probes keep running. If the probes in the client's zone had the same outage, it ends when
 * theirs does. If a partition separates the client from those probes, the outage lasts until the partition ends.
 */
const withEstimatedEnd = (
  client: ClientService,
  zone: SidedGroup | undefined,
  partitions: readonly PartitionSpan[],
): ServiceRecord => {
  const { name, outages, discarded, toMs } = client;
  if (zone !== undefined && isStranded(client)) return { name, outages, discarded };
  const isolating =
    zone === undefined
      ? partitions.find((partition) => covers(partition, toMs) && sideOf(partition, name) >= 0)
      : undefined;
  const endMs =
    isolating === undefined ? (zone?.outages.find((span) => covers(span, toMs))?.toMs ?? null) : isolating.toMs + 1;
  return { name, outages: outages.map((span) => (span.toMs === null ? { ...span, toMs: endMs } : span)), discarded };
};

/**
 * Returns the longest time for which the writes of a zone's availability probes were acknowledged but later discarded.
 * Returns 0 if that time is below `LATE_MS`. Probes can lose writes when no client does, because they keep writing
 * after the clients have stopped.
 */
export const probesLostMs = ({ groups, endMs }: Availability): number => {
  const lengths = groups
    .filter(({ kind }) => kind === 'zone')
    .map(({ discarded }) => lengthWithin(discarded, 0, endMs));
  return Math.max(0, ...lengths.filter((ms) => ms >= LATE_MS));
};
