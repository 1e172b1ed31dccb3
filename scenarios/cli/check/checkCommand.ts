/**
 * `faultline check`: reads files and flags, and calls `checkDeployment` for each group of servers. The exit status
 * is 1 if the check fails, which `../ci/gate.ts` decides.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { SourceTexts } from '../../../sim/inputs/importers/secrets/sourceTexts.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { recoveryWindowMs, scenarioByFaultName } from '../../check/caseScenario.ts';
import {
  type DeploymentCheck,
  type LoadOptions,
  checkDeployment,
  groupNamesOf,
  loadDeployment,
} from '../../check/checkDeployment.ts';
import type { PlacedApp } from '../../check/failures.ts';
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { appsOf, assignAppZones, servicesIn } from '../options/appFlags.ts';
import { type AppSpec, instanceNames } from '../../node/runtime/spec.ts';
import { type CheckFlags, type CheckOptions, parseCheckFlags } from '../options/checkOptions.ts';
import { dnsArguments, dnsOf } from '../options/dnsFlags.ts';
import { CheckRuns } from '../../node/runner/checkRuns.ts';
import { showRun } from './checkShow.ts';
import { CheckOutput } from './checkOutput.ts';
import type { PrintableCheck } from '../ci/printableCheck.ts';
import { readBaseline } from '../ci/baselineFile.ts';
import { type CheckedGroup, checkReportPaths } from '../ci/checkReports.ts';
import {
  type CheckSettings,
  checkSettings,
  configArguments,
  readDeployment,
  readPlacement,
  sizeIn,
} from '../ci/checkSettings.ts';
import { judgeCheck } from '../ci/gate.ts';
import { gateOpening } from '../ci/gateOpening.ts';
import { shownNameOf } from '../../check/table.ts';
import { Locator } from '../ci/locations.ts';
import { repositoryRoot } from '../ci/repository.ts';
import { choiceOf, deploymentArguments, inheritedNames } from '../options/deploymentFlags.ts';
import { sizeArguments } from '../options/sizeFlags.ts';
import { readerBeside, recordingReader, shownPath } from '../../node/io/files.ts';
import { customModuleFlags } from '../../node/replay/savedModules.ts';
import { readSinglePage } from '../output/singlePage.ts';
import { upgradeCommand } from './upgradeCommand.ts';
import { NOTHING_WRITTEN, fixTargets, writeFixed } from './fixedFiles.ts';
import { unreadOverride } from '../../check/inputs/findDeployment.ts';
import { groupsToCheck } from '../../check/inputs/groupsToCheck.ts';
import { DISK } from '../ci/diskTree.ts';
import { binariesOf } from '../options/binaryFlags.ts';
import { checkBinaryNames } from '../../node/binary/binaries.ts';
import { type CustomModules, NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import type { DeploymentSources } from '../../../sim/inputs/importers/fix/withFix.ts';
import { CannotStartError } from '../../../sim/inputs/importers/cannotStart.ts';
import { type Unstarted, unstartedReport } from '../../check/unstartedReport.ts';
import { judgeRequirements, parseRequirements } from '../../check/requirements.ts';
import { CheckDisplay } from './checkDisplay.ts';

/** Returns the exit status. Rejects with `ConfigError` or `ScenarioError` for invalid usage and unreadable input. */
export const checkCommand = async (named: readonly string[], given: CheckFlags): Promise<number> => {
  const settings = checkSettings(named, given);
  const options = parseCheckFlags(settings.flags);
  if (settings.chosen !== null) process.stderr.write(`faultline: ${settings.chosen}\n`);
  const files = await readDeployment(settings.paths);
  const groups = concernsOneGroup(settings.flags)
    ? [undefined]
    : groupsToCheck(files, { ...choiceOf(settings.flags), read: readerBeside('.') }, options.asked.only);
  const page = options.html === null || settings.flags.show !== undefined ? null : readSinglePage();
  const reports = new CheckOutput(options, page, groups.length);
  for (const group of groups) {
    reports.begin(group);
    const checked = await checkGroup(files, settings, group === undefined ? given : { ...given, group }, options);
    if (typeof checked === 'number') return checked;
    reports.add({ ...checked, ...(group !== undefined && { group }) });
  }
  return reports.finish();
};

const concernsOneGroup = ({ group, show, upgradeTo, fix, app }: CheckFlags): boolean =>
  [group, show, upgradeTo, fix, app?.length].some(Boolean);

