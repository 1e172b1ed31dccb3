/**
 * Finds out by reruns what the failure of a `simulate()` test depends on: its seed, some of its random faults, or state
 * that outlives the body.
 *
 * Invariant: a rerun is shown in place of the first failure only if it needs a fault, or if a run that passed before
 * still passes.
 */
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { failureClasses } from '../../../../sim/search/explore/failureClass.ts';
import { minimise } from '../../../../sim/search/explore/minimise.ts';
import { commandFaultOf } from '../../../../sim/fault/commandKind.ts';
import { THE_OTHERS } from '../../../../sim/fault/linkKinds.ts';
import type { StrikeReport } from '../../../../sim/index.ts';
import { thrownText } from '../../../../sim/run/property.ts';
import { instant } from '../../../../sim/base/text/formatValues.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { userFrames } from '../../runtime/userFrames.ts';
import { firstDifference } from './difference.ts';
import { messageOf } from '../../errors/errorText.ts';
import { hasFakeTimers } from '../../loop/intercept/timers.ts';
import { type Rerun, type ScriptResult, type ScriptSetup, runScript } from '../run/runScript.ts';

interface PassedRun extends Rerun {
  readonly seed: number;
}

const UNPROVEN_LINES = [
  'Its rerun without the random faults fails too. Either it needs none, or state outlives the body.',
  'To tell which, run the test without sim.chaos. The first run is shown here.',
];

const RECORDED_LINES = [
  'The test runner has recorded this failure, so the body was not run again to find out what the failure needs.',
];

export const timeText = (ms: number): string => renderMessage(instant(ms));

/**
 * Returns a key that is equal for runs that fail in the same way. The key is the violated invariant, or the error's
 * location in the test. An error without a location is identified by its message, ignoring numbers.
 */
export const signatureOf = (result: ScriptResult): string | null => {
  const { failure } = result;
  if (failure === null) return null;
  if (failure.isInvariant === true) return failureClasses(result.report)[0]?.check ?? '';
  const { error } = failure;
  const [frame] = userFrames(error);
  return frame === undefined ? thrownText(error).replace(/\d+/g, '') : `${(error as Error).name} ${frame}`;
};

const endingOf = ({ failure, endedMicros, redact }: ScriptResult): string =>
  `at ${timeText(endedMicros / MICROS_PER_MS)}, the test ${failure === null ? 'passes' : `fails: ${redact(thrownText(messageOf(failure.error)))}`}`;

const determinismLines = (first: ScriptResult, second: ScriptResult): readonly string[] => {
  const isSame = endingOf(first) === endingOf(second) && first.report.traceHash === second.report.traceHash;
  const difference =
    (first.recording && second.recording && firstDifference(first.recording, second.recording)) ??
    (isSame ? null : [endingOf(first), endingOf(second)]);
  if (difference === null) return [];
  return [
    'The test is not deterministic: two runs of this seed differ, first here.',
    `  first run:   ${difference[0]}`,
    `  second run:  ${difference[1]}`,
    "Look for state that outlives the body, and import 'faultline/test' before libraries that keep Math.random or Date.",
  ];
};

/** Returns a run that fails in the same way with a minimal subset of the random faults, and a subset that passed. */
const shrink = async (
  setup: ScriptSetup,
  failed: ScriptResult,
): Promise<{ smallest: ScriptResult; passed: PassedRun | null }> => {
  const { seed } = failed;
  let [smallest, passed] = [failed, null as PassedRun | null];
  const search = minimise<number, readonly number[], boolean>([...failed.randomFaults.keys()], function* (faults) {
    return yield faults;
  });
  for (let step = search.next(); step.done !== true;) {
    const result = await runScript(setup, seed, { faults: step.value, isSheltered: true });
    const isSame = signatureOf(result) === signatureOf(failed);
    if (isSame) smallest = result;
    if (result.failure === null) passed = { seed, faults: step.value };
    step = search.next(isSame);
  }
  return { smallest, passed };
};

