/** What the runs in a generation's `recordings` folder come to, which a replay by any later build must repeat. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSavedRun } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';

export interface RecordedOutcome {
  readonly acknowledged: number;
  readonly lost: number;
  readonly failovers: number;
  /** The clients whose recordings stopped playing, because they got other replies than when they were recorded. */
  readonly diverged: readonly string[];
}

/** Replays each saved run below `folder`, and returns the outcomes by the files' paths. */
export const outcomesIn = (folder: string): Readonly<Record<string, RecordedOutcome>> => {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.json'));
  return Object.fromEntries(
    files.sort().map((file) => {
      const { scenario, seed } = readSavedRun(JSON.parse(readFileSync(join(folder, file), 'utf8')), file);
      const { ledger, failovers = [], apps = [] } = runScenario(scenario, seed);
      const diverged = apps.flatMap(({ name, silentFromMs }) => (silentFromMs === undefined ? [] : [name]));
      return [file, { acknowledged: ledger.acknowledged, lost: ledger.lost, failovers: failovers.length, diverged }];
    }),
  );
};
