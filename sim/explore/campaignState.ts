/**
 * The state of a campaign between two rounds as plain data for JSON, so that a search can be interrupted and continued. A state file may
 * come from somebody else, so every field that decides what runs is checked.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { type Lanes, lanesHex, rollText } from '../../engine/core/hash.ts';
import { readInteger, readObject, readRecord, readText, valueOf } from '../schema/fields.ts';
import type { CampaignSetup } from './campaign.ts';
import type { Candidate } from './candidate.ts';
import { type Coverage, NO_COVERAGE } from './coverage.ts';
import type { Detail, FailureClass } from './failureClass.ts';
import { type Best, type Interesting, NOTHING_YET } from './objectives.ts';
import type { RunSummary } from './runSummary.ts';

/** Version of the file; it changes with the file's content, or when the search would continue differently. */
export const CAMPAIGN_VERSION: number = 1;

export interface FailedRun extends Candidate {
  readonly traceHash: string;
  readonly entries: number;
}

/** With what its own report says of the failure. */
export interface SmallestRun extends FailedRun, Detail {}

/** Runs that failed in the same way, the earliest first. */
export interface FailureGroup extends FailureClass, Detail {
  readonly count: number;
  readonly runs: readonly FailedRun[];
  /** It stands for the group: of all its runs the one with the fewest entries, and of equal ones the earliest. */
  readonly smallest: SmallestRun;
}

/** Runs in which a violated check was forgiven for the same reason. */
export interface ExcuseGroup extends FailureClass, Detail {
  readonly count: number;
  /** Of runs with the plan that the seed draws. */
  readonly seeds: readonly number[];
}

/** How often each value occurred, by the value in decimal. */
export interface Tallies {
  readonly lost: Readonly<Record<string, number>>;
  readonly unavailableMs: Readonly<Record<string, number>>;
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
  readonly best: Best;
  /** Runs with a feature that no earlier one had. So the first run with the rarest feature of all is among them. */
  readonly firsts: readonly Interesting[];
  readonly groups: readonly FailureGroup[];
  readonly excuses: readonly ExcuseGroup[];
  /** How many runs had each feature, and each signature. */
  readonly features: Readonly<Record<string, number>>;
  readonly signatures: Readonly<Record<string, number>>;
}

export const NEW_CAMPAIGN: CampaignState = {
  rounds: 0, runs: 0, fresh: 0, failedRuns: 0, virtualMs: 0, events: 0, bugs: 0, coverage: NO_COVERAGE,
  tallies: { lost: {}, unavailableMs: {}, failoverMs: {} }, best: NOTHING_YET, firsts: [], groups: [], excuses: [], features: {}, signatures: {},
};

export const tallyFrom = (counts: Readonly<Record<string, number>>): Map<number, number> =>
  new Map(Object.entries(counts).map(([value, count]) => [Number(value), count]));

/** A hash of the setup without its prose, 16 hex digits: also of the order of its fields, which is that of their descriptions. */
export const setupDigest = (setup: CampaignSetup, more: readonly string[]): string => {
  const { teaches: _teaches, topology: { name: _name, warnings: _warnings, notes: _notes, phrases: _phrases, ...topology }, ...scenario } = setup.scenario;
  const processes = topology.processes.map(({ origin: _origin, ...process }) => process);
  return digestOf([textWithout({ ...setup, scenario: { ...scenario, topology: { ...topology, processes } } }, OF_SCOPE), ...more]);
};

const textWithout = (setup: unknown, fields: readonly string[]): string => JSON.stringify(setup, (name, value: unknown) => (fields.includes(name) ? undefined : value));

/** Fields of a topology that describe the scope of a result, and change no run. */
const OF_SCOPE: readonly string[] = ['omissions', 'chart', 'unplaced'];

/** What importers of deployment files did not tell at first. */
const TOLD_LATER: readonly string[] = ['isContainer', 'phrases'];

