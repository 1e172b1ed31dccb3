/** The channels on which a script may publish. No node notes those messages, so only its source shows them. */
import type { Bytes } from '../../../engine/index.ts';

/** The groups are a literal channel, or the table and index that hold it. None matches if the script computes it. */
const PUBLISH = /["']s?publish["'](?:\s*,\s*(?:["']([^"'\\]*)["']|(KEYS|ARGV)\[(\d+)\])\s*,)?/gi;

/** Null stands for any channel. `argv`: the EVAL or EVALSHA; null for a library of functions. */
export const scriptChannels = (source: Bytes, argv: readonly Bytes[] | null): readonly (Bytes | null)[] =>
  [...source.matchAll(PUBLISH)].map(([, literal, table, index]) => {
    if (table === undefined || argv === null) return (literal as Bytes | undefined) ?? null;
    return argv[2 + Number(index) + (table.toUpperCase() === 'ARGV' ? Number(argv[2]) : 0)] ?? null;
  });
