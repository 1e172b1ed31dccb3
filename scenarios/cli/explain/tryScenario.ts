/**
 * `explain --scenario`: writes a scenario that repeats a logged incident, and runs it. With `--why`, reruns it with
 * changes to find the settings that would have helped.
 */
import { basename } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { incidentTitle } from '../../../sim/inputs/logs/incidentLines.ts';
import type { IncidentFindings } from '../../../sim/inputs/logs/incidents/finding.ts';
import { type InferredScenario, failureScenario } from '../../../sim/inputs/logs/scenario/inferredScenario.ts';
import { overflowScenario } from '../../../sim/inputs/logs/scenario/overflowScenario.ts';
import type { LogAnalysis } from '../../../sim/inputs/logs/logReport.ts';

import { hasScenario, unsupportedFault } from '../../../sim/inputs/logs/scenario/unsupportedFault.ts';
import { listPhrase } from '../../../sim/base/text/formatValues.ts';
import { reproduce } from '../../../sim/inputs/logs/scenario/reproduction.ts';
import { statement } from '../../../sim/model/results/outcome.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { joinMessages } from '../../../sim/base/text/phrase.ts';
import { readScenario } from '../../index.ts';
import { localize, translate } from '../../node/io/language.ts';
import { writeTextFile } from '../../node/io/outputs.ts';
import { parseRunFlags } from '../options/options.ts';
import { causeDetails, causesTable } from '../output/causesText.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import { indent, styleFor, wrap } from '../../node/io/tables.ts';
import { causesOf } from '../run/whyRuns.ts';
import type { ExplainFlags } from './explainCommand.ts';

const TABLE_LINES_MAX = 20;

export interface TriedScenario {
  readonly json: NonNullable<JsonDocuments['explain']['scenario']>;
  readonly text: string;
}

/** Returns the duration of an incident's outage in milliseconds, or 0 if it had none. */
const outageDurationOf = ({ fromMs, toMs, outage }: IncidentFindings): number =>
  outage === undefined
    ? 0
    : (outage.ended?.latestMs ?? outage.ended?.earliestMs ?? toMs) - (outage.began.latestMs ?? fromMs);

/**
 * Infers a scenario from the longest logged outage that can be simulated. If there is none, uses an incident in which a
 * replica's output buffer overflowed during a full sync. Returns null if the logs show neither.
 */
const scenarioOf = (analysis: LogAnalysis, name: string): InferredScenario | null => {
  const { history, primaries, report } = analysis;
  const [found] = primaries
    .filter((primary) => hasScenario(primary) && unsupportedFault(primary) === null)
    .sort((a, b) => outageDurationOf(b.incident) - outageDurationOf(a.incident));
  if (found !== undefined) return failureScenario(analysis, found, name);
  return report.incidents.flatMap((incident) => overflowScenario(history, incident, name) ?? []).at(-1) ?? null;
};

/** Writes and runs the scenario inferred from the logs. Rejects with `ConfigError` if no incident can be simulated. */
export const tryScenario = async (analysis: LogAnalysis, path: string, flags: ExplainFlags): Promise<TriedScenario> => {
  const options = parseRunFlags({
    ...(flags.workers === undefined ? {} : { workers: flags.workers }),
    fresh: flags.fresh === true,
    why: flags.why === true,
    quiet: flags.quiet === true,
  });
  const inferred = scenarioOf(analysis, basename(path).replace(/\.json$/i, '') || 'outage');
  const faults = analysis.primaries.filter(hasScenario).flatMap((primary) => unsupportedFault(primary) ?? []);
  if (inferred === null && faults.length > 0)
    throw new ConfigError(
      said`--scenario: a scenario cannot simulate ${joinMessages(faults, 'list')}; run explain without --scenario for the report`,
    );
  if (inferred === null)
    throw new ConfigError(
      said`--scenario: these logs show nothing that a scenario could repeat: no failure of a primary with its consequences, and no output buffer that filled during a full sync`,
    );
  const scenario = readScenario(inferred.file, path, () => '');
  writeTextFile(path, JSON.stringify(inferred.file, null, 2));
  const { reproduction, report } = reproduce(scenario, inferred.comparison);
  const { seed, isReproduced, result } = reproduction;
  const replay = `${FAULTLINE} run ${quoteArgument(path)} --seed ${seed}`;
  const causes =
    flags.why === true && isReproduced
      ? await causesOf({ scenario, planted: [] }, { ...report, replay }, options, inferred.untried)
      : null;
  const { assumptions } = inferred;
  const { kind, node, fromMs } = inferred.incident;
  const leftOut = analysis.report.incidents
    .filter((incident) => incident.kind !== kind || incident.node !== node || incident.fromMs !== fromMs)
    .map(incidentTitle);
  const style = styleFor(process.stdout);
  const lines = [
    ...(leftOut.length === 0
      ? []
      : [translate`It leaves out ${leftOut.length} {0|incident|incidents}: ${listPhrase(leftOut)}.`]),
    ...(faults.length === 0 ? [] : [translate`It cannot simulate ${joinMessages(faults, 'list')}.`]),
    ...(assumptions.length === 0 ? [] : [translate`The scenario assumes: ${joinMessages(assumptions, 'list')}.`]),
    translate`Settings that the scenario does not list have their defaults.`,
    localize(result.phrase),
    ...(isReproduced
      ? [translate`That does not prove the fault: others can leave the same logs.`]
      : [translate`Correct the file, and run it. No experiments are made on a run that differs.`]),
  ].map((line) => wrap(style, line));
  const results = [
    translate`reproduce: ${replay}`,
    ...(causes === null
      ? []
      : [
          causesTable(style, report, causes, flags.verbose === true ? Infinity : TABLE_LINES_MAX),
          ...(flags.verbose === true ? [causeDetails(style, causes)] : []),
        ]),
  ];
  return {
    json: {
      path,
      ...reproduction,
      assumptions: assumptions.map(statement),
      leftOut: leftOut.map(statement),
      unsimulated: faults.map(statement),
      replay,
      ...(causes === null ? {} : { causes }),
    },
    text: `${translate`Scenario ${path}, for ${incidentTitle(inferred.incident)}`}\n${indent([...lines, ...results].join('\n').trimEnd())}`,
  };
};
