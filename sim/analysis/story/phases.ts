/**
 * Splits a downtime into phases, such as detection, election and promotion. The phases are derived from the explanation
 * steps that fall within the outages.
 *
 * Invariant: the phases add up to the downtime. Time that no step accounts for is `undetermined`.
 */
import type { DomainEvent } from '../../world/events/domainEvent.ts';
import { groupBy } from '../../base/groupBy.ts';
import { worstGroup } from '../outcome/availability.ts';
import type { ClientGroup, Span } from '../../model/results/outcome.ts';
import { LATE_MS, endOf, lengthWithin, without } from '../outcome/spans.ts';
import { nodeTimeouts } from '../../model/topology/clusterSetup.ts';
import { sentinelTimeoutOf } from '../../model/topology/topology.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import { faultPeriodsOf } from './outageSteps.ts';
import { type DraftStep, justBefore, rejectionOf } from './step.ts';
import { DELAYING_EFFECTS, causesOfExit } from './symptoms.ts';
import { PHASE_NAMES, type Phase, type PhaseName } from '../../model/results/explanation.ts';

interface Period {
  readonly name: PhaseName;
  readonly fromMs: number;
  readonly toMs: number;
  readonly detail?: string;
  /**
   * The minimum length of a downtime phase for which `detail`, such as a timeout setting, is shown. The setting does
   * not explain a shorter phase.
   */
  readonly detailMsMin?: number;
}

/** Clients reconnect within this time after the servers work again, unless something else is wrong. */
const CLIENT_MS_MAX = 5000;
/** The minimum delay before a cluster replica starts its election. */
const ELECTION_DELAY_MS = 500;
/** A write that was sent this long before a fault may be the first to fail. */
const GAP_MS_MAX = 250;

/** Returns the phases of a client group's downtime, in order of first occurrence. The downtime must have ended. */
export const phasesOf = (runHistory: RunHistory, group: ClientGroup): readonly Phase[] => {
  const known = [...endpointPeriods(runHistory), ...failoverPeriods(runHistory), ...serverPeriods(runHistory)];
  const discarded = group.discarded.map(({ fromMs, toMs }): Period => ({
    name: 'discarded',
    fromMs,
    toMs: toMs ?? Infinity,
  }));
  const crashed = runHistory
    .crashesOf(group.name)
    .map((span): Period => ({ name: 'crashed', fromMs: span.fromMs, toMs: endOf(span) }));
  const pieces = group.outages.flatMap((span) => {
    const periods = [...discarded, ...known, ...crashed, ...faultPeriods(runHistory, group, span)].filter(
      ({ name, fromMs, toMs }) =>
        fromMs < endOf(span) &&
        toMs > span.fromMs - LATE_MS &&
        // An outage that ended before the operator acted was not waiting for the operator.
        (name !== 'operator' || toMs <= endOf(span) + GAP_MS_MAX),
    );
    return split(span, [...periods, ...clientPeriods(runHistory, group, span, periods)]);
  });
  const phases = groupBy(pieces, ({ name }) => name).map((same): Phase => {
    const detail = detailOf(same);
    return { name: same[0].name, ms: lengthOf(same), ...(detail === '' ? {} : { detail }) };
  });
  return roundPhases(phases, 1, lengthWithin(group.outages, 0, runHistory.endMs));
};

const lengthOf = (periods: readonly Period[]): number =>
  periods.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);

/**
 * Returns the settings or errors to show for a downtime phase, if they apply to at least two thirds of its time.
 * Returns '' otherwise.
 */
const detailOf = (pieces: readonly Period[]): string => {
  const known = pieces.filter(({ detail, detailMsMin = 0 }) => detail !== undefined && lengthOf(pieces) >= detailMsMin);
  return 3 * lengthOf(known) < 2 * lengthOf(pieces) ? '' : [...new Set(known.map(({ detail }) => detail))].join(', ');
};

/** Rounds phases to multiples of `unitMs` so that they still add up to `totalMs`, and drops phases that become zero. */
export const roundPhases = (phases: readonly Phase[], unitMs: number, totalMs: number): readonly Phase[] => {
  let [sumMs, givenMs] = [0, 0];
  return phases.flatMap((phase, index) => {
    sumMs += phase.ms;
    const ms = Math.floor((index === phases.length - 1 ? totalMs : sumMs) / unitMs + 0.5) * unitMs - givenMs;
    givenMs += ms;
    return ms === 0 ? [] : [{ ...phase, ms }];
  });
};

