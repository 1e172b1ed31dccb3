/**
 * Whether a container's data directory outlives it, and warnings for what the simulation does not model of that
 * directory.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { omitted } from '../omitted.ts';
import type { Mount } from './mounts.ts';

/**
 * `mount`: the one that has the data directory. `hasOwnVolume`: the image declares a volume there, which Compose gives
 * to the next container.
 */
export const keepsData = (
  reader: ComposeReader,
  service: ComposeService,
  mount: Mount | undefined,
  hasOwnVolume: boolean,
): boolean => {
  if (mount === undefined) {
    if (service.isPod !== true) return hasOwnVolume;
    reader.warn(
      service.line,
      service.path,
      omitted(
        'storage',
        said`the data directory is not on a volume, so every container restart empties it; in the simulation, only a new pod does`,
      ),
    );
    return false;
  }
  if (mount.isReadOnly)
    reader.warn(
      mount.line,
      mount.key,
      omitted(
        'setting',
        said`the data directory is read-only, so Redis cannot write its files and may not start; in the simulation, it is writable`,
      ),
    );
  if (mount.isInMemory === true) reader.warn(mount.line, mount.key, IN_MEMORY);
  return !mount.isTemporary;
};

export const IN_MEMORY: Said = omitted(
  'storage',
  said`the data directory is in memory, so a power loss or a restart can empty it; in the simulation, only a new container or pod does`,
);
