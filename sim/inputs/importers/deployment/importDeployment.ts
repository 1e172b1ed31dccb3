/**
 * Imports deployment files of any supported kind: Docker Compose, values of a Helm chart, manifests of Kubernetes,
 * redis.conf and sentinel.conf files that belong together, or a cluster's nodes.conf. Texts in, topology out.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { importCompose } from '../compose/compose.ts';
import { importComposeHosts } from '../compose/composeHosts.ts';
import { definesContainers, isTopLevelKey } from '../unread/composeKeys.ts';
import { type ComposeProject, joinedByNetwork } from '../compose/composeProject.ts';
import { importConf } from '../conf/confTopology.ts';
import { withKnownDirectives, withUnmodelledSettings } from '../conf/knownDirectives.ts';
import { withNodesFilesInData } from '../conf/nodesPath.ts';
import { importNodesConf } from '../conf/nodesConf.ts';
import { importHelmValues, isHelmValues } from '../helm/helm.ts';
import { composeSenders } from '../senders/composeSenders.ts';
import { podSenders } from '../senders/podSenders.ts';
import { withSenders } from '../senders/sender.ts';
import { ImageVersions } from '../imageVersions.ts';
import { importKubernetes } from './importKubernetes.ts';
import { isKustomization } from '../kubernetes/kustomize.ts';
import { isManifest } from '../kubernetes/manifests.ts';
import { withPinnedPods } from '../pinnedNode.ts';
import { asLine, cannotCombineError, formatLocation } from '../sourceLocation.ts';
import { SourceTexts } from '../secrets/sourceTexts.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { withWarnings } from '../warnings.ts';
import { YAML_SIZE_MAX, tooLarge, readYaml, readYamlDocuments, repeatedKeys } from '../yamlTree.ts';
import { isAnsible, refusalOfAnsible } from './ansibleFiles.ts';
import { type DeploymentChoice, type DeploymentFile, deploymentKind } from './deploymentFile.ts';
import { isTerraform, refusalOfTerraform } from './managedServices.ts';
import { refusalOfOtherFile } from './otherFiles.ts';
import { withoutPrompts } from '../pastedText.ts';
import { withConfProxies } from '../conf/confProxies.ts';
import { withRenderCommand } from '../helm/renderCommand.ts';

export { type DeploymentChoice, type DeploymentFile, noOtherFiles } from './deploymentFile.ts';

/** The maximum number of files in one deployment. */
const FILES_MAX = 600;

/**
 * Imports deployment files as a topology. `read` returns the text of the files that they reference. `applications`
 * lists the services that you run as applications, which the importer does not report on.
 *
 * The topology contains the real passwords (see `redactSecrets`); warnings and errors do not. Throws `ScenarioError` if
 * the files are invalid.
 */
export const importDeployment = (
  files: readonly DeploymentFile[],
  read: ReadText,
  applications: readonly string[] = [],
  choice: DeploymentChoice = {},
): Topology => {
  // Reject oversized files first, because scanning a large file takes many seconds.
  for (const file of files) refuseLarge(file);
  const texts = new SourceTexts(files, read, choice.variables);
  const versions = new ImageVersions(choice.as ?? null);
  const topology = texts.guarded(() =>
    withSettings(importOrExplain(files, texts.read, applications, choice, versions)),
  );
  if (choice.chart !== undefined && topology.chart === undefined)
    throw new ScenarioError(said`--chart: ${topology.name} has no Helm values`);
  return texts.withCleanWarnings({ ...topology, ...versions.substituted });
};

const refuseLarge = ({ file, text }: DeploymentFile): void => {
  if (text.length <= YAML_SIZE_MAX) return;
  const head = { file, text: text.slice(0, YAML_SIZE_MAX) };
  if (deploymentKind(head) !== 'yaml' || isTerraform(head)) return;
  throw refusalOfOtherFile(head) ?? tooLarge(file);
};

/** Removes the settings that each server's version rejects, and completes those that depend on the whole topology. */
const withSettings = (topology: Topology): Topology =>
  withPinnedPods(withNodesFilesInData(withUnmodelledSettings(withKnownDirectives(topology))));

/**
 * Imports the files. If that fails and a file is in an unsupported format, reports the format instead of a misleading
 * parse error.
 */
const importOrExplain: typeof importFiles = (files, read, applications, choice, versions) => {
  try {
    return importFiles(
      files.map((file) => ({ ...file, text: withoutPrompts(file.text) })),
      read,
      applications,
      choice,
      versions,
    );
  } catch (error) {
    if (!(error instanceof ScenarioError) || files.some((file) => isTerraform(file) || isAnsible(file))) throw error;
    throw (
      files
        .slice(0, FILES_MAX)
        .map(refusalOfOtherFile)
        .find((refusal) => refusal !== null) ?? withRenderCommand(error, files, read)
    );
  }
};