const split = (span: Span, periods: readonly Period[]): readonly Period[] => {
  const inside = periods
    .flatMap(({ fromMs, toMs }) => [fromMs, toMs])
    .filter((ms) => ms > span.fromMs && ms < endOf(span));
  const times = [...new Set([span.fromMs, ...inside, endOf(span)])].sort((left, right) => left - right);
  const ranked = [...periods].sort((left, right) => PHASE_NAMES.indexOf(left.name) - PHASE_NAMES.indexOf(right.name));
  const at = (ms: number): Period | undefined => ranked.find(({ fromMs, toMs }) => fromMs <= ms && ms < toMs);
  return times.slice(1).map((toMs, index) => {
    const fromMs = times[index] as number;
    const period = at(fromMs) ?? (toMs - fromMs <= GAP_MS_MAX ? at(toMs) : undefined);
    const isReconnecting = toMs - fromMs <= CLIENT_MS_MAX && periods.some((candidate) => candidate.toMs === fromMs);
    return { name: isReconnecting ? 'client' : 'undetermined', ...period, fromMs, toMs };
  });
};

/**
 * Returns the periods spent waiting for a managed service's failover delay. An interruption is skipped if the primary
 * came back before that delay was over.
 */
const endpointPeriods = ({ report: { managed } }: RunHistory): readonly Period[] =>
  (managed?.interruptions ?? []).flatMap(({ fromMs, toMs }): readonly Period[] => {
    const dueMs = fromMs + (managed?.delayMs ?? 0);
    const lateMs = (toMs ?? Infinity) - dueMs;
    return lateMs < 0 ? [] : [{ name: 'endpoint', fromMs, toMs: dueMs + (lateMs < GAP_MS_MAX ? lateMs : 0) }];
  });

/** Returns the periods of each failover, by tracing its promotion back through the election to the fault. */
const failoverPeriods = (runHistory: RunHistory): readonly Period[] =>
  runHistory.steps
    .filter((step) => isOneOf(step, ['promoted']))
    .flatMap((promotion): readonly Period[] => {
      const {
        atMs,
        about: [node = '', old = node],
      } = promotion;
      const period = (name: PhaseName, fromMs: number, toMs: number): Period => ({ name, fromMs, toMs });
      const [cause] = promotion.causes;
      const later = (codes: Parameters<typeof isOneOf>[1]): DraftStep | undefined =>
        runHistory.steps.find((step) => isOneOf(step, codes) && step.atMs >= atMs && step.about.includes(node));
      const fix = runHistory.steps.find((step) => step.code === 'fixSlots' && step.atMs >= atMs);
      const after = [
        ...(fix === undefined ? [] : [period('operator', atMs, fix.atMs)]),
        ...[later(['point'])].flatMap((step) => (step === undefined ? [] : [period('operator', atMs, step.atMs)])),
        ...[later(['routed'])].flatMap((step) => (step === undefined ? [] : [period('proxy', atMs, step.atMs)])),
      ];
      if (cause === undefined) return after;
      const promoting = period('promotion', cause.atMs, atMs);
      if (isOneOf(cause, ['promote', 'operated', 'command', 'forced'])) {
        const faultMs =
          promotion.causes.find((step) => step !== cause && step.part === 'trigger')?.atMs ??
          lostAt(runHistory, old, atMs) ??
          lostAt(runHistory, node, justBefore(atMs));
        return [promoting, period('operator', faultMs ?? cause.atMs, cause.atMs), ...after];
      }
      if (!isOneOf(cause, ['elected'])) return after;
      const order = cause.causes.find(({ code }) => code === 'command');
      if (order !== undefined) return [period('promotion', order.atMs, atMs), ...after];
      return [promoting, ...detectionPeriods(runHistory, old, node, cause.atMs), ...after];
    });

/** Returns when a primary went down, provided that it has not been a primary again since. */
const lostAt = (runHistory: RunHistory, node: string, atMs: number): number | undefined => {
  const role = runHistory.all('role').findLast((one) => one.node === node && one.isPrimary && one.atMs < atMs);
  return runHistory
    .all('ended')
    .find((one) => one.node === node && one.atMs >= (role?.atMs ?? Infinity) && one.atMs <= atMs)?.atMs;
};

