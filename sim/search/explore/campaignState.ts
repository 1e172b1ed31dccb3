/**
 * The state of a search (campaign) between two rounds. It is plain data that can be saved as JSON, so that the search
 * can be interrupted and resumed.
 */
import { type Lanes, lanesHex, rollText } from '../../../engine/core/hash.ts';
import type { BaseComparison } from './baseComparison.ts';
import type { CampaignSetup } from './campaign.ts';
import type { Candidate } from './candidate.ts';
import { type Coverage, NO_COVERAGE } from './coverage.ts';
import { type Detail, type FailureClass, sameFailure } from './failureClass.ts';
import { type BestRuns, type InterestingRun, NO_BEST_RUNS } from './objectives.ts';
import type { RunSummary } from './campaignRecord.ts';
import { proxiesWithoutOrigins } from '../../model/topology/proxies.ts';

/** The version of the state file. It changes with the format, or when a resumed search would behave differently. */
export const CAMPAIGN_VERSION: number = 2;

export interface FailedRun extends Candidate {
  readonly traceHash: string;
  readonly entries: number;
}

/** A failed run, with its own description of the failure. */
export interface SmallestRun extends FailedRun, Detail {
  /** With `--against`, why the failure is not treated as already present in the baseline server. */
  readonly comparison?: BaseComparison;
}

/** Runs that failed in the same way, the earliest first. */
export interface FailureGroup extends FailureClass, Detail {
  readonly count: number;
  readonly runs: readonly FailedRun[];
  /** The run that represents the group: the earliest of those with the fewest steps. */
  readonly smallest: SmallestRun;
}

/** Returns whether two failures belong in one group: they have the same class, and the same `--against` result. */
export const sameGroup = (left: FailureClass & Partial<FailureGroup>, right: typeof left): boolean =>
  sameFailure(left, right) && left.smallest?.comparison?.result === right.smallest?.comparison?.result;

/**
 * Runs that share a violation that is reported but not counted as a failure. There are three kinds: expected
 * violations, those that the baseline server of `--against` has too, and those that followed another failure in the
 * same run.
 */
export interface ExcuseGroup extends FailureClass, Detail {
  readonly count: number;
  /** The seeds of the group's runs whose plan was not mutated. */
  readonly seeds: readonly number[];
}

/** For each metric, how often each value occurred. The keys are the values as decimal strings. */
export interface Tallies {
  readonly lost: Readonly<Record<string, number>>;
  readonly unavailableMs: Readonly<Record<string, number>>;
  /** The counts of downtimes. Excludes runs from older state files, and runs whose downtime was not measured. */
  readonly downtimeMs: Readonly<Record<string, number>>;
  readonly failoverMs: Readonly<Record<string, number>>;
}

export interface CampaignState {
  readonly rounds: number;
  readonly runs: number;
  /** The number of seeds run with the scenario's own, unmutated plan. */
  readonly fresh: number;
  readonly failedRuns: number;
  readonly virtualMs: number;
  readonly events: number;
  readonly bugs: number;
  readonly coverage: Coverage;
  readonly tallies: Tallies;
  /** How many runs had each caveat, which is a warning about an effect that a run's metrics do not show. */
  readonly caveats: Readonly<Record<string, number>>;
  readonly best: BestRuns;
  /** The runs that were the first to show some behaviour (`Feature`), such as reaching a coverage point. */
  readonly firsts: readonly InterestingRun[];
  readonly groups: readonly FailureGroup[];
  readonly excuses: readonly ExcuseGroup[];
  /** The failures that also occur on the base binary of `--against`. Absent if no run was compared. */
  readonly alreadyInBase?: readonly ExcuseGroup[];
  /** The crashes, rejected files and differences in data that followed another failure of their run. */
  readonly laterFailures?: readonly ExcuseGroup[];
  /**
   * How many runs showed each behaviour, such as `fired:power~1`. `signatures` counts each combination of behaviours.
   */
  readonly features: Readonly<Record<string, number>>;
  readonly signatures: Readonly<Record<string, number>>;
}

