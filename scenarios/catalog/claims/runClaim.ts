/** Runs the cases of a claim in sequence. Each combination of scenario and seed runs only once. */
import type { Sentence } from '../../../engine/core/said.ts';
import type { Phrase } from '../../../sim/base/text/phrase.ts';
import type { Scenario } from '../../../sim/model/scenario.ts';
import type { ReadText } from '../../../sim/model/topology/topology.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { resolve } from '../../authoring/resolve.ts';
import { runClusterCell } from '../quorum/clusterCellRun.ts';
import { clusterRow } from '../quorum/clusterTable.ts';
import { runCell } from '../quorum/cellRun.ts';
import { quorumRow } from '../quorum/table.ts';
import {
  CLAIM_SEED,
  type CaseResult,
  type Claim,
  type ClaimCase,
  type ClaimObservation,
  type ClaimResult,
  judge,
} from './claim.ts';
import { type ObservedRun, observeRun } from './observedRun.ts';

/** The number of seeds run for each combination of sentinel count, quorum and failed sentinels that a claim tests. */
const CELL_SEEDS = 3;
const CLUSTER_CELL_SEEDS = 1;

const overSeeds = <Run>(seeds: number, run: (seed: number) => Run): readonly Run[] =>
  Array.from({ length: seeds }, (_, index) => run(index + 1));

/** The number of distinct runs that a claim needs. */
const runCount = ({ cases }: Claim): number => {
  const runs = new Set<string>();
  let cellRuns = 0;
  for (const one of cases) {
    if (one.sentinelCells !== undefined) cellRuns += one.sentinelCells.length * CELL_SEEDS;
    else if (one.clusterCells !== undefined) cellRuns += one.clusterCells.length * CLUSTER_CELL_SEEDS;
    else {
      overSeeds(one.seeds ?? 1, (seed) => runs.add(keyOf(one.scenario, seed)));
      if (one.against !== undefined) runs.add(keyOf(one.against, CLAIM_SEED));
    }
  }
  return runs.size + cellRuns;
};

const keyOf = ({ name }: Scenario, seed: number): string => `${name} ${seed}`;

/**
 * Runs and judges a claim. `onProgress` receives the completed fraction. Throws `ScenarioError` if a deployment file
 * cannot be used.
 */
export const runClaim = (claim: Claim, readText: ReadText, onProgress?: (fraction: number) => void): ClaimResult => {
  const total = runCount(claim);
  let done = 0;
  const advance = (ofRun: number): void => onProgress?.((done + ofRun) / total);
  const finished = <Run>(run: Run): Run => {
    advance(1);
    done++;
    return run;
  };
  const seen = new Map<string, ObservedRun>();
  const runOf = (scenario: Scenario, seed: number): ObservedRun => {
    const key = keyOf(scenario, seed);
    const run = seen.get(key) ?? finished(observeRun(resolve(scenario, readText), seed, advance));
    seen.set(key, run);
    return run;
  };
  const { n, group, statement, condition, expected } = claim;
  const phrases: Record<string, Phrase> = {};
  const inEnglish = (sentence: Sentence): string => {
    const english = String(sentence);
    if (typeof sentence !== 'string') phrases[english] = sentence;
    return english;
  };
  const cases = claim.cases.map((one): CaseResult => {
    const { holds, evidence } = observe(one, runOf, finished);
    return {
      ...(one.condition === undefined ? {} : { condition: one.condition }),
      holds,
      evidence: inEnglish(evidence),
      replay: replayOf(one),
    };
  });
  const { verdict, decisive } = judge(cases);
  return {
    n,
    group,
    statement: inEnglish(statement),
    verdict,
    ...(verdict === 'holds if' && condition !== undefined ? { condition: inEnglish(condition) } : {}),
    evidence: cases.map(({ evidence }) => evidence).join('; '),
    replay: decisive?.replay ?? '',
    expected,
    cases,
    phrases,
  };
};

const observe = (
  one: ClaimCase,
  runOf: (scenario: Scenario, seed: number) => ObservedRun,
  finished: <Run>(run: Run) => Run,
): ClaimObservation => {
  if (one.sentinelCells !== undefined) {
    return one.observe(
      one.sentinelCells.map((cell) =>
        quorumRow(
          cell,
          overSeeds(CELL_SEEDS, (seed) => finished(runCell(cell, seed))),
        ),
      ),
    );
  }
  if (one.clusterCells !== undefined) {
    return one.observe(
      one.clusterCells.map((cell) =>
        clusterRow(
          cell,
          overSeeds(CLUSTER_CELL_SEEDS, (seed) => finished(runClusterCell(cell, seed))),
        ),
      ),
    );
  }
  const first = runOf(one.scenario, CLAIM_SEED);
  const runs = overSeeds(one.seeds ?? 1, (seed) => runOf(one.scenario, seed));
  return one.observe(first, runs, one.against === undefined ? first : runOf(one.against, CLAIM_SEED));
};

const replayOf = (one: ClaimCase): string => {
  if (one.sentinelCells !== undefined) {
    const sentinels = Math.max(...one.sentinelCells.map((cell) => cell.sentinels));
    return `${FAULTLINE} quorum --only sentinel --sentinels ${sentinels} --seeds ${CELL_SEEDS}`;
  }
  if (one.clusterCells !== undefined) {
    const primaries = Math.max(...one.clusterCells.map((cell) => cell.primaries));
    return `${FAULTLINE} quorum --only cluster --primaries ${primaries} --seeds ${CLUSTER_CELL_SEEDS}`;
  }
  return `${FAULTLINE} run ${one.scenario.name} --seed ${CLAIM_SEED}${one.seeds === undefined ? '' : ` --seeds ${one.seeds}`}`;
};
