/**
 * Checks a deployment: injects each fault over several seeds, looks for findings, and judges the requirements. The
 * command, the library and the web UI all call this; they differ only in the runner that makes the runs.
 */
import { ConfigError } from '../../engine/core/errors.ts';
import { said, type Sentence } from '../../engine/core/said.ts';
import { withWarnings, withWarningsOnError } from '../../sim/inputs/importers/warnings.ts';
import { unknownName } from '../../sim/base/text/nearest.ts';
import {
  type DeploymentChoice,
  type DeploymentFile,
  importDeployment,
  noOtherFiles,
} from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { type SizeChoice, applySize } from '../../sim/inputs/importers/deployment/applySize.ts';
import { applyPlacement } from '../../sim/inputs/importers/deployment/placement.ts';
import { redactTopology } from '../../sim/model/secrets/placeholders.ts';
import { SourceTexts } from '../../sim/inputs/importers/secrets/sourceTexts.ts';
import { checkedGroupOf, independentNamesOf } from '../../sim/inputs/importers/deployment/checkedGroup.ts';
import { decideFixes } from './findings/decisions.ts';
import { withFastClusterFormation } from './largeClusters.ts';
import { type Dns, withDns } from '../../sim/model/topology/dns.ts';
import { OMISSION_NAMES, type OmissionName, type ReadText, type Topology } from '../../sim/model/topology/topology.ts';
import type { PlacedApp } from './failures.ts';
import { type FindingsResult, type FindingsTools, findFindings } from './findings/findFindings.ts';
import type { Finding, Rollout } from './findings/finding.ts';
import { type Judgement, judgeRequirements, needsPairs, parseRequirements, type Requirements } from './requirements.ts';
import { findHeadroom } from './headroom.ts';
import { skippedFileWarnings, withSupervisor } from './skippedFiles.ts';
import type { CheckReport } from './table.ts';
import { type CheckProgress, FaultTable, type TablePlan, type Seeds, selectedFaults } from './faultTable.ts';
import { type CheckRunner, Runs } from './runs.ts';
import { FINDING_RULES } from './findings/findingRules.ts';
import type { RequirementSearch } from './findings/meetRequirements.ts';
import { platformOf } from './findings/platform.ts';
import { type SideEffect, sideEffectsOf } from './findings/sideEffects.ts';
import { chooseFixes } from './findings/chooseFixes.ts';
import type { DeploymentSources } from '../../sim/inputs/importers/fix/withFix.ts';
import { downtimeHarm, lossHarm } from './summary/harms.ts';

/** Options for loading deployment files. */
export interface LoadOptions extends DeploymentChoice, SizeChoice {
  /** Reads files referenced by the given files. Default: no other files exist. */
  readonly read?: ReadText;
  /**
   * A placement file, which assigns processes to machines and zones. `isExcerpt` is set if the text is only part of the
   * file.
   */
  readonly place?: DeploymentFile & { readonly isExcerpt?: true };
  /**
   * If the files have independent servers, such as a cache and a queue: the name of a data node of those to check.
   * Default: those with the most processes, and the others are an omission.
   */
  readonly group?: string;
  /** Place each container of a Compose project on a separate host. Default: all containers share one host. */
  readonly spread?: boolean;
  /**
   * Whether a supervisor, such as systemd, restarts servers that are defined by configuration files. Default: `false`.
   */
  readonly supervised?: boolean;
  /**
   * A Compose override file that Docker would read by default, but that was not passed. The report and the instructions
   * for applying fixes warn about it.
   */
  readonly unreadOverride?: string | undefined;
  /** Other files that may belong to the deployment. The report names those that the given ones do not refer to. */
  readonly unreadFiles?: readonly string[];
  /** The DNS time to live, and the delay for looking up an unknown name. Default: no cache and no delay. */
  readonly dns?: Dns;
  /** Services that are run as applications in the simulation. */
  readonly services?: readonly string[];
}

