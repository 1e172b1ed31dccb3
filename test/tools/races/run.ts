/**
 * `npm run races [-- --count 100 --state FILE --shard 1/2 --release DIRECTORY]`: compares the default check with
 * `--seeds 30` on generated deployments. It resumes from the state file, which shards may share. `--release` also
 * measures the build in that directory. The exit status is 1 if the default misses a loss of a shard or the dataset,
 * passes fewer than 95 % of the requirements that `--seeds 30` passes, or passes too many that `--seeds 30` fails.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import type { checkDeployment } from '../../../scenarios/check/checkDeployment.ts';
import { parseFlags, positiveOf } from '../../support/flags.ts';
import { deploymentNumber } from './deployments.ts';
import { type RaceCheckResult, type RaceCheckResults, type Rates, checkResultsFor, ratesOf } from './oracle.ts';
import { holdsRate } from '../../support/knownLimits.ts';
import { stateLines } from '../../support/stateLines.ts';

const PASSED_MIN = 0.95;

interface Line extends RaceCheckResults {
  readonly number: number;
  readonly fault: string;
}

const { values } = parseFlags({
  options: {
    count: { type: 'string', default: '100' },
    state: { type: 'string', default: 'faultline-nightly/races.jsonl' },
    shard: { type: 'string', default: '1/1' },
    release: { type: 'string' },
  },
});
const count = positiveOf('count', values.count);
const [shard = 1, shards = 1] = values.shard.split('/').map((word) => positiveOf('shard', word));
const released =
  values.release === undefined
    ? undefined
    : (createRequire(import.meta.url)(resolve(values.release)) as { checkDeployment: typeof checkDeployment });

const stored = (): readonly Line[] =>
  stateLines(values.state)
    .map((line) => JSON.parse(line) as Line)
    .filter(({ number }) => number < count);

mkdirSync(dirname(values.state), { recursive: true });
const done = new Set(stored().map(({ number, fault }) => `${number} ${fault}`));
for (let number = 0; number < count; number++) {
  // Assign the numbers in pairs, so that each shard gets both Kubernetes and Compose deployments.
  if (Math.floor(number / 2) % shards !== shard - 1) continue;
  const { file, faults } = deploymentNumber(number);
  for (const fault of faults.filter((name) => !done.has(`${number} ${name}`))) {
    const line: Line = { number, fault, ...(await checkResultsFor(file, fault, released?.checkDeployment)) };
    appendFileSync(values.state, `${JSON.stringify(line)}\n`);
    const told = (answer: RaceCheckResult): string =>
      `${answer.losesAll ? 'loses all' : 'keeps the data'} (${answer.runs} runs)`;
    process.stdout.write(`${number} ${fault}: ${told(line.byDefault)}; with --seeds 30, ${told(line.bySeeds)}\n`);
  }
}

const lines = stored();
const print = (title: string, pairs: readonly (readonly [RaceCheckResult, RaceCheckResult])[]): Rates => {
  const rates = ratesOf(pairs);
  const { losses, found, passes, passed, falsePasses } = rates;
  if (pairs.length > 0)
    process.stdout.write(
      `${title}: finds ${found} of ${losses} total losses, passes ${passed} of ${passes} requirements, and ${falsePasses} that the reference fails\n`,
    );
  return rates;
};
process.stdout.write(`\n${new Set(lines.map(({ number }) => number)).size} deployments, ${lines.length} faults\n`);
const own = print(
  'default against --seeds 30',
  lines.map(({ byDefault, bySeeds }) => [byDefault, bySeeds]),
);
const plain = print(
  'default against 30 plain seeds',
  lines.map((line) => [line.byDefault, line.plain]),
);
print(
  'released default against its --seeds 30',
  lines.flatMap(({ released: old }) => (old === undefined ? [] : [[old.byDefault, old.bySeeds] as const])),
);
const isMet = own.found === own.losses && plain.found === plain.losses && own.passed >= PASSED_MIN * own.passes;
const isHeld = holdsRate(
  'passes of the default check that fail with --seeds 30',
  own.falsePasses,
  own.passed + own.falsePasses,
);
process.exitCode = isMet && isHeld ? 0 : 1;
