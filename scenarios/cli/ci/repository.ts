/** Finds the git repository that contains the current folder. CI systems expect paths relative to its root. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** The current folder and those above it, the closest first. */
export const foldersAbove = (folder: string = resolve('.')): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersAbove(dirname(folder))];

/** The root of the repository, or the current folder if it is in none. */
export const repositoryRoot = (): string =>
  foldersAbove().find((folder) => existsSync(join(folder, '.git'))) ?? resolve('.');
