/**
 * The service that availability probes and clients had, from what they saw. Only a `Witness` knows what became of an
 * acknowledged write: the simulation knows it exactly, a run on real servers from its final read.
 */
import type { Bytes } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { type History, type Operation, isWaited } from '../client/history.ts';
import { type Outage, PROBE_PERIOD_MS, type ProbeRecord } from '../client/probe.ts';
import { groupBy } from '../groupBy.ts';
import type { ResolvedScenario } from '../scenario.ts';
import type { AvailabilityEvidence, ClientService, Service, ZonedService } from './availability.ts';
import type { Span } from './outcome.ts';
import { type Attempt, LATE_MS, after, discardedSpans, outagesOf, unionOf, without } from './spans.ts';
import type { Pace } from '../client/pace.ts';

export interface Witness {
  readonly history: History;
  readonly probes: readonly ProbeRecord[];
  readonly workload: ResolvedScenario['workload'];
  /** By name: the clients and probes that leave out requests. */
  readonly paces?: ReadonlyMap<string, Pace> | undefined;
  /** When the first step of the plan took effect; Infinity if none did. */
  readonly firstStepMs: number;
  /** When the recovery phase ended. */
  readonly endMs: number;
  /** The same value for all keys of a shard. */
  shardOf(key: Bytes): unknown;
  /** Whether a write that was acknowledged at `atMs` is no service, because its primary's history was given up. */
  isDiscarded(operation: Operation, atMs: number): boolean;
  isProbeDiscarded(probe: ProbeRecord, value: number, atMs: number): boolean;
}

export const servicesOf = (witness: Witness): Pick<AvailabilityEvidence, 'probes' | 'clients'> => ({
  // A probe that never ran, as in a cluster that was never created, has seen no service.
  probes: witness.probes
    .filter(({ write }) => write.successes + write.failures > 0)
    .map((probe) => probeService(witness, probe)),
  clients: clientServices(witness),
});

const acknowledgedAttempt = (
  { firstStepMs }: Witness,
  sentAt: number,
  acknowledgedAt: number,
  isDiscarded: (atMs: number) => boolean,
): Attempt => {
  const [sentMs, atMs] = [sentAt / MICROS_PER_MS, acknowledgedAt / MICROS_PER_MS];
  return atMs >= firstStepMs && isDiscarded(atMs)
    ? { sentMs, servedMs: null, discardedMs: atMs }
    : { sentMs, servedMs: atMs };
};

export const acknowledgedOf = ({
  acknowledged: { values, invokedAt, completedAt },
}: ProbeRecord): readonly Record<'value' | 'invokedAt' | 'completedAt', number>[] =>
  values.map((value, index) => ({ value, invokedAt: invokedAt[index] ?? 0, completedAt: completedAt[index] ?? 0 }));

export const spansOf = ({ spans, openSince }: Outage): readonly Span[] => [
  ...spans.map(([from, to]) => ({ fromMs: from / MICROS_PER_MS, toMs: to / MICROS_PER_MS })),
  ...(openSince === null ? [] : [{ fromMs: openSince / MICROS_PER_MS, toMs: null }]),
];

/** The time that a deployment takes to start is no downtime, unless the plan interferes with it. */
export const serviceOf = (
  { firstStepMs }: Pick<Witness, 'firstStepMs'>,
  name: string,
  outages: readonly Span[],
  streams: readonly (readonly Attempt[])[],
  firstServedMs: number | undefined,
): Service => ({
  name,
  outages: after(unionOf(outages), Math.min(firstStepMs, firstServedMs ?? 0)),
  discarded: unionOf(streams.flatMap(discardedSpans)),
});

const probeService = (witness: Witness, probe: ProbeRecord): ZonedService => {
  const acknowledged = acknowledgedOf(probe);
  const attempts = acknowledged.map(({ value, invokedAt, completedAt }) =>
    acknowledgedAttempt(witness, invokedAt, completedAt, (atMs) => witness.isProbeDiscarded(probe, value, atMs)),
  );
  const pauses = witness.paces?.get(probe.spec.name)?.pauses;
  // The probe's own record ignores an interruption that ends within its timeout.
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
    witness,
    probe.spec.name,
    outages,
    [attempts],
    first === undefined ? undefined : first / MICROS_PER_MS,
  );
  // A probe stops shortly before the end. Nothing shows that its server stopped acknowledging then.
  const lastMs = probe.write.openSince === null ? attempts.at(-1)?.discardedMs : undefined;
  const discarded = service.discarded.map((span) => (span.toMs === lastMs ? { ...span, toMs: null } : span));
  return { zone: probe.spec.zone, ...service, discarded };
};

