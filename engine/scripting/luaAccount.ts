/**
 * Accounts for the memory of an interpreter's scripts, and for work done outside Lua instructions. A JavaScript process
 * crashes when its heap is full, so a script gets Lua's out-of-memory error well before that.
 *
 * Invariant: the memory in use at the last measurement, plus all allocations since, is an upper bound on the memory in
 * use now.
 */
import type { LuaState } from 'fengari/src/luaTypes.js';
import { measureMemory } from './luaMemory.ts';
import { lua } from './luaModules.ts';
import { pushUncounted, raisePlain } from './luaStack.ts';
import { toLua } from './luaText.ts';

/** The memory limit for scripts in bytes, as estimated by `luaMemory.ts`. Redis itself has no such limit. */
const MEMORY_MAX: number = 512 * 1024 * 1024;
/** The allocation total above which the memory that is still reachable is measured. */
const MEASURED_FROM = MEMORY_MAX * 1.5;
/** Allocating or measuring memory is charged as one step of work per this many bytes. */
const STEP_SIZE = 32;
const NO_MEMORY = toLua('not enough memory');
/** The maximum matching or encoding steps in one library call. This takes a few tenths of a second. */
const STEPS_MAX = 50_000_000;

export class LuaAccount {
  /** The threads that are currently running. */
  private readonly running: readonly LuaState[];
  private readonly onWork: (L: LuaState, steps: number) => void;
  private held = 0;
  private taken = 0;

  /** `onWork` is called with the number of steps that a library function has performed. */
  constructor(running: readonly LuaState[], onWork: (L: LuaState, steps: number) => void) {
    this.running = running;
    this.onWork = onWork;
  }

  /** Records an allocation of `size` bytes. Raises a Lua error if a running script would exceed the memory limit. */
  take(L: LuaState, size: number): void {
    this.taken += size;
    if (this.running.length === 0) return;
    // One instruction can copy megabytes, so a count of instructions alone would let a time slice last for minutes.
    this.work(L, size / STEP_SIZE);
    if (this.held + this.taken <= MEASURED_FROM && size <= MEMORY_MAX) return;
    this.taken = 0;
    this.held = measureMemory([L, L.l_G.mainthread, ...this.running]);
    // Charge for the measurement, so that a script that keeps allocating can be interrupted.
    this.work(L, this.held / STEP_SIZE);
    if (this.held + size > MEMORY_MAX) {
      pushUncounted(L, NO_MEMORY);
      lua.lua_error(L);
    }
    this.taken = size;
  }

  work(L: LuaState, steps: number): void {
    this.onWork(L, steps);
  }
}

/** Counts the work of one library function call, and raises an error if it exceeds `STEPS_MAX`. */
export class StepCounter {
  private readonly L: LuaState;
  private readonly errorMessage: string;
  private count = 0;

  constructor(L: LuaState, errorMessage: string) {
    this.L = L;
    this.errorMessage = errorMessage;
  }

  add(steps: number): void {
    this.count += steps;
    if (this.count <= STEPS_MAX) return;
    this.end();
    raisePlain(this.L, this.errorMessage);
  }

  /** Charges the counted steps to the script. Call it when the library function returns. */
  end(): void {
    this.L.l_G.account?.work(this.L, this.count);
    this.count = 0;
  }
}
