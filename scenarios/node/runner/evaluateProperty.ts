/**
 * Evaluates a user's property, a function that passes or fails a run from its report. It may be synchronous or
 * asynchronous, and is treated the same way on every thread.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import { type AnyProperty, thrownText, withProperty } from '../../../sim/run/property.ts';
import { userFrames } from '../runtime/userFrames.ts';
import { withOrigin } from '../replay/resultOrigin.ts';
import { isThenable } from '../../../sim/world/client/synchronous.ts';

/**
 * The timeout for a property's promise. Without it, a promise that never settles would hang a worker, or let the
 * process exit without a verdict.
 */
const PROPERTY_TIMEOUT_MS = 60_000;

/**
 * Formats an error as `message; at location`. Text after the semicolon is ignored when failures are grouped by cause.
 */
const errorWithLocation = (error: unknown): string =>
  [
    thrownText(error),
    ...userFrames(error)
      .slice(0, 1)
      .map((frame) => `at ${frame}`),
  ].join('; ');

/**
 * Returns the report with the property's failures added. Rejects with `ScenarioError` if the property's result is
 * unusable.
 */
export const evaluateProperty = async (
  property: AnyProperty | null,
  report: RunReport,
  describe: (error: unknown) => string = errorWithLocation,
): Promise<RunReport> => {
  if (property === null) return report;
  // The caller prints the command that replays a failed run. Attach empty replay instructions to the report, so that a
  // test matcher that fails inside the property does not print them as well.
  const result = withProperty(property, withOrigin({ ...report }, { reproduce: () => [] }), describe);
  if (!isThenable(result)) return result;
  let timer: NodeJS.Timeout | undefined;
  const overdue = new Promise<never>((_, reject) => {
    const message = said`property: its promise did not settle within ${PROPERTY_TIMEOUT_MS / MS_PER_SECOND} s for seed ${report.seed}`;
    timer = setTimeout(() => reject(new ScenarioError(message)), PROPERTY_TIMEOUT_MS);
  });
  return Promise.race([result, overdue]).finally(() => clearTimeout(timer));
};
