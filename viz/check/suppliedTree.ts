/** Presents the files that the user supplied as the tree in which `selectDeployment` finds a deployment. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type FileTree, baseName } from '../../scenarios/check/inputs/fileTree.ts';
import { UnreadableFileError } from '../../sim/model/topology/topology.ts';
import { text } from '../texts/text.ts';
import type { SuppliedText } from './suppliedFiles.ts';

/**
 * A file picker gives no folders, so a path that is missing is matched with a file of that name that was supplied
 * without a folder. `assumed` is called for each such match.
 */
export const suppliedTree = (
  files: readonly SuppliedText[],
  assumed: (asked: string, taken: string) => void,
): FileTree => {
  const byPath = new Map(files.map((file) => [normalised(file.file), file]));
  const find = (path: string): SuppliedText | undefined => byPath.get(normalised(path)) ?? byPath.get(baseName(path));
  const pathsIn = (folder: string): readonly string[] => {
    const prefix = `${normalised(folder)}/`;
    return [...byPath.keys()].flatMap((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : []));
  };
  return {
    read: (asked) => {
      const found = find(asked);
      if (found === undefined) throw new ScenarioError(text('test.missing', { asked }));
      if (found.skipped !== undefined)
        throw new UnreadableFileError(text(`test.skipped.${found.skipped}`, { files: found.file }));
      if (normalised(found.file) !== normalised(asked)) assumed(asked, found.file);
      return found.text;
    },
    list: (folder) => {
      const paths = pathsIn(folder);
      return {
        files: paths.filter((path) => !path.includes('/')),
        folders: [...new Set(paths.flatMap((path) => (path.includes('/') ? path.replace(/\/.*/s, '') : [])))],
      };
    },
    kindOf: (path) => (byPath.has(normalised(path)) ? 'file' : pathsIn(path).length > 0 ? 'folder' : null),
    join: (folder, path) => normalised(path.startsWith('/') ? path : `${folder}/${path}`),
    identify: (path) => normalised(find(path)?.file ?? path),
    variables: {},
    delimiter: ':',
  };
};

/** Removes `.` and `..` from a path. A path that leaves the supplied folders stays outside them. */
const normalised = (path: string): string => {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `${path.startsWith('/') ? '/' : ''}${parts.join('/')}` || '.';
};
