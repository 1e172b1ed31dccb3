/**
 * Parses redis.conf and sentinel.conf, and the files that they include, into lines with source locations.
 * `checkLines.ts` checks whether a server accepts the lines.
 *
 * Invariant: directives have their current names (`replicaof`).
 * Source: redis.conf and sentinel.conf of Redis 7.0.
 */
import { type Directive, ConfigError, parseConfigText, utf8 } from '../../../../engine/index.ts';
import type { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type LocatedText, type WrittenBy, locatedError } from '../sourceLocation.ts';
import { UnreadableFileError } from '../../../model/topology/topology.ts';
import { canonical } from '../../../world/startup/serverLines.ts';
import { cannotStart } from '../cannotStart.ts';
import { BAD_DIRECTIVE, BYTE_ORDER_MARK, missingFile, rejectedLine } from './serverExits.ts';

/**
 * One configuration directive with its source location. `at.key` is the directive's name, or the YAML key of the
 * command line that contains it. `at.text` holds its values.
 */
export interface ConfLine {
  readonly words: readonly string[];
  readonly at: LocatedText;
}

/**
 * Finds the file that an `include` names. Returns null if the file does not exist, or `unknown` if it may exist on the
 * real server. May throw `ScenarioError`.
 */
export type FindIncluded = (
  path: string,
  from: string,
) => { readonly file: string; readonly text: string; readonly writtenBy?: WrittenBy | undefined } | 'unknown' | null;

/** Limits: characters of a file, lines of all files together, and depth of includes. */
export const CONF_SIZE_MAX = 1_048_576;
const LINES_MAX = 500;
const INCLUDE_DEPTH_MAX = 8;

/**
 * Parses a configuration file and expands its includes. If the text is a value in another file, `key` names that value
 * in messages. Throws `ScenarioError`.
 */
export const readConf = (
  text: string,
  file: string,
  find: FindIncluded,
  key: string | null = null,
  writtenBy?: WrittenBy,
): readonly ConfLine[] => {
  const lines = expand(text, file, find, [file], key, writtenBy);
  if (lines.length > LINES_MAX)
    throw locatedError({ line: 1, key: 'file' }, file, said`more than ${LINES_MAX} directives`);
  return lines;
};

const expand = (
  text: string,
  file: string,
  find: FindIncluded,
  open: readonly string[],
  key: string | null,
  writtenBy?: WrittenBy,
): readonly ConfLine[] => {
  if (text.length > CONF_SIZE_MAX)
    throw locatedError({ line: 1, key: 'file' }, file, said`larger than ${CONF_SIZE_MAX} characters`);
  if (!text.includes('\n') && /\r./.test(text))
    throw locatedError(
      { line: 1, key: 'file' },
      file,
      said`ends its lines with carriage returns only, so redis-server reads it as one line; save it with LF or CRLF`,
    );
  const lines: ConfLine[] = [];
  for (const directive of parse(text, file, key, writtenBy)) {
    const origin = writtenBy?.(directive.written?.text ?? '');
    const at: LocatedText = {
      file,
      line: lineOf(directive),
      key: key ?? (directive.name.startsWith(BYTE_ORDER_MARK) ? 'file' : directive.name),
      text: directive.values.join(' '),
      ...(origin === undefined ? {} : { writtenBy: origin }),
    };
    lines.push(...includedLines({ words: canonical(directive.name, directive.values), at }, file, find, open));
    if (lines.length > LINES_MAX) throw locatedError(at, file, said`more than ${LINES_MAX} directives`);
  }
  return lines;
};

