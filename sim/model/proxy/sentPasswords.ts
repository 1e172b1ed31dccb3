/** Finds the passwords that an HAProxy health check sends with AUTH and HELLO, as inline commands or in RESP. */
import { escaped, unescaped } from './configWords.ts';

/** Quotes an argument of an inline Redis command, if necessary. */
export const quoteInlineArgument = (word: string): string =>
  /[\s"'\\]/.test(word) ? `"${word.replace(/["\\]/g, '\\$&')}"` : word;

const WORD = String.raw`"(?:\\.|[^"\\\r\n])*"|'[^'\r\n]*'|[^\s"']\S*`;
const INLINE = new RegExp(
  String.raw`^([ \t]*(?:hello +\d +)?auth +(?:(?:${WORD}) +)?)(${WORD})(?= *$| +setname )`,
  'gim',
);
const IN_RESP = /(\*2\r\n\$4\r\nauth\r\n|\*3\r\n\$4\r\nauth\r\n\$\d+\r\n.*\r\n)\$\d+\r\n(.*)/gi;

const unquoted = (word: string): string =>
  word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, '$1') : word.startsWith("'") ? word.slice(1, -1) : word;

/** Returns the argument of `tcp-check send` with each password replaced by the result of `map`. */
export const mapSentPasswords = (sent: string, map: (password: string) => string): string => {
  const text = unescaped(sent);
  const mapped = text.startsWith('*')
    ? text.replace(IN_RESP, (_, head: string, password: string) => {
        const other = map(password);
        return `${head}$${other.length}\r\n${other}`;
      })
    : text.replace(INLINE, (whole, head: string, word: string) => {
        const other = map(unquoted(word));
        return other === unquoted(word) ? whole : `${head}${quoteInlineArgument(other)}`;
      });
  return mapped === text ? sent : escaped(mapped);
};
