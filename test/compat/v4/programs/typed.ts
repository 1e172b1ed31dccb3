/** The library in strict TypeScript: causes by experiment, a real binary, and a managed service on real ports. */
import { type BinaryOptions, type Causes, type LiveDeployment, findCauses, runScenario, up } from 'faultline';

const assert = (holds: boolean, what: string): void => {
  if (!holds) throw new Error(what);
};

const runs: number[] = [];
const causes: Causes = await findCauses('scenarios/wiped.json', 1, { workers: 1, runsMax: 20, saveTo: null, onProgress: (count) => runs.push(count) });
assert(runs.length > 0 && JSON.stringify(causes).includes('appendonly'), 'no experiment names the AOF');

const real: BinaryOptions = { binary: 'redis-server' };
const report = await runScenario('scenarios/wiped.json', 1, real);
assert(report.ledger.lost > 0, 'the real server lost nothing');

const redis: LiveDeployment = await up('managed');
await redis.inject({ do: 'kill', target: 'primary' });
await redis.skip(10_000);
await redis.wait('failover');
await redis.stop();
