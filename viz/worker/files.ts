/**
 * The worker's file support: the bundled deployments, the importers, saved runs and traces. It is loaded on first use,
 * since lessons and scenarios with a topology built in code do not need it.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import clusterCompose from '../../scenarios/seeds/cluster.compose.yaml?raw';
import fivePodsValues from '../../scenarios/seeds/five-pods.values.yaml?raw';
import kubernetesValues from '../../scenarios/seeds/kubernetes.values.yaml?raw';
import replicationCompose from '../../scenarios/seeds/replication.compose.yaml?raw';
import sentinelCompose from '../../scenarios/seeds/sentinel.compose.yaml?raw';
import standaloneCompose from '../../scenarios/seeds/standalone.compose.yaml?raw';
import type { ResolvedScenario } from '../../sim/scenario.ts';
import { type Source, namedScenario, readSource } from '../model/files/source.ts';

const SEED_FILES: ReadonlyMap<string, string> = new Map([
  ['replication.compose.yaml', replicationCompose],
  ['standalone.compose.yaml', standaloneCompose],
  ['sentinel.compose.yaml', sentinelCompose],
  ['cluster.compose.yaml', clusterCompose],
  ['kubernetes.values.yaml', kubernetesValues],
  ['five-pods.values.yaml', fivePodsValues],
]);

export const readSeedFile = (file: string): string => {
  const text = SEED_FILES.get(file);
  if (text === undefined) throw new ScenarioError(said`${file}: not bundled with the web UI`);
  return text;
};

/**
 * Returns a built-in scenario with its bundled deployment file imported. Throws `ScenarioError` if the input is
 * invalid.
 */
export const scenarioWithFile = (name: string): ResolvedScenario => namedScenario(name, readSeedFile);

/** Parses a file that the user opened. `seed` applies if the file has none. Throws `ScenarioError` if it is invalid. */
export const openedSource = (text: string, name: string, seed: number): Source =>
  readSource(text, name, seed, readSeedFile);
