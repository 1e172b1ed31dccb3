/**
 * A process's configuration file on disk, and what its image's entrypoint does with it at each start. Whether changes
 * made by the node (a new primary, for example) are still there after a restart depends on the deployment.
 *
 * Invariant: what the entrypoint writes is on the disk before the server starts, and takes no time.
 * Source for the policy `set`, which edits an existing file: `redis_conf_set` of the Bitnami images, which replaces
 * existing lines and adds none.
 */
import { type Bytes, EMPTY, bytes, lower } from '../../../engine/index.ts';
import type { SimDirectory } from '../disk/simDirectory.ts';
import { type ConfigFileKeeping, type ProcessSpec, configFileOf } from '../../model/topology/topology.ts';

/** Returns how the configuration file is treated at this start. `isNewPod` is false if only the container restarts. */
export const configPolicyAt = (spec: ProcessSpec, isNewPod: boolean): Exclude<ConfigFileKeeping, 'ofPod'> => {
  const keeping = configFileOf(spec);
  return keeping !== 'ofPod' ? keeping : isNewPod ? 'rewritten' : 'kept';
};

type ConfigPolicy = Exclude<ConfigFileKeeping, 'none' | 'ofPod'>;

/** The path of the configuration file, relative to the data directory. */
export const CONFIG_FILE: Bytes = bytes('redis.conf');

/** Formats directives as the text of a configuration file, one per line. */
export const configText = (directives: readonly (readonly string[])[]): Bytes =>
  bytes(directives.map((words) => `${words.map(quoteWord).join(' ')}\n`).join(''));

/** Prepares the configuration file as the entrypoint would, and returns the text that the server will read. */
export const prepareConfigFile = (
  directory: SimDirectory,
  keeping: ConfigPolicy,
  directives: readonly (readonly string[])[],
  path: Bytes = CONFIG_FILE,
): Bytes => {
  const present = directory.find(path)?.content.read() ?? null;
  const text = preparedText(present, keeping, directives);
  if (text !== present) writeAtStart(directory, path, text);
  return text;
};

/**
 * Returns the configuration text for this start. `present` is the existing file's text, or null if there is no file.
 */
export const preparedText = (
  present: Bytes | null,
  keeping: ConfigPolicy,
  directives: readonly (readonly string[])[],
): Bytes => {
  if (present === null || keeping === 'rewritten') return configText(directives);
  return keeping === 'kept' ? present : withDirectives(present, directives);
};

/** Writes and syncs a file without taking any simulated time. */
export const writeAtStart = (directory: SimDirectory, path: Bytes, text: Bytes): void => {
  const inode = directory.open(path, true);
  inode.truncate(0);
  inode.append(text);
  inode.synced(text.length);
  directory.syncNameOf(inode);
};

/**
 * Returns `text` with `directives` set in it. The directives of each name replace the first line that has this name,
 * and later lines with the name are removed. A directive that has no line in `text` is not added.
 */
const withDirectives = (text: Bytes, directives: readonly (readonly string[])[]): Bytes => {
  const wanted = Map.groupBy(directives, (words) => lower(bytes(words[0] ?? '')));
  const done = new Set<string>();
  const lines = text.split('\n').flatMap((line): string[] => {
    const name = lower(bytes(/^\s*(\S*)/.exec(line)?.[1] ?? EMPTY));
    const own = wanted.get(name);
    if (own === undefined) return [line];
    if (done.has(name)) return [];
    done.add(name);
    return own.map((words) => words.map(quoteWord).join(' '));
  });
  return bytes(lines.join('\n'));
};

const quoteWord = (word: string): string =>
  /^[!#$%&(-[\]-~]+$/.test(word) ? word : `"${word.replace(/["\\]/g, '\\$&')}"`;
