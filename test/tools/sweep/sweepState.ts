/** The finished runs of the engine or of the binaries. Each is appended to a file, so that a sweep can resume. */
import { appendFileSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseJson } from '../../../scenarios/node/io/parseJson.ts';
import type { SweepRun } from './sweepRun.ts';
import { stateLines } from '../../support/stateLines.ts';

export class SweepState {
  private readonly file: string;
  private readonly runs: Map<string, SweepRun> = new Map();

  /** Loads the runs from `file`, and drops a last line that an interruption has truncated. */
  constructor(file: string) {
    this.file = file;
    mkdirSync(dirname(file), { recursive: true });
    for (const [index, line] of stateLines(file).entries()) {
      const [key, seed, run] = parseJson(line, `${file}:${index + 1}`) as [string, number, SweepRun];
      this.runs.set(`${key} ${seed}`, run);
    }
  }

  /** Returns the stored run for a scenario hash (`key`) and seed. */
  get(key: string, seed: number): SweepRun | undefined {
    return this.runs.get(`${key} ${seed}`);
  }

  add(key: string, seed: number, run: SweepRun): void {
    this.runs.set(`${key} ${seed}`, run);
    appendFileSync(this.file, `${JSON.stringify([key, seed, run])}\n`);
  }
}
