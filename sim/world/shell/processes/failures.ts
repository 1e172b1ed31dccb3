/**
 * The error messages that a real shell or tool prints for a broken script, without the shell's name and line number.
 *
 * Source: Bash 5.2, dash 0.5.12 and BusyBox 1.35, which `test/interop/brokenScripts.test.ts` compares.
 */
import type { Dialect } from '../dialects.ts';
import type { ToolContext } from '../tool.ts';

export interface ScriptFailure {
  readonly line: number;
  readonly output: string;
  /** Whether the command name is an option or an address, and so probably belongs to the previous line. */
  readonly isFragment: boolean;
}

/** A syntax error in a script, which a real shell would also reject. */
export interface InvalidSyntax {
  /** The script's lines before the invalid command, which the shell still runs. `rest` has the remaining lines. */
  readonly before: string;
  readonly rest: string;
  readonly output: string | undefined;
}

/** Returns whether a command name looks like an option or an address, which no program is named after. */
export const isFragment = (name: string): boolean => /^(?:--?[a-z][\w-]*|[\w.-]+:\d+)$/.test(name);

/** Returns the error that a command prints, or null if the command is not known to fail with a message. */
export const failureOf = ([name = '', ...args]: readonly string[], context: ToolContext): ScriptFailure | null => {
  const { files, values, work, isBusyBox } = context;
  const { line } = work;
  if (isFragment(name))
    return { line, output: `${name}: ${values.dialect.isBash ? 'command ' : ''}not found`, isFragment: true };
  const [path = ''] = args;
  if ((name !== 'cat' && name !== 'cp') || !/^[\w./-]+$/.test(path) || args.some((word) => word.startsWith('-')))
    return null;
  if (name === 'cp' && args.length !== 2) return null;
  if (!files.isComplete(path) || files.isDirectory(path) || files.at(path) !== null) return null;
  const [ofDebian, ofBusyBox] =
    name === 'cat' ? [path, `can't open '${path}'`] : [`cannot stat '${path}'`, `can't stat '${path}'`];
  return { line, output: `${name}: ${isBusyBox ? ofBusyBox : ofDebian}: No such file or directory`, isFragment: false };
};

/**
 * The kind of a syntax error. `document` is an unclosed here-document, which silently consumes the rest of the text.
 */
export type SyntaxMistake = 'token' | 'quote' | 'document';

const TOKEN = /^(?:$|&&|\|\||;(?![;&])|[a-z][\w-]*(?![^\s;]))/;
const RESERVED = /^(?:\W+|if|then|elif|else|fi|for|while|until|do|done|case|esac)$/;

/**
 * Describes a syntax error at offset `at`, in the outermost command that begins at `start`. Returns null if the text
 * may be a valid construct that the parser does not support.
 */
export const invalidSyntax = (
  mistake: SyntaxMistake,
  { name }: Dialect,
  text: string,
  start: number,
  at: number,
): InvalidSyntax | null => {
  const [token] = mistake === 'token' ? (TOKEN.exec(text.slice(at)) ?? []) : [''];
  if (token === undefined) return null;
  const found = token === '' ? 'end of file' : RESERVED.test(token) ? `"${token}"` : 'word';
  const outputs: Readonly<Record<SyntaxMistake, Partial<Record<Dialect['name'], string>>>> = {
    document: {},
    quote: {
      dash: 'Syntax error: Unterminated quoted string',
      ash: 'syntax error: unterminated quoted string',
      bash: 'unexpected EOF while looking for matching',
    },
    token: {
      dash: `Syntax error: ${found} unexpected`,
      ash: `syntax error: unexpected ${found}`,
      bash: token === '' ? `syntax error: unexpected ${found}` : `syntax error near unexpected token \`${token}'`,
    },
  };
  const cut = text.lastIndexOf('\n', start) + 1;
  return { before: text.slice(0, cut), rest: text.slice(cut), output: outputs[mistake][name] };
};
