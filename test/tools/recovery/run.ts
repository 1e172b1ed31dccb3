/**
 * `npm run recovery`: measures how soon client libraries write again after a fault, and records it for
 * `docs/reference/clients.md`. Cases that `--only` excludes keep their record, and results with `--node-timeout` are only printed.
 * Needs the toolchains of `scenarios/examples`.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { parseCount } from '../../../scenarios/cli/options/options.ts';
import { parseFlags } from '../../support/flags.ts';
import { RECOVERY_CASES, RECOVERY_RECORD, caseName, readRecoveries } from '../clients/recoverySection.ts';
import { type Measured, buildWriters } from './measure.ts';

const { values } = parseFlags({
  options: {
    runs: { type: 'string', default: '3' },
    parallel: { type: 'string', default: '4' },
    only: { type: 'string', default: '' },
    'node-timeout': { type: 'string' },
  },
});
const runs = parseCount(values.runs, '--runs', 100);
const parallel = parseCount(values.parallel, '--parallel', 32);
const nodeTimeout = values['node-timeout'];
const changed = nodeTimeout === undefined ? {} : { nodeTimeoutMs: parseCount(nodeTimeout, '--node-timeout', 60_000) };
const waiting = RECOVERY_CASES.filter((one) => new RegExp(values.only).test(caseName(one)));
// The slowest cases start first.
waiting.sort(
  (one, other) =>
    Number(/defaults (?:pause|power|readonly)/.test(caseName(other))) -
    Number(/defaults (?:pause|power|readonly)/.test(caseName(one))),
);
if (waiting.length === 0) throw new Error("--only matches no case; a name is 'redis-py sentinel defaults kill up'");

/** Formats a measurement: the writer's counts, followed by the summary of the simulation's report. */
const lineOf = ({ recoveryMs, acknowledged, errors, report }: Measured): string => {
  const own = `${recoveryMs === null ? 'no recovery' : `${recoveryMs} ms`}, ${acknowledged} acknowledged, ${errors.length} failed`;
  const reported = report?.outcome?.summary.filter(({ topic }) => ['data', 'downtime', 'applications'].includes(topic));
  return [own, ...errors.slice(-1), ...(reported ?? []).map(({ text }) => text)].join('\n    ');
};

const work = async (): Promise<void> => {
  for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
    const times: (number | null)[] = [];
    const name = caseName(one);
    const worker = fork(new URL('worker.ts', import.meta.url), [JSON.stringify({ one: { ...one, ...changed }, runs })]);
    worker.on('message', (measured: Measured) => {
      times.push(measured.recoveryMs);
      process.stdout.write(`${name} ${times.length}: ${lineOf(measured)}\n`);
    });
    await once(worker, 'close');
    if (worker.exitCode !== 0) {
      process.stderr.write(`${name}: failed, and is not recorded\n`);
      process.exitCode = 1;
      continue;
    }
    if (nodeTimeout !== undefined) continue;
    const record = { ...readRecoveries(), [name]: times };
    const lines = RECOVERY_CASES.map(caseName)
      .filter((key) => key in record)
      .map((key) => `${JSON.stringify([key, record[key]])}\n`);
    writeFileSync(RECOVERY_RECORD, lines.join(''));
  }
};

buildWriters();
await Promise.all(Array.from({ length: parallel }, work));