/** Returns the groups of servers that a check leaves out although the user chose none. */
const uncheckedGroups = (
  topology: Topology,
  files: readonly DeploymentFile[],
  loading: LoadOptions,
): readonly string[] =>
  loading.group === undefined && topology.omissions?.some(({ name }) => name === 'service') === true
    ? groupNamesOf(files, loading).slice(1)
    : [];

const isMain = (group: string, files: readonly DeploymentFile[], loading: LoadOptions): boolean =>
  groupNamesOf(files, loading)[0] === group;

const loadOptionsOf = (settings: CheckSettings): LoadOptions => ({
  ...choiceOf(settings.flags),
  ...sizeIn(settings),
  ...environmentOf(settings),
});

/** Checks one group. With `--show` or `--upgrade-to`, it prints their result instead, and returns the exit status. */
const checkGroup = async (
  files: readonly DeploymentFile[],
  settings: CheckSettings,
  given: CheckFlags,
  options: CheckOptions,
): Promise<CheckedGroup | number> => {
  const { flags, config } = settings;
  const paths = [...settings.paths.files, ...settings.paths.overrides];
  const place = readPlacement(settings);
  const deployment: DeploymentSources = { files, place: place?.text ?? null };
  // Files, and the files that they refer to, are identified by the paths that the user typed.
  const { read, found } = recordingReader(readerBeside('.'));
  const programs = await appsOf(flags, () => ({ files, read, choice: choiceOf(flags) }), true);
  const loading: LoadOptions = {
    ...loadOptionsOf(settings),
    read,
    services: servicesIn(programs),
    ...(place === null ? {} : { place }),
    ...(given.group === undefined ? {} : { group: given.group }),
  };
  const { topology, unstarted } = load(deployment, loading, flags);
  const apps = unstarted === null ? assignAppZones(topology, programs) : [];
  const own = { ...NO_CUSTOM_MODULES, apps, ...binariesOf(flags) };
  if (own.binaries !== undefined && unstarted === null) checkBinaryNames(own.binaries, { topology });
  const again = commandLine(settings, given, own, topology);
  if (options.html !== null && flags.show === undefined) rejectUnsupportedHtml(own);
  if (flags.upgradeTo !== undefined) return upgradeCommand(topology, flags, options, again, own);
  if (flags.show !== undefined) {
    const withinMs = options.asked.withinMs ?? recoveryWindowMs(topology);
    const scenario = scenarioByFaultName(topology, flags.show, withinMs, placedAppsOf(apps));
    return showRun(scenario, flags.show, again, flags, own, [...files, ...found]);
  }
  if (options.asked.require !== undefined && options.asked.accept?.includes('service') !== true)
    rejectUnknownSentinel(topology);
  // Check the output paths before the runs, so that the user does not wait only to find that they are unwritable.
  const targets = flags.fix === true ? fixTargets(paths, options.place) : null;
  checkReportPaths(options, [
    ...paths,
    ...[config?.file, options.place, options.baseline].flatMap((path) => path ?? []),
  ]);
  const isFurther = given.group !== undefined && flags.group === undefined && !isMain(given.group, files, loading);
  const baseline = options.baseline === null ? null : readBaseline(options.baseline, topology, isFurther);
  const display = new CheckDisplay(topology, options);
  const runs = new CheckRuns({ ...options, progress: display, own });
  const accepted = config?.values.accept?.findings ?? [];
  const asked = {
    ...loading,
    ...options.asked,
    apps: placedAppsOf(apps),
    inherited: inheritedNames(flags),
    acceptedFindings: accepted.map(({ id }) => id),
  };
  const checking =
    unstarted === null
      ? checkDeployment(files, { ...asked, runner: runs.runner, onProgress: display.onProgress }, topology)
      : Promise.resolve(unstartedCheck(unstarted, asked.require));
  const result = await checking.finally(() => runs.close());
  const redactor = new SourceTexts(files, read, choiceOf(flags).variables).redactor(topology);
  const acceptances = accepted.map(({ id, reason }) => ({ id, reason: redactor.text(reason) }));
  const unchecked = uncheckedGroups(topology, files, loading);
  const lacksBaseline = options.baseline !== null && baseline === null;
  const gate = judgeCheck(result, asked, { failOn: options.failOn, acceptances, baseline, unchecked, lacksBaseline });
  const { report } = result;
  const locator = new Locator(files, read);
  const printed: PrintableCheck = {
    ...result,
    again,
    isGated: asked.require !== undefined || gate.failOn !== null || gate.comparison !== null || !gate.ok,
    locate: ({ id, where }) => where.map((origin) => locator.locate(origin, id)),
    opening: unstarted?.opening ?? gateOpening(result, gate, asked.require),
    written: targets === null ? NOTHING_WRITTEN : writeFixed(deployment, result, targets),
    show: (cell) => `${again} --show '${report.faults.filter((row) => row.cell === cell).map(shownNameOf)[0] ?? cell}'`,
  };
  return { printed, gate, sources: { locator, config, root: repositoryRoot() } };
};

