/**
 * Whether a container's data directory outlives it, and warnings for what the simulation does not model of that
 * directory.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import type { Mount } from './mounts.ts';
import { besideFile } from '../placed.ts';
import { isWithin } from '../../shell/shellFiles.ts';
import { NODES_SETTING } from '../../topology/lostFiles.ts';
import { knownImage } from './images.ts';
import { groupBy } from '../../groupBy.ts';
import type { DataDirectory, ProcessSpec } from '../../topology/topology.ts';

/** Where a directory of a container is. */
export interface Storage {
  /** The mount that has it. */
  readonly mount: Mount | undefined;
  /** Whether the image declares a volume there, which Compose passes to the next container. */
  readonly hasOwnVolume: boolean;
}

/** `contains`: whether a mount at this path has the directory. `declared`: the volumes of the base image. */
export const storageOf = (
  { mounts, builtVolumes = [] }: ComposeService,
  contains: (target: string) => boolean,
  declared: readonly string[] = [],
): Storage => ({
  mount: mounts
    .filter(({ target, isOfImage }) => !isOfImage && contains(target))
    .toSorted((one, other) => other.target.length - one.target.length)[0],
  hasOwnVolume: [...declared, ...builtVolumes].some(contains),
});

/** Only Compose passes an anonymous volume to the next container: a swarm's task and a pod get a new one. */
export const outlivesContainer = ({ isTask, isPod }: ComposeService, { mount, hasOwnVolume }: Storage): boolean => {
  if (mount === undefined) return hasOwnVolume && isTask !== true && isPod !== true;
  return !mount.isTemporary && (isTask !== true || mount.volume !== null || mount.hostPath !== null);
};

/** `outlivesContainer` for the data of a server, with warnings. */
export const keepsData = (reader: ComposeReader, service: ComposeService, storage: Storage): boolean => {
  const { mount } = storage;
  if (mount?.isReadOnly ?? (service.isReadOnly && (service.isPod === true || !storage.hasOwnVolume)))
    reader.warn(
      mount?.line ?? service.line,
      mount?.key ?? service.path,
      omitted(
        'setting',
        said`the data directory is read-only, so Redis cannot write its files and may not start; in the simulation, it is writable`,
      ),
    );
  if (mount?.isInMemory === true) reader.warn(mount.line, mount.key, IN_MEMORY);
  return outlivesContainer(service, storage);
};

/** Docker restarts the same container, but the kubelet makes a new one. */
const isLostAtRestart = ({ isPod }: ComposeService, { mount }: Storage): boolean =>
  isPod === true && mount === undefined;

export const bitnamiDataPath = ({ image }: ComposeService): string =>
  `/bitnami/${knownImage(image.text)?.product ?? 'redis'}/data`;

/** How long the data lasts under the entrypoint of a Bitnami image, with warnings. */
export const bitnamiData = (
  reader: ComposeReader,
  service: ComposeService,
  storage: Storage,
): Pick<ProcessSpec, 'persistentData' | 'dataDirectory'> => ({
  persistentData: keepsData(reader, service, storage),
  ...(isLostAtRestart(service, storage) && {
    dataDirectory: { path: bitnamiDataPath(service), isLostAtRestart: true },
  }),
});

/** How long nodes.conf lasts, if it is not stored with the data in `directory`. `declared`: see `storageOf`. */
export const nodesFileOf = (
  service: ComposeService,
  directives: ProcessSpec['directives'],
  directory: string,
  declared: readonly string[] = [],
): Pick<ProcessSpec, 'nodesFileLostAt'> => {
  const base = directory.replace(/\/$/, '');
  const path = besideFile(`${base}/`, directives.findLast(([name]) => name === NODES_SETTING)?.[1] ?? 'nodes.conf');
  const storageAt = (at: string): Storage => storageOf(service, (target) => isWithin(at, target), declared);
  const storage = storageAt(path);
  const { mount } = storage;
  const isWithData = mount === storageAt(base).mount && (mount !== undefined || isWithin(path, base));
  if (isWithData || mount?.isInMemory === true || mount?.isReadOnly === true) return {};
  if (isLostAtRestart(service, storage)) return { nodesFileLostAt: 'restart' };
  return { nodesFileLostAt: outlivesContainer(service, storage) ? 'never' : 'replacement' };
};

/** Describes data at `path` that does not outlive its container. */
export const unkeptDirectory = (service: ComposeService, storage: Storage, path: string): DataDirectory => {
  const unused = service.mounts.find(
    ({ target, volume, hostPath, isReadOnly, isTemporary }) =>
      (volume ?? hostPath) !== null &&
      !isReadOnly &&
      !isTemporary &&
      /data|\/var\/lib\//.test(target) &&
      !/\.\w+$/.test(target),
  );
  return {
    path: path.replace(/(.)\/$/, '$1'),
    ...(unused === undefined ? {} : { unusedMount: unused.target }),
    ...(isLostAtRestart(service, storage) && { isLostAtRestart: true }),
  };
};

export const IN_MEMORY: Said = omitted(
  'storage',
  said`the data directory is in memory, so a power loss or a restart can empty it; in the simulation, only a new container or pod does`,
);

/** See `DataContainer.dataFiles`. `names`: whatever else decides the paths of the files. */
export const dataFilesOf = ({ mount }: Storage, names: readonly string[] = []): string | null => {
  const source = mount?.volume ?? mount?.hostPath?.replace(/^\.\/|\/$/g, '') ?? null;
  return source === null ? null : JSON.stringify([source, ...names]);
};

/** `writers`: the data nodes on one host. */
export const warnOfSharedFiles = (
  reader: ComposeReader,
  writers: readonly { readonly service: ComposeService; readonly dataFiles?: string | null }[],
): void => {
  const groups = groupBy(
    writers.filter(({ dataFiles }) => typeof dataFiles === 'string'),
    ({ service, dataFiles }) => `${reader.projectAt(service.line)} ${dataFiles}`,
  );
  for (const group of groups) {
    const count = group.reduce((sum, { service }) => sum + service.replicas, 0);
    const { line, path } = group[0].service;
    if (count > 1)
      reader.warn(
        line,
        `${path}.volumes`,
        omitted(
          'storage',
          said`${count} servers write the same data files, so they can overwrite each other's; in the simulation, each has its own. Give each a separate volume`,
        ),
      );
  }
};
