/**
 * YAML text as a plain tree that remembers the line of everything, for importers whose messages name file, line and
 * key. A scalar also remembers whether its value was read, so that `unread/` can name the rest.
 *
 * The text comes from strangers, so it is bounded before and while it is read: its size, its depth, and the number of
 * nodes after aliases are expanded (which stops "billion laughs"). Aliases that contain themselves are errors, and so
 * is a second document where one is expected. Merge keys (`<<`) are expanded, explicit keys win. Of a repeated key the
 * last value is used, as by Helm and kubectl; `readStrictYaml` refuses it, as Compose and Kustomize do.
 * Every error is a `ScenarioError` of one line: `file:line: key: message`.
 *
 * Source: YAML 1.2 core schema, as Docker Compose reads it; merge keys of yaml.org/type/merge.html.
 */
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, parseDocument } from 'yaml';
import type { Document, Node, Pair, YAMLMap } from 'yaml';
import type { ScenarioError } from '../../engine/core/errors.ts';
import { type Sentence, said } from '../../engine/core/said.ts';
import { withoutPrompts } from './pastedText.ts';
import { type Place, placedError } from './placed.ts';

/** Characters of a file at most. */
export const YAML_SIZE_MAX = 1_048_576;
/** Nodes of the tree at most, after aliases are expanded. */
const YAML_NODES_MAX = 50_000;
/** Depth of the tree at most. */
const YAML_DEPTH_MAX = 64;
/** Largest indentation of a line, and number of brackets open at once: see `boundDepth`. */
const COLUMN_MAX = 128;
const BRACKETS_MAX = 128;

export type YamlScalar = string | number | boolean | null;

export interface YamlLeaf {
  readonly kind: 'scalar';
  readonly line: number;
  readonly value: YamlScalar;
}

/** A scalar of a file. One that an importer makes up is a plain object, and counts as read. */
class WatchedLeaf implements YamlLeaf {
  readonly kind = 'scalar';
  readonly line: number;
  /** Shared with its copies. */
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

/** Its value, which does not count as read. */
export const peek = (leaf: YamlLeaf): YamlScalar => (leaf instanceof WatchedLeaf ? leaf.state.value : leaf.value);

/** All keys and values, one on each line, without the key `except` at the top. They do not count as read. */
export const wordsIn = (value: YamlValue | undefined, except?: string): string => {
  if (value === undefined) return '';
  if (value.kind === 'scalar') return String(peek(value));
  if (value.kind === 'list') return value.items.map((item) => wordsIn(item)).join('\n');
  return [...value.entries].map(([key, entry]) => (key === except ? '' : `${key}\n${wordsIn(entry.value)}`)).join('\n');
};

export const isUnread = (leaf: YamlLeaf): boolean => leaf instanceof WatchedLeaf && !leaf.state.isRead;

/** The same scalar on another line. */
export const leafAt = (leaf: YamlLeaf, line: number): YamlLeaf =>
  leaf instanceof WatchedLeaf ? new WatchedLeaf(line, leaf.state) : { ...leaf, line };

/** Everything in it counts as read: the importer has accounted for it as a whole. */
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
  placedError({ line, key }, file, message);

/** Reads a text; throws `ScenarioError`. An empty file is an error too, since there is nothing to deploy. */
export const readYaml = (given: string, file: string): YamlValue => {
  const text = cleaned(given);
  boundText(text, file);
  const lines = new LineCounter();
  const document = parseDocument(text, { ...OPTIONS, lineCounter: lines });
  refuseBroken(document, lines, file);
  if (document.contents === null) throw yamlError(file, 1, 'file', said`is empty`);
  return new TreeBuilder(file, lines, document).build(document.contents, '(top)', 0);
};

/** The same, but a repeated key is an error. */
export const readStrictYaml = (text: string, file: string): YamlValue => {
  const tree = readYaml(text, file);
  const [place] = repeatedKeys(tree);
  if (place !== undefined) throw placedError(place, file, said`is specified twice`);
  return tree;
};

/** The last place of each key that a map has more than once. */
export const repeatedKeys = (tree: YamlValue, path: string = ''): readonly Place[] => {
  if (tree.kind === 'scalar') return [];
  if (tree.kind === 'list') return tree.items.flatMap((item, index) => repeatedKeys(item, `${path}[${index}]`));
  return [...tree.entries].flatMap(([name, { line, value, replaced }]) => {
    const key = path === '' ? name : `${path}.${name}`;
    return replaced === undefined ? repeatedKeys(value, key) : [{ line, key }];
  });
};

/** The documents of a file that may have several; empty ones are left out. Together they are as large as one may be. */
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

/** Duplicate keys are found below, since the library's own check needs quadratic time. */
const OPTIONS = { prettyErrors: false, version: '1.2', uniqueKeys: false } as const;

/** A carriage return alone ends a line in YAML, but not for the library. */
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
  refuseBlanks(text, file);
};

const refuseBroken = ({ errors: [problem] }: Document.Parsed, lines: LineCounter, file: string): void => {
  if (problem === undefined) return;
  const { line } = lines.linePos(problem.pos[0]);
  const message = problem.code === 'MULTIPLE_DOCS' ? 'more than one document' : firstLine(problem.message);
  throw yamlError(file, Math.max(line, 1), 'YAML', message);
};

/**
 * Refuses text that is nested too deeply: the library is recursive, and a stack overflow could end the whole process.
 * Only the text is looked at, so this is a little too strict: brackets inside quotes count too, and a line may be
 * indented by `COLUMN_MAX` at most.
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
 * A space that does not break looks like any other, and is a letter to YAML. Web pages and word processors bring them
 * along.
 */
const refuseBlanks = (text: string, file: string): void => {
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

/** Turns the library's nodes into the tree, following aliases, within the bounds. */
class TreeBuilder {
  private readonly file: string;
  private readonly lines: LineCounter;
  private readonly document: Document.Parsed;
  /** Aliases that are being expanded; one that appears again contains itself. */
  private readonly open: Set<Node> = new Set();
  /** How many there are so far. */
  nodes: number;

  /** `nodes`: those of the documents before it. */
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

/** The entry at the end of a path; null: there is none. */
export const entryAt = (from: YamlValue | undefined, ...path: readonly string[]): YamlEntry | null => {
  let value = from;
  let entry: YamlEntry | null = null;
  for (const name of path) {
    entry = value?.kind === 'map' ? (value.entries.get(name) ?? null) : null;
    value = entry?.value;
  }
  return entry;
};

/** The text there; '' if there is none. */
export const textAt = (from: YamlValue | undefined, ...path: readonly string[]): string => {
  const value = path.length === 0 ? from : entryAt(from, ...path)?.value;
  return value?.kind === 'scalar' && value.value !== null ? String(value.value) : '';
};

/** The items of a list there; none if there is no list. */
export const itemsAt = (from: YamlValue | undefined, ...path: readonly string[]): readonly YamlValue[] => {
  const value = entryAt(from, ...path)?.value;
  return value?.kind === 'list' ? value.items : [];
};