export const NEW_CAMPAIGN: CampaignState = {
  rounds: 0,
  runs: 0,
  fresh: 0,
  failedRuns: 0,
  virtualMs: 0,
  events: 0,
  bugs: 0,
  coverage: NO_COVERAGE,
  tallies: { lost: {}, unavailableMs: {}, downtimeMs: {}, failoverMs: {} },
  caveats: {},
  best: NO_BEST_RUNS,
  firsts: [],
  groups: [],
  excuses: [],
  features: {},
  signatures: {},
};

export const tallyFrom = (counts: Readonly<Record<string, number>>): Map<number, number> =>
  new Map(Object.entries(counts).map(([value, count]) => [Number(value), count]));

/**
 * Returns a hash of 16 hex digits that identifies a search's setup and the texts in `more`. It ignores descriptive
 * text, such as warnings. The hash depends on the order of the fields, which follows the scenario schema.
 */
export const setupDigest = (
  setup: CampaignSetup,
  more: readonly string[],
  ignored: readonly string[] = SCOPE_FIELDS,
): string => {
  const {
    teaches: _teaches,
    timers: _timers,
    overlaps: _overlaps,
    topology: { name: _name, warnings: _warnings, notes: _notes, phrases: _phrases, ...topology },
    ...scenario
  } = setup.scenario;
  const processes = topology.processes.map(({ origin: _origin, ...process }) => ({
    ...process,
    isLostAtRestart: process.dataDirectory?.isLostAtRestart,
  }));
  return digestOf([
    textWithout(
      { ...setup, scenario: { ...scenario, topology: { ...topology, processes, ...proxiesWithoutOrigins(topology) } } },
      ignored,
    ),
    ...more,
  ]);
};

export const textWithout = (setup: unknown, fields: readonly string[]): string =>
  JSON.stringify(setup, (name, value: unknown) => (fields.includes(name) ? undefined : value));

/**
 * Topology fields left out of the hash that identifies a resumable search. They only describe the limits of the model,
 * or what an application reaches at `localhost`.
 */
export const SCOPE_FIELDS: readonly string[] = [
  'omissions',
  'chart',
  'chartVersion',
  'chartAssumed',
  'unplaced',
  'published',
  'substitutedImages',
  'dataDirectory',
  'exposure',
];

export const digestOf = (texts: readonly string[]): string => {
  const lanes: Lanes = { lo: 1, hi: 2 };
  for (const text of texts) rollText(lanes, text);
  return lanesHex(lanes);
};

/** The contents of a state file, with one campaign for each scenario. */
export interface CampaignFile {
  readonly explore: number;
  readonly campaigns: readonly SavedCampaign[];
}

/** Hashes of a search's inputs: its flags, variables and files. */
export interface SearchSources {
  readonly flags: string;
  readonly variables: string;
  /** The input file, followed by the files that its import looked for. `hash` is null if a file could not be read. */
  readonly files: readonly { readonly file: string; readonly hash: string | null }[];
}

export interface SavedCampaign {
  readonly scenario: string;
  readonly digest: string;
  /** The hashes of the search's inputs. Version 1 files have neither this field nor `run`. */
  readonly sources?: SearchSources;
  /** The scenario, in the format of a saved run. It is validated where it is used. */
  readonly run?: unknown;
  /**
   * The number of runs taken over from a version 1 state file whose `digest` did not match the current setup, so they
   * may have been made with other inputs.
   */
  readonly unverifiedRuns?: number;
  readonly state: CampaignState;
  /** The results so far of the unfinished round after `state`. An element is null if its run has not completed. */
  readonly begun?: readonly (RunSummary | null)[];
}

/** Returns only the `Detail` fields of an object. */
export const pickDetail = ({ detail, detailPhrase }: Detail): Detail => ({
  detail,
  ...(detailPhrase === undefined ? {} : { detailPhrase }),
});
