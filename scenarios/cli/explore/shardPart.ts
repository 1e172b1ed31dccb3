/**
 * The `shard` field of an `explore` report, which `faultline merge` reads. It identifies the search and the shard, and
 * holds the shard's results.
 *
 * Invariant: reading a shard report loads no code. Reports are untrusted, and are validated like saved runs.
 */
import { setupDigest } from '../../../sim/search/explore/campaignState.ts';
import type { CampaignSetup } from '../../../sim/search/explore/campaign.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { type SavedRun, readSavedRun, saveRun } from '../../index.ts';
import { buildName } from '../../node/io/buildName.ts';
import type { Search } from '../options/exploreOptions.ts';
import type { FinishedCampaign } from './exploreRun.ts';
import { appSettingsHashes, customCodeHashes } from '../../node/runner/customCodeHashes.ts';
import { readShard } from '../run/shardReports.ts';
import type { ShrunkFailure } from '../../node/runner/exploreJob.ts';
import { ANYTHING, TEXT, like, listOf } from '../../../sim/base/schema/stored.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { readingFile } from '../../../sim/base/schema/problems.ts';
import { generated, orNull } from '../../../sim/base/schema/field.ts';
import { flag } from '../../../sim/base/schema/parameters.ts';
import { STATE, classLike } from '../../../sim/stored/campaignFile.ts';
import type { ShardPart } from '../documents/exploreDocument.ts';
import { withRules } from '../../../sim/fault/runRules.ts';
import { upgradeRun } from '../../../sim/stored/upgradeRun.ts';

const OWN_MAX = 1000;

export const shardPart = (
  { input, state, failures }: FinishedCampaign,
  setup: CampaignSetup,
  { shard, seed, seeds, planted, own, shrinks }: Search,
): ShardPart => {
  const code = [...customCodeHashes(own), ...appSettingsHashes(own)];
  const { loss, outage } = state.best;
  return {
    ...shard,
    build: buildName(),
    seed,
    seeds,
    search: setupDigest({ ...setup, shard: 0 }, [...planted, String(shrinks), ...code.map(({ hash }) => hash)]),
    target: input.argument,
    own: code,
    shrinks,
    run: saveRun(setup.scenario, seed, '', { planted }),
    ...(input.isStored === true ? { isStored: true } : {}),
    state: { ...state, best: { loss: loss.slice(0, 1), outage: outage.slice(0, 1), rare: [] } },
    shrunk: failures.map(({ shrunk }) => shrunk),
  };
};

/** Validates the `shard` field of a report. Throws a one-line `ScenarioError` that names the file. */
export const readShardPart = (value: unknown, origin: string): ShardPart =>
  readingFile(origin, () => {
    const part = readShard<ShardPart>(
      value,
      {
        target: TEXT,
        own: listOf(like({}, { flag: TEXT, hash: TEXT }), OWN_MAX),
        shrinks: flag(''),
        run: generated('', readRunInOrder),
        state: STATE,
        shrunk: ANYTHING,
      },
      { isStored: flag('') },
    );
    const shrunk = generated('', (item, path) => readShrunk(item, path, part.run));
    return { ...part, shrunk: readAs(listOf(orNull(shrunk), part.state.groups.length), part.shrunk, 'shard.shrunk') };
  });

/** Reads a saved run that is embedded in another file, keeping its field order. Throws `ScenarioError`. */
export const readRunInOrder = (run: unknown, path: string): SavedRun => inOrderOf(run, readSavedRun(run, path));

const SHRUNK = classLike({
  seed: 0,
  traceHash: '',
  detail: '',
  runs: 0,
  steps: [],
  consequences: [],
  scenario: { plan: [] },
});

const readShrunk = (value: unknown, path: string, { timers, overlaps }: SavedRun): ShrunkFailure => {
  const shrunk = readAs<ShrunkFailure>(SHRUNK, value, path);
  const { scenario } = readSavedRun(
    saveRun(withRules(shrunk.scenario, upgradeRun({ timers, overlaps })), shrunk.seed, shrunk.traceHash),
    path,
  );
  return { ...shrunk, scenario: inOrderOf(shrunk.scenario, scenario as ExpandedScenario) };
};

/** Reorders the fields of `value` to match `given`, so that `merge` writes exactly the same bytes as the shard did. */
const inOrderOf = <Value>(given: unknown, value: Value): Value => {
  if (typeof value !== 'object' || value === null || typeof given !== 'object' || given === null) return value;
  const fieldOf = (name: string): unknown => (given as Readonly<Record<string, unknown>>)[name];
  if (Array.isArray(value))
    return value.map((item: unknown, index) => inOrderOf(fieldOf(String(index)), item)) as Value;
  const names = [...new Set([...Object.keys(given), ...Object.keys(value)])].filter((name) =>
    Object.hasOwn(value, name),
  );
  return Object.fromEntries(
    names.map((name) => [name, inOrderOf(fieldOf(name), (value as Readonly<Record<string, unknown>>)[name])]),
  ) as Value;
};
