/** Files in a container that are not from its image, and their texts, which a reader gets. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type Place, type Placed, type WrittenBy, besideFile } from '../placed.ts';
import { type ReadText, UnreadableFileError, ASSUMED_PASSWORDS } from '../../topology/topology.ts';
import { mayNamePassword } from '../../secrets/secretNames.ts';

export interface Mount {
  readonly target: string;
  /** A named volume that the file must declare; null for other mounts. */
  readonly volume: string | null;
  /** A path on the host; null for other mounts. */
  readonly hostPath: string | null;
  /** The text of a config that is in the file itself. */
  readonly content: string | null;
  readonly isReadOnly: boolean;
  /** Its content is lost with the container. */
  readonly isTemporary: boolean;
  /** It is a tmpfs, so its content is lost with the power too. */
  readonly isInMemory?: boolean;
  /** It belongs to the image's file system, so a server can write to it and replace it. */
  readonly isOfImage: boolean;
  /** It is a file that an init container has written. */
  readonly isWritten?: true;
  /** Which line of the init container's script has written each of its lines. */
  readonly writer?: WrittenBy;
  /** The name of the Secret that it comes from, if that is not in the files. */
  readonly missingSecret?: string;
  /** Identifies a pod's directory if other pods can mount it too; null: it is the pod's own. */
  readonly sharedSource?: string | null;
  /** It is an inline CSI volume, whose driver decides how long it lasts. */
  readonly isInline?: boolean;
  /** The directory of a pod's volume that is mounted; missing or empty: all of it. */
  readonly subPath?: string;
  readonly line: number;
  readonly key: string;
}

/** A file in a container. */
export interface MountedFile {
  readonly file: string;
  readonly text: string;
  readonly writtenBy?: WrittenBy | undefined;
  /**
   * How it is mounted. A file that is mounted alone cannot be replaced by renaming another one over it, so a server can
   * rewrite its configuration only in a `directory`.
   */
  readonly access: 'readOnly' | 'file' | 'directory';
}

/**
 * The file at `path` in a container with these mounts; null: there is none. `place` is for the message if it cannot be
 * read. `isFirst`: the container starts for the first time, so its volumes are empty, and files need not be there.
 */
export const findMounted = (
  reader: ComposeReader,
  mounts: readonly Mount[],
  path: string,
  read: ReadText,
  place: Placed,
  isFirst: boolean = false,
): MountedFile | null => {
  // The deepest mount hides the others.
  const [mount] = mounts
    .filter(({ target }) => path === target || path.startsWith(`${target.replace(/\/$/, '')}/`))
    .sort((one, other) => other.target.length - one.target.length);
  if (mount === undefined) return null;
  const isFile = mount.target === path;
  const access = mount.isReadOnly ? 'readOnly' : isFile && !mount.isOfImage ? 'file' : 'directory';
  if (mount.content !== null)
    return {
      file: reader.placed<Place>(mount).file ?? reader.file,
      text: mount.content,
      access,
      writtenBy: mount.writer,
    };
  if (mount.missingSecret !== undefined) {
    // One password behaves like another.
    if (mayNamePassword(path.replace(/.*\//, '')))
      return { file: reader.file, text: ASSUMED_PASSWORDS.ofSecret, access };
    // A script may only look for a file that need not be there.
    if (isFirst && !isFile && !path.endsWith('.conf')) return null;
    const message = said`${path} comes from the Secret ${mount.missingSecret}, which is not in these files: pass it too`;
    throw new UnreadableFileError(reader.errorAt(place, message).said);
  }
  const inside = path.slice(mount.target.replace(/\/$/, '').length);
  const { hostPath } = mount;
  const file =
    hostPath === null ? null : besideFile(reader.file, isFile ? hostPath : `${hostPath.replace(/\/$/, '')}${inside}`);
  const isSecret = mount.key.endsWith('.secrets');
  const isPassword =
    place.key.endsWith('PASSWORD_FILE') ||
    mayNamePassword(path.replace(/.*\//, '')) ||
    (isSecret && isFile && !OTHER_SECRET.test(path));
  // A script looks up the files that it reads. The server's own are no passwords, whatever their names.
  const isWanted = isFirst || place.key.endsWith('PASSWORD_FILE');
  if (isWanted && isPassword && (file === null ? isSecret : isMissing(file, read))) {
    reader.warnAt(mount, said`${file ?? path} is not in these files; assuming that it holds a password`);
    return { file: reader.file, text: ASSUMED_PASSWORDS.ofSecret, access };
  }
  if (file === null) {
    if (isFirst) return null;
    throw new UnreadableFileError(
      reader.errorAt(place, said`'${path}' is on a volume, whose contents the importer cannot read`).said,
    );
  }
  if (isFirst && !isFile && isMissing(file, read)) return null;
  return { file, text: readOrRefuse(reader, file, read, { line: mount.line, key: mount.key, text: path }), access };
};

/** Secrets of Compose whose names say that they hold more than a password. */
const OTHER_SECRET = /(?:conf|config|acl|users|env|\.sh|pem|crt|cert)$/i;

/** The text of a file; null if it cannot be read. */
export const textOrNull = (file: string, read: ReadText): string | null => {
  try {
    return read(file);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

/** The text of a file that is mounted alone; null for a directory, and for a file that cannot be read. */
export const mountedText = (reader: ComposeReader, { content, hostPath }: Mount, read: ReadText): string | null =>
  content ?? (hostPath === null ? null : textOrNull(besideFile(reader.file, hostPath), read));

const isMissing = (file: string, read: ReadText): boolean => {
  try {
    read(file);
    return false;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return !(error instanceof UnreadableFileError);
  }
};

/** The text of a file that the deployment refers to. */
export const readOrRefuse = (reader: ComposeReader, file: string, read: ReadText, place: Placed): string => {
  try {
    return read(file);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw reader.errorAt(place, said`refers to a file that cannot be read: ${error.said}`);
  }
};
