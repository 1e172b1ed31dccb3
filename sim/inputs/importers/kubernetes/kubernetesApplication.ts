/**
 * Reads a user's application from manifests: the variables, replica count and zone of its Deployment's pods.
 *
 * Source: Kubernetes, "Deployments". A container that exits is restarted.
 */
import { said } from '../../../../engine/core/said.ts';
import { type DeployedApplication, unknownServiceError } from '../application.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { knownImage } from '../images/images.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { objectsOf } from './kubernetesObjects.ts';
import { environmentOf } from './podEnvironment.ts';
import { zonesOf } from './podPlacement.ts';
import { pathOf } from './podContainer.ts';
import { podsOf, workloadOf } from './workloads.ts';

/**
 * Reads the application whose Deployment or container is named `service`. Throws `ScenarioError` if it is invalid or
 * missing.
 */
export const kubernetesApplication = (
  files: readonly DeploymentFile[],
  service: string,
  read: ReadText,
): DeployedApplication => {
  const objects = objectsOf(files, read);
  const { reader, manifests } = objects;
  const candidates = manifests
    .map((manifest) => workloadOf(objects, manifest))
    .filter((workload) => workload !== null)
    .flatMap((workload) =>
      itemsAt(workload.pod, 'containers').flatMap((container) =>
        container.kind === 'map' ? [{ workload, container }] : [],
      ),
    );
  const found =
    candidates.find(({ container }) => textAt(container, 'name') === service) ??
    candidates.find(({ workload }) => workload.name === service);
  if (found === undefined)
    throw unknownServiceError(service, reader.file, [...new Set(candidates.map(({ workload }) => workload.name))]);
  const { workload, container } = found;
  const image = textAt(container, 'image');
  if (knownImage(image) !== null)
    throw reader.error(
      container.line,
      pathOf(container),
      said`runs ${image}, so it cannot be replaced by an application`,
    );
  const [pod] = podsOf(objects, workload, 0);
  if (pod === undefined)
    throw reader.error(container.line, pathOf(container), said`has no replicas, so the application would not run`);
  return {
    environment: Object.fromEntries(
      [...environmentOf(objects, container, pathOf(container), pod)].map(([name, { text }]) => [name, text]),
    ),
    replicas: workload.replicas,
    restart: 'always',
    zone: entryAt(workload.pod, 'nodeSelector') === null ? null : zonesOf(reader, workload)(0),
    host: null,
  };
};
