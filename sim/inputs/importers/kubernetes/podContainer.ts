/**
 * Converts a pod's container to the `ComposeService` form that the image importers take, with its command, variables
 * and files.
 *
 * Source: Kubernetes, "Define a Command and Arguments for a Container" and "Pods": containers of a pod share its
 * network.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeService, LocatedArgv } from '../compose/composeService.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { FirstStart } from '../shell/firstStart.ts';
import { OWN_ADDRESS, OWN_INDEX } from '../../../model/topology/startScript.ts';
import { serviceVariables } from './clusterServices.ts';
import { type YamlMap, entryAt, textAt } from '../yamlTree.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { memoryMaxOf } from './podMemory.ts';
import { type Environment, environmentOf, expanded } from './podEnvironment.ts';
import { type InitContainerFiles, mountsOf } from './podMounts.ts';
import { type Workload, type WorkloadPod, checkName } from './workloads.ts';

export interface PodContainer {
  readonly objects: KubernetesObjects;
  readonly workload: Workload;
  readonly pod: WorkloadPod;
  readonly container: YamlMap;
  /** The name of the container whose network this container shares, or null for the pod's first server. */
  readonly beside: string | null;
  readonly zone: string;
  readonly written: InitContainerFiles;
  readonly firstStart?: FirstStart;
  readonly isInit?: true;
}

/** Returns the key path by which messages refer to a pod's container, such as `containers.redis`. */
export const pathOf = (container: YamlMap): string => `containers.${textAt(container, 'name')}`;

/** Describes a pod's container as a `ComposeService`. Throws `ScenarioError` if the input is invalid. */
export const serviceOf = (given: PodContainer): ComposeService => {
  const { objects, workload, pod, container, beside, zone, written, firstStart, isInit } = given;
  const { reader } = objects;
  const path = isInit === true ? `initContainers.${textAt(container, 'name')}` : pathOf(container);
  const { line } = container;
  const name = beside === null ? pod.name : `${pod.name}-${textAt(container, 'name')}`;
  if (beside !== null) checkName(reader, name, { line, key: path });
  const environment = environmentOf(objects, container, path, pod);
  const own = reader.locate<LocatedText>({ line, key: path, text: pod.name });
  const directory = textAt(container, 'workingDir');
  return {
    name,
    path,
    line,
    build: null,
    isPod: true,
    hasInit: ['shareProcessNamespace', 'hostPID'].some((key) => textAt(workload.pod, key) === 'true'),
    image: imageOf(objects, container, path),
    entrypoint: wordsAt(objects, container, 'command', path, environment),
    command: wordsAt(objects, container, 'args', path, environment),
    containerName: null,
    hostname: own,
    fullName: pod.fullName,
    ...(firstStart === undefined ? {} : { firstStart }),
    inPod: {
      name: pod.name,
      variables: () => serviceVariables(objects, workload),
      secrets: () => secretsOf(objects),
      template: () => serviceOf({ ...given, beside: null, pod: anyPod(pod, workload) }),
    },
    environment,
    replicas: 1,
    restart: 'always',
    restartsMax: null,
    supervision: memoryMaxOf(reader, container),
    profiles: [],
    place: { machine: null, zone, isOnHost: false, beside: beside === null ? null : { ...own, text: beside } },
    dependsOn: [],
    networks: [],
    networkAliases: [...pod.ownNames, ...pod.sharedNames],
    addresses: [{ ...own, text: pod.address }],
    mounts: mountsOf(objects, workload, pod, container, path, written),
    ...(directory === '' ? {} : { workingDirectory: directory }),
    isReadOnly: textAt(container, 'securityContext', 'readOnlyRootFilesystem') === 'true',
    hostPorts: [],
  };
};

/** Returns a template for any pod of the same set, with placeholders for the ordinal and address. */
const anyPod = (pod: WorkloadPod, { name: set }: Workload): WorkloadPod => {
  const name = pod.name === set ? set : `${set}-${OWN_INDEX}`;
  return { ...pod, name, fullName: name + pod.fullName.slice(pod.name.length), address: OWN_ADDRESS };
};

const secretsOf = (objects: KubernetesObjects): readonly string[] =>
  objects.manifests
    .filter(({ kind }) => kind === 'Secret')
    .flatMap(({ name }) => [...(objects.textsOf('Secret', name)?.values() ?? [])].map(({ text }) => text.trim()));

const imageOf = ({ reader }: KubernetesObjects, container: YamlMap, path: string): LocatedText =>
  reader.locate<LocatedText>({
    line: entryAt(container, 'image')?.line ?? container.line,
    key: `${path}.image`,
    text: textAt(container, 'image'),
  });

/** Reads a container's `command` or `args` with `$(NAME)` expanded. Returns null if the image's default applies. */
const wordsAt = (
  { reader }: KubernetesObjects,
  container: YamlMap,
  name: 'command' | 'args',
  path: string,
  environment: Environment,
): LocatedArgv | null => {
  const entry = entryAt(container, name);
  if (entry === null || (entry.value.kind === 'scalar' && entry.value.value === null)) return null;
  const key = `${path}.${name}`;
  const words = reader.list(entry, key).map((item) => {
    if (item.kind !== 'scalar') throw reader.error(item.line, key, said`must be a list of strings`);
    return expanded(String(item.value ?? ''), environment);
  });
  return words.length === 0
    ? null
    : { at: reader.locate<LocatedText>({ line: entry.line, key, text: words.join(' ') }), words };
};
