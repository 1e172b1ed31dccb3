/**
 * Estimates an upper bound on the memory of all reachable Lua values. Unlike JavaScript's heap statistics, the estimate
 * is the same on every machine.
 */
import type { Tagged } from 'fengari/src/lobject.js';
import type { Table } from 'fengari/src/ltable.js';
import type { LuaClosure, LuaState } from 'fengari/src/luaTypes.js';

/** The sizes of fengari's objects in bytes, measured on Node.js 20. */
export const TABLE_SIZE = 400;
export const ENTRY_SIZE = 280;
export const CLOSURE_SIZE = 150;
export const THREAD_SIZE = 1500;
const VALUE_SIZE = 40;
const STRING_SIZE = 80;
/** Strings above this length are counted only once, however many references they have. */
const SHORT = 64;

/** fengari's type tags for Lua values. */
const STRING = 4;
const TABLE = 5;
const FUNCTION = 6;
const THREAD = 8;
const KIND_BITS = 15;

export const measureMemory = (threads: readonly LuaState[]): number => {
  const seen = new Set<unknown>(threads);
  const waiting: (LuaState | Table | LuaClosure)[] = [...threads];
  let size = 0;
  const visit = (value: Tagged | undefined): void => {
    const kind = value === undefined ? 0 : value.type & KIND_BITS;
    if (value === undefined || kind < STRING) return;
    if (kind === STRING) {
      const { length } = (value.value as { readonly realstring: Uint8Array }).realstring;
      if (length <= SHORT) size += STRING_SIZE;
      else if (!seen.has(value.value)) {
        seen.add(value.value);
        size += STRING_SIZE + length;
      }
    } else if (
      (kind === TABLE || kind === FUNCTION || kind === THREAD) &&
      typeof value.value === 'object' &&
      !seen.has(value.value)
    ) {
      seen.add(value.value);
      waiting.push(value.value as LuaState | Table | LuaClosure);
    }
  };
  visit(threads[0]?.l_G.l_registry);
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if ('strong' in next) {
      size += TABLE_SIZE + next.strong.size * ENTRY_SIZE;
      for (const { key, value } of next.strong.values()) {
        visit(key);
        visit(value);
      }
      if (next.metatable !== null && !seen.has(next.metatable)) {
        seen.add(next.metatable);
        waiting.push(next.metatable);
      }
    } else if ('stack' in next) {
      size += THREAD_SIZE + next.top * VALUE_SIZE;
      for (let index = 0; index < next.top; index++) visit(next.stack[index] as Tagged);
    } else {
      const values = next.upvals ?? next.upvalue ?? [];
      size += CLOSURE_SIZE + values.length * VALUE_SIZE;
      for (const value of values) visit(value);
    }
  }
  return size;
};
