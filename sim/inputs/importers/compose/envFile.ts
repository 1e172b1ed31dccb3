/**
 * Parses `.env` and `env_file` files. A value may be quoted and span several lines. Variables in a value are
 * substituted as in a Compose file, except within single quotes.
 *
 * Source: compose-spec, "env_file"; Docker's documentation of the syntax of `.env` files; compose-go, `dotenv`, read
 * for its behaviour.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type ValueOf, interpolate } from '../shell/interpolation.ts';

export interface EnvVariable {
  readonly name: string;
  readonly value: string;
  readonly line: number;
}

/** Reports a warning about a line of an env file. `key` is the variable's name, if the line has one. */
export type WarnOfLine = (line: number, key: string, message: Sentence) => void;

/** Empty lines and comments between variables. */
const BETWEEN = /(?:\s|#.*)*/y;
/** `NAME=`, `NAME:`, or a name alone, whose value comes from the environment. */
const NAME = /(?:export[ \t]+)?([\w.\-[\]]+)[ \t]*(?:([=:])[ \t]*|(?=\r?\n|$))/y;
const SINGLE_QUOTED = /'((?:\\'|[^'])*)'/y;
const DOUBLE_QUOTED = /"((?:\\[^]|[^"\\])*)"/y;
const REST_OF_LINE = /.*/y;
const ESCAPE = /\\([nrt"\\$])/g;
const ESCAPED: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$' };
const escapedBy = (_whole: string, character: string): string => ESCAPED[character] ?? character;

/** Parses an env file. References to other variables are resolved by `valueOf` first, then from earlier lines. */
export const readEnvFile = (text: string, valueOf: ValueOf, warn: WarnOfLine): readonly EnvVariable[] => {
  const found = new Map<string, EnvVariable>();
  const lineAt = lineCounter(text);
  let at = 0;
  const take = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match !== null) at = pattern.lastIndex;
    return match;
  };
  const expand = (template: string, line: number, name: string): string => {
    const {
      text: value,
      defaulted,
      missing,
    } = interpolate(template, (other) => valueOf(other) ?? found.get(other)?.value);
    if (missing !== null) warn(line, name, said`variable ${missing} is not set; using an empty string`);
    for (const other of defaulted) warn(line, name, said`variable ${other} is not set; using its default`);
    return value;
  };
  for (take(BETWEEN); at < text.length; take(BETWEEN)) {
    const line = lineAt(at);
    const [, name, separator] = take(NAME) ?? [];
    if (name === undefined) {
      take(REST_OF_LINE);
      warn(line, 'file', said`is not a variable assignment (NAME=value) and is ignored`);
      continue;
    }
    if (separator === undefined) {
      const value = valueOf(name);
      if (value !== undefined) found.set(name, { name, value, line });
      continue;
    }
    const value =
      take(SINGLE_QUOTED)?.[1]?.replaceAll("\\'", "'") ??
      expand(
        take(DOUBLE_QUOTED)?.[1]?.replace(ESCAPE, escapedBy) ?? unquoted(take(REST_OF_LINE)?.[0] ?? ''),
        line,
        name,
      );
    found.set(name, { name, value, line });
  }
  return [...found.values()];
};

const unquoted = (rest: string): string => rest.replace(/(?:^|\s)#.*$/, '').trimEnd();

/** Returns a function that maps an offset in `text` to its line number. The offsets passed must not decrease. */
const lineCounter = (text: string): ((at: number) => number) => {
  let line = 1;
  let counted = 0;
  return (at) => {
    for (; counted < at; counted++) if (text[counted] === '\n') line++;
    return line;
  };
};
