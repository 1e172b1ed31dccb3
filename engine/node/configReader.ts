/**
 * Reads the configuration of a server: the file, then standard input, then the command line; later directives win, as
 * in Redis. `include` is replaced by the directives of its files. At `dir` the process changes its working directory.
 *
 * Invariant: the result contains no `include`; if a file cannot be read, an `UnreadableFile` error names it.
 * Source: config.c loadServerConfig of Redis 7.0, read for its behaviour.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';
import { ConfigError } from '../core/errors.ts';
import { type Directive, directiveError, parseConfigText } from '../server/config/configFile.ts';
import type { StartCommand } from './commandLine.ts';
import { systemReason } from './nodeErrors.ts';

/** The maximum nesting depth of `include`, which stops files that include themselves. */
const INCLUDE_DEPTH_MAX = 16;

const STDIN = 0;

/**
 * Thrown if a configuration file cannot be read. Redis logs this error, but prints other configuration errors on
 * standard error.
 */
export class UnreadableFile extends ConfigError {}

export interface Configuration {
  readonly directives: readonly Directive[];
  /** The text from standard input, which can be read only once. */
  readonly standardInput: Bytes;
}

export const readConfiguration = (command: StartCommand): Configuration => {
  const directives: Directive[] = [];
  let linesBefore = 0;
  const take = (text: Bytes, origin: string): void => {
    directives.push(...expand(parseConfigText(text, origin, linesBefore), 0));
    linesBefore += text.split('\n').length - 1;
  };
  if (command.configFile !== null) {
    const file = resolve(command.configFile);
    take(readText(file, file), file);
  }
  const standardInput = command.fromStandardInput ? bytes(readFileSync(STDIN, 'latin1')) : EMPTY;
  take(standardInput, 'standard input');
  // The command-line options count as starting on a new line.
  linesBefore++;
  take(command.options, 'the command line');
  return { directives, standardInput };
};

const expand = (directives: readonly Directive[], depth: number): Directive[] =>
  directives.flatMap((directive) => {
    if (directive.name === 'dir') applyDir(directive);
    return directive.name === 'include' ? included(directive, depth) : [directive];
  });

/** Applies a `dir` directive, so that later relative paths resolve against it. The engine checks the argument count. */
const applyDir = (directive: Directive): void => {
  const [path, ...others] = directive.values;
  if (path === undefined || others.length > 0) return;
  try {
    process.chdir(asText(path));
  } catch (error) {
    throw directiveError(directive, systemReason(error));
  }
};

const included = (directive: Directive, depth: number): Directive[] => {
  const [pattern, ...others] = directive.values;
  if (pattern === undefined || others.length > 0)
    throw directiveError(directive, 'Bad directive or wrong number of arguments');
  if (depth === INCLUDE_DEPTH_MAX) throw directiveError(directive, 'files include each other too deeply');
  const name = asText(pattern);
  return matchingFiles(name).flatMap((file) =>
    expand(parseConfigText(readText(file, file === resolve(name) ? name : file), file), depth + 1),
  );
};

/**
 * Expands wildcards in the last part of an `include` path. A pattern may match nothing, but a plain path must exist.
 */
const matchingFiles = (givenPath: string): readonly string[] => {
  const path = resolve(givenPath);
  const name = basename(path);
  if (!/[*?[]/.test(name)) return [path];
  const pattern = wildcard(name);
  let names: string[];
  try {
    names = readdirSync(dirname(path));
  } catch {
    return [];
  }
  return names
    .filter((candidate) => pattern.test(candidate))
    .sort()
    .map((match) => join(dirname(path), match));
};

/** Converts a glob(7) pattern with `*`, `?` and `[…]` to a regular expression. Wildcards do not match a leading dot. */
const wildcard = (name: string): RegExp => {
  const source = name.replace(/\[!?[^\]]+\]|[\s\S]/g, (part) => {
    if (part === '*') return '[^/]*';
    if (part === '?') return '[^/]';
    if (part.length > 1) return part.replace(/^\[!/, '[^').replace(/\\/g, '\\\\');
    return RegExp.escape(part);
  });
  return new RegExp(`^${/^[*?[]/.test(name) ? '(?!\\.)' : ''}${source}$`);
};

/** Reads a configuration file. `givenPath` is the name to show in error messages. */
const readText = (file: string, givenPath: string): Bytes => {
  try {
    return bytes(readFileSync(file, 'latin1'));
  } catch (error) {
    throw new UnreadableFile(`Fatal error, can't open config file '${givenPath}': ${systemReason(error)}`);
  }
};

/** Decodes the raw bytes of a configured path as UTF-8, which Node.js expects for file names. */
const asText = (path: Bytes): string => Buffer.from(path, 'latin1').toString();
