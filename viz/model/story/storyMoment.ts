/**
 * What a story is made of. The words stand in `viz/texts`: `story.CODE` is the sentence, `story.CODE.why` its reason.
 */
import type { Phrase } from '../../../sim/text/phrase.ts';
import type { Belief } from '../beliefs.ts';
import type { FaultSpan } from '../faults.ts';
import type { Lane } from '../lanes.ts';
import type { Moment } from '../moments.ts';
import type { OperationsView } from '../operations.ts';
import type { TimerSpan } from '../timers.ts';
import type { RunReport } from '../../../sim/report.ts';

/** How a moment is coloured: red is for loss alone, amber for outage. */
export type StoryTone = 'plain' | 'outage' | 'loss' | 'good';

/** A list of names, a phrase, or what it is. */
export type StoryValue = string | number | Phrase | readonly string[];

export interface StoryMoment {
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** Record that it stands on; `NONE`: none. */
  readonly row: number;
  readonly code: string;
  readonly values: Readonly<Record<string, StoryValue>>;
  readonly tone: StoryTone;
  /** Nodes that it speaks of. */
  readonly about: readonly string[];
}

/** One that may be told: of too many the weightiest are. */
export interface Candidate extends StoryMoment {
  readonly weight: number;
}

/** What a story is told from: all of it is in what the page is told of a run. */
export interface StorySource {
  readonly report: RunReport;
  readonly lanes: readonly Lane[];
  readonly moments: readonly Moment[];
  readonly faults: readonly FaultSpan[];
  readonly timers: readonly TimerSpan[];
  readonly beliefs: readonly Belief[];
  readonly operations: Pick<OperationsView, 'losses'>;
  readonly names: readonly (readonly [string, string])[];
  readonly endAt: number;
}

export const seconds = (micros: number): number => Math.round(micros / 100_000) / 10;

/** Data nodes among these names. */
export const serversIn = ({ lanes }: Pick<StorySource, 'lanes'>, names: readonly string[]): readonly string[] => {
  const isMeant = (lane: Lane): boolean => names.includes(lane.name) || names.includes(lane.machine);
  return lanes.filter((lane) => lane.kind === 'data' && isMeant(lane)).map(({ name }) => name);
};

/** What a lane was at a time; null before it began. */
export const stateOf = (
  { lanes }: Pick<StorySource, 'lanes'>,
  node: string,
  at: number,
): Lane['spans'][number]['state'] | null =>
  lanes.find(({ name }) => name === node)?.spans.find(({ from, to }) => from <= at && at < to)?.state ?? null;

/** By address, alias, or the beginning of a cluster's ID. */
export const nodeCalled = ({ names }: Pick<StorySource, 'names'>, place: string): string =>
  names.find(([known]) => known === place)?.[1] ??
  names.find(([known]) => place.length >= 8 && known.startsWith(place))?.[1] ??
  place;

/** Whom a process held to be the primary at a time, by name; null: nobody. */
export const heldBy = (source: Pick<StorySource, 'beliefs' | 'names'>, believer: string, at: number): string | null => {
  const primary = source.beliefs
    .find((belief) => belief.believer === believer)
    ?.spans.find(({ from, to }) => from <= at && at < to)?.primary;
  return primary === undefined || primary === null ? null : nodeCalled(source, primary);
};
