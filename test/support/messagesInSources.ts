/**
 * Extracts the translatable messages from the sources, as keys of the translation tables: tagged message templates,
 * pluralised nouns and table headings.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';

interface Node {
  readonly type: string;
  readonly [field: string]: unknown;
}

export interface SourceMessage {
  readonly code: string;
  readonly file: string;
}

const ROOT = join(import.meta.dirname, '../..');
const SOURCE_FOLDERS: readonly string[] = ['engine', 'sim', 'scenarios', 'viz'];
const TAGS: readonly string[] = ['said', 'translate'];

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null && 'type' in value;

const childrenOf = (node: Node): readonly Node[] => Object.values(node).flat().filter(isNode);

const codeOf = (template: Node): string => {
  const parts = (template['quasis'] as readonly { readonly value: { readonly cooked: string } }[]).map(
    ({ value }) => value.cooked,
  );
  return parts.reduce((code, part, index) => `${code}{${index - 1}}${part}`);
};

const textsIn = (node: Node): readonly string[] =>
  node.type === 'Literal'
    ? typeof node['value'] === 'string'
      ? [node['value']]
      : []
    : childrenOf(node).flatMap(textsIn);

const nameOf = (node: unknown): unknown => (isNode(node) ? node['name'] : undefined);

/**
 * Returns the message codes in a syntax tree. In CLI files (`isCommand`), table headings and plural nouns count too.
 */
const codesIn = (node: Node, isCommand: boolean): readonly string[] => {
  const {
    tag,
    quasi,
    callee,
    arguments: given = [],
  } = node as {
    readonly tag?: Node;
    readonly quasi?: Node;
    readonly callee?: Node;
    readonly arguments?: readonly Node[];
  };
  const own =
    node.type === 'TaggedTemplateExpression' && TAGS.includes(String(nameOf(tag))) && quasi !== undefined
      ? [codeOf(quasi)]
      : !isCommand || node.type !== 'CallExpression' || given[1] === undefined
        ? []
        : nameOf(callee) === 'plural'
          ? textsIn(given[1]).map(
              (noun) => `{0,} {0|${noun}|${given[2] === undefined ? `${noun}s` : textsIn(given[2]).join()}}`,
            )
          : nameOf(callee) === 'table'
            ? textsIn(given[1])
            : [];
  return [...own, ...childrenOf(node).flatMap((child) => codesIn(child, isCommand))];
};

/** Returns each message once, with the first file that uses it. Skips messages of only placeholders and punctuation. */
export const messagesInSources = (): readonly SourceMessage[] => {
  const found = new Map<string, string>();
  const files = SOURCE_FOLDERS.flatMap((room) =>
    readdirSync(join(ROOT, room), { recursive: true, encoding: 'utf8' }).map((file) => `${room}/${file}`),
  )
    .filter((file) => file.endsWith('.ts'))
    .sort();
  for (const file of files) {
    const text = readFileSync(join(ROOT, file), 'utf8');
    if (!/\b(?:said|translate)`|\b(?:plural|table)\(/.test(text)) continue;
    for (const code of codesIn(
      parseSync(file, text).program as unknown as Node,
      /^scenarios\/(?:node|api|cli)\//.test(file),
    ))
      if (/\p{L}/u.test(code.replace(/\{\d+\}/g, '')) && !found.has(code)) found.set(code, file);
  }
  return [...found].map(([code, file]) => ({ code, file }));
};