/** Prose of scenarios and importers that was reworded, and what a release had in its place; the oldest change first. */
const WORDS: readonly (readonly [now: string, before: string])[] = [
  ['everything runs as Redis 7.0.15, whatever the images say; --as has another version', 'the engine is that of Redis 7.0.15, whatever the images say'],
  [' differs from it: ', ' differs from it, and is not modelled: '],
  [
    'each container fails separately, and check also fails the Docker host that they share, unless the labels faultline.machine and faultline.zone, --place or --spread place them apart',
    'each container is taken to be a machine of its own, in one zone; labels faultline.machine and faultline.zone, or check --place, say otherwise',
  ],
];

/** A state can be continued only with the setup that it was begun with. */
export const isOfSetup = (digest: string, setup: CampaignSetup, more: readonly string[]): boolean => {
  if (digest === setupDigest(setup, more)) return true;
  // Releases 7248f32 and fa176cb hashed the prose too.
  const texts = [textWithout(setup, OF_SCOPE), textWithout(setup, [...OF_SCOPE, ...TOLD_LATER])];
  // Each release has the words of those after it undone too.
  const before = WORDS.flatMap((_, first) => texts.map((text) => WORDS.slice(first).reduce((changed, [now, then]) => changed.replaceAll(now, then), text)));
  return [...texts, ...before].some((text) => digest === digestOf([text, ...more]));
};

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

export interface SavedCampaign {
  readonly scenario: string;
  readonly digest: string;
  readonly state: CampaignState;
  /** What is known of the round behind that state, which was not finished; null: a run that is not made yet. */
  readonly begun?: readonly (RunSummary | null)[];
}

const CAMPAIGNS_MAX = 1000;

/** Takes the result of JSON.parse. Throws a `ScenarioError` of one line that names the file. */
export const readCampaignFile = (value: unknown, origin: string): CampaignFile => {
  try {
    const fields = readObject(value, '', ['explore', 'campaigns']);
    const explore = readInteger(fields, 'explore', 0, Number.MAX_SAFE_INTEGER);
    if (explore !== CAMPAIGN_VERSION) throw new ScenarioError(said`explore: is of version ${explore}, this build goes on from version ${CAMPAIGN_VERSION}`);
    const list = valueOf(fields, 'campaigns');
    if (!Array.isArray(list) || list.length > CAMPAIGNS_MAX) throw new ScenarioError(said`campaigns: must be a list of at most ${CAMPAIGNS_MAX}`);
    return { explore, campaigns: list.map((item, index) => readCampaign(item, `campaigns[${index}]`)) };
  } catch (error) {
    if (error instanceof ScenarioError) throw new ScenarioError(said`${origin}: ${error.said}`);
    throw error;
  }
};

const readCampaign = (value: unknown, path: string): SavedCampaign => {
  const fields = readObject(value, path, ['scenario', 'digest', 'state', 'begun']);
  const saved = { scenario: readText(fields, 'scenario'), digest: readText(fields, 'digest'), state: readState(valueOf(fields, 'state'), `${path}.state`) };
  return valueOf(fields, 'begun') === undefined ? saved : { ...saved, begun: readBegun(valueOf(fields, 'begun'), `${path}.begun`) };
};

/** Figures that are added up, and lists that are gone through. */
const A_SUMMARY = {
  traceHash: '', failures: [], detail: '', entries: 0, lost: 0, bugs: 0, unavailableMs: 0, failoverMs: [], virtualMs: 0, events: 0,
  coverage: NO_COVERAGE, features: [], signature: '', excuses: [],
};

const readBegun = (value: unknown, path: string): readonly (RunSummary | null)[] => {
  checkLike(value, [], path);
  const list = value as readonly unknown[];
  for (const [index, one] of list.entries()) if (one !== null) checkLike(one, A_SUMMARY, `${path}[${index}]`);
  return list as readonly (RunSummary | null)[];
};

