/**
 * Simulates an upgrade to another version, with a primary failure after each step. A manual upgrade replaces the
 * replicas first, then fails over, and replaces the old primary last. Kubernetes replaces pods from last to first,
 * regardless of role.
 */
import { type Said, type Sentence, said } from '../../engine/core/said.ts';
import type { Phrase } from '../../sim/base/text/phrase.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { clusterRolesOf } from '../../sim/model/topology/clusterSetup.ts';
import { type ProcessSpec, type Topology, VERSION_DEFAULT } from '../../sim/model/topology/topology.ts';
import { at, boot, command, power, upgrade } from '../authoring/plan.ts';
import type { CaseOutcome } from './caseRun.ts';
import { FAULT_MS, baselineScenario, replacedWithinMs, settlingMsOf } from './caseScenario.ts';
import { type CheckRow, rowOf } from './table.ts';

export type VersionName = NonNullable<ProcessSpec['version']>;

/** The interval between upgrade steps, in which a replaced node recovers its data. */
const STEP_MS = 20_000;

/** One upgrade scenario: without faults, with a primary failure after one step, or with a rollback. */
export interface UpgradeCase {
  /** The case's name. In `then/redis-replica-1`, the primary fails after that replica has been upgraded. */
  readonly name: string;
  readonly says: Said;
  readonly scenario: ResolvedScenario;
}

export interface UpgradeRow extends Pick<
  CheckRow,
  'outcome' | 'verdict' | 'availability' | 'runs' | 'lostShare' | 'outageMs' | 'seed' | 'problems' | 'problemPhrases'
> {
  readonly name: string;
  readonly says: string;
  readonly phrase: Phrase;
  /** Nodes that end without data in any run: they cannot read the snapshots of their primary, or their own files. */
  readonly leftBehind: readonly string[];
}

/** Builds the scenarios for an upgrade to version `to`. `primaries` names the primaries before the upgrade. */
export const upgradeCases = (
  topology: Topology,
  to: VersionName,
  primaries: readonly string[],
  withinMs: number,
): readonly UpgradeCase[] => {
  const steps = stepsOf(topology, primaries);
  const stepMs =
    STEP_MS +
    Math.max(
      0,
      ...topology.machines.map(({ name, pod }) => (pod === undefined ? 0 : replacedWithinMs(topology, name))),
    );
  const timeOf = (index: number): number => FAULT_MS + index * stepMs;
  const planTo = (count: number): readonly PlanEntry[] =>
    steps
      .slice(0, count)
      .map((step, index) =>
        typeof step === 'string' ? upgrade(at(timeOf(index)), step, to) : { when: at(timeOf(index)), ...step },
      );
  const upgradeCase = (name: string, says: Said, plan: readonly PlanEntry[], durationMs: number): UpgradeCase => ({
    name,
    says,
    scenario: {
      ...baselineScenario(topology),
      name: `${topology.name}: ${name}`,
      plan,
      durationMs,
      settlingMs: settlingMsOf(topology),
      restartsIfDown: true,
      expects: { verdicts: { 'service-restored': 'any' }, failovers: { min: 0 } },
    },
  });
  const all = timeOf(steps.length);
  const upgraded = steps.flatMap((step, index) => (typeof step === 'string' ? [{ step, count: index + 1 }] : []));
  const [first] = upgraded;
  const old = topology.processes.find(({ name }) => name === first?.step)?.version ?? VERSION_DEFAULT;
  return [
    upgradeCase('upgrade', said`no faults`, planTo(steps.length), all),
    ...upgraded
      .slice(0, -1)
      .map(({ step, count }) =>
        upgradeCase(
          `then/${step}`,
          said`${step} is upgraded, then the primary fails`,
          [
            ...planTo(count),
            power(at(timeOf(count)), 'the primary'),
            boot(at(timeOf(count) + withinMs), 'the dead nodes'),
          ],
          timeOf(count) + withinMs + stepMs,
        ),
      ),
    ...(first === undefined || topology.processes.filter(({ kind }) => kind === 'redis').length <= primaries.length
      ? []
      : [
          upgradeCase(
            'back',
            said`all nodes are upgraded, then a replica is rolled back to ${old}`,
            [...planTo(steps.length), upgrade(at(all), 'a replica', old)],
            all + stepMs,
          ),
        ]),
  ];
};

