/** Converts the plan's faults and actions into time spans, from injection to end, with their targets. */
import type { StrikeReport } from '../../sim/model/report.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import { COMMAND_FAULTS, commandFaultOf } from '../../sim/fault/commandKind.ts';
import { findKind } from '../../sim/fault/kinds.ts';
import type { Lane } from './lanes.ts';
import { NONE, type Recording } from './recording.ts';

export interface FaultSpan {
  /** The step's index in the plan. */
  readonly ordinal: number;
  readonly kind: string;
  readonly isAction: boolean;
  /** The names that the target resolved to. For a partition, these are all the machines involved. */
  readonly names: readonly string[];
  /** The sides of a partition, as machine names. Empty for other faults. */
  readonly groups: readonly (readonly string[])[];
  readonly isOneWay: boolean;
  /** The start of the fault, in virtual microseconds. It equals `to` for an instantaneous step. */
  readonly from: number;
  readonly to: number;
  readonly row: number;
  readonly outcome: string;
}

/** The values of `b` in the trace records of plan steps: see `sim/fault/planRunner.ts`. */
const INJECTED = 1;
const ENDED = 2;

export const buildFaults = (
  recording: Recording,
  { strikes }: Pick<RunReport, 'strikes'>,
  lanes: readonly Lane[],
): readonly FaultSpan[] => {
  const begun = new Map<number, number>();
  const ended = new Map<number, number>();
  for (let row = 0; row < recording.count; row++) {
    const kind = recording.rows.kind[row];
    if (kind !== KIND.fault && kind !== KIND.action) continue;
    const ordinal = recording.rows.a[row] as number;
    if (recording.rows.b[row] === INJECTED) begun.set(ordinal, row);
    else if (recording.rows.b[row] === ENDED) ended.set(ordinal, row);
  }
  return strikes.flatMap((step, ordinal) => {
    const row = begun.get(ordinal);
    if (row === undefined) return [];
    const span = spanOf(step, ordinal, row, ended.get(ordinal) ?? NONE, recording);
    return [span.kind === 'power' ? { ...span, to: Math.min(span.to, bootedAt(lanes, span)) } : span];
  });
};

/**
 * Returns when a machine next booted after a power loss. The boot ends the fault even if its plan step is still active.
 */
const bootedAt = (lanes: readonly Lane[], { names, from }: FaultSpan): number =>
  Math.min(
    ...lanes
      .filter(({ name, machine }) => names.includes(name) || names.includes(machine))
      .flatMap(({ spans }) =>
        spans
          .filter((span) => span.from > from && span.state !== 'dead')
          .slice(0, 1)
          .map((span) => span.from),
      ),
  );

const spanOf = (
  { entry, targets = [], sides = [], outcome }: StrikeReport,
  ordinal: number,
  row: number,
  endRow: number,
  recording: Recording,
): FaultSpan => {
  const from = recording.rows.at[row] as number;
  const kind = findKind(entry.do);
  // A step that has no duration is drawn as an instant, not as a span.
  const atCommand = commandFaultOf(entry);
  const isInstant =
    atCommand === null
      ? typeof kind?.isOver === 'string' || (entry.do === 'kill' && entry.forMs === undefined)
      : !COMMAND_FAULTS[atCommand].lasts && atCommand !== 'primaryLost';
  return {
    ordinal,
    kind: atCommand ?? entry.do,
    isAction: kind?.isFault === false,
    names: targets,
    groups: entry.do === 'partition' ? sides : [],
    isOneWay: entry.with?.['oneWay'] === true,
    from,
    to: endRow !== NONE ? (recording.rows.at[endRow] as number) : isInstant ? from : recording.endAt,
    row,
    outcome,
  };
};
