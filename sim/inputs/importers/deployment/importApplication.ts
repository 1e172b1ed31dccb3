/**
 * Reads the container settings of a user's application from a Compose service, a Kubernetes Deployment, or Helm values
 * next to those of the Redis chart.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { DeployedApplication } from '../application.ts';
import { composeApplication } from '../compose/composeApplication.ts';
import { joinedByNetwork } from '../compose/composeProject.ts';
import { helmApplication } from '../helm/helmApplication.ts';
import { isHelmValues } from '../helm/helm.ts';
import { kubernetesApplication } from '../kubernetes/kubernetesApplication.ts';
import { isManifest } from '../kubernetes/manifests.ts';
import { secretValues } from '../secrets/findSecrets.ts';
import { SourceTexts } from '../secrets/sourceTexts.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { type DeploymentChoice, type DeploymentFile, deploymentKind } from './deploymentFile.ts';
import { projectsOf } from './importDeployment.ts';

/** Reads the application `service` from the deployment's files. Throws `ScenarioError` if it is invalid or missing. */
export const importApplication = (
  files: readonly DeploymentFile[],
  service: string,
  read: ReadText,
  choice: DeploymentChoice = {},
): DeployedApplication => {
  const texts = new SourceTexts(files, read, choice.variables);
  const application = texts.guarded(() => applicationIn(files, service, texts.read, choice));
  const held = new Set(files.flatMap(({ text }) => secretValues(text)).map((value) => value.trim()));
  const fromSecrets = Object.entries(application.environment)
    .filter(([, value]) => value !== '' && held.has(value.trim()))
    .map(([name]) => name);
  return fromSecrets.length === 0 ? application : { ...application, fromSecrets };
};

const applicationIn = (
  files: readonly DeploymentFile[],
  service: string,
  read: ReadText,
  choice: DeploymentChoice,
): DeployedApplication => {
  const documents = files.filter((file) => deploymentKind(file) === 'yaml');
  if (documents.length === 0) {
    throw new ScenarioError(
      said`no service '${service}' in ${files.map(({ file }) => file).join(', ')}: this kind of file has no services; specify only the application, and it runs alongside the deployment`,
    );
  }
  if (documents.some(isManifest)) return kubernetesApplication(documents, service, read);
  if (choice.chart !== undefined || isHelmValues(documents)) return helmApplication(documents, service, choice.chart);
  const [project, other] = joinedByNetwork(projectsOf(documents, choice), read);
  if (project === undefined || other !== undefined) {
    throw new ScenarioError(
      said`${service}: with several Compose files, each is one machine and none contains the application; specify only the application, and it runs alongside them`,
    );
  }
  return composeApplication(project, service, read);
};
