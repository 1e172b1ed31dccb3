/**
 * Converts an opened file, or the text in a share link, into a scenario and a seed, or into a trace. All input is
 * untrusted, so it is validated and limited in size. Errors are one line long.
 *
 * Each kind of input yields:
 *   a saved run or a failure      its scenario, seed and expected trace hash
 *   a report (`run --json`)       the built-in scenario of that name, with the report's plan, seed and hash
 *   a trace (`run --trace`)       a rerun that is compared with the trace, if its scenario is built in;
 *                                 otherwise only the trace's records
 *   a scenario                    the scenario itself, with the web UI's current seed
 *   a Compose file, Helm values,
 *   a redis.conf, a nodes.conf    the default scenario for that deployment
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import {
  findScenario,
  isSavedRun,
  readSavedRun,
  readScenario,
  resolve,
  scenarioFor,
} from '../../../scenarios/index.ts';
import { type SavedExtras, needsBinaries } from '../../../scenarios/authoring/savedRun.ts';
import { scenarioForSeed } from '../../../sim/fault/expandPlan.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { importDeployment, noOtherFiles } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { redactSecrets } from '../../../sim/model/secrets/placeholders.ts';
import type { ReadText } from '../../../sim/model/topology/topology.ts';
import { validateScenario } from '../../../sim/run/validate/validateScenario.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { SOURCE_LENGTH_MAX } from './sourceLimit.ts';
import { type TraceFile, readTraceHeader } from './traceFile.ts';
import { withRules } from '../../../sim/fault/runRules.ts';
import { upgradeRun } from '../../../sim/stored/upgradeRun.ts';

export interface Source {
  /** The scenario to run, or null for a trace that cannot be rerun from a built-in scenario. */
  readonly scenario: ResolvedScenario | null;
  readonly seed: number;
  /** The expected trace hash, if the file has one. */
  readonly traceHash: string | null;
  readonly trace: TraceFile | null;
  readonly extras?: SavedExtras;
}

/** Returns the built-in scenario with this name. Throws `ScenarioError` if there is none. */
export const namedScenario = (name: string, readText: ReadText): ResolvedScenario => {
  const scenario = findScenario(name);
  if (scenario === null) throw new ScenarioError(said`unknown scenario '${name.slice(0, 80)}'`);
  return resolve(scenario, readText);
};

/** Parses an opened file. `seed` applies if the file has none. Throws `ScenarioError` if the file is invalid. */
export const readSource = (text: string, name: string, seed: number, readText: ReadText): Source => {
  if (text.length > SOURCE_LENGTH_MAX) throw new ScenarioError(said`${name}: exceeds ${SOURCE_LENGTH_MAX} characters`);
  const trace = readTraceHeader(text, name);
  if (trace !== null)
    return {
      scenario: trace.hasBinaries || trace.run !== null ? null : planned(trace, name, readText),
      seed: trace.seed,
      traceHash: null,
      trace,
    };
  if (/\.(?:ya?ml|conf)$/i.test(name))
    return fresh(scenarioFor(importDeployment([{ file: name, text }], noOtherFiles)), seed);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new ScenarioError(said`${name}: not valid JSON`);
  }
  if (isSavedRun(value)) return fromSavedRun(value, name);
  const report = fromReport(value, name, readText);
  return report ?? fresh(readScenario(value, name, readText), seed);
};

const fresh = (scenario: ResolvedScenario, seed: number): Source => ({
  scenario: redactSecrets(scenario),
  seed,
  traceHash: null,
  trace: null,
});

const fromSavedRun = (value: unknown, name: string): Source => {
  const { scenario, seed, traceHash, ...extras } = readSavedRun(value, name);
  const { workloads = [], binaries = [] } = extras.own ?? {};
  if (binaries.length > 0) throw new ScenarioError(needsBinaries(name));
  if (workloads.length > 0) {
    throw new ScenarioError(
      said`${name}: was recorded with custom workloads (${workloads.join(', ')}), which cannot run in a browser; use ${FAULTLINE} view FILE --module FILES`,
    );
  }
  return { scenario, seed, traceHash, trace: null, extras };
};

/** Reads a run report as a source, or returns null if the value is not a report. */
const fromReport = (value: unknown, name: string, readText: ReadText): Source | null => {
  if (typeof value !== 'object' || value === null || !('ledger' in value) || !('traceHash' in value)) return null;
  const { scenario, seed, traceHash, plan, timers, overlaps, drawnByVersion } = value as {
    readonly [name: string]: unknown;
  };
  if (
    typeof scenario !== 'string' ||
    typeof traceHash !== 'string' ||
    typeof seed !== 'number' ||
    !Number.isSafeInteger(seed) ||
    seed < 0
  ) {
    throw new ScenarioError(said`${name}: the report is missing its scenario, seed or hash`);
  }
  if ((value as RunReport).outcome?.scope?.hasBinaries === true) throw new ScenarioError(needsBinaries(name));
  const found = planned({ scenario, seed, plan, timers, overlaps, drawnByVersion }, name, readText);
  if (found === null)
    throw new ScenarioError(
      said`${name}: the report's scenario '${scenario.slice(0, 80)}' is not bundled with the web UI; open a saved run, which includes its scenario`,
    );
  return { scenario: found, seed, traceHash, trace: null };
};

/** Returns the named built-in scenario with the given plan, or null if there is no such scenario. */
const planned = (
  {
    scenario,
    seed,
    plan,
    timers,
    overlaps,
    drawnByVersion,
  }: Pick<TraceFile, 'scenario' | 'seed' | 'plan' | 'timers' | 'overlaps' | 'drawnByVersion'>,
  name: string,
  readText: ReadText,
): ResolvedScenario | null => {
  const known = findScenario(scenario);
  if (known === null) return null;
  const rules = upgradeRun({ timers, overlaps, generator: drawnByVersion });
  const resolved = scenarioForSeed(withRules(resolve(known, readText), rules), seed);
  return { ...resolved, plan: validateScenario({ ...resolved, plan }, name).plan };
};
