/**
 * Parses YAML into a plain tree with line numbers, so that importer messages can cite file, line and key. Each scalar
 * also tracks whether it was read, so that `unread/` can report the unread values.
 *
 * The input is untrusted, so its size, its depth and its node count after alias expansion are limited, which stops
 * "billion laughs". Recursive aliases are errors, as is a second document where one is expected. Merge keys (`<<`) are
 * expanded, and explicit keys override them. For a duplicate key the last value wins, as in Helm and kubectl;
 * `readStrictYaml` rejects duplicates, as Compose and Kustomize do. Every error is a one-line `ScenarioError`:
 * `file:line: key: message`.
 *
 * Source: YAML 1.2 core schema, as Docker Compose reads it; merge keys of yaml.org/type/merge.html.
 */
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, parseDocument, visit } from 'yaml';
import type { Document, Node, Pair, YAMLMap } from 'yaml';
import type { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { withoutPrompts } from './pastedText.ts';
import { type SourceLocation, locatedError } from './sourceLocation.ts';

/** The maximum size of a YAML file, in characters. */
export const YAML_SIZE_MAX = 1_048_576;
/** The maximum number of nodes in a tree, after aliases are expanded. */
const YAML_NODES_MAX = 50_000;
/** The maximum nesting depth of a tree. */
const YAML_DEPTH_MAX = 64;
/** The maximum indentation of a line, and the maximum nesting of brackets: see `boundDepth`. */
const COLUMN_MAX = 128;
const BRACKETS_MAX = 128;

export type YamlScalar = string | number | boolean | null;

export interface YamlLeaf {
  readonly kind: 'scalar';
  readonly line: number;
  readonly value: YamlScalar;
}

/**
 * A scalar from a file, which tracks whether its value was read. Scalars that importers create are plain objects, and
 * count as read.
 */
class WatchedLeaf implements YamlLeaf {
  readonly kind = 'scalar';
  readonly line: number;
  /** The value and its read flag, shared with all copies of this scalar. */
  readonly state: { readonly value: YamlScalar; isRead: boolean };

  constructor(line: number, state: WatchedLeaf['state']) {
    this.line = line;
    this.state = state;
  }

  get value(): YamlScalar {
    this.state.isRead = true;
    return this.state.value;
  }
}

/** Returns a scalar's value without marking it as read. */
export const peek = (leaf: YamlLeaf): YamlScalar => (leaf instanceof WatchedLeaf ? leaf.state.value : leaf.value);

/**
 * Returns all keys and values of a tree, one per line, without marking them as read. Skips the top-level key `except`.
 */
export const flattenToText = (value: YamlValue | undefined, except?: string): string => {
  if (value === undefined) return '';
  if (value.kind === 'scalar') return String(peek(value));
  if (value.kind === 'list') return value.items.map((item) => flattenToText(item)).join('\n');
  return [...value.entries]
    .map(([key, entry]) => (key === except ? '' : `${key}\n${flattenToText(entry.value)}`))
    .join('\n');
};

export const isUnread = (leaf: YamlLeaf): boolean => leaf instanceof WatchedLeaf && !leaf.state.isRead;

/** Returns a copy of a scalar with another line number. The copy shares the original's read flag. */
export const leafAt = (leaf: YamlLeaf, line: number): YamlLeaf =>
  leaf instanceof WatchedLeaf ? new WatchedLeaf(line, leaf.state) : { ...leaf, line };

/** Marks every scalar in `value` as read, when the importer has handled the value as a whole. */
export const markRead = (value: YamlValue | undefined): void => {
  if (value instanceof WatchedLeaf) value.state.isRead = true;
  else if (value?.kind === 'list') for (const item of value.items) markRead(item);
  else if (value?.kind === 'map') for (const entry of value.entries.values()) markRead(entry.value);
};

export type YamlValue =
  | YamlLeaf
  | { readonly kind: 'list'; readonly line: number; readonly items: readonly YamlValue[] }
  | YamlMap;

export interface YamlEntry {
  /** Line of the key. */
  readonly line: number;
  readonly value: YamlValue;
  /** The value's own tag, such as `!override`; missing if it has none. */
  readonly tag?: string;
  /** The earlier values of a repeated key. */
  readonly replaced?: readonly YamlValue[];
}

export interface YamlMap {
  readonly kind: 'map';
  readonly line: number;
  readonly entries: ReadonlyMap<string, YamlEntry>;
}

/** Builds the one-line error of an importer. */
export const yamlError = (file: string, line: number, key: string, message: Sentence): ScenarioError =>
  locatedError({ line, key }, file, message);

/** Parses a single YAML document. Throws `ScenarioError` if it is invalid, or empty and so has nothing to deploy. */
export const readYaml = (given: string, file: string): YamlValue => {
  const text = cleaned(given);
  boundText(text, file);
  const lines = new LineCounter();
  const document = parseDocument(text, { ...OPTIONS, lineCounter: lines });
  refuseBroken(document, lines, file);
  if (document.contents === null) throw yamlError(file, 1, 'file', said`is empty`);
  return new TreeBuilder(file, lines, document).build(document.contents, '(top)', 0);
};

/** Like `readYaml`, but a duplicate key is an error. */
export const readStrictYaml = (text: string, file: string): YamlValue => {
  const tree = readYaml(text, file);
  const [place] = repeatedKeys(tree);
  if (place !== undefined) throw locatedError(place, file, said`is specified twice`);
  return tree;
};

/** Returns the location of the last occurrence of each duplicate key. */
export const repeatedKeys = (tree: YamlValue, path: string = ''): readonly SourceLocation[] => {
  if (tree.kind === 'scalar') return [];
  if (tree.kind === 'list') return tree.items.flatMap((item, index) => repeatedKeys(item, `${path}[${index}]`));
  return [...tree.entries].flatMap(([name, { line, value, replaced }]) => {
    const key = path === '' ? name : `${path}.${name}`;
    return replaced === undefined ? repeatedKeys(value, key) : [{ line, key }];
  });
};

/** Parses all non-empty documents of a YAML file. The size limits apply to all documents together. */
export const readYamlDocuments = (given: string, file: string): readonly YamlValue[] => {
  const text = cleaned(given);
  boundText(text, file);
  const lines = new LineCounter();
  let nodes = 0;
  return [...parseAllDocuments(text, { ...OPTIONS, lineCounter: lines })].flatMap((document) => {
    refuseBroken(document, lines, file);
    if (document.contents === null || (isScalar(document.contents) && document.contents.value === null)) return [];
    const builder = new TreeBuilder(file, lines, document, nodes);
    const tree = builder.build(document.contents, '(top)', 0);
    ({ nodes } = builder);
    return [tree];
  });
};

/** Parser options. `TreeBuilder` detects duplicate keys, because the library's check takes quadratic time. */
const OPTIONS = { prettyErrors: false, version: '1.2', uniqueKeys: false } as const;

/** Removes pasted prompts, and converts lone carriage returns, which end a line in YAML but not in the library. */
const cleaned = (text: string): string => withoutPrompts(text.replace(/\r(?!\n)/g, '\n'));

export const tooLarge = (file: string): ScenarioError =>
  yamlError(file, 1, 'file', said`larger than ${YAML_SIZE_MAX} characters`);

const boundText = (text: string, file: string): void => {
  if (text.length > YAML_SIZE_MAX) throw tooLarge(file);
  const fence = /^\uFEFF?```/m.exec(text);
  if (fence !== null)
    throw yamlError(
      file,
      text.slice(0, fence.index).split('\n').length,
      'YAML',
      said`is a Markdown code fence; remove it`,
    );
  boundDepth(text, file);
  refuseNonBreakingSpaces(text, file);
};

const refuseBroken = (document: Document.Parsed, lines: LineCounter, file: string): void => {
  const [problem] = document.errors;
  if (problem === undefined) return;
  const { line } = lines.linePos(openingOf(document, problem) ?? problem.pos[0]);
  const message = problem.code === 'MULTIPLE_DOCS' ? 'more than one document' : firstLine(problem.message);
  throw yamlError(file, Math.max(line, 1), 'YAML', message);
};

/** Returns where a quotation that is never closed begins. The library reports where it stopped looking for the end. */
const openingOf = (
  document: Document.Parsed,
  { code, pos: [at] }: Document.Parsed['errors'][number],
): number | null => {
  let start: number | null = null;
  if (code === 'MISSING_CHAR')
    visit(document, {
      Scalar: (_key, { type, range }) => {
        if (type?.startsWith('QUOTE') === true && range && range[0] < at && at <= range[1]) [start] = range;
      },
    });
  return start;
};

/**
 * Rejects text that is nested too deeply, because the YAML library is recursive and a stack overflow could crash the
 * process. The check runs on the unparsed text, so it is slightly too strict: brackets inside quotes count too, and no
 * line may be indented by more than `COLUMN_MAX`.
 */
const boundDepth = (text: string, file: string): void => {
  let brackets = 0;
  const lines = text.split('\n');
  for (const [index, line] of lines.entries()) {
    const prefix = /^\s*(?:(?:[-?:]|[&!]\S*)[ \t]+)*/.exec(line)?.[0] ?? '';
    if (prefix.length > COLUMN_MAX)
      throw yamlError(file, index + 1, 'YAML', said`is indented beyond column ${COLUMN_MAX}`);
    for (const character of line) {
      if (character === '[' || character === '{') brackets += 1;
      else if ((character === ']' || character === '}') && brackets > 0) brackets -= 1;
      if (brackets > BRACKETS_MAX) {
        throw yamlError(file, index + 1, 'YAML', said`brackets are nested more than ${BRACKETS_MAX} deep`);
      }
    }
  }
};

/**
 * Rejects misplaced non-breaking spaces. They come from web pages and word processors, and look like spaces, but YAML
 * reads them as text.
 */
const refuseNonBreakingSpaces = (text: string, file: string): void => {
  const { index } = /^[ \u00a0]*\u00a0|^[^\n#'"]*:\u00a0/m.exec(text) ?? {};
  if (index === undefined) return;
  throw yamlError(
    file,
    text.slice(0, index).split('\n').length,
    'YAML',
    said`has a non-breaking space (U+00A0) instead of a regular space; retype it`,
  );
};

const firstLine = (message: string): string => message.split('\n', 1)[0] ?? message;

/** Converts the YAML library's nodes to a `YamlValue` tree. It expands aliases, and limits the size and depth. */
class TreeBuilder {
  private readonly file: string;
  private readonly lines: LineCounter;
  private readonly document: Document.Parsed;
  /** The alias targets that are currently being expanded, to detect recursive aliases. */
  private readonly open: Set<Node> = new Set();
  /** The number of nodes built so far. */
  nodes: number;

  /** `nodes` is the node count of the file's earlier documents. */
  constructor(file: string, lines: LineCounter, document: Document.Parsed, nodes: number = 0) {
    this.file = file;
    this.lines = lines;
    this.document = document;
    this.nodes = nodes;
  }

  build(node: unknown, key: string, depth: number): YamlValue {
    const line = this.lineOf(node);
    this.nodes += 1;
    if (this.nodes > YAML_NODES_MAX) {
      throw yamlError(this.file, line, key, said`more than ${YAML_NODES_MAX} values once aliases are expanded`);
    }
    if (depth > YAML_DEPTH_MAX)
      throw yamlError(this.file, line, key, said`nested more than ${YAML_DEPTH_MAX} levels deep`);
    if (isAlias(node)) {
      return this.expand(node, key, (target) => this.build(target, key, depth + 1));
    }
    if (isMap(node)) return this.buildMap(node, key, depth);
    if (isSeq(node)) {
      const items = node.items.map((item, index) => this.build(item, `${key}[${index}]`, depth + 1));
      return { kind: 'list', line, items };
    }
    if (isScalar(node)) return new WatchedLeaf(line, { value: scalar(node.value), isRead: false });
    return { kind: 'scalar', line, value: null };
  }

  private expand<Result>(node: Node, key: string, use: (target: Node) => Result): Result {
    const target = isAlias(node) ? node.resolve(this.document) : node;
    const line = this.lineOf(node);
    if (target === undefined) throw yamlError(this.file, line, key, said`refers to an undefined anchor`);
    if (this.open.has(target)) throw yamlError(this.file, line, key, said`alias contains itself`);
    this.open.add(target);
    const result = use(target);
    this.open.delete(target);
    return result;
  }

  private buildMap(node: YAMLMap, key: string, depth: number): YamlMap {
    const entries = new Map<string, YamlEntry>();
    const replaced = new Map<string, YamlValue[]>();
    const merged: YamlMap[] = [];
    for (const pair of node.items as readonly Pair[]) {
      const name = this.keyText(pair.key, key);
      const path = key === '(top)' ? name : `${key}.${name}`;
      if (name === '<<') {
        merged.push(...this.mergeSources(pair.value, path, depth));
        continue;
      }
      const before = entries.get(name);
      const earlier = replaced.get(name) ?? [];
      if (before !== undefined) earlier.push(before.value);
      replaced.set(name, earlier);
      const { tag } = (pair.value ?? {}) as Partial<Node>;
      entries.set(name, {
        line: this.lineOf(pair.key),
        value: this.build(pair.value, path, depth + 1),
        ...(tag === undefined ? {} : { tag }),
        ...(before === undefined ? {} : { replaced: earlier }),
      });
    }
    for (const source of merged) {
      for (const [name, entry] of source.entries) if (!entries.has(name)) entries.set(name, entry);
    }
    return { kind: 'map', line: this.lineOf(node), entries };
  }

  private mergeSources(node: unknown, path: string, depth: number): readonly YamlMap[] {
    const value = this.build(node, path, depth + 1);
    const sources = value.kind === 'list' ? value.items : [value];
    return sources.map((source) => {
      if (source.kind !== 'map') throw yamlError(this.file, value.line, path, said`only maps can be merged`);
      return source;
    });
  }

  private keyText(node: unknown, parent: string): string {
    const target = isAlias(node) ? node.resolve(this.document) : node;
    if (!isScalar(target))
      throw yamlError(this.file, this.lineOf(node), parent, said`has a key that is not a plain string`);
    return String(scalar(target.value));
  }

  private lineOf(node: unknown): number {
    const range = (node as Node | null | undefined)?.range;
    return range === null || range === undefined ? 1 : Math.max(1, this.lines.linePos(range[0]).line);
  }
}

const scalar = (value: unknown): YamlScalar =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' || value === null
    ? value
    : String(value);

/** Returns the entry at `path`, or null if there is none. */
export const entryAt = (from: YamlValue | undefined, ...path: readonly string[]): YamlEntry | null => {
  let value = from;
  let entry: YamlEntry | null = null;
  for (const name of path) {
    entry = value?.kind === 'map' ? (value.entries.get(name) ?? null) : null;
    value = entry?.value;
  }
  return entry;
};

/** Returns the scalar at `path` as a string, or '' if there is none. */
export const textAt = (from: YamlValue | undefined, ...path: readonly string[]): string => {
  const value = path.length === 0 ? from : entryAt(from, ...path)?.value;
  return value?.kind === 'scalar' && value.value !== null ? String(value.value) : '';
};

/** Returns the items of the list at `path`, or an empty list if there is none. */
export const itemsAt = (from: YamlValue | undefined, ...path: readonly string[]): readonly YamlValue[] => {
  const value = entryAt(from, ...path)?.value;
  return value?.kind === 'list' ? value.items : [];
};
