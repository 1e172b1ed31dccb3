/**
 * Reads and changes a part of a YAML text by paths. Only the lines of a changed value differ afterwards.
 *
 * Invariant: a change is made only if the new text parses to the wanted value. A collection that is reached through an
 * alias or a merge key is changed at its anchor, so every other alias of that anchor changes too.
 */
import {
  type Document,
  type Node,
  type Pair,
  isAlias,
  isCollection,
  isMap,
  isPair,
  isScalar,
  isSeq,
  parseAllDocuments,
} from 'yaml';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type YamlValue, readYamlDocuments } from '../yamlTree.ts';
import { type Collection, additions, blockLines, removal, replacements } from './yamlSplices.ts';

export type YamlPath = readonly (string | number)[];

/** Where a YAML text is kept: in a file, or in a scalar of another text. */
interface Store {
  read(): string;
  write(text: string): boolean;
  /** A cache of the most recently parsed text and its documents. */
  parsed?: { readonly text: string; readonly trees: readonly YamlValue[] };
}

export class YamlEdit {
  private readonly store: Store;
  /** The path of the node that this editor points to. The first element is a document index. */
  private readonly root: YamlPath;

  private constructor(store: Store, root: YamlPath) {
    this.store = store;
    this.root = root;
  }

  /** Creates an editor for the first document of `given`, which must be valid YAML, as any imported file is. */
  static of(given: string): YamlEdit {
    let text = given;
    const write = (changed: string): boolean => {
      text = changed;
      return true;
    };
    return new YamlEdit({ read: () => text, write }, [0]);
  }

  /** Returns the whole YAML text, including all edits. */
  toString(): string {
    return this.store.read();
  }

  /** Returns an editor for each non-empty document in the text. */
  documents(): readonly YamlEdit[] {
    return this.trees().map((_, index) => new YamlEdit(this.store, [index]));
  }

  addDocument(value: unknown): boolean {
    const text = this.toString();
    return this.store.write([text.trimEnd(), '---', ...blockLines(text, value, 0), ''].join('\n'));
  }

  /** Returns an editor for the node at `path`, which need not exist yet. */
  at(...path: YamlPath): YamlEdit {
    return new YamlEdit(this.store, [...this.root, ...path]);
  }

  /** Returns an editor for the YAML text embedded in this scalar. */
  embedded(): YamlEdit {
    return new YamlEdit({ read: () => this.scalar() ?? '', write: (text) => this.rewrite([], text) }, [0]);
  }

  /** Returns the value at `path` with aliases and merge keys resolved, or undefined if it is missing. */
  value(path: YamlPath = []): YamlValue | undefined {
    return valueAt(this.trees(), [...this.root, ...path]);
  }

  /** Whether there is a value other than null. */
  has(path: YamlPath = []): boolean {
    const value = this.value(path);
    return value !== undefined && (value.kind !== 'scalar' || value.value !== null);
  }

  /** The text of a scalar; null if there is none. */
  scalar(path: YamlPath = []): string | null {
    const value = this.value(path);
    return value?.kind === 'scalar' && value.value !== null ? String(value.value) : null;
  }

  /**
   * Returns the strings of the list at `path`, treating a scalar as a one-item list. Returns null for anything else.
   */
  texts(path: YamlPath = []): readonly string[] | null {
    const scalar = this.scalar(path);
    return scalar !== null ? [scalar] : this.isList(path) ? this.items(path).map((item) => item.scalar() ?? '') : null;
  }

  isList(path: YamlPath = []): boolean {
    return this.value(path)?.kind === 'list';
  }

  items(path: YamlPath = []): readonly YamlEdit[] {
    const value = this.value(path);
    return value?.kind === 'list' ? value.items.map((_, index) => this.at(...path, index)) : [];
  }

  keys(path: YamlPath = []): readonly string[] {
    const value = this.value(path);
    return value?.kind === 'map' ? [...value.entries.keys()] : [];
  }

