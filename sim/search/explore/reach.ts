/**
 * Measures a search's coverage of what the `random` plan generator can produce: the write commands, and the states in
 * which faults hit nodes.
 */
import { topologyTraitsOf } from '../../fault/generate/planContext.ts';
import { statePairsOf } from '../../fault/random/stateRows.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import type { Coverage } from './coverage.ts';
import { generatorVersionOf } from '../../fault/random/generatorVersion.ts';

/** The items of a list that a search has covered, and those that it has missed. */
export interface Reached {
  readonly reached: readonly string[];
  readonly missed: readonly string[];
}

export interface SearchReach {
  /** The coverage of the server binaries' write commands. A command is covered once it has been seen to change data. */
  readonly commands?: Reached;
  /** The write commands that the search deliberately excludes. */
  readonly commandsLeftOut?: readonly string[];
  /**
   * The coverage of combinations of a node's state and a fault injected into it or its peer, such as `syncing: power`.
   */
  readonly statePairs?: Reached;
}

const split = (all: readonly string[], seen: readonly string[]): Reached => ({
  reached: all.filter((name) => seen.includes(name)),
  missed: all.filter((name) => !seen.includes(name)),
});

/**
 * Returns a search's command and state coverage. Empty unless the scenario uses the `random` generator, version 2 or
 * later.
 */
export const reachOf = (
  { changedData = {}, statePairs = {} }: Coverage,
  { plan, topology }: ResolvedScenario,
): SearchReach => {
  const { serverCommands = [] } = 'generate' in plan ? plan : {};
  if ((generatorVersionOf(plan) ?? 1) === 1) return {};
  const namesOf = (isSearched: boolean): readonly string[] =>
    serverCommands.filter(({ forms }) => forms.length > 0 === isSearched).map(({ name }) => name);
  // A recorded name such as `BITOP AND` may end in an option rather than a subcommand, so also count its first word
  // alone.
  const changing = Object.keys(changedData).flatMap((name) => [name, name.replace(/ .*/, '')]);
  return {
    ...(serverCommands.length > 0 && { commands: split(namesOf(true), changing), commandsLeftOut: namesOf(false) }),
    statePairs: split(statePairsOf(topologyTraitsOf(topology).deployment), Object.keys(statePairs)),
  };
};
