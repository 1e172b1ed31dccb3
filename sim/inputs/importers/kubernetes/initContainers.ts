/**
 * Runs a pod's init containers to find the files that they leave in its volumes. Usually this is a configuration built
 * from a ConfigMap and from what their scripts discover.
 *
 * Source: Kubernetes, "Init Containers". They run one after another whenever the pod is created.
 */
import { said } from '../../../../engine/core/said.ts';
import { knownImage } from '../images/images.ts';
import { interpretContainer, warnOfSkipped, writerOf } from '../images/interpretContainer.ts';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import { queriedBy } from '../shell/startScript.ts';
import { commandOf } from './podServers.ts';
import { type YamlMap, itemsAt, textAt } from '../yamlTree.ts';
import { type PodContainer, serviceOf } from './podContainer.ts';
import type { InitContainerFiles, WrittenFile } from './podMounts.ts';
import { omitted } from '../omitted.ts';

/**
 * Runs the init containers, and adds their files to `pod.written`. `servers` are the pod's Redis containers. Throws
 * `ScenarioError`.
 */
export const runInitContainers = (
  pod: Omit<PodContainer, 'container'>,
  servers: readonly YamlMap[],
  read: ReadText,
): void => {
  const needed = new Set(
    servers.flatMap((server) => itemsAt(server, 'volumeMounts').map((mount) => textAt(mount, 'name'))),
  );
  for (const container of itemsAt(pod.workload.pod, 'initContainers')) {
    if (container.kind !== 'map') continue;
    if (itemsAt(container, 'volumeMounts').some((mount) => needed.has(textAt(mount, 'name'))))
      run({ ...pod, container }, read);
    // An init container that shares no volume with the servers can affect them only by delaying their start.
    else if (textAt(container, 'restartPolicy') !== 'Always' && mayWait({ ...pod, container }))
      runWaiting({ ...pod, container }, read);
  }
};

/** Whether a container's command, or a ConfigMap script that it names, queries other hosts. */
const mayWait = ({ objects, workload, container }: PodContainer): boolean => {
  const command = commandOf(container);
  const scripts = itemsAt(workload.pod, 'volumes')
    .flatMap((volume) => [...(objects.textsOf('ConfigMap', textAt(volume, 'configMap', 'name')) ?? [])])
    .filter(([name]) => command.includes(name));
  return queriedBy([command.replace(/ -\w*c /, '\n'), ...scripts.map(([, { text }]) => text)]) !== null;
};

const runWaiting = (pod: PodContainer, read: ReadText): void => {
  const { container, firstStart } = pod;
  try {
    run(pod, read);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    firstStart?.omit(
      { line: container.line, key: keyOf(container) },
      said`cannot be interpreted, and is assumed to end immediately`,
    );
  }
};

const keyOf = (container: YamlMap): string => `initContainers.${textAt(container, 'name')}`;

const run = (pod: PodContainer, read: ReadText): void => {
  const {
    objects: { reader },
    container,
  } = pod;
  const key = keyOf(container);
  const service = serviceOf({ ...pod, isInit: true });
  const { entrypoint, command } = service;
  const at = (command ?? entrypoint)?.at;
  if (at === undefined) {
    reader.warn(container.line, key, omitted('script', said`runs its image's default command, which is not modelled`));
    return;
  }
  const program = `${knownImage(service.image.text)?.product ?? 'redis'}-server`;
  try {
    const followed = interpretContainer(
      reader,
      service,
      { program, hasDirectory: (path) => DIRECTORY.test(path), read },
      at,
      true,
    );
    const { files, status, line } = followed;
    warnOfSkipped(reader, at, followed);
    if (status !== 0)
      reader.warnAt(
        at,
        omitted('script', said`line ${line} of the script: exits with status ${status}, but is assumed to succeed`),
      );
    for (const [path, file] of files) {
      const unknown = /\.(?:conf|acl)$/.test(path) ? file.unknown : undefined;
      if (unknown !== undefined)
        throw reader.errorAt(
          at,
          said`'${path}' contains the runtime output of '${unknown}', which the importer cannot determine`,
        );
      keep(container, path, { text: file.text, writtenBy: writerOf(reader, at, followed) }, pod.written);
    }
  } catch (error) {
    if (!(error instanceof ShellProblem)) throw error;
    throw reader.errorAt(at, said`line ${error.line} of the script: ${error.said}`);
  }
};

/** Matches the standard directories that are assumed to exist in an init container's image. */
const DIRECTORY = /^\/(?:|data|etc|home|opt|root|run|tmp|usr|var)(?:\/(?:local|lib|log|run|bin|etc))*$/;

/** Records a file that an init container wrote, if it is on a volume. Other files are lost with the container. */
const keep = (container: YamlMap, path: string, file: WrittenFile, written: InitContainerFiles): void => {
  const mount = itemsAt(container, 'volumeMounts')
    .map((item) => ({
      name: textAt(item, 'name'),
      target: textAt(item, 'mountPath').replace(/\/+$/, ''),
      subPath: textAt(item, 'subPath'),
    }))
    .filter(({ target }) => path.startsWith(`${target}/`))
    .sort((one, other) => other.target.length - one.target.length)[0];
  if (mount === undefined) return;
  const files = written.get(mount.name) ?? new Map<string, WrittenFile>();
  files.set(`${mount.subPath === '' ? '' : `${mount.subPath}/`}${path.slice(mount.target.length + 1)}`, file);
  written.set(mount.name, files);
};
