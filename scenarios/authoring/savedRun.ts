/**
 * A saved run: everything that `faultline replay` and the browser need to run it again, bit for bit, the hash it must
 * come to, and for a failure the way in which it fails. It is plain JSON and may come from strangers, so it is
 * validated like any scenario.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { FailureClass } from '../../sim/explore/failureClass.ts';
import { withoutSurplus } from '../../sim/fault/checkEntry.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/scenario.ts';
import { validateSaved } from '../../sim/validate/validateScenario.ts';
import { ANYTHING, TEXT, count, listOf, record } from '../../sim/schema/stored.ts';
import { readAs } from '../../sim/schema/readField.ts';
import { readingFile } from '../../sim/schema/problems.ts';
import { orNull } from '../../sim/schema/field.ts';

/** Version of the format; raised when an older file could no longer be read. */
const SAVED_RUN_VERSION: number = 1;
const PLANTED_MAX = 64;
const OWN_MAX = 256;

/**
 * The modules with what the user brought along, by their paths from the saved run's own directory; null: a function,
 * which is in no file. They are names to be shown and compared: a saved run may come from anybody, so nothing is ever
 * loaded because it says so.
 */
export interface OwnNames {
  readonly checks?: readonly (string | null)[];
  readonly workloads?: readonly string[];
  readonly property?: string | null;
  /** Applications. The run is played from their tapes; they are needed to make another run of it. */
  readonly apps?: readonly string[];
}

/** What a saved run may say besides. */
export interface SavedExtras {
  /** What it was made with, and cannot be judged without. */
  readonly own?: OwnNames;
  /** The way in which it failed when it was saved. */
  readonly failure?: FailureClass;
  /** Bugs that were planted in the engine. */
  readonly planted?: readonly string[];
}

export interface SavedRun extends SavedExtras {
  readonly faultline: number;
  /**
   * Kills with `forMs` last so long. Before there were such, `forMs` of a kill had no effect, and saved plans have it
   * still.
   */
  readonly killsLast?: true;
  readonly seed: number;
  readonly traceHash: string;
  readonly scenario: ResolvedScenario;
}

export const saveRun = (
  scenario: ResolvedScenario,
  seed: number,
  traceHash: string,
  { failure, planted = [], own = {} }: SavedExtras = {},
): SavedRun => ({
  faultline: SAVED_RUN_VERSION,
  seed,
  traceHash,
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
  scenario,
});

const isLastingKill = ({ do: name, forMs, mayMiss }: PlanEntry): boolean =>
  name === 'kill' && forMs !== undefined && mayMiss !== true;

/** As a file has it: indented, but for tapes, which nobody reads. */
export const savedRunText = (saved: SavedRun): string => {
  const tapes: string[] = [];
  const text = JSON.stringify(
    saved,
    (name, value: unknown) => {
      if (name !== 'starts' || !Array.isArray(value)) return value;
      tapes.push(JSON.stringify(value));
      return TAPE;
    },
    2,
  );
  return text
    .split(JSON.stringify(TAPE))
    .reduce((before, after, index) => `${before}${tapes[index - 1] ?? ''}${after}`);
};

/** Stands for a tape meanwhile. Texts of a scenario hold no control characters. */
const TAPE = '\u0001';

/** True where a JSON value says of itself that it is a saved run. */
export const isSavedRun = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, 'faultline');

const NAMES = listOf(TEXT, OWN_MAX);

const SAVED_RUN = record(
  { faultline: count(SAVED_RUN_VERSION, SAVED_RUN_VERSION), seed: count(), traceHash: TEXT },
  {
    killsLast: ANYTHING,
    failure: record({ check: TEXT, cause: TEXT }, { code: TEXT }),
    planted: listOf(TEXT, PLANTED_MAX),
    own: record({}, { checks: listOf(orNull(TEXT), OWN_MAX), workloads: NAMES, apps: NAMES, property: orNull(TEXT) }),
    scenario: ANYTHING,
  },
);

/** Throws `ScenarioError`. */
export const readSavedRun = (value: unknown, origin: string): SavedRun =>
  readingFile(origin, () => {
    const version = isSavedRun(value) ? (value as SavedRun).faultline : null;
    if (typeof version === 'number' && version > SAVED_RUN_VERSION)
      throw new ScenarioError(
        said`was saved by a newer Faultline (format ${version}, and this one reads ${SAVED_RUN_VERSION}): update it`,
      );
    const saved = readAs<SavedRun>(SAVED_RUN, value, '');
    const scenario = validateSaved(saved.scenario, 'scenario');
    const { topology, plan } = scenario;
    if ('file' in topology) throw new ScenarioError(said`scenario.topology: a saved run holds its topology itself`);
    const killsLast = saved.killsLast !== undefined;
    if (killsLast && saved.killsLast !== true) throw new ScenarioError(said`killsLast: must be true, or not there`);
    const heard = (entry: PlanEntry): PlanEntry => {
      const { forMs, ...rest } = withoutSurplus(entry);
      return forMs === undefined || (!killsLast && isLastingKill(entry)) ? rest : { ...rest, forMs };
    };
    return { ...saved, scenario: { ...scenario, topology, plan: Array.isArray(plan) ? plan.map(heard) : plan } };
  });
