/**
 * The worker's file support: the bundled deployments, the importers, saved runs and traces. It is loaded on first use,
 * since lessons and scenarios with a topology built in code do not need it.
 */
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { type Source, namedScenario, readSource } from '../model/files/source.ts';
import { readSeedFile } from './seedFiles.ts';

/**
 * Returns a built-in scenario with its bundled deployment file imported. Throws `ScenarioError` if the input is
 * invalid.
 */
export const scenarioWithFile = (name: string): ResolvedScenario => namedScenario(name, readSeedFile);

/** Parses a file that the user opened. `seed` applies if the file has none. Throws `ScenarioError` if it is invalid. */
export const openedSource = (text: string, name: string, seed: number): Source =>
  readSource(text, name, seed, readSeedFile);
