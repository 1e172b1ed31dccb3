/** The files that are mounted into a container, and functions that read their contents. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type LocatedText, type SourceLocation, type WrittenBy, resolveFromFile } from '../sourceLocation.ts';
import { type ReadText, UnreadableFileError, ASSUMED_PASSWORDS } from '../../../model/topology/topology.ts';
import { mayNamePassword } from '../../../model/secrets/secretNames.ts';
import { omitted } from '../omitted.ts';

export interface Mount {
  readonly target: string;
  /** A named volume that the file must declare; null for other mounts. */
  readonly volume: string | null;
  /** A path on the host; null for other mounts. */
  readonly hostPath: string | null;
  /** The content of a config that is written inline in the deployment file, or null. */
  readonly content: string | null;
  readonly isReadOnly: boolean;
  /** Whether the mount's content is lost with the container. */
  readonly isTemporary: boolean;
  /** Whether the mount is a tmpfs, whose content is also lost in a power failure. */
  readonly isInMemory?: boolean;
  /** Whether the file is part of the image's file system, so that a server can write to it and replace it. */
  readonly isOfImage: boolean;
  /** Set for a config or secret that a swarm renders as a Go template. */
  readonly isTemplate?: true;
  /** Set for a file that an init container wrote. */
  readonly isWritten?: true;
  /** Maps each line of the file to the line of the init container's script that wrote it. */
  readonly writer?: WrittenBy;
  /** The name of the mounted Secret, if that Secret is not in the deployment files. */
  readonly missingSecret?: string;
  /** An identifier for a directory that other pods can mount too, or null if the directory is private to the pod. */
  readonly sharedSource?: string | null;
  /** Whether the mount is an inline CSI volume, whose lifetime depends on its driver. */
  readonly isInline?: boolean;
  /** The subdirectory of the pod's volume that is mounted. If missing or empty, the whole volume is mounted. */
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
   * How the file is mounted. A single-file mount cannot be replaced by a rename, so a server can rewrite its
   * configuration only in a `directory`.
   */
  readonly access: 'readOnly' | 'file' | 'directory';
}

/**
 * Returns the mounted file at `path`, or null. `place` is the location to cite if the file cannot be read. Set
 * `isFirst` for the container's first start, when volumes are empty and files may be missing.
 */
export const findMounted = (
  reader: ComposeReader,
  mounts: readonly Mount[],
  path: string,
  read: ReadText,
  place: LocatedText,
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
      file: reader.locate<SourceLocation>(mount).file ?? reader.file,
      text: rendered(reader, mount, mount.content),
      access,
      writtenBy: mount.writer,
    };
  if (mount.missingSecret !== undefined) {
    // Use a placeholder for a password file, since the actual password does not affect the run.
    if (mayNamePassword(path.replace(/.*\//, '')))
      return { file: reader.file, text: ASSUMED_PASSWORDS.ofSecret, access };
    // The script may only be testing for an optional file, so report it as absent.
    if (isFirst && !isFile && !path.endsWith('.conf')) return null;
    const message = said`${path} comes from the Secret ${mount.missingSecret}, which is not in these files: pass it too`;
    throw new UnreadableFileError(reader.errorAt(place, message).said);
  }
  const inside = path.slice(mount.target.replace(/\/$/, '').length);
  const { hostPath } = mount;
  const file =
    hostPath === null
      ? null
      : resolveFromFile(reader.file, isFile ? hostPath : `${hostPath.replace(/\/$/, '')}${inside}`);
  const isSecret = mount.key.endsWith('.secrets');
  const isPassword =
    place.key.endsWith('PASSWORD_FILE') ||
    mayNamePassword(path.replace(/.*\//, '')) ||
    (isSecret && isFile && !OTHER_SECRET.test(path));
  // A missing file gets a placeholder password only if a start script or a PASSWORD_FILE variable reads it.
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
  const text = readOrRefuse(reader, file, read, { line: mount.line, key: mount.key, text: path });
  return { file, text: rendered(reader, mount, text), access };
};

const ACTION = /\{\{.{0,500}?\}\}/;
const PASSWORD_ACTION = /(?<=\b(?:requirepass|\w+auth|auth-pass \S+|sentinel-pass) +"?|>)\{\{.{0,500}?\}\}/gi;

/** Renders a template as far as the files allow: a password is assumed, and any other line with an action is left out. */
const rendered = (reader: ComposeReader, mount: Mount, text: string): string => {
  if (mount.isTemplate !== true) return text;
  const assumed = text.replace(PASSWORD_ACTION, ASSUMED_PASSWORDS.ofSecret);
  if (assumed !== text) reader.warnAt(mount, said`${mount.target} is a template; assuming a password`);
  if (!ACTION.test(assumed)) return assumed;
  reader.warnAt(mount, omitted('file', said`${mount.target} is a template, and its lines with actions are left out`));
  return assumed.replace(/^.*/gm, (line) => (ACTION.test(line) ? '' : line));
};

/** Matches the names of Compose secrets that suggest content other than a password. */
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

/** Returns the text of a single-file mount. Returns null for a directory, or if the file cannot be read. */
export const mountedText = (reader: ComposeReader, { content, hostPath }: Mount, read: ReadText): string | null =>
  content ?? (hostPath === null ? null : textOrNull(resolveFromFile(reader.file, hostPath), read));

const isMissing = (file: string, read: ReadText): boolean => {
  try {
    read(file);
    return false;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return !(error instanceof UnreadableFileError);
  }
};

/** Reads a file that the deployment references. Throws `ScenarioError` at `place` if it cannot be read. */
export const readOrRefuse = (reader: ComposeReader, file: string, read: ReadText, place: LocatedText): string => {
  try {
    return read(file);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw reader.errorAt(place, said`refers to a file that cannot be read: ${error.said}`);
  }
};
