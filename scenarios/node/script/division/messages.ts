/**
 * What the processes of a divided sweep tell each other. The plugin (`bin/vitestPlugin.mjs`) provides its settings through
 * Vitest. Each part has a folder with these files, in the format of `node:v8`:
 *
 * | File      | Written by                     | Content                                       |
 * |-----------|--------------------------------|-----------------------------------------------|
 * | `job`     | the test's own worker          | `PartJob`                                     |
 * | `0`, `1`… | the part's worker, after seeds | `SeedReport`                                  |
 * | `checked` | the part's worker              | true, once `simulate` has made its last check |
 * | `ending`  | `bin/vitestPart.mjs`           | `PartEnding`                                  |
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { OutageRow } from '../../../../sim/model/results/testActions.ts';
import type { NumberedTarget, Sweeps } from '../repeat/runSweep.ts';
import { comesAfterBody } from '../../sweep/outages.ts';
import { isOutage } from '../../sweep/round.ts';
import { hasFault } from '../repeat/shard.ts';
import type { SeedLists } from '../repeat/share.ts';
import { providedByVitest } from '../testRunner/vitestTests.ts';
import type { Notes } from './notes.ts';

export interface PluginSettings {
  /** The most processes of one sweep. All sweeps together start one less. */
  readonly processes: number;
  /** The least expected time of each process's faults. */
  readonly partMsMin: number;
  /** Why this run of Vitest cannot divide sweeps, or null. */
  readonly obstacle: string | null;
  /** The folder for those of the parts. Vitest removes it. */
  readonly folder: string;
  readonly program: string;
  readonly cwd: string;
}

/** How the faults of a sweep are divided. */
export interface Partition {
  readonly count: number;
  /** The numbers of the first seed's faults that have failed last time. They are in part 1, which reports failures. */
  readonly early: readonly number[];
}

export interface PartJob extends Partition {
  /** From 2. Part 1 is the test's own worker. */
  readonly index: number;
  readonly folder: string;
  readonly project: string;
  readonly file: string;
  /** The end of the test's ID, after that of its file. */
  readonly idSuffix: string;
  readonly titles: readonly string[];
  /** The number of calls of `simulate` that the test makes before the divided one. */
  readonly position: number;
  readonly provided: Readonly<Record<string, unknown>>;
}

/** A fault that has not failed. */
export interface FaultOutcome {
  readonly counts: boolean;
  readonly isExcused: boolean;
  readonly row: OutageRow | undefined;
}

export interface SeedReport {
  /** The seed's `planText`. */
  readonly plan: string;
  /** By the numbers of the faults. */
  readonly outcomes: ReadonlyMap<number, FaultOutcome>;
  readonly notes: Notes;
}

export interface PartEnding {
  /** Why the part's test has not passed at its first attempt, or null. */
  readonly problem: string | null;
}

export const pluginSettings = (): PluginSettings | undefined =>
  providedByVitest()['faultline:settings'] as PluginSettings | undefined;

/** Returns the job of this process, if it was started for a part. */
export const partJob = (): PartJob | undefined => providedByVitest()['faultline:job'] as PartJob | undefined;

/** A reader never sees half of a message. */
export const writeMessage = (folder: string, name: string, value: unknown): void => {
  writeFileSync(join(folder, `${name}.new`), serialize(value));
  renameSync(join(folder, `${name}.new`), join(folder, name));
};

export const readMessage = (folder: string, name: string): unknown =>
  existsSync(join(folder, name)) ? deserialize(readFileSync(join(folder, name))) : undefined;

/** Returns a text that is equal in two processes if they mean the same faults and entries of `accept`. */
export const planText = ({ seed, own }: SeedLists, { accepted }: Sweeps): string =>
  JSON.stringify([
    seed,
    [...accepted.states.keys()],
    own.map(({ number, call, fault }) => [
      [number, call.index, fault.fault, fault.forMs],
      isOutage(fault) ? [fault.group, fault.shard] : [fault.machine, fault.pattern, fault.nth],
    ]),
  ]);

/**
 * Returns the faults of a part. They are divided by their places in `own`, so the parts of a shard add up to that shard.
 * The outages after the body stay together, since they can share a run.
 */
export const faultsOf = (
  index: number,
  { count, early }: Partition,
  { seed, own }: SeedLists,
  isFirstSeed: boolean,
): readonly NumberedTarget[] => {
  const lateAt = own.findIndex(({ fault }) => comesAfterBody(fault));
  return own.filter(({ number, fault }, at) =>
    isFirstSeed && early.includes(number)
      ? index === 1
      : hasFault({ index, count }, seed, 1 + (comesAfterBody(fault) ? lateAt : at)),
  );
};
