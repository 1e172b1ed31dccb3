/** Scenario files made from public bug reports, and variations of them. */
import { readFileSync } from 'node:fs';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { readScenario } from '../../scenarios/index.ts';
import { type RunReport, type VerdictReport, runScenario } from '../../sim/index.ts';

interface Variation {
  /** Fields that replace those of the file. */
  readonly with?: object;
  readonly seed?: number;
  readonly version?: string;
}

/** Runs a file of `reported/`. */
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

/** A step of a plan that sends a command. */
export const command = (atMs: number, target: string, ...argv: readonly unknown[]): object => ({
  when: { atMs },
  do: 'command',
  target,
  with: { argv },
});

export const verdictOf = ({ verdicts }: RunReport, name: string): VerdictReport | undefined =>
  verdicts.find((verdict) => verdict.name === name);

/** The distinct causes of lost writes. */
export const causesOf = ({ ledger }: RunReport): readonly string[] => [
  ...new Set(ledger.lostWrites.map(({ cause }) => cause)),
];
