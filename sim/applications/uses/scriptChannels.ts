/**
 * Finds the channels on which a script may publish, from its source. Nodes emit no instrumentation event for these
 * messages.
 */
import type { Bytes } from '../../../engine/index.ts';

/** Matches a PUBLISH in Lua. Captures a literal channel or a KEYS or ARGV index, and nothing for a computed channel. */
const PUBLISH = /["']s?publish["'](?:\s*,\s*(?:["']([^"'\\]*)["']|(KEYS|ARGV)\[(\d+)\])\s*,)?/gi;

/**
 * Returns the channels on which a script may publish (null means any). `argv` is the EVAL or EVALSHA request, or null
 * for a function library.
 */
export const scriptChannels = (source: Bytes, argv: readonly Bytes[] | null): readonly (Bytes | null)[] =>
  [...source.matchAll(PUBLISH)].map(([, literal, table, index]) => {
    if (table === undefined || argv === null) return (literal as Bytes | undefined) ?? null;
    return argv[2 + Number(index) + (table.toUpperCase() === 'ARGV' ? Number(argv[2]) : 0)] ?? null;
  });
