/**
 * Parses the text of a configuration file, or of the command line, into a list of directives. `engine/node` reads the
 * files and follows `include`.
 *
 * Invariant: names are in lower case, values are unquoted, and directives keep their order (the last one wins). Every
 * directive records its location for error messages. Source: redis.conf of Redis 7.0, config.c
 * loadServerConfigFromString, read for its behaviour.
 */
import { type Bytes, EMPTY, bytes, lower, quote } from '../../core/bytes.ts';
import { ConfigError } from '../../core/errors.ts';
import { splitArguments } from '../../protocol/splitArguments.ts';

export interface Directive {
  readonly name: Bytes;
  readonly values: readonly Bytes[];
  /** Where the directive comes from, such as `line 7 of redis.conf` or `the command line`. */
  readonly place: string;
  /** The original line, if the directive was parsed from text. */
  readonly written?: { readonly number: number; readonly text: Bytes };
}

/**
 * Parses the directives in `text`. `origin` is the file name used in error messages. `linesBefore` is the number of
 * lines before this text, as Redis counts them. Throws `ConfigError` for invalid input.
 */
export const parseConfigText = (text: Bytes, origin: string, linesBefore = 0): Directive[] => {
  const directives: Directive[] = [];
  const lines = text.split('\n');
  for (let index = 0; index < lines.length; index++) {
    const line = trim(lines[index] as string);
    if (line === EMPTY || line.charCodeAt(0) === HASH) continue;
    const place = `line ${index + 1} of ${origin}`;
    const words = splitArguments(line);
    const written = { number: linesBefore + index + 1, text: line };
    if (words === null) {
      throw new ConfigError(formatConfigError(line, place, UNBALANCED), { ...written, reason: UNBALANCED });
    }
    const [name, ...values] = words;
    if (name === undefined || name === EMPTY) continue;
    directives.push({ name: lower(name), values, place, written });
  }
  return directives;
};

/** Creates an error for a directive, with its location, its text and the reason. */
export const directiveError = ({ name, values, place, written }: Directive, reason: string): ConfigError =>
  new ConfigError(
    formatConfigError(formatDirective(name, values), place, reason),
    written === undefined ? null : { ...written, reason },
  );

/** Formats one line of a configuration file, quoting values where necessary. */
export const formatDirective = (name: Bytes, values: readonly Bytes[]): Bytes => {
  let line: string = name;
  for (const value of values) line += ' ' + (/^[!$-&(-~]+$/.test(value) ? value : quote(value));
  return bytes(line);
};

const formatConfigError = (line: Bytes, place: string, reason: string): string =>
  `Reading the configuration, at ${place}\n>>> '${line}'\n${reason}`;

const HASH = 35;
const UNBALANCED = 'Unbalanced quotes in configuration line';

const trim = (line: string): Bytes => bytes(line.replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, ''));