  /**
   * Sets a value, creating missing parent maps. An alias or merged entry is overridden locally, without changing its
   * anchor. A map is merged into an existing map. Returns false if an existing value has an incompatible type.
   */
  set(path: YamlPath, value: unknown): boolean {
    return this.put([...this.root, ...path], value, false);
  }

  /** Like `set`, but if the value comes from a YAML alias or merge key, edits the anchor that it refers to. */
  rewrite(path: YamlPath, value: unknown): boolean {
    return this.put([...this.root, ...path], value, true);
  }

  /** Appends to a list, which is created if it is missing. */
  append(path: YamlPath, item: unknown): boolean {
    return this.isList(path)
      ? this.set([...path, this.items(path).length], item)
      : !this.has(path) && this.set(path, [item]);
  }

  /** Sets or appends an item of a list. A list that comes from an anchor is copied first. */
  setItem(path: YamlPath, index: number, item: unknown): boolean {
    return this.set(
      path,
      this.items(path)
        .map((edit) => plainOf(edit.value()))
        .toSpliced(index, 1, item),
    );
  }

  remove(path: YamlPath): boolean {
    return this.drop([...this.root, ...path]);
  }

  private trees(text: string = this.toString()): readonly YamlValue[] {
    if (this.store.parsed?.text !== text) this.store.parsed = { text, trees: readYamlDocuments(text, '') };
    return this.store.parsed.trees;
  }

  private put(path: YamlPath, value: unknown, isAtAnchor: boolean): boolean {
    if (matches(valueAt(this.trees(), path), value)) return true;
    const text = this.toString();
    const { parent, item, node, rest } = locate(text, path, isAtAnchor);
    const wanted = rest.reduceRight((inner, key) => (typeof key === 'number' ? [inner] : { [key]: inner }), value);
    const commit = (candidates: readonly string[]): boolean =>
      this.commit(candidates, (trees) => matches(valueAt(trees, path), value));
    const isFilled = isCollection(node) && node.items.length > 0;
    if (isFilled && rest.length === 0) return this.putEach(path, node, value, isAtAnchor);
    if (isFilled) {
      const [key] = rest;
      const [inner] = Object.values(wanted as object);
      return (
        isSeq(node) === (typeof key === 'number') &&
        commit(additions(text, node, typeof key === 'string' ? key : null, inner))
      );
    }
    if (rest.length > 0 && isScalar(node) && node.value !== null) return false;
    if (parent !== null) return commit(replacements(text, parent, item, wanted));
    // The text has no content, or only `{}`.
    const [from = text.length, to = text.length] = node?.range ?? [];
    const before = text.slice(0, from).replace(/(?<=[^\n])$/, '\n');
    return commit([before + blockLines(text, wanted, 0).join('\n') + (text.slice(to) || '\n')]);
  }

  /** Changes a collection item by item, so that unchanged items keep their source lines. */
  private putEach(path: YamlPath, node: Collection, value: unknown, isAtAnchor: boolean): boolean {
    if (typeof value !== 'object' || value === null || isSeq(node) !== Array.isArray(value)) return false;
    if (!Array.isArray(value))
      return Object.entries(value).every(([key, item]) => this.put([...path, key], item, isAtAnchor));
    return (
      value.every((item, index) => this.put([...path, index], item, isAtAnchor)) &&
      node.items.slice(value.length).every(() => this.drop([...path, value.length]))
    );
  }

  private drop(path: YamlPath): boolean {
    if (valueAt(this.trees(), path) === undefined) return true;
    const text = this.toString();
    const { parent, item } = locate(text, path.slice(0, -1), true, path.at(-1));
    return parent !== null && item !== null && this.commit([removal(text, parent, item)], () => true);
  }

  private commit(candidates: readonly string[], isRight: (trees: readonly YamlValue[]) => boolean): boolean {
    const found = candidates.find((text) => {
      try {
        return isRight(this.trees(text));
      } catch (error) {
        if (error instanceof ScenarioError) return false;
        throw error;
      }
    });
    return found !== undefined && this.store.write(found);
  }
}

