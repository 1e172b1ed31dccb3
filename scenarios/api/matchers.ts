/**
 * Vitest and Jest matchers (`faultline/matchers`) for the results of `runScenario`, `explore` and `checkDeployment`:
 *
 *     expect.extend(matchers);
 *     expect(await explore({ scenario: 'sentinel/primary-killed', seeds: 10 })).toRecoverWithin('10s');
 *
 * Invariant: a matcher fails if the value that it tests was not measured, even under `.not`.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { downtimeSeverity, lossSeverity } from '../../sim/analysis/outcome/severity.ts';
import { type DataLoss, measured } from '../../sim/model/results/outcome.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { downtimePhrase, extentPhrase } from '../../sim/model/results/outcomeText.ts';
import { formatArgument } from '../authoring/checkOptions.ts';
import { rtoBreach } from '../check/requirements.ts';
import { type Bound, type Verdict, holds, isWithin, resultOf } from './matcherVerdicts.ts';
import { parseDuration } from '../../sim/base/text/parseDuration.ts';

/** A length of simulated time, such as `500ms`, `10s` or `2m`. */
export type Duration = `${number}${'ms' | 's' | 'm' | 'h' | 'd'}`;

/** The matchers available on `expect(result)`. Each fails if there were no runs, even under `.not`. */
export interface FaultlineMatchers<Result = void> {
  /** Asserts that every run satisfied its invariants, expectations and property, or that a deployment check is `ok`. */
  toHold(): Result;
  /** Asserts that no run lost an acknowledged write. Fails if data loss was not measured. */
  toLoseNoWrites(): Result;
  /**
   * Asserts that no loss covers more than `period` of writes, like `--require 'rpo<=1s'`. Fails if data loss was not
   * measured.
   */
  toLoseAtMost(period: Duration): Result;
  /**
   * Asserts that service returned automatically within `downtime`, like `--require 'rto<=10s'`. Fails if downtime was
   * not measured.
   */
  toRecoverWithin(downtime: Duration): Result;
}

declare global {
  namespace jest {
    interface Matchers<R, T = {}> extends FaultlineMatchers<R> {}
  }
}

/** A matcher, as `expect.extend` takes it. */
export type Matcher = (
  this: { readonly isNot?: boolean },
  received: unknown,
  ...expected: readonly unknown[]
) => { pass: boolean; message: () => string };

const msOf = (matcher: string, duration: unknown): number => {
  const ms = typeof duration === 'string' ? parseDuration(duration) : null;
  if (ms === null)
    throw new ScenarioError(
      said`${matcher}: expected a time with its unit, such as '500ms', '10s' or '2m', not ${formatArgument(duration)}`,
    );
  return ms;
};

const lossBound = (allows: (loss: DataLoss) => boolean): Bound<DataLoss> => ({
  quantity: 'data loss',
  of: ({ data }) => data,
  allows,
  severity: lossSeverity,
  describe: (loss) =>
    loss.extent === 'none'
      ? 'lost no writes'
      : `lost ${loss.writes} acknowledged ${loss.writes === 1 ? 'write' : 'writes'}: ${renderMessage(extentPhrase(loss))}`,
});

const matcher = (
  name: string,
  takesTime: boolean,
  judge: (result: ReturnType<typeof resultOf>, ms: number) => Verdict,
): Matcher =>
  function (received, ...expected) {
    const isNot = this.isNot === true;
    if (!takesTime && expected.length > 0) throw new ScenarioError(said`${name}: takes no arguments`);
    const { isMet, lines } = judge(resultOf(name, received), takesTime ? msOf(name, expected[0]) : 0);
    const call = `expect(result)${isNot ? '.not' : ''}.${name}(${takesTime ? `'${String(expected[0])}'` : ''})`;
    // `isMet` is null if the value was not measured. Returning `isNot` then fails the assertion both with and without
    // `.not`, because the test runner inverts `pass` under `.not`.
    return { pass: isMet ?? isNot, message: () => [call, '', ...lines()].join('\n') };
  };

/** Pass this to `expect.extend`. Under Vitest, `import 'faultline/vitest'` does that. */
export const matchers: { readonly [Name in keyof FaultlineMatchers]: Matcher } = {
  toHold: matcher('toHold', false, holds),
  toLoseNoWrites: matcher('toLoseNoWrites', false, (result) =>
    isWithin(
      result,
      lossBound(({ extent }) => extent === 'none'),
    ),
  ),
  toLoseAtMost: matcher('toLoseAtMost', true, (result, ms) =>
    isWithin(
      result,
      lossBound(({ rpoMs }) => rpoMs !== null && rpoMs <= ms),
    ),
  ),
  toRecoverWithin: matcher('toRecoverWithin', true, (result, ms) =>
    isWithin(result, {
      quantity: 'downtime',
      of: ({ downtime }) => downtime,
      allows: (downtime) => rtoBreach(ms, measured(downtime)) === null,
      doubt: (downtime) => ('totalMs' in downtime && downtime.totalMs <= ms ? downtime.unresumed : undefined),
      severity: downtimeSeverity,
      describe: (downtime) => `downtime: ${renderMessage(downtimePhrase(downtime))}`,
    }),
  ),
};
