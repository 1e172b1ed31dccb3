/**
 * `faultline run … --world real`: runs each target on real processes, and prints the usual report plus any plan steps
 * that could not be performed.
 */
import { downtimeLine } from '../../../sim/analysis/outcome/runSummary.ts';
import { localize } from '../../node/io/language.ts';
import type { DeploymentFlags } from '../options/deploymentFlags.ts';
import { join } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { OUT_DEFAULT } from '../options/exploreOptions.ts';
import { safeName } from '../../node/runner/failureFiles.ts';
import { type AppFlags, appsOf, deploymentIn } from '../options/appFlags.ts';
import { type Input, loadInputs } from '../options/inputs.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import { parseSeed } from '../options/options.ts';
import { progressBar } from '../output/progress.ts';
import { replayLine } from '../../node/io/replayLine.ts';
import { runReportText } from '../output/runReport.ts';
import { customModuleFlags } from '../../node/replay/savedModules.ts';
import { type Style, indent, styleFor, wrap } from '../../node/io/tables.ts';
import { findPrograms } from '../../node/real/programs.ts';
import type { RealReport } from '../../node/real/realReport.ts';
import { RealRunner, checkPrerequisites } from '../../node/real/realRunner.ts';
import { networkKindOf } from '../../node/real/net/worldNetwork.ts';
import { mapPasswords } from '../../../sim/model/secrets/mapPasswords.ts';
import { Placeholders, revealSecrets } from '../../../sim/model/secrets/placeholders.ts';
import { Redactor, namesIn } from '../../../sim/model/secrets/redactor.ts';
import { appLineText } from '../output/appOutputText.ts';
import { secretsOf } from '../../node/runtime/secrets.ts';
import type { AppSpec } from '../../node/runtime/spec.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';

