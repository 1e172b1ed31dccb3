/** How much of what the generator `random` can draw a search has reached. */
import { shapeOf } from '../fault/generate/ground.ts';
import { statePairsOf } from '../fault/random/stateRows.ts';
import type { ResolvedScenario } from '../scenario.ts';
import type { Coverage } from './coverage.ts';

/** What a search has reached of a list, and what it has not. */
export interface Reached {
  readonly reached: readonly string[];
  readonly missed: readonly string[];
}

export interface SearchReach {
  /** The write commands that the binaries describe. One is reached once it has been seen to change data. */
  readonly commands?: Reached;
  /** The write commands that are left out on purpose. */
  readonly commandsLeftOut?: readonly string[];
  /** Pairs of a node's state and a step that hit it or its peer in that state, such as `syncing: power`. */
  readonly statePairs?: Reached;
}

const split = (all: readonly string[], seen: readonly string[]): Reached => ({
  reached: all.filter((name) => seen.includes(name)),
  missed: all.filter((name) => !seen.includes(name)),
});

/** Empty unless the scenario uses `random` in version 2 or later. */
export const reachOf = (
  { changedData = {}, statePairs = {} }: Coverage,
  { plan, topology }: ResolvedScenario,
): SearchReach => {
  const { generatorVersion = 1, serverCommands = [] } = 'generate' in plan ? plan : {};
  if (generatorVersion === 1) return {};
  const namesOf = (isSearched: boolean): readonly string[] =>
    serverCommands.filter(({ forms }) => forms.length > 0 === isSearched).map(({ name }) => name);
  // A client cannot tell a subcommand from an option, as in `BITOP AND`.
  const changing = Object.keys(changedData).flatMap((name) => [name, name.replace(/ .*/, '')]);
  return {
    ...(serverCommands.length > 0 && { commands: split(namesOf(true), changing), commandsLeftOut: namesOf(false) }),
    statePairs: split(statePairsOf(shapeOf(topology).deployment), Object.keys(statePairs)),
  };
};
