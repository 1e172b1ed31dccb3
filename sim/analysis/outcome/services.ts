/**
 * Derives the outages of availability probes and clients from the replies that they got. A `WriteEvidence` reports
 * whether an acknowledged write survived. A simulation knows that exactly. A run on real servers finds it out by
 * reading the data back at the end.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type History, type Operation, isWaited } from '../../world/client/history.ts';
import { type OutageTracker, PROBE_PERIOD_MS, type ProbeRecord } from '../../world/client/probe.ts';
import { groupBy } from '../../base/groupBy.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import type { AvailabilityEvidence, ClientService, ServiceRecord, ZonedService } from './availability.ts';
import type { Span } from '../../model/results/outcome.ts';
import { type Attempt, LATE_MS, after, covers, discardedSpans, endOf, outagesOf, unionOf, without } from './spans.ts';
import type { RequestThinning } from '../../world/client/requestThinning.ts';

export interface WriteEvidence {
  readonly history: History;
  readonly probes: readonly ProbeRecord[];
  readonly workload: ResolvedScenario['workload'];
  /** For each client or availability probe, by name, the record of the requests that it skipped to speed up the run. */
  readonly paces?: ReadonlyMap<string, RequestThinning> | undefined;
  /** When the first step of the plan took effect; Infinity if none did. */
  readonly firstStepMs: number;
  /** When a replica first replaced its primary, whether or not a plan step caused that. Undefined if unknown. */
  readonly firstFailoverMs?: number;
  /** When the recovery phase ended. */
  readonly endMs: number;
  /** Returns a value that identifies the shard of an operation's key. */
  shardOf(operation: Operation): unknown;
  /**
   * Returns whether a write acknowledged at `atMs` counts as downtime, because it went to a primary whose writes were
   * later discarded.
   */
  isDiscarded(operation: Operation, atMs: number): boolean;
  isProbeDiscarded(probe: ProbeRecord, value: number, atMs: number): boolean;
}

export const servicesOf = (evidence: WriteEvidence): Pick<AvailabilityEvidence, 'probes' | 'clients'> => ({
  // Skip probes that never ran, as in a cluster that was never created.
  probes: evidence.probes
    .filter(({ write }) => write.successes + write.failures > 0)
    .map((probe) => probeService(evidence, probe)),
  clients: clientServices(evidence),
});

const acknowledgedAttempt = (
  { firstStepMs, firstFailoverMs = Infinity }: WriteEvidence,
  sentAt: number,
  acknowledgedAt: number,
  isDiscarded: (atMs: number) => boolean,
): Attempt => {
  const [sentMs, atMs] = [sentAt / MICROS_PER_MS, acknowledgedAt / MICROS_PER_MS];
  // A write that was acknowledged before any disturbance was served, even if it is lost later.
  return atMs >= Math.min(firstStepMs, firstFailoverMs) && isDiscarded(atMs)
    ? { sentMs, servedMs: null, discardedMs: atMs }
    : { sentMs, servedMs: atMs };
};

export const acknowledgedOf = ({
  acknowledged: { values, invokedAt, completedAt },
}: ProbeRecord): readonly Record<'value' | 'invokedAt' | 'completedAt', number>[] =>
  values.map((value, index) => ({ value, invokedAt: invokedAt[index] ?? 0, completedAt: completedAt[index] ?? 0 }));

export const spansOf = ({ spans, openSince }: OutageTracker): readonly Span[] => [
  ...spans.map(([from, to]) => ({ fromMs: from / MICROS_PER_MS, toMs: to / MICROS_PER_MS })),
  ...(openSince === null ? [] : [{ fromMs: openSince / MICROS_PER_MS, toMs: null }]),
];

/** Builds a client's outage record. The deployment's startup is not downtime, unless a plan step interferes with it. */
export const serviceOf = (
  { firstStepMs }: Pick<WriteEvidence, 'firstStepMs'>,
  name: string,
  outages: readonly Span[],
  streams: readonly (readonly Attempt[])[],
  firstServedMs: number | undefined,
): ServiceRecord => ({
  name,
  outages: after(unionOf(outages), Math.min(firstStepMs, firstServedMs ?? 0)),
  discarded: unionOf(streams.flatMap(discardedSpans)),
});

