/**
 * Builds the `check` report for a deployment that cannot start. It has the shape of an ordinary report without faults,
 * so that the terminal, the CI formats, baselines and the web UI need no special case.
 */
import { said } from '../../engine/core/said.ts';
import type { CannotStartError } from '../../sim/inputs/importers/cannotStart.ts';
import { isProvisional } from '../../sim/inputs/importers/conf/knownDirectives.ts';
import { warningFields } from '../../sim/inputs/importers/warnings.ts';
import { notMeasured, statement } from '../../sim/model/results/outcome.ts';
import { scopeOf } from '../../sim/analysis/outcome/scope.ts';
import { phrasesOf } from '../../sim/base/text/phrase.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import type { OpeningLine } from './summary/opening.ts';
import type { CheckReport } from './table.ts';

export interface Unstarted {
  readonly topology: Topology;
  readonly report: CheckReport;
  readonly opening: readonly OpeningLine[];
}

/** Returns a topology without machines or processes, for a deployment that cannot start. */
export const emptyTopology = (name: string): Topology => ({ name, machines: [], processes: [], warnings: [] });

/** Builds the report for a deployment that cannot start. `name` is the name of its first file. */
export const unstartedReport = (name: string, error: CannotStartError): Unstarted => {
  const { file, line, why, output, fix } = error.failure;
  const topology = {
    ...emptyTopology(name),
    ...warningFields(
      error.warnings.filter((warning) => !isProvisional(warning)),
      [],
    ),
  };
  const opening: readonly OpeningLine[] = [
    { topic: 'verdict', tone: 'bad', ...statement(said`NOT CHECKED: this deployment cannot start: ${why}`) },
    ...(output === undefined
      ? []
      : [{ topic: 'read', tone: 'neutral', ...statement(said`It exits with this error: ${output}`) } as const]),
    { topic: 'change', tone: 'neutral', ...statement(said`To make it start, ${fix}`) },
  ];
  const unserved = said`this deployment cannot start: ${error.said}`;
  const unknown = notMeasured(unserved);
  const report: CheckReport = {
    topology: name,
    outcome: {
      data: unknown,
      downtime: unknown,
      redundancy: unknown,
      coverage: { only: null, all: 0, selected: 0, notRun: [], partlyRun: [], unfinishedFindings: [] },
      scope: scopeOf({ topology, workload: { clients: [], probes: [] } }),
      summary: opening.map((one) => ({ ...one, topic: 'availability' })),
    },
    warnings: topology.warnings,
    notes: [],
    phrases: { ...topology.phrases, ...phrasesOf([unserved]) },
    withinMs: 0,
    seeds: { singles: 0, pairs: 0 },
    faults: [],
    unserved: String(unserved),
    cannotStart: { file, line, error: output === undefined ? null : String(output), fix: String(fix) },
  };
  return { topology, report, opening };
};
