/**
 * `faultline run`: loads the targets, runs them and prints the reports. Exits with 0 if all is as expected, or 1 if an
 * expectation or invariant failed. Invalid input throws before anything is written.
 */
import { dirname } from 'node:path';
import { plainFailures } from '../../../sim/run/failures.ts';
import { ConfigError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { Tapes } from '../../../sim/applications/tapes.ts';
import { scenarioForSeed } from '../../../sim/fault/expandPlan.ts';
import { expandScenario } from '../../../sim/index.ts';
import { type Wording, renderMessage } from '../../../sim/base/text/phrase.ts';
import { causeLines } from '../output/causesText.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import { SHOWN_EVENTS_MAX } from '../../../sim/base/time/traceEvent.ts';
import { failureClasses } from '../../../sim/search/explore/failureClass.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { type SavedRun, saveRun, savedRunText } from '../../authoring/savedRun.ts';
import { applyGate, judgementOf } from '../../check/runRequirements.ts';
import { openAppLog } from './appLog.ts';
import { campaignSeeds, runCampaign } from './campaign.ts';
import { type CampaignRuns, campaignCsv } from './campaignCsv.ts';
import { printCampaign } from './campaignOutput.ts';
import { campaignReport } from './campaignReport.ts';
import { replayCommandFor } from '../../node/runner/failureFiles.ts';
import { type Input, loadInputs } from '../options/inputs.ts';
import { isDeploymentFile } from '../../node/io/files.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type RunFlags, type RunOptions, parseRunFlags } from '../options/options.ts';
import { appsOf, deploymentIn } from '../options/appFlags.ts';
import { waitForDebugger, withBreakOnStart } from './inspect.ts';
import { evaluateProperty } from '../../node/runner/evaluateProperty.ts';
import { withRecordings } from '../../node/runner/recordApps.ts';
import {
  type LoadedCustomModules,
  loadCustomModules,
  resolveCustomModules,
} from '../../node/runner/loadCustomModules.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import { FileWriter, Outputs, checkOutput } from '../../node/io/outputs.ts';
import { progressBar } from '../output/progress.ts';
import { replayLine } from '../../node/io/replayLine.ts';
import { harmOf } from '../output/runEnding.ts';
import { closingText, openingText, reportStyle } from '../output/runReport.ts';
import { lineCount } from '../../node/io/accountText.ts';
import { runsPart } from './runsPart.ts';
import { customModuleFlags, savedModuleNames } from '../../node/replay/savedModules.ts';
import { readSinglePage, withRun, withTrace } from '../output/singlePage.ts';
import { describeDifference } from '../../node/runner/verify.ts';
import { runWatched } from './watchedRun.ts';
import { binariesOf } from '../options/binaryFlags.ts';
import { openServerLogs } from './serverLogs.ts';
import { PageTrace, tooManyEvents } from '../output/pageTrace.ts';
import { printFailedGroups, printGroupHeading } from '../output/groupLines.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { print } from '../output/terminal.ts';
import { runEachAsync } from '../../node/runner/runAsync.ts';
import { verification } from '../../../sim/run/run.ts';

export interface Outcome<Json = unknown> {
  readonly ok: boolean;
  readonly json: Json;
}

/** With these flags, as with `--app`, `--require` runs only the main group of servers. The others are an omission. */
const OF_ONE_GROUP = ['change', 'csv', 'html', 'save', 'serverLogs', 'shard', 'trace', 'vary'] as const;

/** Runs every target in turn. With `--json`, prints the target's report, or an array of reports for several targets. */
export const runCommand = async (targets: readonly string[], flags: RunFlags): Promise<number> => {
  const real = binariesOf(flags);
  if (flags.world !== undefined && flags.world !== 'virtual') {
    if (flags.serverLogs !== undefined) throw new ConfigError(said`--server-logs: with --world real, use --trace`);
    for (const name of ['as', 'csv', 'html', 'inspect', 'save', 'seeds', 'shard', 'vary', 'verify'] as const)
      if (flags[name] !== undefined) throw new ConfigError(said`--${name}: supported only for simulated runs`);
    if (flags.appLog !== undefined) throw new ConfigError(said`--app-log: supported only for simulated runs`);
    if ((flags.require ?? flags.progress) !== undefined)
      throw new ConfigError(said`--require and --progress are supported only for simulated runs`);
    if (flags.module !== undefined || flags.property !== undefined)
      throw new ConfigError(said`--module and --property are supported only for simulated runs`);
    if (flags.why === true || flags.change !== undefined)
      throw new ConfigError(said`--why and --change are supported only for simulated runs`);
    return (await import('./runReal.ts')).runReal(targets, flags);
  }
  for (const name of ['network', 'server', 'sentinelServer'] as const) {
    if (flags[name] !== undefined)
      throw new ConfigError(said`--${name === 'sentinelServer' ? 'sentinel-server' : name}: requires --world real`);
  }
  const options = parseRunFlags(flags);
  if (targets.length === 0 && flags.file === undefined)
    throw new ConfigError(said`run: specify a scenario or a file; run '${FAULTLINE} list' to see the scenarios`);
  if (
    targets.length + (flags.file === undefined ? 0 : 1) > 1 &&
    (options.trace !== null || options.save !== null || options.html !== null)
  ) {
    throw new ConfigError(said`--trace, --save and --html require a single scenario`);
  }
  if (options.appLog !== null && targets.length + (flags.file === undefined ? 0 : 1) > 1)
    throw new ConfigError(said`--app-log: requires a single scenario`);
  if (
    options.serverLogs !== null &&
    (targets.length + (flags.file === undefined ? 0 : 1) > 1 || flags.vary !== undefined)
  )
    throw new ConfigError(said`--server-logs: requires a single run`);
  const named = await appsOf(
    flags,
    () => deploymentIn(targets, flags),
    flags.file !== undefined || targets.some(isDeploymentFile),
  );
  if (flags.inspect === true && (options.seeds !== null || flags.vary !== undefined))
    throw new ConfigError(said`--inspect: debugs a single run and cannot be used with --seeds or --vary`);
  if ((options.why || options.changes.length > 0) && (flags.vary !== undefined || flags.inspect === true))
    throw new ConfigError(said`--why and --change cannot be used with --vary or --inspect`);
  const apps = flags.inspect === true ? withBreakOnStart(named) : named;
  const own = { ...(await resolveCustomModules(flags.module ?? [], flags.property ?? null)), ...real };
  const variation = flags.vary === undefined ? null : (await import('./vary.ts')).variationFor(flags.vary, options);
  const isEachGroup =
    options.gate !== null && apps.length === 0 && OF_ONE_GROUP.every((name) => flags[name] === undefined);
  const inputs = await loadInputs(targets, apps.length === 0 ? own : { ...own, apps }, flags, 'virtual', isEachGroup);
  for (const { argument } of inputs.filter(({ lacksBinary }) => lacksBinary === true))
    process.stderr.write(
      `${translate`${argument} was saved with a real server, but runs on the built-in engine now; add --binary PATH to test a server`}\n`,
    );
  if (flags.inspect === true) waitForDebugger();
  // An explicit `--seed` overrides the seed of a saved run.
  const seeded = flags.seed === undefined ? inputs : inputs.map((input): Input => ({ ...input, seed: null }));
  return variation === null
    ? runInputs(seeded, options)
    : (await import('./vary.ts')).varyInputs(seeded, options, variation);
};

/** Runs the loaded inputs, prints and writes their results, and returns the exit status. */
export const runInputs = async (inputs: readonly Input[], options: RunOptions): Promise<number> => {
  checkOutput('--trace', options.trace);
  checkOutput('--save', options.save);
  checkOutput('--html', options.html);
  checkOutput('--csv', options.csv);
  const outputs = new Outputs();
  const outcomes: Outcome[] = [];
  const campaigns: CampaignRuns[] = [];
  for (const [index, input] of inputs.entries()) {
    if (index > 0 && !options.json) print('');
    if (input.group !== undefined && !options.json) printGroupHeading(input.group);
    outcomes.push(
      options.seeds === null
        ? await runOnce(input, options, outputs)
        : await runMany(input, options, options.seeds, campaigns),
    );
  }
  if (options.csv !== null) outputs.write(options.csv, () => campaignCsv(campaigns));
  if (options.json) {
    const documents = documentsOf(inputs, outcomes);
    print(JSON.stringify(documents.length === 1 ? documents[0] : documents, null, 2));
  } else printFailedGroups(outcomes.map(({ ok }, index) => ({ group: inputs[index]?.group, ok })));
  return outputs.finish(outcomes.every((outcome) => outcome.ok) ? 0 : 1);
};

/**
 * Returns the JSON of each target. If it has several groups of servers, the fields that say whether it passed cover
 * all of them, and the others describe the main group.
 */
const documentsOf = (inputs: readonly Input[], outcomes: readonly Outcome[]): readonly unknown[] =>
  groupBy([...inputs.entries()], ([index, { group, deployment }]) => (group === undefined ? index : deployment)).map(
    (own) => {
      const groups = own.map(([index, { group }]) => ({ group, ...(outcomes[index]?.json as Partial<RunReport>) }));
      if (groups.length === 1) return groups[0];
      const { ok, requirement } = groups.find((one) => !one.ok) ?? groups[0] ?? {};
      const failurePhrases = groups.flatMap(({ group = '', failures = [], failurePhrases: all = failures }) =>
        all.map((failure) => said`${group}: ${failure}`),
      );
      const failures = failurePhrases.map((failure) => renderMessage(failure));
      return { ...groups[0], ok, ...(failures.length > 0 && { failures, failurePhrases }), requirement, groups };
    },
  );

/** Returns the command that repeats a run. A saved run needs no `--seed`, because its file has the seed. */
const replayOf = ({ argument, seed: savedSeed, again, own = NO_CUSTOM_MODULES }: Input, seed: number): string => {
  if (again !== undefined) return `${again} --seed ${seed}`;
  if (savedSeed !== null && (own.apps ?? []).length === 0) return replayCommandFor(argument, own);
  return [
    savedSeed === null ? replayLine(argument, seed) : `${FAULTLINE} run ${quoteArgument(argument)}`,
    ...customModuleFlags(own),
  ].join(' ');
};

/** Executes one run and prints its report. Rejects if the run cannot be set up or ends in an error. */
export const runOnce = async (
  given: Input,
  options: RunOptions,
  outputs: Outputs = new Outputs(),
): Promise<Outcome<RunReport>> => {
  const seed = given.seed ?? options.seed;
  const { input, changes } = await changedInput(
    { ...given, scenario: scenarioForSeed(given.scenario, seed) },
    seed,
    options,
  );
  const page = options.html === null ? null : readSinglePage();
  const own = await loadCustomModules(input.own ?? NO_CUSTOM_MODULES);
  const tapes = options.save === null && options.html === null ? null : new Tapes();
  const { realServers, workloads = [], checks = [] } = own.parts;
  const needsTrace = realServers !== undefined || workloads.length > 0;
  const trace = page !== null && (needsTrace || checks.length > 0) ? new PageTrace(input.scenario, seed) : null;
  const report = await evaluateProperty(
    own.property,
    await timedRun(input, seed, options, own, { tapes, trace, outputs }),
  );
  const differs = options.verify ? await verifyFailures(input, seed, report.traceHash, own) : [];
  const others = [...differs, ...(input.unjudged === undefined || input.unjudged === null ? [] : [input.unjudged])];
  const required = applyGate(report, options.gate);
  const failures = [...required.failures, ...others.map(String)];
  const ok = report.ok && failures.length === 0;
  const judgedReport: RunReport = {
    ...required,
    ok,
    failures,
    ...(others.length === 0 ? {} : { failurePhrases: [...(required.failurePhrases ?? required.failures), ...others] }),
  };
  const [style, shown] = [reportStyle(process.stdout), { verbose: options.verbose, why: options.why, changes }];
  const opening = options.json || options.quiet ? '' : openingText(style, input.scenario, judgedReport, shown);
  if (opening !== '') print(`${opening}\n`);
  const causes = options.why ? await (await import('./whyRuns.ts')).causesOf(input, report, options) : null;
  const final: RunReport = causes === null ? judgedReport : { ...judgedReport, causes };
  const { save, html } = options;
  if (save !== null) outputs.write(save, () => savedRunText(savedOf(input, report, dirname(save), tapes)));
  if (html !== null && page !== null) {
    outputs.write(html, () => {
      const judged = judgementOf(judgedReport, options.gate);
      const saved = { ...savedOf(input, report, dirname(html), tapes), ...(!ok && { judged }) };
      // Embed the event trace only if the browser cannot reproduce the result by rerunning the scenario itself.
      if (trace !== null && (needsTrace || (!report.ok && trace.isComplete)))
        return withTrace(page, trace.text(html, saved, { ...judgedReport, bounds: judged.bounds }));
      if (report.events > SHOWN_EVENTS_MAX) throw tooManyEvents(html, SHOWN_EVENTS_MAX, report.events);
      return withRun(page, saved);
    });
  }
  if (!options.json) {
    const summary = [
      ok ? translate`ok` : translate`FAILED`,
      final.scenario,
      translate`seed ${seed}`,
      final.traceHash,
      ...(final.outcome === undefined ? [] : harmOf(final.outcome)),
    ].join('  ');
    print(
      options.quiet
        ? [
            summary,
            ...plainFailures(final).map((failure) => localize(failure)),
            ...(causes === null ? [] : causeLines(causes)),
            ...(ok ? [] : [translate`reproduce: ${final.replay}`]),
          ].join('\n')
        : closingText(style, input.scenario, final, shown, lineCount(opening)),
    );
    if (options.verify && differs.length === 0) print(translate`verified: two more runs produced the same trace`);
  }
  return { ok, json: final };
};

const requirementArguments = ({ gate }: RunOptions): readonly string[] =>
  gate === null
    ? []
    : [`--require ${quoteArgument(gate.requirements.text)}`, ...gate.accepted.map((name) => `--accept ${name}`)];

const changeArguments = ({ changes }: RunOptions): readonly string[] =>
  changes.length === 0 ? [] : ['--change', quoteArgument(changes.join(','))];

/** Applies `--change` to the input's scenario. Returns the changed input and a description of each change. */
const changedInput = async (
  input: Input,
  seed: number,
  { changes: ids }: RunOptions,
): Promise<{ readonly input: Input; readonly changes: readonly Wording[] }> => {
  if (ids.length === 0) return { input, changes: [] };
  const { changesById, withChanges } = await import('../../../sim/search/why/changes.ts');
  const scenario = expandScenario(input.scenario, seed);
  const changes = changesById(scenario, ids);
  return {
    input: { ...input, scenario: withChanges(scenario, changes), test: undefined },
    changes: changes.map(({ label }) => label),
  };
};

/**
 * Builds the saved run to write into `directory`. A random plan is saved as the concrete steps that the seed generated.
 */
const savedOf = (
  { scenario, planted, test, own = NO_CUSTOM_MODULES }: Input,
  report: RunReport,
  directory: string,
  tapes: Tapes | null,
): SavedRun => {
  const [failure] = failureClasses(report);
  return saveRun(
    { ...(tapes === null ? scenario : withRecordings(scenario, tapes)), plan: report.plan },
    report.seed,
    report.traceHash,
    {
      planted,
      own: savedModuleNames(directory, own),
      ...(failure === undefined ? {} : { failure }),
      ...(test && { test }),
    },
  );
};

const timedRun = async (
  input: Input,
  seed: number,
  options: RunOptions,
  { parts }: LoadedCustomModules,
  {
    tapes,
    trace,
    outputs,
  }: { readonly tapes: Tapes | null; readonly trace: PageTrace | null; readonly outputs: Outputs },
): Promise<RunReport> => {
  const log = options.appLog === null ? null : openAppLog(options.appLog, input);
  const logs = options.serverLogs === null ? null : openServerLogs(options.serverLogs);
  const writer = options.trace === null ? null : new FileWriter(options.trace);
  try {
    const started = performance.now();
    const report = await runWatched(
      input.scenario,
      seed,
      {
        ...parts,
        bugs: input.planted,
        test: input.test,
        ...(writer === null ? {} : { writeTrace: (line) => writer.line(line) }),
        ...(trace === null ? {} : { sink: trace }),
        ...(tapes === null ? {} : { tapes }),
        ...(log === null ? {} : { onAppLine: log.onAppLine }),
        ...(logs === null ? {} : { onServerLine: logs.onServerLine }),
      },
      options.quiet,
    );
    const wallMs = Math.max(1, Math.round(performance.now() - started));
    if (writer !== null) outputs.attempt(() => writer.commit());
    return {
      ...report,
      wallMs,
      replay: [
        replayOf(input, seed),
        ...requirementArguments(options),
        ...changeArguments(options),
        ...(options.verify ? ['--verify'] : []),
      ].join(' '),
    };
  } catch (error) {
    writer?.abandon();
    throw error;
  } finally {
    // Save the logs even if the run threw, since they are most useful then.
    outputs.attempt(() => log?.close());
    outputs.attempt(() => logs?.close());
  }
};

const verifyFailures = async (
  input: Input,
  seed: number,
  traceHash: string,
  { parts }: LoadedCustomModules,
): Promise<readonly Sentence[]> => {
  const result = await runEachAsync(verification(input.scenario, seed, { ...parts, bugs: input.planted }));
  if (!result.equal) return [describeDifference(result, input.own?.apps)];
  return result.traceHash === traceHash ? [] : [said`not deterministic: ${traceHash}, then ${result.traceHash}`];
};

/** Runs and reports a campaign of `count` seeds. With `--csv`, also appends its runs to `campaigns`. */
const runMany = async (
  input: Input,
  options: RunOptions,
  count: number,
  campaigns: CampaignRuns[],
): Promise<Outcome> => {
  const seeds = campaignSeeds(options.seed, count, options.shard);
  if (seeds.length === 0) throw new ConfigError(said`--shard: this shard is empty with only ${count} {0|seed|seeds}`);
  const bar = progressBar(seeds.length, options.quiet);
  const started = performance.now();
  const setup = {
    scenario: input.scenario,
    planted: input.planted,
    own: input.own ?? NO_CUSTOM_MODULES,
    verify: options.verify,
  };
  const runs = await runCampaign({
    ...setup,
    gate: options.gate,
    seeds,
    workers: options.workers,
    onProgress: (done) => bar.update(done),
  }).finally(() => bar.stop());
  if (options.csv !== null) campaigns.push({ scenario: input.scenario.name, runs });
  const report = campaignReport(
    input.scenario.name,
    runs,
    Math.max(1, Math.round(performance.now() - started)),
    options.shard.count === 1,
  );
  const replay = (seed: number): string => [replayOf(input, seed), ...requirementArguments(options)].join(' ');
  if (!options.json) printCampaign(report, runs, options, replay);
  return {
    ok: report.ok,
    json:
      options.json && options.shard.count > 1
        ? { ...report, shard: runsPart(setup, runs, report.wallMs, options, replay) }
        : report,
  };
};
