/** Determines whether a result at a declared dataset size depends on the assumed machine speeds. */
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { atSpeed } from '../../sim/model/topology/size.ts';
import { sizeProblem } from '../../sim/model/topology/sizeProblem.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import type { CaseOutcome } from './caseRun.ts';
import type { Runs } from './runs.ts';

export const SLOWER = 0.5;
export const FASTER = 2;

/**
 * Returns the topology with its assumed disk, network and CPU speeds multiplied by `factor`. Returns null if it
 * declares no dataset size, or if it cannot sustain its declared load at the new speeds.
 */
export const topologyAtSpeed = (topology: Topology, factor: number): Topology | null => {
  const changed = topology.size && { ...topology, size: atSpeed(topology.size, factor) };
  return changed === undefined || sizeProblem(changed) !== null ? null : changed;
};

const verdictOf = ({ lost, availability, outcome: { size } }: CaseOutcome): string =>
  JSON.stringify([lost > 0, availability === 'serves on' ? 'recovers' : availability, size?.loops.length === 0]);

/** Whether machine speeds can affect a run: a server synced, loaded or was interrupted, or has a memory limit. */
const dependsOnSpeeds = ({ processes }: Topology, { outcome: { size } }: CaseOutcome): boolean =>
  size !== undefined &&
  (size.fullSyncs + size.interruptions.length > 0 ||
    size.longestLoadMs !== null ||
    processes.some(({ memoryBytesMax }) => memoryBytesMax !== undefined));

/**
 * Reruns each scenario at half and at twice the assumed machine speeds. Returns those whose verdict then differs from
 * `first`, the result of their first seed at normal speeds.
 */
export const findMarginal = async <One extends { readonly scenario: ResolvedScenario; readonly first: CaseOutcome }>(
  all: readonly One[],
  runs: Runs,
): Promise<readonly One[]> => {
  const variants = all
    .filter(({ scenario, first }) => dependsOnSpeeds(scenario.topology, first))
    .flatMap((one) =>
      [SLOWER, FASTER].map((factor) => ({ one, topology: topologyAtSpeed(one.scenario.topology, factor) })),
    );
  const possible = variants.flatMap(({ one, topology }) =>
    topology === null ? [] : [{ one, scenario: { ...one.scenario, topology }, seeds: () => 1 }],
  );
  const samples = possible.length === 0 ? [] : await runs.sample(possible, 'faults');
  const differing = possible.filter(({ one }, index) =>
    samples[index]?.outcomes.some((outcome) => verdictOf(outcome) !== verdictOf(one.first)),
  );
  return [...new Set([...variants.filter(({ topology }) => topology === null), ...differing].map(({ one }) => one))];
};