/** A client's writes, apart for each shard: in a cluster each is available or not by itself. */
export const attemptsOf = (witness: Witness, operations: readonly Operation[]): readonly (readonly Attempt[])[] =>
  groupBy(operations, ({ key }) => witness.shardOf(key)).map((shard) =>
    shard.map((operation) =>
      operation.outcome === 'ok'
        ? acknowledgedAttempt(witness, operation.invokedAt, operation.completedAt ?? 0, (atMs) =>
            witness.isDiscarded(operation, atMs),
          )
        : { sentMs: operation.invokedAt / MICROS_PER_MS, servedMs: null },
    ),
  );

/** A client finds a deployment that serves others within this time. */
const START_MS_MAX = 5000;

/** When a client's start was over: at its first success, unless it had failed for long while the probes were served. */
const startedMs = ({ probes }: Witness, firstSentMs: number, firstServedMs: number): number => {
  const probedMs = Math.max(
    ...probes.map(({ acknowledged }) => (acknowledged.completedAt[0] ?? Infinity) / MICROS_PER_MS),
  );
  const dueMs = Math.max(firstSentMs, probedMs);
  return probes.length > 0 && firstServedMs - dueMs > START_MS_MAX ? dueMs : firstServedMs;
};

/** A first sync is over by then: by default, a primary delays it for 5 s. */
const FIRST_SYNC_MS_MAX = 10_000;

/**
 * The time in which WAIT held a client up because the replicas were still starting. `firstWaits`: for each shard, from
 * its first WAIT to the first that counted enough replicas. A wait that never ends, or only by the plan, is an outage.
 */
export const firstSyncsOf = (
  { firstStepMs }: Pick<Witness, 'firstStepMs'>,
  firstWaits: readonly Span[],
): readonly Span[] =>
  firstWaits.flatMap(({ fromMs, toMs }) => {
    const endMs = toMs ?? Infinity;
    const isStart = endMs < firstStepMs || firstStepMs <= FIRST_SYNC_MS_MAX;
    if (!isStart || fromMs >= firstStepMs || endMs - fromMs < PROBE_PERIOD_MS) return [];
    // The commands that have queued up behind it are answered next.
    return [{ fromMs, toMs: Math.min(firstStepMs, endMs + LATE_MS) }];
  });

const firstWaitsOf = (witness: Witness, operations: readonly Operation[]): readonly Span[] =>
  groupBy(
    operations.filter(({ waitReplicas }) => waitReplicas > 0),
    ({ key }) => witness.shardOf(key),
  ).map((shard) => {
    const at = shard.find(isWaited)?.waitedAt;
    return { fromMs: shard[0].invokedAt / MICROS_PER_MS, toMs: at === undefined ? null : at / MICROS_PER_MS };
  });

/** The built-in and custom clients whose writes the ledger follows. */
const clientServices = (witness: Witness): readonly ClientService[] => {
  const { history, workload } = witness;
  const decided = history.operations.filter(
    ({ kind, outcome, invokedAt }) =>
      kind !== 'command' && (outcome !== 'pending' || invokedAt / MICROS_PER_MS < witness.endMs - LATE_MS),
  );
  return groupBy(decided, ({ client }) => client)
    .map((operations) => {
      const [{ client, invokedAt }] = operations;
      const shards = attemptsOf(witness, operations);
      const [fromMs, toMs] = [invokedAt / MICROS_PER_MS, (operations.at(-1)?.invokedAt ?? 0) / MICROS_PER_MS];
      // A client that is stuck behind a WAIT sends nothing more, but is still unserved.
      const isStuck = operations.some(({ outcome, waitReplicas }) => outcome === 'pending' && waitReplicas > 0);
      const first = operations.find(({ outcome }) => outcome === 'ok')?.completedAt ?? null;
      const spec = workload.clients.find(({ name }) => name === client);
      const sentShare = operations.length / (operations.length + (witness.paces?.get(client)?.leftOut.length ?? 0));
      return {
        zone: spec?.zone ?? '',
        untilMs: spec?.untilMs,
        fromMs,
        toMs: isStuck ? witness.endMs : toMs,
        hasMetReplica: 'READONLY' in (history.clients.get(client)?.errors.report() ?? {}),
        hasOwnAddress: spec?.server !== undefined && workload.probes.every(({ server }) => server !== spec.server),
        resolutionMs: (sentShare * (toMs - fromMs)) / Math.min(...shards.map(({ length }) => length)),
        ...serviceOf(
          witness,
          client,
          without(
            shards.flatMap((attempts) => outagesOf(attempts)),
            firstSyncsOf(witness, firstWaitsOf(witness, operations)),
          ),
          shards,
          first === null ? undefined : startedMs(witness, fromMs, first / MICROS_PER_MS),
        ),
      };
    })
    .sort((left, right) => (left.name < right.name ? -1 : 1));
};
