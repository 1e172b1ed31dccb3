/** Faults and actions of the plan as spans: from the fault to its end, with what they stood on. */
import type { StrikeReport } from '../../sim/report.ts';
import type { RunReport } from '../../sim/report.ts';
import { KIND } from '../../sim/time/kinds.ts';
import { findKind } from '../../sim/fault/kinds.ts';
import type { Lane } from './lanes.ts';
import { NONE, type Recording } from './recording.ts';

export interface FaultSpan {
  /** Place in the plan. */
  readonly ordinal: number;
  readonly kind: string;
  readonly isAction: boolean;
  /** Names that the target resolved to; of a partition every machine of it. */
  readonly names: readonly string[];
  /** Sides of a partition, as names of machines; empty for all others. */
  readonly groups: readonly (readonly string[])[];
  readonly isOneWay: boolean;
  /** Virtual microseconds; equal for what lasts no time. */
  readonly from: number;
  readonly to: number;
  readonly row: number;
  readonly outcome: string;
}

/** Values of `b` in the records of plan entries: see `sim/fault/planRunner.ts`. */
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

/** Without power is a machine only until somebody boots it, whatever the plan still has open. */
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
  // What cannot end is not drawn as a span.
  const isInstant = typeof kind?.isOver === 'string' || (entry.do === 'kill' && entry.forMs === undefined);
  return {
    ordinal,
    kind: entry.do,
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
