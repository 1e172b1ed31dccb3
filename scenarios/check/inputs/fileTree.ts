/** The files among which a deployment is found: a disk for the command, and the user's selection for the web UI. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { ReadText } from '../../../sim/model/topology/topology.ts';

export interface FileTree {
  /** Reads a file that may describe a deployment. Throws `ScenarioError`. */
  readonly read: ReadText;
  /** Lists the names in a folder. Throws `ConfigError` if it cannot be read. */
  list(folder: string): { readonly files: readonly string[]; readonly folders: readonly string[] };
  kindOf(path: string): 'file' | 'folder' | null;
  /** Resolves `path` from `folder`, with forward slashes. */
  join(folder: string, path: string): string;
  /** Returns a text that is the same for all paths of one file. */
  identify(path: string): string;
  /** The variables of the environment. */
  readonly variables: Readonly<Record<string, string | undefined>>;
  /** The default separator of the paths in `COMPOSE_FILE`. */
  readonly delimiter: string;
}

export const baseName = (path: string): string => path.replace(/^.*[/\\]/s, '');

/**
 * Returns `otherwise` if `read` throws a `ScenarioError`, so that an unrelated broken file does not stop a search. The
 * chosen files are read again later, and their errors are reported then.
 */
export const orElse = <Value>(otherwise: Value, read: () => Value): Value => {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScenarioError) return otherwise;
    throw error;
  }
};
