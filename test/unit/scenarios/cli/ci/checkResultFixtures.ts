/** Builds results of `check` for tests, without running a simulation. */
import { gateOpening } from '../../../../../scenarios/cli/ci/gateOpening.ts';
import { type CheckDeploymentOptions, loadDeployment } from '../../../../../scenarios/check/checkDeployment.ts';
import { type FaultCoverage, checkOutcomeOf } from '../../../../../scenarios/check/summary/checkOutcome.ts';
import type { FailureFault, FaultCase } from '../../../../../scenarios/check/failures.ts';
import type { Finding, FindingSeverity } from '../../../../../scenarios/check/findings/finding.ts';
import { judgeRequirements, parseRequirements } from '../../../../../scenarios/check/requirements.ts';
import type { CheckRow } from '../../../../../scenarios/check/table.ts';
import { checkJson } from '../../../../../scenarios/cli/check/checkText.ts';
import type { PrintableCheck } from '../../../../../scenarios/cli/ci/printableCheck.ts';
import { type Baseline, parseBaseline } from '../../../../../scenarios/cli/ci/baselineFile.ts';
import { type GateDecision, type GateRules, gateJson, judgeCheck } from '../../../../../scenarios/cli/ci/gate.ts';
import { type LossExtent, measured, notMeasured } from '../../../../../sim/model/results/outcome.ts';
import { phrase } from '../../../../../sim/base/text/phrase.ts';
import type { Topology } from '../../../../../sim/model/topology/topology.ts';
import { NOTHING_WRITTEN } from '../../../../../scenarios/cli/check/fixedFiles.ts';

export const COMPOSE = `# The shop's cache.
services:
  main:
    image: redis:7.2
    restart: 'no'
  copy:
    image: redis:7.2
    command: redis-server --replicaof main 6379
`;

/** Returns the topology of `COMPOSE`. Each `variant` sets another `hz`, so it counts as another deployment. */
export const topologyOf = (variant: number = 0): Topology =>
  loadDeployment(
    { files: [{ file: 'compose.yaml', text: COMPOSE.replace('6379', `6379 --hz ${10 + variant}`) }], place: null },
    {},
  );

export interface Harm {
  readonly down?: number | 'afterRepair' | 'never' | 'unknown';
  /** The data loss. A number is the span of most recent writes that were lost, in ms. */
  readonly loss?: number | LossExtent | 'unknown';
}

const UNKNOWN = notMeasured(phrase('unmeasured.older'));
const ZERO = { median: 0, p99: 0, max: 0 };

export const row = (cell: string, { down = 0, loss = 'none' }: Harm = {}, more: Partial<CheckRow> = {}): CheckRow => {
  const [component = '', fault = ''] = cell.split('/');
  const kind = fault === 'power' ? 'machine' : 'process';
  const isEnded = typeof down === 'number';
  const ended = isEnded && down > 1000 ? 'recovers' : 'serves on';
  const availability = down === 'never' ? 'not even repaired' : down === 'afterRepair' ? 'when repaired' : ended;
  const rpoMs = typeof loss === 'number' ? loss : loss === 'none' ? 0 : null;
  const lost = { writes: 1, losses: 1, spanMs: 100, rpoMs, node: 'main', clients: ['C1'] };
  return {
    cell,
    component,
    fault,
    kinds: [kind],
    failures: [{ component, kind, fault: fault as FailureFault }],
    outcome: {
      data: loss === 'unknown' ? UNKNOWN : measured({ ...lost, extent: typeof loss === 'number' ? 'recent' : loss }),
      downtime:
        down === 'unknown'
          ? UNKNOWN
          : isEnded
            ? measured({ recovery: 'recovered', totalMs: down })
            : measured({ recovery: down, sinceMs: 20_000, untilMs: 50_000, otherMs: 0 }),
      application: null,
      stranded: [],
      redundancy: measured({ state: 'kept' }),
      restarted: [],
    },
    verdict: loss !== 'none' && loss !== 'unknown' ? 'loses data' : availability === ended ? ended : 'needs a hand',
    availability,
    runs: 1,
    recovered: isEnded ? 1 : 0,
    lostShare: ZERO,
    unknownMax: 0,
    outageMs: ZERO,
    readOutageMs: ZERO,
    seed: 1,
    problems: [],
    ...more,
  };
};

export const finding = (id: string, severity: FindingSeverity, more: Partial<Finding> = {}): Finding => ({
  id,
  severity,
  says: `something is wrong (${id})`,
  where: ['compose.yaml: services.main'],
  proof: { failure: 'main/kill', seed: 1, evidence: 'writes fail', runs: 5, bad: 5 },
  mend: null,
  ...more,
});

export interface CheckResultSpec {
  readonly rows?: readonly CheckRow[];
  readonly findings?: readonly Finding[];
  readonly coverage?: Partial<FaultCoverage>;
  readonly unserved?: string;
  readonly asked?: CheckDeploymentOptions;
  readonly topology?: Topology;
}

const printedOf = (made: CheckResultSpec): PrintableCheck => {
  const { rows = [row('main/kill')], findings = [], unserved, asked = {}, topology = topologyOf() } = made;
  const counts = { all: rows.length, selected: rows.length };
  const coverage = { only: null, ...counts, notRun: [], partlyRun: [], unfinishedFindings: [], ...made.coverage };
  const report = {
    topology: topology.name,
    outcome: checkOutcomeOf({ topology, rows, findings, coverage, withinMs: 30_000, unserved: unserved ?? null }),
    warnings: topology.warnings,
    notes: [],
    withinMs: 30_000,
    seeds: { singles: 1, pairs: 0 },
    faults: rows,
    ...(unserved === undefined ? {} : { unserved }),
  };
  const cells = rows.map(({ cell, kinds: [kind] }) => ({ name: cell, failures: [{ component: { kind } }] }));
  const required =
    asked.require === undefined
      ? null
      : judgeRequirements(parseRequirements(asked.require), report, cells as unknown as readonly FaultCase[]);
  const show = (cell: string): string => `npx faultline check compose.yaml --show '${cell}'`;
  return {
    ok: true,
    topology,
    report,
    findings,
    required,
    opening: [],
    fixed: null,
    written: NOTHING_WRITTEN,
    show,
    again: 'npx faultline check compose.yaml',
    isGated: true,
    locate: () => [],
  };
};

export const judgeFixture = (
  made: CheckResultSpec,
  rules: Partial<GateRules> = {},
): { printed: PrintableCheck; gate: GateDecision } => {
  const printed = printedOf(made);
  const gate = judgeCheck(printed, made.asked ?? {}, { failOn: null, acceptances: [], baseline: null, ...rules });
  return { printed: { ...printed, opening: gateOpening(printed, gate, made.asked?.require) }, gate };
};

/** Returns the output of `check --json` for the described result. */
export const jsonOf = (made: CheckResultSpec): string => {
  const { printed, gate } = judgeFixture(made);
  return JSON.stringify({ ...checkJson(printed), ...gateJson(printed, gate) }, null, 2);
};

/**
 * Returns the described result as a baseline. Its deployment differs from the default, unless `made` sets a topology.
 */
export const baselineOf = (made: CheckResultSpec): Baseline =>
  parseBaseline('base.json', jsonOf({ topology: topologyOf(1), ...made }), topologyOf()) as Baseline;
