/**
 * Determines whether a container's data directory outlives the container, and warns about storage that the simulation
 * does not model accurately.
 */
import { type Said, said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import type { DataContainer } from './containers.ts';
import type { Mount } from './mounts.ts';
import { resolveFromFile } from '../sourceLocation.ts';
import { isWithin } from '../../../world/shell/shellFiles.ts';
import { NODES_SETTING } from '../../../model/topology/lostFiles.ts';
import { knownImage } from './images.ts';
import { groupBy } from '../../../base/groupBy.ts';
import type { DataDirectory, ProcessSpec } from '../../../model/topology/topology.ts';

/** The storage behind a directory of a container. */
export interface Storage {
  /** The deepest mount that contains the directory, if any. */
  readonly mount: Mount | undefined;
  /**
   * Whether the image declares a volume for the directory. Compose reuses that volume when it recreates the container.
   */
  readonly hasOwnVolume: boolean;
}

/**
 * Finds the storage behind a container's directory. `contains` tests whether a mount target contains that directory.
 * `declared` lists the base image's volumes.
 */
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

/**
 * Whether storage survives recreating the container. Only Compose reuses an anonymous volume; a swarm task or pod gets
 * a new one.
 */
export const outlivesContainer = ({ isTask, isPod }: ComposeService, { mount, hasOwnVolume }: Storage): boolean => {
  if (mount === undefined) return hasOwnVolume && isTask !== true && isPod !== true;
  return !mount.isTemporary && (isTask !== true || mount.volume !== null || mount.hostPath !== null);
};

/** Whether a server's data outlives its container. Also warns about storage that is not modelled accurately. */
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
  const doubt = durabilityWarning(mount);
  if (mount !== undefined && doubt !== null) reader.warn(mount.line, mount.key, doubt);
  return outlivesContainer(service, storage);
};

/**
 * Matches host paths that are on a tmpfs in Linux. `/run/media` and `/run/desktop` are excluded, as desktops mount
 * disks there.
 */
const HOST_MEMORY = /^\/(?:dev\/shm|(?:var\/)?run(?!\/(?:media|desktop)\/))(?:\/|$)/;

/** Returns a warning if a mount's real durability may differ from its simulated durability, otherwise null. */
const durabilityWarning = (mount: Mount | undefined): Said | null => {
  if (mount?.isInMemory === true) return IN_MEMORY;
  if (HOST_MEMORY.test(mount?.hostPath ?? ''))
    return omitted(
      'storage',
      said`the data directory is in the host's memory, so a power loss empties it; in the simulation, it is on a disk`,
    );
  return mount?.isInline === true
    ? omitted(
        'storage',
        said`the data directory is on an inline CSI volume, which only some drivers keep; in the simulation, it is lost with its pod`,
      )
    : null;
};

/** Whether a restart loses the directory. Docker restarts the same container, but the kubelet creates a new one. */
const isLostAtRestart = ({ isPod }: ComposeService, { mount }: Storage): boolean =>
  isPod === true && mount === undefined;

export const bitnamiDataPath = ({ image }: ComposeService): string =>
  `/bitnami/${knownImage(image.text)?.product ?? 'redis'}/data`;

/**
 * Returns the persistence of a Bitnami container's data directory, and warns about storage that is not modelled
 * accurately.
 */
export const bitnamiData = (
  reader: ComposeReader,
  service: ComposeService,
  storage: Storage,
): Pick<DataContainer, 'persistentData' | 'dataDirectory' | 'dataFiles'> => ({
  dataFiles: dataFilesOf(storage),
  persistentData: keepsData(reader, service, storage),
  ...(isLostAtRestart(service, storage) && {
    dataDirectory: { path: bitnamiDataPath(service), isLostAtRestart: true },
  }),
});

/**
 * Returns which event deletes nodes.conf: a container restart, a container replacement, or none. Omits the field if
 * nodes.conf is stored with the data in `directory`. `declared` lists the image's volumes.
 */
export const nodesFileOf = (
  service: ComposeService,
  directives: ProcessSpec['directives'],
  directory: string,
  declared: readonly string[] = [],
): Pick<ProcessSpec, 'nodesFileLostAt'> => {
  const base = directory.replace(/\/$/, '');
  const path = resolveFromFile(
    `${base}/`,
    directives.findLast(([name]) => name === NODES_SETTING)?.[1] ?? 'nodes.conf',
  );
  const storageAt = (at: string): Storage => storageOf(service, (target) => isWithin(at, target), declared);
  const storage = storageAt(path);
  const { mount } = storage;
  const isWithData = mount === storageAt(base).mount && (mount !== undefined || isWithin(path, base));
  if (isWithData || durabilityWarning(mount) !== null || mount?.isReadOnly === true) return {};
  if (isLostAtRestart(service, storage)) return { nodesFileLostAt: 'restart' };
  return { nodesFileLostAt: outlivesContainer(service, storage) ? 'never' : 'replacement' };
};

/** Describes data at `path` that does not outlive its container. */
export const ephemeralDirectory = (service: ComposeService, storage: Storage, path: string): DataDirectory => {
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

/**
 * Returns an identifier for detecting shared data files (`DataContainer.dataFiles`). `names` are the settings that
 * affect their paths.
 */
export const dataFilesOf = ({ mount }: Storage, names: readonly string[] = []): string | null => {
  if (mount?.sharedSource === null) return null;
  const source = mount?.sharedSource ?? mount?.volume ?? mount?.hostPath?.replace(/^\.\/|\/$/g, '') ?? null;
  return source === null ? null : JSON.stringify([source, ...names]);
};

/** Warns if several data nodes write the same files. `writers` are the data nodes on one host, or those in pods. */
export const warnOfSharedFiles = (
  reader: ComposeReader,
  writers: readonly { readonly service: ComposeService; readonly dataFiles?: string | null }[],
): void => {
  const groups = groupBy(
    writers.filter(({ dataFiles }) => typeof dataFiles === 'string'),
    ({ service, dataFiles }) => `${service.isPod === true ? '' : reader.projectAt(service.line)} ${dataFiles}`,
  );
  for (const group of groups) {
    const count = group.reduce((sum, { service }) => sum + service.replicas, 0);
    const { line, path, isPod } = group[0].service;
    if (count > 1) reader.warn(line, `${path}.${isPod === true ? 'volumeMounts' : 'volumes'}`, sharedFiles(count));
  }
};

export const sharedFiles = (count: number): Said =>
  omitted(
    'storage',
    said`${count} servers write the same data files, so they can overwrite each other's; in the simulation, each has its own. Give each a separate volume`,
  );