const faultLine = ({ atMs, entry, resolved, outcome, sides = [] }: StrikeReport): string => {
  const aimed = commandFaultOf(entry);
  if (aimed !== null)
    return `  ${timeText(atMs ?? 0)}  ${aimed} ${resolved}: ${outcome}${entry.forMs === undefined ? '' : `, forMs: ${entry.forMs}`}`;
  const { groups, ...parameters } = entry.with ?? {};
  const options = Object.entries({ ...parameters, ...(entry.forMs !== undefined && { forMs: entry.forMs }) });
  const target = Array.isArray(groups)
    ? sides.map((side, index) => (String(groups[index]) === THE_OTHERS ? THE_OTHERS : side.join(' '))).join(' | ')
    : resolved;
  const words = [`${entry.do} ${target ?? ''}`, ...options.map(([name, value]) => `${name}: ${String(value)}`)];
  return `  ${timeText(atMs ?? 0)}  ${words.join(', ')}`;
};

const shrinkLines = (
  { randomFaults: all }: ScriptResult,
  { randomFaults: needed }: ScriptResult,
): readonly string[] => {
  if (needed.size === 0) return ['It also fails without any random fault, as shown here.'];
  return [
    `It needs ${needed.size} of the ${all.size} random ${all.size === 1 ? 'fault' : 'faults'} before the failure:`,
    ...[...needed.values()]
      .flat()
      .sort((left, right) => (left.atMs ?? 0) - (right.atMs ?? 0))
      .map(faultLine),
  ];
};

/** Repeats a run that has passed. If it now fails, returns the lines that say so, since no rerun can then be trusted. */
export const outlivingLines = async (setup: ScriptSetup, passed: PassedRun | null): Promise<readonly string[]> => {
  const again = passed === null ? null : await runScript(setup, passed.seed, { ...passed, isSheltered: true });
  if (passed === null || again === null || again.failure === null) return [];
  return [
    `State outlives the body: seed ${passed.seed} passed${passed.faults === null ? '' : ' with fewer faults'}, but fails when it is run again.`,
    'So an earlier run may have caused this failure. Look for a variable, cache or client outside the body.',
  ];
};

export interface Diagnosis {
  /** The run that the error describes. */
  readonly shown: ScriptResult;
  /** What the reruns have shown about the faults that the failure needs, and about the test. */
  readonly faultLines: readonly string[];
  readonly testLines: readonly string[];
  /** The indexes of the plan's steps that shrinking could not remove. */
  readonly keptSteps: readonly number[];
  /** Whether the seed alone is expected to repeat the failure. */
  readonly isSeedEnough: boolean;
}

/** Finds out by reruns whether the seed and its random faults are to blame. */
export const diagnose = async (
  setup: ScriptSetup,
  failed: ScriptResult,
  passedSeed: number | null,
): Promise<Diagnosis> => {
  const asItWas = { shown: failed, faultLines: [], testLines: [], keptSteps: [], isSeedEnough: true };
  // A body that has enabled fake timers cannot be rerun, and one that has no recording may be too large for another run.
  if (hasFakeTimers() || failed.recording === null) return asItWas;
  if (setup.outside.problem !== null) return { ...asItWas, testLines: [setup.outside.problem] };
  if (failed.runner.hasRecorded) return { ...asItWas, testLines: RECORDED_LINES };
  const again = await runScript(setup, failed.seed, { faults: null, isSheltered: true });
  const shrunk = signatureOf(again) === signatureOf(failed) ? await shrink(setup, failed) : null;
  const passed = passedSeed === null ? (shrunk?.passed ?? null) : { seed: passedSeed, faults: null };
  const outliving = await outlivingLines(setup, passed);
  if (outliving.length > 0) return { ...asItWas, testLines: outliving, isSeedEnough: passedSeed === null };
  const testLines = determinismLines(failed, again);
  if (shrunk === null || failed.randomFaults.size === 0) return { ...asItWas, testLines };
  const { smallest } = shrunk;
  // If no run has passed, the first may have left something behind that fails all the others.
  if (passed === null && smallest.randomFaults.size === 0) return { ...asItWas, testLines, faultLines: UNPROVEN_LINES };
  const needed = [...smallest.randomFaults.values()].flat().map(({ entry }) => entry);
  const keptSteps = smallest.report.strikes.flatMap(({ entry }, index) => (needed.includes(entry) ? [index] : []));
  return { ...asItWas, shown: smallest, keptSteps, testLines, faultLines: shrinkLines(failed, smallest) };
};
