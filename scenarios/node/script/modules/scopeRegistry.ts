/** Shows each run its own modules in a loader's cache that is a `Map`. */
import { intercept } from '../../loop/replace.ts';
import { type RunCache, importingProcess, noteKept } from './runModules.ts';

export type Registry = Map<string, unknown>;

interface Scoping {
  readonly cache: RunCache<string, unknown>;
  readonly fileIn: (key: string) => string;
  readonly isMock?: boolean;
  /** Returns the exports in an entry, if they are to be reported when a run finds it in the registry itself. */
  readonly exportsOf?: (entry: unknown, key: string) => unknown;
}

export const scopeRegistry = (registry: Registry, { cache, fileIn, isMock, exportsOf }: Scoping): void => {
  intercept(registry, 'has', (_, { args: [key], real }) => cache.has(key as string) || real(key));
  intercept(registry, 'get', (_, { args, real }) => {
    const [key] = args as [string];
    const own = cache.get(key);
    if (cache.has(key)) return own;
    const entry = real(key);
    const exports = entry === undefined || importingProcess() === undefined ? undefined : exportsOf?.(entry, key);
    if (exports !== undefined) noteKept(fileIn(key), exports);
    return entry;
  });
  intercept(registry, 'set', (_, { args, real }) => {
    const [key, entry] = args as [string, unknown];
    return cache.add(key, entry, fileIn(key), isMock) ? registry : real(key, entry);
  });
  intercept(registry, 'delete', (_, { args: [key], real }) => cache.delete(key as string) || real(key));
  intercept(registry, 'clear', (_, { real }) => (cache.clear(), real()));
};
