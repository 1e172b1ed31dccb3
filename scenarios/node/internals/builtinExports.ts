/** Updates what `import` gets from a built-in module. Source: `BuiltinModule` in `lib/internal/bootstrap/realm.js`. */
import { closureOf } from './inspector.ts';
import { realProcess } from './process.ts';

interface BuiltinModules {
  readonly map: ReadonlyMap<string, { syncExports(): void }>;
}

/** Does for one module what `syncBuiltinESMExports` does. That leaves out those that need `node:`, such as `sqlite`. */
export const syncExportsOf = (id: string): void => {
  const variables = closureOf(realProcess.getBuiltinModule('node:module').syncBuiltinESMExports);
  (variables?.['BuiltinModule'] as BuiltinModules | undefined)?.map.get(id)?.syncExports();
};
