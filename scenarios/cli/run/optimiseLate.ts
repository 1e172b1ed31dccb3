/**
 * Delays V8's optimising compiler for a single short run.
 *
 * Invariant: the compiler setting affects no simulation result.
 */
import { setFlagsFromString } from 'node:v8';

/** How much bytecode a function executes before V8 considers optimising it. `usual` is the default of Node 20. */
const BUDGETS = { usual: 67_584, late: 500_000 } as const;
/** The CPU time after which a command no longer counts as short, and normal optimisation is restored. */
const SHORT_MICROS_MAX = 3_000_000;

let isLate = false;

const setLate = (late: boolean): void => {
  isLate = late;
  setFlagsFromString(`--interrupt-budget=${late ? BUDGETS.late : BUDGETS.usual}`);
};

const isShort = (): boolean => process.cpuUsage().user < SHORT_MICROS_MAX;

/**
 * Delays V8's optimiser, on Node 20 only. A single run usually ends before optimisation pays off, so this saves a tenth
 * of its CPU time (measured).
 */
export const optimiseLate = (): void => {
  if (process.version.startsWith('v20.') && isShort()) setLate(true);
};

/** Restores V8's normal optimisation, which `optimiseLate` delayed, once the process has used 3 s of CPU time. */
export const optimiseIfLong = (): void => {
  if (isLate && !isShort()) setLate(false);
};
