/**
 * Adjusts the verdicts of invariants for runs with real Redis binaries. Unlike simulated servers, these report no
 * checksum of their data, and do not reveal every key that they delete.
 */
import { said } from '../../engine/index.ts';
import type { History } from '../world/client/history.ts';
import type { LedgerReport } from '../model/report.ts';
import type { ExpandedScenario } from '../model/scenario.ts';
import { directiveOf } from '../model/topology/topology.ts';
import { type CheckResult, resultOf } from '../verify/check.ts';
import type { FinalReadResult } from '../verify/ledger/finalRead.ts';
import { observedLedger } from '../verify/ledger/observedLedger.ts';

/** The invariants that need bytes, digests or a sentinel's internal view, which a real server does not expose. */
export const UNOBSERVABLE: readonly string[] = [
  'history-prefix',
  'equal-offset-equal-data',
  'loads-own-prefix',
  'priority-zero-never-promoted',
];
/** The invariants that would mistake an unobserved eviction for a violation. */
const MISLED_BY_EVICTIONS: readonly string[] = ['model-agrees', 'fresh-reads', 'no-key-lost-or-doubled'];
const POLICY = 'maxmemory-policy';

const mayEvict = ({ topology, plan }: ExpandedScenario): boolean =>
  topology.processes.some((spec) => (directiveOf(spec, POLICY)?.[0] ?? 'noeviction') !== 'noeviction') ||
  JSON.stringify(plan).includes(POLICY);

/**
 * Returns an invariant's result, with the verdict changed to `not observable` if real servers do not reveal enough to
 * support it.
 */
export const adjustForRealServers = <
  Result extends CheckResult & { readonly name: string; readonly isSafety: boolean },
>(
  scenario: ExpandedScenario,
  result: Result,
): CheckResult & Pick<Result, 'name' | 'isSafety'> => {
  const { name, isSafety, verdict } = result;
  if (UNOBSERVABLE.includes(name))
    return { name, isSafety, ...resultOf('not observable', said`needs state that a real server does not show`) };
  return verdict === 'violated' && MISLED_BY_EVICTIONS.includes(name) && mayEvict(scenario)
    ? { name, isSafety, ...resultOf('not observable', said`a real server does not show which keys it evicts`) }
    : result;
};

/**
 * Rebuilds the report of lost writes from the data that was read back at the end of the run. This is needed if that
 * data contradicts `positions`, the report computed from replication offsets. A write that both show as lost keeps its
 * cause from `positions`.
 */
export const ledgerFromFinalRead = (positions: LedgerReport, history: History, read: FinalReadResult): LedgerReport => {
  const observed = observedLedger(history, read);
  const explained = new Map(positions.lostWrites.map((write) => [write.operation, write]));
  const lostWrites = observed.lostWrites.map((write) => explained.get(write.operation) ?? write);
  const permitted = lostWrites.filter((write) => write.permitted).length;
  return { ...observed, lostWrites, permitted, bugs: lostWrites.length - permitted };
};
