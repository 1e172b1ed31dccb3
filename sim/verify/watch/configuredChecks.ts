/**
 * Creates the invariants that depend on the nodes' configuration. An invariant is omitted if the plan or a Kubernetes
 * operator changes a directive that it needs.
 */
import type { History } from '../../world/client/history.ts';
import { type ProbeRecord } from '../../world/client/probe.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import { type ProcessSpec, directiveOf, isClusterNode } from '../../model/topology/topology.ts';
import type { Check } from '../check.ts';
import { IN_TIME_CHECK, SYNCS_CHECK, SyncsEnd, recoversInTime, recoveryMsOf } from '../invariants/recovery.ts';
import { WaitaofIsDurable } from '../invariants/waitaofIsDurable.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { MinReplicasStopWrites } from '../invariants/minReplicasStopWrites.ts';
import type { NodeView } from '../views/nodeView.ts';
import { OnlyFreshElected } from '../invariants/onlyFreshElected.ts';
import { WaitCountsReplicas } from '../invariants/waitCountsReplicas.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

export interface ConfiguredWorld {
  readonly scenario: ExpandedScenario;
  readonly views: readonly NodeView[];
  readonly history: History;
  readonly ledger: Ledger;
  readonly tree: HistoryTree;
  now(): number;
}

const MIN_REPLICAS = 'min-replicas-to-write';
const MAX_LAG = 'min-replicas-max-lag';
const NODE_TIMEOUT = 'cluster-node-timeout';
const VALIDITY_FACTOR = 'cluster-replica-validity-factor';
const PING_PERIOD = 'repl-ping-replica-period';
/** Redis's default values for the directives that these invariants read. */
const DEFAULTS: Readonly<Record<string, number>> = {
  [MIN_REPLICAS]: 0,
  [MAX_LAG]: 10,
  [NODE_TIMEOUT]: 15_000,
  [VALIDITY_FACTOR]: 10,
  [PING_PERIOD]: 10,
};

export const configuredChecks = (world: ConfiguredWorld, probes: readonly ProbeRecord[]): readonly Check[] => {
  const { scenario, views, history, ledger, tree, now } = world;
  const plan = JSON.stringify([scenario.plan, scenario.topology.operator?.directives]);
  const isFixed = (...directives: readonly string[]): boolean =>
    scenario.workload.outside === undefined && directives.every((directive) => !plan.includes(directive));
  const nodes = views.flatMap((view) => {
    const spec = scenario.topology.processes.find(({ name }) => name === view.name);
    return spec === undefined ? [] : [{ view, spec }];
  });
  const needed = new Map(
    nodes
      .filter(({ spec }) => numberOf(spec, MIN_REPLICAS) > 0 && numberOf(spec, MAX_LAG) > 0)
      .map(({ view, spec }) => [view, numberOf(spec, MIN_REPLICAS)] as const),
  );
  const limitMs = new Map(
    nodes.flatMap(({ view, spec }) => {
      const ms = dataAgeLimitMs(spec);
      return ms === null ? [] : [[view, ms] as const];
    }),
  );
  return [
    ...(scenario.workload.clients.some(({ wait }) => wait !== undefined)
      ? [new WaitCountsReplicas(history, ledger, tree, views)]
      : []),
    ...(scenario.workload.clients.some(({ wait }) => wait?.onDisk === true)
      ? [new WaitaofIsDurable(history, ledger, tree)]
      : []),
    ...(IN_TIME_CHECK in scenario.expects.verdicts ? [recoversInTime(recoveryMsOf(scenario.topology), probes)] : []),
    ...(SYNCS_CHECK in scenario.expects.verdicts ? [new SyncsEnd(recoveryMsOf(scenario.topology))] : []),
    ...(needed.size > 0 && isFixed(MIN_REPLICAS, MAX_LAG) ? [new MinReplicasStopWrites(needed)] : []),
    ...(limitMs.size > 0 && isFixed(NODE_TIMEOUT, VALIDITY_FACTOR, PING_PERIOD)
      ? [new OnlyFreshElected({ limitMs, now })]
      : []),
  ];
};

const numberOf = (spec: ProcessSpec, directive: string): number =>
  Number(directiveOf(spec, directive)?.[0] ?? DEFAULTS[directive]);

/**
 * Returns the maximum data age of an electable replica, plus a node timeout to detect the failure. Null if unlimited.
 */
export const dataAgeLimitMs = (spec: ProcessSpec): number | null => {
  if (!isClusterNode(spec) || numberOf(spec, VALIDITY_FACTOR) === 0) return null;
  const timeoutMs = numberOf(spec, NODE_TIMEOUT);
  return numberOf(spec, PING_PERIOD) * MS_PER_SECOND + timeoutMs * numberOf(spec, VALIDITY_FACTOR) + timeoutMs;
};