/** Expands an `include` or `aclfile` line to the lines of the named file. Returns any other line unchanged. */
const includedLines = (
  line: ConfLine,
  file: string,
  find: FindIncluded,
  open: readonly string[],
): readonly ConfLine[] => {
  const {
    words: [name, path, ...others],
    at,
  } = line;
  if (name !== 'include' && !isAclFileLine(line)) return [line];
  if (path === undefined || others.length > 0)
    throw cannotStart(
      at,
      file,
      rejectedLine(line.words, name === 'include' ? BAD_DIRECTIVE : 'wrong number of arguments'),
    );
  if (/[*?[]/.test(path))
    throw locatedError(at, file, said`'${path}': wildcards are not supported; list the files by name`);
  const found = isAclFileLine(line) ? foundOrUnknown(() => find(path, file)) : find(path, file);
  // Keep the `aclfile` line, so that `checkLines` warns that its users are not loaded.
  if (isAclFileLine(line) && found === 'unknown') return [line];
  // Only a missing absolute path is certain to fail: a relative path depends on the server's working directory.
  if (found === null && path.startsWith('/')) throw cannotStart(at, file, missingFile(path, isAclFileLine(line)));
  if (found === null || found === 'unknown') throw locatedError(at, file, said`'${path}' not found`);
  if (open.includes(found.file)) throw locatedError(at, file, said`'${path}' includes itself`);
  if (open.length > INCLUDE_DEPTH_MAX) throw locatedError(at, file, said`includes are nested too deeply`);
  return expand(found.text, found.file, find, [...open, found.file], null, found.writtenBy);
};

const foundOrUnknown = <Found>(find: () => Found): Found | 'unknown' => {
  try {
    return find();
  } catch (error) {
    if (error instanceof UnreadableFileError) return 'unknown';
    throw error;
  }
};

const isAclFileLine = ({ words: [name, path = ''] }: ConfLine): boolean => name === 'aclfile' && path !== '';

/** Expands the includes among command-line options. `mainFile` is used for locations without a file name. */
export const withIncluded = (options: readonly ConfLine[], mainFile: string, find: FindIncluded): readonly ConfLine[] =>
  options.flatMap((line) => includedLines(line, mainFile, find, []));

const parse = (text: string, file: string, key: string | null, writtenBy?: WrittenBy): readonly Directive[] => {
  try {
    return parseConfigText(utf8(text), file);
  } catch (error) {
    if (!(error instanceof ConfigError) || error.line === null) throw error;
    const { number: line, text: written, reason } = error.line;
    throw cannotStart({ line, key: key ?? 'file', writtenBy: writtenBy?.(written) }, file, {
      ...rejectedLine([written], reason),
      fix: said`close each quotation, and put a space after it`,
    });
  }
};

const lineOf = ({ written }: Directive): number => written?.number ?? 1;

/** Creates a configuration line from arguments that come from a command or an image, not from a file. */
export const lineOfWords = (words: readonly string[], at: LocatedText): ConfLine => {
  const [name = '', ...values] = words.map(utf8);
  return { words: canonical(name, values), at };
};

/** Returns the last line with this directive, which is the line that takes effect, or null if there is none. */
export const lastLine = (lines: readonly ConfLine[], name: string): ConfLine | null =>
  lines.findLast(({ words }) => words[0] === name) ?? null;

/**
 * Returns the port for clients: `port`, or `tls-port` if `port` is 0. Returns null if `port` is not set, and throws
 * `errorAt(…)` if both ports are 0.
 */
export const clientPort = (
  lines: readonly ConfLine[],
  errorAt: (at: LocatedText, message: Sentence) => ScenarioError,
): number | null => {
  const port = lastLine(lines, 'port');
  if (port === null) return null;
  const number = Number(port.words[1]) || Number(lastLine(lines, 'tls-port')?.words[1] ?? 0);
  if (number === 0) throw errorAt(port.at, said`is 0, so no client could connect: Unix sockets are not modelled`);
  return number;
};

/** Returns the value of the last line with this directive, or null if it is missing or empty. */
export const lastValue = (lines: readonly ConfLine[], name: string): LocatedText | null => {
  const line = lastLine(lines, name);
  const text = line?.words.slice(1).join(' ') ?? '';
  return line === null || text === '' || text === '""' ? null : { ...line.at, text };
};