const valueAt = (trees: readonly YamlValue[], path: YamlPath): YamlValue | undefined =>
  path.reduce<YamlValue | undefined>(
    (value, key) =>
      value?.kind === 'map'
        ? value.entries.get(String(key))?.value
        : value?.kind === 'list' && typeof key === 'number'
          ? value.items[key]
          : undefined,
    { kind: 'list', line: 1, items: trees },
  );

const plainOf = (value: YamlValue | undefined): unknown => {
  if (value?.kind === 'list') return value.items.map(plainOf);
  return value?.kind === 'map'
    ? Object.fromEntries([...value.entries].map(([key, entry]) => [key, plainOf(entry.value)]))
    : value?.value;
};

/** Whether a parsed value matches `value`. A number matches its string form, and a map may have extra keys. */
const matches = (found: YamlValue | undefined, value: unknown): boolean => {
  if (Array.isArray(value))
    return (
      found?.kind === 'list' &&
      found.items.length === value.length &&
      value.every((item, index) => matches(found.items[index], item))
    );
  if (typeof value === 'object' && value !== null)
    return (
      found?.kind === 'map' &&
      Object.entries(value).every(([key, item]) => matches(found.entries.get(key)?.value, item))
    );
  return (
    found?.kind === 'scalar' &&
    (found.value === value || (typeof found.value === 'number' && String(found.value) === value))
  );
};

/** The deepest existing node on a path. */
interface Located {
  /** The collection that contains the node, or null for the root of a document. */
  readonly parent: Collection | null;
  /** The node's key-value pair if the parent is a map, or the node itself if the parent is a list. */
  readonly item: Pair | Node | null;
  readonly node: Node | null;
  /** The remainder of the path, which does not exist below the node. */
  readonly rest: YamlPath;
}

/**
 * Finds the deepest existing YAML node on a path. Aliases along the path are followed. An alias at the last key is
 * followed only if `isAtAnchor` is set. If `child` is given, the result is that entry of the node.
 */
const locate = (text: string, [index, ...path]: YamlPath, isAtAnchor: boolean, child?: string | number): Located => {
  const document = [...parseAllDocuments(text, { version: '1.2', uniqueKeys: false })].filter(
    ({ contents }) => contents !== null && !(isScalar(contents) && contents.value === null),
  )[Number(index)];
  let found: Located = { parent: null, item: null, node: document?.contents ?? null, rest: path };
  if (document === undefined) return found;
  for (const [depth, key] of path.entries()) {
    const isFollowed = isAtAnchor || depth < path.length - 1;
    const next = childOf(document, found.node, key, isFollowed);
    if (next === null) return found;
    const node = (isPair(next.item) ? next.item.value : next.item) as Node | null;
    const target = isFollowed && isAlias(node) ? node.resolve(document) : node;
    // Follow a YAML alias only to a non-empty collection. Otherwise the edit replaces the alias itself.
    found = {
      ...next,
      node: isCollection(target) && target.items.length > 0 ? target : node,
      rest: path.slice(depth + 1),
    };
  }
  return child === undefined ? found : { ...found, parent: null, ...childOf(document, found.node, child, true) };
};

const childOf = (
  document: Document,
  node: unknown,
  key: string | number,
  isMerged: boolean,
): { readonly parent: Collection; readonly item: Pair | Node } | null => {
  const parent = isAlias(node) ? node.resolve(document) : node;
  if (isSeq<Node>(parent)) {
    const item = typeof key === 'number' ? parent.items[key] : undefined;
    return item === undefined ? null : { parent, item };
  }
  if (!isMap(parent)) return null;
  const named = (name: string): readonly Pair[] =>
    parent.items.filter((pair) => isScalar(pair.key) && String(pair.key.value) === name);
  const item = named(String(key)).at(-1);
  if (item !== undefined) return { parent, item };
  const sources = isMerged ? named('<<').flatMap(({ value }) => (isSeq(value) ? value.items : [value])) : [];
  return sources.map((source) => childOf(document, source, key, true)).find((one) => one !== null) ?? null;
};
