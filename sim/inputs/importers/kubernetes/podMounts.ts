/**
 * Reads the files mounted into a pod's container: ConfigMaps, Secrets, and volumes with the files that init containers
 * left there.
 *
 * Source: Kubernetes, "Volumes", "Projected Volumes" and "Persistent Volumes".
 */
import { said } from '../../../../engine/core/said.ts';
import { FILE_LINES } from '../compose/composeReader.ts';
import type { Mount } from '../images/mounts.ts';
import { type LocatedText, type WrittenBy, padToLine } from '../sourceLocation.ts';
import { mayNamePassword } from '../../../model/secrets/secretNames.ts';
import { type YamlMap, type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { type ConfigObjectKind, type KubernetesObjects, MissingSecret } from './kubernetesObjects.ts';
import { podField } from './podEnvironment.ts';
import type { Workload, WorkloadPod } from './workloads.ts';
import type { UpdatedSet } from '../podUpdate.ts';

/** The files that init containers have written, by volume name and path within the volume. */
export type InitContainerFiles = Map<string, Map<string, WrittenFile>>;

export interface WrittenFile {
  readonly text: string;
  readonly writtenBy: WrittenBy;
}

const NONE = {
  volume: null,
  hostPath: null,
  content: null,
  isReadOnly: false,
  isTemporary: false,
  isOfImage: false,
} as const;

/** Reads a container's `volumeMounts`. `path` identifies the container in messages. Throws `ScenarioError`. */
export const mountsOf = (
  objects: KubernetesObjects,
  workload: Workload,
  pod: WorkloadPod,
  container: YamlMap,
  path: string,
  written: InitContainerFiles,
): readonly Mount[] => {
  const mounts = itemsAt(container, 'volumeMounts').flatMap((item) => {
    const [name, target, subPath] = [
      textAt(item, 'name'),
      textAt(item, 'mountPath').replace(/(.)\/+$/, '$1'),
      textAt(item, 'subPath'),
    ];
    const at: LocatedText = { line: item.line, key: `${path}.volumeMounts`, text: name };
    if (target === '') throw objects.reader.errorAt(at, said`volume has no target`);
    const volume = volumeOf(workload, name);
    const sources = volume?.kind === 'map' ? [...volume.entries.values()].map(({ value }) => value) : [];
    const isReadOnly = [item, ...sources].map((value) => textAt(value, 'readOnly')).includes('true');
    if (volume === undefined && !workload.claims.includes(name))
      throw objects.reader.errorAt(at, said`the pod has no volume named '${name}'`);
    const held = volume === undefined ? null : projectedFiles(objects, volume, at, pod);
    // If a mounted Secret is not among the given manifests, assume that its files exist but have unknown contents.
    const missingSecret = volume === undefined ? undefined : missingSecretOf(objects, volume);
    const unreadable: Mount = { ...NONE, target, volume: name, isReadOnly: true, line: item.line, key: at.key };
    if (held?.size === 0) return [missingSecret === undefined ? unreadable : { ...unreadable, missingSecret }];
    if (held !== null)
      return [...held].flatMap(([key, { text, line }]) =>
        fileAt(target, subPath, key, {
          ...NONE,
          target,
          ...(text instanceof MissingSecret
            ? { missingSecret: text.name }
            : { content: padToLine(text, line % FILE_LINES) }),
          isReadOnly: true,
          line,
          key: at.key,
        }),
      );
    // A volume outlives the container, but a temporary volume is deleted with the pod.
    const whole: Mount = {
      ...NONE,
      target,
      volume: name,
      subPath,
      sharedSource: sharedSourceOf(workload, item),
      isInline: entryAt(volume, 'csi') !== null,
      isReadOnly,
      isTemporary: volume !== undefined && isEphemeralVolume(volume),
      line: item.line,
      key: at.key,
      isInMemory: volume !== undefined && textAt(volume, 'emptyDir', 'medium') === 'Memory',
    };
    const files = [...(written.get(name) ?? [])].flatMap(([file, { text, writtenBy }]) =>
      fileAt(target, subPath, file, {
        ...NONE,
        target,
        content: text,
        isReadOnly,
        isOfImage: true,
        isWritten: true,
        writer: writtenBy,
        line: item.line,
        key: at.key,
      }),
    );
    return [whole, ...files];
  });
  return [...new Map(mounts.map((mount) => [mount.target, mount])).values()];
};

/** Returns the pod's volume called `name`, or undefined if a claim template of that name overrides it. */
const volumeOf = ({ claims, pod }: Workload, name: string): YamlValue | undefined =>
  claims.includes(name) ? undefined : itemsAt(pod, 'volumes').find((value) => textAt(value, 'name') === name);

/** The kinds of volumes that exist outside a pod, each with the fields that identify a volume. */
const SHARED_VOLUMES: Readonly<Record<string, readonly string[]>> = {
  persistentVolumeClaim: ['claimName'],
  nfs: ['server', 'path'],
  azureFile: ['secretName', 'shareName'],
  azureDisk: ['diskURI'],
  awsElasticBlockStore: ['volumeID'],
  gcePersistentDisk: ['pdName'],
};

/**
 * Returns an identifier for the directory behind a `volumeMounts` item if other pods can mount it too, otherwise null.
 */
export const sharedSourceOf = (workload: Workload, mount: YamlValue): string | null => {
  const volume = volumeOf(workload, textAt(mount, 'name'));
  const [kind, fields = []] = Object.entries(SHARED_VOLUMES).find(([key]) => entryAt(volume, key) !== null) ?? [];
  if (volume === undefined || kind === undefined || entryAt(mount, 'subPathExpr') !== null) return null;
  const parts = [kind, ...fields.map((field) => textAt(volume, kind, field)), textAt(mount, 'subPath')];
  return `${parts.join('/')}/`.replaceAll(/\/+/g, '/');
};

const missingSecretOf = (objects: KubernetesObjects, volume: YamlValue): string | undefined =>
  [
    textAt(volume, 'secret', 'secretName'),
    ...itemsAt(volume, 'projected', 'sources').map((value) => textAt(value, 'secret', 'name')),
  ].find((name) => name !== '' && objects.textsOf('Secret', name) === null);

/** The kinds of volumes that are deleted with their pod. */
export const POD_VOLUMES: readonly string[] = ['emptyDir', 'ephemeral', 'csi'];

const isEphemeralVolume = (volume: YamlValue): boolean => POD_VOLUMES.some((kind) => entryAt(volume, kind) !== null);

/**
 * Maps a volume's file to its path in the container. With `subPath`, only that file or directory is mounted at
 * `target`.
 */
const fileAt = (target: string, subPath: string, file: string, mount: Mount): readonly Mount[] => {
  if (subPath === '') return [{ ...mount, target: `${target}/${file}` }];
  if (file === subPath) return [mount];
  return file.startsWith(`${subPath}/`) ? [{ ...mount, target: `${target}/${file.slice(subPath.length + 1)}` }] : [];
};

interface ProjectedFile {
  readonly text: string | MissingSecret;
  readonly line: number;
}

/** Returns the files of a ConfigMap, Secret or downward API volume by path, or null for other kinds of volume. */
const projectedFiles = (
  objects: KubernetesObjects,
  volume: YamlValue,
  at: LocatedText,
  pod: WorkloadPod,
): ReadonlyMap<string, ProjectedFile> | null => {
  const parts = [volume, ...itemsAt(volume, 'projected', 'sources')];
  const fields = parts
    .flatMap((part) => itemsAt(part, 'downwardAPI', 'items'))
    .flatMap((item) => {
      const text = podField(objects, textAt(item, 'fieldRef', 'fieldPath'), { ...at, line: item.line }, pod);
      return text === null ? [] : [[textAt(item, 'path'), { text, line: item.line }] as const];
    });
  const sources = parts.flatMap((source) =>
    HOLDERS.flatMap(({ field, named, kind }) => {
      const reference = entryAt(source, field)?.value;
      return reference === undefined
        ? []
        : [{ reference, kind, name: textAt(reference, named) || textAt(reference, 'name') }];
    }),
  );
  if (sources.length === 0 && ['projected', 'downwardAPI'].every((kind) => entryAt(volume, kind) === null)) return null;
  return new Map([
    ...fields,
    ...sources.flatMap(({ reference, kind, name }): readonly (readonly [string, ProjectedFile])[] => {
      const texts = objects.textsOf(kind, name);
      if (texts === null && kind === 'ConfigMap' && textAt(reference, 'optional') !== 'true')
        throw objects.missing(name, at);
      const items = itemsAt(reference, 'items');
      if (texts === null) {
        // The Secret or ConfigMap is not among the given manifests, so only the paths in the volume's `items` are
        // known.
        return items.map((item) => {
          const key = textAt(item, 'key');
          const held = objects.text(kind, name, key, at, false) ?? '';
          const text = held instanceof MissingSecret && mayNamePassword(key) ? objects.assumedPassword(held, at) : held;
          return [textAt(item, 'path'), { text, line: item.line }];
        });
      }
      if (items.length === 0) return [...texts];
      return items.map((item) => {
        const found = texts.get(textAt(item, 'key'));
        if (found === undefined)
          throw objects.reader.errorAt(
            { ...at, line: item.line },
            said`${kind} ${name} has no '${textAt(item, 'key')}'`,
          );
        return [textAt(item, 'path'), found] as const;
      });
    }),
  ]);
};

const HOLDERS: readonly { readonly field: string; readonly named: string; readonly kind: ConfigObjectKind }[] = [
  { field: 'configMap', named: 'name', kind: 'ConfigMap' },
  { field: 'secret', named: 'secretName', kind: 'Secret' },
];

/**
 * Returns the storage class of a pod's volume claims, and whether several nodes can mount them all. A claim that is not
 * in the files is assumed to be `ReadWriteOnce`.
 */
export const claimsOf = (
  { manifests }: KubernetesObjects,
  { pod }: Workload,
): Pick<UpdatedSet, 'storageClass' | 'isShareable'> => {
  const names = itemsAt(pod, 'volumes').flatMap((volume) => textAt(volume, 'persistentVolumeClaim', 'claimName') || []);
  const claims = names.map(
    (name) =>
      manifests.find(({ kind, tree }) => kind === 'PersistentVolumeClaim' && textAt(tree, 'metadata', 'name') === name)
        ?.tree,
  );
  return {
    storageClass: claims.map((claim) => textAt(claim, 'spec', 'storageClassName')).join(),
    isShareable: claims.every((claim) =>
      itemsAt(claim, 'spec', 'accessModes').some(
        (mode) => mode.kind === 'scalar' && String(mode.value).endsWith('Many'),
      ),
    ),
  };
};
