/** Loads a file with Node's own `require`, whatever test runner this runs in. */
import { realProcess } from '../../internals/process.ts';

export const nodeRequire = (path: string): unknown =>
  realProcess.getBuiltinModule('node:module').createRequire(path)(path);
