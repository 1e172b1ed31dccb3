/** Finds the data without an expiry to which each later call adds. That is shown, and fails nothing. */
import type { Bytes } from '../../../engine/index.ts';
import { patternFor } from '../../../sim/applications/traps/passage.ts';
import { forEveryKey, primariesOf } from './expiries.ts';
import type { OutageSteps } from './outageSteps.ts';
import { someText } from './sweepText.ts';
import type { CommandResult } from './wire.ts';

interface Size {
  /** Counts keys, their elements, and the bytes of strings. Unlike memory, it grows with each addition. */
  readonly items: number;
  readonly bytes: number;
}

/** The size of what never expires, by key pattern. */
export type Sizes = ReadonlyMap<string, Size>;

export interface Growth {
  readonly pattern: string;
  /** The average for one call. */
  readonly bytes: number;
}

const LIST_SIZES = forEveryKey(
  `local c=({string='STRLEN',list='LLEN',set='SCARD',zset='ZCARD',hash='HLEN',stream='XLEN'})[r('TYPE',k).ok] if c and r('PTTL',k)<0 then o[#o+1]={k,r(c,k),r('MEMORY','USAGE',k,'SAMPLES',0),#r('DUMP',k)} end`,
);
const TRIMMING = /^(?:[lx]trim|zremrange\w+)$/;
const BYTES_PER_KB = 1000;

const keyPatternOf = (key: Bytes): string => patternFor({ name: 'get', keys: [key] }).slice('GET '.length) || '*';

export const measureLasting = async (steps: OutageSteps): Promise<Sizes> => {
  const sizes = new Map<string, Size>();
  for (const name of primariesOf(steps.world)) {
    const reply = await steps.ask(name, 'EVAL', LIST_SIZES, '0');
    for (const [key, count, memory, dumped] of (Array.isArray(reply) ? reply : []) as [Bytes, ...number[]][]) {
      const { items = 0, bytes = 0 } = sizes.get(keyPatternOf(key)) ?? {};
      // Memory is allocated in blocks, and a dump is compressed, so either may miss an addition.
      sizes.set(keyPatternOf(key), {
        items: items + 1 + (count ?? 0),
        bytes: bytes + Math.max(memory ?? 0, dumped ?? 0),
      });
    }
  }
  return sizes;
};

/** `sizes` were measured before the first call and after each. A key that the calls also trim has a limit. */
export const growthIn = (sizes: readonly Sizes[], results: readonly CommandResult[]): readonly Growth[] => {
  const trimmed = new Set(
    results
      .filter(
        ({ command: { name, argv } }) =>
          TRIMMING.test(name) || (name === 'xadd' && argv.some((word) => /^(?:maxlen|minid)$/i.test(word))),
      )
      .flatMap(({ keys }) => keys.map(keyPatternOf)),
  );
  return [...(sizes.at(-1) ?? [])]
    .filter(([pattern]) => !trimmed.has(pattern))
    .flatMap(([pattern, last]) => {
      const counts = sizes.map((one) => one.get(pattern)?.items ?? 0);
      const bytes = (last.bytes - (sizes[0]?.get(pattern)?.bytes ?? 0)) / (sizes.length - 1);
      return counts.every((count, index) => count > (counts[index - 1] ?? -1))
        ? { pattern, bytes: Math.max(1, Math.round(bytes)) }
        : [];
    })
    .sort((left, right) => right.bytes - left.bytes);
};

export const growthLines = (growth: readonly Growth[]): readonly string[] => {
  const bytes = growth.reduce((sum, one) => sum + one.bytes, 0);
  const size = bytes < BYTES_PER_KB ? `${bytes} B` : `${Number((bytes / BYTES_PER_KB).toFixed(1))} kB`;
  const patterns = someText(growth.map(({ pattern }) => pattern));
  return growth.length === 0 ? [] : [`Growth: each call adds about ${size} that never expires, in ${patterns}.`];
};
