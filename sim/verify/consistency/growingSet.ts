/**
 * Decides the linearizability of grow-only sets without a search. Of any two reads, one must contain all members of the
 * other. The reads can therefore be sorted by size, and each add placed just before the first read that saw its member.
 * This divides the calls into blocks that must take effect in order. The history is not linearizable if a call
 * completed before a call of an earlier block began.
 *
 * Invariant: the calls returned as a counterexample are not linearizable even on their own.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { Call } from '../../world/client/call.ts';
import { endOf, grouped } from './model.ts';
import { itemsOf } from './models.ts';

/**
 * Returns a counterexample, or an empty list if the set's history is linearizable. Returns null if a member was added
 * twice, which needs a search.
 */
export const decideSet = (calls: readonly Call[]): readonly Call[] | null => {
  const adds = grouped(calls, ({ argument }) => argument ?? undefined);
  for (const sameMember of adds.values()) if (sameMember.length > 1) return null;
  const reads = calls
    .filter(({ what }) => what === 'read')
    .sort((left, right) => itemsOf(left.result).length - itemsOf(right.result).length);
  const levels = new Map<Bytes, number>();
  let level = 0;
  let last: ReadonlySet<Bytes> = new Set();
  const blocks = new Map<Call, number>();
  for (const [index, read] of reads.entries()) {
    const found = new Set(itemsOf(read.result));
    if (found.size > last.size) level += 2;
    for (const member of last) {
      if (!found.has(member))
        return restrictToMembers(reads.slice(index - 1, index + 1), [member, ...firstBeyond(found, last)], adds);
    }
    for (const member of found) {
      if (!adds.has(member)) return [read];
      if (!last.has(member)) levels.set(member, level - 1);
    }
    blocks.set(read, level);
    last = found;
  }
  for (const [member, [add]] of adds) if (add !== undefined) blocks.set(add, levels.get(member) ?? level + 1);
  return outOfOrder(calls, blocks, reads, adds);
};

/** One member that `one` has and `other` lacks, if there is any. */
const firstBeyond = (one: ReadonlySet<Bytes>, other: ReadonlySet<Bytes>): readonly Bytes[] => {
  for (const member of one) if (!other.has(member)) return [member];
  return [];
};

/** Returns the calls with their results restricted to `members`, plus the calls that added those members. */
const restrictToMembers = (
  calls: readonly Call[],
  members: readonly Bytes[],
  adds: ReadonlyMap<Bytes, readonly Call[]>,
): readonly Call[] => {
  const those = calls.map((call) =>
    call.what === 'read' ? { ...call, result: itemsOf(call.result).filter((item) => members.includes(item)) } : call,
  );
  const known = new Set<Call>(those);
  return [...those, ...members.flatMap((member) => adds.get(member) ?? []).filter((add) => !known.has(add))];
};

/**
 * Looks for two calls whose timing contradicts the order in `blocks`: the call that must come second ended before the
 * other began. Returns both with the reads that prove the order, or an empty list.
 */
const outOfOrder = (
  calls: readonly Call[],
  blocks: ReadonlyMap<Call, number>,
  reads: readonly Call[],
  adds: ReadonlyMap<Bytes, readonly Call[]>,
): readonly Call[] => {
  const blockOf = (call: Call): number => blocks.get(call) ?? 0;
  let begun: Call | null = null;
  const sorted = [...calls].sort((left, right) => blockOf(left) - blockOf(right));
  for (let index = 0; index < sorted.length;) {
    const block = blockOf(sorted[index] as Call);
    const from = index;
    for (; index < sorted.length && blockOf(sorted[index] as Call) === block; index++) {
      const call = sorted[index] as Call;
      if (begun !== null && endOf(call) < begun.invokedAt) {
        const earlier = begun;
        const between = reads.filter((read) => blockOf(read) >= blockOf(earlier) && blockOf(read) <= block);
        const shown = [...new Set([earlier, call, ...between.slice(0, 1), ...between.slice(-1)])];
        const [first, last] = [between[0], between.at(-1)].map((read) => new Set(itemsOf(read?.result ?? null)));
        const members = [earlier.argument, call.argument, ...firstBeyond(last ?? new Set(), first ?? new Set())];
        return restrictToMembers(shown, [...new Set(members.filter((member) => member !== null))], adds);
      }
    }
    for (let at = from; at < index; at++) {
      const call = sorted[at] as Call;
      if (begun === null || call.invokedAt > begun.invokedAt) begun = call;
    }
  }
  return [];
};
