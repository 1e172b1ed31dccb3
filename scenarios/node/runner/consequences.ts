/**
 * Shows why each step of a small plan matters, by finding the first log line that differs from the same run without
 * that step. Logs are compared because nearly every step immediately changes some TCP segment or timer, which explains
 * nothing.
 */
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import type { ExpandedScenario, PlanEntry } from '../../../sim/model/scenario.ts';
import { withoutAnsi } from '../../../sim/base/text/withoutAnsi.ts';
import type { TraceRecord, TraceSink } from '../../../sim/base/time/traceEvent.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/** The effect of one step: how the logs differ from those of the same run without it. */
export interface Consequence {
  /** The plan step whose effect is described. */
  readonly entry: PlanEntry;
  /** The first log line that differs, or `null` if none does. */
  readonly first: NodeLogLine | null;
  /** The log line at the same position in the run without the step, or `null` if there is none. */
  readonly instead: NodeLogLine | null;
}

/** A log line of a node. */
export interface NodeLogLine {
  readonly atMs: number;
  readonly node: string;
  readonly message: string;
}

/** The longest plan whose steps are explained. Each step costs a run, and a longer plan should be shrunk first. */
const STEPS_MAX = 4;
/** Identical log lines count as the same event only if their times differ by less than this. */
const SAME_WITHIN_MS = 100;

/**
 * Reruns the scenario without each step in turn. `isOver` is checked before each run, and skips the remaining steps.
 */
export const consequencesOf = async (
  scenario: ExpandedScenario,
  run: (scenario: ExpandedScenario, sink: TraceSink) => unknown,
  isOver: () => boolean = () => false,
): Promise<readonly Consequence[]> => {
  const logLinesOf = async (plan: readonly PlanEntry[]): Promise<readonly NodeLogLine[]> => {
    const said: NodeLogLine[] = [];
    try {
      await run({ ...scenario, plan }, { record: (record) => said.push(...logOf(record)) });
    } catch (error) {
      rethrowApplicationError(error);
      // An internal error may be the failure under study, so keep the log lines written before it.
    }
    return said;
  };
  if (scenario.plan.length === 0 || scenario.plan.length > STEPS_MAX || isOver()) return [];
  const whole = await logLinesOf(scenario.plan);
  const found: Consequence[] = [];
  for (const entry of scenario.plan) {
    if (isOver()) break;
    found.push({
      entry,
      ...firstDifference(whole, await logLinesOf(scenario.plan.filter((candidate) => candidate !== entry))),
    });
  }
  return found;
};

const logOf = ({ kind, at, node, detail }: TraceRecord): readonly NodeLogLine[] =>
  kind !== 'log' ? [] : [{ atMs: at / MICROS_PER_MS, node, message: withoutAnsi(String(detail?.['message'] ?? '')) }];

const firstDifference = (
  whole: readonly NodeLogLine[],
  without: readonly NodeLogLine[],
): Pick<Consequence, 'first' | 'instead'> => {
  const differingIndex = whole.findIndex((said, index) => !isSame(said, without[index]));
  const at = differingIndex < 0 ? whole.length : differingIndex;
  return { first: whole[at] ?? null, instead: without[at] ?? null };
};

const isSame = (left: NodeLogLine, right: NodeLogLine | undefined): boolean =>
  right !== undefined &&
  left.node === right.node &&
  left.message === right.message &&
  Math.abs(left.atMs - right.atMs) < SAME_WITHIN_MS;
