/** Judges failures by the option `accept` of the sweeps of one `simulate` call, and finds the entries that match none. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { covers, entryText, matchesMessage } from './acceptance.ts';
import type { AcceptedFailure, Trial } from './sweepPlan.ts';
import { callPath } from '../errors/callPath.ts';
import { framesOf, withFrames } from '../errors/callSites.ts';
import { type Redacting, failureText, ownMessageOf } from '../errors/failureText.ts';
import { MissingCommandError } from '../errors/errorKinds.ts';

/**
 * What `accept` says about a failure:
 *
 * - `accepted`: an entry matches it.
 * - `refused`: an entry matches it, but the test runner has recorded it.
 * - `otherError`: an entry covers its fault, but not its error.
 * - `unlisted`: no entry covers its fault, the fault never began, or the failure is a missing command.
 */
export type AcceptMatch = 'accepted' | 'refused' | 'otherError' | 'unlisted';

interface Failure {
  readonly error: unknown;
  readonly isRecovery?: true;
  /** Whether it is what a caller has got during the fault. */
  readonly isOfCaller?: boolean;
}

/** A call that has the option `accept`, in the run without a fault. */
interface AcceptingCall {
  readonly options: { readonly accept?: readonly AcceptedFailure[] };
  /** An error whose stack leads to the call. */
  readonly origin: Error;
}

/** A run with a fault. */
export interface TriedRun extends Redacting {
  readonly call: AcceptingCall;
  readonly fault: Trial;
  /** Whether its fault has begun. */
  readonly hasInjected: boolean;
  /** Whether the test runner has recorded a failure. */
  readonly hasRecorded: boolean;
}

interface Use {
  readonly entry: AcceptedFailure;
  readonly origin: Error;
  /** How far the entry has come in any seed. */
  state: 'untried' | 'tried' | 'matched';
}

export type EntryStates = ReadonlyMap<string, Use['state']>;

export interface StaleEntry extends Use {
  readonly state: 'untried' | 'tried';
}

const STALE_REASONS = {
  untried: 'The sweep tries no such fault. Check the entry, and the options kinds and lengthsMs.',
  tried: 'Its fault was tried, and the test no longer fails in this way. If the bug is fixed, remove the entry.',
} as const;

/** A failed recovery is a second way to fail, which an entry must name. */
const matchesError = (
  { fault, error: wanted }: AcceptedFailure,
  { error, isRecovery, isOfCaller }: Failure,
  run: Redacting,
): boolean => {
  if (wanted === undefined) return isRecovery !== true || isOfCaller === true;
  if (fault === undefined && isRecovery !== true) return false;
  return matchesMessage(wanted, failureText(error, run)) || matchesMessage(wanted, ownMessageOf(error));
};

export class AcceptedFailures {
  /** The entries by their text and the lines that call `sim.everyFault`, since each run creates them again. */
  private readonly uses: Map<string, Use> = new Map();
  private readonly usesByCall: WeakMap<AcceptingCall, readonly Use[]> = new WeakMap();

  /** The reasons of the entries that have matched. */
  get reasons(): readonly string[] {
    return [
      ...new Set([...this.uses.values()].flatMap(({ entry, state }) => (state === 'matched' ? entry.reason : []))),
    ];
  }

  /** Notes the entries of a call in a run without a fault. */
  add(call: AcceptingCall): void {
    const uses = (call.options.accept ?? []).map((entry) => {
      const key = `${callPath(call.origin).join()} ${entryText(entry)}`;
      const use = this.uses.get(key) ?? { entry, origin: call.origin, state: 'untried' };
      this.uses.set(key, use);
      return use;
    });
    this.usesByCall.set(call, uses);
  }

  /** Notes a run with a fault, and judges one of its failures. */
  judge(run: TriedRun, failure: Failure | null): AcceptMatch {
    const { call, fault } = run;
    const covering = (this.usesByCall.get(call) ?? []).filter(({ entry }) => covers(entry, fault));
    if (covering.length === 0 || !run.hasInjected || failure?.error instanceof MissingCommandError) return 'unlisted';
    const matching = failure === null ? [] : covering.filter(({ entry }) => matchesError(entry, failure, run));
    for (const use of covering) use.state = matching.includes(use) || use.state === 'matched' ? 'matched' : 'tried';
    if (matching.length === 0)
      return covering.some(({ entry }) => entry.fault !== undefined) ? 'otherError' : 'unlisted';
    return run.hasRecorded ? 'refused' : 'accepted';
  }

  /** How far each entry has come, by a key that is the same in every process. */
  get states(): EntryStates {
    return new Map([...this.uses].map(([key, { state }]) => [key, state]));
  }

  /** Adds what another process has found out about the same entries. */
  merge(states: EntryStates): void {
    for (const [key, use] of this.uses) {
      const state = states.get(key) ?? 'untried';
      if (use.state !== 'matched' && state !== 'untried') use.state = state;
    }
  }

  /** The entries that have matched no failure. The bug that one names could return unseen. */
  get stale(): readonly StaleEntry[] {
    return [...this.uses.values()].flatMap(({ state, ...use }) => (state === 'matched' ? [] : { ...use, state }));
  }

  /** Throws if an entry is stale. */
  checkAllMatched(): void {
    const { stale } = this;
    if (stale[0] === undefined) return;
    const lines = [
      `sim.everyFault: ${stale.length === 1 ? 'an entry of accept matches' : `${stale.length} entries of accept match`} no failure.`,
      ...stale.flatMap(({ entry, state }) => [`  ${entryText(entry)}`, `    ${STALE_REASONS[state]}`]),
    ];
    throw withFrames(new ScenarioError(lines.join('\n')), framesOf(stale[0].origin));
  }
}
