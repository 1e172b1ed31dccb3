/** `postgres()`: the public face of a prepared database. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { FUNCTION, checkOptions } from '../../../authoring/checkOptions.ts';
import { Database } from '../../postgres/database.ts';
import { currentProcess } from '../../loop/context.ts';
import { ignoreConnectionsTo } from '../../loop/intercept/realSockets.ts';
import type { PreparedDatabase } from '../body/simulation.ts';

/** Options for `postgres`. */
export interface PostgresOptions {
  /**
   * Creates the tables and the first rows. It gets the URL of the empty database on 127.0.0.1, which any client or child
   * process can use until `setUp` has settled.
   */
  readonly setUp?: (url: string) => unknown;
}

const databases = new WeakMap<object, Database>();

/**
 * Prepares a PostgreSQL database for `sim.startDatabase`. It takes a few seconds, so call it once, outside the body. It
 * needs the package `@electric-sql/pglite`.
 *
 *     const shop = await postgres({ setUp: (url) => migrate(url) });
 */
export const postgres = async (options: PostgresOptions = {}): Promise<PreparedDatabase> => {
  checkOptions('postgres', options, { setUp: FUNCTION });
  if (currentProcess() !== undefined)
    throw new ScenarioError('postgres: call it once before simulate(), and pass its result to sim.startDatabase()');
  const prepared: PreparedDatabase = { kind: 'postgres' };
  const database = await Database.prepare((port) => {
    ignoreConnectionsTo(`127.0.0.1:${port}`);
    return options.setUp?.(`postgres://postgres@127.0.0.1:${port}/postgres`);
  });
  databases.set(prepared, database);
  return prepared;
};

export const databaseOf = (prepared: unknown): Database => {
  const database = databases.get(prepared as object);
  if (database !== undefined) return database;
  throw new ScenarioError('sim.startDatabase: the second argument must be the result of await postgres()');
};
