/** What the plan did, as moments of a story: what struck, what an operator did, and when it was over. */
import { commandText } from '../../../sim/schema/commandWords.ts';
import type { PlanEntry } from '../../../sim/scenario.ts';
import type { FaultSpan } from '../faults.ts';
import { NONE } from '../recording.ts';
import { type Candidate, type StorySource, type StoryValue, seconds, serversIn } from './storyMoment.ts';

/** Kinds that have a sentence of their own; all others are told by what came of them. */
const TOLD: ReadonlySet<string> = new Set([
  'partition',
  'kill',
  'power',
  'pause',
  'slow',
  'lossy',
  'clog',
  'jitter',
  'bandwidth',
  'reset',
  'slowDisk',
  'stuckDisk',
  'fullDisk',
  'clockJump',
  'follow',
  'point',
  'command',
  'moveSlots',
  'start',
  'boot',
  'addNode',
  'removeNode',
  'fixSlots',
  'deletePod',
  'rollingUpdate',
  'drain',
  'scale',
]);
/** Told elsewhere: a promotion is a moment of its own, and who starts again too. */
const SILENT: ReadonlySet<string> = new Set(['promote', 'start', 'boot', 'heal']);

const FIRST = 96;
const FURTHER = 66;
const ACTION = 42;
const HEAL = 84;
/** A fault that is over so soon needs no moment for its end. */
const SHORT_MICROS = 1_500_000;
/** What an operator does right at the beginning belongs to how it is set up. */
const SET_UP_MICROS = 3_000_000;
/** Of the same kind at the same time: one thing. */
const TOGETHER_MICROS = 400_000;

export const faultCandidates = (source: StorySource): readonly Candidate[] => {
  const shown = source.faults.filter(
    ({ kind, isAction, from }) => !SILENT.has(kind) && !(isAction && from < SET_UP_MICROS),
  );
  const firstFault = shown.find(({ isAction }) => !isAction);
  const found: Candidate[] = [];
  let before: FaultSpan | null = null;
  for (const fault of [...shown].sort((left, right) => left.from - right.from)) {
    const isSame = before !== null && before.kind === fault.kind && fault.from - before.from < TOGETHER_MICROS;
    before = fault;
    if (isSame) continue;
    const alike = shown.filter(
      ({ kind, from }) => kind === fault.kind && Math.abs(from - fault.from) < TOGETHER_MICROS,
    );
    found.push(strikeOf(source, fault, alike, fault === firstFault));
    if (!fault.isAction && fault.to - fault.from > SHORT_MICROS && fault.to < source.endAt)
      found.push(...endOf(source, fault));
  }
  return found;
};

const strikeOf = (source: StorySource, fault: FaultSpan, alike: readonly FaultSpan[], isFirst: boolean): Candidate => {
  const strike = source.report.strikes[fault.ordinal];
  const names = [...new Set(alike.flatMap(({ names }) => names))];
  const servers = serversIn(source, names);
  const about = servers.length > 0 ? servers : names;
  const isTold = TOLD.has(fault.kind);
  const hit = source.lanes.filter(({ name, machine }) => names.includes(name) || names.includes(machine));
  const isOfProxies =
    ['kill', 'power'].includes(fault.kind) && hit.length > 0 && hit.every(({ kind }) => kind === 'proxy');
  return {
    at: fault.from,
    row: fault.row,
    about,
    tone: 'plain',
    weight: isFirst ? FIRST : fault.isAction ? ACTION : FURTHER,
    code: isTold ? `${fault.kind}${fault.isOneWay ? '.oneWay' : isOfProxies ? '.proxy' : ''}` : 'other',
    values: {
      ...valuesOf(source, fault, about),
      what: fault.kind,
      command: commandOf(strike?.entry),
      outcome: strike?.phrase ?? fault.outcome,
    },
  };
};

const commandOf = (entry: PlanEntry | undefined): string => commandText(entry?.with?.['argv']);

/** The sides of a partition by their servers; a side of clients alone by these. */
const valuesOf = (
  source: StorySource,
  { groups, from, to }: FaultSpan,
  nodes: readonly string[],
): Readonly<Record<string, StoryValue>> => {
  const sides = groups.map((names) => {
    const servers = serversIn(source, names);
    return servers.length > 0 ? servers : names;
  });
  return { nodes, left: sides[0] ?? [], right: sides.slice(1).flat(), seconds: seconds(to - from) };
};

const endOf = (source: StorySource, fault: FaultSpan): readonly Candidate[] => {
  const { kind, to, names } = fault;
  // Another of its kind still stands: nothing is over yet.
  if (source.faults.some((other) => other !== fault && other.kind === kind && other.from < to && other.to > to))
    return [];
  const about = serversIn(source, names);
  const values = { ...valuesOf(source, fault, about.length > 0 ? about : names), what: kind };
  const ending = (code: string, weight: number): readonly Candidate[] => [
    { at: to, row: NONE, about, tone: 'plain', weight, code, values },
  ];
  if (kind === 'partition') return ending('healed', HEAL);
  if (kind === 'pause') return ending('resumed', FURTHER);
  return kind === 'power' ? [] : ending('over', ACTION);
};