export interface RealFlags extends AppFlags, DeploymentFlags {
  readonly world?: string;
  readonly server?: string;
  readonly sentinelServer?: string;
  readonly network?: string;
  readonly seed?: string;
  /** The `--trace` path. Real processes produce no trace, so their logs are saved under `<path>.logs` instead. */
  readonly trace?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/**
 * Runs the targets on real processes and returns the exit status. Throws `ConfigError` or `ScenarioError` if it cannot
 * run them.
 */
export const runReal = async (targets: readonly string[], flags: RealFlags): Promise<number> => {
  if (flags.world !== 'real') throw new ConfigError(said`--world: must be virtual or real, not '${flags.world ?? ''}'`);
  if (targets.length === 0)
    throw new ConfigError(said`run: specify a scenario or a file; run '${FAULTLINE} list' to see the scenarios`);
  if (flags.mocks !== undefined)
    throw new ConfigError(said`--mocks: supported only in the simulation; a real process uses the real modules`);
  const apps = await appsOf(flags, () => deploymentIn(targets, flags));
  const inputs = await loadInputs(targets, { ...NO_CUSTOM_MODULES, apps }, flags, 'real');
  const seed = flags.seed === undefined ? 1 : parseSeed(flags.seed);
  const programs = findPrograms(flags.server ?? null, flags.sentinelServer ?? null);
  const network = networkKindOf(flags.network);
  await checkPrerequisites(network);
  const { trace } = flags;
  if (trace !== undefined)
    process.stderr.write(
      `--trace: real processes do not emit events, so ${trace} is not written; server logs are written to ${trace}.logs\n`,
    );
  const logsFor = (name: string, report: RealReport | null): string | null => {
    if (trace !== undefined) return inputs.length === 1 ? `${trace}.logs` : join(`${trace}.logs`, safeName(name));
    return report === null || report.ok ? null : join(OUT_DEFAULT, `${safeName(name)}-real-seed${seed}-logs`);
  };
  const runner = new RealRunner();
  const reports: RealReport[] = [];
  try {
    for (const input of inputs) {
      const { scenario, own = NO_CUSTOM_MODULES } = input;
      const lastsMs = scenario.durationMs + scenario.settlingMs;
      const bar = progressBar(Math.ceil(lastsMs / MS_PER_SECOND), flags.quiet === true, 'seconds');
      const report = await withRealPasswords(scenario, own.apps ?? [], (revealed) =>
        runner.run({
          scenario: revealed,
          apps: own.apps ?? [],
          seed,
          programs,
          network,
          replay: realReplayLine(input, seed, flags),
          logsFor: (report) => logsFor(scenario.name, report),
          onProgress: (ms) => bar.update(Math.min(Math.ceil(lastsMs / MS_PER_SECOND), Math.floor(ms / MS_PER_SECOND))),
        }),
      ).finally(() => bar.stop());
      reports.push(report);
      if (flags.json === true) continue;
      process.stdout.write(
        `${flags.quiet === true ? summary(report) : realReportText(styleFor(process.stdout), scenario, report)}\n`,
      );
    }
  } finally {
    runner.close();
  }
  if (flags.json === true)
    process.stdout.write(`${JSON.stringify(reports.length === 1 ? reports[0] : reports, null, 2)}\n`);
  return reports.every(({ ok }) => ok) ? 0 : 1;
};

/**
 * Calls `run` with the scenario. Scenarios hold placeholders instead of passwords, but the user's applications send the
 * real passwords. So if there are applications, the scenario gets the real passwords for the run, and they are redacted
 * from the report afterwards.
 */
const withRealPasswords = async (
  scenario: Input['scenario'],
  apps: readonly AppSpec[],
  run: (scenario: Input['scenario']) => Promise<RealReport>,
): Promise<RealReport> => {
  if (apps.length === 0) return run(scenario);
  const { topology } = scenario;
  const placeholders = Placeholders.of(topology, scenario);
  const redactor = new Redactor([...placeholders.real.values(), ...apps.flatMap(secretsOf)], namesIn(topology));
  const report = await run(revealSecrets(scenario));
  return JSON.parse(
    JSON.stringify(mapPasswords(report, (password) => placeholders.for(password))),
    (_, value: unknown) => (typeof value === 'string' ? redactor.text(value) : value),
  ) as RealReport;
};

const realReplayLine = (
  { argument, again, own = NO_CUSTOM_MODULES }: Input,
  seed: number,
  { server, sentinelServer, network }: RealFlags,
): string =>
  [
    ...(again === undefined ? [replayLine(argument, seed), ...customModuleFlags(own)] : [`${again} --seed ${seed}`]),
    '--world real',
    ...(server === undefined ? [] : [`--server ${quoteArgument(server)}`]),
    ...(sentinelServer === undefined ? [] : [`--sentinel-server ${quoteArgument(sentinelServer)}`]),
    ...(network === undefined ? [] : [`--network ${network}`]),
  ].join(' ');

const summary = (report: RealReport): string =>
  [
    `${report.ok ? 'ok' : 'FAILED'}  ${report.scenario}  real  ${report.ledger.lost} lost  ${downtimeLine(report.availability).text}`,
    ...report.failures,
    ...(report.logs === undefined ? [] : [`server logs: ${report.logs}`]),
    ...(report.ok ? [] : [`reproduce: ${report.replay}`]),
  ].join('\n');

/** Formats the usual run report, preceded by details of the real environment: versions, network, disks and limits. */
const realReportText = (style: Style, scenario: Parameters<typeof runReportText>[1], report: RealReport): string =>
  [
    style.colours.bold('Real Redis environment'),
    indent(
      `${report.versions.server}${report.versions.sentinel === report.versions.server ? '' : `; sentinels: ${report.versions.sentinel}`}`,
    ),
    indent(wrap(style, `network: ${report.network}`, 2)),
    ...report.limits.map((limit) => indent(wrap(style, `- ${limit}`, 2))),
    indent(wrap(style, `disks: ${report.disks}`, 2)),
    ...(report.logs === undefined ? [] : [indent(`server logs: ${report.logs}`)]),
    ...report.notDone.map(({ entry, reason }) =>
      indent(style.colours.yellow(wrap(style, `! skipped: ${entry.do}: ${reason}`, 2))),
    ),
    ...(report.applications ?? []).flatMap(({ name, output }) =>
      output.flatMap((line) => appLineText(style, name, line)),
    ),
    indent(wrap(style, localize(downtimeLine(report.availability).phrase), 2)),
    '',
    runReportText(style, scenario, report),
  ].join('\n');
