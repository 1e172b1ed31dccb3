/** A Vitest setup file that gives V8 the same compiler settings as the `faultline` command does. */
import { compileLightly } from '../../scenarios/cli/compiling.ts';

compileLightly();
