/**
 * `npm run recovery`: measures how soon redis-py, go-redis and Lettuce write again after a fault, and records it for
 * `docs/clients.md`. Cases that `--only` excludes keep their record. Needs the toolchains of `scenarios/examples`.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { parseCount } from '../../scenarios/cli/options/options.ts';
import { RECOVERY_CASES, RECOVERY_RECORD, caseName, readRecoveries } from '../../scenarios/tools/clients/recoverySection.ts';
import { type Measured, buildWriters, measure } from './measure.ts';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '3' },
    parallel: { type: 'string', default: '4' },
    only: { type: 'string', default: '' },
  },
});
const runs = parseCount(values.runs, '--runs', 100);
const parallel = parseCount(values.parallel, '--parallel', 32);
const waiting = RECOVERY_CASES.filter((one) => new RegExp(values.only).test(caseName(one)));
if (waiting.length === 0) throw new Error("--only matches no case; a name is 'redis-py sentinel defaults kill up'");

/** The writer's own counts, next to those of the report. */
const lineOf = ({ recoveryMs, acknowledged, errors, report }: Measured): string => {
  const own = `${recoveryMs === null ? 'no recovery' : `${recoveryMs} ms`}, ${acknowledged} acknowledged, ${errors.length} failed`;
  const reported = report?.outcome.summary.filter(({ topic }) => ['data', 'downtime', 'applications'].includes(topic));
  return [own, ...errors.slice(-1), ...(reported ?? []).map(({ text }) => text)].join('\n    ');
};

const work = async (): Promise<void> => {
  for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
    const times: (number | null)[] = [];
    for (let seed = 1; seed <= runs; seed++) {
      const measured = await measure(one, seed);
      times.push(measured.recoveryMs);
      process.stdout.write(`${caseName(one)} ${seed}: ${lineOf(measured)}\n`);
    }
    const record = { ...readRecoveries(), [caseName(one)]: times };
    const lines = RECOVERY_CASES.map(caseName)
      .filter((name) => name in record)
      .map((name) => `${JSON.stringify([name, record[name]])}\n`);
    writeFileSync(RECOVERY_RECORD, lines.join(''));
  }
};

buildWriters();
// A worker that fails must not end the process while the others have servers running.
for (const result of await Promise.allSettled(Array.from({ length: parallel }, work))) {
  if (result.status === 'fulfilled') continue;
  process.stderr.write(`${String(result.reason)}\n`);
  process.exitCode = 1;
}
