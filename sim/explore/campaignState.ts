/**
 * The state of a campaign between two rounds as plain data for JSON, so that a search can be interrupted and continued.
 */
import { type Lanes, lanesHex, rollText } from '../../engine/core/hash.ts';
import type { BaseComparison } from './baseComparison.ts';
import type { CampaignSetup } from './campaign.ts';
import type { Candidate } from './candidate.ts';
import { type Coverage, NO_COVERAGE } from './coverage.ts';
import { type Detail, type FailureClass, sameFailure } from './failureClass.ts';
import { type Best, type Interesting, NOTHING_YET } from './objectives.ts';
import type { RunSummary } from './runSummary.ts';
import { proxiesWithoutOrigins } from '../topology/proxies.ts';
import { LATER_FIELDS } from '../topology/topology.ts';

/** Version of the file; it changes with the file's content, or when the search would continue differently. */
export const CAMPAIGN_VERSION: number = 2;

export interface FailedRun extends Candidate {
  readonly traceHash: string;
  readonly entries: number;
}

/** A failed run, with its own description of the failure. */
export interface SmallestRun extends FailedRun, Detail {
  /** With `--against`: why the failure fails the search. */
  readonly comparison?: BaseComparison;
}

/** Runs that failed in the same way, the earliest first. */
export interface FailureGroup extends FailureClass, Detail {
  readonly count: number;
  readonly runs: readonly FailedRun[];
  /** The run that represents the group: the earliest of those with the fewest steps. */
  readonly smallest: SmallestRun;
}

/** A new failure is never grouped with one that was not compared with the base. */
export const sameGroup = (left: FailureClass & Partial<FailureGroup>, right: typeof left): boolean =>
  sameFailure(left, right) && left.smallest?.comparison?.result === right.smallest?.comparison?.result;

/** Runs with the same violation, which is only listed: it is expected, the base has it too, or it follows another. */
export interface ExcuseGroup extends FailureClass, Detail {
  readonly count: number;
  /** The seeds of such runs whose plan was not mutated. */
  readonly seeds: readonly number[];
}

/** How often each value occurred, by the value in decimal. */
export interface Tallies {
  readonly lost: Readonly<Record<string, number>>;
  readonly unavailableMs: Readonly<Record<string, number>>;
  /** Without the runs of a released state, and those whose downtime was not measured. */
  readonly downtimeMs: Readonly<Record<string, number>>;
  readonly failoverMs: Readonly<Record<string, number>>;
}

export interface CampaignState {
  readonly rounds: number;
  readonly runs: number;
  /** The number of fresh seeds that were used. */
  readonly fresh: number;
  readonly failedRuns: number;
  readonly virtualMs: number;
  readonly events: number;
  readonly bugs: number;
  readonly coverage: Coverage;
  readonly tallies: Tallies;
  /** How many runs had each caveat. */
  readonly caveats: Readonly<Record<string, number>>;
  readonly best: Best;
  /** Runs with a feature that no earlier one had. So the first run with the rarest feature of all is among them. */
  readonly firsts: readonly Interesting[];
  readonly groups: readonly FailureGroup[];
  readonly excuses: readonly ExcuseGroup[];
  /** The failures that the base of `--against` has too. Absent if no run was compared. */
  readonly alreadyInBase?: readonly ExcuseGroup[];
  /** The crashes, rejected files and differences in data that followed another failure of their run. */
  readonly laterFailures?: readonly ExcuseGroup[];
  /** How many runs had each feature, and each signature. */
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
  best: NOTHING_YET,
  firsts: [],
  groups: [],
  excuses: [],
  features: {},
  signatures: {},
};

export const tallyFrom = (counts: Readonly<Record<string, number>>): Map<number, number> =>
  new Map(Object.entries(counts).map(([value, count]) => [Number(value), count]));

/**
 * A hash of the setup without its prose, 16 hex digits: also of the order of its fields, which is that of their
 * descriptions.
 */
export const setupDigest = (
  setup: CampaignSetup,
  more: readonly string[],
  ignored: readonly string[] = OF_SCOPE,
): string => {
  const {
    teaches: _teaches,
    timers: _timers,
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

const textWithout = (setup: unknown, fields: readonly string[]): string =>
  JSON.stringify(setup, (name, value: unknown) => (fields.includes(name) ? undefined : value));

/** Fields of a topology that describe the scope of a result or an application's `localhost`, and change no other run. */
const OF_SCOPE: readonly string[] = [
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

const NOT_IN_EARLIER: readonly string[] = [...OF_SCOPE, ...LATER_FIELDS];

/** Whether a state was begun with exactly this setup. Releases 7248f32 and fa176cb hashed the prose too. */
export const isOfSetup = (digest: string, setup: CampaignSetup, more: readonly string[]): boolean =>
  digest === setupDigest(setup, more) ||
  digest === setupDigest(setup, more, NOT_IN_EARLIER) ||
  digest === digestOf([textWithout(setup, NOT_IN_EARLIER), ...more]);

const digestOf = (texts: readonly string[]): string => {
  const lanes: Lanes = { lo: 1, hi: 2 };
  for (const text of texts) rollText(lanes, text);
  return lanesHex(lanes);
};

/** The file of one campaign or of several, one for each scenario. */
export interface CampaignFile {
  readonly explore: number;
  readonly campaigns: readonly SavedCampaign[];
}

/** Hashes of what a search was given. */
export interface SearchSources {
  readonly flags: string;
  readonly variables: string;
  /** The file that was named, then those that its import looked for. `hash`: null if it could not be read. */
  readonly files: readonly { readonly file: string; readonly hash: string | null }[];
}

export interface SavedCampaign {
  readonly scenario: string;
  readonly digest: string;
  /** Version 1 has neither this nor `run`. */
  readonly sources?: SearchSources;
  /** The scenario, as a saved run. It is validated where it is used. */
  readonly run?: unknown;
  /** The number of runs that came from a state of version 1 whose digest did not match. */
  readonly unverifiedRuns?: number;
  readonly state: CampaignState;
  /** What is known of the round behind that state, which was not finished; null: a run that is not made yet. */
  readonly begun?: readonly (RunSummary | null)[];
}

/** Only the fields of the detail. */
export const detailIn = ({ detail, detailPhrase }: Detail): Detail => ({
  detail,
  ...(detailPhrase === undefined ? {} : { detailPhrase }),
});
