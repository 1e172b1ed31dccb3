/**
 * Shrinks plans: fewer steps, earlier and rounder times, simpler targets and parameters.
 *
 * Each pass asks `attempt` whether a changed scenario still fails in the same way, and continues with it if so.
 */
import type { ExpandedScenario, PlanEntry, PlanTime } from '../../model/scenario.ts';
import type { PlanValue } from '../../base/schema/parameters.ts';
import { minimise } from './minimise.ts';
import { rounderBelow, rounderMs, rounderMsBelow } from './roundNumbers.ts';
import type { Attempts, ShrinkContext } from './shrink.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

const timeMs = (when: PlanTime): number | null => {
  if ('atMs' in when) return when.atMs;
  return 'atMicros' in when ? when.atMicros / MICROS_PER_MS : null;
};

/** Returns the plan step moved to `atMs`, keeping its `waitsFor` condition if it has one. */
const movedTo = (entry: PlanEntry, atMs: number): PlanEntry => ({
  ...entry,
  when: 'waitsFor' in entry.when ? { ...entry.when, atMs } : { atMs },
});

const withEntry = (scenario: ExpandedScenario, stepIndex: number, entry: PlanEntry): ExpandedScenario => ({
  ...scenario,
  plan: scenario.plan.map((known, index) => (index === stepIndex ? entry : known)),
});

/** Removes all plan steps that had no effect, then minimises the rest by delta debugging. */
export function* fewerSteps(shrinking: ShrinkContext): Attempts {
  const injected = shrinking.strikes.filter(({ resolved }) => resolved !== null).map(({ entry }) => entry);
  if (injected.length < shrinking.scenario.plan.length)
    yield* shrinking.attempt({ ...shrinking.scenario, plan: injected });
  const base = shrinking.scenario;
  yield* minimise(base.plan, (plan) => shrinking.attempt({ ...base, plan }));
}

/** Gives event-triggered plan steps the fixed time at which they fired. All times become whole milliseconds. */
export function* fixedTimes(shrinking: ShrinkContext): Attempts {
  for (const [stepIndex, step] of shrinking.strikes.entries()) {
    const { atMs } = step;
    const entry = shrinking.scenario.plan[stepIndex];
    if ('atMs' in step.entry.when || atMs === null || entry === undefined) continue;
    for (const ms of [Math.floor(atMs), Math.ceil(atMs)]) {
      if (yield* shrinking.attempt(withEntry(shrinking.scenario, stepIndex, { ...entry, when: { atMs: ms } }))) break;
    }
  }
}

/** Moves all plan steps together towards the start, then moves each step towards the previous step. */
export function* earlierTimes(shrinking: ShrinkContext): Attempts {
  const order = (): readonly number[] =>
    [...new Set(shrinking.scenario.plan.flatMap(({ when }) => timeMs(when) ?? []))].sort((left, right) => left - right);
  for (let stepIndex = 0; stepIndex < order().length; stepIndex++) {
    const times = order();
    const from = times[stepIndex] as number;
    const before = stepIndex === 0 ? 0 : (times[stepIndex - 1] as number);
    for (const gap of rounderMsBelow(from - before)) {
      if (yield* moveFrom(shrinking, from, before + gap - from)) break;
    }
  }
}

/** Tries moving every plan step at `fromMs` or later by `byMs`. */
const moveFrom = (shrinking: ShrinkContext, fromMs: number, byMs: number): Attempts<boolean> =>
  shrinking.attempt({
    ...shrinking.scenario,
    plan: shrinking.scenario.plan.map((entry) => {
      const ms = timeMs(entry.when);
      return ms === null || ms < fromMs ? entry : movedTo(entry, Math.max(0, Math.floor(ms + byMs)));
    }),
  });

