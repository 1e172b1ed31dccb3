/**
 * The assertions available to user code. `always` must hold on every call. `sometimes` must hold at least once in a
 * campaign (a series of runs with different seeds), which shows that the case was tested. Both follow the rules of the
 * assertions of the same name in Antithesis.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { CauseId } from '../../engine/index.ts';
import { phrase } from '../base/text/phrase.ts';
import { type CheckResult, Violations, resultOf } from './check.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { assertNotPromise } from '../world/client/synchronous.ts';

export interface Statements {
  /** Asserts that `condition` is true on every call. Otherwise the run fails, with `detail` as the reason. */
  always(name: string, condition: boolean, detail?: string): void;
  /** Asserts that `condition` is true at least once in a campaign. It need not be true in any particular run. */
  sometimes(name: string, condition: boolean): void;
}

/** The result of a user's assertion. Reports list it with the invariants. */
export interface AssertionResult extends CheckResult {
  readonly name: string;
  readonly isSafety: boolean;
  readonly isSometimes?: true;
}

/** The maximum number of distinct assertions in a run. Each is kept until the run ends. */
const ASSERTIONS_MAX = 1000;

interface AssertionState {
  readonly isSometimes: boolean;
  readonly broken: Violations;
  isBroken: boolean;
  made: number;
  /** For a `sometimes` assertion, the number of times that it was true. */
  held: number;
}

/** The simulation's current time in microseconds, and the event being handled. */
interface Clock {
  readonly now: number;
  cause(): CauseId;
}

export class AssertionRecorder implements Statements {
  private readonly assertions: Map<string, AssertionState> = new Map();
  private readonly clock: Clock;
  private isJudged = false;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** `always` and `sometimes` are arrow functions, so that callers can destructure them. */
  readonly always = (name: string, condition: boolean, detail?: string): void => {
    const state = this.of(name, false);
    state.made++;
    if (assertNotPromise('always', condition)) return;
    const atMs = Math.floor(this.clock.now / MICROS_PER_MS);
    state.broken.add(
      detail === undefined ? phrase('stated.broken', { atMs }) : phrase('stated.brokenBy', { detail, atMs }),
      this.clock.cause(),
    );
    state.isBroken = true;
  };

  readonly sometimes = (name: string, condition: boolean): void => {
    const state = this.of(name, true);
    state.made++;
    if (assertNotPromise('sometimes', condition)) state.held++;
  };

  /** Returns the assertions' results in order of first use. Throws `ScenarioError` if a name is also in `checks`. */
  results(checks: readonly string[]): readonly AssertionResult[] {
    this.isJudged = true;
    const taken = checks.find((name) => this.assertions.has(name));
    if (taken !== undefined) throw new ScenarioError(said`an assertion and an invariant are both named '${taken}'`);
    return [...this.assertions].map(([name, { isSometimes, broken, isBroken, made, held }]): AssertionResult => {
      if (!isSometimes)
        return {
          name,
          isSafety: true,
          ...(isBroken ? broken.result(made, '') : resultOf('holds', phrase('stated.always', { made }), made)),
        };
      return {
        name,
        isSafety: false,
        isSometimes,
        ...resultOf(held > 0 ? 'holds' : 'not exercised', phrase('stated.sometimes', { held, made }), held),
      };
    });
  }

  private of(name: string, isSometimes: boolean): AssertionState {
    if (this.isJudged)
      throw new ScenarioError(
        said`'${name}' was asserted after the verdict of its run; for code that awaits, use simulate() from 'faultline/test'`,
      );
    const known = this.assertions.get(name);
    if (known?.isSometimes === !isSometimes)
      throw new ScenarioError(said`'${name}' is asserted with both 'always' and 'sometimes'`);
    if (known !== undefined) return known;
    if (this.assertions.size >= ASSERTIONS_MAX)
      throw new ScenarioError(
        said`more than ${ASSERTIONS_MAX} distinct assertions: assertion names must not depend on what happens in the run`,
      );
    const state: AssertionState = { isSometimes, broken: new Violations(), isBroken: false, made: 0, held: 0 };
    this.assertions.set(name, state);
    return state;
  }
}
