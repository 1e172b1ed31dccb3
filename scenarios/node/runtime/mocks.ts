/**
 * The user's mocks for features that the simulation lacks. The mocks module can export `modules` (replacements for
 * built-in modules and packages, by name), `globals`, and `users`, a function that simulates the users of a web
 * service.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';

export interface Mocks {
  readonly modules: ReadonlyMap<string, unknown>;
  readonly globals: Readonly<Record<string, unknown>>;
  readonly users: ((world: object) => unknown) | null;
}

export const NO_MOCKS: Mocks = { modules: new Map(), globals: {}, users: null };

const EXPORTS: readonly string[] = ['modules', 'globals', 'users'];

/** Strips the `node:` prefix from a module name. */
export const plainName = (name: string): string => name.replace(/^node:/, '');

const isTable = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Validates a mocks module's exports. Throws a `ScenarioError` that names `path` if an export would have no effect. */
export const mocksOf = (path: string, exported: unknown): Mocks => {
  const named = Object.fromEntries(Object.entries(exported as object).filter(([name]) => name !== '__esModule'));
  const other = Object.keys(named).find((name) => !EXPORTS.includes(name));
  if (other !== undefined || Object.keys(named).length === 0) {
    throw new ScenarioError(
      said`${path}: ${other === undefined ? said`has no exports` : said`unexpected export '${other}'`}; mocks must be exported as modules, globals or users`,
    );
  }
  const { modules = {}, globals = {}, users = null } = named;
  if (!isTable(modules)) throw new ScenarioError(said`${path}: modules must be an object that maps names to mocks`);
  if (!isTable(globals)) throw new ScenarioError(said`${path}: globals must be an object that maps names to mocks`);
  if (users !== null && typeof users !== 'function') throw new ScenarioError(said`${path}: users must be a function`);
  const file = Object.keys(modules).find((name) => /^[./]/.test(name));
  if (file !== undefined)
    throw new ScenarioError(
      said`${path}: modules['${file}']: only packages and built-in modules can be mocked, by name`,
    );
  return {
    modules: new Map(Object.entries(modules).map(([name, value]) => [plainName(name), value])),
    globals,
    users: users as Mocks['users'],
  };
};
