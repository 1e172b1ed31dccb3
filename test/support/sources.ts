/** Every source file of the product, tokenised, for the tests of layout and conventions. */
import { readFileSync, readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { type SourceText, lineAt, readSource } from './sourceText.ts';

export const ROOT = join(import.meta.dirname, '../..');

export interface Source extends SourceText {
  readonly path: string;
  readonly text: string;
}

/** All files below a top-level folder, as paths from the root. */
export const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .sort();

export const sources: readonly Source[] = ['engine', 'sim', 'scenarios', 'viz']
  .flatMap(filesIn)
  .filter((path) => path.endsWith('.ts') && !path.startsWith('scenarios/examples/'))
  .map((path) => {
    const text = readFileSync(join(ROOT, path), 'utf8');
    return { path, text, ...readSource(text) };
  });

/** Whether the file is in a folder that may use Node.js. */
export const needsNode = (path: string): boolean =>
  /^(?:engine\/node|scenarios\/(?:node|api|cli)|viz\/bundling)\//.test(path);

/** Every match of `pattern` in the chosen text, as `path:line: message`. */
export const findAll = (
  source: Source,
  text: string,
  pattern: RegExp,
  message: (match: RegExpExecArray) => string | null,
): string[] =>
  [...text.matchAll(pattern)].flatMap((match) => {
    const complaint = message(match);
    return complaint === null ? [] : [`${source.path}:${lineAt(text, match.index)}: ${complaint}`];
  });

export const complaintsOf = (check: (source: Source) => readonly string[]): readonly string[] => sources.flatMap(check);