/** Options for `checkDeployment`. All are optional. */
export interface CheckDeploymentOptions extends LoadOptions {
  /**
   * Number of runs per single fault. If set, every fault is run in full with exactly this many seeds. By default, the
   * check saves time: a fault gets only the runs that it needs, up to 12 (30 if timing decides the result). Equivalent
   * faults are then run only once, and a run ends when its outcome is certain.
   */
  readonly seeds?: number;
  /** The first seed. Default: 1. */
  readonly firstSeed?: number;
  /** Also run pairs of faults. Default: only if the requirements need pairs, or `pairSeeds` is positive. */
  readonly pairs?: boolean;
  /** Number of runs per pair of faults. Default: 4, or up to 4 as needed unless `seeds` is set. */
  readonly pairSeeds?: number;
  /** How long each fault lasts, in ms. Default: the time that the configuration needs to recover. */
  readonly withinMs?: number;
  /** Run only faults whose name contains this text. */
  readonly only?: string;
  /** Look for configuration problems and confirm them with runs. Default: `true`. */
  readonly findings?: boolean;
  /** Search for the dataset size and write rate at which the deployment first breaks. Default: `false`. */
  readonly headroom?: boolean;
  /**
   * Also build a fixed version of the files, and check it. It has all fixes that can be rolled out safely, and any
   * settings that are needed to meet `require`. Default: `false`.
   */
  readonly fix?: boolean;
  /** With `fix`: also include the fixes that cannot be rolled out safely to running servers. Default: `false`. */
  readonly migrate?: boolean;
  /**
   * The ID of a finding whose fix is to be tested thoroughly against every fault. The finding's `mend.worse` then lists
   * the faults that the fix makes worse.
   */
  readonly finding?: string;
  /**
   * The IDs of configuration problems that the user has accepted. Their fixes are not recommended as the first change.
   */
  readonly acceptedFindings?: readonly string[];
  /**
   * Declare that the data can be rebuilt. Data loss is still measured and counts for requirements, but raises no
   * finding. Default: `false`.
   */
  readonly cache?: boolean;
  /** The names of the `variables` that come from the environment. Printed commands never show their values. */
  readonly inherited?: readonly string[];
  /** Requirements, such as `survives=1machine,rpo<=1s,rto<=15s`. */
  readonly require?: string;
  /** Unmodelled parts of the deployment to accept, so that they do not cause the requirements to fail. */
  readonly accept?: readonly OmissionName[];
  /** Placement of the application instances. The runner starts them. */
  readonly apps?: readonly PlacedApp[];
  /** Executes the runs. Default: all runs execute on the calling thread. */
  readonly runner?: CheckRunner;
  /** Called after each run of a fault, and when the search for findings begins. */
  readonly onProgress?: (progress: CheckProgress) => void;
}

/** The result of `checkDeployment`. */
export interface DeploymentCheck {
  /** Whether the deployment serves its clients, no run violated a safety invariant, and the requirements are met. */
  readonly ok: boolean;
  readonly topology: Topology;
  readonly report: CheckReport;
  readonly findings: readonly Finding[];
  /** The result of evaluating the requirements, or `null` if none were given. */
  readonly required: Judgement | null;
  /**
   * The result of the `fix` option. It has the fixed files (`deployment`), their `report`, the IDs of the findings that
   * were fixed (`included`), and how to deploy the fixes together (`rollout`). `null` if no fix can be applied safely.
   */
  readonly fixed: {
    readonly deployment: DeploymentSources;
    readonly report: CheckReport;
    readonly included: readonly string[];
    readonly rollout: Rollout;
    /** The faults that the fixes make worse. */
    readonly worse: readonly SideEffect[];
    /** The result of evaluating the requirements for the fixed files, or `null` if none were given. */
    readonly required: Judgement | null;
  } | null;
  /** With `fix` and `require`: the search for settings that meet the requirements. Absent if none was needed. */
  readonly requirementSearch?: RequirementSearch;
}

