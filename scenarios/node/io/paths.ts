/** Validates and converts the file paths and URLs that tests pass to the library. */
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { said } from '../../../engine/core/said.ts';
import type { Field } from '../../../sim/base/schema/field.ts';
import { predicateField } from '../../authoring/checkOptions.ts';

/**
 * A file. A string is relative to the current working directory. For a path relative to the test file, use
 * `new URL('./worker.js', import.meta.url)`.
 */
export type FilePath = string | URL;

export const isPath = (value: unknown): value is FilePath =>
  value instanceof URL ? value.protocol === 'file:' : typeof value === 'string' && value !== '';

export const PATH: Field = predicateField(said`a path or a file URL`, isPath);

/** Converts a file URL to a path. A relative path stays relative, so that messages show it as it was written. */
export const pathOf = (file: FilePath): string =>
  typeof file === 'string' && !file.startsWith('file:') ? file : fileURLToPath(file);

export const urlOf = (file: FilePath): URL => (file instanceof URL ? file : pathToFileURL(resolve(pathOf(file))));
