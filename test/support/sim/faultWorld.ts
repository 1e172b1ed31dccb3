/** Helpers for tests of single faults. They run a primary with two replicas and three clients, and query the trace. */
import { threeClients } from '../../../scenarios/authoring/plan.ts';
import { appendOnly, primaryWithReplicas } from '../../../scenarios/catalog/persistence/deployment.ts';
import type { PlanEntry, ResolvedScenario, Topology, TraceRecord } from '../../../sim/index.ts';
import type { RunReport, StrikeReport } from '../../../sim/model/report.ts';
import { runScenario } from '../../../sim/run/run.ts';

/** The default time of the fault. The replicas have finished their first full sync by then. */
export const FAULT_MS = 7000;
export const END_MS = 14_000;

export interface FaultRun {
  readonly report: RunReport;
  readonly records: readonly TraceRecord[];
  readonly strike: StrikeReport;
  /** Returns the trace records of the given kind between two times. */
  between(fromMs: number, toMs: number, kind: string): readonly TraceRecord[];
}

const faultScenario = (
  plan: readonly PlanEntry[],
  topology: Topology = primaryWithReplicas(appendOnly('everysec')),
): ResolvedScenario => ({
  name: 'a fault',
  teaches: 'x',
  topology,
  workload: threeClients('redis-main:6379'),
  plan,
  durationMs: END_MS,
  settlingMs: 12_000,
  expects: { verdicts: {} },
});

/** Runs a scenario with one plan step at `FAULT_MS`, or with a list of steps that have their own times. */
export const runFault = (
  entry: Omit<PlanEntry, 'when'> | readonly PlanEntry[],
  topology?: Topology,
  seed: number = 1,
): FaultRun => {
  const plan = Array.isArray(entry)
    ? (entry as readonly PlanEntry[])
    : [{ when: { atMs: FAULT_MS }, ...(entry as Omit<PlanEntry, 'when'>) }];
  const records: TraceRecord[] = [];
  const report = runScenario(faultScenario(plan, topology), seed, {
    sink: { record: (record) => void records.push(record) },
  });
  const [step] = report.strikes;
  if (step === undefined) throw new Error('no entry');
  return {
    report,
    records,
    strike: step,
    between: (fromMs, toMs, kind) =>
      records.filter((record) => record.kind === kind && record.at >= fromMs * 1000 && record.at < toMs * 1000),
  };
};

/** Returns the number of a client's operations that completed with `ok` between two times. */
export const completed = ({ between }: FaultRun, client: string, fromMs: number, toMs: number): number =>
  between(fromMs, toMs, 'complete').filter(({ node, detail }) => node === client && detail?.['outcome'] === 'ok')
    .length;
