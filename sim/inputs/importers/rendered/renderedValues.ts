/** Helm values reconstructed from rendered manifests, each with its source file and line. */
import { withLineOffset } from '../compose/composeProject.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type Values, type ValuesLayer, mergeValues } from '../helm/valuesFiles.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import type { YamlMap, YamlScalar, YamlValue } from '../yamlTree.ts';
import type { Manifest } from '../kubernetes/manifests.ts';
import type { KubernetesObjects } from '../kubernetes/kubernetesObjects.ts';
import { valuesWith } from '../kubernetes/setValues.ts';

/** Collects reconstructed values, using the Redis charts' value paths. */
export class RenderedValues {
  private readonly parts: ValuesLayer[] = [];
  private readonly reader: ComposeReader;
  private readonly set: Manifest;

  constructor({ reader }: KubernetesObjects, set: Manifest) {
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

  /** Sets the value at a dotted path. A leading dot, from an empty section name, means the top level. */
  putValue(path: string, value: YamlValue | undefined): void {
    const tree = value === undefined ? null : valuesWith(path.replace(/^\./, ''), value);
    if (tree !== null) this.parts.push(this.partOf(tree));
  }

  merged(): Values {
    return mergeValues(this.parts);
  }

  /**
   * Pairs Helm values with their source file. Their line numbers count across all manifest files, so they are converted
   * to line numbers within that file.
   */
  private partOf(tree: YamlMap): ValuesLayer {
    const { file = this.set.file, line } = this.reader.locate<SourceLocation>({ line: tree.line, key: '' });
    return { file, tree: withLineOffset(tree, line - tree.line) };
  }
}
