/** Vitest's setup file that has V8 compile the simulator as the command does. */
import { compileLightly } from '../../scenarios/cli/compiling.ts';

compileLightly();