/** Every field must exist and have the same type as in a new campaign; seeds must be valid. Throws `ScenarioError`. */
export const readState = (value: unknown, path: string): CampaignState => {
  // Files of earlier builds tell neither of excuses, nor which runs were the first of their kind.
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  const fields = readObject(isObject ? { excuses: [], firsts: rareOf(value), ...value } : value, path, Object.keys(NEW_CAMPAIGN));
  for (const name of Object.keys(NEW_CAMPAIGN)) checkLike(valueOf(fields, name), (NEW_CAMPAIGN as unknown as Record<string, unknown>)[name], `${path}.${name}`);
  const state = fields.values as unknown as CampaignState;
  const groups = state.groups.map((group, index) => readGroup(group, `${path}.groups[${index}]`));
  const { sometimes } = state.coverage;
  for (const count of sometimes === undefined ? [] : Object.values(readRecord(sometimes, `${path}.coverage.sometimes`).values)) checkLike(count, 0, `${path}.coverage.sometimes`);
  for (const [index, one] of state.excuses.entries()) checkClass(one, { detail: '', count: 0, seeds: [] }, `${path}.excuses[${index}]`);
  for (const [name, list] of [...Object.entries(state.best).map(([objective, best]) => [`best.${objective}`, best] as const), ['firsts', state.firsts] as const]) {
    for (const one of list) {
      checkCandidate(one, `${path}.${name}`);
      checkLike(one, { lost: 0, unavailableMs: 0, signature: '', features: [], tried: 0 }, `${path}.${name}`);
    }
  }
  // In the order in which it was written.
  return { ...NEW_CAMPAIGN, ...state, groups };
};

const rareOf = (value: object): unknown => ('best' in value && typeof value.best === 'object' && value.best !== null && 'rare' in value.best ? value.best.rare : []);

/** Those of earlier builds do not say which run is the smallest: it is looked for among those that they kept. */
const readGroup = (group: FailureGroup, path: string): FailureGroup => {
  checkClass(group, { detail: '', count: 0, runs: [] }, path);
  for (const run of group.runs) checkCandidate(run, `${path}.runs`);
  const [first] = group.runs;
  if (first === undefined) throw new ScenarioError(said`${`${path}.runs`}: must not be empty`);
  const { smallest = { ...smallestOf(group.runs, first), ...detailIn(group) } } = group as Partial<FailureGroup>;
  checkCandidate(smallest, `${path}.smallest`);
  checkLike(smallest, { detail: '' }, `${path}.smallest`);
  return { ...group, smallest };
};

/** Of equal ones the earliest. */
const smallestOf = (runs: readonly FailedRun[], first: FailedRun): FailedRun => runs.reduce((least, run) => (run.entries < least.entries ? run : least), first);

/** Without what stands beside it. */
export const detailIn = ({ detail, detailPhrase }: Detail): Detail => ({ detail, ...(detailPhrase === undefined ? {} : { detailPhrase }) });

/** Checks a failure class with the further fields of `model`. Throws `ScenarioError`. */
export const checkClass = (value: unknown, model: object, path: string): void => {
  checkLike(value, { check: '', cause: '', ...model }, path);
  checkLike({ code: '', label: '', ...value as object }, { code: '', label: '' }, path);
};

const checkCandidate = (value: unknown, path: string): void => {
  checkLike(value, { seed: 0, traceHash: '', entries: 0 }, path);
  const { seed, plan } = value as { readonly seed: number; readonly plan?: unknown };
  if (seed < 0) throw new ScenarioError(said`${path}: holds a seed below 0`);
  if (plan !== undefined && (!Array.isArray(plan) || plan.some((entry) => typeof entry !== 'object' || entry === null || typeof entry.do !== 'string'
    || typeof entry.when !== 'object' || entry.when === null))) throw new ScenarioError(said`${path}: holds a plan that is none`);
};

/** The same type; for objects with fixed fields also the same types in these. */
export const checkLike = (value: unknown, model: unknown, path: string): void => {
  if (typeof model === 'number') {
    if (!Number.isSafeInteger(value)) throw new ScenarioError(said`${path}: must be a whole number`);
    return;
  }
  if (typeof model === 'string') {
    if (typeof value !== 'string') throw new ScenarioError(said`${path}: must be text`);
    return;
  }
  if (Array.isArray(model)) {
    if (!Array.isArray(value)) throw new ScenarioError(said`${path}: must be a list`);
    return;
  }
  readRecord(value, path);
  for (const [name, inner] of Object.entries(model as Record<string, unknown>)) {
    checkLike((value as Record<string, unknown>)[name], inner, `${path}.${name}`);
  }
};
