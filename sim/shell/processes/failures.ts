/**
 * What a real shell or tool prints where a script is wrong, without the shell's name and line number.
 *
 * Source: Bash 5.2, dash 0.5.12 and BusyBox 1.35, which `test/interop/brokenScripts.test.ts` compares.
 */
import type { Dialect } from '../dialects.ts';
import type { ToolPlace } from '../tool.ts';

export interface Failure {
  readonly line: number;
  readonly output: string;
  /** The command is an option or an address: the rest of the line before it. */
  readonly isFragment: boolean;
}

/** A text that no shell can read. */
export interface InvalidSyntax {
  /** The lines that the shell has run before, and the others. */
  readonly before: string;
  readonly rest: string;
  readonly output: string | undefined;
}

/** No program has such a name. */
export const isFragment = (name: string): boolean => /^(?:--?[a-z][\w-]*|[\w.-]+:\d+)$/.test(name);

/** Null: the command is not known to fail with a message. */
export const failureOf = ([name = '', ...args]: readonly string[], place: ToolPlace): Failure | null => {
  const { files, values, work, isBusyBox } = place;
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

/** `document`: a here-document, which takes the rest of the text without an error. */
export type SyntaxMistake = 'token' | 'quote' | 'document';

const TOKEN = /^(?:$|&&|\|\||;(?![;&])|[a-z][\w-]*(?![^\s;]))/;
const RESERVED = /^(?:\W+|if|then|elif|else|fi|for|while|until|do|done|case|esac)$/;

/**
 * `start`: the offset of the outermost command. `at`: that of the mistake. Null: the text may be valid, with a
 * construct that the reader does not know.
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
