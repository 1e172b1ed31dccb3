/**
 * A saved run holds everything that `faultline replay` and the web UI need to reproduce a run exactly. It also holds
 * the hash of the run's event trace, and the run's failure, if any. A saved run is plain JSON and may be untrusted, so
 * it is validated like any scenario.
 */
import type { BoundReport } from '../../sim/model/report.ts';
import type { Wording } from '../../sim/base/text/phrase.ts';
import { WORDING } from '../../sim/run/validate/outcomeFields.ts';
import { BOUND } from '../../sim/run/validate/reportFields.ts';
import type { OutageRow, SavedTest, TestStep } from '../../sim/model/results/testActions.ts';
import { ScenarioError } from '../../engine/core/errors.ts';
import { type Said, said } from '../../engine/core/said.ts';
import type { FailureClass } from '../../sim/search/explore/failureClass.ts';
import { overlapsOf } from '../../sim/fault/holds.ts';
import type { Overlaps, ResolvedScenario, Timers } from '../../sim/model/scenario.ts';
import { timersOf } from '../../sim/world/machine/timers.ts';
import { validateSaved } from '../../sim/run/validate/validateScenario.ts';
import { ANYTHING, FLAG, FREE_TEXT, TEXT, choice, count, listOf, record } from '../../sim/base/schema/stored.ts';
import { readAs } from '../../sim/base/schema/readField.ts';
import { readingFile } from '../../sim/base/schema/problems.ts';
import { text } from '../../sim/base/schema/parameters.ts';
import { type SchemaFields, orNull } from '../../sim/base/schema/field.ts';
import { generatorVersionOf } from '../../sim/fault/random/generatorVersion.ts';
import { isLastingKill, upgradeSaved } from '../../sim/stored/upgradeSaved.ts';

/** Version of the format; raised when an older file could no longer be read. */
const SAVED_RUN_VERSION: number = 1;
const PLANTED_MAX = 64;
const OWN_MAX = 256;
const TEST_STEPS_MAX = 10_000;

/**
 * The user modules that a run used, as paths relative to the saved run's directory. `null` represents a function that
 * was passed directly.
 *
 * The paths are only displayed and compared. A saved run is untrusted input, so no module is ever loaded because a
 * saved run names it.
 */
export interface OwnNames {
  readonly checks?: readonly (string | null)[];
  readonly workloads?: readonly string[];
  readonly property?: string | null;
  /**
   * The paths of the user's applications. A replay plays back recordings of the applications, so it needs these files
   * only if the run is changed.
   */
  readonly apps?: readonly string[];
  /** The real Redis or Valkey binaries that the run used, and the server modules that they loaded. */
  readonly binaries?: readonly SavedBinary[];
}

/** A binary or module that a run used. */
export interface SavedBinary {
  /** The process or version that the binary was assigned to, if any. */
  readonly name?: string;
  /** The binary's file name, without the directory. */
  readonly file: string;
  readonly sha256: string;
}

export type { SavedTest, TestStep };

/** Why the command that made a page has failed. The page knows neither its requirements nor the user's code. */
export interface Judged {
  readonly failures: readonly Wording[];
  readonly bounds: readonly BoundReport[];
}

/** Optional fields of a saved run. */
export interface SavedExtras {
  /** The user's modules that the run used. A replay needs them to decide whether the run passes. */
  readonly own?: OwnNames;
  /** How the run failed when it was saved. */
  readonly failure?: FailureClass;
  /** Bugs that were injected into the engine. */
  readonly planted?: readonly string[];
  /** If a `simulate` test produced the run, the calls that the test made. */
  readonly test?: SavedTest;
  /** Only the run inside a page of `--html` has this, and only if it has failed. */
  readonly judged?: Judged;
}

/** A run that `faultline replay` can reproduce. */
export interface SavedRun extends SavedExtras {
  /** The version of the file format. */
  readonly faultline: number;
  /** Set if a `kill` step's `forMs` keeps the process down for that long. Without it, that `forMs` is ignored. */
  readonly killsLast?: true;
  /**
   * Whether the timers of the cluster nodes started at random offsets (`spread`) or in step (`aligned`). Absent means
   * `aligned`.
   */
  readonly timers?: Timers;
  /**
   * Whether overlapping faults each lasted for their own duration (`independent`), or the first to end cleared their
   * effect (`linked`). Absent means `linked`.
   */
  readonly overlaps?: Overlaps;
  /** The seed of the run. */
  readonly seed: number;
  /** The trace hash that a replay must produce. Empty if the run ended in an error. */
  readonly traceHash: string;
  /** The scenario, with its topology. */
  readonly scenario: ResolvedScenario;
}

/** Creates a saved run, which `savedRunText` serialises for `faultline replay`. */
export const saveRun = (
  scenario: ResolvedScenario,
  seed: number,
  traceHash: string,
  { failure, planted = [], own = {}, test }: SavedExtras = {},
): SavedRun => ({
  faultline: SAVED_RUN_VERSION,
  seed,
  traceHash,
  timers: timersOf(scenario),
  overlaps: overlapsOf(scenario),
  ...(Array.isArray(scenario.plan) && scenario.plan.some(isLastingKill) ? { killsLast: true } : {}),
  ...(failure === undefined
    ? {}
    : {
        failure: {
          check: failure.check,
          cause: failure.cause,
          ...(failure.code === undefined ? {} : { code: failure.code }),
        },
      }),
  ...(planted.length === 0 ? {} : { planted }),
  ...(Object.keys(own).length === 0 ? {} : { own }),
  ...(test === undefined ? {} : { test }),
  scenario: withGeneratorVersion(scenario),
});

