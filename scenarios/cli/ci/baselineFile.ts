/**
 * Reads the baseline: an earlier report of `check --json`, with which the current check is compared. Any release of
 * Faultline may have written it. Only the fields that the comparison needs are validated and kept.
 */
import { existsSync } from 'node:fs';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type Measurement, notMeasured } from '../../../sim/model/results/outcome.ts';
import { type Field, either, hasField, orNull } from '../../../sim/base/schema/field.ts';
import { flag, number, text } from '../../../sim/base/schema/parameters.ts';
import { readingFile } from '../../../sim/base/schema/problems.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { FREE_TEXT, count, like, listOf } from '../../../sim/base/schema/stored.ts';
import { phrase } from '../../../sim/base/text/phrase.ts';
import { serverGroupsOf } from '../../../sim/model/topology/serverGroups.ts';
import { SPEED_NAMES } from '../../../sim/model/topology/size.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { CheckDeploymentOptions, DeploymentCheck } from '../../check/checkDeployment.ts';
import { rulesFor } from '../../check/findings/findingRules.ts';
import type { CheckRow } from '../../check/table.ts';
import { readTextFile } from '../../node/io/files.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { KNOWN_NOW } from './knownChecks.ts';
import { fingerprintOf } from './fingerprintOf.ts';
import type { CheckInputs } from '../documents/baselineDocument.ts';
import { type StoredBaseline, type UpgradedBaseline, upgradeBaseline } from './upgradeBaseline.ts';

/** The saved result of an earlier check, with which the current check is compared. */
export interface Baseline extends UpgradedBaseline {
  readonly file: string;
}

/**
 * Returns what a finished check tested, such as the deployment's hash and the first seed. The JSON report stores this,
 * so that a later check can use the report as its baseline.
 */
export const inputsOf = (
  { topology, report }: Pick<DeploymentCheck, 'topology' | 'report'>,
  { firstSeed = 1, findings, apps = [] }: CheckDeploymentOptions,
): CheckInputs => {
  const { unfinishedFindings, untestedFindings = [] } = report.outcome.coverage;
  return {
    fingerprint: apps.length > 0 ? null : fingerprintOf(topology),
    firstSeed,
    known: KNOWN_NOW,
    rules:
      findings === false || report.unserved !== undefined
        ? []
        : rulesFor(report.isCache === true)
            .map(({ id }) => id)
            .filter((id) => ![...unfinishedFindings, ...untestedFindings].includes(id)),
  };
};

const AMOUNT = number('ms', '', { max: Number.MAX_SAFE_INTEGER });
const NAMES = listOf(FREE_TEXT);
const SPREAD = like({}, { max: AMOUNT });
const FLAG = flag('');

const measurement = (value: Field): Field => {
  const [known, unknown] = [like({}, { measured: FLAG, value }), like({}, { measured: FLAG })];
  return either('', [known, unknown], (found) =>
    (found as Partial<Measurement<unknown>> | null)?.measured === true ? known : unknown,
  );
};

const LOSS = like(
  {},
  {
    extent: text('', ['none', 'recent', 'isolated', 'snapshot', 'evicted', 'scattered', 'shard', 'dataset']),
    spanMs: AMOUNT,
    rpoMs: orNull(AMOUNT),
    node: orNull(FREE_TEXT),
    clients: NAMES,
  },
);
const ENDED = like({}, { recovery: text('', ['uninterrupted', 'recovered']), totalMs: AMOUNT });
const UNENDED = like({}, { recovery: text('', ['afterRepair', 'never']), sinceMs: AMOUNT });
const DOWNTIME = either('', [ENDED, UNENDED], (found) => (hasField(found, 'totalMs') ? ENDED : UNENDED));