const SEARCHES_MAX = 3;
const SEEDS_DEFAULT = 12;
const PAIR_SEEDS_DEFAULT = 4;

/**
 * Checks a deployment. `loaded` is the result of `loadDeployment`, if the caller already has it. Rejects with
 * `ScenarioError` for invalid files and `ConfigError` for invalid options, but not because the check fails.
 */
export const checkDeployment = async (
  files: readonly DeploymentFile[],
  options: CheckDeploymentOptions & { readonly runner: CheckRunner },
  loaded?: Topology,
): Promise<DeploymentCheck> => {
  const requirements = options.require === undefined ? null : parseRequirements(options.require);
  const plan = planOf(options, requirements);
  const deployment: DeploymentSources = { files, place: options.place?.text ?? null, read: options.read };
  const load = (given: DeploymentSources): Topology => loadDeployment(given, options);
  const topology = loaded ?? load(deployment);
  if (topology.managed !== undefined)
    throw new ConfigError(
      said`check: the results for a managed service would only repeat its assumed delay; use run or up`,
    );
  const table = new FaultTable(topology, plan);
  await table.run();
  const wantsFindings = options.findings !== false && table.unserved === null;
  if (wantsFindings) table.notify('findings');
  const redactor = new SourceTexts(files, noOtherFiles, options.variables).redactor(topology);
  const tools: FindingsTools = {
    load,
    redactor,
    runs: plan.runs,
    seeds: plan.singles,
    isCache: options.cache === true,
    platform: platformOf(files, topology, options, redactor),
    table,
    placeFile: options.place === undefined || options.place.isExcerpt === true ? null : options.place.file,
  };
  const given = { deployment, topology };
  const levels = (): string =>
    table
      .measured()
      .map(({ row }) => [lossHarm(row), downtimeHarm(row)])
      .join();
  const rounds = wantsFindings ? SEARCHES_MAX : 0;
  let found: FindingsResult | undefined;
  // The search for findings runs extra seeds. If these reveal new loss or downtime, search again to explain it. Earlier
  // runs are reused.
  for (let round = 0, known = ''; round < rounds && (round === 0 || known !== levels()); round++) {
    known = levels();
    found = await decideFixes(await findFindings(given, tools), {
      table,
      tableOf: (changed, isThorough) => tableOf(changed, plan, isThorough),
      asked: options.finding,
      accepted: options.acceptedFindings ?? [],
    });
  }
  const findings = found?.findings ?? [];
  const { fixed, search } =
    options.fix === true && found !== undefined
      ? await chooseFixes({ ...given, report: table.report() }, found, options.migrate === true, plan, tools)
      : { fixed: null, search: null };
  const worse = fixed === null ? [] : await sideEffectsOf(table, fixed.report);
  const wantsHeadroom = options.headroom === true && table.unserved === null;
  const report = {
    ...table.report(found, wantsHeadroom ? await findHeadroom(topology, plan.runs) : undefined),
    ...(files.length > 1 ? { files: files.length } : {}),
  };
  const judged = (check: CheckReport, { cells }: FaultTable): Judgement | null =>
    requirements && judgeRequirements(requirements, check, cells, options.accept);
  const required = judged(report, table);
  return {
    ok:
      table.unserved === null && required?.ok !== false && report.faults.every(({ problems }) => problems.length === 0),
    topology,
    report,
    findings,
    required,
    fixed: fixed && {
      deployment: fixed.deployment,
      report: fixed.report,
      included: fixed.fixes.map(({ id }) => id),
      rollout: fixed.rollout,
      worse,
      required: judged(fixed.report, new FaultTable(fixed.topology, plan)),
    },
    ...(search === null ? {} : { requirementSearch: search }),
  };
};

/**
 * Runs the selected faults on a topology and returns the report, or null if none of them applies to it. Uses one seed
 * per fault, unless `isThorough` is set or the user chose the number of seeds.
 */
