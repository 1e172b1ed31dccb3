/** Parses the text of a script or function, as V8 has compiled it. */
import { type AnyNode, type Options, parse } from 'acorn';

const OPTIONS: Options = {
  ecmaVersion: 'latest',
  ranges: true,
  checkPrivateFields: false,
  allowSuperOutsideMethod: true,
  allowImportExportEverywhere: true,
  allowReturnOutsideFunction: true,
  allowAwaitOutsideFunction: true,
};

export type Parents = ReadonlyMap<AnyNode, AnyNode>;

const isNode = (value: unknown): value is AnyNode => typeof (value as AnyNode | null)?.type === 'string';

/** Maps each node below `root` to its parent. */
export const parentsIn = (root: AnyNode): Parents => {
  const [parents, nodes] = [new Map<AnyNode, AnyNode>(), [root]];
  for (const node of nodes)
    for (const child of Object.values(node).flat()) {
      if (!isNode(child)) continue;
      parents.set(child, node);
      nodes.push(child);
    }
  return parents;
};

export const tryParsing = (text: string): AnyNode | undefined => {
  try {
    return parse(text, OPTIONS);
  } catch {
    return undefined;
  }
};

export const wordsIn = (text: string): readonly string[] => text.match(/[\p{ID_Start}$_][\p{ID_Continue}$]*/gu) ?? [];
