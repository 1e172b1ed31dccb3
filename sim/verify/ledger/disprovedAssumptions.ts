/**
 * Determines which explanations of lost writes a violated invariant invalidates. Each explanation assumes something
 * that an invariant verifies. Once that invariant is violated, the losses explained that way count as bugs.
 *
 *   kind         assumption                                    losses that then count as bugs
 *   positions    which data a node has at a replication ID     those with any step since the violation
 *                and offset
 *   promotions   who may be promoted, and who owns a slot      those due to a replaced primary, since the violation
 *   acceptance   when a primary must refuse writes             writes that should have been refused
 *   waits        what a reply to WAIT promises                 writes that WAIT had acknowledged, since the violation
 *
 * Invariant: custom checks never invalidate an explanation.
 */
import { isWaited } from '../../world/client/history.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { CheckResult, DisprovedAssumption } from '../check.ts';
import type { WriteRecord } from './ledger.ts';
import { type LossExplanation, isReplacement } from './lossExplanation.ts';

type AssumptionKind = DisprovedAssumption['about'];

/** Maps each safety invariant to the assumption that it verifies. Explanations of lost writes rely on these. */
const ASSUMPTION_OF_CHECK: Readonly<Record<string, AssumptionKind>> = {
  'history-prefix': 'positions',
  'equal-offset-equal-data': 'positions',
  'loads-own-prefix': 'positions',
  'always-no-loss': 'positions',
  'everysec-window': 'positions',
  'waitaof-is-durable': 'positions',
  'model-agrees': 'positions',
  'one-vote-per-epoch': 'promotions',
  'one-leader-per-epoch': 'promotions',
  'epochs-never-go-back': 'promotions',
  'failover-needs-quorum-and-majority': 'promotions',
  'priority-zero-never-promoted': 'promotions',
  'only-listed-replicas-promoted': 'promotions',
  'one-cluster-vote-per-epoch': 'promotions',
  'one-elected-per-epoch': 'promotions',
  'elected-by-majority': 'promotions',
  'only-fresh-replicas-elected': 'promotions',
  'one-owner-per-slot-and-epoch': 'promotions',
  'newest-claim-stays': 'promotions',
  'slot-epochs-never-go-back': 'promotions',
  'min-replicas-stop-writes': 'acceptance',
  'minority-stops-writes': 'acceptance',
  'wait-counts-replicas': 'waits',
};

/**
 * Returns the assumptions about server behaviour that the violated invariants disprove, so that they no longer justify
 * lost writes. Each applies from the violation's trace event, or from the run's start if there is none.
 */
export const disprovedAssumptionsOf = (
  results: readonly (CheckResult & { readonly name: string })[],
): readonly DisprovedAssumption[] =>
  results.flatMap(({ name, verdict, event = 0, events = NO_EVENTS }) => {
    const about = ASSUMPTION_OF_CHECK[name];
    return verdict === 'violated' && about !== undefined ? [{ check: name, since: event, events, about }] : [];
  });

const NO_EVENTS: ReadonlySet<number> = new Set();

/** Returns the loss's explanation, reclassified as a bug if it relies on a disproved assumption. */
export const unlessDisproved = (
  explanation: LossExplanation,
  write: WriteRecord,
  doubts: readonly DisprovedAssumption[],
): LossExplanation => {
  if (!explanation.permitted) return explanation;
  const doubt = doubts.find((assumption) => restsOn(assumption, explanation, write));
  return doubt === undefined
    ? explanation
    : { ...explanation, permitted: false, cause: phrase(`doubt.${doubt.about}`, { check: doubt.check }) };
};

const restsOn = (
  { about, since, events }: DisprovedAssumption,
  { chain }: LossExplanation,
  write: WriteRecord,
): boolean => {
  // Keep the steps of the loss that happened since the violation. Event 0 means the end of the run.
  const steps = chain.filter(({ event }) => event === 0 || event >= since);
  switch (about) {
    case 'positions':
      return steps.length > 0;
    case 'promotions':
      return steps.some(isReplacement);
    case 'acceptance':
      return events.has(write.executedIn);
    case 'waits':
      return steps.length > 0 && isWaited(write.operation);
  }
};
