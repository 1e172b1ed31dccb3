/**
 * Creates the consistency checks by name. A check runs only if the scenario names it. A failover with asynchronous
 * replication violates most of these checks, and that alone must not make a run fail.
 */
import { History } from '../../world/client/history.ts';
import type { HistoryCheck } from '../check.ts';
import { counterExact, lockExclusion, queueNoDuplicates, queueNoLoss } from './accountingChecks.ts';
import { Linearizable } from './linearizable.ts';
import { GUARANTEES, SessionGuarantee } from './sessions.ts';

const all = (history: History): readonly HistoryCheck[] => [
  new Linearizable(history),
  ...GUARANTEES.map((name) => new SessionGuarantee(name, history)),
  lockExclusion(history),
  queueNoLoss(history),
  queueNoDuplicates(history),
  counterExact(history),
];

export const CONSISTENCY_CHECKS: readonly string[] = all(new History()).map(({ name }) => name);

/** Creates the consistency checks whose names are in `names`. */
export const consistencyChecks = (history: History, names: readonly string[]): readonly HistoryCheck[] =>
  all(history).filter(({ name }) => names.includes(name));
