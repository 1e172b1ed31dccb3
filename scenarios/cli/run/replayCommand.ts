/**
 * `faultline replay`: reruns a saved run, and reports whether its saved failure still occurs. If another Faultline
 * build saved the run, its events may differ now. That is reported, but is not a failure.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import {
  type FailureClass,
  errorClass,
  failureClasses,
  labelsOf,
  sameFailure,
} from '../../../sim/search/explore/failureClass.ts';
import type { SavedRun } from '../../index.ts';
import type { Input } from '../options/inputs.ts';
import { loadReplay } from '../options/replayInput.ts';
import { isEnglish, localize, translate } from '../../node/io/language.ts';
import { Outputs, checkOutput } from '../../node/io/outputs.ts';
import { type RunFlags, parseRunFlags } from '../options/options.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import { messageWithLocation } from '../../node/runtime/userFrames.ts';
import { type Outcome, runInputs, runOnce } from './runCommand.ts';
import { runnerFor } from '../../node/runner/runner.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import { print } from '../output/terminal.ts';

export const replayCommand = async (path: string, flags: RunFlags): Promise<number> => {
  const { saved, input, otherServers: binaries } = await loadReplay(path, flags);
  // With `--change` the run differs from the saved one, so there is nothing to compare.
  if (flags.change !== undefined) return runInputs([input], parseRunFlags(flags));
  checkOutput('--html', flags.html ?? null);
  const outputs = new Outputs();
  const outcome = await runAgain(input, saved, flags, outputs);
  if (outcome === null) return outputs.finish(1);
  const { json: report, ok } = outcome;
  const hashAsSaved = report.traceHash === saved.traceHash;
  const { failure } = saved;
  const failures = failureClasses(report);
  const isThere = failure !== undefined && failures.some((candidate) => sameFailure(candidate, failure));
  // If the custom code that detected the failure is not loaded, it is unknown (null) whether the failure is gone.
  const failsAsSaved =
    failure === undefined || (!isThere && input.unjudged !== undefined && input.unjudged !== null) ? null : isThere;
  // A saved run that ended in an error has no trace hash to compare.
  const other =
    binaries !== null
      ? { isFailure: false, text: said`${binaries}; comparing verdicts instead` }
      : hashAsSaved || saved.traceHash === ''
        ? null
        : await explainTraceMismatch(input, saved, report);
  const broken = other?.isFailure === true ? { ok: false, failures: [...report.failures, String(other.text)] } : {};
  if (flags.json === true)
    print(
      JSON.stringify(
        {
          ...report,
          ...broken,
          replayed: { hashAsSaved, failsAsSaved, ...(binaries === null ? {} : { binariesAsSaved: false }) },
        } satisfies RunReport & JsonDocuments['replay'],
        null,
        2,
      ),
    );
  else {
    if (other !== null) print(localize(other.text));
    else if (hashAsSaved) print(translate`The trace hash matches the saved run.`);
    if (failure !== undefined && failsAsSaved !== null) print(failureLine(failure, failures));
  }
  return outputs.finish(ok && other?.isFailure !== true ? 0 : 1);
};

/**
 * Reruns the saved run. If the saved failure was an exception and the run throws it again, prints it and returns null.
 */
const runAgain = async (
  input: Input,
  { seed, failure }: SavedRun,
  flags: RunFlags,
  outputs: Outputs,
): Promise<Outcome<RunReport> | null> => {
  try {
    return await runOnce(input, { ...parseRunFlags(flags), seed, usesStore: false }, outputs);
  } catch (error) {
    if (failure === undefined || !sameFailure(errorClass(error), failure)) throw error;
    const text = messageWithLocation(error);
    print(
      flags.json === true
        ? JSON.stringify(
            {
              scenario: input.scenario.name,
              seed,
              ok: false,
              failures: [text],
              replayed: { hashAsSaved: true, failsAsSaved: true },
            },
            null,
            2,
          )
        : `${text}\n${failureLine(failure, [failure])}`,
    );
    return null;
  }
};

const failureLine = (saved: FailureClass, failures: readonly FailureClass[]): string => {
  const same = failures.find((failure) => sameFailure(failure, saved));
  const { check, cause } = labelsOf(same ?? saved);
  // The cause is an untranslated English pattern, so show it only in English output.
  const then = isEnglish() ? `${check} (${cause})` : check;
  if (same !== undefined) return translate`reproduces the saved failure: ${then}`;
  const other = failures.find((failure) => failure.check === saved.check);
  const gone = translate`no longer reproduces the saved failure: ${then}`;
  return other === undefined ? gone : translate`${gone}; it now fails ${check} (${labelsOf(other).cause})`;
};

/**
 * Explains a trace hash that differs from the saved one, by running once more. If the replay and this extra run have
 * the same hash, Faultline or the input has changed since the run was saved. Otherwise the run is not deterministic,
 * which is a failure.
 */
const explainTraceMismatch = async (
  { scenario, planted, own = NO_CUSTOM_MODULES }: Input,
  { seed, traceHash }: SavedRun,
  report: RunReport,
): Promise<{ readonly text: Said; readonly isFailure: boolean }> => {
  const { run } = await runnerFor({ planted, own });
  const second = (await run(scenario, seed)).traceHash;
  if (second !== report.traceHash) {
    return {
      isFailure: true,
      text: said`not deterministic: ${report.traceHash}, then ${second}; the run depends on something other than its seed`,
    };
  }
  const isOwn = own.checks.length + own.workloads.length > 0;
  return {
    isFailure: false,
    text: isOwn
      ? said`saved by a different build or with different modules (saved trace hash: ${traceHash}); comparing verdicts instead`
      : said`saved by a different build or modified since (saved trace hash: ${traceHash}); comparing verdicts instead`,
  };
};