/** Rounds the time of each plan step, and shortens or rounds its duration. */
export function* rounderTimes(shrinking: ShrinkContext): Attempts {
  for (let stepIndex = 0; stepIndex < shrinking.scenario.plan.length; stepIndex++) {
    const { when, forMs } = shrinking.scenario.plan[stepIndex] as PlanEntry;
    const ms = timeMs(when);
    if (ms !== null) yield* tryEach(shrinking, stepIndex, rounderMs(ms), movedTo);
    if (forMs === undefined) continue;
    // Try removing the duration first: a fault without `forMs` is the simplest.
    yield* tryEach(
      shrinking,
      stepIndex,
      [undefined, ...rounderMsBelow(forMs), ...rounderMs(forMs)],
      (entry, shorter) => {
        const { forMs: _, ...rest } = entry;
        return shorter === undefined ? rest : shorter === 0 ? entry : { ...rest, forMs: shorter };
      },
    );
  }
}

/** Applies each value to a plan step in turn, and keeps the first with which the scenario still fails. */
function* tryEach<Value>(
  shrinking: ShrinkContext,
  stepIndex: number,
  values: readonly Value[],
  change: (entry: PlanEntry, value: Value) => PlanEntry,
): Attempts {
  for (const value of values) {
    const entry = shrinking.scenario.plan[stepIndex] as PlanEntry;
    if (yield* shrinking.attempt(withEntry(shrinking.scenario, stepIndex, change(entry, value)))) return;
  }
}

/** Patterns of targets, each with the simpler targets to try in its stead, simplest first. */
const SIMPLER_TARGETS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^the (?:primary as .+ believes)$/, ['the primary']],
  [/^(?:replica \d+|the (?:most|least) advanced replica)$/, ['a replica']],
  [/^(?:sentinel \d+|the sentinel leader)$/, ['a sentinel']],
  [/^(?:the sentinels|a (?:minority|majority) of the sentinels)$/, ['a sentinel', 'a minority of the sentinels']],
];

/** Replaces targets with simpler roles. For a node's name, it tries `the primary`. */
export function* simplerTargets(shrinking: ShrinkContext): Attempts {
  for (let stepIndex = 0; stepIndex < shrinking.scenario.plan.length; stepIndex++) {
    const { target } = shrinking.scenario.plan[stepIndex] as PlanEntry;
    if (target === undefined || target === 'the primary') continue;
    const roles =
      SIMPLER_TARGETS.find(([pattern]) => pattern.test(target))?.[1] ??
      (target.startsWith('a ') ? [] : ['the primary']);
    yield* tryEach(
      shrinking,
      stepIndex,
      roles.filter((role) => role !== target),
      (entry, role) => ({ ...entry, target: role }),
    );
  }
}

/** Rounds the numeric parameters of plan steps, and shortens their lists of groups. */
export function* simplerParameters(shrinking: ShrinkContext): Attempts {
  for (let stepIndex = 0; stepIndex < shrinking.scenario.plan.length; stepIndex++) {
    for (const name of Object.keys((shrinking.scenario.plan[stepIndex] as PlanEntry).with ?? {})) {
      yield* simplerParameter(shrinking, stepIndex, name);
    }
  }
}

function* simplerParameter(shrinking: ShrinkContext, stepIndex: number, name: string): Attempts {
  const value = (shrinking.scenario.plan[stepIndex] as PlanEntry).with?.[name];
  const set = (entry: PlanEntry, changed: PlanValue): PlanEntry => ({
    ...entry,
    with: { ...entry.with, [name]: changed },
  });
  if (typeof value === 'number') {
    const sign = value < 0 ? -1 : 1;
    yield* tryEach(
      shrinking,
      stepIndex,
      rounderBelow(Math.abs(value)).map((round) => round * sign),
      set,
    );
  } else if (isGroups(value)) {
    const entry = (): PlanEntry => shrinking.scenario.plan[stepIndex] as PlanEntry;
    const groups = (): readonly (readonly string[])[] => entry().with?.[name] as string[][];
    for (const index of value.keys()) {
      yield* minimise(groups()[index] ?? [], function* (members): Attempts<boolean> {
        if (members.length === 0) return false;
        const changed = groups().map((group, at) => (at === index ? members : group));
        return yield* shrinking.attempt(withEntry(shrinking.scenario, stepIndex, set(entry(), changed)));
      });
    }
  }
}

const isGroups = (value: PlanValue | undefined): value is readonly (readonly string[])[] =>
  Array.isArray(value) && value.length > 0 && value.every((group) => Array.isArray(group));