const tableOf = async (
  topology: Topology,
  { onProgress: _onProgress, ...plan }: TablePlan,
  isThorough: boolean,
): Promise<CheckReport | null> => {
  const few = (seeds: Seeds): Seeds =>
    isThorough || seeds.isExact ? seeds : { ...seeds, max: Math.min(1, seeds.max) };
  const own = { ...plan, singles: few(plan.singles), pairs: few(plan.pairs), skipsMarginal: true };
  return selectedFaults(topology, own).length === 0 ? null : new FaultTable(topology, own).run();
};

/** Imports the topology that a check runs, with placeholders for its passwords. Throws `ScenarioError`. */
export const loadDeployment = ({ files, place, variables }: DeploymentSources, options: LoadOptions): Topology => {
  const choice = { ...options, variables: { ...options.variables, ...variables } };
  const { read = noOtherFiles, unreadFiles = [], unreadOverride } = options;
  const unread = new Set(unreadFiles);
  const reading: ReadText = (file) => {
    unread.delete(file);
    return read(file);
  };
  const skipped = (): readonly Sentence[] => skippedFileWarnings(files, [...unread], unreadOverride);
  const given = withWarningsOnError(skipped, () =>
    redactTopology(importDeployment(files, reading, options.services, choice)),
  );
  const withSkippedWarnings = withWarnings(given, skipped());
  const imported = applySize(
    withFastClusterFormation(withSupervisor(withSkippedWarnings, options.supervised === true)),
    options,
  );
  const placed = place === null ? imported : applyPlacement(imported, place, options.place?.file ?? 'placement');
  const checked = checkedGroupOf(placed, options.group);
  const { unplaced: _unplaced, ...spread } = checked;
  return withDns(options.spread === true ? spread : checked, options.dns);
};

/** Returns the names of the independent groups of servers in the files, the largest first. Throws `ScenarioError`. */
export const groupNamesOf = (files: readonly DeploymentFile[], options: LoadOptions): readonly string[] =>
  independentNamesOf(importDeployment(files, options.read ?? noOtherFiles, options.services, options));

/** Converts the check's options into a `TablePlan`. Throws `ConfigError` for invalid options. */
const planOf = (
  options: CheckDeploymentOptions & { readonly runner: CheckRunner },
  requirements: Requirements | null,
): TablePlan => {
  const wantsPairs = options.pairs === true || (requirements !== null && needsPairs(requirements));
  const { runner, seeds = SEEDS_DEFAULT, firstSeed = 1, withinMs, only, accept = [], apps = [], onProgress } = options;
  const { pairSeeds = wantsPairs ? PAIR_SEEDS_DEFAULT : 0 } = options;
  for (const [name, value, min] of [
    ['seeds', seeds, 1],
    ['firstSeed', firstSeed, 0],
    ['pairSeeds', pairSeeds, wantsPairs ? 1 : 0],
    ['withinMs', withinMs ?? 1, 1],
  ] as const) {
    if (!Number.isSafeInteger(value) || value < min)
      throw new ConfigError(said`${name}: must be an integer of at least ${min}`);
  }
  const wrong = accept.find((name) => !OMISSION_NAMES.includes(name));
  if (wrong !== undefined) throw new ConfigError(said`--accept: ${unknownName(said`omission`, wrong, OMISSION_NAMES)}`);
  const ids = FINDING_RULES.map(({ id }) => id).sort();
  if (options.finding !== undefined && !ids.includes(options.finding))
    throw new ConfigError(said`--finding: ${unknownName(said`finding`, options.finding, ids)}`);
  const isExact = options.seeds !== undefined;
  return {
    runs: new Runs({
      runner,
      firstSeed,
      hasApps: apps.length > 0,
      endsEarly: !isExact,
      sendsAll: !isExact && requirements !== null,
    }),
    singles: { max: seeds, isExact },
    pairs: { max: pairSeeds, isExact: isExact || options.pairSeeds !== undefined },
    requirements,
    withinMs,
    only,
    isCache: options.cache === true,
    apps,
    onProgress,
  };
};
