/**
 * Finds the YAML keys of a server, its pod or its chart that the importer did not read, and warns about them.
 *
 * Invariant: each value is read, empty, harmless according to `keyTable.ts`, or named in a warning.
 */
import { type Said, said } from '../../../../engine/core/said.ts';
import { omitted } from '../omitted.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import { type YamlValue, entryAt, isUnread, peek } from '../yamlTree.ts';
import { type KeyEffect, type KeyFormat, effectOf } from './keyTable.ts';

export interface UnreadKey extends SourceLocation {
  readonly effect: KeyEffect;
}

const EFFECTS: readonly KeyEffect[] = ['harmless', 'unknown', 'decisiveWithPeers', 'decisive'];

/** Returns the unread keys in a tree. If nothing under a key is read or harmless, only that parent key is listed. */
export const unreadIn = (tree: YamlValue, format: KeyFormat): readonly UnreadKey[] => {
  const visit = (value: YamlValue, key: string, line: number): { keys: readonly UnreadKey[]; isWhole: boolean } => {
    if (value.kind === 'scalar') {
      const text = String(peek(value) ?? '');
      if (text === '') return { keys: [], isWhole: true };
      const effect = isUnread(value) ? effectOf(format, key, text) : 'harmless';
      return effect === 'harmless' ? { keys: [], isWhole: false } : { keys: [{ line, key, effect }], isWhole: true };
    }
    if (format === 'chart' && key !== '' && isSwitchedOff(value)) return { keys: [], isWhole: false };
    const parts =
      value.kind === 'list'
        ? value.items.map((item) => visit(item, key, item.line))
        : [...value.entries].map(([name, entry]) =>
            visit(entry.value, key === '' ? name : `${key}.${name}`, entry.line),
          );
    const keys = parts.flatMap((part) => part.keys);
    const isWhole = parts.every((part) => part.isWhole);
    if (!isWhole || keys.length < 2 || key === '') return { keys, isWhole };
    const effect = EFFECTS.findLast((candidate) => keys.some((other) => other.effect === candidate)) ?? 'unknown';
    return { keys: [{ line, key, effect }], isWhole };
  };
  return [...new Map(visit(tree, '', tree.line).keys.map((key) => [key.key, key])).values()];
};

/** Whether a section of a chart's values has `enabled: false` or `create: false`. */
const isSwitchedOff = (section: YamlValue): boolean =>
  ['enabled', 'create'].some((name) => {
    const value = entryAt(section, name)?.value;
    return value?.kind === 'scalar' && peek(value) === false;
  });

/** The maximum number of keys listed in one warning. */
const NAMED_MAX = 8;

/**
 * Warns about unread keys. `hasPeers` is true if there are several servers, and `warn` receives the key to cite as the
 * location.
 */
export const warnOfUnread = (
  keys: readonly UnreadKey[],
  hasPeers: boolean,
  warn: (at: UnreadKey, message: Said) => void,
): void => {
  const isDecisive = ({ effect }: UnreadKey): boolean =>
    effect === 'decisive' || (effect === 'decisiveWithPeers' && hasPeers);
  for (const key of keys.filter(isDecisive))
    warn(key, omitted('setting', said`is not modelled, and may change the results`));
  const others = keys.filter((key) => !isDecisive(key));
  for (const [index, first] of others.entries()) {
    if (index % NAMED_MAX !== 0) continue;
    const more = others.slice(index + 1, index + NAMED_MAX).map(({ key }) => key);
    warn(first, more.length === 0 ? said`is ignored` : said`is ignored, like ${more.join(', ')}`);
  }
};