/**
 * Returns a failover's detection period, from the fault to the first lasting ODOWN or FAIL, and its election period.
 */
const detectionPeriods = (
  runHistory: RunHistory,
  old: string,
  successor: string,
  electedMs: number,
): readonly Period[] => {
  const isOfOld = ({ other, atMs }: { readonly other: string; readonly atMs: number }): boolean =>
    other === old && atMs <= electedMs;
  const verdicts = [...runHistory.all('agreed'), ...runHistory.all('failed')]
    .filter(isOfOld)
    .sort((left, right) => left.atMs - right.atMs);
  // In a cluster, a cleared FAIL flag counts only on the replica that was elected. Even there it counts only before the
  // election was scheduled, because a scheduled election proceeds anyway.
  const withdrawals = runHistory
    .all('cleared')
    .filter(
      ({ node, atMs }) => !runHistory.isInCluster(node) || (node === successor && atMs < electedMs - ELECTION_DELAY_MS),
    );
  const clearedMs =
    withdrawals.findLast((withdrawal) => isOfOld(withdrawal) && withdrawal.atMs < (verdicts.at(-1)?.atMs ?? 0))?.atMs ??
    0;
  const verdict = verdicts.find(({ atMs }) => atMs >= clearedMs);
  if (verdict === undefined) return [];
  const suspicion = runHistory
    .all('suspected')
    .find((one) => isOfOld(one) && one.atMs >= clearedMs && one.atMs <= verdict.atMs);
  const timeoutMs = suspicion?.timeoutMs ?? nodeTimeouts(runHistory.scenario.topology).get(verdict.node);
  const faults =
    runHistory.last(['suspected'], verdict.atMs, ({ about, atMs }) => about[1] === old && atMs >= clearedMs)?.causes ??
    [];
  const beganMs = (suspicion ?? verdict).atMs - (timeoutMs ?? 0);
  const fromMs = Math.min(beganMs, ...faults.map(({ atMs }) => atMs));
  const waitMs = verdict.atMs - fromMs;
  const isTimeout = timeoutMs !== undefined && waitMs >= timeoutMs - LATE_MS && waitMs <= 2 * timeoutMs;
  const setting = `${runHistory.isInCluster((suspicion ?? verdict).node) ? 'cluster-node-timeout' : 'down-after-milliseconds'} ${timeoutMs}`;
  const retryMs = sentinelTimeoutOf(runHistory.scenario.topology, 'failover-timeout');
  const isRetry =
    electedMs - verdict.atMs >= retryMs &&
    runHistory.all('delayed').some((one) => isOfOld(one) && one.atMs >= verdict.atMs);
  // Nothing can be elected while all data nodes are down.
  const backMs = runHistory.all('role').findLast(({ node, atMs }) => node === successor && atMs < electedMs)?.atMs ?? 0;
  const isAwaited =
    backMs > verdict.atMs && !runHistory.dataNodes.some((node) => runHistory.isUp(node, backMs - LATE_MS));
  return [
    ...(isAwaited ? [{ name: 'restart', fromMs: verdict.atMs, toMs: backMs } as const] : []),
    {
      name: 'detection',
      fromMs,
      toMs: verdict.atMs,
      ...(isTimeout ? { detail: setting, detailMsMin: timeoutMs / 2 } : {}),
    },
    {
      name: 'election',
      fromMs: isAwaited ? backMs : verdict.atMs,
      toMs: electedMs,
      ...(isRetry ? { detail: `failover-timeout ${retryMs}` } : {}),
    },
  ];
};

/** Returns the period in which clients of a Service wait for a restarted primary's readiness probe to succeed. */
const readinessPeriods = (runHistory: RunHistory, node: string, fromMs: number): readonly Period[] => {
  const { topology, workload } = runHistory.scenario;
  const { services = [] } = topology.processes.find(({ name }) => name === node) ?? {};
  const isUsed = [...workload.clients, ...workload.probes].some(({ server = '' }) =>
    services.includes(server.replace(/:\d+$/, '')),
  );
  const toMs = runHistory.readiedMs(node).find((atMs) => atMs > fromMs);
  return isUsed && toMs !== undefined ? [{ name: 'readiness', fromMs, toMs }] : [];
};

