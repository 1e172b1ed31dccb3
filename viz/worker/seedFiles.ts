/** The deployment files of the built-in scenarios, bundled with the web UI. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import clusterCompose from '../../scenarios/seeds/cluster.compose.yaml?raw';
import fivePodsValues from '../../scenarios/seeds/five-pods.values.yaml?raw';
import kubernetesValues from '../../scenarios/seeds/kubernetes.values.yaml?raw';
import replicationCompose from '../../scenarios/seeds/replication.compose.yaml?raw';
import sentinelCompose from '../../scenarios/seeds/sentinel.compose.yaml?raw';
import standaloneCompose from '../../scenarios/seeds/standalone.compose.yaml?raw';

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
