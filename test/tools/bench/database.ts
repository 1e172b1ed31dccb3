/** The CPU time of restoring a database of 20 small tables after a run has changed each, against loading it from a dump. */
import { Backend } from '../../../scenarios/node/postgres/backend.ts';
import { findPGlite, loadPGlite } from '../../../scenarios/node/postgres/pglite.ts';
import type { BenchRow } from './server.ts';

const REPETITIONS = 7;
const TABLES = Array.from({ length: 20 }, (_, index) => `table${index}`);

const cpuMsOf = async (work: () => unknown): Promise<number> => {
  const start = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
};

export const databaseBench = async (progress: (line: string) => void): Promise<BenchRow> => {
  const source = loadPGlite(findPGlite());
  const fill = (backend: Backend): void => {
    for (const table of TABLES) backend.execute(`INSERT INTO ${table} (name) SELECT generate_series(1, 50)`);
  };
  const empty = await Backend.start(source);
  for (const table of TABLES) empty.execute(`CREATE TABLE ${table} (id serial PRIMARY KEY, name text)`);
  fill(empty);
  const dump = await empty.stop();
  const backend = await Backend.start(source, dump);
  backend.freeze();
  const pairs = [];
  for (let repetition = 0; repetition < REPETITIONS; repetition++) {
    fill(backend);
    const value = await cpuMsOf(() => backend.restore());
    // PGlite by itself, without the extensions that would make it slower.
    const loaded = new source.library.PGlite({ loadDataDir: dump });
    const against = await cpuMsOf(() => loaded.waitReady);
    await loaded.close();
    pairs.push({ value, against, ratio: against / value });
    progress(`database: restored in ${Math.round(value)} ms, loaded in ${Math.round(against)} ms`);
  }
  const median = pairs.sort((left, right) => left.ratio - right.ratio)[Math.floor(REPETITIONS / 2)];
  return {
    name: 'database: restoring, against loading a dump',
    unit: 'CPU ms',
    target: 4,
    ...(median as (typeof pairs)[0]),
  };
};