/** Returns the periods in which primaries were down, loading or rejecting writes. */
const serverPeriods = (runHistory: RunHistory): readonly Period[] => {
  const replacedAt = (node: string, fromMs: number): number =>
    runHistory.steps.find(
      (step) =>
        isOneOf(step, ['promoted']) &&
        step.atMs >= fromMs &&
        [node, runHistory.predecessorOf(node, fromMs)].includes(step.about[1] ?? ''),
    )?.atMs ?? Infinity;
  const downs = runHistory.all('ended').flatMap(({ node, atMs: fromMs }): readonly Period[] => {
    const isReplaced = runHistory.last(['promoted'], fromMs, ({ about }) => about.includes(node))?.about[1] === node;
    if (runHistory.roleAt(node, justBefore(fromMs))?.isPrimary !== true || isReplaced) return [];
    const backMs = runHistory.all('role').find((one) => one.node === node && one.atMs > fromMs)?.atMs ?? Infinity;
    const toMs = Math.min(backMs, replacedAt(node, fromMs));
    const startedMs = runHistory.stateAt(node, justBefore(fromMs))?.atMs ?? 0;
    const order = causesOfExit(runHistory, node, fromMs).find((step) => step.atMs >= startedMs);
    const loadingMs = runHistory.all('LOADING').find((one) => one.node === node && one.atMs >= fromMs)?.atMs ?? toMs;
    const upMs = clusterUpMs(runHistory, node, backMs);
    const routedMs = runHistory.steps.find(
      (step) => isOneOf(step, ['routed']) && step.atMs >= backMs && step.about.includes(node),
    )?.atMs;
    return [
      ...(order === undefined ? [] : [{ name: 'shutdown', fromMs: order.atMs, toMs: fromMs } as const]),
      { name: 'restart', fromMs, toMs },
      ...(toMs < backMs ? [] : readinessPeriods(runHistory, node, backMs)),
      { name: 'loading', fromMs: loadingMs, toMs },
      ...(toMs < backMs ? [] : [{ name: 'rejected', fromMs: backMs, toMs: upMs, detail: 'CLUSTERDOWN' } as const]),
      ...(toMs < backMs || routedMs === undefined ? [] : [{ name: 'proxy', fromMs: backMs, toMs: routedMs } as const]),
    ];
  });
  const refusals = runHistory.steps.flatMap((step): readonly Period[] => {
    const error = rejectionOf(step) ?? '';
    if (error === '') return [];
    const [node = ''] = step.about;
    const lastMs = runHistory.untilMs.get(step) ?? step.atMs;
    const fromMs =
      error === 'READONLY' || runHistory.roleAt(node, step.atMs)?.isPrimary === true
        ? step.atMs
        : runHistory.all('role').find((one) => one.node === node && one.isPrimary && one.atMs > step.atMs)?.atMs;
    const endedMs = runHistory.all('ended').find((one) => one.node === node && one.atMs >= lastMs)?.atMs ?? Infinity;
    if (fromMs === undefined || fromMs > lastMs) return [];
    const away = runHistory
      .all('ended')
      .flatMap((end) =>
        end.node === node
          ? [
              {
                fromMs: end.atMs,
                toMs: runHistory.all('role').find((one) => one.node === node && one.atMs > end.atMs)?.atMs ?? null,
              },
            ]
          : [],
      );
    // Rejections are recorded only once a second, so the period may last a second beyond `lastMs`.
    return without([{ fromMs, toMs: Math.min(lastMs + LATE_MS, endedMs) }], away).map((span) => ({
      name: 'rejected',
      fromMs: span.fromMs,
      toMs: endOf(span),
      detail: error,
    }));
  });
  // Periods of NOREPLICAS errors can be too short to have their own explanation step.
  const unreplicated = runHistory
    .all('NOREPLICAS')
    .flatMap(({ node, atMs }): readonly Period[] =>
      runHistory.roleAt(node, atMs)?.isPrimary === true &&
      !refusals.some((refusal) => refusal.fromMs <= atMs && atMs < refusal.toMs)
        ? [{ name: 'rejected', fromMs: atMs, toMs: atMs + LATE_MS, detail: 'NOREPLICAS' }]
        : [],
    );
  return [...downs, ...refusals, ...unreplicated, ...memoryPeriods(runHistory)].filter(
    ({ fromMs, toMs }) => fromMs < toMs,
  );
};