/** Writes the generator's version into a plan that is still to be generated, since its default can change. */
const withGeneratorVersion = (scenario: ResolvedScenario): ResolvedScenario => {
  const generatorVersion = generatorVersionOf(scenario.plan);
  return generatorVersion === null ? scenario : { ...scenario, plan: { ...scenario.plan, generatorVersion } };
};

/** Serialises a saved run as indented JSON. Each array of an application's recorded activity stays on one line. */
export const savedRunText = (saved: SavedRun): string => {
  const recordings: string[] = [];
  const json = JSON.stringify(
    saved,
    (name, value: unknown) => {
      if (!RECORDINGS.includes(name) || !Array.isArray(value)) return value;
      recordings.push(JSON.stringify(value));
      return RECORDING_PLACEHOLDER;
    },
    2,
  );
  return json
    .split(JSON.stringify(RECORDING_PLACEHOLDER))
    .reduce((before, after, index) => `${before}${recordings[index - 1] ?? ''}${after}`);
};

const RECORDINGS: readonly string[] = ['starts', 'arrivals', 'heard'];

/** A placeholder for a recording during serialisation. It is unambiguous: scenario text has no control characters. */
const RECORDING_PLACEHOLDER = '\u0001';

/** Returns whether a JSON value identifies itself as a saved run. */
export const isSavedRun = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, 'faultline');

/** Returns the message that explains why the web UI cannot open a run of real servers. */
export const needsBinaries = (name: string): Said =>
  said`${name}: real servers cannot run in the web UI; repeat the run with --binary and --html FILE`;

const NAMES = listOf(TEXT, OWN_MAX);

const TEST_STEP = record(
  { machine: TEXT, from: count(), to: count(), text: FREE_TEXT },
  { place: FREE_TEXT, code: FREE_TEXT },
);

const OUTAGE_ROW = record(
  { fault: TEXT, name: FREE_TEXT, got: choice<OutageRow['got']>()('result', 'error', 'nothing', 'crash') },
  { error: FREE_TEXT, waitedMs: count(), hasRecovered: FLAG, workedAgainMs: count() },
);

/** The schemas of the optional fields that a saved run shares with the run in a trace's header. */
export const SHARED_EXTRAS: SchemaFields = {
  planted: listOf(TEXT, PLANTED_MAX),
  test: record(
    { steps: listOf(TEST_STEP, TEST_STEPS_MAX), omitted: count() },
    {
      name: FREE_TEXT,
      failure: TEST_STEP,
      sources: listOf(record({ command: count(), place: FREE_TEXT }, { code: FREE_TEXT })),
      resent: listOf(record({ command: count(), again: count() }, {})),
      rejected: listOf(
        record(
          { at: count(), machine: TEXT, error: FREE_TEXT },
          { command: count(), text: FREE_TEXT, place: FREE_TEXT },
        ),
      ),
      kept: listOf(count()),
      chores: listOf(count()),
      log: listOf(
        record(
          { at: count(), machine: TEXT, source: text('', ['stdout', 'stderr', 'refusal']), text: FREE_TEXT },
          { place: FREE_TEXT, repeats: record({ count: count(), until: count() }, {}) },
        ),
        TEST_STEPS_MAX,
      ),
      sql: listOf(
        record(
          { at: count(), machine: TEXT, server: TEXT },
          { text: FREE_TEXT, until: count(), result: FREE_TEXT, waitedFor: TEXT },
        ),
        TEST_STEPS_MAX,
      ),
      isUncaught: FLAG,
      outages: listOf(OUTAGE_ROW, TEST_STEPS_MAX),
    },
  ),
};

const SAVED_RUN = record(
  { faultline: count(SAVED_RUN_VERSION, SAVED_RUN_VERSION), seed: count(), traceHash: TEXT, scenario: ANYTHING },
  {
    killsLast: ANYTHING,
    timers: text('', ['spread', 'aligned']),
    overlaps: text('', ['independent', 'linked']),
    failure: record({ check: TEXT, cause: TEXT }, { code: TEXT }),
    ...SHARED_EXTRAS,
    judged: record({ failures: listOf(WORDING), bounds: listOf(BOUND) }, {}),
    own: record(
      {},
      {
        checks: listOf(orNull(TEXT), OWN_MAX),
        workloads: NAMES,
        apps: NAMES,
        property: orNull(TEXT),
        binaries: listOf(record({ file: TEXT, sha256: TEXT }, { name: TEXT }), OWN_MAX),
      },
    ),
  },
);

/**
 * Validates a saved run parsed with `JSON.parse`. `origin` is the file name used in messages. Throws `ScenarioError` if
 * it is invalid.
 */
export const readSavedRun = (value: unknown, origin: string): SavedRun =>
  readingFile(origin, () => {
    const version = isSavedRun(value) ? (value as SavedRun).faultline : null;
    if (typeof version === 'number' && version > SAVED_RUN_VERSION)
      throw new ScenarioError(
        said`was saved by a newer version of Faultline (format ${version}; this version reads format ${SAVED_RUN_VERSION}): upgrade Faultline`,
      );
    const saved = readAs<SavedRun>(SAVED_RUN, value, '');
    const scenario = upgradeSaved(validateSaved(saved.scenario, 'scenario'), saved);
    const { topology } = scenario;
    if ('file' in topology)
      throw new ScenarioError(said`scenario.topology: must be inline in a saved run, not a file reference`);
    if (saved.killsLast !== undefined && saved.killsLast !== true)
      throw new ScenarioError(said`killsLast: must be true or omitted`);
    return { ...saved, scenario: { ...scenario, topology } };
  });