const probeService = (evidence: WriteEvidence, probe: ProbeRecord): ZonedService => {
  const acknowledged = acknowledgedOf(probe);
  const attempts = acknowledged.map(({ value, invokedAt, completedAt }) =>
    acknowledgedAttempt(evidence, invokedAt, completedAt, (atMs) => evidence.isProbeDiscarded(probe, value, atMs)),
  );
  const pauses = evidence.paces?.get(probe.spec.name)?.pauses;
  // Find brief outages from delayed probe writes. The availability probe itself records only outages longer than its
  // timeout.
  const skipped = acknowledged.flatMap(({ invokedAt, completedAt }, index): readonly Span[] => {
    const sentAt = acknowledged[index - 1]?.invokedAt ?? invokedAt;
    const resumedAt = pauses?.get(sentAt);
    const dueMs = resumedAt === undefined ? sentAt / MICROS_PER_MS + PROBE_PERIOD_MS : resumedAt / MICROS_PER_MS;
    const lateMs = invokedAt / MICROS_PER_MS - dueMs;
    return lateMs > PROBE_PERIOD_MS / 2 && lateMs <= LATE_MS
      ? [{ fromMs: dueMs, toMs: completedAt / MICROS_PER_MS }]
      : [];
  });
  const outages = [...spansOf(probe.write), ...skipped, ...outagesOf(attempts, Infinity)];
  const first = acknowledged[0]?.completedAt;
  const service = serviceOf(
    evidence,
    probe.spec.name,
    outages,
    [attempts],
    first === undefined ? undefined : first / MICROS_PER_MS,
  );
  // A probe stops shortly before the run ends. If its last write was discarded, that period of discarded writes gets no
  // end time.
  const lastMs = probe.write.openSince === null ? attempts.at(-1)?.discardedMs : undefined;
  const discarded = service.discarded.map((span) => (span.toMs === lastMs ? { ...span, toMs: null } : span));
  return { zone: probe.spec.zone, ...service, discarded };
};

/** Returns a client's write attempts grouped by shard, since each shard of a cluster can fail independently. */
export const attemptsOf = (
  evidence: WriteEvidence,
  operations: readonly Operation[],
): readonly (readonly Attempt[])[] =>
  groupBy(operations, (operation) => evidence.shardOf(operation)).map((shard) =>
    shard.map((operation) =>
      operation.outcome === 'ok'
        ? acknowledgedAttempt(evidence, operation.invokedAt, operation.completedAt ?? 0, (atMs) =>
            evidence.isDiscarded(operation, atMs),
          )
        : { sentMs: operation.invokedAt / MICROS_PER_MS, servedMs: null },
    ),
  );

/** The time within which a starting client should reach a deployment that already serves other clients. */
const START_MS_MAX = 5000;

/**
 * Returns when a client's startup ended, which is normally at its first success. If the client kept failing for longer
 * than `START_MS_MAX` while the availability probes were served, those failures are downtime. Its startup then ends at
 * the moment at which it could first have been served.
 */
const startedMs = ({ probes }: WriteEvidence, firstSentMs: number, firstServedMs: number): number => {
  const probedMs = Math.max(
    ...probes.map(({ acknowledged }) => (acknowledged.completedAt[0] ?? Infinity) / MICROS_PER_MS),
  );
  const dueMs = Math.max(firstSentMs, probedMs);
  return probes.length > 0 && firstServedMs - dueMs > START_MS_MAX ? dueMs : firstServedMs;
};

/** The time by which a replica's initial sync has finished. By default, a primary delays it for 5 s. */
const FIRST_SYNC_MS_MAX = 10_000;