const documentOf = (isOlder: boolean): Field => {
  const outcome = like({}, { data: measurement(LOSS), downtime: measurement(DOWNTIME) });
  const row = like(
    { cell: '', fault: '', runs: 0, recovered: 0, unknownMax: 0 },
    {
      kinds: NAMES,
      verdict: text('', ['serves on', 'recovers', 'needs a hand', 'loses data']),
      availability: text('', ['serves on', 'recovers', 'when repaired', 'not even repaired']),
      lostShare: SPREAD,
      outageMs: SPREAD,
      problems: NAMES,
      ...(isOlder ? {} : { outcome }),
    },
    { app: like({}, { lostShare: SPREAD }), failures: listOf(like({ kind: '', fault: '' })) },
  );
  const coverage = like({}, { only: orNull(FREE_TEXT), notRun: NAMES, unfinishedFindings: NAMES });
  const bytes = number('bytes', '', { max: Number.MAX_SAFE_INTEGER });
  const speeds = like({}, Object.fromEntries(SPEED_NAMES.map((name) => [name, bytes])));
  const size = like({}, { data: bytes, writeRate: bytes, keys: count(), speeds });
  const scope = like({}, { omissions: listOf(like({ name: '' })) }, { size });
  return like(
    { seeds: { singles: 0, pairs: 0 } },
    {
      withinMs: AMOUNT,
      faults: listOf(row),
      findings: listOf(like({ id: '' })),
      ...(isOlder ? {} : { outcome: like({}, { coverage, scope }) }),
    },
    {
      leftOut: NAMES,
      unserved: FREE_TEXT,
      required: orNull(like({ line: '' }, { ok: FLAG }, { phrase: like({ values: { text: '' } }) })),
      inputs: like({}, { fingerprint: orNull(FREE_TEXT), firstSeed: count(), rules: NAMES }, { known: NAMES }),
    },
  );
};

/**
 * Reads the baseline file for `topology`, the group of servers being checked. Returns null if it has no result for
 * them. A file without `groups` belongs to the largest group, so it has none if `isFurther`. Throws `ConfigError` or
 * `ScenarioError`.
 */
export const readBaseline = (file: string, topology: Topology, isFurther: boolean = false): Baseline | null => {
  const found = existsSync(file) ? readTextFile(file).trim() : null;
  // The baseline is empty if the user redirects the output to the same file, since `>` truncates it first.
  if (found === null || found === '')
    throw new ConfigError(
      said`baseline: ${file} is missing or empty; to write it, run the check with: --no-baseline --json > ${quoteArgument(file)}`,
    );
  return parseBaseline(file, found, topology, isFurther);
};

/** Parses and validates the JSON of a baseline. Throws `ConfigError` or `ScenarioError`. */
export const parseBaseline = (
  file: string,
  json: string,
  topology: Topology,
  isFurther: boolean = false,
): Baseline | null => {
  let whole: unknown;
  try {
    whole = JSON.parse(json);
  } catch {
    throw new ConfigError(said`baseline: ${file} is not valid JSON; it must be the output of check --json, unchanged`);
  }
  const { groups } = (hasField(whole, 'faults') ? whole : {}) as { readonly groups?: unknown };
  const [{ name }] = serverGroupsOf(topology);
  const value: unknown = Array.isArray(groups) ? groups.find((one) => one?.group === name) : whole;
  if (Array.isArray(groups) ? value === undefined : isFurther) return null;
  if (!hasField(value, 'faults') || !hasField(value, 'findings'))
    throw new ConfigError(said`baseline: ${file} is not a report of check --json`);
  const stored = readingFile(file, () => readAs<StoredBaseline>(documentOf(!hasField(value, 'outcome')), value, ''));
  const { report, ...baseline } = upgradeBaseline(stored, topology);
  return { ...baseline, file, report: { ...report, faults: report.faults.map(withoutStoredMessages) } };
};

/**
 * Removes the messages from a baseline row's outcome, because they have not been validated. If the data loss or
 * downtime was not measured, a fixed message replaces the stored reason.
 */
const withoutStoredMessages = (row: CheckRow): CheckRow => {
  const { data, downtime } = row.outcome;
  const unknown = notMeasured(phrase('unmeasured.older'));
  return {
    ...row,
    outcome: {
      ...row.outcome,
      application: null,
      data: data.measured ? data : unknown,
      downtime: downtime.measured ? downtime : unknown,
    },
  };
};
