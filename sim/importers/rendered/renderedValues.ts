/** Values that are read back from manifests, each with the line in its own file. */
import { movedBy } from '../compose/composeProject.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type Part, type Values, mergeValues } from '../helm/valuesFiles.ts';
import type { Place } from '../placed.ts';
import type { YamlMap, YamlScalar, YamlValue } from '../yamlTree.ts';
import type { Manifest } from '../kubernetes/manifests.ts';
import type { Objects } from '../kubernetes/objects.ts';
import { valuesWith } from '../kubernetes/setValues.ts';

/** Gathers values by the paths that the charts for Redis have. */
export class RenderedValues {
  private readonly parts: Part[] = [];
  private readonly reader: ComposeReader;
  private readonly set: Manifest;

  constructor({ reader }: Objects, set: Manifest) {
    this.reader = reader;
    this.set = set;
    this.parts.push(this.partOf({ kind: 'map', line: set.tree.line, entries: new Map() }));
  }

  put(path: string, value: YamlScalar, line: number = this.set.tree.line): void {
    this.putValue(path, { kind: 'scalar', line, value });
  }

  putTexts(path: string, texts: readonly string[], line: number = this.set.tree.line): void {
    this.putValue(path, { kind: 'list', line, items: texts.map((value) => ({ kind: 'scalar', line, value })) });
  }

  /** A path may begin with the empty section, which is the top. */
  putValue(path: string, value: YamlValue | undefined): void {
    const tree = value === undefined ? null : valuesWith(path.replace(/^\./, ''), value);
    if (tree !== null) this.parts.push(this.partOf(tree));
  }

  merged(): Values {
    return mergeValues(this.parts);
  }

  /** With the line in its own file. */
  private partOf(tree: YamlMap): Part {
    const { file = this.set.file, line } = this.reader.placed<Place>({ line: tree.line, key: '' });
    return { file, tree: movedBy(tree, line - tree.line) };
  }
}
