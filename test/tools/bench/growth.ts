/**
 * Measures the CLI's CPU time and memory on inputs of 1, 10 and 100 times the usual size, each in a new process.
 *
 *     node test/tools/bench/growth.ts
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readerIn } from '../../../scenarios/node/io/files.ts';
import { findScenario, resolve } from '../../../scenarios/index.ts';
import type { Scenario } from '../../../sim/index.ts';

const COMMAND = join(import.meta.dirname, '../../../bin/faultline');
const TIMES = [1, 10, 100] as const;
const RUNS = 3;
const MINUTE_MS = 60_000;

interface Case {
  readonly what: string;
  /** Returns the CLI arguments for an input of `times` the usual size. May write files into `directory`. */
  argumentsFor(times: number, directory: string): readonly string[];
}

const fileIn = (directory: string, name: string, text: string): string => {
  const file = join(directory, name);
  writeFileSync(file, text);
  return file;
};

const scenarioOf = (minutes: number): string =>
  JSON.stringify({
    ...resolve(findScenario('replication/link-cut') as Scenario, readerIn(null)),
    name: 'own/long',
    plan: [],
    durationMs: minutes * MINUTE_MS,
    expects: { verdicts: {} },
  });

const CASES: readonly Case[] = [
  {
    what: 'a run of 1 virtual minute',
    argumentsFor: (times, directory) => ['run', fileIn(directory, 'run.json', scenarioOf(times)), '--quiet'],
  },
  {
    what: 'the same with its trace written',
    argumentsFor: (times, directory) => [
      'run',
      fileIn(directory, 'run.json', scenarioOf(times)),
      '--quiet',
      '--trace',
      join(directory, 'events'),
    ],
  },
  {
    what: 'a Compose file with 10 services',
    argumentsFor: (times, directory) => [
      'run',
      fileIn(
        directory,
        'c.yaml',
        `services:\n  redis: { image: "redis:7.0" }\n${Array.from({ length: 10 * times }, (_, index) => `  s${index}: { image: "acme/s", depends_on: [redis] }\n`).join('')}`,
      ),
      '--quiet',
    ],
  },
  {
    what: 'a start script of 100 lines',
    argumentsFor: (times, directory) => [
      'run',
      fileIn(
        directory,
        's.yaml',
        `services:\n  redis:\n    image: redis:7.0\n    command:\n      - sh\n      - -c\n      - |\n${Array.from({ length: 100 * times }, (_, index) => `        a=${index}\n`).join('')}        redis-server --port 6379\n`,
      ),
      '--quiet',
    ],
  },
  {
    what: 'a campaign of 5 seeds',
    argumentsFor: (times) => ['run', 'replication/link-cut', '--seeds', String(5 * times), '--workers', '1', '--quiet'],
  },
];

/** A preloaded script that writes the process's CPU time and peak memory to `USAGE_FILE` on exit. */
const METER =
  "process.on('exit', () => { const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage(); require('fs').writeFileSync(process.env.USAGE_FILE, JSON.stringify([(userCPUTime + systemCPUTime) / 1e6, maxRSS / 1024])); });\n";

const measured = (args: readonly string[], directory: string): readonly [number, number] => {
  const usage = join(directory, 'usage');
  const { status, stderr } = spawnSync(
    process.execPath,
    ['--require', fileIn(directory, 'meter.cjs', METER), COMMAND, ...args],
    { env: { ...process.env, USAGE_FILE: usage }, encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`${args.join(' ')}: status ${status}: ${stderr}`);
  return JSON.parse(spawnSync('cat', [usage], { encoding: 'utf8' }).stdout) as [number, number];
};

const print = (text: string): void => void process.stdout.write(`${text}\n`);

const median = (values: readonly number[]): number =>
  [...values].sort((left, right) => left - right)[values.length >> 1] ?? 0;

const directory = mkdtempSync(join(tmpdir(), 'faultline-growth-'));
try {
  print(
    `| usual size | ${TIMES.map((times) => `${times} times`).join(' | ')} |\n|---|${TIMES.map(() => '---').join('|')}|`,
  );
  for (const { what, argumentsFor } of CASES) {
    const cells = TIMES.map((times) => {
      const args = argumentsFor(times, directory);
      const runs = Array.from({ length: times === 100 ? 1 : RUNS }, () => measured(args, directory));
      return `${median(runs.map(([seconds]) => seconds)).toFixed(1)} s, ${Math.round(median(runs.map(([, megabytes]) => megabytes)))} MB`;
    });
    print(`| ${what} | ${cells.join(' | ')} |`);
  }
} finally {
  rmSync(directory, { recursive: true });
}
