/** Helpers that run the scenario files made from public bug reports, with optional variations. */
import { readFileSync } from 'node:fs';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { readScenario } from '../../scenarios/index.ts';
import { type RunReport, type VerdictReport, runScenario } from '../../sim/index.ts';

interface Variation {
  /** Scenario fields that override those in the file. */
  readonly with?: object;
  readonly seed?: number;
  readonly version?: string;
}

/** Runs the scenario `reported/<name>.json` and returns its report. */
export const runCase = (
  name: string,
  { with: fields = {}, seed = 1, version = 'redis-7.0' }: Variation = {},
): RunReport => {
  const text = readFileSync(new URL(`./reported/${name}.json`, import.meta.url), 'utf8').replaceAll(
    'redis-7.0',
    version,
  );
  return runScenario(readScenario({ ...(JSON.parse(text) as object), ...fields }, name, readerIn(null)), seed);
};

/** Returns a plan step that sends a command. */
export const command = (atMs: number, target: string, ...argv: readonly unknown[]): object => ({
  when: { atMs },
  do: 'command',
  target,
  with: { argv },
});

export const verdictOf = ({ verdicts }: RunReport, name: string): VerdictReport | undefined =>
  verdicts.find((verdict) => verdict.name === name);

/** Returns the distinct causes of the run's lost writes. */
export const causesOf = ({ ledger }: RunReport): readonly string[] => [
  ...new Set(ledger.lostWrites.map(({ cause }) => cause)),
];
