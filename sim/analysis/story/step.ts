/**
 * The explanation of a run: its steps, each a sentence about one instant, and what led to each.
 *
 * Invariant: steps are sorted by time, a step's causes come before it, and every name and number in a sentence is
 * part of one of its facts. `test/support/stepFacts.ts` checks the facts against the nodes.
 */
import type { StepCode } from '../../base/text/stepPhrases.ts';
import type { ExplanationStep } from '../../model/results/explanation.ts';

/** An explanation step before the steps are sorted. Its causes are references instead of indexes. */
export interface DraftStep extends Omit<ExplanationStep, 'code' | 'text' | 'causes'> {
  readonly code: StepCode;
  readonly causes: readonly DraftStep[];
}

export const draft = (
  { atMs, event = 0 }: { readonly atMs: number; readonly event?: number },
  code: StepCode,
  weight: number,
  rest: Partial<Omit<DraftStep, 'causes'>> & { readonly causes?: readonly (DraftStep | undefined)[] },
): DraftStep => ({
  atMs,
  event,
  code,
  weight,
  values: {},
  facts: [],
  part: 'event',
  tone: 'plain',
  about: [],
  planIndexes: [],
  ...rest,
  causes: (rest.causes ?? []).filter((cause) => cause !== undefined),
});

/** The last microsecond before a time. */
export const justBefore = (atMs: number): number => atMs - 0.001;

/** Returns the error reply if the step is about a node that rejects requests, or else undefined. */
export const rejectionOf = ({ part, facts }: DraftStep): string | undefined =>
  part === 'blocker' ? facts.find((fact) => fact.is === 'replied')?.error : undefined;