/**
 * Returns when a restarted primary, and every other primary that had marked the cluster down, accepted writes again.
 */
const clusterUpMs = (runHistory: RunHistory, restarted: string, backMs: number): number => {
  const lastMs = (kind: 'clusterDown' | 'clusterUp', node: string): number =>
    runHistory.all(kind).findLast((one) => one.node === node && one.atMs < backMs)?.atMs ?? 0;
  const waiting = runHistory
    .primariesAt(backMs)
    .filter((node) => lastMs('clusterDown', node) > lastMs('clusterUp', node));
  return Math.max(
    ...[restarted, ...waiting].map(
      (node) => runHistory.all('clusterUp').find((one) => one.node === node && one.atMs >= backMs)?.atMs ?? backMs,
    ),
  );
};

/** Returns the periods in which a primary was at `maxmemory`, until it freed memory, exited or changed its role. */
const memoryPeriods = (runHistory: RunHistory): readonly Period[] => {
  const events = (['memoryFreed', 'ended', 'role', 'memoryFull'] as const)
    .flatMap((kind): readonly DomainEvent[] => runHistory.all(kind))
    .sort((left, right) => left.atMs - right.atMs);
  return groupBy(events, ({ node }) => node).flatMap((same) =>
    same.flatMap(({ kind, node, atMs: fromMs }, index): readonly Period[] =>
      kind === 'memoryFull' && runHistory.roleAt(node, fromMs)?.isPrimary === true
        ? [{ name: 'rejected', fromMs, toMs: same[index + 1]?.atMs ?? Infinity, detail: 'OOM' }]
        : [],
    ),
  );
};

/**
 * Returns the periods in which a fault delayed a client group's writes or its WAIT, or stopped a proxy. The time for
 * which a data node was down is not included, because `serverPeriods` covers it.
 */
const faultPeriods = (runHistory: RunHistory, group: ClientGroup, span: Span): readonly Period[] =>
  faultPeriodsOf(runHistory, group, span).flatMap(
    ({ fault: { does, step, nodes }, fromMs, toMs, isOfReplica }): readonly Period[] => {
      // The wait outlasts the fault, until the replica has caught up.
      if (isOfReplica) return [{ name: 'replicas', fromMs, toMs: endOf(span) }];
      const isHeld =
        DELAYING_EFFECTS.includes(does) ||
        (does === 'stops' && nodes.some((node) => runHistory.proxies.includes(node)));
      const { command, what = step.code } = step.values;
      const detail = String(command ?? what)
        .split(' ', 2)
        .join(' ');
      return isHeld ? [{ name: 'fault', fromMs: Math.max(step.atMs, fromMs), toMs, detail }] : [];
    },
  );

/**
 * Returns the periods of an outage that are attributed to the client instead of the servers. These are the short time
 * in which the client reconnects after the servers work again, and any time in which other clients were already served.
 */
const clientPeriods = (
  runHistory: RunHistory,
  group: ClientGroup,
  span: Span,
  periods: readonly Period[],
): readonly Period[] => {
  const toMs = endOf(span);
  const demotion = runHistory.last(['demoted'], toMs, ({ atMs }) => atMs >= span.fromMs - LATE_MS);
  const repairedMs = Math.max(
    demotion?.atMs ?? -Infinity,
    ...periods.map((period) => period.toMs).filter((ms) => ms <= toMs),
  );
  const zones = runHistory.report.outcome?.availability.groups.filter(({ kind }) => kind === 'zone') ?? [];
  const zone = group.kind === 'zone' ? undefined : worstGroup(zones);
  const othersDownMs = Math.max(span.fromMs, ...(zone?.outages ?? []).filter(({ fromMs }) => fromMs < toMs).map(endOf));
  return [
    ...(toMs - repairedMs <= CLIENT_MS_MAX ? [{ name: 'client', fromMs: repairedMs, toMs } as const] : []),
    ...(zone === undefined ? [] : [{ name: 'client', fromMs: othersDownMs, toMs } as const]),
  ];
};