/** Returns the upgrade sequence: the names of the nodes to upgrade, with any failover steps between them. */
const stepsOf = (topology: Topology, primaries: readonly string[]): readonly (string | Omit<PlanEntry, 'when'>)[] => {
  const { machines, processes, cluster } = topology;
  const nodes = processes.filter(({ kind }) => kind === 'redis').map(({ name }) => name);
  if (machines.some(({ pod }) => pod !== undefined)) return [...nodes].reverse();
  const replicas = nodes.filter((name) => !primaries.includes(name));
  return [...replicas, ...failoverSteps(topology, cluster?.create ?? []), ...primaries];
};

/**
 * Returns the steps that fail over to replicas. Returns none without sentinels or a cluster, since clients could not
 * find the new primary.
 */
const failoverSteps = (topology: Topology, create: readonly string[]): readonly Omit<PlanEntry, 'when'>[] => {
  const when = at(0);
  const parts = clusterRolesOf(topology);
  const followers = create.flatMap((name, index) => {
    const part = parts[index];
    return part?.kind === 'replica' &&
      parts.findIndex((other) => other.kind === 'replica' && other.primary === part.primary) === index
      ? [name]
      : [];
  });
  const watched = topology.processes.flatMap(({ directives }) =>
    directives.flatMap(([word, option, name]) =>
      word === 'sentinel' && option === 'monitor' && name !== undefined ? [name] : [],
    ),
  );
  return [
    ...followers.map((name) => command(when, name, 'CLUSTER', 'FAILOVER')),
    ...[...new Set(watched)].map((name) => command(when, 'a sentinel', 'SENTINEL', 'FAILOVER', name)),
  ].map(({ when: _when, ...entry }) => entry);
};

export const upgradeRow = ({ name, says }: UpgradeCase, outcomes: readonly CaseOutcome[]): UpgradeRow => {
  const { outcome, verdict, availability, runs, lostShare, outageMs, seed, problems, problemPhrases } = rowOf(
    { name, failures: [] },
    outcomes,
  );
  return {
    name,
    says: String(says),
    phrase: says,
    outcome,
    verdict,
    availability,
    runs,
    lostShare,
    outageMs,
    seed,
    problems,
    ...(problemPhrases === undefined ? {} : { problemPhrases }),
    leftBehind: [...new Set(outcomes.flatMap(({ leftBehind }) => leftBehind))],
  };
};

/**
 * Summarises the results: whether old nodes can replicate from an upgraded node, and whether a rollback is possible.
 */
export const upgradeSummary = (
  rows: readonly UpgradeRow[],
  to: VersionName,
  topology?: Topology,
): readonly Sentence[] => {
  if (topology?.processes.every(({ version = VERSION_DEFAULT }) => version === to) === true)
    return [
      said`The deployment is already simulated as ${to}, so these runs do not show whether two versions are compatible.`,
    ];
  const stranded = rows.find(({ name }) => name === 'upgrade')?.leftBehind ?? [];
  if (stranded.length > 0)
    return [
      said`This upgrade fails even without a fault: one version cannot read the other's snapshots, which leaves ${stranded.join(', ')} without data.`,
    ];
  const trap = rows.find(({ name, leftBehind }) => name !== 'back' && leftBehind.length > 0);
  const back = rows.find(({ name }) => name === 'back');
  return [
    trap === undefined
      ? said`No upgrade step strands old-version nodes.`
      : said`Avoid a failover to an upgraded node while old-version nodes remain: they cannot read ${to} snapshots and end up with no data.`,
    ...(back === undefined
      ? []
      : [
          back.leftBehind.length > 0
            ? said`A node cannot be rolled back: the old version cannot read the snapshots that ${to} writes.`
            : said`A node can be rolled back to the old version.`,
        ]),
  ];
};