/**
 * Removes from `outages` the periods in which WAIT blocked a client because the replicas were still starting.
 * `firstWaits` has a span for each shard, from the first WAIT to the first that counted enough replicas. A wait that
 * never ends, or ends only through a plan step, remains an outage.
 */
export const withoutFirstSyncs = (
  { firstStepMs }: Pick<WriteEvidence, 'firstStepMs'>,
  outages: readonly Span[],
  firstWaits: readonly Span[],
): readonly Span[] => {
  const union = unionOf(outages);
  const firstSyncs = firstWaits.flatMap((wait): readonly Span[] => {
    const [fromMs, endMs] = [wait.fromMs, endOf(wait)];
    const isStart = endMs < firstStepMs || firstStepMs <= FIRST_SYNC_MS_MAX;
    if (!isStart || fromMs >= firstStepMs || endMs - fromMs < PROBE_PERIOD_MS) return [];
    // The commands that have queued up behind the WAIT are late too. If the client needs longer to catch up than it
    // has waited, the delay has another cause.
    const lateMs = endMs + LATE_MS;
    const caughtUpMs = endOf(union.find((span) => covers(span, lateMs)) ?? { fromMs, toMs: lateMs });
    return [{ fromMs, toMs: Math.min(firstStepMs, caughtUpMs - endMs <= endMs - fromMs ? caughtUpMs : lateMs) }];
  });
  return without(union, firstSyncs);
};

const firstWaitsOf = (evidence: WriteEvidence, operations: readonly Operation[]): readonly Span[] =>
  groupBy(
    operations.filter(({ waitReplicas }) => waitReplicas > 0),
    (operation) => evidence.shardOf(operation),
  ).map((shard) => {
    const at = shard.find(isWaited)?.waitedAt;
    return { fromMs: shard[0].invokedAt / MICROS_PER_MS, toMs: at === undefined ? null : at / MICROS_PER_MS };
  });

/** Returns the outages of the built-in and custom clients whose writes the ledger tracks. */
const clientServices = (evidence: WriteEvidence): readonly ClientService[] => {
  const { history, workload } = evidence;
  const decided = history.operations.filter(
    ({ kind, outcome, invokedAt }) =>
      kind !== 'command' && (outcome !== 'pending' || invokedAt / MICROS_PER_MS < evidence.endMs - LATE_MS),
  );
  return groupBy(decided, ({ client }) => client)
    .map((operations) => {
      const [{ client, invokedAt }] = operations;
      const shards = attemptsOf(evidence, operations);
      const [fromMs, toMs] = [invokedAt / MICROS_PER_MS, (operations.at(-1)?.invokedAt ?? 0) / MICROS_PER_MS];
      // A client that is stuck behind a WAIT sends nothing more, but is still unserved.
      const isStuck = operations.some(({ outcome, waitReplicas }) => outcome === 'pending' && waitReplicas > 0);
      const first = operations.find(({ outcome }) => outcome === 'ok')?.completedAt ?? null;
      const spec = workload.clients.find(({ name }) => name === client);
      const sentShare = operations.length / (operations.length + (evidence.paces?.get(client)?.leftOut.length ?? 0));
      return {
        zone: spec?.zone ?? '',
        untilMs: spec?.untilMs,
        fromMs,
        toMs: isStuck ? evidence.endMs : toMs,
        hasMetReplica: 'READONLY' in (history.clients.get(client)?.errors.report() ?? {}),
        hasOwnAddress: spec?.server !== undefined && workload.probes.every(({ server }) => server !== spec.server),
        resolutionMs: (sentShare * (toMs - fromMs)) / Math.min(...shards.map(({ length }) => length)),
        ...serviceOf(
          evidence,
          client,
          withoutFirstSyncs(
            evidence,
            shards.flatMap((attempts) => outagesOf(attempts)),
            firstWaitsOf(evidence, operations),
          ),
          shards,
          first === null ? undefined : startedMs(evidence, fromMs, first / MICROS_PER_MS),
        ),
      };
    })
    .sort((left, right) => (left.name < right.name ? -1 : 1));
};
