/**
 * What `simulate` does in a process that `Division` has started. It tries the faults of one part, and reports those that
 * have not failed.
 *
 * Invariant: it saves no recording, and leaves the list of failed faults alone. Both belong to the test's own worker.
 */
import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { awaitRealConnections } from '../../loop/intercept/realConnections.ts';
import { isOutage } from '../../sweep/round.ts';
import { listText } from '../../sweep/sweepText.ts';
import type { RunSelection } from '../repeat/runSelection.ts';
import { type FailureList, Sweeps } from '../repeat/runSweep.ts';
import { RunTally } from '../repeat/runTally.ts';
import type { AttemptAll, SeedLists, TriedFaults } from '../repeat/share.ts';
import type { ScriptSetup } from '../run/runScript.ts';
import { type FaultOutcome, type PartJob, type SeedReport, faultsOf, planText, writeMessage } from './messages.ts';
import { takeNotes } from './notes.ts';

const NO_FAILURES: FailureList = { size: 0, add: () => Promise.resolve() };

/** The test's other calls of `simulate` make only their runs without a fault. */
export const runAsPart = async (setup: ScriptSetup, selection: RunSelection, job: PartJob): Promise<void> => {
  await awaitRealConnections();
  const { runner, outside } = setup;
  const isDivided = runner.caller?.position === job.position && isDeepStrictEqual(runner.name.titles, job.titles);
  const [tally, sweeps] = [new RunTally(runner), new Sweeps(setup, selection)];
  let reported = 0;

  async function* share(lists: SeedLists, attemptAll: AttemptAll): TriedFaults {
    const [targets, outcomes] = [faultsOf(job.index, job, lists, reported === 0), new Map<number, FaultOutcome>()];
    for (const target of new Set(lists.own).difference(new Set(targets))) lists.elsewhere.push(target.fault);
    // The test's own worker counts what the run without a fault has shown.
    takeNotes(sweeps, tally);
    for await (const tried of attemptAll(targets)) {
      if (!existsSync(job.folder)) throw new ScenarioError('the sweep has ended');
      yield tried;
      const [{ number, fault }, attempts] = tried;
      if (attempts === null || attempts.some((one) => one?.verdict === 'failed')) continue;
      const counts = lists.tried.at(-1) === fault;
      const row = counts && isOutage(fault) ? lists.outages.at(-1) : undefined;
      outcomes.set(number, { counts, isExcused: lists.excused.has(fault), row });
    }
    // The code after `simulate` expects the entries of all runs.
    const collectors = outside.collectors();
    if (collectors.length > 0) throw new ScenarioError(`its runs collect in ${listText(collectors, 'and')}`);
    const report: SeedReport = { plan: planText(lists, sweeps), outcomes, notes: takeNotes(sweeps, tally) };
    writeMessage(job.folder, String(reported++), report);
    if (outcomes.size < targets.length) throw new ScenarioError('the test fails with some of its faults');
  }

  for (const seed of sweeps.seeds()) {
    const result = await sweeps.begin(seed);
    if (result.failure !== null) throw result.failure.error;
    tally.add(result);
    if (isDivided) await sweeps.run(result, tally.add, NO_FAILURES, share);
  }
  outside.check();
  runner.finish();
  if (isDivided) writeMessage(job.folder, 'checked', true);
};
