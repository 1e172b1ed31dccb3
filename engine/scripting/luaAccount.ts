/**
 * What the scripts of one interpreter cost: memory, and work that is no instruction of Lua. JavaScript ends the process
 * when its memory is full, so a script must not come near that: it gets the error that Lua has for it.
 *
 * Always holds: what was taken since the last measurement and what was held then are together at least what is held
 * now.
 */
import type { LuaState } from 'fengari/src/luaTypes.js';
import { measureMemory } from './luaMemory.ts';
import { lua } from './luaModules.ts';
import { pushOwn, raisePlain } from './luaStack.ts';
import { toLua } from './luaText.ts';

/** In bytes, as estimated in `luaMemory.ts`. Redis has no limit of its own. */
const MEMORY_MAX: number = 512 * 1024 * 1024;
/** From here on it is measured how much of what was taken is still held. */
const MEASURED_FROM = MEMORY_MAX * 1.5;
/** Measuring takes a step for so many bytes. */
const STEP_SIZE = 32;
const NO_MEMORY = toLua('not enough memory');
/** Steps of a search, or values that are encoded, for one call of a library: some tenths of a second. */
const STEPS_MAX = 50_000_000;

export class LuaAccount {
  /** The threads that run now. */
  private readonly running: readonly LuaState[];
  private readonly worked: (L: LuaState, steps: number) => void;
  private held = 0;
  private taken = 0;

  /** `worked` hears of steps that a library has taken. */
  constructor(running: readonly LuaState[], worked: (L: LuaState, steps: number) => void) {
    this.running = running;
    this.worked = worked;
  }

  /** So many bytes are about to be used. Raises an error where that is too much for a script that runs. */
  take(L: LuaState, size: number): void {
    this.taken += size;
    if ((this.held + this.taken <= MEASURED_FROM && size <= MEMORY_MAX) || this.running.length === 0) return;
    this.taken = 0;
    this.held = measureMemory([L, L.l_G.mainthread, ...this.running]);
    // So that a script that asks again and again can be interrupted.
    this.work(L, this.held / STEP_SIZE);
    if (this.held + size > MEMORY_MAX) {
      pushOwn(L, NO_MEMORY);
      lua.lua_error(L);
    }
    this.taken = size;
  }

  work(L: LuaState, steps: number): void {
    this.worked(L, steps);
  }
}

/** Steps of one call of a library function. */
export class Steps {
  private readonly L: LuaState;
  private readonly complaint: string;
  private count = 0;

  constructor(L: LuaState, complaint: string) {
    this.L = L;
    this.complaint = complaint;
  }

  add(steps: number): void {
    this.count += steps;
    if (this.count <= STEPS_MAX) return;
    this.end();
    raisePlain(this.L, this.complaint);
  }

  /** The call is over. */
  end(): void {
    this.L.l_G.account?.work(this.L, this.count);
    this.count = 0;
  }
}
