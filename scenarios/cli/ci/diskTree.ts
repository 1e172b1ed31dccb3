/** The disk and the environment of this process, as the place where a deployment is found. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { delimiter, isAbsolute, join, resolve, sep } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { FileTree } from '../../check/inputs/fileTree.ts';
import { readTextFile, reasonOf } from '../../node/io/files.ts';
import { STDIN_ARGUMENT } from './standardInput.ts';

export const DISK: FileTree = {
  read: (path) => readTextFile(path),
  list: (folder) => {
    try {
      const entries = readdirSync(folder, { withFileTypes: true });
      return {
        files: entries.flatMap((entry) => (entry.isDirectory() ? [] : entry.name)),
        folders: entries.flatMap((entry) => (entry.isDirectory() ? entry.name : [])),
      };
    } catch (error) {
      throw new ConfigError(said`${folder}: ${reasonOf(error)}`);
    }
  },
  kindOf: (path) =>
    path === STDIN_ARGUMENT || !existsSync(path) ? null : statSync(path).isDirectory() ? 'folder' : 'file',
  join: (folder, path) => (isAbsolute(path) ? path : join(folder, path)).split(sep).join('/'),
  identify: (path) => resolve(path),
  get variables() {
    return process.env;
  },
  delimiter,
};