const importFiles = (
  files: readonly DeploymentFile[],
  read: ReadText,
  applications: readonly string[],
  choice: DeploymentChoice,
  versions: ImageVersions,
): Topology => {
  const [first] = files;
  if (first === undefined) throw new ScenarioError(said`no deployment file was given`);
  if (files.length > FILES_MAX) throw new ScenarioError(said`more than ${FILES_MAX} deployment files`);
  const twice = files.find(({ file }, index) => files.findIndex((other) => other.file === file) !== index);
  if (twice !== undefined) throw new ScenarioError(said`${twice.file}: is specified twice`);
  const terraform = files.find(isTerraform);
  if (terraform !== undefined) throw refusalOfTerraform(terraform);
  const ansible = files.find(isAnsible);
  if (ansible !== undefined) throw refusalOfAnsible(ansible);
  const yaml = files.filter((file) => deploymentKind(file) === 'yaml');
  const nodes = files.filter((file) => deploymentKind(file) === 'nodes');
  const confs = files.filter((file) => deploymentKind(file) === 'conf');
  const [document] = yaml;
  const proxies = files.filter((file) => deploymentKind(file) === 'proxy');
  if (proxies.length === files.length)
    throw new ScenarioError(
      said`${first.file}:1: file: configures HAProxy; pass it with the redis.conf files of its servers, or pass the Compose file or manifests that use it`,
    );
  if (document === undefined) {
    const servers =
      nodes.length > 0 ? importNodesConf(nodes, confs, read, versions) : importConf(confs, read, versions);
    return withConfProxies(servers, proxies, choice);
  }
  const other = files.find((file) => !yaml.includes(file));
  if (other !== undefined) throw cannotCombineError(other, document);
  if (yaml.some((file) => isManifest(file) || isKustomization(file)))
    return withWarnings(
      importKubernetes(yaml, read, applications, versions, choice.chart),
      yaml.flatMap(duplicateKeyWarnings),
    );
  if (choice.chart === undefined ? isHelmValues(yaml) : !isCompose(document))
    return withSenders(
      withWarnings(importHelmValues(yaml, read, versions, choice.chart), yaml.flatMap(duplicateKeyWarnings)),
      podSenders(
        yaml.flatMap(({ file, text }) => readYamlDocuments(text, file).map((tree) => ({ file, tree }))),
        true,
      ),
    );
  const projects = joinedByNetwork(projectsOf(yaml, choice), read);
  const [project] = projects;
  const topology =
    project === undefined || projects.length > 1
      ? importComposeHosts(projects, read, versions)
      : importCompose(project, read, applications, versions);
  return withSenders(
    topology,
    projects.flatMap((one) => composeSenders(one, read, topology)),
  );
};

const duplicateKeyWarnings = ({ file, text }: DeploymentFile): readonly Sentence[] =>
  readYamlDocuments(text, file)
    .flatMap((tree) => repeatedKeys(tree))
    .map((place) => asLine(said`${formatLocation(place, file)}: ${said`is specified twice; the last value is used`}`));

/** Whether a YAML file can only be a Compose file, whichever chart the user names. */
const isCompose = ({ file, text }: DeploymentFile): boolean => {
  const tree = /\bservices\b/.test(text) ? readYaml(text, file) : null;
  return tree?.kind === 'map' && definesContainers(tree) && tree.entries.keys().every(isTopLevelKey);
};

/** Whether a Compose file is an override file: it has a service without `image`, `build` or `extends`. */
export const isOverrideFile = ({ file, text }: DeploymentFile): boolean => {
  const tree = readYaml(text, file);
  const services = tree.kind === 'map' ? tree.entries.get('services')?.value : undefined;
  return (
    services?.kind === 'map' &&
    [...services.entries.values()].some(
      ({ value }) => value.kind === 'map' && !['image', 'build', 'extends'].some((key) => value.entries.has(key)),
    )
  );
};

/**
 * Groups Compose files into projects, one per `docker compose` invocation: a base file followed by its override files.
 */
export const projectsOf = (
  files: readonly DeploymentFile[],
  { variables = {}, profiles = [] }: DeploymentChoice,
): readonly ComposeProject[] => {
  const projects: DeploymentFile[][] = [];
  for (const file of files) {
    const last = projects.at(-1);
    if (last !== undefined && (file.isChange === true || isOverrideFile(file))) last.push(file);
    else projects.push([file]);
  }
  return projects.map((together) => ({ files: together, variables, profiles }));
};
