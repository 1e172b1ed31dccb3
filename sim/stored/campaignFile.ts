/**
 * Reads the state file of a search, and fills in what earlier releases did not store. The file is untrusted, so every
 * field that determines what runs is validated.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { type Field, type ObjectField, type SchemaFields, hasField, orNull } from '../base/schema/field.ts';
import { readingFile } from '../base/schema/problems.ts';
import { readAs } from '../base/schema/readField.ts';
import { ANYTHING, FREE_TEXT, TEXT, count, entries, like, listOf, record } from '../base/schema/stored.ts';
import {
  CAMPAIGN_VERSION,
  type CampaignFile,
  type CampaignState,
  type FailureGroup,
  NEW_CAMPAIGN,
  SCOPE_FIELDS,
  digestOf,
  pickDetail,
  setupDigest,
  textWithout,
} from '../search/explore/campaignState.ts';
import { NO_COVERAGE } from '../search/explore/coverage.ts';
import type { CampaignSetup } from '../search/explore/campaign.ts';
import { LATER_FIELDS } from '../model/topology/topology.ts';

const CAMPAIGNS_MAX = 1000;

/**
 * Builds the schema of a saved `FailureClass` with additional fields: those of the example object `model`, and those in
 * `required` and `optional`.
 */
export const classLike = (model: object, required: SchemaFields = {}, optional: SchemaFields = {}): ObjectField =>
  like({ check: '', cause: '', ...model }, required, { code: FREE_TEXT, label: FREE_TEXT, ...optional });

const candidateLike = (model: object, optional: SchemaFields = {}): Field =>
  like(
    { traceHash: '', entries: 0, ...model },
    { seed: count() },
    { plan: listOf(like({ do: '', when: {} })), ...optional },
  );

const HARM: SchemaFields = { downtimeMs: orNull(count()), cutOffMs: count(), caveats: listOf(TEXT) };

const INTERESTING = listOf(candidateLike({ lost: 0, unavailableMs: 0, signature: '', features: [], tried: 0 }, HARM));

const COMPARED: SchemaFields = { comparison: like({ result: '', reason: '' }) };

const LISTED = listOf(classLike({ detail: '' }));
const EXCUSES = listOf(classLike({ detail: '', count: 0, seeds: [] }));

const GROUP: ObjectField = {
  ...classLike(
    { detail: '', count: 0 },
    { runs: listOf(candidateLike({}), Infinity, 1) },
    { smallest: candidateLike({ detail: '' }, COMPARED) },
  ),
  // Files from earlier builds lack `smallest`. Use the stored run with the fewest steps, and the earliest in a tie.
  finish: (group: FailureGroup) => ({
    ...group,
    smallest: group.smallest ?? {
      ...group.runs.reduce((least, run) => (run.entries < least.entries ? run : least)),
      ...pickDetail(group),
    },
  }),
};

const { excuses: _excuses, firsts: _firsts, caveats: _caveats, ...ALWAYS_SAVED } = NEW_CAMPAIGN;

const TALLY = entries(Infinity, count());

export const STATE: ObjectField = {
  ...record(
    like(ALWAYS_SAVED, {
      tallies: record({ lost: TALLY, unavailableMs: TALLY, failoverMs: TALLY }, { downtimeMs: TALLY }),
      coverage: like(
        NO_COVERAGE,
        {},
        { sometimes: TALLY, statePairs: TALLY, changedData: TALLY, unmodelled: listOf(FREE_TEXT) },
      ),
      best: record({ loss: INTERESTING, outage: INTERESTING, rare: INTERESTING }),
      groups: listOf(GROUP),
    }).fields,
    { excuses: EXCUSES, alreadyInBase: EXCUSES, laterFailures: EXCUSES, firsts: INTERESTING, caveats: TALLY },
  ),
  // Fill in the optional fields and downtimes that files from earlier builds lack, keeping the usual field order.
  finish: (state: CampaignState) => ({
    ...NEW_CAMPAIGN,
    ...state,
    tallies: { ...NEW_CAMPAIGN.tallies, ...state.tallies },
    firsts: state.firsts ?? state.best.rare,
  }),
};

/**
 * The schema of a saved `RunSummary`. It checks the metrics that the search sums and the lists that it iterates over.
 */
const SUMMARY = like(
  {
    traceHash: '',
    failures: [],
    detail: '',
    entries: 0,
    lost: 0,
    bugs: 0,
    unavailableMs: 0,
    failoverMs: [],
    virtualMs: 0,
    events: 0,
    coverage: NO_COVERAGE,
    features: [],
    signature: '',
    excuses: [],
  },
  {},
  { ...HARM, ...COMPARED, alreadyInBase: LISTED, laterFailures: LISTED },
);

const SOURCES = record({
  flags: TEXT,
  variables: TEXT,
  files: listOf(record({ file: FREE_TEXT, hash: orNull(TEXT) })),
});

const campaignsOf = (version: number): Field =>
  listOf(
    record(
      { scenario: TEXT, digest: TEXT, ...(version === 1 ? {} : { sources: SOURCES, run: ANYTHING }), state: STATE },
      { begun: listOf(orNull(SUMMARY)), unverifiedRuns: count() },
    ),
    CAMPAIGNS_MAX,
  );

/** Validates the parsed JSON of a state file. Throws a `ScenarioError` that names the file. */
export const readCampaignFile = (value: unknown, origin: string): CampaignFile =>
  readingFile(origin, () => {
    if (!hasField(value, 'explore')) throw new ScenarioError(said`not a state file written by explore --resume`);
    const { explore, campaigns } = readAs<CampaignFile>(
      record({ explore: count() }, { campaigns: ANYTHING }),
      value,
      '',
    );
    if (explore < 1 || explore > CAMPAIGN_VERSION)
      throw new ScenarioError(
        said`explore: the file has version ${explore}, but this build can only resume versions 1 to ${CAMPAIGN_VERSION}`,
      );
    return { explore, campaigns: readAs(campaignsOf(explore), campaigns, 'campaigns') };
  });

const NOT_IN_EARLIER: readonly string[] = [...SCOPE_FIELDS, ...LATER_FIELDS];

/**
 * Returns whether a hash from a state file belongs to this setup. It also accepts the hashes of older file formats (v1
 * and v2), which included descriptive text.
 */
export const matchesSetup = (digest: string, setup: CampaignSetup, more: readonly string[]): boolean =>
  digest === setupDigest(setup, more) ||
  digest === setupDigest(setup, more, NOT_IN_EARLIER) ||
  digest === digestOf([textWithout(setup, NOT_IN_EARLIER), ...more]);
