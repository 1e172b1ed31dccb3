/**
 * What a pod's init containers leave in its volumes, before its servers start: mostly a configuration, made of a
 * ConfigMap and of what their scripts find out.
 *
 * Source: Kubernetes, "Init Containers": one after another, whenever the pod is made.
 */
import { said } from '../../../engine/core/said.ts';
import { knownImage } from '../images/images.ts';
import { findMounted } from '../images/mounts.ts';
import type { ReadText } from '../../topology/topology.ts';
import { ShellProblem } from '../shell/shellSyntax.ts';
import { type StartFile, followStart } from '../shell/startScript.ts';
import { type YamlMap, itemsAt, textAt } from '../yamlTree.ts';
import { type PodContainer, serviceOf } from './podContainer.ts';
import type { Written } from './podMounts.ts';
import { omitted } from '../omitted.ts';

/** Adds to `written`. `servers`: the containers of the pod that run Redis. Throws `ScenarioError`. */
export const runInitContainers = (
  pod: Omit<PodContainer, 'container'>,
  servers: readonly YamlMap[],
  read: ReadText,
): void => {
  const { reader } = pod.objects;
  const needed = new Set(
    servers.flatMap((server) => itemsAt(server, 'volumeMounts').map((mount) => textAt(mount, 'name'))),
  );
  for (const container of itemsAt(pod.workload.pod, 'initContainers')) {
    if (container.kind !== 'map') continue;
    const given = itemsAt(container, 'volumeMounts').filter((mount) => needed.has(textAt(mount, 'name')));
    // Whatever others do, it does not reach the servers.
    if (given.length === 0) continue;
    const key = `initContainers.${textAt(container, 'name')}`;
    const service = serviceOf({ ...pod, container, isInit: true });
    const words = [...(service.entrypoint?.words ?? []), ...(service.command?.words ?? [])];
    const at = (service.command ?? service.entrypoint)?.at ?? { line: container.line, key, text: '' };
    if (words.length === 0) {
      reader.warn(
        container.line,
        key,
        omitted('script', said`runs its image's default command, which is not modelled`),
      );
      continue;
    }
    try {
      const { files } = followStart(words, {
        find: (path) => {
          const found = findMounted(reader, service.mounts, path, read, { ...at, text: path }, true);
          return found === null ? null : { file: found.file, key: null, text: found.text, isRewritten: true };
        },
        paths: service.mounts.filter(({ content }) => content !== null).map(({ target }) => target),
        hasDirectory: (path) =>
          DIRECTORY.test(path) || service.mounts.some(({ target }) => target === path || target.startsWith(`${path}/`)),
        variables: new Map([...service.environment].map(([name, { text }]) => [name, text])),
        ownName: pod.pod.name,
        fullName: pod.pod.fullName,
        program: `${knownImage(service.image.text)?.product ?? 'redis'}-server`,
        answer: pod.answer,
        file: reader.placed(at).file ?? reader.file,
        key: at.key,
      });
      for (const [path, file] of files) {
        const unknown = /\.(?:conf|acl)$/.test(path) ? file.unknown : undefined;
        if (unknown !== undefined)
          throw reader.errorAt(
            at,
            said`'${path}' contains the runtime output of '${unknown}', which the importer cannot determine`,
          );
        keep(container, path, file, pod.written);
      }
    } catch (error) {
      if (!(error instanceof ShellProblem)) throw error;
      throw reader.errorAt(at, said`line ${error.line} of the script: ${error.said}`);
    }
  }
};

/** Directories of the images in which scripts work. */
const DIRECTORY = /^\/(?:|data|etc|home|opt|root|run|tmp|usr|var)(?:\/(?:local|lib|log|run|bin|etc))*$/;

/** Only what is on a volume outlives its container. */
const keep = (container: YamlMap, path: string, file: StartFile, written: Written): void => {
  const mount = itemsAt(container, 'volumeMounts')
    .map((item) => ({
      name: textAt(item, 'name'),
      target: textAt(item, 'mountPath').replace(/\/+$/, ''),
      subPath: textAt(item, 'subPath'),
    }))
    .filter(({ target }) => path.startsWith(`${target}/`))
    .sort((one, other) => other.target.length - one.target.length)[0];
  if (mount === undefined) return;
  const files = written.get(mount.name) ?? new Map<string, StartFile>();
  files.set(`${mount.subPath === '' ? '' : `${mount.subPath}/`}${path.slice(mount.target.length + 1)}`, file);
  written.set(mount.name, files);
};
