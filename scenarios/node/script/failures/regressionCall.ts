/** The one call of `sim` that repeats a failure of a sweep. `fn` stands for the tested function. */
import { inspect } from 'node:util';
import { inexcusableIn } from '../../errors/errorKinds.ts';
import { hasRandomId } from '../../sweep/acceptance.ts';
import { WITHIN_MS } from '../../sweep/awayCalls.ts';
import { isOutage } from '../../sweep/round.ts';
import type { PlannedFault } from '../../sweep/sweepPlan.ts';
import type { SweepTarget } from '../everyFault/everyFault.ts';
import { optionsFor } from '../everyFault/singleOutage.ts';
import type { ScriptResult } from '../run/runScript.ts';

const callText = (start: string, options: object): string => {
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  const text = inspect(given, { breakLength: Infinity, maxStringLength: null }).replace(/\[ (.*) \]/, '[$1]');
  return `await sim.${start}${text === '{}' ? '' : `, ${text}`});`;
};

const atCommandCall = ({ pattern, fault, machine, needsMachine, nth, forMs }: PlannedFault): string =>
  callText(`atCommand('${pattern}', '${fault}'`, { ...(needsMachine && { machine }), ...(nth > 1 && { nth }), forMs });

/**
 * `sim.outage` calls the function once, and leaves a rejection to the body. A failure that only the later calls or the
 * rules of a sweep show is therefore repeated by a sweep of its one kind.
 */
export const regressionCall = ({ failure, sweep }: ScriptResult, { call, fault }: SweepTarget): string => {
  if (!isOutage(fault)) return atCommandCall(fault);
  const [{ outcome, afterBody }, { optional, withinMs }] = [sweep, call.options];
  const isRefused =
    outcome?.status === 'rejected' &&
    inexcusableIn(outcome.reason) === undefined &&
    (optional === true || (sweep.unanswered.has(outcome) && failure?.error === outcome.reason));
  const isSlow = afterBody.slowCall === 'first' && failure === afterBody.failures[0];
  if (!isSlow && (isRefused || failure?.isRecovery === true))
    return callText('everyFault(fn', { kinds: [fault.fault], withinMs, optional });
  const options = optionsFor(call.round.world, fault);
  const hint = hasRandomId(options.key ?? '') ? ' // This key varies, so pass the one that fn uses.' : '';
  const text = callText(`outage('${fault.fault}', fn`, {
    ...options,
    ...(isSlow && { withinMs: withinMs ?? WITHIN_MS }),
  });
  return text + hint;
};