/**
 * Loads the deployment. If the deployment cannot start, returns a report of that in `unstarted`. With `--show` or
 * `--upgrade-to`, throws the error instead.
 */
const load = (
  deployment: DeploymentSources,
  loading: LoadOptions,
  { show, upgradeTo }: CheckFlags,
): { readonly topology: Topology; readonly unstarted: Unstarted | null } => {
  try {
    return { topology: loadDeployment(deployment, loading), unstarted: null };
  } catch (error) {
    if (!(error instanceof CannotStartError) || show !== undefined || upgradeTo !== undefined) throw error;
    const unstarted = unstartedReport(deployment.files[0]?.file ?? '', error);
    return { topology: unstarted.topology, unstarted };
  }
};

const unstartedCheck = ({ topology, report }: Unstarted, require: string | undefined): DeploymentCheck => ({
  ok: false,
  topology,
  report,
  findings: [],
  required: require === undefined ? null : judgeRequirements(parseRequirements(require), report, []),
  fixed: null,
});

/**
 * Returns the load options that do not come from the deployment's files: whether each container has its own host,
 * whether a supervisor restarts servers, the DNS timing, and the nearby files that were not read.
 */
const environmentOf = ({ flags, paths }: CheckSettings): LoadOptions => ({
  spread: flags.spread === true,
  supervised: flags.supervised === true,
  dns: dnsOf(flags),
  unreadOverride: unreadOverride(paths, DISK),
  unreadFiles: paths.below ?? [],
});

/**
 * Builds the `check` command that repeats these runs. It has the deployment's files and those flags from the user's
 * command line that affect a run. Settings from `faultline.yaml` are not repeated as flags.
 */
const commandLine = (settings: CheckSettings, given: CheckFlags, own: CustomModules, topology: Topology): string =>
  [
    `${FAULTLINE} check`,
    ...deploymentArguments(
      settings.paths.files,
      { ...given, file: settings.paths.overrides },
      (own.apps ?? []).length > 0,
      topology,
    ),
    ...sizeArguments(given),
    ...configArguments(settings),
    ...(given.place === undefined ? [] : [`--place ${quoteArgument(given.place)}`]),
    ...(given.group === undefined ? [] : [`--group ${quoteArgument(given.group)}`]),
    ...(given.spread === undefined ? [] : [given.spread ? '--spread' : '--no-spread']),
    ...(given.supervised === true ? ['--supervised'] : []),
    ...(given.within === undefined ? [] : [`--within ${given.within}`]),
    ...dnsArguments(given),
    ...customModuleFlags(own),
  ].join(' ');

const rejectUnsupportedHtml = ({ apps = [], binaries }: CustomModules): void => {
  if (apps.length > 0)
    throw new ConfigError(
      said`--html: the HTML report reruns each fault in the browser, where your application cannot run; use --show 'NODE/FAULT' --html FILE to export one run with it`,
    );
  if (binaries !== undefined)
    throw new ConfigError(
      said`--html: the HTML report reruns each fault in the browser, where real servers cannot run; use --show 'NODE/FAULT' --html FILE to export one run`,
    );
};

/**
 * Rejects `--require` if a service that is not simulated may be a sentinel. Without that sentinel, the runs would not
 * show how the real deployment fails over.
 */
const rejectUnknownSentinel = ({ name, leftOut = [] }: Topology): void => {
  const sentinel = leftOut.find(({ kind }) => kind === 'sentinel');
  if (sentinel === undefined) return;
  throw new ConfigError(
    said`--require: ${name}: cannot evaluate the requirements, because ${sentinel.name} is built from source and may be a sentinel; give it a known image, or pass --accept service`,
  );
};

const placedAppsOf = (apps: readonly AppSpec[]): readonly PlacedApp[] =>
  apps.flatMap((app) =>
    instanceNames(app).map((name) => ({
      name,
      zone: app.zone,
      host: app.service?.host ?? null,
      file: shownPath(app.file),
    })),
  );
