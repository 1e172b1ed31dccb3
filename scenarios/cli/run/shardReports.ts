/** Reads the shard reports of `explore` or `run --seeds`, and checks that they are complete and belong together. */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { buildName } from '../../node/io/buildName.ts';
import { readTextFile } from '../../node/io/files.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { differentBinaries } from '../../node/runner/customCodeHashes.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { ANYTHING, TEXT, count, record } from '../../../sim/base/schema/stored.ts';
import type { SchemaFields } from '../../../sim/base/schema/field.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import type { ShardHeader } from '../documents/campaignDocument.ts';

/** The maximum size of a shard report. It is large because the shard of a campaign lists every run. */
const REPORT_BYTES_MAX = 500 * 1024 * 1024;

/** The unvalidated `shard` field of a report, with its file and scenario names. */
export interface ShardDocument {
  readonly file: string;
  readonly scenario: string;
  readonly shard: unknown;
}

export type LoadedShard<Part extends ShardHeader> = Part & ShardDocument;

/**
 * Reads the report files. Returns a list per file, with one report per scenario. Throws `ScenarioError` or
 * `ConfigError`.
 */
export const shardDocuments = (files: readonly string[]): readonly (readonly ShardDocument[])[] => {
  const all = files.map((file) => {
    const document = parseJson(readTextFile(file, REPORT_BYTES_MAX), file);
    const reports = (Array.isArray(document) ? document : [document]).map((report: unknown): ShardDocument => {
      if (typeof report !== 'object' || report === null || !('shard' in report) || !('scenario' in report)) {
        throw new ScenarioError(
          said`${file}: not a shard report; create one with '${FAULTLINE} explore … --shard I/N --json'`,
        );
      }
      return { file, scenario: String(report.scenario), shard: report.shard };
    });
    if (reports.length === 0) throw new ScenarioError(said`${file}: contains no report`);
    return reports;
  });
  const namesOf = (reports: readonly ShardDocument[] = []): string =>
    reports.map(({ scenario }) => scenario).join(', ');
  for (const reports of all) {
    if (namesOf(reports) !== namesOf(all[0]))
      throw new ConfigError(
        said`${reports[0]?.file ?? ''}: covers ${namesOf(reports)}, but ${files[0] ?? ''} covers ${namesOf(all[0])}`,
      );
  }
  return all;
};

/**
 * Groups the shards by scenario, in order. Throws `ConfigError` if one is missing, duplicated or from another search.
 */
export const shardsOf = <Part extends ShardHeader>(
  documents: readonly (readonly ShardDocument[])[],
  read: (shard: unknown, file: string) => Part,
): readonly (readonly LoadedShard<Part>[])[] =>
  (documents[0] ?? []).map((_, place) =>
    inOrder(
      documents.map((reports) => {
        const document = reports[place] as ShardDocument;
        return { ...document, ...read(document.shard, document.file) };
      }),
    ),
  );

const inOrder = <Part extends ShardHeader>(shards: readonly LoadedShard<Part>[]): readonly LoadedShard<Part>[] => {
  const first = shards[0] as LoadedShard<Part>;
  const build = buildName();
  for (const { file, build: other, seed, seeds, count, search, own = [] } of shards) {
    if (other !== build)
      throw new ConfigError(
        said`${file}: was created by build ${other}, but this is build ${build}; merge with the build that created it`,
      );
    if (seed !== first.seed || seeds !== first.seeds)
      throw new ConfigError(
        said`${file}: has ${seeds} seeds starting at ${seed}, but ${first.file} has ${first.seeds} starting at ${first.seed}`,
      );
    if (count !== first.count)
      throw new ConfigError(said`${file}: is one of ${count} shards, but ${first.file} is one of ${first.count}`);
    const binaries = differentBinaries(own, first.own ?? []);
    if (binaries !== null)
      throw new ConfigError(said`${file}: was created with ${binaries[0]}, but ${first.file} with ${binaries[1]}`);
    if (search !== first.search)
      throw new ConfigError(
        said`${file}: comes from a different search than ${first.file}: the scenario file, --objective, --no-mutate, --no-shrink, --inject-bug, --module, --property, --app or --binary differs`,
      );
  }
  return Array.from({ length: first.count }, (_, place) => {
    const [found, twice] = shards.filter(({ index }) => index === place + 1);
    if (found === undefined) throw new ConfigError(said`merge: shard ${place + 1}/${first.count} is missing`);
    if (twice !== undefined)
      throw new ConfigError(
        said`merge: shard ${place + 1}/${first.count} appears twice: ${found.file} and ${twice.file}`,
      );
    return found;
  });
};

const SHARDS_MAX = 99_999;

/**
 * Validates a report's `shard` field. It must have the fields of `ShardHeader` and those in `more`, and may have those
 * in `optional`.
 */
export const readShard = <Part extends ShardHeader>(
  value: unknown,
  more: SchemaFields,
  optional: SchemaFields = {},
): Part => {
  const part = readAs<Part>(
    record(
      {
        index: ANYTHING,
        count: count(2, SHARDS_MAX),
        build: TEXT,
        seed: count(),
        seeds: count(1),
        search: TEXT,
        ...more,
      },
      optional,
    ),
    value,
    'shard',
  );
  return { ...part, index: readAs(count(1, part.count), part.index, 'shard.index') };
};
