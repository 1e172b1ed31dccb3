/** A Vitest setup file that gives V8 the same compiler settings as the `faultline` command does. */
import { tuneCompiler } from '../../scenarios/cli/tuneCompiler.ts';

tuneCompiler();
